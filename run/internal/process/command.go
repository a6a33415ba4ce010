// Package process runs one command at a time, and ends all its processes, also those that left its process group.
package process

import (
	"errors"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"
)

const (
	setChildSubreaper = 36
	// killPatience is the time after which a process that SIGKILL does not end hangs in the kernel.
	killPatience = 10 * time.Second
)

// ErrUnkillable is what remains when a process does not even end by SIGKILL.
var ErrUnkillable = errors.New("a process of the command hangs in the kernel and cannot be killed")

// Host starts commands, and collects every process that ends below this one, as process 1 of a container must.
type Host struct {
	// KeptErrorLines is how many lines ErrorLines returns. With 0, or on a terminal, the command writes to standard error itself.
	KeptErrorLines int

	mutex sync.Mutex
	// onOrphanExit may be nil.
	onOrphanExit func(pid int, status syscall.WaitStatus)
	// pid is that of the command, until it is collected.
	pid    int
	ended  chan int
	reaped chan struct{}
	// spared are the processes that ran before, as when a shell script became this process by exec.
	spared map[int]bool
	// terminal is whether commands may read from a terminal: then they stay in this process group, and the terminal's keys reach both.
	terminal bool
	// witness is nil without a terminal.
	witness *witness
	// tail is nil if standard error is not copied.
	tail *tail
}

// NewHost makes this process the parent of all that is orphaned below it.
func NewHost() *Host {
	syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0)
	h := &Host{reaped: make(chan struct{}, 1), spared: map[int]bool{}, terminal: isTerminal(0) || hasControllingTerminal()}
	if h.terminal {
		h.witness = startWitness()
	}
	for _, one := range descendants(os.Getpid(), nil) {
		h.spared[one.pid] = true
	}
	children := make(chan os.Signal, 1)
	signal.Notify(children, syscall.SIGCHLD)
	go func() {
		for h.reap(); ; h.reap() {
			<-children
		}
	}()
	return h
}

// OnOrphanExit sets a function that is called for each collected process other than the command. It must not block.
func (h *Host) OnOrphanExit(exited func(pid int, status syscall.WaitStatus)) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	h.onOrphanExit = exited
}

// Start runs that file; its exit code comes on the channel, 128 + n after signal n. It ends if this process is killed. Call it from one
// locked thread that lives as long as the process: the kernel takes the thread's end for the parent's.
func (h *Host) Start(file string, arguments, environment []string) (<-chan int, error) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	files := []uintptr{0, 1, 2}
	if h.KeptErrorLines > 0 && !isTerminal(2) {
		// Without a pipe the command still runs.
		if started, pipe, err := startTail(); err == nil {
			defer pipe.Close()
			h.tail, files[2] = started, pipe.Fd()
			if outputIsMerged() {
				// One pipe for both keeps their order.
				files[1] = files[2]
			}
		}
	}
	attributes := &syscall.ProcAttr{
		Env:   environment,
		Files: files,
		Sys:   &syscall.SysProcAttr{Setpgid: !h.terminal, Pdeathsig: syscall.SIGKILL},
	}
	pid, err := syscall.ForkExec(file, arguments, attributes)
	if err == syscall.ENOEXEC && isText(file) {
		pid, err = syscall.ForkExec(shell, byShell(file, arguments), attributes)
	}
	if err != nil {
		return nil, startError(file, err)
	}
	h.pid, h.ended = pid, make(chan int, 1)
	return h.ended, nil
}

// Become runs that file in place of this process. It returns only if that fails.
func Become(file string, arguments, environment []string) error {
	err := syscall.Exec(file, arguments, environment)
	if err == syscall.ENOEXEC && isText(file) {
		err = syscall.Exec(shell, byShell(file, arguments), environment)
	}
	return startError(file, err)
}

// Signal passes a signal on to the command, as if it had been sent there.
func (h *Host) Signal(received os.Signal) {
	fromKeys := received == syscall.SIGINT || received == syscall.SIGQUIT
	if fromKeys && h.witness != nil && h.witness.gotItToo() {
		return
	}
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.pid > 0 {
		syscall.Kill(h.pid, received.(syscall.Signal))
		if fromKeys || received == syscall.SIGTERM || received == syscall.SIGHUP {
			// A stopped command would never act on it.
			syscall.Kill(h.pid, syscall.SIGCONT)
		}
	}
}

// End ends whatever is left of the command: SIGTERM, and after the grace SIGKILL.
func (h *Host) End(grace time.Duration) error {
	if h.tail != nil {
		defer h.tail.drain(drainPatience)
	}
	h.signalAll(syscall.SIGTERM)
	killing := time.After(grace)
	for h.isAnyLeft() {
		select {
		case <-h.reaped:
			continue
		case <-killing:
		}
		return h.kill()
	}
	return nil
}

// kill repeats SIGKILL, because a process may start others while it is being killed.
func (h *Host) kill() error {
	for begun := time.Now(); h.isAnyLeft(); {
		if time.Since(begun) > killPatience {
			return ErrUnkillable
		}
		h.signalAll(syscall.SIGKILL)
		select {
		case <-h.reaped:
		case <-time.After(20 * time.Millisecond):
		}
	}
	return nil
}

// Running returns the number of the command's processes that have not ended.
func (h *Host) Running() int { return len(h.left()) }

// Processes returns the pids of the command's processes, parents first.
func (h *Host) Processes() (pids []int) {
	for _, one := range h.left() {
		pids = append(pids, one.pid)
	}
	return pids
}

// ErrorLines returns the last lines of the command's standard error.
func (h *Host) ErrorLines() string {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.tail == nil {
		return ""
	}
	return h.tail.lines(h.KeptErrorLines)
}

// Traceback returns when the command began to print a Python traceback in the last seconds, and its last lines. at is zero if it did not.
func (h *Host) Traceback() (at time.Time, lines string) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.tail == nil {
		return time.Time{}, ""
	}
	return h.tail.traceback(h.KeptErrorLines, time.Now())
}

// AwaitOutput gives the last output of a command that has just ended a moment to be read.
func (h *Host) AwaitOutput() {
	if h.tail != nil {
		h.tail.drain(outputPatience)
	}
}

func (h *Host) isAnyLeft() bool {
	return len(h.left()) > 0
}

func (h *Host) left() []relative {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	return descendants(os.Getpid(), h.spared)
}

// signalAll reaches groups at once, so that none of their processes gets away by starting another.
func (h *Host) signalAll(which syscall.Signal) {
	told := map[int]bool{}
	for _, one := range h.left() {
		if one.proxy && which == syscall.SIGTERM {
			// Its successor would get the signal twice.
			continue
		}
		if one.group == syscall.Getpgrp() {
			syscall.Kill(one.pid, which)
		} else if !told[one.group] {
			told[one.group] = true
			syscall.Kill(-one.group, which)
		}
	}
}

// reap collects what has ended. The lock keeps it from a process that is only being started.
func (h *Host) reap() {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	for {
		var status syscall.WaitStatus
		pid, err := syscall.Wait4(-1, &status, syscall.WNOHANG, nil)
		if err == syscall.EINTR {
			continue
		}
		if pid <= 0 {
			break
		}
		delete(h.spared, pid)
		if pid == h.pid {
			h.pid = 0
			h.ended <- exitCode(status)
		} else if h.onOrphanExit != nil {
			h.onOrphanExit(pid, status)
		}
	}
	select {
	case h.reaped <- struct{}{}:
	default:
	}
}

func exitCode(status syscall.WaitStatus) int {
	if status.Signaled() {
		return 128 + int(status.Signal())
	}
	return status.ExitStatus()
}
