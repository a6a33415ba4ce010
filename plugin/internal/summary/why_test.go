package summary

import (
	"encoding/json"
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
