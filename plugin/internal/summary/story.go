package summary

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// predicates has the words of the page for each value of an incident's how.
var predicates = map[string]string{
	"Killed":      "was killed",
	"Crashed":     "crashed",
	"Frozen":      "froze",
	"Silent":      "was cut off from the network, or its host went down",
	"CutOff":      "was cut off from the network",
	"Unreachable": "stopped answering",
	"Hung":        "hung",
	"Unhealthy":   "became unhealthy",
	"LinkBroken":  "could not be reached by some members",
	"Left":        "left the group",
	"Joined":      "joined the group",
	"Requested":   "asked for a new epoch",
}

// attempt is an entry of status.recovery.
type attempt struct {
	Epoch, Streak int64
	End, Next     string
}

// headline says which pods failed, how and where. It is empty if the status does not say how.
func (i incident) headline() string {
	predicate, known := predicates[i.How]
	switch {
	case !known:
		return ""
	case len(i.Members) == 0 && i.How == "Hung":
		return "The job hung."
	case len(i.Members) > 1:
		predicate = strings.NewReplacer("was ", "were ", "its host", "their hosts").Replace(predicate)
	}
	var names, nodes []string
	for _, member := range i.Members {
		names = append(names, member.Name)
		if member.Node != "" && !slices.Contains(nodes, member.Node) {
			nodes = append(nodes, member.Node)
		}
	}
	who, where := cmp.Or(listed(names), "A member"), ""
	if len(nodes) > 0 {
		where = " on " + listed(nodes)
	}
	// After a longer predicate, the place would seem to belong to its last noun.
	if len(strings.Fields(predicate)) > 2 {
		return who + where + " " + predicate + "."
	}
	return who + " " + predicate + where + "."
}

func listed(words []string) string {
	if last := len(words) - 1; last > 0 {
		return strings.Join(words[:last], ", ") + " and " + words[last]
	}
	return strings.Join(words, "")
}

// attempt joins the entries of the incident's epoch.
func (i incident) attempt(attempts []attempt) attempt {
	var own attempt
	for _, each := range attempts {
		if each.Epoch == i.Epoch {
			own.Streak, own.Next = max(own.Streak, each.Streak), cmp.Or(each.Next, own.Next)
			own.End = cmp.Or(own.End, each.End)
		}
	}
	return own
}

// response says how often the job had failed, and which rung of the ladder followed. It may be empty.
func (i incident) response(attempts []attempt) string {
	own, streak := i.attempt(attempts), ""
	if own.End == "Failed" && own.Streak > 1 {
		streak = fmt.Sprintf("The job had failed %d times in a row without getting further. ", own.Streak)
	}
	return strings.TrimSpace(streak + i.rung(own))
}

// rung says what Fusebox did for the job, or is empty. The incident's message names the rule behind it.
func (i incident) rung(own attempt) string {
	switch {
	case own.Next == "NewPod":
		return "Fusebox asked for a new pod, because a restart in the old one would not help."
	case own.Next == "AnotherNode":
		return "Fusebox asked for a pod on another node, because the evidence points to this one."
	case own.Next == "HandOver":
		return "Fusebox handed the job over to its controller; the event SteppedAside gives the reason."
	case slices.ContainsFunc(i.Timeline, func(p point) bool { return p.Event == "CommandsStarted" }):
		return "Fusebox started all commands again, because they can only go on together."
	}
	return ""
}

// noRepair is the operator's sentence for an incident without an action on a pod or node, and the rule that blocked one.
var noRepair = regexp.MustCompile(` No repair was made( \(\w+\))?\.`)

// record returns the operator's own account. Below a rung, "No repair was made" would seem to deny that rung, so only
// the rule that blocked a repair stays.
func (i incident) record(attempts []attempt) string {
	text := i.namingTheCrash(cmp.Or(i.Message, i.Cause))
	found := noRepair.FindStringSubmatch(text)
	switch {
	case found == nil || i.rung(i.attempt(attempts)) == "":
		return text
	case found[1] == "":
		return strings.Replace(text, found[0], "", 1)
	}
	return strings.Replace(text, found[0], " A rule blocked the repair of the pod or its node"+found[1]+".", 1)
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
