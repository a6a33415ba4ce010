package main

import (
	"errors"
	"fmt"

	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/rendezvous"
)

// runBeforeAgent is runInPod for a container that starts at the same time as its agent. The pod is known to have an
// agent, so --agent-wait and --agent-optional do not apply.
func runBeforeAgent(o options.Options, file string) int {
	o.AgentWait = max(o.AgentWait, o.Wait)
	cmd := newCommand(o, file)
	defer cmd.close()
	if cmd.warm != nil {
		environment := cmd.variables(ranks.Alone())
		if err := cmd.warm.StartEarly(cmd.Host, file, o.Command, environment); err != nil {
			log(fmt.Sprintf("--warm imports nothing while the agent starts: %v", err))
		}
	}
	signals := process.ForwardedSignals()
	group, err := findGroup(o, signals)
	if aside := (rendezvous.AsideError{}); errors.As(err, &aside) {
		log(err.Error())
		cmd.close()
		return becomeMember(o, file, aside.World)
	}
	if noAgent := (rendezvous.NoAgentError{}); errors.As(err, &noAgent) {
		err = fmt.Errorf("this pod's agent has not answered within --wait (%w), so the command does not start: "+
			"see the log of the container fusebox-agent", noAgent.Unwrap())
	}
	if err != nil {
		return logFailure(err)
	}
	return superviseCommand(o, cmd, group, group, signals)
}
