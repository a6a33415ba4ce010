package supervise

import (
	"cmp"
	"fmt"

	"fusebox.dev/run/internal/agent"
)

// extraUnsettled is how many more failures than Restarts may go by without a pod being charged. Without the operator a
// victim cannot know that the cause is charged, so the cause has to run out of restarts first. A hang is such a failure:
// it may be a silent checkpoint, for which the group needs some restarts to learn its limit.
const extraUnsettled = 5

// charge is what the end of one command costs its pod. The supervisor decides from what it has seen itself. The
// operator has seen all pods, and its finding replaces that decision when the next epoch begins.
type charge struct {
	epoch int64
	// own is whether the failure counts against Restarts.
	own bool
	// unsettled is whether it counts as one that no pod is known to be charged for.
	unsettled bool
	// logged is whether the log has named the failure as this pod's own already.
	logged bool
	// hung is whether the fuse burnt for a hang.
	hung bool
	// leftToOperator is whether the operator counted the job's failures when the command ended.
	leftToOperator bool
}

// failureCounts sums up settled charges.
type failureCounts struct {
	// own counts the failures that were charged to this pod, and unsettled those that were charged to none.
	own, unsettled int
}

func (c *failureCounts) add(settled charge) {
	if settled.own {
		c.own++
	}
	if settled.unsettled {
		c.unsettled++
	}
}

// leavesCountToOperator returns whether a failure counts against no limit of this supervisor under that advice. When
// the operator counts, a second count would end a job that gets further, because only the operator compares the steps.
func (s *Supervisor) leavesCountToOperator(advice agent.Advice) bool {
	return s.DefaultRestarts && advice.OperatorCounts
}

// chargeFor counts the end of a command, and returns whether a pause is due.
func (s *Supervisor) chargeFor(x *execution) (pauses bool) {
	if x.state.cause != failed && x.state.cause != epochOver {
		return false
	}
	symptom := x.report.symptom
	fatal := symptom == agent.Killed || symptom == agent.Raised || symptom == agent.Exited
	own := fatal && (x.report.burntFuse || x.state.burntByVictim)
	s.lastCharge = &charge{
		epoch: s.world.Epoch, own: own, unsettled: (x.report.burntFuse || x.state.hung) && !own,
		logged: x.report.burntFuse && own, hung: x.state.hung, leftToOperator: x.leftToOperator,
	}
	if x.state.requested {
		if s.requests++; s.requests > 1 {
			s.Log(fmt.Sprintf("the program has asked for %d restarts in a row: pausing before the next", s.requests))
			return true
		}
	}
	// A hung job has already waited for its limit.
	return (own && s.recent.own > 0) || (s.lastCharge.unsettled && s.recent.unsettled > 1 && !x.state.hung)
}

// reviewLastEpoch logs why the previous epoch ended, and settles its charge. It returns false, and sets the exit code,
// if the supervisor gives up.
func (s *Supervisor) reviewLastEpoch() (goesOn bool) {
	var first agent.FirstError
	var blame agent.Blame
	if s.world.Epoch > 1 {
		first, blame = s.Group.FirstError(), s.Group.Blame()
	}
	if blame.Epoch == s.world.Epoch-1 && blame.Cause != "" && (blame.Unclear || first.Pod == "") {
		s.Log(fmt.Sprintf("the cause of the end of epoch %d: %s", blame.Epoch, blame.Cause))
	}
	if first.Pod != "" {
		s.Log(first.Describe(blame.Epoch == first.Epoch && blame.Unclear))
	}
	if first.GivenUp && s.GiveUpAfter > 0 {
		s.Log(fmt.Sprintf("the job has failed %d times with the same exit code at the same step: "+
			"ending with exit code %d; fix the cause, and start it again", s.GiveUpAfter, ExitGivenUp))
		s.leave()
		s.code = ExitGivenUp
		return false
	}
	hung := s.lastCharge != nil && s.lastCharge.hung
	s.settle(blame)
	switch {
	case s.counted.own > s.Restarts:
		s.Log(fmt.Sprintf("the command has failed after %d restarts: giving up", s.Restarts))
	case s.counted.unsettled-extraUnsettled > s.Restarts && hung:
		s.Log(fmt.Sprintf("the job has hung or failed %d times without ten minutes of work in between: giving up; "+
			"see the reports of the hangs above, or raise --restarts", s.counted.unsettled))
	case s.counted.unsettled-extraUnsettled > s.Restarts:
		s.Log(fmt.Sprintf("the job has failed %d times, and no pod is known to be the cause: giving up; "+
			"compare the logs of all ranks, and check the network between them", s.counted.unsettled))
	default:
		return true
	}
	s.code = cmp.Or(s.lastCode, ExitOwn)
	return false
}

func (s *Supervisor) settle(blame agent.Blame) {
	if s.lastCharge == nil {
		return
	}
	seen := *s.lastCharge
	final := seen
	s.lastCharge = nil
	if blame.Epoch == seen.epoch {
		final.own, final.unsettled = blame.Charged, blame.Unsettled && !blame.Charged
	}
	s.recent.add(final)
	// When the operator was away at the failure and is back now, it has learnt of the failure before this epoch.
	if seen.leftToOperator || s.leavesCountToOperator(s.firstRenewal.Advice) {
		if final.own && !seen.logged {
			s.Log(fmt.Sprintf("this pod's command caused the end of epoch %d: the operator counts the failure", seen.epoch))
		}
		return
	}
	s.counted.add(final)
	switch {
	case final.own && s.counted.own <= s.Restarts && !seen.logged:
		s.Log(fmt.Sprintf("this pod's command caused the end of epoch %d: restart %d of %d",
			seen.epoch, s.counted.own, s.Restarts))
	case seen.own && !final.own:
		s.Log(fmt.Sprintf("the end of epoch %d does not count against this pod's --restarts", seen.epoch))
	}
}
