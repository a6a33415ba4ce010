package summary

import (
	"cmp"
	"fmt"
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

// response says which rung of the ladder followed, or is empty. The incident's message names the rule behind it.
func (i incident) response(attempts []attempt) string {
	var own attempt
	for _, each := range attempts {
		if each.Epoch == i.Epoch {
			own.Streak, own.Next = max(own.Streak, each.Streak), cmp.Or(each.Next, own.Next)
			own.End = cmp.Or(own.End, each.End)
		}
	}
	var sentences []string
	if own.End == "Failed" && own.Streak > 1 {
		sentences = append(sentences, fmt.Sprintf("The job had failed %d times in a row without getting further.", own.Streak))
	}
	switch own.Next {
	case "NewPod":
		sentences = append(sentences, "Fusebox asked for a new pod, because a restart in the old one would not help.")
	case "AnotherNode":
		sentences = append(sentences, "Fusebox asked for a pod on another node, because the evidence points to this one.")
	case "HandOver":
		sentences = append(sentences, "Fusebox handed the job over to its controller; the event SteppedAside gives the reason.")
	default:
		if slices.ContainsFunc(i.Timeline, func(p point) bool { return p.Event == "CommandsStarted" }) {
			sentences = append(sentences, "Fusebox started all commands again, because they can only go on together.")
		}
	}
	return strings.Join(sentences, " ")
}
