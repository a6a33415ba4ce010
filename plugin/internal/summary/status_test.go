package summary

import (
	"strings"
	"testing"
)

func TestStatusShowsAWithheldProfileButNotTheModeObserve(t *testing.T) {
	for reason, want := range map[string]bool{"UnattendedNotApplied": true, "ModeObserve": false} {
		var group Group
		group.Status.Conditions = []Condition{{Type: "RemediationAllowed", Status: "False", Reason: reason}}
		if text := NewStatus([]Group{group}, View{}).Text(); strings.Contains(text, reason) != want {
			t.Errorf("with the reason %s, the status is %q", reason, text)
		}
	}
}

func TestWaitOfAllRanksIsAProblemAndGoesBeforePastIncidents(t *testing.T) {
	var group Group
	group.Status.Conditions = []Condition{{"ApplicationProgressing", "Unknown", "NoMemberNamed", "All 2 ranks wait."}}
	group.Status.Incidents = []incident{{Cause: "a crash"}}
	if text := NewStatus([]Group{group}, View{}).Text(); !strings.Contains(text, "All 2 ranks wait.") {
		t.Errorf("the status is %q", text)
	}
	text := NewWhy(group, nil, View{}).Text()
	if _, rest, _ := strings.Cut(text, "All 2 ranks wait."); !strings.Contains(rest, "a crash") {
		t.Errorf("why prints %q", text)
	}
}
