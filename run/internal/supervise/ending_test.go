package supervise

import (
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

func sigtermAt(at time.Duration) []signalAt { return []signalAt{{at, syscall.SIGTERM}} }

func TestBurnGivesTheCommandItsGrace(t *testing.T) {
	playAll(t, map[string]scene{
		"a save within the grace completes before the next start": {
			runs: []run{{saves: 4 * s}}, epochEnds: burnAt(10 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 14 start 2",
		},
		"so does the save of a program behind a shell": {
			runs: []run{{saves: 4 * s, behindShell: true}}, epochEnds: burnAt(10 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 14 start 2",
		},
		"a longer save is killed, and the log names the option": {
			runs: []run{{saves: 9 * s}}, epochEnds: burnAt(10 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 15 SIGKILL; 15 start 2",
			logs:  "did not end within --grace (5s): sending SIGKILL",
		},
		"a slow teardown is waited for": {
			runs: []run{{saves: forever, teardown: 26 * s}}, epochEnds: burnAt(10 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 15 SIGKILL; 41 start 2", logs: "the kernel has not yet ended 1 process",
		},
		"a process that outlasts --wait after SIGKILL ends the supervisor": {
			runs: []run{{saves: forever, teardown: forever}}, epochEnds: burnAt(10 * s), wait: 60 * s, code: ExitOwn,
			story: "0 start 1; 10 SIGTERM; 15 SIGKILL; 75 close", logs: "may hang in the kernel",
		},
		"an absent agent delays the end of a failed command's workers by one second only": {
			restarts: 1, runs: []run{{lasts: 10 * s,
				code: 1, behindShell: true, saves: forever}}, agentAwayUntil: 30 * s,
			code: 143, story: "0 start 1; 11 SIGTERM; 16 SIGKILL; 30 start 2",
		},
		"a program that goes on after SIGHUP is ended too, and not started again": {
			runs: []run{{saves: forever}}, signals: []signalAt{{s, syscall.SIGHUP}}, epochEnds: burnAt(10 * s),
			code:  137,
			story: "0 start 1; 1 forward hangup; 10 SIGTERM; 15 SIGKILL; 15 close",
		},
	})
}

func TestSenderOfSIGTERMOwnsTheDeadline(t *testing.T) {
	saves, savesBehindShell := []run{{saves: 15 * s}}, []run{{saves: 15 * s, behindShell: true}}
	const direct = "0 start 1; 10 forward terminated; 26 close"
	const behindShell = "0 start 1; 10 forward terminated; 10 SIGTERM; 26 close"
	removal := func(reason string) []epochEndAt {
		return []epochEndAt{{11 * s, agent.EpochEnd{Reason: reason, Removed: true}}}
	}
	scenes := map[string]scene{
		"when nothing else happens":   {runs: saves, story: direct},
		"when the shell dies at once": {runs: savesBehindShell, story: behindShell, logs: "--grace does not apply"},
		"when the fuse burns":         {runs: saves, epochEnds: burnAt(11 * s), story: direct, logs: "keeps the time"},
		"when the fuse burns, and the shell has died": {
			runs: savesBehindShell, epochEnds: burnAt(11 * s), story: behindShell,
		},
		"when the pod is removed from its group": {runs: saves, epochEnds: removal("GroupDeleted"), story: direct},
		"when the agent is lost":                 {runs: saves, agent: silentFrom(11 * s), story: direct},
		"when the fuse has burnt just before": {
			runs: saves, epochEnds: burnAt(9 * s), story: "0 start 1; 9 SIGTERM; 25 close",
		},
		"when the fuse burns between the preStop hook and SIGTERM": {
			runs: saves, epochEnds: burnAt(2 * s), story: direct,
			agent: func(at time.Duration) (agent.Answer, bool) {
				answer := allIsWell
				answer.Terminating = at >= s
				return answer, true
			},
		},
	}
	for name, c := range scenes {
		c.signals, c.code = sigtermAt(10*s), 143
		scenes[name] = c
	}
	scenes["unless the pod is deleted by force"] = scene{
		runs: saves, signals: sigtermAt(10 * s), epochEnds: removal(agent.PodDeleted), code: 137,
		story: "0 start 1; 10 forward terminated; 16 SIGKILL; 17 close",
	}
	scenes["unless the pod is deleted by force after its group, which brings the first deadline back"] = scene{
		runs: saves, signals: sigtermAt(12 * s), code: 137,
		epochEnds: append(removal("GroupDeleted"), epochEndAt{13 * s, removal(agent.PodDeleted)[0].end}),
		story:     "0 start 1; 11 SIGTERM; 16 SIGKILL; 17 close",
	}
	scenes["unless the pod was cut off before, and so may have missed a forced deletion"] = scene{
		runs: saves, signals: sigtermAt(12 * s), code: 137, story: "0 start 1; 10 SIGTERM; 15 SIGKILL; 16 close",
		epochEnds: []epochEndAt{{10 * s, agent.EpochEnd{Reason: "Isolated a", ByIsolation: true}}},
	}
	scenes["unless the lease had expired before"] = scene{
		runs: saves, agent: silentFrom(10 * s), signals: sigtermAt(14 * s), code: 137,
		story: "0 start 1; 12.5 SIGTERM; 17 SIGKILL; 18 close",
	}
	playAll(t, scenes)
}

func TestExitCodeAfterSIGTERMIs0OnlyIfTheSenderAloneEndedTheCommand(t *testing.T) {
	saves := []run{{saves: 3 * s, exitsWith0AfterSave: true}}
	playAll(t, map[string]scene{
		"without a burn": {runs: saves, signals: sigtermAt(10 * s), code: 0},
		"after a burn":   {runs: saves, signals: sigtermAt(10 * s), epochEnds: burnAt(9 * s), code: 143},
	})
}
