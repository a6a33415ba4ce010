package summary

import (
	"cmp"
	"fmt"
	"strings"

	"fusebox.dev/plugin/internal/terminal"
)

type incident struct {
	At, Message, Cause, How string
	Members                 []member
	Votes                   []vote
	Epoch                   int64
	LastStep, ResumedStep   *int64
	Timeline                []point
	FirstError              *struct {
		Pod, ErrorLines string
		ExitCode, Step  int64
	}
}

type member struct{ Name, Node string }

type vote struct {
	Member, Observer, Node string
	PhiMilli               int64
}

type point struct {
	Event        string
	Milliseconds int64
}

// An event of a newer operator is shown by its name.
var timelineLabels = map[string]string{
	"LastProgress":    "the job's last progress",
	"LastHeard":       "last sign of life of the failed member",
	"CommandFailed":   "the command failed",
	"Suspected":       "first vote against the member",
	"HangReported":    "the hang was reported",
	"FirstNotified":   "fuse burnt, first member notified",
	"LastNotified":    "last surviving member notified",
	"Recorded":        "the operator learnt of it",
	"LeftServices":    "the pod left its Services",
	"BackInServices":  "the pod is back in its Services",
	"CommandsEnded":   "the survivors' commands have ended",
	"Repaired":        "the repair ended",
	"NextEpoch":       "the next epoch began to form",
	"Intact":          "the group is intact again",
	"CommandsStarted": "all commands run again",
	"FirstProgress":   "first progress after the failure",
	"FirstStep":       "first step after the failure",
}

func (i incident) text(attempts []attempt, texts []Text, width int) string {
	text, lead := "", fmt.Sprintf("%s  epoch %d: ", i.At, i.Epoch)
	lines := []string{i.headline(), i.response(attempts), i.record(attempts)}
	if lines[0] == "" {
		lines = []string{lines[2], lines[1]}
	}
	for _, line := range append(lines, i.votes()...) {
		if lead+line != "" {
			text, lead = text+terminal.Sentence(lead+line, width), ""
		}
	}
	for _, point := range i.Timeline {
		text += fmt.Sprintf("%9d ms  %s\n", point.Milliseconds, cmp.Or(timelineLabels[point.Event], terminal.Line(point.Event)))
	}
	if i.LastStep != nil && i.ResumedStep != nil {
		text += fmt.Sprintf("The job had reached step %d, and went on at step %d.\n", *i.LastStep, *i.ResumedStep)
	}
	if first := i.FirstError; first != nil {
		text += terminal.Line(first.Pod) + " failed first"
		if first.ExitCode != 0 {
			text += fmt.Sprintf(", with exit code %d", first.ExitCode)
		}
		if first.Step != 0 {
			text += fmt.Sprintf(", at step %d", first.Step)
		}
		if first.ErrorLines != "" {
			text += ":\n" + strings.TrimRight(shown(first.Pod, first.ErrorLines, texts), "\n")
		}
		return text + "\n\n"
	}
	if len(i.Timeline) > 0 {
		text += "\n"
	}
	return text
}

// votes returns one sentence for each member that observers voted against.
func (i incident) votes() []string {
	var sentences []string
	for _, member := range i.Members {
		var observers []string
		for _, v := range i.Votes {
			if v.Member == member.Name {
				observers = append(observers, fmt.Sprintf("%s on %s (phi %.1f)", v.Observer, v.Node, float64(v.PhiMilli)/1000))
			}
		}
		if len(observers) > 0 {
			sentences = append(sentences, "Votes against "+member.Name+": "+strings.Join(observers, ", ")+".")
		}
	}
	if len(sentences) > 0 && i.How == "Killed" {
		sentences[len(sentences)-1] += " After a broken connection, an observer does not wait for phi to rise."
	}
	return sentences
}
