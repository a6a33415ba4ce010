package standalone

import (
	"bufio"
	"encoding/json"
	"errors"
	"net"
	"os"
	"time"
)

const (
	// heartbeatInterval is how often each side repeats its state.
	heartbeatInterval = 2 * time.Second
	// silenceTimeout is the time without a message after which the other side is lost. The agents notice that much
	// sooner, and end the commands.
	silenceTimeout = 20 * time.Second
	maxLineBytes   = 64 << 10
)

// hostState is what a host tells the first host.
type hostState struct {
	// Job is a digest of the group's name and hosts.
	Job string `json:"job"`
	// Waiting is whether the host waits for an epoch later than After: the last one in which its command started, or
	// that it found burnt. After is 0 before its first.
	Waiting bool  `json:"waiting"`
	After   int64 `json:"after"`
	// Exited is whether it ends, with ExitCode.
	Exited   bool `json:"exited"`
	ExitCode int  `json:"exitCode"`
}

// jobState is what the first host tells a host.
type jobState struct {
	// Epoch is 0 until one has begun with this host.
	Epoch int64 `json:"epoch"`
	// Absent names the hosts that are not connected.
	Absent string `json:"absent"`
	// Busy names the connected hosts that do not wait yet for the epoch that this host asks for.
	Busy string `json:"busy"`
	// Ended says why this host cannot go on.
	Ended string `json:"ended"`
}

// link is one end of a connection on which each side sends its whole state as a line of JSON. Only the latest state is
// kept, so nothing queues up.
type link struct {
	conn    net.Conn
	lines   *bufio.Scanner
	changed chan struct{}
}

func newLink(conn net.Conn) *link {
	lines := bufio.NewScanner(conn)
	lines.Buffer(nil, maxLineBytes)
	return &link{conn: conn, lines: lines, changed: make(chan struct{}, 1)}
}

// keepSending sends the state now, after each wake, and every heartbeatInterval, until the connection is closed.
func (l *link) keepSending(state func() any) {
	for l.send(state()) == nil {
		select {
		case <-l.changed:
		case <-time.After(heartbeatInterval):
		}
	}
}

func (l *link) wake() {
	select {
	case l.changed <- struct{}{}:
	default:
	}
}

func (l *link) send(state any) error {
	l.conn.SetWriteDeadline(time.Now().Add(silenceTimeout))
	return json.NewEncoder(l.conn).Encode(state)
}

func (l *link) receive(state any) error {
	l.conn.SetReadDeadline(time.Now().Add(silenceTimeout))
	if l.lines.Scan() {
		if json.Unmarshal(l.lines.Bytes(), state) != nil {
			return errors.New("the server there is not fusebox-run")
		}
		return nil
	}
	if errors.Is(l.lines.Err(), os.ErrDeadlineExceeded) {
		return errors.New("it was silent for " + silenceTimeout.String())
	}
	return errors.New("its connection closed")
}
