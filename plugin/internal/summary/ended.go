package summary

import (
	"strconv"
	"time"
)

const endedReason = "Ended"

// HasEnded says whether the group is only kept for its incidents, after its workload has gone.
func (g *Group) HasEnded() bool { return g.Condition("Ready").Reason == endedReason }

func (g *Group) endedText() string {
	ended, err := time.Parse(time.RFC3339, g.Annotations["fusebox.dev/ended"])
	seconds, _ := strconv.Atoi(g.Annotations["fusebox.dev/keep-after-end-seconds"])
	if err != nil || seconds <= 0 {
		return g.FullName() + " has ended, and is kept for its incidents."
	}
	until := ended.Add(time.Duration(seconds) * time.Second)
	return g.FullName() + " has ended, and is kept for its incidents until " + until.UTC().Format(time.RFC3339) + "."
}
