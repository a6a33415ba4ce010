package standalone

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	"fusebox.dev/run/internal/backoff"
)

// server runs on the first host, and tells all hosts about the epochs. It identifies a host by its address, and holds
// one connection for each.
type server struct {
	job      string
	hosts    hosts
	listener net.Listener
	// closed is signalled when a connection has ended.
	closed chan struct{}

	mutex  sync.Mutex
	epochs *epochs
	links  map[int]*link
}

func listen(h hosts, job string) (*server, error) {
	listener, err := net.Listen("tcp", h.serverAddress())
	if err != nil {
		return nil, fmt.Errorf("this is the first host, but it cannot begin epochs (%v): "+
			"stop the process that uses the port, or choose another --members-port", err)
	}
	s := &server{
		job: job, hosts: h, listener: listener, closed: make(chan struct{}, 1), epochs: newEpochs(h),
		links: map[int]*link{},
	}
	go s.accept()
	return s, nil
}

func (s *server) accept() {
	for pause := (backoff.Backoff{Initial: 10 * time.Millisecond, Max: time.Second}); ; {
		conn, err := s.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			pause.Wait(context.Background())
			continue
		}
		l := newLink(conn)
		if host, refusal := s.admit(l); refusal != "" {
			// One short line fits into the socket's buffer, so this does not block.
			l.send(jobState{Ended: refusal})
			conn.Close()
		} else {
			go s.serve(host, l)
		}
	}
}

func (s *server) admit(l *link) (host int, refusal string) {
	from := l.conn.RemoteAddr().(*net.TCPAddr).AddrPort().Addr().Unmap()
	host = slices.Index(s.hosts.addresses, from)
	s.mutex.Lock()
	defer s.mutex.Unlock()
	switch {
	case host < 0:
		return 0, fmt.Sprintf("the first host has no member at %s: give all hosts the same --members", from)
	case s.epochs.records[host].Exited:
		return 0, fmt.Sprintf("%s has already ended in this job: to run it again, start all hosts again",
			s.hosts.names[host])
	case s.links[host] != nil:
		return 0, fmt.Sprintf("another fusebox-run takes part as %s: end it, or give this job another --members-port",
			s.hosts.names[host])
	}
	s.links[host] = l
	return host, ""
}

func (s *server) serve(host int, l *link) {
	defer s.drop(host, l)
	for first := true; ; first = false {
		var state hostState
		if l.receive(&state) != nil {
			return
		}
		if state.Job != s.job {
			l.send(jobState{Ended: "the first host runs another job: give all hosts the same --members and --group, " +
				"or this job another --members-port"})
			return
		}
		s.report(host, state)
		if state.Exited {
			return
		}
		if first {
			go l.keepSending(func() any {
				s.mutex.Lock()
				defer s.mutex.Unlock()
				return s.epochs.stateFor(host)
			})
		}
	}
}

func (s *server) report(host int, state hostState) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.epochs.report(host, state) {
		for _, l := range s.links {
			l.wake()
		}
	}
}

func (s *server) drop(host int, l *link) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	l.conn.Close()
	delete(s.links, host)
	s.epochs.disconnected(host)
	select {
	case s.closed <- struct{}{}:
	default:
	}
}

func (s *server) connected() int {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return len(s.links)
}

// closeWhenIdle returns when no host is connected any more, or the context ends.
func (s *server) closeWhenIdle(ctx context.Context) {
	defer s.listener.Close()
	for s.connected() > 0 && ctx.Err() == nil {
		select {
		case <-s.closed:
		case <-ctx.Done():
		}
	}
}
