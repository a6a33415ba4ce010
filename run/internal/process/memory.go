package process

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
)

// noLimit is below the number that version 1 of cgroups shows for none.
const noLimit = 1 << 60

var (
	oomKills  = regexp.MustCompile(`(?m)^oom_kill (\d+)`)
	ownCgroup = regexp.MustCompile(`(?m)^(?:\d+:memory|0:):(.*)`)
)

// Memory is the state of this process's memory cgroup. It is zero where that cannot be read.
type Memory struct{ kills, limitBytes int64 }

// ReadMemory reads it below that root, which is empty outside of tests.
func ReadMemory(root string) (found Memory) {
	read := func(path string) string {
		text, _ := os.ReadFile(root + path)
		return string(text)
	}
	// A container sees its own cgroup at the top.
	paths := []string{""}
	if own := ownCgroup.FindStringSubmatch(read("/proc/self/cgroup")); own != nil {
		paths = []string{own[1], ""}
	}
	for _, path := range paths {
		for _, version := range [][3]string{{"", "events", "max"}, {"/memory", "oom_control", "limit_in_bytes"}} {
			prefix := "/sys/fs/cgroup" + version[0] + path + "/memory."
			if kills := oomKills.FindStringSubmatch(read(prefix + version[1])); kills != nil {
				found.kills, _ = strconv.ParseInt(kills[1], 10, 64)
				found.limitBytes, _ = strconv.ParseInt(strings.TrimSpace(read(prefix+version[2])), 10, 64)
				return found
			}
		}
	}
	return found
}

// KilledSince returns an error line if the kernel has killed a process for its memory since the earlier reading.
func (m Memory) KilledSince(earlier Memory) string {
	const killed = "OOMKilled: the kernel killed a process that ran out of memory; "
	switch {
	case m.kills <= earlier.kills:
		return ""
	case m.limitBytes == 0 || m.limitBytes >= noLimit:
		return killed + "the container has no memory limit"
	case m.limitBytes%(1<<30) == 0:
		return fmt.Sprintf("%sthe memory limit is %dGi", killed, m.limitBytes>>30)
	}
	return fmt.Sprintf("%sthe memory limit is %dMi", killed, m.limitBytes>>20)
}
