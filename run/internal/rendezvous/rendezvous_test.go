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
)

func group(t *testing.T, endpoint string) *Group {
	t.Helper()
	client, err := agent.NewClient(endpoint)
	if err != nil {
		t.Fatal(err)
	}
	return &Group{Client: client, Timeout: 30 * time.Second, AgentTimeout: 30 * time.Second, LogDelay: 30 * time.Second, Log: func(line string) { t.Log(line) }}
}

func TestTheOnlyGroupNeedsNoName(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	ours := group(t, fake.Endpoint)

	if err := ours.Begin(t.Context()); err != nil {
		t.Fatal(err)
	}
	world, err := ours.Meet(t.Context(), 0)

	if err != nil || world.Rank != 1 || world.Epoch != 4 || !slices.Equal(world.Hosts, []string{"127.0.0.1", "127.0.0.2", "127.0.0.10"}) {
		t.Fatalf("%+v, %v", world, err)
	}
}

func TestOneOfSeveralGroupsMustBeNamed(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4), agent.Group{Name: "team/other"})
	ours := group(t, fake.Endpoint)

	if err := ours.Begin(t.Context()); err == nil || !strings.Contains(err.Error(), "team/trainer, team/other") {
		t.Fatal(err)
	}
	ours.Name = "team/trainer"
	if err := ours.Begin(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func TestNothingIsWaitedForWithoutLimit(t *testing.T) {
	for name, ask := range map[string]func(*Group) error{
		"a pod in no group": func(ours *Group) error { return ours.Begin(t.Context()) },
		"a group that does not exist": func(ours *Group) error {
			ours.Name = "team/nobody"
			_, err := ours.Meet(t.Context(), 0)
			return err
		},
		"an epoch that never comes": func(ours *Group) error {
			ours.Name = "team/trainer"
			_, err := ours.Meet(t.Context(), 5)
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			fake := agenttest.Start(t)
			if strings.HasPrefix(name, "an epoch") {
				fake.SetGroup(agenttest.GroupOfThree(4))
			}
			ours := group(t, fake.Endpoint)
			ours.Timeout = 50 * time.Millisecond

			if err := ask(ours); err == nil || !strings.Contains(err.Error(), "50ms") {
				t.Fatal(err)
			}
		})
	}
}

func TestAPodInNoGroupSaysSoWhileItWaits(t *testing.T) {
	fake := agenttest.Start(t)
	ours := group(t, fake.Endpoint)
	ours.LogDelay = 0
	var said []string
	ours.Log = func(line string) {
		said = append(said, line)
		fake.SetGroup(agenttest.GroupOfThree(1))
	}

	if err := ours.Begin(t.Context()); err != nil || len(said) != 1 || !strings.Contains(said[0], "in no group") {
		t.Fatalf("%v, %q", err, said)
	}
}

func TestWhatIsNoAgentIsNotAskedAgain(t *testing.T) {
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	ours := group(t, other.URL)

	var none NoAgentError
	if err := ours.Begin(t.Context()); err == nil || errors.As(err, &none) {
		t.Fatal(err)
	}
}

func TestWhereNobodyListensThereIsNoAgent(t *testing.T) {
	ours := group(t, agenttest.RefusingEndpoint(t))
	ours.AgentTimeout = time.Millisecond

	var none NoAgentError
	if err := ours.Begin(t.Context()); !errors.As(err, &none) {
		t.Fatal(err)
	}
}

func TestALateMemberMakesAllBeginAgain(t *testing.T) {
	late := agenttest.GroupOfThree(4)
	late.Members[1].JoinedRevision = 2
	for name, story := range map[string]struct {
		begin func(*agenttest.Agent, *Group)
		epoch int64
	}{
		"one that joined the epoch":       {func(fake *agenttest.Agent, _ *Group) { fake.SetGroup(late) }, 5},
		"one whose work was done before":  {func(fake *agenttest.Agent, _ *Group) { fake.SetLeaving() }, 5},
		"but not one that was there":      {func(*agenttest.Agent, *Group) {}, 4},
		"nor where the others take it so": {func(fake *agenttest.Agent, ours *Group) { fake.SetGroup(late); ours.ContinueOnJoin = true }, 4},
	} {
		t.Run(name, func(t *testing.T) {
			fake := agenttest.Start(t, agenttest.GroupOfThree(4))
			fake.AutoAdvanceEpochs(t)
			ours := group(t, fake.Endpoint)
			story.begin(fake, ours)
			if err := ours.Begin(t.Context()); err != nil {
				t.Fatal(err)
			}

			world, err := ours.Meet(t.Context(), 0)

			burnt := slices.Contains(fake.Calls(), "burnt 4: a member joined")
			if err != nil || world.Epoch != story.epoch || burnt != (story.epoch == 5) {
				t.Fatalf("%+v, %v, %q", world, err, fake.Calls())
			}
		})
	}
}

func TestAPlannedEndIsHeardOf(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	g := group(t, fake.Endpoint)
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	g.AwaitPlan(ctx)
	if ctx.Err() == nil {
		t.Error("nobody had said so")
	}
	if err := g.Leave(t.Context()); err != nil {
		t.Fatal(err)
	}
	g.AwaitPlan(t.Context())
}

func TestTheWaitForTheAgentIsNotCutShortByThatForTheGroup(t *testing.T) {
	ours := group(t, agenttest.RefusingEndpoint(t))
	ours.Timeout, ours.AgentTimeout = time.Nanosecond, 50*time.Millisecond

	var none NoAgentError
	if err := ours.Begin(t.Context()); !errors.As(err, &none) {
		t.Fatal(err)
	}
}

func TestABurnIsRepeatedWhileTheAgentIsBusy(t *testing.T) {
	var calls atomic.Int32
	busy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if calls.Add(1) == 1 {
			http.Error(w, `{"error":"too many"}`, 429)
		} else {
			w.Write([]byte(`{"cause":{"detail":"why"}}`))
		}
	}))
	defer busy.Close()

	if first, err := group(t, busy.URL).Burn(t.Context(), 1, "why"); !first || err != nil || calls.Load() != 2 {
		t.Error(first, err, calls.Load())
	}
}

func TestTheOthersAreDoneWhenTheyHaveLeftAnIntactEpoch(t *testing.T) {
	for _, c := range []struct{ fuse, state, unfinished string }{
		{"Intact", "Left", ""}, {"Intact", "Failed", "trainer-1"}, {"Burnt", "Left", "the other members"},
	} {
		now := agenttest.GroupOfThree(4)
		now.Fuse, now.Members[0].State, now.Members[2].State = c.fuse, "Left", c.state
		ctx, cancel := context.WithCancel(t.Context())
		var calls atomic.Int32
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if calls.Add(1) == 2 {
				cancel()
			}
			json.NewEncoder(w).Encode(agent.Groups{Groups: []agent.Group{now}})
		}))
		ours := group(t, server.URL)
		ours.Name = now.Name

		if unfinished := ours.AwaitOthers(ctx, 4); strings.Join(unfinished, ",") != c.unfinished {
			t.Errorf("%+v: %q", c, unfinished)
		}
		cancel()
		server.Close()
	}
}
