package summary

import (
	"cmp"
	"slices"
	"strconv"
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
	Earlier   []earlierRun   `json:"earlierRuns,omitempty"`
	// Refusal is the latest event about a pod that could not be created.
	Refusal *event `json:"refusal,omitempty"`
	// Texts are those that the status points to.
	Texts []Text `json:"texts,omitempty"`
	group Group
	view  View
}

type event struct {
	At      time.Time `json:"at"`
	Reason  string    `json:"reason"`
	Message string    `json:"message"`
	// Object is KIND/NAME.
	Object string `json:"object"`
}

func (e event) text(width int) string {
	return terminal.Sentence(e.At.Format(time.RFC3339)+"  "+e.Reason+": "+e.Message, width)
}

// earlierRun leads to the group of an earlier run of the same job.
type earlierRun struct {
	Name      string    `json:"name"`
	Created   time.Time `json:"created"`
	Incidents int       `json:"incidents"`
}

// NewWhy joins a group's status with its events.
func NewWhy(group Group, events []corev1.Event, view View) Why {
	return Why{group.Namespace, group.Name, group.status, inOrder(events), nil, nil, nil, group, view}
}

// After adds the groups of the job's earlier runs, newest first.
func (w Why) After(earlier []Group) Why {
	for _, g := range earlier {
		w.Earlier = append(w.Earlier, earlierRun{g.Name, g.CreationTimestamp.UTC(), len(g.Status.Incidents)})
	}
	return w
}

// Refused adds the latest of the events about pods that could not be created.
func (w Why) Refused(events []corev1.Event) Why {
	if all := inOrder(events); len(all) > 0 {
		w.Refusal = &all[len(all)-1]
	}
	return w
}

// inOrder returns the events oldest first. A repeated event has its first and its last time.
func inOrder(events []corev1.Event) []event {
	all := []event{}
	for _, e := range events {
		object := strings.ToLower(e.InvolvedObject.Kind) + "/" + e.InvolvedObject.Name
		at := cmp.Or(e.LastTimestamp.Time, e.EventTime.Time, e.CreationTimestamp.Time)
		all = append(all, event{at.UTC(), e.Reason, e.Message, object})
		if e.Series != nil && e.Series.LastObservedTime.After(at) {
			all = append(all, event{e.Series.LastObservedTime.UTC(), e.Reason, e.Message, object})
		}
	}
	slices.SortStableFunc(all, func(a, b event) int { return a.At.Compare(b.At) })
	return all
}

// Text has a section for each question. The present goes before the past.
func (w Why) Text() string {
	var incidents, events string
	for _, each := range w.group.Status.Incidents {
		incidents += each.text(w.Texts, w.view.Width)
	}
	for _, e := range w.Events {
		e.Message = w.namingCrashes(e.Message)
		events += e.text(w.view.Width)
	}
	past := "The fuse of this group has never burnt."
	if incidents != "" {
		past = "incidents so far, newest first:\n" + incidents
	}
	ready := "whether the group is ready:\n" + w.conditions("Ready", "MembersInjected", "Stalled")
	if refusal := w.Refusal; refusal != nil {
		ready += terminal.Sentence(refusal.Object+" could not create a pod at "+refusal.At.Format(time.RFC3339)+": "+refusal.Message, w.view.Width) +
			terminal.Sentence("Quotas and policies also apply to the container fusebox-agent in each pod.", w.view.Width)
	}
	sections := slices.Concat(
		[]string{terminal.Sentence(w.group.FullName()+" now: "+w.group.now(), w.view.Width)},
		w.progress(),
		[]string{ready, past, "events of the last hour:\n" + events, "whether repairs are allowed now:\n" + w.conditions("RemediationAllowed")})
	if w.group.HasEnded() {
		sections = []string{terminal.Sentence(w.group.endedText(), w.view.Width), past, "events of the last hour:\n" + events}
	}
	if len(w.Earlier) > 0 {
		sections = append(sections, w.earlierRuns())
	}
	for i := range sections {
		sections[i] = strings.TrimRight(sections[i], "\n") + "\n"
	}
	return strings.Join(sections, "\n")
}

func (w Why) namingCrashes(message string) string {
	for _, each := range w.group.Status.Incidents {
		message = each.namingTheCrash(message)
	}
	return message
}

func (w Why) earlierRuns() string {
	rows := [][]string{{"STARTED", "INCIDENTS", "SEE"}}
	for _, run := range w.Earlier {
		see := "kubectl fusebox why " + w.Namespace + "/" + run.Name
		rows = append(rows, []string{run.Created.Format(time.RFC3339), strconv.Itoa(run.Incidents), see})
	}
	return "earlier runs of this name:\n" + terminal.Table(rows)
}

// progress is empty for a service, unless that hangs.
func (w Why) progress() []string {
	if w.group.isService() && !w.group.hasProblemWith("ApplicationProgressing") {
		return nil
	}
	sections := []string{"whether it makes progress:\n" + w.conditions("ApplicationProgressing")}
	if text := w.group.Status.Pace.text(w.group.FullName(), w.view.Width); text != "" {
		sections = append(sections, "its pace:\n"+text)
	}
	hang, pod := w.group.Status.Hang, ""
	if len(hang.Pods) > 0 {
		pod = hang.Pods[0]
	}
	if lines := shown(pod, hang.ErrorLines, w.Texts); lines != "" {
		sections = append(sections, "its last error lines:\n"+lines)
	}
	if output := shown(pod, hang.Output, w.Texts); output != "" {
		sections = append(sections, "output of --on-hang:\n"+output)
	}
	return sections
}

func (w Why) conditions(types ...string) string {
	var text strings.Builder
	for _, c := range w.group.Status.Conditions {
		if slices.Contains(types, c.Type) && (c.Type != "Stalled" || c.Status == "True") {
			text.WriteString(terminal.Sentence(c.Reason+": "+w.namingCrashes(c.Message), w.view.Width))
		}
	}
	return text.String()
}
