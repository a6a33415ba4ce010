package standalone

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"net"
	"net/netip"
	"os"
	"strings"
	"sync"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/backoff"
	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/rendezvous"
)

const (
	// logDelay is how long a host waits for others before a log line says so.
	logDelay = 3 * time.Second
	// exitReportTimeout limits the wait until the other side has received this host's exit code.
	exitReportTimeout = 5 * time.Second
	exitFailed        = 125
)

// Job is this host's part in a job: the group as its agent reports it, with epochs that come from the first host.
type Job struct {
	// Group is set by the caller, for the agent at Endpoint.
	*rendezvous.Group

	hosts hosts
	log   func(string)
	agent *localAgent
	// server is nil on all hosts but the first.
	server *server
	link   *link
	// begun is closed with the first roster, and disconnected at the end of the link.
	begun, disconnected chan struct{}
	// alive ends when the job cannot go on; its cause says why.
	alive context.Context
	end   context.CancelCauseFunc

	mutex        sync.Mutex
	state        hostState
	waitingSince time.Time
	absent, busy string
}

// Join returns when all hosts have connected and this host's agent runs. Call it from a thread that lives as long as
// the process.
func Join(ctx context.Context, settings options.Members, group string, timeout time.Duration, log func(string)) (*Job, error) {
	program, err := findAgent(settings.Agent)
	if err != nil {
		return nil, err
	}
	h, err := resolve(ctx, settings)
	if err != nil {
		return nil, err
	}
	folder, err := os.MkdirTemp("", "fusebox-members")
	if err != nil {
		return nil, fmt.Errorf("--members needs a folder for the roster (%v): set TMPDIR to a writable one", err)
	}
	j := &Job{
		hosts: h, log: log, agent: &localAgent{hosts: h, group: group, folder: folder},
		begun: make(chan struct{}), disconnected: make(chan struct{}), waitingSince: time.Now(),
		state: hostState{Job: digest(group, h.names), Waiting: true},
	}
	j.alive, j.end = context.WithCancelCause(context.Background())
	if err := j.join(ctx, program, timeout); err != nil {
		j.End(ctx, exitFailed)
		return nil, err
	}
	return j, nil
}

func digest(group string, names []string) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(group+" "+strings.Join(names, ","))))
}

func (j *Job) join(ctx context.Context, program string, timeout time.Duration) (err error) {
	if j.hosts.self == 0 {
		if j.server, err = listen(j.hosts, j.state.Job); err != nil {
			return err
		}
	}
	ctx, release := j.whileAlive(ctx)
	defer release()
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("the job has not begun within %v", timeout))
	defer cancel()
	if j.link, err = j.dial(ctx); err != nil {
		return err
	}
	go j.link.keepSending(func() any { return j.update(func(*hostState) {}) })
	go j.follow()
	select {
	case <-j.begun:
		return j.agent.start(ctx, program, j.log, j.end)
	case <-ctx.Done():
		return j.withAbsent(context.Cause(ctx))
	}
}

// dial connects from this host's listed address, because the first host identifies a host by its address.
func (j *Job) dial(ctx context.Context) (*link, error) {
	dialer := net.Dialer{
		Timeout:   silenceTimeout,
		LocalAddr: net.TCPAddrFromAddrPort(netip.AddrPortFrom(j.hosts.addresses[j.hosts.self], 0)),
	}
	pause := backoff.Backoff{Initial: 50 * time.Millisecond, Max: time.Second}
	for logged := false; ; {
		conn, err := dialer.DialContext(ctx, "tcp", j.hosts.serverAddress())
		if err == nil {
			return newLink(conn), nil
		}
		if !logged && time.Since(j.waitingSince) >= logDelay {
			logged = true
			j.log(fmt.Sprintf("waiting for the first host, %s: %v", j.hosts.names[0], err))
		}
		if !pause.Wait(ctx) {
			return nil, fmt.Errorf("%w: the first host does not answer at %s; start fusebox-run there",
				context.Cause(ctx), j.hosts.serverAddress())
		}
	}
}

// follow applies the states that the first host sends, until the job ends.
func (j *Job) follow() {
	defer close(j.disconnected)
	defer j.link.conn.Close()
	for epoch := int64(0); ; {
		var state jobState
		if err := j.link.receive(&state); err != nil {
			j.end(fmt.Errorf("the first host, %s, is lost (%v); it begins the epochs, so the job ends: "+
				"start it again on all hosts", j.hosts.names[0], err))
			return
		}
		if state.Ended != "" {
			j.end(errors.New(state.Ended))
			return
		}
		j.noteAwaited(state.Absent, state.Busy)
		if state.Epoch <= epoch {
			continue
		}
		if err := j.agent.writeRoster(state); err != nil {
			j.end(fmt.Errorf("the roster of epoch %d cannot be written, so the job ends: %w", state.Epoch, err))
		} else if epoch == 0 {
			close(j.begun)
		}
		epoch = state.Epoch
	}
}

func (j *Job) noteAwaited(absent, busy string) {
	j.mutex.Lock()
	defer j.mutex.Unlock()
	j.busy = busy
	if absent != j.absent && (absent == "" || (j.state.Waiting && time.Since(j.waitingSince) >= logDelay)) {
		j.absent = absent
		if absent != "" {
			j.log("waiting for " + absent + ": start fusebox-run there")
		}
	}
}

func (j *Job) withAbsent(err error) error {
	j.mutex.Lock()
	defer j.mutex.Unlock()
	if j.absent == "" || j.alive.Err() != nil {
		return err
	}
	return fmt.Errorf("%w; fusebox-run is missing on %s", err, j.absent)
}

// update changes this host's state, and returns it.
func (j *Job) update(change func(*hostState)) hostState {
	j.mutex.Lock()
	defer j.mutex.Unlock()
	before := j.state
	if change(&j.state); j.state != before {
		j.waitingSince = time.Now()
		j.link.wake()
	}
	return j.state
}

// whileAlive returns a context that also ends with the job.
func (j *Job) whileAlive(ctx context.Context) (context.Context, func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(j.alive, func() { cancel(context.Cause(j.alive)) })
	return ctx, func() {
		stop()
		cancel(nil)
	}
}

// Endpoint is the address of the agent's local API.
func (j *Job) Endpoint() string { return j.agent.endpoint }

// Meet asks the first host for an epoch after this host's last one, and returns when that is intact.
func (j *Job) Meet(ctx context.Context, _ int64) (rendezvous.Start, error) {
	if j.alive.Err() != nil {
		return rendezvous.Start{}, context.Cause(j.alive)
	}
	ctx, release := j.whileAlive(ctx)
	defer release()
	epoch := j.update(func(s *hostState) { s.Waiting = true }).After + 1
	start, err := j.MeetWithoutOperator(ctx, epoch, j.stillWaiting)
	if err != nil {
		return start, j.withAbsent(err)
	}
	j.update(func(s *hostState) { s.Waiting, s.After = false, start.Epoch })
	// No command outlives its agent here, and the first host has another use for the supervisor's port.
	start.Renewal.SupervisorAddress = ""
	return start, nil
}

// stillWaiting asks for a further epoch if the awaited one has burnt. If no host saw it intact, no command ends in it,
// and so nothing else would ask. It returns the hosts that the next epoch waits for.
func (j *Job) stillWaiting(ctx context.Context) string {
	known, _ := j.Client.Groups(ctx)
	for _, group := range known.Groups {
		if group.Fuse == "Burnt" && group.Epoch > j.update(func(*hostState) {}).After {
			j.log(fmt.Sprintf("epoch %d burnt before the command started here (%v): waiting for the next one",
				group.Epoch, group.Cause))
			j.update(func(s *hostState) { s.After = group.Epoch })
		}
	}
	j.mutex.Lock()
	defer j.mutex.Unlock()
	if j.busy == "" {
		return ""
	}
	return j.busy + " (the command of the last epoch is still ending, or fusebox-run pauses after repeated failures)"
}

// Watch returns when the epoch or the job is over, or when the context ends.
func (j *Job) Watch(ctx context.Context, epoch int64) agent.EpochEnd {
	ctx, release := j.whileAlive(ctx)
	defer release()
	end := j.Group.Watch(ctx, epoch)
	if j.alive.Err() != nil {
		end.Reason = "the job ends"
	}
	return end
}

// Burn burns the fuse, unless the job is over.
func (j *Job) Burn(ctx context.Context, epoch int64, why agent.Signal) (first bool, err error) {
	ctx, release := j.whileAlive(ctx)
	defer release()
	return j.Group.Burn(ctx, epoch, why)
}

// End reports the exit code, and stops the agent. Any code but 0 ends the job. With 0, the first host stays for as long
// as others are connected.
func (j *Job) End(ctx context.Context, code int) {
	if j.link != nil {
		j.update(func(s *hostState) { s.Exited, s.ExitCode = true, code })
		select {
		case <-j.disconnected:
		case <-time.After(exitReportTimeout):
		}
	}
	j.agent.stop()
	if j.server == nil {
		return
	}
	if code != 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.Background(), exitReportTimeout)
		defer cancel()
	}
	line := time.AfterFunc(logDelay, func() {
		j.log("this host begins the epochs, so it stays until the others have ended")
	})
	defer line.Stop()
	j.server.closeWhenIdle(ctx)
}
