package command

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/summary"
	"fusebox.dev/plugin/internal/terminal"
)

// observerView is the part of one group in an agent's /v1/view that matrix shows, under the same names.
type observerView struct {
	Detector  string    `json:"detector,omitempty"`
	Threshold float64   `json:"threshold,omitempty"`
	Subjects  []subject `json:"subjects,omitempty"`
}

// subject is a member that the agent observes.
type subject struct {
	Name  string  `json:"name"`
	Phi   float64 `json:"phi"`
	State string  `json:"state"`
	Link  string  `json:"link"`
}

// askView returns the agent's view of the group, which is empty unless it is a member, or else why there is no view.
func askView(ctx context.Context, client *cluster.Client, group *summary.Group, pod string, port int32) (observerView, string) {
	var view struct {
		Groups []struct {
			Group string
			observerView
		}
	}
	body, err := client.AskAgent(ctx, group.Namespace, pod, port, "v1/view")
	if err != nil || json.Unmarshal(body, &view) != nil {
		return observerView{}, "its agent gave no view; try again"
	}
	for _, each := range view.Groups {
		if each.Group == group.FullName() {
			return each.observerView, ""
		}
	}
	return observerView{}, ""
}

// missingViews returns a note about the agents that answer but show no phi, or the empty string.
func missingViews(agents []matrixRow) string {
	missing := slices.DeleteFunc(slices.Clone(agents), func(agent matrixRow) bool { return agent.viewFault == "" })
	switch len(missing) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("the phi that %s sees is left out: %s", missing[0].Pod, missing[0].viewFault)
	}
	return fmt.Sprintf("the phi that %d pods see is left out, such as %s: %s", len(missing), missing[0].Pod, missing[0].viewFault)
}

// phiText has a row for each member and observer. A member's rows stand together, so that its observers can be compared.
func (m matrix) phiText() string {
	var rows [][]string
	var legend string
	for _, agent := range m.Agents {
		for _, seen := range agent.Subjects {
			rows = append(rows, []string{seen.Name, agent.Pod, fmt.Sprintf("%6.2f", seen.Phi), seen.State, seen.Link})
			legend = cmp.Or(legend, agent.legend())
		}
	}
	if len(rows) == 0 {
		return ""
	}
	slices.SortStableFunc(rows, func(a, b []string) int { return cmp.Compare(a[0], b[0]) })
	header := []string{"MEMBER", "OBSERVER", "   PHI", "STATE", "LINK"}
	return "\n" + terminal.Table(slices.Insert(rows, 0, header)) + terminal.Sentence(legend, m.width)
}

func (v observerView) legend() string {
	return fmt.Sprintf("Phi is an observer's level of suspicion, from the detector %s. At %g, the observer probes the member.", v.Detector, v.Threshold)
}
