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
