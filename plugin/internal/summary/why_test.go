package summary

import (
	"slices"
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
