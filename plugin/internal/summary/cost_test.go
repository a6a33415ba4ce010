package summary

import (
	"encoding/json"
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
	} {
		var group Group
		if err := json.Unmarshal([]byte("{"+status+"}"), &group.Status); err != nil {
			t.Fatal(err)
		}
		if got := NewCost([]Group{group}, View{Now: now}).Groups[0].cells("", "", "")[5]; got != want {
			t.Errorf("%s: got %s, want %s", status, got, want)
		}
	}
}
