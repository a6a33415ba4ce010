package checkup

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/summary"
)

func TestMissingGroupIsNoErrorWhileThePodsAreNew(t *testing.T) {
	var pod corev1.Pod
	pod.Labels = map[string]string{groupLabel: "training"}
	for age, want := range map[time.Duration]summary.Fault{time.Second: unknown, time.Minute: unnoticed} {
		report := NewReport(Facts{Pods: []corev1.Pod{pod}, HasPods: Yes, Now: pod.CreationTimestamp.Add(age)}, 0)
		if report.HasError() != (want == unnoticed) || report.Forecasts[0].Faults[0].Outcome != want.Outcome {
			t.Errorf("after %v:\n%s", age, report.Text())
		}
	}
}

func TestUnknownOutcomeQualifiesTheAbsenceOfProblems(t *testing.T) {
	var group summary.Group
	group.Status.Protection = &summary.Protection{Faults: []summary.Fault{unnoticed, unknown}}
	if text := NewReport(Facts{Groups: []summary.Group{group}}, 0).Text(); !strings.Contains(text, "in what could be checked") {
		t.Error(text)
	}
}
