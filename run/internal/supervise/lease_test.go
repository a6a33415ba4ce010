package supervise

import (
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

// renewals returns an agent that says something else from one time until another.
func renewals(
	from, until time.Duration, other func(since time.Duration) (agent.Answer, bool),
) func(time.Duration) (agent.Answer, bool) {
	return func(at time.Duration) (agent.Answer, bool) {
		if at > from && at < until {
			return other(at - from)
		}
		return allIsWell, true
	}
}

func silent(time.Duration) (agent.Answer, bool) { return allIsWell, false }

func silentFrom(from time.Duration) func(time.Duration) (agent.Answer, bool) {
	return renewals(from, forever, silent)
}

func saying(answer agent.Answer) func(time.Duration) (agent.Answer, bool) {
	return func(time.Duration) (agent.Answer, bool) { return answer, true }
}

func TestCommandEndsByTheFenceTimeWhenItsLeaseExpires(t *testing.T) {
	ignoresSIGTERM := []run{{saves: forever}}
	playAll(t, map[string]scene{
		"because the agent is silent": {
			runs: ignoresSIGTERM, agent: renewals(10*s, 30*s, silent), agentAwayUntil: 30 * s, code: 143,
			story: "0 start 1; 12.5 SIGTERM; 17 SIGKILL; 30 start 2", logs: "the agent has been silent for 2s",
		},
		"because the restarted agent knows no group": {
			runs: ignoresSIGTERM, agent: renewals(10*s, 17*s, saying(agent.Answer{TimeoutMilliseconds: -1})), code: 143,
			story: "0 start 1; 12.5 SIGTERM; 17 SIGKILL; 17 start 2",
		},
		"because the agent hears no peers, and is slow to declare itself isolated": {
			runs: ignoresSIGTERM, code: 143, story: "0 start 1; 12 SIGTERM; 17 SIGKILL; 17 start 2",
			agent: renewals(10*s, 17*s, func(since time.Duration) (agent.Answer, bool) {
				answer := allIsWell
				answer.SilenceMilliseconds = since.Milliseconds()
				return answer, true
			}),
		},
		"and gets no SIGTERM if the fence time has passed already": {
			runs: ignoresSIGTERM, code: 143, story: "0 start 1; 10.5 SIGKILL; 10.5 start 2",
			logs: "the fence time has passed",
			agent: func(at time.Duration) (agent.Answer, bool) {
				answer := allIsWell
				if at == 10500*ms {
					answer.SilenceMilliseconds = 9000
				}
				return answer, true
			},
		},
		"because the agent stalls after a silence of its peers that is longer than the grace": {
			runs: ignoresSIGTERM, code: 143, story: "0 start 1; 66 SIGKILL; 70 start 2", agentAwayUntil: 70 * s,
			agent: func(at time.Duration) (agent.Answer, bool) {
				patient := agent.Answer{Intact: true, TimeoutMilliseconds: 60_000, PeriodMilliseconds: 1000}
				if at == 10*s {
					patient.SilenceMilliseconds = 9000
				}
				return patient, at <= 10*s || at >= 70*s
			},
		},
		"because the group goes on without a pod whose kubelet does not end it": {
			runs: ignoresSIGTERM, agent: renewals(10*s, 15*s, saying(agent.Answer{Over: true})), code: 143,
			story: "0 start 1; 10.5 SIGTERM; 15.5 SIGKILL; 15.5 start 2",
		},
	})
}

func TestCommandKeepsRunningWhileItsLeaseHolds(t *testing.T) {
	playAll(t, map[string]scene{
		"when the agent is silent for less than the timeout": {
			agent: renewals(10*s, 12*s, silent), code: 143, story: "0 start 1",
		},
		"when the agent is lost under fate None": {
			agent: func(at time.Duration) (agent.Answer, bool) {
				return agent.Answer{Intact: true, PeriodMilliseconds: 1000}, at < 10*s
			},
			code: 143, story: "0 start 1",
		},
	})
}

func TestSupervisorThatWakesFromAFreeze(t *testing.T) {
	freezes := []signalAt{{10 * s, syscall.SIGUSR1}}
	inDoubt := saying(agent.Answer{TimeoutMilliseconds: 2000, PeriodMilliseconds: 500})
	playAll(t, map[string]scene{
		"sends only SIGKILL if its epoch is over": {
			signals: freezes, freeze: 3 * s, epochEnds: burnAt(13200 * ms), code: 143,
			story: "0 start 1; 13.2 SIGKILL; 13.2 start 2", logs: "this pod was frozen",
		},
		"sends only SIGKILL if its agent stays silent": {
			signals: freezes, freeze: 30 * s, agent: renewals(10*s, 42600*ms, silent), code: 143,
			story: "0 start 1; 40 SIGSTOP; 42.5 SIGKILL; 42.5 start 2",
		},
		"waits 5 s and not a patient timeout for its epoch, once the fence time has passed": {
			signals: freezes, freeze: 100 * s, code: 143, story: "0 start 1; 110 SIGSTOP; 115 SIGKILL; 115 start 2",
			agent: func(at time.Duration) (agent.Answer, bool) {
				return agent.Answer{Intact: at <= 10*s || at > 116*s, TimeoutMilliseconds: 60_000, PeriodMilliseconds: 500}, true
			},
			logs: "frozen past its fence time",
		},
		"does not forward the kubelet's SIGTERM to a command whose epoch is over": {
			signals: append(sigtermAt(20*s), freezes...), freeze: 30 * s, agent: renewals(10*s, forever, inDoubt),
			epochEnds: burnAt(41 * s), code: 137, story: "0 start 1; 40 SIGSTOP; 41 SIGKILL; 42 close",
		},
		"sends only SIGKILL if its pod was evicted, and the fence time has passed": {
			signals: append(sigtermAt(20*s), freezes...), freeze: 30 * s, code: 137,
			agent: renewals(10*s, forever, saying(agent.Answer{})), story: "0 start 1; 40 SIGSTOP; 40.5 SIGKILL; 41.5 close",
		},
		"forwards the kubelet's SIGTERM once the epoch is confirmed": {
			signals: append(sigtermAt(20*s), freezes...), freeze: 30 * s, code: 143,
			story: "0 start 1; 40 SIGSTOP; 40.5 SIGCONT; 40.5 forward terminated; 41.5 close",
		},
		"lets the command go on if the whole job was suspended, and gives it its grace at a later burn": {
			signals: freezes, freeze: 60 * s, epochEnds: burnAt(72 * s), code: 143,
			story: "0 start 1; 70 SIGSTOP; 70.5 SIGCONT; 72 SIGTERM; 72 start 2",
		},
		"stops the command when the fence time passes before its epoch is confirmed": {
			signals: freezes, freeze: 6 * s, agent: renewals(10*s, 18*s, inDoubt), code: 143,
			story: "0 start 1; 17 SIGSTOP; 18 SIGCONT",
		},
		"stops and kills a command that was saving for the kubelet's SIGTERM, once the fence time has passed": {
			runs: []run{{saves: forever}}, signals: append(sigtermAt(9*s), freezes...), freeze: 30 * s, code: 137,
			agent: renewals(10*s, forever, inDoubt), story: "0 start 1; 9 forward terminated; 40 SIGSTOP; 45 SIGKILL; 46 close",
		},
		"lets a save go on that began before the freeze, and is within the grace": {
			runs: []run{{saves: 4500 * ms}}, epochEnds: burnAt(9 * s), signals: freezes, freeze: 3 * s, code: 143,
			story: "0 start 1; 9 SIGTERM; 13.5 start 2",
		},
	})
}

func TestSlowCallIsNoFreezeWhileRenewalsArrive(t *testing.T) {
	play(t, scene{slowCount: 3 * s, epochEnds: burnAt(10 * s), code: 143, story: "0 start 1; 13 SIGTERM; 13 start 2"})
}

func TestCommandStartsWithALeaseFromAfterASlowCallToItsAgent(t *testing.T) {
	p := play(t, scene{slowBlame: 3 * s, epochEnds: burnAt(10 * s), code: 143, story: "0 start 1; 10 SIGTERM; 13 start 2"})
	if p.metAt < 13*s {
		t.Errorf("the lease is from %v", p.metAt)
	}
}
