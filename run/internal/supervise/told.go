package supervise

import (
	"context"
	"os"
	"sync"
	"syscall"
)

// toldToEnd is a signal that came while no command ran.
type toldToEnd struct{ signal syscall.Signal }

func (t toldToEnd) Error() string { return "ending on a signal: " + t.signal.String() }

// isEnd is whether a signal asks for the end, as most programs take it.
func isEnd(received os.Signal) bool {
	switch received {
	case syscall.SIGHUP, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGTERM:
		return true
	}
	return false
}

// UntilTold returns a context that ends when a signal asks for the end. It reads the signals until release is called.
func UntilTold(signals <-chan os.Signal) (ctx context.Context, release func()) {
	ctx, cancel := context.WithCancelCause(context.Background())
	var reader sync.WaitGroup
	reader.Go(func() {
		for ctx.Err() == nil {
			select {
			case received := <-signals:
				if isEnd(received) {
					cancel(toldToEnd{received.(syscall.Signal)})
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

// unlessTold does what takes its time while no command runs, and gives it up when a signal asks for the end.
func unlessTold[T any](s *Supervisor, work func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	type result struct {
		value T
		err   error
	}
	done := make(chan result, 1)
	go func() {
		value, err := work(ctx)
		done <- result{value, err}
	}()
	for {
		select {
		case received := <-s.Signals:
			if isEnd(received) {
				cancel(toldToEnd{received.(syscall.Signal)})
				var none T
				return none, toldToEnd{received.(syscall.Signal)}
			}
		case one := <-done:
			return one.value, one.err
		}
	}
}
