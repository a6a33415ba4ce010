package facts

import (
	"encoding/json"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"fusebox.dev/plugin/internal/summary"
)

// shownFields are all that leaves the plugin. Annotations and application checks may hold secrets.
var shownFields = []string{
	"metadata.namespace", "metadata.name", "metadata.ownerReferences",
	"spec.detection.hang.burnAfterSeconds", "spec.detection.hang.burnWhenAllWaitAfterSeconds",
	"spec.detection.hang.burnWhenLifelessAfterSeconds", "spec.remediation.mode", "spec.remediation.pauseRequests",
	"status",
}

// Group is one version of a FailureGroup, and never changes. Its JSON form is the trimmed object.
type Group struct {
	Namespace, Name string
	// Selector is empty if the group has no valid one.
	Selector string
	// Incidents has their ids, newest first.
	Incidents []string
	// Blamed has the names of the pods that hang, have failed, or caused the newest incident.
	Blamed []string
	// Witnesses has the names or UIDs of the pods that voted against a member, or have a broken link.
	Witnesses []string
	// Texts are those that the status points to. They have not been read.
	Texts []summary.Text

	shown map[string]any
}

// groupFields are the fields that the plugin itself acts on.
type groupFields struct {
	Spec   struct{ Selector *metav1.LabelSelector }
	Status struct {
		Conditions []summary.Condition
		Hang       struct{ Pods []string }
		Incidents  []struct {
			ID      string
			Members []struct{ Name string }
		}
		Suspects []struct {
			PodName string
			Voters  []struct{ PodUID string }
		}
	}
}

// NewGroup trims a FailureGroup of any release.
func NewGroup(object *unstructured.Unstructured) *Group {
	group := &Group{Namespace: object.GetNamespace(), Name: object.GetName(), shown: trim(object.Object)}
	var fields groupFields
	if text, err := json.Marshal(object.Object); err == nil {
		// A field to which a later release gives another type stays empty, and the others are still read.
		_ = json.Unmarshal(text, &fields)
	}
	if selector, err := metav1.LabelSelectorAsSelector(fields.Spec.Selector); err == nil {
		group.Selector = selector.String()
	}
	for _, incident := range fields.Status.Incidents {
		group.Incidents = append(group.Incidents, incident.ID)
	}
	group.Blamed, group.Witnesses = fields.blamed(), fields.witnesses()
	if read, err := summary.Read([]unstructured.Unstructured{*object}); err == nil {
		group.Texts = read[0].Texts()
	}
	return group
}

// Key is NAMESPACE/NAME.
func (g *Group) Key() string { return g.Namespace + "/" + g.Name }

// MarshalJSON writes the trimmed object.
func (g *Group) MarshalJSON() ([]byte, error) { return json.Marshal(g.shown) }

func trim(object map[string]any) map[string]any {
	shown := map[string]any{}
	for _, field := range shownFields {
		path := strings.Split(field, ".")
		if value, found, _ := unstructured.NestedFieldNoCopy(object, path...); found {
			// No path is the prefix of another, so this cannot fail.
			_ = unstructured.SetNestedField(shown, value, path...)
		}
	}
	unstructured.RemoveNestedField(shown, "status", "repairs")
	return shown
}

func (f groupFields) blamed() []string {
	names := slices.Clone(f.Status.Hang.Pods)
	for _, suspect := range f.Status.Suspects {
		names = append(names, suspect.PodName)
	}
	if len(f.Status.Incidents) > 0 {
		for _, member := range f.Status.Incidents[0].Members {
			names = append(names, member.Name)
		}
	}
	return names
}

func (f groupFields) witnesses() []string {
	var pods []string
	for _, condition := range f.Status.Conditions {
		// Only the message names the ends of broken links. Its other words match no pod.
		if condition.Type == "LinksHealthy" && condition.Status == "False" {
			for word := range strings.FieldsSeq(condition.Message) {
				pods = append(pods, strings.Trim(word, ".,;:()"))
			}
		}
	}
	for _, suspect := range f.Status.Suspects {
		for _, voter := range suspect.Voters {
			pods = append(pods, voter.PodUID)
		}
	}
	return pods
}
