package agent_test

import (
	"slices"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

func TestWatchReturnsWhyTheEpochEnded(t *testing.T) {
	head := "HTTP/1.1 200 OK\r\nContent-Length: 4000\r\n\r\n"
	intact := `data: {"groups":[{"group":"team/x","epoch":9,"fuse":"Burnt"},` +
		`{"group":"team/g","epoch":4,"fuse":"Intact"}]}` + "\n\n"
	for name, c := range map[string]struct{ stream, reason string }{
		"when its fuse burns": {
			"event: snapshot\n" + intact + ": beat\n\n" +
				`event: fuse-burnt` + "\n" + `data: {"group":"team/x","epoch":4}` + "\n\n" +
				`event: member-failed` + "\n" + `data: {"group":"team/g","epoch":4}` + "\n\n" +
				`event: fuse-burnt` + "\n" + `data: {"group":"team/g","epoch":4,"cause":{"kind":"Verdict",` +
				`"verdict":"Unreachable","subjects":[{"id":"c"},{"id":"a","name":"trainer-1"}]}}` + "\n\n",
			"Unreachable c, trainer-1",
		},
		"when the first snapshot shows a burnt fuse": {
			"event: snapshot\n" + `data: {"groups":[{"group":"team/g","epoch":4,"fuse":"Burnt",` +
				`"cause":{"kind":"Signal","subjects":[{"id":"a"}],"detail":"NaN\nin step 7"}}]}` + "\n\n",
			"Signal a: NaN in step 7",
		},
		"when this member is removed": {
			`event: group-removed` + "\n" + `data: {"group":"team/x","reason":"NotSelected"}` + "\n\n" +
				`event: group-removed` + "\n" + `data: {"group":"team/g","reason":"PodDeleted"}` + "\n\n",
			"PodDeleted",
		},
		"when the next epoch has begun": {
			"event: snapshot\n" + intact + `event: fuse-intact` + "\n" + `data: {"group":"team/g","epoch":5}` + "\n\n",
			"epoch 5 has begun",
		},
	} {
		t.Run(name, func(t *testing.T) {
			log := func(line string) { t.Error(line) }
			end := client(t, serveRaw(t, head+c.stream)).Watch(testenv.Context(t), "team/g", 4, log)
			if end.Reason != c.reason {
				t.Fatal(end.Reason)
			}
		})
	}
}

func TestWatchSaysHowLongTheHangThatBurntTheFuseHadLasted(t *testing.T) {
	event := func(name, fields string) string {
		return "event: " + name + "\ndata: " + `{"group":"team/g","epoch":4,` + fields + "}\n\n"
	}
	const hang = `"hang":{"seconds":7200,"because":"It hangs."}`
	burn := event("fuse-burnt", `"cause":{"kind":"Signal","trigger":"Hang"}`)
	for name, c := range map[string]struct {
		stream string
		want   time.Duration
	}{
		"with a name":        {event("hang-detected", hang) + burn, 2 * time.Hour},
		"without a name":     {event("job-waits", hang) + burn, 2 * time.Hour},
		"not an ended hang":  {event("hang-detected", hang) + event("hang-ended", hang) + burn, 0},
		"not an ended wait":  {event("job-waits", hang) + event("job-wait-ended", hang) + burn, 0},
		"not for other ends": {event("hang-detected", hang) + event("fuse-burnt", `"cause":{"kind":"Verdict"}`), 0},
	} {
		t.Run(name, func(t *testing.T) {
			endpoint := serveRaw(t, "HTTP/1.1 200 OK\r\nContent-Length: 4000\r\n\r\n"+c.stream)
			end := client(t, endpoint).Watch(testenv.Context(t), "team/g", 4, func(string) {})
			if end.Reason == "" || end.HungFor.Truncate(time.Hour) != c.want {
				t.Errorf("%+v", end)
			}
		})
	}
}

func TestWatchUntilPodDeletedIgnoresAnEarlierRemoval(t *testing.T) {
	stream := "HTTP/1.1 200 OK\r\nContent-Length: 4000\r\n\r\n" +
		"event: snapshot\n" + `data: {"removed":[{"group":"team/g","reason":"GroupDeleted"}]}` + "\n\n" +
		"event: group-removed\n" + `data: {"group":"team/g","reason":"PodDeleted"}` + "\n\n"
	log := func(line string) { t.Error(line) }

	end := client(t, serveRaw(t, stream)).Watch(testenv.Context(t), "team/g", agent.UntilPodDeleted, log)

	if end.Reason != agent.PodDeleted {
		t.Fatal(end.Reason)
	}
}

func TestWatchReconnectsAndKeepsTheEpochWhenTheAgentIsUnreachable(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	var response []string
	log := func(line string) {
		response = append(response, line)
		if line == "the agent is back" {
			fake.Burn("Unreachable")
		} else {
			fake.AcceptConnections()
		}
	}
	fake.DropConnections()

	reason := client(t, fake.Endpoint).Watch(testenv.Context(t), "team/trainer", 4, log).Reason

	if reason != "Unreachable" || len(response) != 2 || !slices.Contains(response, "the agent is back") {
		t.Fatalf("%s, %q", reason, response)
	}
}

func TestLifelineIsOpenedOnceAnUnreachableAgentIsBack(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.DropConnections()
	line := client(t, fake.Endpoint).Hold()
	fake.AcceptConnections()
	fake.AwaitCall(t, "lifeline opened")

	line.Close()

	fake.AwaitCall(t, "lifeline closed")
}
