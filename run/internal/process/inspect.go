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

// exitingFlag is PF_EXITING among the flags in /proc/PID/stat.
const exitingFlag = 4

var launcher = regexp.MustCompile(`^(torchrun|accelerate(-launch|\.commands\.launch)?|deepspeed|tune|torch\.distributed\.(run|launch))$`)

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

// IsPython returns whether the command line starts Python, or a launcher that is written in it.
func IsPython(words []string) bool {
	name := filepath.Base(words[0])
	return strings.HasPrefix(name, "python") || strings.HasSuffix(name, ".py") || launcher.MatchString(name)
}

// RunsLauncher returns whether the command is, or has become by exec, a launcher that fails with any of its ranks.
func (h *Host) RunsLauncher() bool { return launcher.MatchString(pythonProgram(h.First())) }

// Runs returns whether the process is the command, or another process of the same Python program.
func (h *Host) Runs(pid int) bool {
	first := h.First()
	own := pythonProgram(first)
	return pid == first || own != "" && own == pythonProgram(pid) && !launcher.MatchString(pythonProgram(parentOf(pid)))
}

// First returns the pid of the command's first process; 0 once it is reaped.
func (h *Host) First() int {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	return h.pid
}

func parentOf(pid int) int {
	process, _ := readProcess(pid)
	return process.parent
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
