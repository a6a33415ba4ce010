package summary

import (
	"encoding/json"
	"fmt"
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

func TestIncidentBeginsWithTheOperatorsStoryAndAddsTheCause(t *testing.T) {
	for incident, want := range map[string]string{
		`"message": "a crashed.\nA rule matched."`: "a crashed.\nA rule matched.\nThe recorded cause: Signal\n",
		`"message": "The fuse burnt: Signal."`:     "The fuse burnt: Signal.\n\n",
		`"how": "Killed", "members": [{"name": "b"}], "votes": [{"member": "b", "observer": "a", "node": "n"}]`: "Signal\n" +
			"Votes against b: a on n (phi 0.0). After a broken connection",
	} {
		if got := whyOf(t, `{"incidents": [{"epoch": 2, "cause": "Signal", `+incident+`}]}`); !strings.Contains(got, "epoch 2: "+want) {
			t.Errorf("got %q, want %q", got, want)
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
