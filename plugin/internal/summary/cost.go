package summary

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"fusebox.dev/plugin/internal/terminal"
)

// Cost is the result of the command cost.
type Cost struct {
	Groups []costRow `json:"groups"`
	Total  loss      `json:"total"`
	// Services has the NAMESPACE/NAME of each clustered service. These go on when a member fails, and have no row.
	Services []string `json:"services,omitempty"`
	view     View
}

type loss struct {
	Interruptions int64 `json:"interruptions"`
	Seconds       int64 `json:"seconds"`
	MemberSeconds int64 `json:"memberSeconds"`
	// Hangs and HungSeconds count the reported hangs without a burn, also one that has not ended.
	Hangs       int64 `json:"hangs,omitempty"`
	HungSeconds int64 `json:"hungSeconds,omitempty"`
	// SlowSeconds is what slowdowns have cost, also one that has not ended.
	SlowSeconds int64 `json:"slowSeconds,omitempty"`
	// LowerLimit says that the job's progress was not seen around some interruption.
	LowerLimit bool `json:"lowerLimit,omitempty"`
	// Goodput is the share of the run time that was not lost, from 0 to 1. It is nil without a run time.
	Goodput *float64 `json:"goodput,omitempty"`
}

type costRow struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	loss
	LastSeconds      int64     `json:"lastSeconds"`
	InterruptedSince time.Time `json:"interruptedSince,omitzero"`
	HungSince        time.Time `json:"hungSince,omitzero"`
	Pace             pace      `json:"pace,omitzero"`
}

// interruption is one that has not ended.
type interruption struct {
	Since          time.Time
	Epoch, Members int64
}

// addOngoing counts an interruption as the operator would if it ended now. One with a remainder is partly counted.
func (r *costRow) addOngoing(ongoing, remainder interruption, view View) {
	if ongoing.Since.IsZero() {
		return
	}
	if remainder.Since.IsZero() || remainder.Epoch != ongoing.Epoch {
		r.Interruptions, r.LastSeconds = r.Interruptions+1, 0
	}
	seconds := int64(view.secondsSince(ongoing.Since))
	r.LastSeconds += seconds
	r.Seconds += seconds
	r.MemberSeconds += seconds * ongoing.Members
}

// NewCost sums the time lost until now. The total goodput covers the groups that have one, weighted by their run time.
func NewCost(groups []Group, view View) Cost {
	cost := Cost{Groups: []costRow{}, view: view}
	var allRun, allLost float64
	for _, g := range groups {
		if g.isService() {
			cost.Services = append(cost.Services, g.FullName())
			continue
		}
		timeLost, runTime := g.Status.TimeLost, g.Status.RunTime
		run := float64(runTime.Seconds) + view.secondsSince(runTime.Since)
		hung := float64(timeLost.Hangs.Seconds) + view.secondsSince(g.Status.Hang.Since)
		past := timeLost.Seconds - runTime.EarlierLostSeconds + timeLost.Hangs.Seconds + g.Status.Pace.LostSeconds
		// When a restarted job hangs before its first step, the hang and the interruption overlap.
		present := max(view.secondsSince(timeLost.Ongoing.Since), view.secondsSince(g.Status.Hang.Since))
		lost := max(0, min(float64(past)+present, run))
		allRun, allLost = allRun+run, allLost+lost
		own := loss{
			Interruptions: timeLost.Interruptions, Seconds: timeLost.Seconds, MemberSeconds: timeLost.MemberSeconds,
			Hangs: timeLost.Hangs.Count, HungSeconds: int64(hung), SlowSeconds: g.Status.Pace.LostSeconds,
			LowerLimit: g.hasUnmeasuredLoss(), Goodput: goodput(run, lost),
		}
		if !g.Status.Hang.Since.IsZero() {
			own.Hangs++
		}
		row := costRow{g.Namespace, g.Name, own, timeLost.LastSeconds, timeLost.Ongoing.Since, g.Status.Hang.Since, g.Status.Pace}
		row.addOngoing(timeLost.Ongoing, timeLost.Remainder, view)
		cost.Groups = append(cost.Groups, row)
		cost.Total.Hangs += row.Hangs
		cost.Total.HungSeconds += row.HungSeconds
		cost.Total.SlowSeconds += row.SlowSeconds
		cost.Total.LowerLimit = cost.Total.LowerLimit || row.LowerLimit
		cost.Total.Interruptions += row.Interruptions
		cost.Total.Seconds += row.Seconds
		cost.Total.MemberSeconds += row.MemberSeconds
	}
	cost.Total.Goodput = goodput(allRun, allLost)
	return cost
}

func (g *Group) hasUnmeasuredLoss() bool {
	return g.Status.TimeLost.MeasuredInterruptions < g.Status.TimeLost.Interruptions
}

func (v View) secondsSince(start time.Time) float64 {
	if start.IsZero() {
		return 0
	}
	return max(0, v.Now.Sub(start).Seconds())
}

func goodput(run, lost float64) *float64 {
	if run <= 0 {
		return nil
	}
	return new((run - lost) / run)
}

// Text is a table. It has the columns HUNG, SLOWDOWNS, GOODPUT and PACE only if some group has such a figure.
func (c Cost) Text() string {
	if len(c.Groups) == 0 {
		return cmp.Or(c.notes(), c.view.NoGroups())
	}
	rows := [][]string{{"GROUP", "INTERRUPTIONS", "LAST", "TOTAL", "TOTAL x MEMBERS", "HUNG", "SLOWDOWNS", "GOODPUT", "PACE", "INTERRUPTED SINCE"}}
	for _, g := range c.Groups {
		since := ""
		if !g.InterruptedSince.IsZero() {
			since = g.InterruptedSince.Format(time.RFC3339)
		}
		rows = append(rows, g.cells(g.Namespace+"/"+g.Name, clock(g.LastSeconds), g.Pace.present(), since))
	}
	if len(c.Groups) > 1 {
		rows = append(rows, c.Total.cells("all groups", "", "", ""))
	}
	if c.Total.Goodput == nil {
		dropColumn(rows, "GOODPUT")
	}
	if c.Total.Hangs == 0 {
		dropColumn(rows, "HUNG")
	}
	if c.Total.SlowSeconds == 0 {
		dropColumn(rows, "SLOWDOWNS")
	}
	if !slices.ContainsFunc(c.Groups, func(g costRow) bool { return g.Pace.present() != "" }) {
		dropColumn(rows, "PACE")
	}
	return terminal.Table(rows) + c.notes() + c.slowdowns()
}

func dropColumn(rows [][]string, title string) {
	column := slices.Index(rows[0], title)
	for i := range rows {
		rows[i] = slices.Delete(rows[i], column, column+1)
	}
}

func (c Cost) notes() string {
	var text strings.Builder
	var unmeasured []string
	for _, g := range c.Groups {
		name := g.Namespace + "/" + g.Name
		if !g.HungSince.IsZero() {
			text.WriteString(terminal.Sentence(name+" has hung since "+g.HungSince.Format(time.RFC3339)+".", c.view.Width))
		}
		if g.LowerLimit {
			unmeasured = append(unmeasured, name)
		}
	}
	if len(unmeasured) > 0 {
		text.WriteString(terminal.Sentence("The time lost is a lower limit where Fusebox did not see the job's progress: "+
			strings.Join(unmeasured, ", ")+".", c.view.Width))
	}
	if len(c.Services) > 0 {
		text.WriteString(terminal.Sentence("A service goes on when a member fails, so kubectl fusebox why tells what each failure cost: "+
			strings.Join(c.Services, ", ")+".", c.view.Width))
	}
	return text.String()
}

// slowdowns has a section for each job that is slower, or has a suspect.
func (c Cost) slowdowns() string {
	var text strings.Builder
	for _, g := range c.Groups {
		if name := g.Namespace + "/" + g.Name; g.Pace.Slowdown != nil || len(g.Pace.Suspects) > 0 {
			text.WriteString("\nthe pace of " + name + ":\n" + g.Pace.text(name, c.view.Width))
		}
	}
	return text.String()
}

func (l loss) cells(name, last, present, since string) []string {
	share := "unknown"
	if l.Goodput != nil {
		// The figure is rounded down, so that 100% means no loss.
		share = fmt.Sprintf("%.1f%%", math.Floor(*l.Goodput*1000)/10)
	}
	return []string{
		name, fmt.Sprint(l.Interruptions), last, clock(l.Seconds), clock(l.MemberSeconds), clock(l.HungSeconds),
		clock(l.SlowSeconds), share, present, since,
	}
}

func clock(seconds int64) string {
	return fmt.Sprintf("%d:%02d:%02d", seconds/3600, seconds/60%60, seconds%60)
}
