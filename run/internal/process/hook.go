package process

import (
	"os"
	"slices"
	"strconv"
)

// HookRuns returns whether the kubelet has started a further process in the container of which this is the first one.
// The parent of such a process is outside the container.
func HookRuns() bool {
	entries, _ := os.ReadDir("/proc")
	return os.Getpid() == 1 && slices.ContainsFunc(entries, func(entry os.DirEntry) bool {
		pid, _ := strconv.Atoi(entry.Name())
		process, found := readProcess(pid)
		return found && pid > 1 && process.parent == 0 && !process.ended
	})
}
