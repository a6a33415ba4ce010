package supervise

import (
	"context"
	"os"
	"sync"
	"syscall"
)

// signalError is a signal that asked for the end while no command ran.
type signalError struct{ signal syscall.Signal }

func (e signalError) Error() string { return "ending on a signal: " + e.signal.String() }

// asksForTheEnd is whether most programs end on that signal.
func asksForTheEnd(received os.Signal) bool {
	switch received {
	case syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM:
		return true
	}
	return false
}

// SignalContext returns a context that ends when a signal asks for the end. It reads the signals until release is
// called.
func SignalContext(signals <-chan os.Signal) (ctx context.Context, release func()) {
	ctx, cancel := context.WithCancelCause(context.Background())
	var reader sync.WaitGroup
	reader.Go(func() {
		for ctx.Err() == nil {
			select {
			case received := <-signals:
				if asksForTheEnd(received) {
					cancel(signalError{received.(syscall.Signal)})
				}
			case <-ctx.Done():
			}
		}
	})
	return ctx, func() {
		cancel(nil)
		reader.Wait()
	}
}

// cancelOnSignal does slow work while no command runs, and gives it up when a signal asks for the end.
func cancelOnSignal[T any](signals <-chan os.Signal, work func(context.Context) (T, error)) (T, error) {
	ctx, release := SignalContext(signals)
	value, err := work(ctx)
	release()
	if received, is := context.Cause(ctx).(signalError); is {
		return value, received
	}
	return value, err
}
