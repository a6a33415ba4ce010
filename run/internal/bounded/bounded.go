// Package bounded makes calls that may block for ever, as on a full pipe or a stuck disk, without blocking the caller.
package bounded

import (
	"sync/atomic"
	"time"
)

const (
	// patience is far above the time of a call that does not block, and far below the fence's margin of a second.
	patience = 200 * time.Millisecond
	capacity = 1024
)

// Queue makes calls one after the other. Its methods are safe for concurrent use.
type Queue struct {
	calls chan func()
	// stuck is set from a call that outlasts the patience until the queue is empty.
	stuck atomic.Bool
}

// NewQueue returns a queue whose goroutine lives as long as the process.
func NewQueue() *Queue {
	q := &Queue{calls: make(chan func(), capacity)}
	go func() {
		for call := range q.calls {
			if call(); len(q.calls) == 0 {
				q.stuck.Store(false)
			}
		}
	}()
	return q
}

// Do queues the call, and waits for it briefly unless the queue is stuck. It returns false if the queue is full.
func (q *Queue) Do(call func()) (queued bool) {
	done, stuck := make(chan struct{}), q.stuck.Load()
	select {
	case q.calls <- func() { call(); close(done) }:
	default:
		return false
	}
	if !stuck && !await(done, patience) {
		// The empty call clears the mark if the slow one has just returned.
		q.stuck.Store(true)
		q.Do(func() {})
	}
	return true
}

// Flush waits for all queued calls, at most for that time.
func (q *Queue) Flush(limit time.Duration) {
	done, timeout := make(chan struct{}), time.Now().Add(limit)
	select {
	case q.calls <- func() { close(done) }:
		await(done, time.Until(timeout))
	case <-time.After(limit):
	}
}

// Ask returns the call's result, or the fallback if that does not come in time.
func Ask[T any](q *Queue, fallback T, call func() T) T {
	result := make(chan T, 1)
	if !q.stuck.Load() {
		q.Do(func() { result <- call() })
	}
	select {
	case value := <-result:
		return value
	default:
		return fallback
	}
}

// await counts in steps, so that a time in which this process got no processor uses up only one of them.
func await(done <-chan struct{}, limit time.Duration) bool {
	const steps = 10
	for range steps {
		select {
		case <-done:
			return true
		case <-time.After(limit / steps):
		}
	}
	return false
}
