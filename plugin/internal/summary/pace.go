package summary

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"fusebox.dev/plugin/internal/terminal"
)

// pace is a group's status.pace. Its zero value means that the operator has not measured one.
type pace struct {
	Unit              string        `json:"unit,omitempty"`
	UsualMicroseconds int64         `json:"usualMicroseconds,omitempty"`
	Slowdown          *slowdown     `json:"slowdown,omitempty"`
	LostSeconds       int64         `json:"lostSeconds,omitempty"`
	Suspects          []slowSuspect `json:"suspects,omitempty"`
}

type slowdown struct {
	Since        time.Time `json:"since,omitzero"`
	Microseconds int64     `json:"microseconds"`
	LostSeconds  int64     `json:"lostSeconds"`
}

type slowSuspect struct {
	Pod      string `json:"pod"`
	Node     string `json:"node,omitempty"`
	Reason   string `json:"reason"`
	Message  string `json:"message"`
	SlowsJob *bool  `json:"slowsJob,omitempty"`
}

// A reason of a newer operator is shown by its name.
var suspectWords = map[string]string{
	"DegradedLink": "degraded link", "NodeCondition": "node condition", "MoreWork": "more work than before", "NewNode": "new node",
}

// IsSlower says whether the job is slower than usual now.
func (g *Group) IsSlower() bool { return g.Status.Pace.Slowdown != nil }

// PresentPace is such as "1.5 s per step", or empty if that is not known.
func (g *Group) PresentPace() string { return g.Status.Pace.present() }

func (p pace) present() string {
	microseconds := p.UsualMicroseconds
	if p.Slowdown != nil {
		microseconds = p.Slowdown.Microseconds
	}
	if microseconds <= 0 {
		return ""
	}
	return threeDigits(microseconds) + " per " + p.unit()
}

func (p pace) unit() string { return strings.ToLower(cmp.Or(p.Unit, "Step")) }

// text has a line for the pace, the time lost, and each suspect. It is empty if none of them is known.
func (p pace) text(group string, width int) (text string) {
	var lines []string
	if p.Slowdown != nil {
		lines = append(lines, p.slowdownText(), "To accept this pace: kubectl fusebox resume "+group)
	} else if p.UsualMicroseconds > 0 {
		lines = append(lines, fmt.Sprintf("A %s usually takes %s.", p.unit(), threeDigits(p.UsualMicroseconds)))
	}
	if p.LostSeconds > 0 {
		lines = append(lines, "All slowdowns have cost "+clock(p.LostSeconds)+".")
	}
	for _, suspect := range p.Suspects {
		lines = append(lines, suspect.text())
	}
	for _, line := range lines {
		text += terminal.Sentence(line, width)
	}
	return text
}

func (p pace) slowdownText() string {
	now := p.Slowdown
	text := fmt.Sprintf("Since %s, a %s takes %s", now.Since.Format(time.RFC3339), p.unit(), threeDigits(now.Microseconds))
	if p.UsualMicroseconds > 0 {
		longer := math.Round(100 * (float64(now.Microseconds)/float64(p.UsualMicroseconds) - 1))
		text += fmt.Sprintf(", %.0f%% longer than the usual %s", longer, threeDigits(p.UsualMicroseconds))
	}
	return text + ". That has cost " + clock(now.LostSeconds) + " so far."
}

func (s slowSuspect) text() string {
	text := "Suspect " + s.Pod
	if s.Node != "" {
		text += " on " + s.Node
	}
	text += " (" + cmp.Or(suspectWords[s.Reason], s.Reason) + "): " + s.Message
	switch {
	case s.SlowsJob == nil:
		return text
	case *s.SlowsJob:
		return text + " The job became slower when this began."
	}
	return text + " The job did not become slower when this began."
}

// threeDigits is exact enough to show a change of one percent.
func threeDigits(microseconds int64) string {
	rounded, _ := strconv.ParseFloat(fmt.Sprintf("%.2e", float64(microseconds)), 64)
	if rounded < 1e6 {
		return strconv.FormatFloat(rounded/1e3, 'f', -1, 64) + " ms"
	}
	return strconv.FormatFloat(rounded/1e6, 'f', -1, 64) + " s"
}
