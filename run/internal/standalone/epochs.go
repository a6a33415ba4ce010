package standalone

import "fmt"

// epochs decides when an epoch begins. It does no I/O, and is not thread-safe.
//
// An epoch begins when every host waits for one, so a lost host is waited for. When a host has finished and exited, the
// next restart ends the job instead, because fewer ranks would divide the work in another way.
type epochs struct {
	hosts   hosts
	records []hostRecord
	epoch   int64
	// ended says why the job is over.
	ended string
}

// hostRecord is what the first host knows about one host.
type hostRecord struct {
	hostState
	connected bool
	// inEpoch is whether the current epoch began with this connection.
	inEpoch bool
}

func newEpochs(h hosts) *epochs { return &epochs{hosts: h, records: make([]hostRecord, len(h.names))} }

// report records a host's state, and returns whether the job's state has changed.
func (e *epochs) report(host int, state hostState) bool {
	s := &e.records[host]
	if s.Exited {
		return false
	}
	s.hostState, s.connected = state, true
	if state.Exited && state.ExitCode != 0 && e.ended == "" {
		e.ended = fmt.Sprintf("fusebox-run on %s has ended with exit code %d, so the job ends: see its log",
			e.hosts.names[host], state.ExitCode)
		return true
	}
	return e.beginIfDue()
}

func (e *epochs) disconnected(host int) {
	e.records[host].connected, e.records[host].inEpoch = false, false
}

func (e *epochs) beginIfDue() bool {
	var exited []int
	due, allWait := false, true
	for host, s := range e.records {
		if s.Exited {
			exited = append(exited, host)
			continue
		}
		allWait = allWait && s.connected && s.Waiting
		due = due || s.connected && e.asksForNext(s)
	}
	switch {
	case !due || e.ended != "":
		return false
	case exited != nil:
		e.ended = fmt.Sprintf("the job must restart, but fusebox-run on %s has finished and exited, so the job ends: "+
			"start it again on all hosts; with a longer --wait, finished hosts stay for a restart", e.hosts.list(exited))
		return true
	case !allWait:
		return false
	}
	e.epoch++
	for host := range e.records {
		e.records[host].inEpoch = true
	}
	return true
}

// asksForNext returns whether the host waits for an epoch that has not begun.
func (e *epochs) asksForNext(s hostRecord) bool {
	return s.Waiting && (!s.inEpoch || s.After >= e.epoch)
}

func (e *epochs) stateFor(host int) jobState {
	var absent, busy []int
	for other, s := range e.records {
		switch {
		case s.Exited:
		case !s.connected:
			absent = append(absent, other)
		case !s.Waiting && e.asksForNext(e.records[host]):
			busy = append(busy, other)
		}
	}
	state := jobState{Absent: e.hosts.list(absent), Busy: e.hosts.list(busy), Ended: e.ended}
	if e.records[host].inEpoch {
		state.Epoch = e.epoch
	}
	return state
}
