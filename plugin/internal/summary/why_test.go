package summary

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestRepeatedEventAlsoAppearsAtItsLastTime(t *testing.T) {
	at := func(second int64) metav1.MicroTime { return metav1.NewMicroTime(time.Unix(second, 0)) }
	events := []corev1.Event{
		{Reason: "GroupReformed", EventTime: at(1), Series: &corev1.EventSeries{Count: 2, LastObservedTime: at(3)}},
		{Reason: "FuseBurnt", EventTime: at(2)},
	}
	var reasons []string
	for _, e := range NewWhy(Group{}, events, View{}).Events {
		reasons = append(reasons, e.Reason)
	}
	if want := []string{"GroupReformed", "FuseBurnt", "GroupReformed"}; !slices.Equal(reasons, want) {
		t.Errorf("the events are %v, and not %v", reasons, want)
	}
}

func TestIncidentBeginsWithWhatHappenedAndWhatFuseboxDid(t *testing.T) {
	const (
		one     = `"members": [{"name": "train-1", "node": "node6"}]`
		crashed = `"how": "Crashed", ` + one
	)
	for _, c := range []struct{ incident, attempt, want string }{
		{crashed, `"next": "Restart"`, "train-1 crashed on node6.\nSignal\n"},
		{crashed + `, "timeline": [{"event": "CommandsStarted"}]`, `"next": "Restart"`, "train-1 crashed on node6.\nFusebox started all"},
		{crashed, `"next": "AnotherNode"`, "train-1 crashed on node6.\nFusebox asked for a pod on another node"},
		{`"how": "Hung"`, `"next": "HandOver", "end": "Failed", "streak": 5`, "The job hung.\nThe job had failed 5 times"},
		{`"how": "CutOff", "members": [{"name": "a", "node": "n"}, {"name": "b", "node": "n"}]`, `"streak": 0`, "a and b on n were cut off"},
		{`"how": "Killed", ` + one + `, "votes": [{"member": "train-1", "observer": "a", "node": "n"}]`, `"streak": 0`,
			"train-1 was killed on node6.\nSignal\nVotes against train-1: a on n (phi 0.0). After a broken connection"},
		{`"how": "Unclear", ` + one, `"next": "NewPod"`, "Signal\nFusebox asked for a new pod"},
	} {
		var group Group
		status := `{"incidents": [{"epoch": 2, "cause": "Signal", ` + c.incident + `}], "recovery": {"attempts": [{"epoch": 2, ` + c.attempt + "}]}}"
		if err := json.Unmarshal([]byte(status), &group.Status); err != nil {
			t.Fatal(err)
		}
		if got := NewWhy(group, nil, View{}).Text(); !strings.Contains(got, "epoch 2: "+c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func whyOf(t *testing.T, status string, events ...corev1.Event) string {
	t.Helper()
	var group Group
	if err := json.Unmarshal([]byte(status), &group.Status); err != nil {
		t.Fatal(err)
	}
	return NewWhy(group, events, View{}).Text()
}

func TestCrashThatItsOwnPodReportedIsCalledACrashAlsoInEvents(t *testing.T) {
	const cause = "Signal a (rank 1 ended with exit code 1)"
	const message = "The fuse burnt: " + cause + "."
	for _, c := range []struct{ how, member, want string }{
		{"Crashed", "a", "Crashed a"},
		{"Killed", "a", "Killed a"},
		{"Crashed", "b", "Signal a"},
		{"Requested", "a", "Signal a"},
	} {
		status := fmt.Sprintf(`{"incidents": [{"cause": %q, "message": %q, "how": %q, "members": [{"name": %q}]}]}`,
			cause, message, c.how, c.member)
		got := whyOf(t, status, corev1.Event{Reason: "FuseBurnt", Message: message})
		if strings.Count(got, "The fuse burnt: "+c.want+" (rank 1") != 2 {
			t.Errorf("got %q, want %q in the incident and in the event", got, c.want)
		}
	}
}

func TestIncidentDoesNotSayThatNothingWasDoneBelowWhatFuseboxDid(t *testing.T) {
	const restarted = `{"event": "CommandsStarted"}`
	for _, c := range []struct{ timeline, next, repair, want string }{
		{restarted, "Restart", "No repair was made.", "\nBurnt.\n"},
		{"", "HandOver", "No repair was made. A rule matched.", "\nBurnt. A rule matched.\n"},
		{"", "NewPod", "No repair was made (Paused).", "\nBurnt. A rule blocked the repair of the pod or its node (Paused).\n"},
		{"", "NewPod", "The repair was Evict (Done).", "\nBurnt. The repair was Evict (Done).\n"},
		{"", "", "No repair was made.", "\nBurnt. No repair was made.\n"},
	} {
		status := fmt.Sprintf(`{"incidents": [{"how": "Crashed", "message": "Burnt. %s", "timeline": [%s]}],
			"recovery": {"attempts": [{"next": %q, "end": "Failed", "streak": 2}]}}`, c.repair, c.timeline, c.next)
		if got := whyOf(t, status); !strings.Contains(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestOperatorStillWritesTheSentenceThatWhyLeavesOut(t *testing.T) {
	source, err := os.ReadFile("../../../operator/src/main/java/dev/fusebox/operator/status/IncidentComposer.java")
	if err != nil {
		t.Fatal(err)
	}
	if sentence, _ := noRepair.LiteralPrefix(); !strings.Contains(string(source), `"`+sentence+`"`) {
		t.Errorf("the operator does not write %q", sentence)
	}
}

func TestIncidentNamesTheVotesAgainstEachMemberInOneSentence(t *testing.T) {
	const status = `{"incidents": [{"cause": "Unreachable", "members": [{"name": "a"}, {"name": "b"}, {"name": "c"}], "votes": [
		{"member": "a", "observer": "x", "node": "n1", "phiMilli": 300000},
		{"member": "b", "observer": "x", "node": "n1", "phiMilli": 0},
		{"member": "a", "observer": "y", "node": "n2", "phiMilli": 9260}]}]}`
	var group Group
	if err := json.Unmarshal([]byte(status), &group.Status); err != nil {
		t.Fatal(err)
	}
	const want = "Unreachable\nVotes against a: x on n1 (phi 300.0), y on n2 (phi 9.3).\nVotes against b: x on n1 (phi 0.0).\n\n"
	if got := NewWhy(group, nil, View{}).Text(); !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPageHasTheSameWordsForEachKindOfFailure(t *testing.T) {
	page, err := os.ReadFile("../../page/static/model/failure.js")
	if err != nil {
		t.Fatal(err)
	}
	for how, predicate := range predicates {
		_, rest, _ := strings.Cut(string(page), " "+how+": [")
		if words, _, _ := strings.Cut(rest, "]"); !strings.Contains(words, `"`+predicate+`"`) {
			t.Errorf("the page does not say %q for %s", predicate, how)
		}
	}
}
