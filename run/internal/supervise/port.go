package supervise

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"syscall"
	"time"

	"fusebox.dev/run/internal/backoff"
)

const (
	// soReusePort is Linux's SO_REUSEPORT, which package syscall lacks on amd64.
	soReusePort = 15
	// maxObservers limits the accepted connections. The kernel completes further ones, which is all that observers need.
	maxObservers = 128
	// observerTimeout is longer than an observer holds its connection.
	observerTimeout = 10 * time.Second
)

// holdSupervisorPort listens at the address, unless that is empty, and returns the function that closes the port and
// its connections. The open port tells the other members that the command runs, also while this pod's agent is away.
// Nothing is sent on it, and the supervisors of one pod share it.
func holdSupervisorPort(address string, log func(string)) (closePort func()) {
	if address == "" {
		return func() {}
	}
	listener, err := (&net.ListenConfig{Control: sharePort}).Listen(context.Background(), "tcp", address)
	if err != nil {
		log(fmt.Sprintf("cannot open the supervisor port (%v): the command runs, but the other members cannot tell "+
			"a lost agent from a lost pod; free the port, or choose another peer port for the agent", err))
		return func() {}
	}
	ctx, cancel := context.WithCancel(context.Background())
	go acceptObservers(ctx, listener)
	return func() {
		listener.Close()
		cancel()
	}
}

func sharePort(_, _ string, socket syscall.RawConn) error {
	var optionErr error
	err := socket.Control(func(fd uintptr) {
		optionErr = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, soReusePort, 1)
	})
	return errors.Join(err, optionErr)
}

func acceptObservers(ctx context.Context, listener net.Listener) {
	slots := make(chan struct{}, maxObservers)
	pause := backoff.Backoff{Initial: 50 * time.Millisecond, Max: time.Second}
	for {
		slots <- struct{}{}
		conn, err := listener.Accept()
		if err != nil {
			if <-slots; !pause.Wait(ctx) {
				return
			}
			continue
		}
		go func() {
			holdObserver(ctx, conn)
			<-slots
		}()
	}
}

// holdObserver returns when either side ends the connection. An observer sends nothing, so one byte ends it too.
func holdObserver(ctx context.Context, conn net.Conn) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	conn.SetDeadline(time.Now().Add(observerTimeout))
	io.CopyN(io.Discard, conn, 1)
}
