// Package summary turns FailureGroups into the results of status, why and cost, as text and as JSON. It is pure.
package summary

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Group is the part of a FailureGroup that the commands read.
type Group struct {
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		Selector    metav1.LabelSelector
		MinMembers  int64
		Remediation struct {
			Mode          string
			PauseRequests []string
		}
	}
	Status struct {
		Type, Fuse  string
		Epoch, Step json.Number
		Members     struct{ Selected, Healthy json.Number }
		Conditions  []Condition
		// Problems has the most urgent one first.
		Problems []Problem
		// Protection is nil until the operator has written it, and in a group that has ended.
		Protection *Protection
		Incidents  []incident
		Hang       struct {
			Pods               []string
			ErrorLines, Output string
			Since              time.Time
		}
		TimeLost struct {
			Interruptions, LastSeconds, Seconds, MemberSeconds int64
			Ongoing, Remainder                                 interruption
			MeasuredInterruptions                              int64
			Hangs                                              struct{ Count, Seconds int64 }
		}
		Pace    pace
		RunTime struct {
			Since                       time.Time
			Seconds, EarlierLostSeconds int64
		}
	}
	// status has all fields, also those of a newer operator.
	status map[string]any
}

// Condition is a condition of a group's status.
type Condition struct {
	Type    string `json:"type"`
	Status  string `json:"status"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// Read converts FailureGroups from the API server.
func Read(objects []unstructured.Unstructured) ([]Group, error) {
	groups := make([]Group, len(objects))
	for i, object := range objects {
		data, err := object.MarshalJSON()
		if err == nil {
			err = json.Unmarshal(data, &groups[i])
		}
		if err != nil {
			return nil, fmt.Errorf("cannot read FailureGroup %s/%s: %w", object.GetNamespace(), object.GetName(), err)
		}
		groups[i].status, _ = object.Object["status"].(map[string]any)
	}
	return groups, nil
}

// FullName is NAMESPACE/NAME.
func (g *Group) FullName() string { return g.Namespace + "/" + g.Name }

// LacksPods says whether fewer pods may exist than the group needs. A job can need more than its minMembers.
func (g *Group) LacksPods() bool {
	selected, _ := g.Status.Members.Selected.Int64()
	jobWaits := g.Status.Type == "DistributedJob" && g.Status.Fuse != "Intact"
	return (selected < g.Spec.MinMembers || jobWaits) && !g.HasEnded()
}

// isService says whether the group goes on when a member fails, and so has no progress, time lost or goodput.
func (g *Group) isService() bool { return g.Status.Type == "ClusteredService" }

// Condition returns the condition of this type, or an empty one.
func (g *Group) Condition(name string) Condition {
	if i := slices.IndexFunc(g.Status.Conditions, func(c Condition) bool { return c.Type == name }); i >= 0 {
		return g.Status.Conditions[i]
	}
	return Condition{}
}

// View says how a result is shown.
type View struct {
	Now time.Time
	// Namespace and Name are empty if the result covers all namespaces, or all groups.
	Namespace, Name string
	// Width is that of the terminal, or 0 if lines are not to be broken.
	Width int
}

// NoGroups is the line that stands for an empty result.
func (v View) NoGroups() string {
	if v.Namespace == "" {
		return "There is no FailureGroup.\n"
	}
	return strings.TrimSpace("There is no FailureGroup "+v.Name) + " in namespace " + v.Namespace + ".\n"
}
