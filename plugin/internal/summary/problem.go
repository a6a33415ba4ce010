package summary

import (
	"cmp"
	"slices"
)

// The severities of a problem.
const (
	// Error means that the job is in trouble now, or that its labels ask for something that will not happen.
	Error   = "Error"
	Warning = "Warning"
)

// Problem is an entry of a group's status.problems.
type Problem struct {
	Reason   string `json:"reason"`
	Severity string `json:"severity"`
	// Condition is the type of the condition that says the same, or empty.
	Condition string `json:"condition,omitempty"`
	Headline  string `json:"headline,omitempty"`
	Message   string `json:"message"`
	Remedy    string `json:"remedy,omitempty"`
}

// Protection is a group's status.protection.
type Protection struct {
	Profile           string   `json:"profile,omitempty"`
	WrappedContainers []string `json:"wrappedContainers,omitempty"`
	AgentVersions     []string `json:"agentVersions,omitempty"`
	Faults            []Fault  `json:"faults"`
}

// Fault says what one kind of fault would do.
type Fault struct {
	Fault   string `json:"fault"`
	Outcome string `json:"outcome"`
	Noticed string `json:"noticed,omitempty"`
	Follows string `json:"follows,omitempty"`
	Improve string `json:"improve,omitempty"`
}

func (g *Group) hasProblemWith(condition string) bool {
	return slices.ContainsFunc(g.Status.Problems, func(p Problem) bool { return p.Condition == condition })
}

// now says how the group is: as its first problem says, like every other view.
func (g *Group) now() string {
	if problems := g.Status.Problems; len(problems) > 0 {
		return problems[0].Severity + ": " + cmp.Or(problems[0].Headline, problems[0].Message)
	}
	if ready := g.Condition("Ready"); ready.Status != "True" {
		return cmp.Or(ready.Message, "The operator has not said whether it is ready.")
	}
	return "It has no problem."
}
