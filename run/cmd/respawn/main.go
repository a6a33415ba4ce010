// Command respawn is the agent's parent, and the first process of its container. It starts an agent again that has
// died, because a LeaderWorkerSet or a Job would count a restart of the container against the workload.
//
// usage: respawn PROGRAM [ARGUMENT...]
package main

import (
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"fusebox.dev/run/internal/bounded"
)

// logQueue keeps a full pipe from delaying a signal or a start.
var logQueue = bounded.NewQueue()

func log(format string, values ...any) {
	logQueue.Do(func() { fmt.Fprintf(os.Stderr, "fusebox-agent: "+format+"\n", values...) })
}

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: respawn PROGRAM [ARGUMENT...]")
		os.Exit(exitUsage)
	}
	p := parent{stops: make(chan os.Signal, 1), dumps: make(chan os.Signal, 1), exits: make(chan os.Signal, 1)}
	signal.Notify(p.stops, syscall.SIGTERM, syscall.SIGINT, syscall.SIGHUP)
	signal.Notify(p.dumps, syscall.SIGQUIT)
	signal.Notify(p.exits, syscall.SIGCHLD)
	os.Exit(p.run(os.Args[1:]))
}

// parent has a channel for each kind of signal, so that many of one kind cannot push out another.
type parent struct {
	// stops has the signals on which the JVM shuts down, and dumps the one on which it prints its threads.
	stops, dumps, exits chan os.Signal
	stopping            bool
}

// run returns the container's exit code.
func (p *parent) run(command []string) int {
	history := newHistory()
	input := agentInput(command[1:], os.Getenv("FUSEBOX_POD_IP"), healthPort)
	for {
		began := time.Now()
		pid, err := syscall.ForkExec(command[0], command, &syscall.ProcAttr{
			Env:   os.Environ(),
			Files: []uintptr{input, 1, 2},
			// In a pod with shareProcessNamespace, the agent would otherwise outlive its container, and keep its ports.
			Sys: &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL},
		})
		if err != nil {
			log("cannot run %s: %v", command[0], err)
			return exitFailed
		}
		code := p.await(pid)
		if p.stopping || isDeliberate(code) {
			return code
		}
		ran := time.Since(began)
		delay, again := history.afterDeath(ran)
		if !again {
			log("the agent has died within %v of its start %d times in a row, now with exit code %d; its container "+
				"ends, and the kubelet takes over; look for the cause above, and check the memory limit",
				shortRun, maxShortRuns, code)
			return code
		}
		log("the agent has died with exit code %d after %v; it starts again in %v, inside its container",
			code, ran.Round(time.Second), delay.Round(time.Millisecond))
		select {
		case <-p.stops:
			return exitTerminated
		case <-time.After(delay):
		}
	}
}

// await forwards signals until the agent has ended, and returns its exit code.
func (p *parent) await(agent int) int {
	for {
		select {
		case stop := <-p.stops:
			p.stopping = true
			syscall.Kill(agent, stop.(syscall.Signal))
		case <-p.dumps:
			syscall.Kill(agent, syscall.SIGQUIT)
		case <-p.exits:
			if code, ended := reap(agent); ended {
				return code
			}
		}
	}
}

// reap collects all children that have ended, because a container's first process inherits the sensor of a dead agent.
// If a signal has killed the agent, its code is 128 plus that signal, as in a container's status.
func reap(agent int) (code int, ended bool) {
	for {
		var status syscall.WaitStatus
		switch pid, _ := syscall.Wait4(-1, &status, syscall.WNOHANG, nil); {
		case pid <= 0:
			return code, ended
		case pid == agent && status.Signaled():
			code, ended = 128+int(status.Signal()), true
		case pid == agent:
			code, ended = status.ExitStatus(), true
		}
	}
}
