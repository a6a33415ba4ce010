package summary

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"fusebox.dev/plugin/internal/noderecord"
	"fusebox.dev/plugin/internal/terminal"
)

// Status is the result of the command status.
type Status struct {
	Groups []statusRow `json:"groups"`
	// Nodes has those with a record, worst first. It is nil if the nodes were not read.
	Nodes []*noderecord.Node `json:"nodes,omitzero"`
	view  View
}

type statusRow struct {
	Namespace string          `json:"namespace"`
	Name      string          `json:"name"`
	Fuse      string          `json:"fuse,omitempty"`
	Epoch     json.Number     `json:"epoch,omitempty"`
	Members   json.Number     `json:"members,omitempty"`
	Healthy   json.Number     `json:"healthy,omitempty"`
	Mode      string          `json:"mode,omitempty"`
	Ready     string          `json:"ready,omitempty"`
	Reason    string          `json:"reason,omitempty"`
	Type      string          `json:"type,omitempty"`
	Step      json.Number     `json:"step,omitempty"`
	Created   time.Time       `json:"created"`
	Problems  []statusProblem `json:"problems"`
	Pauses    []string        `json:"pauses,omitempty"`
}

// statusProblem has the fields of a condition. Type and status are empty if no condition says the same.
type statusProblem struct {
	Condition
	Severity string `json:"severity"`
	Headline string `json:"headline,omitempty"`
	Remedy   string `json:"remedy,omitempty"`
}

func (p statusProblem) text() string {
	kind := p.Severity
	if p.Type != "" {
		kind = p.Type + "=" + p.Status
	}
	return strings.TrimSpace(fmt.Sprintf("%s %s: %s %s", kind, p.Reason, p.Message, p.Remedy))
}

// NewStatus has the columns of kubectl get failuregroups, and each group's problems.
func NewStatus(groups []Group, view View) Status {
	status := Status{Groups: []statusRow{}, view: view}
	for _, g := range groups {
		ready := g.Condition("Ready")
		row := statusRow{
			Namespace: g.Namespace, Name: g.Name, Fuse: g.Status.Fuse, Epoch: g.Status.Epoch,
			Members: g.Status.Members.Selected, Healthy: g.Status.Members.Healthy, Mode: g.Spec.Remediation.Mode,
			Ready: ready.Status, Reason: ready.Reason, Type: g.Status.Type, Step: g.Status.Step,
			Created: g.CreationTimestamp.UTC(), Problems: []statusProblem{}, Pauses: g.Spec.Remediation.PauseRequests,
		}
		for _, p := range g.Status.Problems {
			condition := Condition{p.Condition, g.Condition(p.Condition).Status, p.Reason, p.Message}
			row.Problems = append(row.Problems, statusProblem{condition, p.Severity, p.Headline, p.Remedy})
		}
		status.Groups = append(status.Groups, row)
	}
	return status
}

// Text has the groups, and below them the nodes.
func (s Status) Text() string { return s.groupsText() + nodesText(s.Nodes, s.view) }

// groupsText is a table, with a line for each problem and each paused group below it. When the table is too wide for
// the terminal, the headlines stand below it too.
func (s Status) groupsText() string {
	if len(s.Groups) == 0 {
		return s.view.NoGroups()
	}
	first := 0
	if s.view.Namespace != "" {
		first = 1
	}
	rows := [][]string{strings.Fields("NAMESPACE NAME FUSE EPOCH MEMBERS HEALTHY MODE READY REASON TYPE STEP AGE SEVERITY PROBLEM")[first:]}
	var headlines, problems strings.Builder
	for _, g := range s.Groups {
		var worst statusProblem
		if len(g.Problems) > 0 {
			worst = g.Problems[0]
			headlines.WriteString(terminal.Sentence(g.Namespace+"/"+g.Name+" now: "+worst.Severity+": "+worst.Headline, s.view.Width))
		}
		rows = append(rows, []string{
			g.Namespace, g.Name, g.Fuse, g.Epoch.String(), g.Members.String(), g.Healthy.String(), g.Mode,
			g.Ready, g.Reason, g.Type, g.Step.String(), duration.HumanDuration(max(0, s.view.Now.Sub(g.Created))),
			worst.Severity, worst.Headline,
		}[first:])
		for _, p := range g.Problems {
			problems.WriteString(terminal.Sentence(g.Namespace+"/"+g.Name+" "+p.text(), s.view.Width))
		}
		if len(g.Pauses) > 0 {
			line := fmt.Sprintf("%s/%s is paused: %s", g.Namespace, g.Name, strings.Join(g.Pauses, "; "))
			problems.WriteString(terminal.Sentence(line, s.view.Width))
		}
	}
	table := terminal.Table(rows)
	if s.view.Width > 0 && slices.ContainsFunc(strings.Split(table, "\n"), func(line string) bool { return len(line) > s.view.Width }) {
		dropColumn(rows, "SEVERITY")
		dropColumn(rows, "PROBLEM")
		table = terminal.Table(rows) + headlines.String()
	}
	return table + problems.String()
}
