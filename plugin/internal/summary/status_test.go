package summary

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestWaitOfAllRanksIsAProblemAndGoesBeforePastIncidents(t *testing.T) {
	var group Group
	group.Status.Conditions = []Condition{{"ApplicationProgressing", "Unknown", "NoMemberNamed", "All 2 ranks wait."}}
	group.Status.Problems = []Problem{
		{Reason: "NoMemberNamed", Severity: Warning, Condition: "ApplicationProgressing", Message: "All 2 ranks wait."},
	}
	group.Status.Incidents = []incident{{Cause: "a crash"}}
	if text := NewStatus([]Group{group}, View{}).Text(); !strings.Contains(text, "All 2 ranks wait.") {
		t.Errorf("the status is %q", text)
	}
	text := NewWhy(group, nil, View{}).Text()
	if _, rest, _ := strings.Cut(text, "All 2 ranks wait."); !strings.Contains(rest, "a crash") {
		t.Errorf("why prints %q", text)
	}
}

func TestStatusShowsOnlyTheOperatorsListOfProblems(t *testing.T) {
	var group Group
	group.Status.Conditions = []Condition{{"Stalled", "True", "PDBBlocked", "Not listed."}, {"Ready", "False", "Burnt", "Burnt."}}
	group.Status.Problems = []Problem{
		{Reason: "Burnt", Severity: Error, Condition: "Ready", Message: "Burnt."},
		{Reason: "ContainerGuessed", Severity: Warning, Message: "A guess.", Remedy: "Name it."},
	}
	status := NewStatus([]Group{group}, View{})
	if _, got, _ := strings.Cut(status.Text(), "\n/"); got != " Ready=False Burnt: Burnt.\n/ Warning ContainerGuessed: A guess. Name it.\n" {
		t.Errorf("the status is %q", status.Text())
	}
	want := `[{"type":"Ready","status":"False","reason":"Burnt","message":"Burnt.","severity":"Error"},` +
		`{"type":"","status":"","reason":"ContainerGuessed","message":"A guess.","severity":"Warning","remedy":"Name it."}]`
	if got, _ := json.Marshal(status.Groups[0].Problems); string(got) != want {
		t.Errorf("the JSON is %s", got)
	}
}

func TestHeadlineStandsBelowATableThatIsTooWideForIt(t *testing.T) {
	var group Group
	group.Status.Problems = []Problem{{Reason: "Burnt", Severity: Error, Headline: "a froze.", Message: "Burnt."}}
	for width, want := range map[int]string{0: "Error      a froze.\n", 200: "Error      a froze.\n", 100: "\n/ now: Error: a froze.\n"} {
		if got := NewStatus([]Group{group}, View{Width: width}).Text(); !strings.Contains(got, want) {
			t.Errorf("at a width of %d, got %q, want %q", width, got, want)
		}
	}
}
