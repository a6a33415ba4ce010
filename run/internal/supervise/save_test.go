package supervise

import (
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

func plannedEndAt(times ...time.Duration) (ends []epochEndAt) {
	for _, at := range times {
		ends = append(ends, epochEndAt{at, agent.EpochEnd{Reason: "Signal b", Planned: true}})
	}
	return ends
}

func terminatingFrom(from time.Duration) func(time.Duration) (agent.Answer, bool) {
	return func(at time.Duration) (agent.Answer, bool) {
		answer := allIsWell
		answer.Terminating = at >= from
		return answer, true
	}
}

// playSaves plays the scenes with --save-within 90s and no restarts, so that a charge would end the supervisor.
func playSaves(t *testing.T, scenes map[string]scene) {
	for name, c := range scenes {
		c.saveWithin, c.waitForAll = 90*s, true
		scenes[name] = c
	}
	playAll(t, scenes)
}

func TestPlannedEndGivesTheCommandItsTimeToSaveAndStartsItAgain(t *testing.T) {
	const savesAndStarts = "0 start 1; 10 SIGTERM; 70 start 2"
	playSaves(t, map[string]scene{
		"when it exits with 143": {
			runs: []run{{saves: 60 * s}}, epochEnds: plannedEndAt(10 * s), code: 143, story: savesAndStarts,
			logs: "epoch 1 ends as planned",
		},
		"when it exits with 0": {
			runs: []run{{saves: 60 * s, exitsWith0AfterSave: true}}, epochEnds: plannedEndAt(10 * s), code: 143,
			story: savesAndStarts,
		},
		"when its shell dies at once": {
			runs: []run{{saves: 60 * s, behindShell: true}}, epochEnds: plannedEndAt(10 * s), code: 143,
			story: savesAndStarts,
		},
		"when the agent is lost during the save": {
			runs: []run{{saves: 60 * s}}, epochEnds: plannedEndAt(10 * s), agent: renewals(11*s, 65*s, silent),
			code: 143, story: savesAndStarts,
		},
		"when the agent has missed the cause": {
			runs: []run{{saves: 60 * s}}, code: 143, story: savesAndStarts,
			epochEnds: []epochEndAt{{10 * s, agent.EpochEnd{Reason: "Tombstone", Unexplained: true}}},
		},
		"when it has exited with 0 just before": {
			runs: []run{{lasts: 9 * s}}, epochEnds: plannedEndAt(10 * s), othersDoneAt: forever, code: 143,
			story: "0 start 1; 9 leave; 9 pause; 10 start 2",
		},
		"when it has failed just before, and a worker still saves": {
			runs: []run{{lasts: 9 * s, code: 1, behindShell: true, saves: 60 * s}}, otherFailedFirst: true,
			epochEnds: plannedEndAt(10 * s), code: 143, story: "0 start 1; 9 SIGTERM; 69 start 2",
		},
		"a longer save is killed, and the log names the option": {
			runs: []run{{saves: forever}}, epochEnds: plannedEndAt(10 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 100 SIGKILL; 100 start 2",
			logs:  "did not end within --save-within (1m30s): sending SIGKILL; raise --save-within",
		},
	})
}

func TestErrorDuringAPlannedEndIsNeitherReportedNorCharged(t *testing.T) {
	p := play(t, scene{
		saveWithin: 90 * s, epochEnds: plannedEndAt(10*s, 20*s), tracebackAt: 9 * s, traceback: "ValueError: late",
		code: 143, story: "0 start 1; 10 SIGTERM; 10 start 2; 20 SIGTERM; 20 start 3",
	})
	if len(p.reports) > 0 || strings.Contains(strings.Join(p.log, "\n"), "restart") {
		t.Errorf("%+v, %q", p.reports, p.log)
	}
}

func TestDepartingPodSendsOneSIGTERMAndDoesNotSucceed(t *testing.T) {
	saves := []run{{saves: 60 * s, exitsWith0AfterSave: true}}
	playSaves(t, map[string]scene{
		"when the kubelet's SIGTERM comes first": {
			runs: saves, signals: sigtermAt(10 * s), epochEnds: plannedEndAt(11 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 71 close", logs: "ending epoch 1 as planned",
		},
		"when the burn comes first": {
			runs: saves, signals: sigtermAt(11 * s), epochEnds: plannedEndAt(10 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 71 close",
		},
		"when a slow preStop hook delays the kubelet's SIGTERM": {
			runs: saves, agent: terminatingFrom(5 * s), signals: sigtermAt(40 * s),
			code: 143, story: "0 start 1; 5 SIGTERM; 66 close",
		},
		"when the save outlasts the option, because the kubelet sets the deadline": {
			runs: []run{{saves: 100 * s}}, signals: sigtermAt(10 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 111 close",
		},
		"a second later, when the agent does not answer": {
			runs: saves, signals: sigtermAt(10 * s), agentAwayUntil: forever, code: 143,
			story: "0 start 1; 11 SIGTERM; 72 close", logs: "only the operator can tell the other members",
		},
		"and has only --grace when it is deleted by force": {
			runs: saves, signals: sigtermAt(10 * s), code: 137,
			epochEnds: []epochEndAt{{11 * s, agent.EpochEnd{Reason: agent.PodDeleted, Removed: true}}},
			story:     "0 start 1; 10 SIGTERM; 16 SIGKILL; 17 close",
		},
	})
}

func TestSIGTERMBurnsTheFuseOnlyWithSaveWithin(t *testing.T) {
	for saveWithin, reason := range map[time.Duration]agent.Trigger{0: "", 90 * s: agent.Departs} {
		if p := play(t, scene{saveWithin: saveWithin, signals: sigtermAt(10 * s), code: 143}); p.burnReason != reason {
			t.Errorf("with %v: %q", saveWithin, p.burnReason)
		}
	}
}

func TestGraceAppliesToAFailureAndWithoutSaveWithin(t *testing.T) {
	const killed = "0 start 1; 10 SIGTERM; 15 SIGKILL; 15 start 2"
	slow := []run{{saves: 60 * s}}
	playAll(t, map[string]scene{
		"a failure":     {saveWithin: 90 * s, runs: slow, epochEnds: burnAt(10 * s), code: 143, story: killed},
		"a planned end": {runs: slow, epochEnds: plannedEndAt(10 * s), code: 143, story: killed},
	})
}
