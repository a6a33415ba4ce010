//go:build guest

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/testenv"
)

// container is a cgroup of version 2 with a memory limit, as the kubelet and a container runtime set it up. A restarted
// container is a new one.
type container struct {
	t      *testing.T
	cgroup string
	// privileged is whether it sees the node's cgroups. Otherwise it sees its own at the top.
	privileged bool
}

// newContainer returns a container that the kernel kills as a whole, which is the default of Kubernetes.
func newContainer(t *testing.T, limitMiB int) *container {
	if os.Getenv(builtVariable) == "" {
		t.Fatal("this test changes cgroups, so it runs only in the guest that the tests with the tag long start")
	}
	cgroup, err := os.MkdirTemp("/sys/fs/cgroup", "container")
	if err != nil {
		t.Fatal(err)
	}
	c := &container{t: t, cgroup: cgroup}
	c.set("memory.max", fmt.Sprint(limitMiB<<20))
	c.set("memory.oom.group", "1")
	return c
}

func (c *container) set(file, value string) {
	c.t.Helper()
	if err := os.WriteFile(filepath.Join(c.cgroup, file), []byte(value), 0); err != nil {
		c.t.Fatal(err)
	}
}

func (c *container) has(file, line string) bool {
	text, _ := os.ReadFile(filepath.Join(c.cgroup, file))
	return slices.Contains(strings.Split(string(text), "\n"), line)
}

// hold makes the command the container's first process, with the pid 1, and its own /proc and /sys/fs/cgroup.
func (c *container) hold(command *exec.Cmd) {
	namespaces := "--mount --cgroup"
	if c.privileged {
		namespaces = "--mount"
	}
	wrapper := []string{
		"/bin/sh", "-ec", `echo 0 >"$0/cgroup.procs"; exec unshare ` + namespaces + ` "$@"`, c.cgroup,
		"sh", "-ec", `mount -t proc proc /proc; umount /sys/fs/cgroup; mount -t cgroup2 none /sys/fs/cgroup; exec "$@"`, "sh",
	}
	command.Path, command.Args = wrapper[0], slices.Concat(wrapper, command.Args)
	command.SysProcAttr.Cloneflags = syscall.CLONE_NEWPID
}

// awaitKilledAsAWhole checks that the kernel, and not the end of the first process, has ended all processes.
func (c *container) awaitKilledAsAWhole(first *exec.Cmd) {
	c.t.Helper()
	testenv.Eventually(c.t, "the container is empty", func() bool { return c.has("cgroup.events", "populated 0") })
	first.Wait()
	status := first.ProcessState.Sys().(syscall.WaitStatus)
	if status.Signal() != syscall.SIGKILL || c.has("memory.events", "oom_group_kill 0") {
		c.t.Fatalf("the container has ended with %v, and was not killed as a whole for its memory", first.ProcessState)
	}
}
