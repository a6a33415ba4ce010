package summary

import (
	"slices"
	"time"

	"fusebox.dev/run/logtext"
)

// maxTexts is what a status can hold: five incidents, and the two parts of a hang.
const maxTexts = 7

// Text is a program's text that a status only points to, because it stays in a pod's log.
type Text struct {
	Pod string `json:"pod"`
	// Report is the field of the status, with the pointer.
	Report string `json:"report"`
	// Lines are the text. While that is missing, they are the report without its pointer.
	Lines string `json:"lines"`
	// Missing is a sentence that says why the text cannot be shown; empty if it can.
	Missing string `json:"missing,omitempty"`
	// At is the time of the entry in the log.
	At time.Time `json:"-"`
}

// Texts returns those that the status points to. They have not been read yet.
func (g *Group) Texts() (texts []Text) {
	add := func(pod, report string) {
		if lines, at, found := logtext.Split(report); found && pod != "" && len(texts) < maxTexts {
			texts = append(texts, Text{Pod: pod, Report: report, Lines: lines, At: at})
		}
	}
	if hang := g.Status.Hang; len(hang.Pods) > 0 {
		add(hang.Pods[0], hang.ErrorLines)
		add(hang.Pods[0], hang.Output)
	}
	for _, each := range g.Status.Incidents {
		if each.FirstError != nil {
			add(each.FirstError.Pod, each.FirstError.ErrorLines)
		}
	}
	return texts
}

// shown returns the text that a report points to, or else the report itself.
func shown(pod, report string, texts []Text) string {
	at := slices.IndexFunc(texts, func(text Text) bool { return text.Pod == pod && text.Report == report })
	switch {
	case at < 0:
		return report
	case texts[at].Lines != "" && texts[at].Missing != "":
		return texts[at].Lines + "\n" + texts[at].Missing
	}
	return texts[at].Lines + texts[at].Missing
}
