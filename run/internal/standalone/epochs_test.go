package standalone

import (
	"fmt"
	"strings"
	"testing"
)

func TestEpochBeginsOnlyWhenEveryHostWaitsForIt(t *testing.T) {
	waits := func(after int64) hostState { return hostState{Waiting: true, After: after} }
	e := newEpochs(hosts{names: []string{"a", "b", "c"}})
	for _, step := range []struct {
		why   string
		host  int
		state hostState
		// lost is whether the host's connection ends before this report.
		lost     bool
		expected string
	}{
		{"two are missing", 0, waits(0), false, "0 b, c"},
		{"one is missing", 1, waits(0), false, "0 c"},
		{"all are there", 2, waits(0), false, "1 "},
		{"a repeated state begins nothing", 2, waits(0), false, "1 "},
		{"a host that is back needs a new epoch, even if the last one never formed", 2, waits(0), true, "2 "},
		{"b runs", 1, hostState{After: 2}, false, "2 "},
		{"a has failed, but b has not ended its command", 0, waits(2), false, "2 "},
		{"b has ended it", 1, waits(2), false, "3 "},
		{"c gives up", 2, hostState{Exited: true, ExitCode: 1}, false, "3 "},
		{"no epoch begins after that", 0, waits(3), false, "3 "},
	} {
		if step.lost {
			e.disconnected(step.host)
			if told := e.stateFor(step.host); told.Epoch != 0 {
				t.Fatalf("a new connection is told of the old epoch %d", told.Epoch)
			}
		}
		e.report(step.host, step.state)
		if state := e.stateFor(0); fmt.Sprint(state.Epoch, " ", state.Absent) != step.expected {
			t.Fatalf("%s: %+v", step.why, state)
		}
	}
}

func twoHostsInEpoch1() *epochs {
	e := newEpochs(hosts{names: []string{"a", "b"}})
	e.report(0, hostState{Waiting: true})
	e.report(1, hostState{Waiting: true})
	return e
}

func TestJobEndsOnlyOnceAHostAsksForAnEpochThatAFinishedHostWouldMiss(t *testing.T) {
	e := twoHostsInEpoch1()

	e.report(1, hostState{After: 1, Exited: true})
	if state := e.stateFor(0); state.Ended != "" {
		t.Errorf("the job has ended without a failure: %+v", state)
	}
	e.report(0, hostState{Waiting: true, After: 1})
	if state := e.stateFor(0); state.Epoch != 1 || !strings.Contains(state.Ended, "on b has finished") {
		t.Errorf("%+v", state)
	}
}

func TestEpochThatBurnsBeforeAnyStartIsFollowedByExactlyOneMore(t *testing.T) {
	e := twoHostsInEpoch1()

	for _, host := range []int{1, 0} {
		e.report(host, hostState{Waiting: true, After: 1})
		if epoch := e.stateFor(0).Epoch; epoch != 2 {
			t.Fatalf("epoch %d after host %d has found epoch 1 burnt", epoch, host)
		}
	}
}

func TestHostLearnsOfBusyHostsOnlyWhileItAsksForTheNextEpoch(t *testing.T) {
	e := twoHostsInEpoch1()

	e.report(1, hostState{After: 1})
	if busy := e.stateFor(0).Busy; busy != "" {
		t.Errorf("a host that is late for epoch 1 is told to wait for %q", busy)
	}
	e.report(0, hostState{Waiting: true, After: 1})
	if busy := e.stateFor(0).Busy; busy != "b" {
		t.Errorf("a host that asks for epoch 2 is told to wait for %q", busy)
	}
}
