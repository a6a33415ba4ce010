package process

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// PF_EXITING and PF_FORKNOEXEC, among the flags in /proc/PID/stat.
const exitingFlag, forkedFlag = 0x4, 0x40

var launcher = regexp.MustCompile(`^(torchrun|accelerate(-launch|\.commands\.launch)?|deepspeed(\.launcher\.\w+)?|tune|torch\.distributed\.(run|launch))$`)

// End is what /proc shows of the end of a process that is no child of this one.
type End struct {
	// Code is 128 + n after signal n. It is 0 while the process runs, and when it is Reaped.
	Code   int
	Reaped bool
}

// EndOf reads the end of a process.
func EndOf(pid int) End {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	if len(fields) < 50 {
		return End{Reaped: err != nil}
	}
	flags, _ := strconv.Atoi(fields[6])
	status, _ := strconv.Atoi(fields[49])
	if flags&exitingFlag == 0 {
		return End{}
	}
	return End{Code: exitCode(syscall.WaitStatus(status))}
}

// Ancestors returns the pids of a process's parent, of that one's parent, and so on.
func Ancestors(pid int) (pids []int) {
	for next, found := readProcess(pid); found && !slices.Contains(pids, next.parent); next, found = readProcess(next.parent) {
		pids = append(pids, next.parent)
	}
	return pids
}

// IsPython returns whether the command line starts Python, or a launcher that is written in it.
func IsPython(words []string) bool {
	name := filepath.Base(words[0])
	return strings.HasPrefix(name, "python") || strings.HasSuffix(name, ".py") || launcher.MatchString(name)
}

// RunsLauncher returns whether the command is, or has become by exec, a launcher that fails with any of its ranks.
func (h *Host) RunsLauncher() bool { return launcher.MatchString(pythonProgram(h.First())) }

// Launchers returns the pids of all launchers among the command's processes.
func (h *Host) Launchers() []int {
	return slices.DeleteFunc(h.Processes(), func(pid int) bool { return !launcher.MatchString(pythonProgram(pid)) })
}

// FailsWith returns whether the command must fail with that process, because only launchers stand between them. A
// Python program that starts itself again, as under Lightning, is one. A script, or a program that forks or starts
// another, may handle the failure.
func (h *Host) FailsWith(pid int) bool {
	for first := h.First(); pid != first; {
		process, _ := readProcess(pid)
		parent, forked := process.parent, process.flags&forkedFlag != 0
		if parent == os.Getpid() {
			// A successor of --warm is an orphan.
			parent, forked = first, false
		}
		starter := pythonProgram(parent)
		if !launcher.MatchString(starter) && (forked || starter == "" || starter != pythonProgram(pid)) {
			return false
		}
		pid = parent
	}
	return true
}

// First returns the pid of the command's first process; 0 once it is reaped.
func (h *Host) First() int {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	return h.pid
}

// pythonProgram returns the name of the script or module that the process runs; empty if it is not Python.
func pythonProgram(pid int) string {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	words := slices.DeleteFunc(strings.Split(string(text), "\x00"), func(word string) bool { return strings.HasPrefix(word, "-") })
	if len(words) < 2 || !IsPython(words) {
		return ""
	}
	return filepath.Base(words[1])
}
