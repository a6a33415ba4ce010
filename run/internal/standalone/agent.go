package standalone

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"fusebox.dev/run/internal/process"
)

const (
	// agentStopTimeout is longer than the agent takes to deliver its leave.
	agentStopTimeout = 5 * time.Second
	// ignoreSignals starts a program that outlives the signals which a scheduler sends to every process of a job.
	ignoreSignals = `trap '' HUP INT QUIT TERM USR1 USR2 ALRM XCPU; exec "$0" "$@"`
)

// patientTimeouts are those that the operator gives a job under fusebox-run. Its BuiltInProfileTest checks them.
var patientTimeouts = map[string]int{
	"suspicionTimeoutMilliseconds":    10000,
	"unresponsiveTimeoutMilliseconds": 60000,
	"refusedTimeoutMilliseconds":      0,
}

// localAgent is the agent of this host, and the roster file that it reads.
type localAgent struct {
	hosts         hosts
	group, folder string
	endpoint      string
	process       *os.Process
	// input is the agent's standard input. The agent ends when it closes.
	input *os.File
	ended chan struct{}
}

// findAgent returns the agent's program. The name is a command, a path, or the folder of an unpacked agent.
func findAgent(name string) (string, error) {
	if info, err := os.Stat(name); err == nil && info.IsDir() && strings.Contains(name, "/") {
		name = filepath.Join(name, "bin/fusebox-agent")
	}
	program, err := process.Find(name, os.Getenv("PATH"))
	if err != nil {
		return "", fmt.Errorf(
			"--members needs the agent (%v): put fusebox-agent on the PATH, or its path into FUSEBOX_AGENT", err)
	}
	return program, nil
}

func memberID(host int) string { return fmt.Sprint("member-", host) }

func (a *localAgent) rosterPath() string { return filepath.Join(a.folder, "roster.json") }

// writeRoster begins the epoch. Names begin with the index in the list, because ranks follow the names.
func (a *localAgent) writeRoster(state jobState) error {
	var members []map[string]string
	for host, name := range a.hosts.names {
		members = append(members, map[string]string{
			"id":      memberID(host),
			"name":    fmt.Sprintf("member %d (%s)", host, name),
			"node":    a.hosts.addresses[host].String(),
			"address": netip.AddrPortFrom(a.hosts.addresses[host], a.hosts.port).String(),
		})
	}
	text, err := json.Marshal(map[string]any{
		"group": a.group, "epoch": state.Epoch, "detection": patientTimeouts, "members": members,
	})
	if err != nil {
		return err
	}
	next := a.rosterPath() + ".next"
	if err := os.WriteFile(next, text, 0o600); err != nil {
		return err
	}
	return os.Rename(next, a.rosterPath())
}

// start returns when the agent listens. The agent dies with the calling thread. Its warnings go to log, and its end to
// lost.
func (a *localAgent) start(ctx context.Context, program string, log func(string), lost func(error)) error {
	output, pipe, err := os.Pipe()
	if err != nil {
		return err
	}
	input, held, err := os.Pipe()
	if err != nil {
		return err
	}
	defer input.Close()
	a.input = held
	a.process, err = os.StartProcess("/bin/sh", []string{
		"sh", "-c", ignoreSignals, program, "--roster", a.rosterPath(), "--self", memberID(a.hosts.self), "--insecure",
		"--local-port", "0", "--print-endpoint",
		// With 0, the agent opens no health port.
		"--health-port", "0",
	}, &os.ProcAttr{
		Env:   append(os.Environ(), "FUSEBOX_STOP_AT_END_OF_INPUT=1"),
		Files: []*os.File{input, pipe, pipe},
		Sys:   &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL},
	})
	pipe.Close()
	if err != nil {
		return fmt.Errorf("the agent cannot be started: %w", err)
	}
	a.ended = make(chan struct{})
	endpoint := make(chan string, 1)
	go func() {
		defer close(a.ended)
		last := "it printed no error"
		for lines := bufio.NewScanner(output); lines.Scan(); {
			switch line := lines.Text(); {
			case strings.HasPrefix(line, "http://") && len(endpoint) == 0:
				endpoint <- line
			case strings.Contains(line, " fuse burnt: "):
				// The supervisor logs it.
			case strings.Contains(line, " WARNING "), strings.Contains(line, " SEVERE "):
				log("agent: " + line)
			case !strings.Contains(line, " INFO "):
				last = line
			}
		}
		lost(fmt.Errorf("the agent of this host has ended, so the job ends: %s", last))
	}()
	select {
	case a.endpoint = <-endpoint:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// stop ends the agent, if it runs, and deletes the roster.
func (a *localAgent) stop() {
	defer os.RemoveAll(a.folder)
	if a.process == nil {
		return
	}
	a.input.Close()
	select {
	case <-a.ended:
	case <-time.After(agentStopTimeout):
		a.process.Kill()
	}
}
