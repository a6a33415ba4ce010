// Command break breaks the pod in which it runs, for demonstrations on clusters whose nodes cannot be reached. The
// pod's containers must share their process namespace (shareProcessNamespace) and their user.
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

app kills the processes of this container, kill those of all containers of the pod. hang stops them, and heal
continues them. Prints the time of the first signal, in nanoseconds since 1970.`

func main() {
	signals := map[string]syscall.Signal{
		"app": syscall.SIGKILL, "kill": syscall.SIGKILL, "hang": syscall.SIGSTOP,
		"heal": syscall.SIGCONT,
	}
	signal, known := signals[append(os.Args, "")[1]]
	if !known || len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	targets := otherProcesses(os.Args[1] == "app")
	if len(targets) == 0 {
		fmt.Fprintln(os.Stderr, "break: no other process is visible: the pod needs shareProcessNamespace: true")
		os.Exit(1)
	}
	fmt.Println(time.Now().UnixNano())
	for _, target := range targets {
		if err := syscall.Kill(target, signal); err != nil && err != syscall.ESRCH {
			fmt.Fprintf(os.Stderr, "break: process %d: %v\n", target, err)
			os.Exit(1)
		}
	}
}

// otherProcesses returns all processes except this one and process 1, which holds the pod's namespaces. Those in the
// same mount namespace belong to this container. They come last, because this process ends with them. With
// sameContainer, only they are returned.
func otherProcesses(sameContainer bool) []int {
	var otherContainers, thisContainer []int
	own, _ := os.Readlink("/proc/self/ns/mnt")
	entries, _ := filepath.Glob("/proc/[0-9]*")
	for _, entry := range entries {
		pid, _ := strconv.Atoi(filepath.Base(entry))
		namespace, _ := os.Readlink(filepath.Join(entry, "ns/mnt"))
		switch {
		case pid == 1 || pid == os.Getpid():
		case namespace == own:
			thisContainer = append(thisContainer, pid)
		case !sameContainer:
			otherContainers = append(otherContainers, pid)
		}
	}
	return append(otherContainers, thisContainer...)
}
