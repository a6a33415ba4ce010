// Package checkup turns what is known about one workload into the result of check WORKLOAD. It is pure.
//
// The operator decides what a fault would do, and what is wrong with a group. This package adds only what the operator
// cannot see: the findings in the manifest, and why a workload has no group.
package checkup

import (
	"cmp"
	"reflect"
	"slices"

	"fusebox.dev/plugin/internal/summary"
)

// Report is the result of check WORKLOAD.
type Report struct {
	Namespace string     `json:"namespace"`
	Kind      string     `json:"kind"`
	Name      string     `json:"name"`
	Forecasts []forecast `json:"forecasts"`
	Problems  []problem  `json:"problems"`
	Notes     []string   `json:"notes,omitempty"`
	Unknown   []string   `json:"unknown"`
	width     int
}

// forecast holds for all of its groups. A workload without a group has one forecast, which names none.
type forecast struct {
	Groups []string `json:"groups"`
	summary.Protection
}

type problem struct {
	summary.Problem
	// Groups is empty for a problem of the workload itself.
	Groups []string `json:"groups,omitempty"`
}

// NewReport joins the operator's words about each group with the plugin's about the workload. The width is that of the
// terminal, or 0.
func NewReport(facts Facts, width int) Report {
	r := Report{
		Namespace: facts.Namespace, Kind: facts.Kind, Name: facts.Name,
		Problems: []problem{}, Notes: facts.Notes, Unknown: append([]string{}, facts.Unknown...),
		width: min(cmp.Or(width, maxWidth), maxWidth),
	}
	for _, group := range facts.Groups {
		r.addForecast(group.Name, r.protectionOf(group))
		for _, each := range group.Status.Problems {
			r.addGroupProblem(group.Name, each)
		}
	}
	r.addWorkloadProblems(facts.Findings)
	r.addWorkloadProblems(facts.clusterProblems())
	if len(facts.Groups) == 0 {
		r.addWorkloadProblems(facts.operatorWarnings())
		if !r.HasError() {
			r.addWorkloadProblems(facts.whyNoGroup())
		}
		r.Forecasts = []forecast{{Groups: []string{}, Protection: facts.protectionWithoutGroup(r.HasError())}}
	}
	slices.SortStableFunc(r.Problems, func(a, b problem) int { return a.rank() - b.rank() })
	return r
}

// HasError says whether the job is in trouble, or its labels ask for something that will not happen.
func (r Report) HasError() bool {
	return slices.ContainsFunc(r.Problems, func(p problem) bool { return p.Severity == summary.Error })
}

// isPartial says whether something could not be read, or has not been seen yet.
func (r Report) isPartial() bool {
	return len(r.Unknown) > 0 || slices.ContainsFunc(r.Forecasts, func(f forecast) bool {
		return slices.ContainsFunc(f.Faults, func(fault summary.Fault) bool { return fault.Outcome == unknown.Outcome })
	})
}

func (p problem) rank() int {
	if p.Severity == summary.Error {
		return 0
	}
	return 1
}

func (r *Report) protectionOf(group summary.Group) summary.Protection {
	if group.Status.Protection != nil {
		return *group.Status.Protection
	}
	const why = "What each fault would do: the operator has not written that into the group's status. " +
		"If that lasts, check that it runs and watches this namespace."
	if !slices.Contains(r.Unknown, why) {
		r.Unknown = append(r.Unknown, why)
	}
	return summary.Protection{Profile: group.Labels["fusebox.dev/profile"], Faults: allFaults(unknown)}
}

func (r *Report) addForecast(group string, protection summary.Protection) {
	for i := range r.Forecasts {
		if reflect.DeepEqual(r.Forecasts[i].Protection, protection) {
			r.Forecasts[i].Groups = append(r.Forecasts[i].Groups, group)
			return
		}
	}
	r.Forecasts = append(r.Forecasts, forecast{[]string{group}, protection})
}

func (r *Report) addGroupProblem(group string, found summary.Problem) {
	if i := slices.IndexFunc(r.Problems, func(p problem) bool { return p.Problem == found }); i >= 0 {
		r.Problems[i].Groups = append(r.Problems[i].Groups, group)
	} else {
		r.Problems = append(r.Problems, problem{found, []string{group}})
	}
}

// addWorkloadProblems leaves out each reason that an earlier source has given, but keeps its graver severity.
func (r *Report) addWorkloadProblems(problems []summary.Problem) {
	earlier := len(r.Problems)
	for _, found := range problems {
		i := slices.IndexFunc(r.Problems[:earlier], func(p problem) bool { return p.Reason == found.Reason })
		if i < 0 {
			r.Problems = append(r.Problems, problem{Problem: found})
		} else if found.Severity == summary.Error {
			r.Problems[i].Severity = summary.Error
		}
	}
}
