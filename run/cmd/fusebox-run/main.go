// fusebox-run starts a command with its group, and ends and restarts it with its group.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"os"
	"runtime"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/diagnose"
	"fusebox.dev/run/internal/meeting"
	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/standalone"
	"fusebox.dev/run/internal/supervise"
)

// version is written by tools/generate, so that a plain go install has it too.
var version = "0.3.0"

// The command dies with the thread that started it: that must be the first, which ends with the process.
func init() { runtime.LockOSThread() }

func main() { os.Exit(run()) }

func run() int {
	o, err := options.Parse(os.Args[1:], os.Getenv, os.Stdout)
	switch {
	case errors.Is(err, flag.ErrHelp):
		return 0
	case err != nil:
		return failed(err)
	case o.Version:
		os.Stdout.WriteString("fusebox-run " + version + "\n")
		return 0
	case o.PreStop:
		return preStop(o)
	}
	file, err := process.Find(o.Command[0], os.Getenv("PATH"))
	if err != nil {
		return failed(err)
	}
	if o.Members.Hosts != nil {
		return runStandalone(o, file)
	}
	return runInPod(o, file)
}

func preStop(o options.Options) int {
	client, err := agent.At(o.Endpoint)
	if err == nil {
		err = client.Terminating(context.Background())
	}
	if err != nil {
		return failed(err)
	}
	return 0
}

func runInPod(o options.Options, file string) int {
	group, err := groupAt(o.Endpoint, o)
	if err == nil {
		err = group.Begin(context.Background())
	}
	var none meeting.NoAgentError
	if errors.As(err, &none) && o.AgentOptional {
		log(err.Error() + ": the command runs alone")
		return failed(process.Become(file, o.Command, ranks.Alone().Environment(os.Environ(), o.Dialects)))
	}
	if err != nil {
		return failed(err)
	}
	return superviseCommand(o, file, group, &group.Client, process.PassedOn())
}

func runStandalone(o options.Options, file string) int {
	o.Group = cmp.Or(o.Group, "job")
	signals := process.PassedOn()
	ctx, release := supervise.UntilTold(signals)
	job, err := standalone.Join(ctx, o.Members, o.Group, o.Wait, log)
	release()
	if err != nil {
		return failed(err)
	}
	// For a command that uses the agent's local API itself.
	os.Setenv("FUSEBOX_ENDPOINT", job.Endpoint())
	var code int
	if job.Group, err = groupAt(job.Endpoint(), o); err != nil {
		code = failed(err)
	} else {
		code = superviseCommand(o, file, job, &job.Client, signals)
	}
	ctx, release = supervise.UntilTold(signals)
	defer release()
	job.End(ctx, code)
	return code
}

func groupAt(endpoint string, o options.Options) (*meeting.Group, error) {
	client, err := agent.At(endpoint)
	return &meeting.Group{
		Client: client, Name: o.Group, Patience: o.Wait, ContactPatience: o.AgentWait, Quiet: 5 * time.Second, TakesJoiners: o.TakesJoiners, Log: log,
	}, err
}

// superviseCommand returns the exit code. client is the one that the group uses.
func superviseCommand(o options.Options, file string, group supervise.Group, client *agent.Client, signals <-chan os.Signal) int {
	host := process.NewHost()
	host.KeptErrorLines = o.ErrorLines
	client.OnHang = (&diagnose.Reporter{Client: *client, Host: host, OnHang: o.OnHang, Log: log}).Report
	toRun := &command{Host: host, file: file, words: o.Command, environment: os.Environ(), dialects: o.Dialects, grace: o.Grace}
	if o.Warm {
		defer toRun.keepWarm()()
	}
	supervisor := &supervise.Supervisor{
		Group:       group,
		Command:     toRun,
		Signals:     signals,
		Lifeline:    client.Hold(),
		Restarts:    o.Restarts,
		GiveUpAfter: o.GiveUpAfter,
		Log:         log,
	}
	if o.WaitForAll {
		supervisor.ExitBarrier = o.Wait
	}
	return supervisor.Run()
}

func failed(err error) int {
	log(err.Error())
	return supervise.ExitCode(err)
}

func log(line string) { os.Stderr.WriteString("fusebox-run: " + line + "\n") }
