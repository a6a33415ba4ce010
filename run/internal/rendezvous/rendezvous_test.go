package rendezvous

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

func group(t *testing.T, endpoint string) *Group {
	t.Helper()
	client, err := agent.NewClient(endpoint)
	if err != nil {
		t.Fatal(err)
	}
	g := &Group{
		Client: client, Timeout: testenv.Timeout, AgentTimeout: testenv.Timeout, LogDelay: testenv.Timeout,
		Log: func(line string) { t.Log(line) },
	}
	t.Cleanup(func() {
		if g.lifeline != nil {
			g.lifeline.Close()
		}
	})
	return g
}

func TestPodJoinsItsOnlyGroupWhenNoGroupIsNamed(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	g := group(t, fake.Endpoint)

	if err := g.Begin(testenv.Context(t)); err != nil {
		t.Fatal(err)
	}
	world, err := g.Meet(testenv.Context(t), 0)

	if err != nil || world.Rank != 1 || world.Epoch != 4 ||
		!slices.Equal(world.Hosts, []string{"127.0.0.1", "127.0.0.2", "127.0.0.10"}) {
		t.Fatalf("%+v, %v", world, err)
	}
}

func TestBeginFailsForAPodInSeveralGroupsUnlessOneIsNamed(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4), agent.Group{Name: "team/other"})
	g := group(t, fake.Endpoint)

	if err := g.Begin(testenv.Context(t)); err == nil || !strings.Contains(err.Error(), "team/trainer, team/other") {
		t.Fatal(err)
	}
	g.Name = "team/trainer"
	if err := g.Begin(testenv.Context(t)); err != nil {
		t.Fatal(err)
	}
}

func TestBeginHoldsALifelineWhileThePodIsInNoGroup(t *testing.T) {
	fake := agenttest.Start(t)
	g := group(t, fake.Endpoint)
	g.Timeout = time.Millisecond

	if err := g.Begin(testenv.Context(t)); err == nil {
		t.Fatal("a group was found")
	}

	fake.AwaitCall(t, "lifeline opened")
}

func TestWaitForTheGroupFailsAtTheTimeout(t *testing.T) {
	for name, ask := range map[string]func(*Group) error{
		"when the pod is in no group": func(g *Group) error { return g.Begin(testenv.Context(t)) },
		"when the named group does not exist": func(g *Group) error {
			g.Name = "team/nobody"
			_, err := g.Meet(testenv.Context(t), 0)
			return err
		},
		"when the next epoch never begins": func(g *Group) error {
			g.Name = "team/trainer"
			_, err := g.Meet(testenv.Context(t), 5)
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			fake := agenttest.Start(t)
			if strings.Contains(name, "epoch") {
				fake.SetGroup(agenttest.GroupOfThree(4))
			}
			g := group(t, fake.Endpoint)
			g.Timeout = 50 * time.Millisecond

			if err := ask(g); err == nil || !strings.Contains(err.Error(), "50ms") {
				t.Fatal(err)
			}
		})
	}
}

func TestBeginLogsOneLineWhileThePodIsInNoGroup(t *testing.T) {
	fake := agenttest.Start(t)
	g := group(t, fake.Endpoint)
	g.LogDelay = 0
	var said []string
	g.Log = func(line string) {
		said = append(said, line)
		fake.SetGroup(agenttest.GroupOfThree(1))
	}

	if err := g.Begin(testenv.Context(t)); err != nil || len(said) != 1 || !strings.Contains(said[0], "for the first epoch") {
		t.Fatalf("%v, %q", err, said)
	}
}

func TestBeginNamesTheTrueReasonWhyThePodIsInNoGroupInItsLogAndItsError(t *testing.T) {
	const detached = "no connection to the operator at fusebox:7443"
	for says, answer := range map[string]agent.Answer{
		"the agent is not attached: " + detached: {WhyDetached: detached},
		"waiting for " + pullsImage:              {WaitingFor: pullsImage},
	} {
		fake := agenttest.Start(t)
		fake.SetBarrier(answer)
		g := group(t, fake.Endpoint)
		g.Timeout = time.Nanosecond
		err := g.Begin(testenv.Context(t))

		var log string
		g.Timeout, g.LogDelay = testenv.Timeout, 0
		g.Log = func(line string) {
			log = line
			fake.SetGroup(agenttest.GroupOfThree(1))
		}
		g.Begin(testenv.Context(t))

		if err == nil || !strings.Contains(err.Error(), says) || !strings.Contains(log, says) {
			t.Errorf("expected %q in the error %q and in the log %q", says, err, log)
		}
	}
}

func TestBeginSuspectsAMissingGroupOnlyWhenItsWaitHasEnded(t *testing.T) {
	const advice = "check that a FailureGroup selects it"
	g := group(t, agenttest.Start(t).Endpoint)
	if line := g.noGroupLine(agent.Answer{}); strings.Contains(line, advice) || strings.Contains(line, "no group") {
		t.Errorf("a slow start logs %q", line)
	}
	g.Timeout = time.Nanosecond
	if err := g.Begin(testenv.Context(t)); err == nil || !strings.Contains(err.Error(), advice) {
		t.Errorf("expected %q in the error %v", advice, err)
	}
}

func TestBeginFailsWithoutRetryingWhenTheServerIsNotAnAgent(t *testing.T) {
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	g := group(t, other.URL)

	var none NoAgentError
	if err := g.Begin(testenv.Context(t)); err == nil || errors.As(err, &none) {
		t.Fatal(err)
	}
}

func TestBeginReturnsNoAgentErrorWhenConnectionsAreRefused(t *testing.T) {
	g := group(t, agenttest.RefusingEndpoint(t))
	g.AgentTimeout = time.Millisecond

	var none NoAgentError
	if err := g.Begin(testenv.Context(t)); !errors.As(err, &none) {
		t.Fatal(err)
	}
}

func TestMeetBurnsTheFuseOnlyForAMemberThatJoinsLate(t *testing.T) {
	late := agenttest.GroupOfThree(4)
	late.Members[1].JoinedRevision = 2
	for name, c := range map[string]struct {
		joinedLate, hadLeft, continueOnJoin bool
		epoch                               int64
	}{
		"burns when it joined a running epoch":       {joinedLate: true, epoch: 5},
		"burns when it had left before":              {hadLeft: true, epoch: 5},
		"does not burn when the epoch began with it": {epoch: 4},
		"does not burn with on-join continue":        {joinedLate: true, continueOnJoin: true, epoch: 4},
	} {
		t.Run(name, func(t *testing.T) {
			fake := agenttest.Start(t, agenttest.GroupOfThree(4))
			fake.AutoAdvanceEpochs(t)
			g := group(t, fake.Endpoint)
			g.ContinueOnJoin = c.continueOnJoin
			if c.joinedLate {
				fake.SetGroup(late)
			}
			if c.hadLeft {
				fake.SetLeaving()
			}
			if err := g.Begin(testenv.Context(t)); err != nil {
				t.Fatal(err)
			}

			world, err := g.Meet(testenv.Context(t), 0)

			burnt := slices.Contains(fake.Calls(), "burnt 4: a member joined")
			if err != nil || world.Epoch != c.epoch || burnt != (c.epoch == 5) {
				t.Fatalf("%+v, %v, %q", world, err, fake.Calls())
			}
		})
	}
}

func TestAwaitPlanBlocksUntilTheAgentReportsThatTheMemberIsLeaving(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	g := group(t, fake.Endpoint)
	ctx, cancel := context.WithTimeout(testenv.Context(t), 100*time.Millisecond)
	defer cancel()
	g.AwaitPlan(ctx)
	if ctx.Err() == nil {
		t.Error("AwaitPlan returned before the leave")
	}
	if err := g.Leave(testenv.Context(t)); err != nil {
		t.Fatal(err)
	}
	ctx = testenv.Context(t)
	if g.AwaitPlan(ctx); ctx.Err() != nil {
		t.Error("AwaitPlan did not return after the leave")
	}
}

func TestBeginReportsAMissingAgentEvenWhenTheGroupTimeoutIsShorter(t *testing.T) {
	g := group(t, agenttest.RefusingEndpoint(t))
	g.Timeout, g.AgentTimeout = time.Nanosecond, 50*time.Millisecond

	var none NoAgentError
	if err := g.Begin(testenv.Context(t)); !errors.As(err, &none) {
		t.Fatal(err)
	}
}

func TestBurnIsRetriedWhenTheAgentAnswers429(t *testing.T) {
	var calls atomic.Int32
	busy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if calls.Add(1) == 1 {
			http.Error(w, `{"error":"too many"}`, 429)
		} else {
			w.Write([]byte(`{"members":[{"id":"a","self":true}],"cause":{"trigger":"Joined","origin":{"id":"a"}}}`))
		}
	}))
	defer busy.Close()

	first, err := group(t, busy.URL).Burn(testenv.Context(t), 1, agent.Signal{Trigger: agent.Joined})
	if !first || err != nil || calls.Load() != 2 {
		t.Error(first, err, calls.Load())
	}
}

func TestAwaitOthersCountsAMemberAsDoneOnlyWhenItLeftAnIntactEpoch(t *testing.T) {
	for _, c := range []struct{ fuse, state, unfinished string }{
		{"Intact", "Left", ""}, {"Intact", "Failed", "trainer-1"}, {"Burnt", "Left", "the other members"},
	} {
		now := agenttest.GroupOfThree(4)
		now.Fuse, now.Members[0].State, now.Members[2].State = c.fuse, "Left", c.state
		ctx, cancel := context.WithCancel(testenv.Context(t))
		var calls atomic.Int32
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if calls.Add(1) == 2 {
				cancel()
			}
			json.NewEncoder(w).Encode(agent.Groups{Groups: []agent.Group{now}})
		}))
		g := group(t, server.URL)
		g.Name = now.Name

		if unfinished := g.AwaitOthers(ctx, 4); strings.Join(unfinished, ",") != c.unfinished {
			t.Errorf("%+v: %q", c, unfinished)
		}
		cancel()
		server.Close()
	}
}
