package agent

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"time"
)

// The states that a supervisor reports. The next epoch begins when all supervisors of a group are Waiting.
const (
	// Waiting means that no command runs, and the supervisor waits for an epoch.
	Waiting = "waiting"
	// Running means that a process of the command may run.
	Running = "running"
	// Paused means that no command runs, and the supervisor does not wait for an epoch yet.
	Paused = "paused"
	// Aside means that the supervisor replaces itself with its command. The agent refuses it without that advice.
	Aside = "aside"
)

// slowRequest is how much of a hard lease the way of a request to the agent may cost.
const slowRequest = time.Second

// SupervisorState is what a supervisor tells its agent.
type SupervisorState struct {
	Group string `json:"group"`
	State string `json:"state"`
	// Epoch is that of the latest command.
	Epoch             int64 `json:"epoch"`
	GraceMilliseconds int64 `json:"graceMilliseconds"`
	// FailureLimit is the number of failures at which the user's own options end the command; 0 for none.
	FailureLimit int `json:"failureLimit,omitempty"`
	// HardLeaseMilliseconds is the length of the hard lease that the command holds; 0 for none.
	HardLeaseMilliseconds int64 `json:"hardLeaseMilliseconds,omitempty"`
	// OnJoin is burn or continue. With burn, the end of any rank ends the epoch.
	OnJoin string `json:"onJoin,omitempty"`
	Options
}

// Answer is the agent's answer to a SupervisorState. For a command that runs, it renews the lease.
type Answer struct {
	// Intact is whether the epoch is intact, and the agent cannot have missed its burn.
	Intact bool `json:"intact"`
	// Over is whether the epoch has ended without an event, as after a dismissal or under fate None.
	Over bool `json:"over"`
	// TimeoutMilliseconds is the epoch's longest detection timeout. It is 0 if the command needs no lease, and negative
	// if the agent is not sure of the epoch and so renews nothing.
	TimeoutMilliseconds int64 `json:"timeoutMilliseconds"`
	// PeriodMilliseconds is the time until the next renewal.
	PeriodMilliseconds int64 `json:"periodMilliseconds"`
	// SilenceMilliseconds is how long the agent has heard too few of its peers.
	SilenceMilliseconds int64 `json:"silenceMilliseconds"`
	// HardLeaseMilliseconds is how long after the last confirmed contact the command must be killed; 0 for never.
	HardLeaseMilliseconds int64 `json:"hardLeaseMilliseconds"`
	// HardLeaseEndMilliseconds is the end of that time, unless an earlier answer named a later one. It counts from
	// RequestedAt, so an answer that is read late extends nothing.
	HardLeaseEndMilliseconds int64 `json:"hardLeaseEndMilliseconds"`
	// RequestedAt is when the request was sent. It is set only with a hard lease.
	RequestedAt time.Time `json:"-"`
	// Terminating is whether the kubelet has begun to end the pod.
	Terminating bool `json:"terminating"`
	// SupervisorAddress is where to listen while the command runs. It is empty if the group does not wait for a lost agent.
	SupervisorAddress string `json:"supervisorAddress"`
	// WaitingFor names the pods that the next epoch waits for, and why.
	WaitingFor string `json:"waitingFor"`
	// ExemptFromWait is whether that wait does not count against --wait.
	ExemptFromWait bool `json:"exemptFromWait"`
	// CannotBegin is whether so many members have finished that no epoch can have minMembers.
	CannotBegin bool `json:"cannotBegin"`
	// WhyDetached says why the agent is not attached to the operator. It is empty if it is, or has no operator.
	WhyDetached string `json:"whyDetached"`
	Advice      Advice `json:"advice"`
}

// Advice is what the workload means for a command that a label wraps. The zero value changes nothing.
type Advice struct {
	// StepAside is whether the command runs as without the labels.
	StepAside bool `json:"stepAside"`
	// Ranks is not nil if that command gets the variables of an epoch with these members.
	Ranks *Group `json:"ranks"`
	// ExitCode is not 0 if a supervisor that waits shall exit. With an ExitEpoch, that holds only if its last command ran
	// in that epoch or before it.
	ExitCode  int   `json:"exitCode"`
	ExitEpoch int64 `json:"exitEpoch"`
	// Reason explains either of them, or the wait, in whole sentences.
	Reason string `json:"reason"`
	// EndsAlone is whether the controller acts on this pod's success while other members still run.
	EndsAlone bool `json:"endsAlone"`
	// NoRankWorks is whether this member is done, and no other runs a watched rank.
	NoRankWorks bool `json:"noRankWorks"`
	// MayShrink is whether an epoch may have fewer pods than the workload.
	MayShrink bool `json:"mayShrink"`
	// FailWithRank is whether the group's profile sets --fail-with-rank.
	FailWithRank bool `json:"failWithRank"`
	// Serves is whether the group decides about its pods' readiness, so that the command answers requests.
	Serves bool `json:"serves"`
	// OperatorCounts is whether the operator counts the job's failures, and ends a job that keeps failing. The agent
	// leaves it out while it has no operator, and under fate None.
	OperatorCounts bool `json:"operatorCounts"`
}

// Report tells the agent the supervisor's state, and returns its first answer.
func (c Client) Report(ctx context.Context, state SupervisorState) (first Answer, err error) {
	err = c.readAnswers(ctx, state, func(answer Answer) bool {
		first = answer
		return false
	})
	return first, err
}

// HoldLease reports that the command runs, and passes on each renewal until the context ends. It tells an agent that
// has restarted again. A new request also acknowledges a hard lease, or replaces a slow one.
func (c Client) HoldLease(ctx context.Context, state SupervisorState, renewed func(Answer)) {
	for pause := reconnectBackoff(); ; {
		first, repeat := true, false
		err := c.readAnswers(ctx, state, func(answer Answer) bool {
			pause.Reset()
			renewed(answer)
			slow := first && answer.HardLeaseMilliseconds > 0 && time.Since(answer.RequestedAt) > slowRequest
			first, repeat = false, slow || answer.HardLeaseMilliseconds != state.HardLeaseMilliseconds
			state.HardLeaseMilliseconds = answer.HardLeaseMilliseconds
			return !repeat
		})
		if !repeat && (err == nil || !pause.Wait(ctx)) {
			return
		}
	}
}

// readAnswers returns nil when next returns false.
func (c Client) readAnswers(ctx context.Context, state SupervisorState, next func(Answer) bool) error {
	body, err := json.Marshal(state)
	if err != nil {
		return err
	}
	requestedAt := time.Now()
	resp, err := c.send(ctx, "POST", "/v1/supervisor", string(body), c.timeout)
	if err != nil {
		return err
	}
	defer resp.close()
	if resp.status != 200 {
		return fmt.Errorf("the agent answers the supervisor's report with status %d", resp.status)
	}
	lines := bufio.NewScanner(resp.body)
	lines.Buffer(nil, maxBodyBytes)
	for lines.Scan() {
		var answer Answer
		if err := json.Unmarshal(lines.Bytes(), &answer); err != nil {
			return err
		}
		if answer.HardLeaseMilliseconds > 0 {
			answer.RequestedAt = requestedAt
		}
		// From here on, the lease is the deadline.
		resp.conn.SetDeadline(time.Time{})
		if !next(answer) {
			return nil
		}
	}
	return fmt.Errorf("the agent has closed the connection: %v", lines.Err())
}
