package process

import (
	"os"
	"os/signal"
	"syscall"
)

// ForwardedSignals subscribes to the signals that are forwarded to the command. It leaves out those that the kernel or
// the Go runtime sends to this process itself, those of job control, and those that were ignored at the start, such as
// SIGHUP under nohup.
func ForwardedSignals() <-chan os.Signal {
	signals := make(chan os.Signal, 64)
	for number := syscall.Signal(1); number <= 64; number++ {
		switch number {
		case syscall.SIGKILL, syscall.SIGSTOP, syscall.SIGCHLD, syscall.SIGURG, syscall.SIGPIPE, syscall.SIGPROF,
			syscall.SIGTSTP, syscall.SIGTTIN, syscall.SIGTTOU, syscall.SIGCONT:
		default:
			if !signal.Ignored(number) {
				signal.Notify(signals, number)
			}
		}
	}
	// SIGPIPE is dropped, so that a log line to a closed pipe does not end this process.
	signal.Notify(make(chan os.Signal), syscall.SIGPIPE)
	return signals
}
