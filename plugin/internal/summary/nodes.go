package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/duration"

	"fusebox.dev/plugin/internal/noderecord"
	"fusebox.dev/plugin/internal/terminal"
)

const (
	maxNodeRows     = 20
	maxHistorySteps = 4
)

var entryWords = map[string]string{
	"Crash": "crash", "Hang": "hang", "BrokenLink": "broken link", "LostPod": "lost pod", "RefusedPod": "pod not started",
	"Unready": "node unready", "Left": "pod moved away", "NoRoom": "reopened for lack of room", "Worked": "job ran an hour",
	"Slow": "slowed a job", "SoundLinks": "links sound again",
}

// nodesText is a table of the first nodes, with the commands that clear them. It is empty without nodes.
func nodesText(nodes []*noderecord.Node, view View) string {
	if len(nodes) == 0 {
		return ""
	}
	shown := nodes[:min(len(nodes), maxNodeRows)]
	rows := [][]string{{"NODE", "STATE", "LAST ENTRY", "LAST GROUP", "WHAT HAPPENED"}}
	for _, node := range shown {
		age, group := "", ""
		if len(node.Record) > 0 {
			age, group = duration.HumanDuration(max(0, view.Now.Sub(node.Record[0].At)))+" ago", node.Record[0].Group
		}
		rows = append(rows, []string{node.Name, stateText(node), age, group, history(node)})
	}
	text := "\n" + terminal.Sentence(nodeCounts(nodes), view.Width) + terminal.Table(rows)
	if more := len(nodes) - len(shown); more > 0 {
		text += fmt.Sprintf("... and %d more; -o json lists all.\n", more)
	}
	return text + clearCommands(shown)
}

func nodeCounts(nodes []*noderecord.Node) string {
	counts := map[noderecord.State]int{}
	for _, node := range nodes {
		counts[node.State]++
	}
	return fmt.Sprintf("Nodes with a record: %d closed to new pods, %d avoided (the scheduler's last choice), %d open.",
		counts[noderecord.Closed], counts[noderecord.Avoided], counts[noderecord.Open])
}

func stateText(node *noderecord.Node) string {
	if node.Cordoned {
		return string(node.State) + ",Cordoned"
	}
	return string(node.State)
}

// history names the last entries in the order of time, and counts equal ones that follow each other.
func history(node *noderecord.Node) string {
	if node.Damaged != "" {
		return "unknown: the annotation " + node.Damaged + " is damaged"
	}
	var words []string
	for i, entry := range slices.Backward(node.Record) {
		words = append(words, cmp.Or(entryWords[entry.What], entry.What))
		if entry.EarlierBoot && (i == 0 || !node.Record[i-1].EarlierBoot) {
			words = append(words, "reboot")
		}
	}
	var steps []string
	for len(words) > 0 {
		step, repeats := words[0], 1
		for repeats < len(words) && words[repeats] == step {
			repeats++
		}
		if repeats > 1 {
			step += fmt.Sprintf(" (%d times)", repeats)
		}
		steps, words = append(steps, step), words[repeats:]
	}
	if len(steps) > maxHistorySteps {
		steps = append([]string{"..."}, steps[len(steps)-maxHistorySteps:]...)
	}
	return cmp.Or(strings.Join(steps, ", "), "nothing is recorded")
}

// clearCommands has one line for the nodes with the taint, and one for the others. Of several commands, the longest
// removes all that the others do.
func clearCommands(nodes []*noderecord.Node) (text string) {
	var tainted, open string
	for _, node := range nodes {
		command := strings.Replace(node.Clear, " node "+node.Name+" ", " node NAME ", 1)
		if node.State != noderecord.Open {
			tainted = command
		} else if len(command) > len(open) {
			open = command
		}
	}
	if tainted != "" {
		text += "To clear a closed or avoided node after its repair: " + tainted + "\n"
	}
	if open != "" {
		text += "To clear the record of an open node: " + open + "\n"
	}
	return text
}
