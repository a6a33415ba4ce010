package checkup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fusebox.dev/plugin/internal/summary"
	"fusebox.dev/plugin/internal/terminal"
)

const (
	maxWidth    = 100
	groupsNamed = 3
)

var (
	unknown   = summary.Fault{Outcome: "Unknown"}
	unnoticed = summary.Fault{Outcome: "Unnoticed", Noticed: "never", Follows: "Fusebox does nothing."}
)

var faultNames = map[string]string{
	"Crash": "a crash", "Hang": "a hang", "FrozenPod": "a frozen pod",
	"LostNode": "a lost node", "BadNode": "a bad node", "Drain": "a drain",
}

func allFaults(outcome summary.Fault) []summary.Fault {
	var faults []summary.Fault
	for _, outcome.Fault = range []string{"Crash", "Hang", "FrozenPod", "LostNode", "BadNode", "Drain"} {
		faults = append(faults, outcome)
	}
	return faults
}

// Text has the set-up and the faults of each forecast, then notes and problems, and last what could not be found out.
func (r Report) Text() string {
	var text strings.Builder
	text.WriteString(r.line("", r.Kind+" "+r.Namespace+"/"+r.Name))
	for _, each := range r.Forecasts {
		text.WriteString(r.setUpText(each) + "\n" + r.faultsText(each.Faults) + "\n")
	}
	for _, note := range r.Notes {
		text.WriteString(r.line("", note) + "\n")
	}
	text.WriteString(r.problemsText())
	if len(r.Unknown) > 0 {
		text.WriteString("\nThis check could not find out:\n")
	}
	for _, sentence := range r.Unknown {
		text.WriteString(r.line("  - ", sentence))
	}
	return text.String()
}

func (r Report) line(head, text string) string { return terminal.Hanging(head, text, r.width) }

func (r Report) setUpText(f forecast) string {
	row := func(name, value string) string { return r.line(fmt.Sprintf("  %-19s", name+":"), value) }
	if len(f.Groups) == 0 {
		return row("group", "none")
	}
	wrapped, agents := "none, so Fusebox restarts no program", "none has connected"
	if f.Profile == "" {
		// The podAction of a hand-written group restarts a program without a wrapper.
		wrapped = "none"
	}
	if !slices.ContainsFunc(f.Faults, func(fault summary.Fault) bool { return fault.Outcome != unknown.Outcome }) {
		wrapped, agents = "unknown", "unknown"
	}
	return row("group", nameList(f.Groups)) +
		row("profile", cmp.Or(f.Profile, "none; the group is hand-written")) +
		row("wrapped container", cmp.Or(strings.Join(f.WrappedContainers, ", "), wrapped)) +
		row("agent version", cmp.Or(strings.Join(f.AgentVersions, ", "), agents))
}

func (r Report) faultsText(faults []summary.Fault) string {
	rows := [][]string{{"FAULT", "NOTICED", "WHAT FOLLOWS"}}
	for _, f := range faults {
		rows = append(rows, []string{
			cmp.Or(faultNames[f.Fault], f.Fault), cmp.Or(f.Noticed, "unknown"), cmp.Or(f.Follows, "unknown"),
		})
		if f.Improve != "" {
			rows = append(rows, []string{"", "", "To improve: " + f.Improve})
		}
	}
	// A time that is too long for its column goes before the sentence.
	const faultWidth, mostNoticedWidth = 12, 22
	noticedWidth := 0
	for _, row := range rows {
		if len(row[1]) > mostNoticedWidth {
			row[1], row[2] = "", "Noticed "+row[1]+". "+row[2]
		}
		noticedWidth = max(noticedWidth, len(row[1]))
	}
	var text strings.Builder
	for _, row := range rows {
		head := fmt.Sprintf("%-*s  %-*s  ", faultWidth, terminal.Line(row[0]), noticedWidth, terminal.Line(row[1]))
		text.WriteString(r.line(head, row[2]))
	}
	return text.String()
}

func (r Report) problemsText() string {
	if len(r.Problems) == 0 && r.isPartial() {
		return r.line("", "No problem was found in what could be checked.")
	} else if len(r.Problems) == 0 {
		return "No problem was found.\n"
	}
	groups, text := 0, ""
	for _, each := range r.Forecasts {
		groups += len(each.Groups)
	}
	for _, p := range r.Problems {
		title := p.Severity + " " + p.Reason
		if len(p.Groups) > 0 && len(p.Groups) < groups {
			title += " in " + nameList(p.Groups)
		}
		text += r.line("", title) + r.line("  ", p.Message)
		if p.Remedy != "" {
			text += r.line("  Remedy: ", p.Remedy)
		}
	}
	return text
}

func nameList(names []string) string {
	if len(names) > groupsNamed {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:groupsNamed], ", "), len(names)-groupsNamed)
	}
	return strings.Join(names, ", ")
}
