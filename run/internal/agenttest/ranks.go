package agenttest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/testenv"
)

// AwaitRanks waits until the latest report has these states and locations, as in "working job.py:3, silent".
func (a *Agent) AwaitRanks(t testing.TB, wanted string) {
	t.Helper()
	testenv.Eventually(t, fmt.Sprintf("the ranks are %q", wanted), func() bool { return a.ranks.Load() == wanted })
}

// AwaitRankReport waits until the latest report has a process, and meets the condition.
func (a *Agent) AwaitRankReport(t testing.TB, what string, condition func(agent.RankReport) bool) {
	t.Helper()
	testenv.Eventually(t, what, func() bool {
		report := a.rankReport.Load()
		return report != nil && len(report.Processes) > 0 && condition(*report)
	})
}

func (a *Agent) takeRanks(w http.ResponseWriter, r *http.Request) {
	var report agent.RankReport
	json.NewDecoder(r.Body).Decode(&report)
	a.rankReport.Store(&report)
	var ranks []string
	for _, rank := range report.Processes {
		ranks = append(ranks, strings.TrimSpace(rank.State+" "+rank.Location))
	}
	a.ranks.Store(strings.Join(ranks, ", "))
	w.WriteHeader(204)
}

// SetHang replaces the group's hang. This member has the id "b".
func (a *Agent) SetHang(hang agent.Hang) {
	a.change("", func() { a.groups.Self, a.groups.Groups[0].Hang = agent.Member{ID: "b"}, hang })
}

// BurnForHang burns the fuse as the agents do for a hang.
func (a *Agent) BurnForHang() {
	a.change("", func() {
		a.groups.Groups[0].Fuse, a.groups.Groups[0].Cause = "Burnt", agent.Cause{Kind: "Signal", Trigger: "Hang"}
	})
}
