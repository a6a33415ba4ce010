package rendezvous

import (
	"context"
	"fmt"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/ranks"
)

// followTime is how long the other members get to finish after rank 0, if none of them runs a watched rank.
const followTime = 30 * time.Second

// AsideError means that the command shall replace this program. The agent knows.
type AsideError struct {
	// World is nil if the command gets no rank.
	World  *ranks.World
	reason string
}

func (e AsideError) Error() string {
	if w := e.World; w != nil {
		return fmt.Sprintf("stepping aside: the command runs once, as rank %d of %d, and Fusebox neither ends nor restarts it. %s",
			w.Rank, len(w.Hosts), e.reason)
	}
	return "stepping aside: the command runs as without the labels, and gets no rank and no restart. " + e.reason
}

// HandOverError means that this program shall exit, so that the workload's controller acts.
type HandOverError struct {
	Code   int
	reason string
}

func (e HandOverError) Error() string {
	return fmt.Sprintf("stepping aside: ending with exit code %d, so that the controller can act. %s", e.Code, e.reason)
}

// reportWaiting reports that the supervisor waits for an epoch. It returns an error if the advice ends that wait.
func (g *Group) reportWaiting(ctx context.Context) (agent.Answer, error) {
	answer, _ := g.Client.Report(ctx, g.state(agent.Waiting, g.lastEpoch))
	switch advice := answer.Advice; {
	case !g.ByLabel:
		answer.Advice = agent.Advice{}
	case advice.StepAside:
		aside := AsideError{reason: advice.Reason}
		if advice.Ranks != nil {
			world, err := ranks.WorldOf(*advice.Ranks)
			if err != nil {
				return answer, err
			}
			aside.World = &world
		}
		if _, err := g.Client.Report(ctx, g.state(agent.Aside, g.lastEpoch)); err == nil {
			return answer, aside
		}
	case advice.ExitCode != 0 && (advice.ExitEpoch == 0 || g.lastEpoch > 0 && g.lastEpoch <= advice.ExitEpoch):
		return answer, HandOverError{advice.ExitCode, advice.Reason}
	}
	return answer, nil
}

func (g *Group) adviceWhenDone(ctx context.Context, epoch int64) agent.Advice {
	if !g.ByLabel {
		return agent.Advice{}
	}
	// A report that is given up half way could reach the agent after the next one.
	answer, _ := g.Client.Report(context.WithoutCancel(ctx), g.state(agent.Paused, epoch))
	return answer.Advice
}

// endsAlone returns whether the controller or the workers may wait for the end of this pod, whose command is done.
func (g *Group) endsAlone(advice agent.Advice, sinceWork time.Duration) bool {
	switch {
	case advice.EndsAlone:
		g.Log("the controller acts on this pod's success: ending without the other members")
	case g.lastRank == 0 && !g.OwnWait && sinceWork >= followTime:
		g.Log("no watched rank works, so the other members may wait for rank 0 to go: ending without them; " +
			"to wait longer, add --wait to the annotation fusebox.dev/run-options")
	default:
		return false
	}
	return true
}
