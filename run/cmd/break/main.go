// Breaks the pod in which it runs, for demonstrations on clusters whose nodes are out of reach: see usage. The pod's containers must share
// their processes (shareProcessNamespace) and their user.
package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"time"
)

const usage = `usage: break app | kill | hang | heal

app kills the processes of this container, kill those of all containers of the pod, hang stops them, and heal lets them go on. Prints when it
began, in nanoseconds since 1970.`

func main() {
	signals := map[string]syscall.Signal{"app": syscall.SIGKILL, "kill": syscall.SIGKILL, "hang": syscall.SIGSTOP, "heal": syscall.SIGCONT}
	signal, known := signals[append(os.Args, "")[1]]
	if !known || len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	victims := others(os.Args[1] == "app")
	if len(victims) == 0 {
		fmt.Fprintln(os.Stderr, "break: no other process is to be seen: the pod needs shareProcessNamespace: true")
		os.Exit(1)
	}
	fmt.Println(time.Now().UnixNano())
	for _, victim := range victims {
		if err := syscall.Kill(victim, signal); err != nil && err != syscall.ESRCH {
			fmt.Fprintf(os.Stderr, "break: process %d: %v\n", victim, err)
			os.Exit(1)
		}
	}
}

// others are all processes but this one and the first, which keeps the pod's namespaces. Those that see the same files are of this container:
// they come last, for this process ends with them, or they are all that is wanted.
func others(sameContainer bool) []int {
	var found, here []int
	own, _ := os.Readlink("/proc/self/ns/mnt")
	entries, _ := filepath.Glob("/proc/[0-9]*")
	for _, entry := range entries {
		pid, _ := strconv.Atoi(filepath.Base(entry))
		files, _ := os.Readlink(filepath.Join(entry, "ns/mnt"))
		switch {
		case pid == 1 || pid == os.Getpid():
		case files == own:
			here = append(here, pid)
		case !sameContainer:
			found = append(found, pid)
		}
	}
	return append(found, here...)
}
