package summary

import "slices"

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

// Problems returns the operator's list, most urgent first.
func (g *Group) Problems() []Problem {
	if g.Status.Protection == nil {
		return ProblemsOfOldOperator(g.Status.Conditions)
	}
	return g.Status.Problems
}

func (g *Group) hasProblemWith(condition string) bool {
	return slices.ContainsFunc(g.Problems(), func(p Problem) bool { return p.Condition == condition })
}

// ProblemsOfOldOperator stands in for the list that an operator before 0.4.0 does not write. Add no rule here.
func ProblemsOfOldOperator(conditions []Condition) []Problem {
	var problems []Problem
	for _, c := range conditions {
		if severity := c.severityUnderOldOperator(); severity != "" {
			problems = append(problems, Problem{Reason: c.Reason, Severity: severity, Condition: c.Type, Message: c.Message})
		}
	}
	return problems
}

func (c Condition) severityUnderOldOperator() string {
	// An ended group has no status.protection either.
	if c.Reason == endedReason {
		return ""
	}
	switch c.Type + "=" + c.Status {
	case "Stalled=True", "MembersInjected=False", "ApplicationProgressing=False":
		return Error
	case "Ready=False", "MembersInjected=Unknown", "LinksHealthy=False", "StormActive=True":
		return Warning
	}
	return map[string]string{"UnattendedNotApplied": Error, "NoMemberNamed": Warning, "MemberStraggles": Warning}[c.Reason]
}
