// Package noderecord reads what the operator has recorded on a Node, for the command status and the page. It is pure.
package noderecord

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
)

const (
	taintKey  = "fusebox.dev/unreachable"
	recordKey = "fusebox.dev/record"
	markKey   = "fusebox.dev/cordoned-by"
	wasBadKey = "fusebox.dev/was-bad"
	// maxEntries is the most that the operator writes.
	maxEntries = 12
)

// badNodeMark matches the operator's BadNodeMark, and captures the group and the Unix time at which a pod left.
var badNodeMark = regexp.MustCompile(`^([^/ ]+/[^/ ]+)/[^/ ]+\.\w+\.(\d{1,11})(?:\.taint)?$`)

// State says what Fusebox's taint does to a node.
type State string

// The states, worst first.
const (
	Closed  State = "Closed"  // The taint keeps new pods away.
	Avoided State = "Avoided" // The taint makes the node the scheduler's last choice.
	Open    State = "Open"    // The node does not have the taint.
)

// Node is a node with a record, a mark of a bad node, or Fusebox's taint.
type Node struct {
	Name  string `json:"name"`
	State State  `json:"state"`
	// Cordoned is true for any cordon, not only for one by Fusebox.
	Cordoned bool `json:"cordoned,omitzero"`
	// Record has the newest entry first.
	Record []Entry `json:"record"`
	// Damaged names an annotation that cannot be read. Its value is dropped.
	Damaged string `json:"damaged,omitempty"`
	// Clear is the command that makes Fusebox forget the node's failures.
	Clear string `json:"clear"`
}

// Entry is a failure on a node, or what followed from one.
type Entry struct {
	At    time.Time `json:"at"`
	What  string    `json:"what"`
	Group string    `json:"group,omitempty"`
	// EarlierBoot is true if the node has rebooted since, so that the entry no longer counts.
	EarlierBoot bool `json:"earlierBoot,omitzero"`
}

// Read returns nil for a node on which Fusebox has left nothing.
func Read(node *corev1.Node) *Node {
	result := Node{Name: node.Name, State: stateOf(node), Cordoned: node.Spec.Unschedulable, Record: []Entry{}}
	record, hasRecord := node.Annotations[recordKey]
	wasBad, hasWasBad := node.Annotations[wasBadKey]
	if hasRecord {
		if entries, ok := readRecord(record, node.Status.NodeInfo.BootID); ok {
			result.Record = entries
		} else {
			result.Damaged = recordKey
		}
	} else {
		// A node that was last written up to 0.5.0 has only a mark, and no record.
		result.Record = readMarks(node.Annotations[markKey], wasBad)
		if hasWasBad && !badNodeMark.MatchString(wasBad) {
			result.Damaged = wasBadKey
		}
	}
	if !hasRecord && !hasWasBad && len(result.Record) == 0 && result.State == Open {
		return nil
	}
	slices.SortStableFunc(result.Record, func(a, b Entry) int { return b.At.Compare(a.At) })
	switch {
	case result.State != Open:
		result.Clear = fmt.Sprintf("kubectl taint node %s %s-", node.Name, taintKey)
	case hasWasBad:
		result.Clear = fmt.Sprintf("kubectl annotate node %s %s- %s-", node.Name, recordKey, wasBadKey)
	default:
		result.Clear = fmt.Sprintf("kubectl annotate node %s %s-", node.Name, recordKey)
	}
	return &result
}

// Compare orders nodes by their state, worst first, and then by their newest entry.
func Compare(a, b *Node) int {
	order := []State{Closed, Avoided, Open}
	return cmp.Or(
		cmp.Compare(slices.Index(order, a.State), slices.Index(order, b.State)),
		b.newest().Compare(a.newest()),
		cmp.Compare(a.Name, b.Name),
	)
}

func (n *Node) newest() time.Time {
	if len(n.Record) == 0 {
		return time.Time{}
	}
	return n.Record[0].At
}

func stateOf(node *corev1.Node) State {
	state := Open
	for _, taint := range node.Spec.Taints {
		if taint.Key != taintKey {
			continue
		}
		if taint.Effect != corev1.TaintEffectPreferNoSchedule {
			return Closed
		}
		state = Avoided
	}
	return state
}

// readRecord bounds the number and length of the entries, because an annotation can hold 256 KiB.
func readRecord(text, bootID string) (entries []Entry, ok bool) {
	var stored []struct {
		At                time.Time
		What, Group, Boot string
	}
	if json.Unmarshal([]byte(text), &stored) != nil || stored == nil {
		return nil, false
	}
	entries = []Entry{}
	for _, each := range stored[:min(len(stored), maxEntries)] {
		at := each.At.UTC()
		// JSON cannot express a later year, so one such entry would break the whole output.
		if each.What == "" || at.Year() < 1970 || at.Year() > 9999 {
			return nil, false
		}
		entries = append(entries, Entry{
			At: at, What: fmt.Sprintf("%.40s", each.What), Group: cutGroup(each.Group),
			EarlierBoot: bootID != "" && !strings.HasPrefix(bootID, each.Boot),
		})
	}
	return entries, true
}

func readMarks(marks ...string) []Entry {
	entries := []Entry{}
	for _, mark := range slices.Compact(marks) {
		if parts := badNodeMark.FindStringSubmatch(mark); parts != nil {
			seconds, _ := strconv.ParseInt(parts[2], 10, 64)
			entries = append(entries, Entry{At: time.Unix(seconds, 0).UTC(), What: "Left", Group: cutGroup(parts[1])})
		}
	}
	return entries
}

// cutGroup keeps the longest NAMESPACE/NAME that Kubernetes allows.
func cutGroup(group string) string { return fmt.Sprintf("%.317s", group) }
