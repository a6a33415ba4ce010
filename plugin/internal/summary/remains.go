package summary

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/terminal"
)

// Remains is the result of the command why for a name that has events, but no group.
type Remains struct {
	Namespace string  `json:"namespace"`
	Name      string  `json:"name"`
	Events    []event `json:"events"`
	view      View
}

// NewRemains sorts the events, oldest first.
func NewRemains(namespace, name string, events []corev1.Event, view View) Remains {
	return Remains{namespace, name, inOrder(events), view}
}

// Text names an event's object whenever that differs from the one before.
func (r Remains) Text() string {
	var text strings.Builder
	text.WriteString(terminal.Sentence(r.Name+" has no group now. These events of the last hour remain:", r.view.Width))
	object := ""
	for _, e := range r.Events {
		if e.Object != object {
			object = e.Object
			text.WriteString("\n" + object + ":\n")
		}
		text.WriteString(e.text(r.view.Width))
	}
	return text.String()
}
