package facts

import (
	"encoding/json"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func parse[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

func parseGroup(t *testing.T, text string) *Group {
	return NewGroup(&unstructured.Unstructured{Object: parse[map[string]any](t, text)})
}

func TestGroupKeepsUnknownStatusFieldsButNoAnnotationsOrChecks(t *testing.T) {
	got, _ := json.Marshal(parseGroup(t, `{"metadata": {"name": "a", "annotations": {"key": "secret"}},
		"spec": {"remediation": {"mode": "Observe"}, "detection": {"application": {"httpGet": {"path": "/secret"}}}},
		"status": {"later": 1, "repairs": {}}}`))
	want := `{"metadata":{"name":"a"},"spec":{"remediation":{"mode":"Observe"}},"status":{"later":1}}`
	if string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestGroupNamesBlamedMembersAndWitnessesDespiteAFieldOfAnotherType(t *testing.T) {
	group := parseGroup(t, `{"status": {"hang": {"pods": ["hung"]},
		"incidents": [{"id": 2, "members": [{"name": "newest"}]}, {"members": [{"name": "older"}]}],
		"suspects": [{"podName": "failed", "voters": [{"podUID": "voter"}]}],
		"conditions": [{"type": "LinksHealthy", "status": "False", "message": "a, b and c cannot reach d. Check it."}]}}`)
	if !slices.Equal(group.Blamed, []string{"hung", "failed", "newest"}) {
		t.Errorf("blamed are %v", group.Blamed)
	}
	for _, witness := range []string{"a", "b", "c", "d", "voter"} {
		if !slices.Contains(group.Witnesses, witness) {
			t.Errorf("%s is not among %v", witness, group.Witnesses)
		}
	}
}

func TestOnlyARunningPodWithAnAgentHasAHealthPort(t *testing.T) {
	for _, each := range []struct {
		phase, container string
		want             int32
	}{
		{"Running", `{"name": "fusebox-agent"}`, 7118},
		{"Running", `{"name": "fusebox-agent", "ports": [{"name": "fusebox-health", "containerPort": 7200}]}`, 7200},
		{"Running", `{"name": "other"}`, 0},
		{"Succeeded", `{"name": "fusebox-agent"}`, 0},
	} {
		pod := parse[*corev1.Pod](t, `{"spec": {"initContainers": [`+each.container+`]}}`)
		pod.Status.Phase = corev1.PodPhase(each.phase)
		if got := NewPod(pod).HealthPort; got != each.want {
			t.Errorf("%v: got %d", each, got)
		}
	}
}

func TestFileNameHasNoFolderWhateverTheIncidentIsCalled(t *testing.T) {
	report, _ := NewReport("", &Group{Namespace: "ml", Name: "a", Incidents: []string{"/../x\"\n"}}, "", nil, nil)
	if got := report.FileName(); got != "ml-a-incident-..-x-.html" {
		t.Errorf("got %s", got)
	}
}
