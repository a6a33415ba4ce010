package agent_test

import (
	"slices"
	"testing"

	"fusebox.dev/run/internal/agenttest"
)

func TestAnEpochIsOver(t *testing.T) {
	head := "HTTP/1.1 200 OK\r\nContent-Length: 4000\r\n\r\n"
	intact := `data: {"groups":[{"group":"team/x","epoch":9,"fuse":"Burnt"},{"group":"team/g","epoch":4,"fuse":"Intact"}]}` + "\n\n"
	for name, story := range map[string]struct{ stream, reason string }{
		"when its fuse burns": {
			"event: snapshot\n" + intact + ": beat\n\n" +
				`event: fuse-burnt` + "\n" + `data: {"group":"team/x","epoch":4}` + "\n\n" +
				`event: member-failed` + "\n" + `data: {"group":"team/g","epoch":4}` + "\n\n" +
				`event: fuse-burnt` + "\n" + `data: {"group":"team/g","epoch":4,"cause":{"kind":"Verdict","verdict":"Unreachable","subjects":[{"id":"c"},{"id":"a","name":"trainer-1"}]}}` + "\n\n",
			"Unreachable c, trainer-1",
		},
		"when it had burnt before anybody looked": {
			"event: snapshot\n" + `data: {"groups":[{"group":"team/g","epoch":4,"fuse":"Burnt","cause":{"kind":"Signal","subjects":[{"id":"a"}],"detail":"NaN\nin step 7"}}]}` + "\n\n",
			"Signal a: NaN in step 7",
		},
		"when this member is removed": {
			`event: group-removed` + "\n" + `data: {"group":"team/x","reason":"NotSelected"}` + "\n\n" +
				`event: group-removed` + "\n" + `data: {"group":"team/g","reason":"PodDeleted"}` + "\n\n",
			"PodDeleted",
		},
		"when the next one has begun": {
			"event: snapshot\n" + intact + `event: fuse-intact` + "\n" + `data: {"group":"team/g","epoch":5}` + "\n\n",
			"epoch 5 has begun",
		},
	} {
		t.Run(name, func(t *testing.T) {
			log := func(line string) { t.Error(line) }
			if reason := client(t, saying(t, head+story.stream)).Watch(t.Context(), "team/g", 4, log).Reason; reason != story.reason {
				t.Fatal(reason)
			}
		})
	}
}

func TestNothingIsOverWhileTheAgentIsAway(t *testing.T) {
	beside := agenttest.Start(t, agenttest.Trio(4))
	var said []string
	log := func(line string) {
		said = append(said, line)
		if line == "the agent is back" {
			beside.Burn("Unreachable")
		} else {
			beside.Return()
		}
	}
	beside.GoAway()

	reason := client(t, beside.Endpoint).Watch(t.Context(), "team/trainer", 4, log).Reason

	if reason != "Unreachable" || len(said) != 2 || !slices.Contains(said, "the agent is back") {
		t.Fatalf("%s, %q", reason, said)
	}
}

func TestALifelineIsOpenedAgainWhenTheAgentWasAway(t *testing.T) {
	beside := agenttest.Start(t, agenttest.Trio(4))
	beside.GoAway()
	line := client(t, beside.Endpoint).Hold()
	beside.Return()
	beside.Until(t, "lifeline opened")

	line.Close()

	beside.Until(t, "lifeline closed")
}
