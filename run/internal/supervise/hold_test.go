package supervise

import (
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/saving"
)

// savesUntil returns the looks at a rank that waits for its peers after its save.
func savesUntil(end time.Duration, like saving.Look) func(time.Duration) saving.Look {
	return func(at time.Duration) saving.Look {
		if at >= end {
			return saving.Look{}
		}
		like.Working, like.Saving = []int{1}, []int{1}
		return like
	}
}

func TestSIGTERMOfABurnWaitsForASaveAndSIGKILLDoesNot(t *testing.T) {
	dies, ignoresSIGTERM := saving.Look{DiesOfSIGTERM: true}, []run{{saves: forever}}
	underLauncher := saving.Look{DiesOfSIGTERM: true, Launchers: []int{2}}
	playAll(t, map[string]scene{
		"until the save is done": {
			look: savesUntil(14*s, dies), epochEnds: burnAt(10 * s), code: 143,
			story: "0 start 1; 14 SIGTERM; 14 start 2", logs: "holding SIGTERM back",
		},
		"for nine tenths of the grace at most": {
			look: savesUntil(forever, dies), runs: ignoresSIGTERM, epochEnds: burnAt(10 * s), code: 143,
			story: "0 start 1; 14.5 SIGTERM; 15 SIGKILL; 15 start 2", logs: "raise --grace",
		},
		"for half of it if the program has a handler": {
			look: savesUntil(forever, saving.Look{}), runs: ignoresSIGTERM, epochEnds: burnAt(10 * s), code: 143,
			story: "0 start 1; 12.5 SIGTERM; 15 SIGKILL; 15 start 2",
		},
		"for less if the fence time comes sooner": {
			look: savesUntil(forever, saving.Look{}), runs: ignoresSIGTERM, agent: renewals(10*s, 30*s, silent),
			agentAwayUntil: 30 * s, code: 143, story: "0 start 1; 14.5 SIGTERM; 17 SIGKILL; 30 start 2",
		},
		"while the launcher is stopped": {
			look: savesUntil(12*s, underLauncher), epochEnds: burnAt(10 * s), code: 143,
			story: "0 start 1; 10 stop launcher; 12 SIGCONT; 12 SIGTERM; 12 start 2",
		},
		"also after a failure of the command itself": {
			look: savesUntil(12*s, dies), runs: []run{{lasts: 10 * s, code: 1, behindShell: true}}, restarts: 1, code: 143,
			story: "0 start 1; 12 SIGTERM; 12 start 2",
		},
		"until the kubelet sends its own": {
			look: savesUntil(forever, underLauncher), epochEnds: burnAt(10 * s), signals: sigtermAt(11 * s),
			runs: []run{{saves: s}}, code: 143,
			story: "0 start 1; 10 stop launcher; 11 forward terminated; 11 SIGCONT; 13 close",
		},
		"but not at a planned end, at which all ranks save": {
			look: savesUntil(forever, dies), saveWithin: 90 * s, epochEnds: plannedEndAt(10 * s), code: 143,
			story: "0 start 1; 10 SIGTERM; 10 start 2",
		},
		"but not in a pod that has woken": {
			look: savesUntil(forever, dies), signals: []signalAt{{10 * s, syscall.SIGUSR1}}, freeze: 3 * s,
			epochEnds: burnAt(13200 * ms), code: 143, story: "0 start 1; 13.2 SIGKILL; 13.2 start 2",
		},
	})
}

func TestSaveLeavesAHandlerHalfOfAHardLeaseThatIsNotRenewed(t *testing.T) {
	start := time.Unix(1, 0)
	lease := agent.Answer{HardLeaseMilliseconds: 30_000, HardLeaseEndMilliseconds: 30_000, RequestedAt: start}
	m, _ := machine{grace: 120 * s}.step(lease, start)
	m, _ = m.step(agent.EpochEnd{}, start)
	for now := start; !m.terminated && !m.killed; now = now.Add(tick) {
		m, _ = m.step(saving.Look{Saving: []int{1}}, now)
		m, _ = m.step(processesLeft(1), now)
	}
	if at := m.now.Sub(start); at != 15*s || m.killed {
		t.Errorf("the first signal comes after %v", at)
	}
}
