package summary

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
)

func TestGoodputIsTheShareOfTheRunTimeThatWasNotLost(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 1, 40, 0, time.UTC)
	const began = `"since": "2026-01-01T00:00:00Z"`
	for status, want := range map[string]string{
		`"timeLost": {"seconds": 5}`:                                                             "unknown",
		`"runTime": {"since": "2027-01-01T00:00:00Z"}`:                                           "unknown",
		`"runTime": {` + began + `, "seconds": 100}, "timeLost": {"seconds": 10}`:                "95.0%",
		`"runTime": {` + began + `, "earlierLostSeconds": 8}, "timeLost": {"seconds": 10}`:       "98.0%",
		`"runTime": {` + began + `}, "timeLost": {"ongoing": {"since": "2026-01-01T00:01:00Z"}}`: "60.0%",
		`"runTime": {` + began + `}, "timeLost": {"seconds": 500}`:                               "0.0%",
		`"runTime": {"seconds": 1000000}, "timeLost": {"seconds": 1}`:                            "99.9%",
		`"runTime": {` + began + `}, "hang": {"since": "2026-01-01T00:00:50Z"}`:                  "50.0%",
		`"runTime": {` + began + `}, "timeLost": {"seconds": 5, "hangs": {"seconds": 20}}`:       "75.0%",
	} {
		var group Group
		if err := json.Unmarshal([]byte("{"+status+"}"), &group.Status); err != nil {
			t.Fatal(err)
		}
		if got := NewCost([]Group{group}, View{Now: now}).Groups[0].cells("", "", "", "")[7]; got != want {
			t.Errorf("%s: got %s, want %s", status, got, want)
		}
	}
}

func TestGoodputCountsAHangDuringAnInterruptionOnce(t *testing.T) {
	const status = `{"runTime": {"since": "1970-01-01T00:00:00Z"}, "hang": {"since": "1970-01-01T00:01:20Z"},
		"timeLost": {"ongoing": {"since": "1970-01-01T00:01:00Z"}}}`
	var group Group
	if err := json.Unmarshal([]byte(status), &group.Status); err != nil {
		t.Fatal(err)
	}
	if got := NewCost([]Group{group}, View{Now: time.Unix(100, 0)}).Groups[0].cells("", "", "", "")[7]; got != "60.0%" {
		t.Errorf("got %s, want 60.0%%", got)
	}
}

func TestCostMentionsHangsAndALowerLimitOnlyWhereTheyApply(t *testing.T) {
	for status, want := range map[string]string{
		`"timeLost": {"interruptions": 2, "measuredInterruptions": 2}`: "",
		`"timeLost": {"interruptions": 2, "measuredInterruptions": 1}`: "lower limit",
		`"timeLost": {"hangs": {"count": 1, "seconds": 62}}`:           "HUNG, 0:01:02",
		`"hang": {"since": "1970-01-01T00:00:38Z"}`:                    "HUNG, 0:01:02, has hung since",
	} {
		var group Group
		if err := json.Unmarshal([]byte("{"+status+"}"), &group.Status); err != nil {
			t.Fatal(err)
		}
		text := NewCost([]Group{group}, View{Now: time.Unix(100, 0)}).Text()
		for _, words := range []string{"lower limit", "HUNG", "0:01:02", "has hung since"} {
			if strings.Contains(text, words) != strings.Contains(want, words) {
				t.Errorf("%s: got %q, want only %q", status, text, want)
			}
		}
	}
}

func TestCostCountsAnOngoingInterruptionOnce(t *testing.T) {
	const open = `{"since": "1970-01-01T00:01:00Z", "epoch": 3, "members": 2}`
	for more, want := range map[string][4]int64{"": {2, 40, 45, 90}, `, "remainder": ` + open: {1, 45, 45, 90}} {
		var group Group
		lost := `{"interruptions": 1, "lastSeconds": 5, "seconds": 5, "memberSeconds": 10, "ongoing": ` + open + more + "}"
		if err := json.Unmarshal([]byte(lost), &group.Status.TimeLost); err != nil {
			t.Fatal(err)
		}
		cost := NewCost([]Group{group}, View{Now: time.Unix(100, 0)})
		if got := [4]int64{cost.Total.Interruptions, cost.Groups[0].LastSeconds, cost.Total.Seconds, cost.Total.MemberSeconds}; got != want {
			t.Errorf("%s: got %v, want %v", lost, got, want)
		}
	}
}
