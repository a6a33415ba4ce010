package process

import (
	"slices"
	"syscall"
)

// Stop sends SIGSTOP to those processes of the command whose pids are chosen, parents first. A process may start another
// at that moment, so call Stop again.
func (h *Host) Stop(chosen func(pid int) bool) {
	running := h.running()
	h.mutex.Lock()
	defer h.mutex.Unlock()
	for _, child := range running {
		if chosen(child.pid) {
			if syscall.Kill(child.pid, syscall.SIGSTOP); !slices.Contains(h.stopped, child.identity) {
				h.stopped = append(h.stopped, child.identity)
			}
		}
	}
}

// Continue undoes Stop, children first.
func (h *Host) Continue() {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	for _, stopped := range slices.Backward(h.stopped) {
		if now, _ := readProcess(stopped.pid); now.identity == stopped {
			syscall.Kill(stopped.pid, syscall.SIGCONT)
		}
	}
	h.stopped = nil
}
