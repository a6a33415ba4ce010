package agent

import "strings"

// maxIgnoredBytes keeps a report below the agent's 4 KiB, even if JSON needs six bytes for each.
const maxIgnoredBytes = 500

// Options are those in effect, on which the operator's forecast and its advice rest.
type Options struct {
	WatchRanks             bool  `json:"watchRanks"`
	SaveWithinMilliseconds int64 `json:"saveWithinMilliseconds"`
	Restarts               bool  `json:"restarts"`
	// FenceBoundMilliseconds lets the agent advise a command to step aside while no operator has heard its pod.
	FenceBoundMilliseconds int64 `json:"fenceBoundMilliseconds,omitempty"`
	// NeedsRank tells the operator whether a command that the label wraps may step aside beside its peers.
	NeedsRank *bool `json:"needsRank,omitempty"`
	// Ignored is a result of JoinIgnored.
	Ignored string `json:"ignoredOptions,omitempty"`
}

// JoinIgnored returns as much about the ignored options as fits into a report.
func JoinIgnored(ignored []string) string {
	const more = " (the pod's log has more)"
	text := strings.Join(ignored, "; ")
	if len(text) > maxIgnoredBytes {
		text = text[:maxIgnoredBytes-len(more)] + more
	}
	return strings.ToValidUTF8(text, "")
}
