//go:build long

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// guestTimeout limits the life of the guest. Each wait in its tests has a shorter limit, which names what is missing.
const guestTimeout = 30 * time.Minute

// guestInit is the guest's first process. The guest sees the host's files read-only, apart from the script's own
// folder, and has no network but its loopback.
const guestInit = `#!/bin/sh -e
folder=${0%/*}
mount -t proc proc /proc
trap 'sync; echo o >/proc/sysrq-trigger; sleep 60' EXIT
mount -t hostfs -o "$folder" none "$folder"
exec >"$folder/log" 2>&1
. "$folder/environment"
mount -t sysfs sys /sys
mount -t cgroup2 none /sys/fs/cgroup
echo +memory >/sys/fs/cgroup/cgroup.subtree_control
mount -t tmpfs none /mnt
ip link set lo up
TMPDIR=/mnt "$folder/tests" -test.v -test.run=^TestInGuest
`

// The guest is User-mode Linux, a kernel that runs as a process. It has cgroup v2 on any host, and needs no root.
func TestGuestWithCgroupV2PassesItsTests(t *testing.T) {
	kernel, folder := requireProgram(t, "linux.uml"), prepareGuest(t)
	ctx, cancel := context.WithTimeout(t.Context(), guestTimeout)
	defer cancel()
	guest := exec.CommandContext(ctx, kernel, "mem=1G", "root=/dev/root", "rootfstype=hostfs", "ro", "quiet",
		"con=null", "con0=null,fd:1", "uml_dir="+folder, "init="+filepath.Join(folder, "init"))
	// The kernel signals its whole process group when it halts, and each of its processes is one of the host.
	guest.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Pdeathsig: syscall.SIGTERM}
	guest.Cancel = func() error { return syscall.Kill(-guest.Process.Pid, syscall.SIGKILL) }
	guest.WaitDelay = 30 * time.Second

	console, err := guest.CombinedOutput()

	text, _ := os.ReadFile(filepath.Join(folder, "log"))
	log := string(text)
	t.Logf("the guest's tests:\n%s", log)
	if !strings.Contains(log, "--- PASS: TestInGuest") || !strings.HasSuffix(log, "\nPASS\n") {
		t.Errorf("the guest's tests have not passed; its kernel ended with the error %v, and printed:\n%s", err, console)
	}
}

// prepareGuest returns a folder with the guest's init, its tests, and the programs that they run.
func prepareGuest(t *testing.T) string {
	// The name of t.TempDir is too long for the kernel's socket.
	folder, err := os.MkdirTemp("", "guest")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(folder) })
	// A wrapper around Python would start many processes, which is slow in the guest.
	path := filepath.Dir(interpreter()) + ":" + os.Getenv("PATH") + ":/usr/sbin:/sbin"
	var environment strings.Builder
	for name, value := range map[string]string{builtVariable: folder, "JAVA_HOME": os.Getenv("JAVA_HOME"), "PATH": path} {
		fmt.Fprintf(&environment, "export %s='%s'\n", name, strings.ReplaceAll(value, "'", `'\''`))
	}
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(os.WriteFile(filepath.Join(folder, "environment"), []byte(environment.String()), 0o644))
	check(os.WriteFile(filepath.Join(folder, "init"), []byte(guestInit), 0o755))
	check(os.Symlink(shipped, filepath.Join(folder, "fusebox-run")))
	check(os.Symlink(agentHome(t), filepath.Join(folder, "agent")))
	_, err = build("run/build", filepath.Join(folder, "respawn"), "respawn")
	check(err)
	_, err = build("tools/go", "test", "-c", "-vet=off", "-tags=guest", "-o", filepath.Join(folder, "tests"))
	check(err)
	return folder
}
