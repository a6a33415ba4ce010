package agent

import (
	"context"
	"io"
	"net"
	"sync"
	"time"

	"fusebox.dev/run/internal/backoff"
)

const (
	// shortTimeout limits the calls that delay the end of a command.
	shortTimeout = time.Second
	// noTimeout is a time that no process lives to see.
	noTimeout = 100 * 365 * 24 * time.Hour
)

// Lifeline is a connection that stays open while the application runs. If it closes without a leave, the application
// has failed.
type Lifeline struct {
	client Client
	cancel context.CancelFunc
	held   sync.WaitGroup
	// isOpen can be received from while the agent holds the connection.
	isOpen chan struct{}
}

// Hold opens a lifeline, and reopens it whenever the connection is lost. It returns after the first attempt, so that a
// leave cannot reach the agent before the lifeline does, or after the client's timeout if the answer is late.
func (c Client) Hold() *Lifeline {
	l := &Lifeline{client: c, isOpen: make(chan struct{})}
	l.open()
	return l
}

// AwaitHeld returns when the lifeline is open, as it is again some time after the agent's restart, or the context ends.
func (l *Lifeline) AwaitHeld(ctx context.Context) {
	select {
	case <-l.isOpen:
	case <-ctx.Done():
	}
}

// Restarting announces that the command is about to be ended, so that the end of its own lifelines is no failure. An
// agent that misses this burns one more epoch at worst.
func (l *Lifeline) Restarting() {
	l.client.call(context.Background(), "POST", "/v1/restarting", "", shortTimeout, nil)
}

// Restarted announces that the command has ended and will start again.
func (l *Lifeline) Restarted() {
	l.client.call(context.Background(), "POST", "/v1/restarted", "", l.client.timeout, nil)
}

// Close returns once the agent has closed its side too, so that it sees this end before the next lifeline.
func (l *Lifeline) Close() {
	l.cancel()
	l.held.Wait()
}

func (l *Lifeline) open() {
	ctx, cancel := context.WithCancel(context.Background())
	l.cancel = cancel
	attempted := make(chan struct{})
	onAttempt := sync.OnceFunc(func() { close(attempted) })
	l.held.Go(func() {
		pause := reconnectBackoff()
		for l.hold(ctx, pause, onAttempt); pause.Wait(ctx) && ctx.Err() == nil; {
			l.hold(ctx, pause, onAttempt)
		}
	})
	select {
	case <-attempted:
	case <-time.After(l.client.timeout):
	}
}

// hold has no deadline, because a slow agent would take an abandoned connection for a failure. If the agent dies, the
// operating system ends the connection.
func (l *Lifeline) hold(ctx context.Context, pause *backoff.Backoff, onAttempt func()) {
	request, abandon := context.WithCancel(context.Background())
	defer abandon()
	answered := context.AfterFunc(ctx, abandon)
	resp, err := l.client.send(request, "GET", "/v1/lifeline", "", noTimeout)
	answered()
	onAttempt()
	if err != nil {
		return
	}
	defer resp.close()
	if resp.status != 200 {
		return
	}
	pause.Reset()
	stop := context.AfterFunc(ctx, func() {
		resp.conn.(*net.TCPConn).CloseWrite()
		resp.conn.SetDeadline(time.Now().Add(shortTimeout))
	})
	defer stop()
	go l.announceOpen(request)
	io.Copy(io.Discard, resp.body)
}

func (l *Lifeline) announceOpen(connection context.Context) {
	for connection.Err() == nil {
		select {
		case l.isOpen <- struct{}{}:
		case <-connection.Done():
		}
	}
}

func reconnectBackoff() *backoff.Backoff {
	return &backoff.Backoff{Initial: 50 * time.Millisecond, Max: 2 * time.Second}
}
