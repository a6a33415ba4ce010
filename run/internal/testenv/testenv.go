// Package testenv makes tests independent of the machine: of its speed, its free ports and the shell that started them.
package testenv

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"testing"
	"time"
)

// Timeout limits every wait in a test. It is generous, because only a failing test waits that long.
const Timeout = 3 * time.Minute

// Context returns a context that ends with the test, or after Timeout.
func Context(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), Timeout)
	t.Cleanup(cancel)
	return ctx
}

// Eventually polls until the condition holds, and fails the test after Timeout.
func Eventually(t testing.TB, what string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(Timeout); !condition(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("not within %v: %s", Timeout, what)
		}
	}
}

// Receive returns the channel's next value, and fails the test after Timeout.
func Receive[T any](t testing.TB, what string, channel <-chan T) (value T) {
	t.Helper()
	select {
	case value = <-channel:
	case <-time.After(Timeout):
		t.Fatalf("not within %v: %s", Timeout, what)
	}
	return value
}

// ResetIgnoredSignals lets child processes start with the default action for every signal. Call it from TestMain.
//
// nohup ignores SIGHUP, and a shell ignores SIGINT and SIGQUIT in a background job. A child inherits an ignored signal,
// but not a handler, so this process drops those signals in a handler instead. Go already has a handler for SIGQUIT.
func ResetIgnoredSignals() {
	for _, inherited := range []os.Signal{syscall.SIGHUP, syscall.SIGINT} {
		if signal.Ignored(inherited) {
			signal.Notify(make(chan os.Signal, 1), inherited)
		}
	}
}

// ReservePorts reserves consecutive TCP ports on all IPv4 addresses until the test ends, and returns the first.
//
// The kernel gives a reserved port to no other socket, and refuses connections to it. A server that sets SO_REUSEADDR,
// as those of Go and Java do, can still listen on it.
func ReservePorts(t testing.TB, count int) int {
	t.Helper()
	var err error
	for range 100 {
		var first int
		first, err = reserve(t, 0)
		for i := 1; i < count && err == nil; i++ {
			_, err = reserve(t, first+i)
		}
		if err == nil {
			return first
		}
	}
	t.Fatalf("found no %d free ports in a row: %v", count, err)
	return 0
}

// reserve binds a socket that never listens. SO_REUSEADDR is set after the bind, so that two reservations conflict.
func reserve(t testing.TB, port int) (int, error) {
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return 0, err
	}
	t.Cleanup(func() { syscall.Close(socket) })
	if err := syscall.Bind(socket, &syscall.SockaddrInet4{Port: port}); err != nil {
		return 0, err
	}
	bound, err := syscall.Getsockname(socket)
	if err != nil {
		return 0, err
	}
	err = syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1)
	return bound.(*syscall.SockaddrInet4).Port, err
}
