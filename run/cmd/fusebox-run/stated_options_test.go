package main

import (
	"encoding/json"
	"io"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/options"
)

func statedOptions(t *testing.T, annotation string) string {
	t.Helper()
	words := []string{"--watch-ranks", "--", "train"}
	environment := func(name string) string { return map[string]string{options.LabelVariable: annotation}[name] }
	label, err := options.Parse(words, environment, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	group, _ := groupAt(label.Endpoint, options.ByLabel(label, words, environment, func(string) {}))
	body, _ := json.Marshal(agent.SupervisorState{Group: strings.Repeat("g", 317), Options: group.Options})
	return string(body)
}

func TestStatedOptionsAreThoseInEffectAndThoseIgnored(t *testing.T) {
	for annotation, want := range map[string]string{
		"--save-within=90s":                `"watchRanks":true,"saveWithinMilliseconds":90000,"restarts":true,"needsRank":false}`,
		"--watch-ranks=false --restarts 0": `"watchRanks":false,"saveWithinMilliseconds":0,"restarts":false,"needsRank":false}`,
		"--save-within=90":                 `Milliseconds":0,"restarts":true,"needsRank":false,"ignoredOptions":"\"--save-within=90\": `,
	} {
		if got := statedOptions(t, annotation); !strings.Contains(got, want) {
			t.Errorf("%s: %s", annotation, got)
		}
	}
}

func TestStatedOptionsFitIntoTheAgentsLimitWhateverIsIgnored(t *testing.T) {
	if got := statedOptions(t, "--"+strings.Repeat("<", 10_000)); len(got) > 4096 {
		t.Errorf("the report has %d bytes", len(got))
	}
}
