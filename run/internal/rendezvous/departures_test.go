package rendezvous

import (
	"context"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

func TestWatchBurnsTheFuseWhenAMemberThatHasLeftIsRemoved(t *testing.T) {
	group := agenttest.GroupOfThree(4)
	fake := agenttest.Start(t, group)
	client, _ := agent.NewClient(fake.Endpoint)
	g := &Group{Client: client, Name: group.Name, Timeout: time.Hour, BurnOnDeparture: true, Log: func(string) {}}
	ctx, cancel := context.WithCancel(testenv.Context(t))
	defer cancel()

	fake.MemberLeaves(group.Members[0].ID)
	group.Members = group.Members[1:]
	fake.SetGroup(group)
	go g.Watch(ctx, 4)

	fake.AwaitCall(t, "burnt 4: another member's pod ends, so all members save")
}

func TestMemberThatHasLeftAndStaysInTheRosterIsNoDeparture(t *testing.T) {
	group := agenttest.GroupOfThree(4)
	group.Members[0].State = "Left"
	known, left := agent.Groups{Groups: []agent.Group{group}}, map[string]time.Time{group.Members[0].ID: {}}

	if (&Group{Name: group.Name}).lacksAny(known, 4, left) {
		t.Error("a member that is done would restart the others")
	}
}
