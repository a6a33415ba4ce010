package summary

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/terminal"
)

// Why is the result of the command why.
type Why struct {
	Namespace string         `json:"namespace"`
	Name      string         `json:"name"`
	Status    map[string]any `json:"status"`
	Events    []event        `json:"events"`
	group     Group
	view      View
}

type event struct {
	At      time.Time `json:"at"`
	Reason  string    `json:"reason"`
	Message string    `json:"message"`
}

// NewWhy joins a group's status with its events, oldest first. A repeated event has its first and its last time.
func NewWhy(group Group, events []corev1.Event, view View) Why {
	why := Why{group.Namespace, group.Name, group.status, []event{}, group, view}
	for _, e := range events {
		at := cmp.Or(e.LastTimestamp.Time, e.EventTime.Time, e.CreationTimestamp.Time)
		why.Events = append(why.Events, event{at.UTC(), e.Reason, e.Message})
		if e.Series != nil && e.Series.LastObservedTime.After(at) {
			why.Events = append(why.Events, event{e.Series.LastObservedTime.UTC(), e.Reason, e.Message})
		}
	}
	slices.SortStableFunc(why.Events, func(a, b event) int { return a.At.Compare(b.At) })
	return why
}

// Text has a section for each question. A hang goes before past incidents.
func (w Why) Text() string {
	var incidents, events string
	for _, each := range w.group.Status.Incidents {
		incidents += each.text(w.view.Width)
	}
	for _, e := range w.Events {
		events += terminal.Sentence(e.At.Format(time.RFC3339)+"  "+e.Reason+": "+e.Message, w.view.Width)
	}
	past := cmp.Or(incidents, "The fuse of this group has never burnt.")
	ready := "whether the group is ready:\n" + w.conditions("Ready", "MembersInjected", "Stalled")
	sections := append([]string{past, ready}, w.progress()...)
	if w.group.hasProblemWith("ApplicationProgressing") {
		sections = append(w.progress(), ready, "earlier incidents:\n"+past)
	}
	sections = append(sections,
		"events of the last hour:\n"+events, "whether repairs are allowed now:\n"+w.conditions("RemediationAllowed"))
	for i := range sections {
		sections[i] = strings.TrimRight(sections[i], "\n") + "\n"
	}
	return strings.Join(sections, "\n")
}

func (w Why) progress() []string {
	sections := []string{"whether the job makes progress:\n" + w.conditions("ApplicationProgressing")}
	if lines := w.group.Status.Hang.ErrorLines; lines != "" {
		sections = append(sections, "its last error lines:\n"+lines)
	}
	if output := w.group.Status.Hang.Output; output != "" {
		sections = append(sections, "output of --on-hang:\n"+output)
	}
	return sections
}

func (w Why) conditions(types ...string) string {
	text := ""
	for _, c := range w.group.Status.Conditions {
		if slices.Contains(types, c.Type) && (c.Type != "Stalled" || c.Status == "True") {
			text += terminal.Sentence(c.Reason+": "+c.Message, w.view.Width)
		}
	}
	return text
}
