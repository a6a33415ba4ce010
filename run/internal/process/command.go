// Package process runs one command at a time, and ends all its processes, also those that left its process group.
package process

import (
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	"fusebox.dev/run/internal/errorrow"
)

const setChildSubreaper = 36

// Host starts commands, and reaps every descendant that ends, as process 1 of a container must.
type Host struct {
	// KeptErrorLines is how many lines ErrorLines returns. With 0, or on a terminal, the command writes to standard
	// error itself.
	KeptErrorLines int
	// TerminateAll is whether Terminate signals every process of the command, also the workers of a program.
	TerminateAll bool
	// HasProxy returns whether an orphan gets its signals through another process of the command.
	HasProxy func(pid int) bool

	mutex sync.Mutex
	// onOrphanExit may be nil.
	onOrphanExit func(pid int, status syscall.WaitStatus)
	// pid is the command's pid, or 0 once it is reaped.
	pid    int
	ended  chan int
	reaped chan struct{}
	// preexisting are the descendants that ran before NewHost, as when a shell script ends with exec fusebox-run. They
	// are no part of the command.
	preexisting map[int]bool
	// terminal is whether commands may read from a terminal. They then stay in this process group, so Ctrl-C reaches
	// both them and this process.
	terminal bool
	// witness is nil without a terminal.
	witness *witness
	// terminated are the processes of the current command that have got SIGTERM.
	terminated    map[identity]bool
	allTerminated bool
	// stopped are the processes that Continue has to wake.
	stopped []identity
	// writersRan is whether the last call of Terminate found a process other than a filter.
	writersRan bool
	// tail is nil if standard error is not copied.
	tail *tail
}

// NewHost makes this process the subreaper, which adopts all orphaned descendants.
func NewHost() *Host {
	syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0)
	h := &Host{reaped: make(chan struct{}, 1), preexisting: map[int]bool{}}
	h.HasProxy = func(int) bool { return false }
	h.terminal = isTerminal(0) || hasControllingTerminal()
	if h.terminal {
		h.witness = startWitness()
	}
	for _, child := range descendants(os.Getpid(), nil) {
		h.preexisting[child.pid] = true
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

// OnOrphanExit sets a function that is called for each reaped process other than the command. It must not block.
func (h *Host) OnOrphanExit(exited func(pid int, status syscall.WaitStatus)) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	h.onOrphanExit = exited
}

// Start runs the file, and returns a channel for its exit code, which is 128 + n after signal n. The command is killed
// when the calling thread ends, so call Start from a locked thread that lives as long as the process.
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
		pid, err = syscall.ForkExec(shell, shellArguments(file, arguments), attributes)
	}
	if err != nil {
		return nil, startError(file, err)
	}
	h.pid, h.ended, h.stopped = pid, make(chan int, 1), nil
	h.terminated, h.allTerminated, h.writersRan = map[identity]bool{}, false, true
	return h.ended, nil
}

// Exec replaces this process with the file. It returns only if that fails.
func Exec(file string, arguments, environment []string) error {
	err := syscall.Exec(file, arguments, environment)
	if err == syscall.ENOEXEC && isText(file) {
		err = syscall.Exec(shell, shellArguments(file, arguments), environment)
	}
	return startError(file, err)
}

// Signal passes a signal on to the command, as if it had been sent there.
func (h *Host) Signal(received os.Signal) {
	fromKeyboard := received == syscall.SIGINT || received == syscall.SIGQUIT
	if fromKeyboard && h.witness != nil && h.witness.sawSignal() {
		return
	}
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.pid > 0 {
		if first, found := readProcess(h.pid); found && received == syscall.SIGTERM {
			h.terminated[first.identity] = true
		}
		syscall.Kill(h.pid, received.(syscall.Signal))
		if h.stopped == nil && (fromKeyboard || received == syscall.SIGTERM || received == syscall.SIGHUP) {
			// A stopped command would never act on it. After Stop, it has to wait for Continue.
			syscall.Kill(h.pid, syscall.SIGCONT)
		}
	}
}

// Running returns the number of the command's processes that have not ended.
func (h *Host) Running() int { return len(h.running()) }

// Processes returns the pids of the command's processes, parents first.
func (h *Host) Processes() (pids []int) {
	for _, child := range h.running() {
		pids = append(pids, child.pid)
	}
	return pids
}

// ErrorLines returns the last lines of the command's standard error.
func (h *Host) ErrorLines() errorrow.Excerpt {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.tail == nil {
		return errorrow.Excerpt{}
	}
	return h.tail.lines(h.KeptErrorLines)
}

// Traceback returns when the command began to print its first error of the last seconds, and that error's lines. at is
// zero if there is none.
func (h *Host) Traceback() (at time.Time, found errorrow.Excerpt) {
	return h.recentError((*tail).traceback)
}

// Abort is like Traceback, but only for the error with which a process has aborted.
func (h *Host) Abort() (at time.Time, found errorrow.Excerpt) { return h.recentError((*tail).abort) }

func (h *Host) recentError(
	find func(*tail, int, time.Time) (time.Time, errorrow.Excerpt),
) (time.Time, errorrow.Excerpt) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if h.tail == nil {
		return time.Time{}, errorrow.Excerpt{}
	}
	return find(h.tail, h.KeptErrorLines, time.Now())
}

// AwaitOutput waits briefly until the last output of a command that has just ended has been read.
func (h *Host) AwaitOutput() {
	if h.tail != nil {
		h.tail.drain(lastOutputTimeout)
	}
}

// DrainOutput waits until the output of a command whose processes have all ended has been passed on.
func (h *Host) DrainOutput() {
	if h.tail != nil {
		h.tail.drain(drainTimeout)
	}
}

func (h *Host) running() []descendant {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	return descendants(os.Getpid(), h.preexisting)
}

// reap reaps all children that have ended. The lock keeps it from reaping a command before Start has stored its pid.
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
		delete(h.preexisting, pid)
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
