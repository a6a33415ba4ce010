package process

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// shells do not pass SIGTERM on to their children.
var shells = []string{"sh", "ash", "bash", "dash", "ksh", "mksh", "zsh", "csh", "tcsh", "fish", "busybox"}

// filters carry a program's output in a pipeline. Without them, a line printed during a save would end the program.
var filters = []string{"tee", "cat", "ts", "sed", "awk", "gawk", "mawk", "grep", "logger"}

// loaderName is the name that the workers of PyTorch's DataLoader give themselves.
const loaderName = "pt_data_worker"

// identity distinguishes a process from a later one with the same pid.
type identity struct {
	pid       int
	startTime string
}

// Terminate sends SIGTERM to the command, to the children of shells, and to the processes whose parent has gone. Any
// other process is a worker, which its program ends. No process gets the signal twice, so call Terminate again to reach
// the processes that lose their parent later.
func (h *Host) Terminate() {
	running := h.running()
	if h.TerminateAll && !h.allTerminated {
		h.allTerminated = true
		h.signalAll(running, syscall.SIGTERM)
		for _, child := range running {
			h.terminated[child.identity] = true
		}
		return
	}
	h.mutex.Lock()
	defer h.mutex.Unlock()
	// A filter gets one more round after the last writer has gone, to write what is left.
	sparesFilters := h.writersRan
	h.writersRan = slices.ContainsFunc(running, func(child descendant) bool { return !h.isFilter(child) })
	sparesFilters = sparesFilters || h.writersRan
	parents := map[int]bool{os.Getpid(): true}
	for _, child := range running {
		if !parents[child.parent] || h.terminated[child.identity] || h.HasProxy(child.pid) ||
			(sparesFilters && h.isFilter(child)) {
			continue
		}
		parents[child.pid] = slices.Contains(shells, programOf(child.pid))
		h.terminated[child.identity] = true
		syscall.Kill(child.pid, syscall.SIGTERM)
		// A stopped process would never act on it.
		syscall.Kill(child.pid, syscall.SIGCONT)
	}
}

// Kill sends SIGKILL to all processes of the command. A process may start others while it is being killed, so call Kill
// until none runs.
func (h *Host) Kill() { h.signalAll(h.running(), syscall.SIGKILL) }

// Unwarned returns the number of running processes to which this program has sent no SIGTERM.
func (h *Host) Unwarned() int {
	running := h.running()
	h.mutex.Lock()
	defer h.mutex.Unlock()
	return len(slices.DeleteFunc(running, func(child descendant) bool {
		return h.TerminateAll || h.terminated[child.identity] || h.HasProxy(child.pid) || h.isFilter(child)
	}))
}

// HandlesSIGTERM returns whether a process of the command catches that signal or waits for it. It leaves out those that
// only pass it on or exit: these launchers, the proxies of --warm, and the workers of PyTorch's DataLoader.
func (h *Host) HandlesSIGTERM(launchers []int) bool {
	return slices.ContainsFunc(h.running(), func(child descendant) bool {
		return !slices.Contains(launchers, child.pid) && child.name != proxyName && child.name != loaderName &&
			hasSIGTERMIn(child.pid, "SigCgt", "SigBlk")
	})
}

// hasSIGTERMIn returns whether one of these masks in /proc/PID/status has that signal.
func hasSIGTERMIn(pid int, masks ...string) bool {
	status, _ := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/status")
	for line := range strings.Lines(string(status)) {
		if name, value, _ := strings.Cut(line, ":"); slices.Contains(masks, name) {
			if mask, _ := strconv.ParseUint(strings.TrimSpace(value), 16, 64); mask&(1<<(syscall.SIGTERM-1)) != 0 {
				return true
			}
		}
	}
	return false
}

// Reaped receives a value after a process has ended. The command's last process always causes one.
func (h *Host) Reaped() <-chan struct{} { return h.reaped }

// signalAll signals whole process groups where it can, so that a process cannot escape by forking.
func (h *Host) signalAll(running []descendant, number syscall.Signal) {
	signalled := map[int]bool{}
	for _, child := range running {
		if number == syscall.SIGTERM && (child.name == proxyName || h.terminated[child.identity]) {
			// The successor of a proxy would get the signal twice.
			continue
		}
		if child.group == syscall.Getpgrp() {
			syscall.Kill(child.pid, number)
		} else if !signalled[child.group] {
			signalled[child.group] = true
			syscall.Kill(-child.group, number)
		}
	}
}

func (h *Host) isFilter(child descendant) bool {
	input, _ := os.Readlink("/proc/" + strconv.Itoa(child.pid) + "/fd/0")
	return child.pid != h.pid && strings.HasPrefix(input, "pipe:") && slices.Contains(filters, child.name)
}

// programOf returns the name of the file that the process runs. For a script, that is its interpreter.
func programOf(pid int) string {
	file, _ := os.Readlink("/proc/" + strconv.Itoa(pid) + "/exe")
	return filepath.Base(strings.TrimSuffix(file, " (deleted)"))
}
