package summary

import (
	"cmp"
	"fmt"
	"slices"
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
	"LastProgress":    "last progress",
	"LastHeard":       "last sign of life of the failed member",
	"CommandFailed":   "the command failed",
	"Suspected":       "first vote against the member",
	"HangReported":    "the hang was reported",
	"FirstNotified":   "fuse burnt, first member notified",
	"LastNotified":    "last surviving member notified",
	"Recorded":        "the operator learnt of it",
	"LeftServices":    "the pod left its Services",
	"BackInServices":  "the pod is back in its Services",
	"Unready":         "the pod was unready or deleted, and so left its Services",
	"CommandsEnded":   "the survivors' commands have ended",
	"Repaired":        "the repair ended",
	"NextEpoch":       "the next epoch began to form",
	"Intact":          "the next epoch is intact",
	"Whole":           "all members are healthy again",
	"CommandsStarted": "all commands run again",
	"FirstProgress":   "first progress after the failure",
	"FirstStep":       "first step after the failure",
}

// text begins with the operator's story, and adds the evidence.
func (i incident) text(texts []Text, width int) string {
	lines := strings.Split(fmt.Sprintf("%s  epoch %d: %s", i.At, i.Epoch, cmp.Or(i.Message, i.Cause)), "\n")
	if i.Message != "" && !strings.Contains(i.Message, i.Cause) {
		lines = append(lines, "The recorded cause: "+i.Cause)
	}
	text := ""
	for _, line := range append(lines, i.votes()...) {
		text += terminal.Sentence(i.namingTheCrash(line), width)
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

// namingTheCrash rewords the incident's cause wherever a message quotes it. A crash has the cause Signal if its own pod
// has reported it, which a reader would take for a signal of the kernel.
func (i incident) namingTheCrash(message string) string {
	rest, signalled := strings.CutPrefix(i.Cause, "Signal ")
	pod, _, _ := strings.Cut(rest, " ")
	failed := slices.ContainsFunc(i.Members, func(m member) bool { return m.Name == pod })
	if !signalled || !failed || (i.How != "Crashed" && i.How != "Killed") {
		return message
	}
	return strings.ReplaceAll(message, i.Cause, i.How+" "+rest)
}
