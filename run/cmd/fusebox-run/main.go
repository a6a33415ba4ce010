// fusebox-run starts a command with its group, and ends and restarts it with its group.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/bounded"
	"fusebox.dev/run/internal/diagnose"
	"fusebox.dev/run/internal/install"
	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/rendezvous"
	"fusebox.dev/run/internal/standalone"
	"fusebox.dev/run/internal/supervise"
)

// version is written by tools/generate, so that a plain go install has it too.
var version = "0.7.0"

// The command is killed when the thread that started it ends. Only the main thread lives as long as the process.
func init() { runtime.LockOSThread() }

// gcPercent also scales the smallest heap that Go collects. With the default, a supervisor keeps 4 MB of garbage.
const gcPercent = 25

func main() {
	debug.SetGCPercent(gcPercent)
	// With more processors, each event wakes a spare thread, and each processor keeps memory of its own.
	runtime.GOMAXPROCS(1)
	code := run()
	logQueue.Flush(flushTimeout)
	os.Exit(code)
}

func run() int {
	o, err := options.Parse(os.Args[1:], os.Getenv, os.Stdout)
	switch {
	case errors.Is(err, flag.ErrHelp):
		return 0
	case err != nil:
		return logFailure(err)
	case o.Version:
		os.Stdout.WriteString("fusebox-run " + version + "\n")
		return 0
	case o.PreStop:
		return preStop(o)
	}
	if _, byLabel := os.LookupEnv(options.LabelVariable); byLabel {
		o = options.ByLabel(o, os.Args[1:], os.Getenv, log)
		os.Unsetenv(options.LabelVariable)
		os.Unsetenv(options.ProfileVariable)
	}
	file, err := process.Find(o.Command[0], os.Getenv("PATH"))
	if err != nil && o.CommandFollowsMembers {
		err = fmt.Errorf("%w; if that is a host, put the list after --members in quotes", err)
	}
	if err != nil {
		return logFailure(err)
	}
	if o.Members.Hosts != nil {
		return runStandalone(o, file)
	}
	if install.IsBeforeAgent() {
		return runBeforeAgent(o, file)
	}
	return runInPod(o, file)
}

func preStop(o options.Options) int {
	client, err := agent.NewClient(o.Endpoint)
	if err == nil {
		err = client.Terminating(context.Background())
	}
	if err != nil {
		return logFailure(err)
	}
	return 0
}

func runInPod(o options.Options, file string) int {
	signals := process.ForwardedSignals()
	group, err := findGroup(o, signals)
	if aside := (rendezvous.AsideError{}); errors.As(err, &aside) {
		log(err.Error())
		return becomeMember(o, file, aside.World)
	}
	var noAgent rendezvous.NoAgentError
	if errors.As(err, &noAgent) && o.AgentOptional {
		log(err.Error() + ": the command runs alone")
		return becomeMember(o, file, new(ranks.Alone()))
	}
	if err != nil {
		return logFailure(err)
	}
	return superviseCommand(o, newCommand(o, file), group, group, signals)
}

// becomeMember replaces this program with the command, which gets the world's variables unless that is nil.
func becomeMember(o options.Options, file string, world *ranks.World) int {
	if world == nil {
		return become(file, o.Command, os.Environ())
	}
	for _, line := range world.Replacements(os.Environ(), o.Conventions) {
		log(line)
	}
	return become(file, o.Command, world.Environment(os.Environ(), o.Conventions))
}

// findGroup waits for the pod's group, or for a signal that asks for the end. Without a handler, process 1 of a
// container would answer that signal with exit code 2, which a workload may take for a fatal error of its program.
func findGroup(o options.Options, signals <-chan os.Signal) (*rendezvous.Group, error) {
	group, err := groupAt(o.Endpoint, o)
	if err != nil {
		return nil, err
	}
	ctx, release := supervise.SignalContext(signals)
	err = group.Begin(ctx)
	release()
	if cause := context.Cause(ctx); !errors.Is(cause, context.Canceled) {
		err = cause
	}
	return group, err
}

func runStandalone(o options.Options, file string) int {
	o.Group = cmp.Or(o.Group, "job")
	signals := process.ForwardedSignals()
	ctx, release := supervise.SignalContext(signals)
	job, err := standalone.Join(ctx, o.Members, o.Group, o.Wait, log)
	release()
	if err != nil {
		return logFailure(err)
	}
	// For a command that uses the agent's local API itself.
	os.Setenv("FUSEBOX_ENDPOINT", job.Endpoint())
	var code int
	if job.Group, err = groupAt(job.Endpoint(), o); err != nil {
		code = logFailure(err)
	} else {
		code = superviseCommand(o, newCommand(o, file), job, job.Group, signals)
	}
	ctx, release = supervise.SignalContext(signals)
	defer release()
	job.End(ctx, code)
	return code
}

func groupAt(endpoint string, o options.Options) (*rendezvous.Group, error) {
	client, err := agent.NewClient(endpoint)
	client.CopiesText, client.Log = o.ErrorLines > 0, log
	return &rendezvous.Group{
		Client: client, Name: o.Group, Timeout: o.Wait, AgentTimeout: o.AgentWait, LogDelay: 5 * time.Second,
		Grace: o.LongestGrace(), ContinueOnJoin: o.ContinueOnJoin, BurnOnDeparture: o.SaveWithin > 0, Log: log,
		ByLabel: o.ByLabel, FailureLimit: o.FailureLimit, OwnWait: o.OwnWait,
		Options: agent.Options{
			WatchRanks: o.WatchRanks, SaveWithinMilliseconds: o.SaveWithin.Milliseconds(), Restarts: o.Restarts > 0,
			Ignored: agent.JoinIgnored(o.Ignored), FenceBoundMilliseconds: o.FenceBound.Milliseconds(), NeedsRank: o.NeedsRank,
		},
	}, err
}

// newCommand returns the command, which the caller must close.
func newCommand(o options.Options, file string) *command {
	host := process.NewHost()
	host.KeptErrorLines, host.TerminateAll = cmp.Or(o.ErrorLines, options.DefaultErrorLines), o.SigtermAll
	cmd := &command{
		Host: host, disk: bounded.NewQueue(), file: file, words: o.Command, conventions: o.Conventions, scope: o.FailWithRank,
		storage: bounded.NewQueue(), environment: withTorchrunGrace(os.Environ(), o.LongestGrace()),
	}
	if o.WatchRanks || o.FailWithRank == options.AnyRank || o.FailWithRank == options.DirectRank && process.IsPython(o.Command) {
		cmd.watchRanks(o.WatchRanks)
	}
	if o.Warm {
		cmd.keepWarm(o.WarmImports)
	}
	return cmd
}

// superviseCommand closes the command, and returns the exit code. local is the part of the group that talks to the
// agent.
func superviseCommand(
	o options.Options, cmd *command, group supervise.Group, local *rendezvous.Group, signals <-chan os.Signal,
) int {
	defer cmd.close()
	reporter := &diagnose.Reporter{Client: local.Client, Host: cmd.Host, OnHang: o.OnHang, Log: log}
	local.Client.OnHang = reporter.Report
	if cmd.probes != nil && o.WatchRanks {
		reporter.WaitsForRanks = cmd.probes.Waits
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		go cmd.probes.Forward(ctx, o.Server, cmd.vitals().Read, local.Client.ReportRanks)
	}
	supervisor := &supervise.Supervisor{
		Group:           group,
		Command:         cmd,
		Signals:         signals,
		Lifeline:        local.Lifeline(),
		Grace:           o.Grace,
		SaveWithin:      o.SaveWithin,
		Wait:            o.Wait,
		WaitForAll:      o.WaitForAll,
		Restarts:        o.Restarts,
		DefaultRestarts: o.DefaultRestarts,
		GiveUpAfter:     o.GiveUpAfter,
		LabelledJob:     o.ByLabel && !o.Server,
		Log:             log,
	}
	if o.Server {
		supervisor.HookRuns, supervisor.Server = process.HookRuns, cmd
	}
	code := supervisor.Run()
	if supervisor.Aside != nil {
		cmd.close()
		return becomeMember(o, cmd.file, supervisor.Aside.World)
	}
	return code
}
