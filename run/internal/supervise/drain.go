package supervise

import (
	"fmt"
	"syscall"
	"time"
)

const (
	// quietTime is how long a server must have had no client. A Service sends requests for a moment after a pod's deletion.
	quietTime = 2 * time.Second
	// clientsPeriod is how often a drain looks for clients. It is far below quietTime, so that few requests go unseen.
	clientsPeriod = 100 * time.Millisecond
)

// Server is a command that answers requests. process.Host describes its methods.
type Server interface {
	DiesOfSIGTERM() bool
	HasClients(peers []string) bool
}

// drain holds the kubelet's SIGTERM back from a server whose first process would die of it, such as sh -c.
//
// Without the label that is process 1, which ignores the signal, so its requests finish. Here its children get SIGTERM
// when it dies, at which some servers abort their requests and others clean up. A late signal suits both.
type drain struct {
	holds bool
	// begunAt is when the pod's grace period began, which a preStop hook makes earlier than SIGTERM.
	begunAt time.Time
	// busyAt is when a request may last have been under way.
	busyAt time.Time
}

// limit returns the earlier of that time, which is zero for never, and the next look at the clients.
func (d *drain) limit(wakeAt time.Time) time.Time {
	if next := time.Now().Add(clientsPeriod); d.holds && (wakeAt.IsZero() || next.Before(wakeAt)) {
		return next
	}
	return wakeAt
}

// afterDrain returns the signal to forward now, or 0, when the machine has decided on that one.
func (x *execution) afterDrain(forward syscall.Signal, m *machine) syscall.Signal {
	d := &x.drain
	if d.begunAt.IsZero() && (m.gotSIGTERM || m.lease.isTerminating()) {
		d.begunAt = m.now
	}
	left := d.begunAt.Add(x.Grace - lastShare(x.Grace, true)).Sub(m.now)
	mayHold := left > 0 && m.cause == none && !m.epochIsOver
	switch {
	case forward == syscall.SIGTERM:
		// A second SIGTERM ends the wait.
		if d.holds = mayHold && d.busyAt.IsZero() && x.serves() && x.Server.DiesOfSIGTERM(); d.holds {
			d.busyAt = m.now
			x.Log(fmt.Sprintf("the command's first process does not handle SIGTERM: holding the signal back for up to %v, "+
				"until the requests have finished; start the server with exec if it drains by itself", left.Round(time.Second)))
			return 0
		}
	case !d.holds || forward != 0:
	case mayHold && x.mayServeRequest():
		d.busyAt = m.now
	case !mayHold || m.now.Sub(d.busyAt) >= quietTime:
		// A command that ends for another reason gets its signals from the machine.
		if d.holds = false; m.cause == none {
			return syscall.SIGTERM
		}
	}
	return forward
}

func (x *execution) serves() bool {
	return x.Server != nil && (x.firstRenewal.Advice.Serves || x.state.lease.latest.Advice.Serves)
}

// mayServeRequest is always true for a worker, which cannot see the leader's clients. The leader's end ends its epoch.
func (x *execution) mayServeRequest() bool {
	return x.world.Rank > 0 || x.Server.HasClients(x.world.Hosts[1:])
}
