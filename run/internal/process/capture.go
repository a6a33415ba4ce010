package process

import (
	"fmt"
	"io"
	"os"
	"syscall"
	"time"
)

const maxCapturedBytes = 256 << 10

// Capture runs a shell command beside the command, and returns its output. At the timeout or the size limit, its
// processes are killed.
func (h *Host) Capture(script string, environment []string, timeout time.Duration) (string, error) {
	devNull, err := os.Open(os.DevNull)
	if err != nil {
		return "", err
	}
	defer devNull.Close()
	from, to, err := os.Pipe()
	if err != nil {
		return "", err
	}
	defer from.Close()
	// The host reaps every child, so os/exec could not wait for this one.
	h.mutex.Lock()
	pid, err := syscall.ForkExec("/bin/sh", []string{"sh", "-c", script}, &syscall.ProcAttr{
		Env: environment, Files: []uintptr{devNull.Fd(), to.Fd(), to.Fd()}, Sys: &syscall.SysProcAttr{Setpgid: true},
	})
	h.mutex.Unlock()
	to.Close()
	if err != nil {
		return "", fmt.Errorf("cannot start /bin/sh: %w", err)
	}
	from.SetReadDeadline(time.Now().Add(timeout))
	output, err := io.ReadAll(io.LimitReader(from, maxCapturedBytes))
	if err != nil || len(output) == maxCapturedBytes {
		syscall.Kill(-pid, syscall.SIGKILL)
		return string(output), fmt.Errorf("it was killed, because it took over %v or printed over %d KiB", timeout,
			maxCapturedBytes>>10)
	}
	return string(output), nil
}
