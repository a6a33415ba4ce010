// fusebox-run starts a command with its group, and ends and restarts it with its group.
package main

import (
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
	"fusebox.dev/run/internal/supervise"
)

// The command dies with the thread that started it: that must be the first, which ends with the process.
func init() { runtime.LockOSThread() }

func main() { os.Exit(run()) }

func run() int {
	o, err := options.Parse(os.Args[1:], os.Getenv, os.Stdout)
	if errors.Is(err, flag.ErrHelp) {
		return 0
	}
	if err != nil {
		return failed(err)
	}
	client, err := agent.At(o.Endpoint)
	if err != nil {
		return failed(err)
	}
	if o.PreStop {
		if err := client.Terminating(context.Background()); err != nil {
			return failed(err)
		}
		return 0
	}
	file, err := process.Find(o.Command[0], os.Getenv("PATH"))
	if err != nil {
		return failed(err)
	}
	group := &meeting.Group{
		Client: client, Name: o.Group, Patience: o.Wait, ContactPatience: 5 * time.Second, TakesJoiners: o.TakesJoiners, Log: log,
	}
	err = group.Begin(context.Background())
	var none meeting.NoAgentError
	if errors.As(err, &none) && o.AgentOptional {
		log(err.Error() + ": the command runs alone")
		return failed(process.Become(file, o.Command, ranks.Alone().Environment(os.Environ(), o.Dialects)))
	}
	if err != nil {
		return failed(err)
	}
	host := process.NewHost()
	host.KeptErrorLines = o.ErrorLines
	group.Client.OnHang = (&diagnose.Reporter{Client: client, Host: host, OnHang: o.OnHang, Log: log}).Report
	toRun := &command{Host: host, file: file, words: o.Command, environment: os.Environ(), dialects: o.Dialects, grace: o.Grace}
	if o.Warm {
		defer toRun.keepWarm()()
	}
	return (&supervise.Supervisor{
		Group:       group,
		Command:     toRun,
		Signals:     process.PassedOn(),
		Lifeline:    client.Hold(),
		Restarts:    o.Restarts,
		GiveUpAfter: o.GiveUpAfter,
		Log:         log,
	}).Run()
}

func failed(err error) int {
	log(err.Error())
	return supervise.ExitCode(err)
}

func log(line string) { os.Stderr.WriteString("fusebox-run: " + line + "\n") }
