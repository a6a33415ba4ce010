// Package diagnose finds out what a hung command is doing.
package diagnose

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// cpuSampleTime is how long the processor time of a command is measured.
const cpuSampleTime = 300 * time.Millisecond

const waitsForChild = "waiting for a child process"

// waitReasons maps a part of the name of the kernel function in which a thread sleeps to its meaning. The first match
// counts.
var waitReasons = [][2]string{
	{"pipe_read", "blocked reading a pipe"},
	{"pipe_write", "blocked writing to a pipe"},
	{"pipe_wait", "blocked on a pipe"},
	{"futex", "waiting for a lock"},
	{"lock_inode_wait", "waiting for a file lock"},
	{"nanosleep", "sleeping"},
	{"do_wait", waitsForChild},
	{"sigsuspend", waitsForChild},
	{"poll", "waiting for input or a timer"},
	{"select", "waiting for input or a timer"},
	{"wait_woken", "blocked on a socket or terminal"},
	{"sk_wait", "blocked on a socket"},
	{"unix_stream", "blocked on a socket"},
}

// Inspect chooses the process to look at: a stopped one, or else the one with the most processor time, since launchers
// and shells use little. Among several that is a guess, because waiting ranks often spin, and the activity says so.
// The activity completes "It is ...", and is empty if /proc does not show it.
func Inspect(pids []int) (worker int, activity string) {
	maxTicks, candidates := int64(-1), 0
	for _, pid := range pids {
		state, ticks := stat(pid)
		if state == "T" || state == "t" {
			return pid, "stopped by a signal or a debugger"
		}
		if state == "" || (len(pids) > 1 && waitReason(pid) == waitsForChild) {
			continue
		}
		if candidates++; ticks > maxTicks {
			worker, maxTicks = pid, ticks
		}
	}
	if worker == 0 {
		return 0, ""
	}
	activity = activityOf(worker, maxTicks)
	if candidates > 1 {
		activity = fmt.Sprintf("hung in an unknown one of %d processes; the busiest is %s",
			candidates, cmp.Or(activity, "process "+strconv.Itoa(worker)))
	}
	return worker, activity
}

// activityOf says what the main thread of a process does, which has used ticksBefore so far.
func activityOf(pid int, ticksBefore int64) string {
	begun := time.Now()
	time.Sleep(cpuSampleTime)
	switch state, ticks := stat(pid); state {
	case "R":
		// A tick is a hundredth of a second, so ticks per second are percent.
		return fmt.Sprintf("running at %.0f %% CPU", float64(ticks-ticksBefore)/time.Since(begun).Seconds())
	case "D":
		return "blocked in the kernel, as by a disk, a network file system or a driver"
	default:
		return waitReason(pid)
	}
}

func waitReason(pid int) string {
	function, _ := os.ReadFile(fmt.Sprintf("/proc/%d/wchan", pid))
	for _, known := range waitReasons {
		if strings.Contains(string(function), known[0]) {
			return known[1]
		}
	}
	if len(function) <= 1 {
		return ""
	}
	return "blocked in the kernel function " + string(function)
}

// stat returns the state of a process's main thread, and the processor time of all its threads.
func stat(pid int) (state string, ticks int64) {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')')+1:]))
	if len(fields) < 13 {
		return "", 0
	}
	user, _ := strconv.ParseInt(fields[11], 10, 64)
	system, _ := strconv.ParseInt(fields[12], 10, 64)
	return fields[0], user + system
}
