package summary

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
)

const (
	steadyPace = `"pace": {"unit": "Collective", "usualMicroseconds": 35040}`
	slowerPace = `"pace": {"unit": "Step", "usualMicroseconds": 1200000, "lostSeconds": 1800,
		"slowdown": {"since": "2026-01-01T09:00:00Z", "microseconds": 1500000, "lostSeconds": 720},
		"suspects": [
			{"pod": "a", "node": "n1", "reason": "DegradedLink", "message": "Its link is x8.", "slowsJob": true},
			{"pod": "b", "reason": "Later", "message": "It is odd."}]}`
	slowerText = `Since 2026-01-01T09:00:00Z, a step takes 1.5 s, 25% longer than the usual 1.2 s. That has cost 0:12:00 so far.
To accept this pace: kubectl fusebox resume ml/train
All slowdowns have cost 0:30:00.
Suspect a on n1 (degraded link): Its link is x8. The job became slower when this began.
Suspect b (Later): It is odd.
`
	harmlessLink = `"pace": {"suspects": [{"pod": "a", "reason": "DegradedLink", "message": "Its link is x8.", "slowsJob": false}]}`
	harmlessText = "Suspect a (degraded link): Its link is x8. The job did not become slower when this began.\n"
)

func jobWith(t *testing.T, fields string) Group {
	t.Helper()
	var group Group
	group.Namespace, group.Name = "ml", "train"
	if err := json.Unmarshal([]byte("{"+fields+"}"), &group.Status); err != nil {
		t.Fatal(err)
	}
	return group
}

func TestWhyHasASectionOnThePaceOnlyIfSomethingIsKnownOfIt(t *testing.T) {
	for fields, want := range map[string]string{
		``:                         "",
		`"pace": {"unit": "Step"}`: "",
		steadyPace:                 "A collective usually takes 35 ms.\n",
		slowerPace:                 slowerText,
		harmlessLink:               harmlessText,
	} {
		_, section, _ := strings.Cut(NewWhy(jobWith(t, fields), nil, View{}).Text(), "its pace:\n")
		if got, _, _ := strings.Cut(section, "\nwhether"); got != want {
			t.Errorf("%s: got %q, want %q", fields, got, want)
		}
	}
}

func TestCostKeepsSlowdownsApartFromInterruptionsAndCountsThemInTheGoodput(t *testing.T) {
	const ran = `"runTime": {"seconds": 10000}, "timeLost": {"interruptions": 1, "measuredInterruptions": 1, "seconds": 200}, `
	cost := NewCost([]Group{jobWith(t, ran+slowerPace), jobWith(t, ran+steadyPace)}, View{Now: time.Unix(0, 0)})
	table, notes, _ := strings.Cut(cost.Text(), "\nthe pace of ml/train:\n")
	const want = "GROUP INTERRUPTIONS LAST TOTAL TOTAL x MEMBERS SLOWDOWNS GOODPUT PACE INTERRUPTED SINCE " +
		"ml/train 1 0:00:00 0:03:20 0:00:00 0:30:00 80.0% 1.5 s per step " +
		"ml/train 1 0:00:00 0:03:20 0:00:00 0:00:00 98.0% 35 ms per collective " +
		"all groups 2 0:06:40 0:00:00 0:30:00 89.0%"
	if got := strings.Join(strings.Fields(table), " "); got != want || notes != slowerText {
		t.Errorf("got %q and %q", got, notes)
	}
	data, _ := json.Marshal(cost)
	for _, part := range []string{`"slowSeconds":1800`, `"usualMicroseconds":35040`, `"microseconds":1500000`, `"reason":"DegradedLink"`} {
		if !strings.Contains(string(data), part) {
			t.Errorf("got %s, want %s in it", data, part)
		}
	}
}

func TestCostOfAJobWithoutAPaceMentionsNone(t *testing.T) {
	cost := NewCost([]Group{jobWith(t, "")}, View{})
	data, _ := json.Marshal(cost)
	if all := strings.ToLower(cost.Text() + string(data)); strings.Contains(all, "slow") || strings.Contains(all, `"pace`) || strings.Contains(all, " pace") {
		t.Errorf("got %s", all)
	}
}

func TestCostNamesADegradedLinkOfAJobThatIsNotSlower(t *testing.T) {
	if got := NewCost([]Group{jobWith(t, harmlessLink)}, View{}).Text(); !strings.HasSuffix(got, harmlessText) {
		t.Errorf("got %q", got)
	}
}

func TestPaceHasThreeDigitsAtEveryScale(t *testing.T) {
	for microseconds, want := range map[int64]string{7: "0.007 ms", 1234: "1.23 ms", 999_600: "1 s", 1_049_000: "1.05 s", 754_300_000: "754 s"} {
		if got := threeDigits(microseconds); got != want {
			t.Errorf("%d: got %s, want %s", microseconds, got, want)
		}
	}
}
