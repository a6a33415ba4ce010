package main

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/rankwatch"
	"fusebox.dev/run/internal/warm"
)

// command is the user's command line, which can be started in any epoch.
type command struct {
	*process.Host
	file        string
	words       []string
	environment []string
	conventions ranks.Conventions
	// replacements are the log lines about replaced variables that applied to the latest start.
	replacements []string
	// warm and checkWarm are nil without --warm.
	warm      *warm.Folder
	checkWarm func()
	// probes is nil unless an option needs them.
	probes *rankwatch.Probes
	// ranks and memory are those of the latest start.
	ranks  *rankwatch.Run
	memory process.Memory
}

// watchRanks gives the command's ranks a probe.
func (c *command) watchRanks(o options.Options) {
	counts := func(pid int) bool {
		return o.FailWithRank == options.AnyRank || o.FailWithRank == options.DirectRank && c.FailsWith(pid)
	}
	probes, err := rankwatch.Listen(o.WatchRanks, counts, log)
	if err != nil {
		log(fmt.Sprintf("--watch-ranks and --fail-with-rank have no effect, so the command starts without a probe: %v", err))
		return
	}
	c.probes, c.environment = probes, probes.Environment(c.environment)
}

// keepWarm gives the command's Python programs successors.
func (c *command) keepWarm(moreLibraries []string) {
	folder, err := warm.Create(moreLibraries, log)
	if err != nil {
		log(fmt.Sprintf("--warm has no effect, so the command starts as without it: %v", err))
		return
	}
	c.warm = folder
	c.OnOrphanExit(folder.Exited)
	c.HasProxy = folder.HasProxy
	c.environment = folder.Environment(c.environment)
	c.checkWarm = sync.OnceFunc(func() {
		if !folder.IsUsed() {
			log("--warm has no effect, so the command starts as without it: " +
				"it runs no script or module with Python >= 3.9, or hides PYTHONPATH from it")
		}
	})
}

// close removes the folders of --warm and --watch-ranks. It may be called twice.
func (c *command) close() {
	if c.warm != nil {
		c.warm.Remove()
	}
	if c.probes != nil {
		c.probes.Close()
	}
}

func (c *command) Start(world ranks.World) (<-chan int, error) {
	c.logReplacements(world)
	if c.warm != nil {
		c.warm.BeginRun()
	}
	c.memory = process.ReadMemory("")
	if c.probes != nil {
		c.ranks = c.probes.BeginRun()
		defer func() { c.ranks.Command.Store(int32(c.First())) }()
	}
	return c.Host.Start(c.file, c.words, world.Environment(c.environment, c.conventions))
}

func (c *command) Ranks() *rankwatch.Run { return c.ranks }

func (c *command) OutOfMemory() string { return process.ReadMemory("").KilledSince(c.memory) }

// logReplacements logs the given ranks and ports that the command does not get, unless its last start had the same.
func (c *command) logReplacements(world ranks.World) {
	lines := world.Replacements(c.environment, c.conventions)
	for _, line := range lines {
		if !slices.Contains(c.replacements, line) {
			log(line)
		}
	}
	c.replacements = lines
}

// Terminate is called until the command has ended.
func (c *command) Terminate() {
	if c.warm != nil {
		c.warm.EndRun()
	}
	c.Host.Terminate()
}

// DrainOutput is called after each run of the command.
func (c *command) DrainOutput() {
	c.Host.DrainOutput()
	if c.warm != nil {
		c.warm.EndRun()
		c.checkWarm()
	}
}

// withTorchrunGrace lets torchrun wait for its workers as long as fusebox-run waits for torchrun. It never shortens
// torchrun's own timeout, which also applies when the kubelet ends the pod.
func withTorchrunGrace(environment []string, grace time.Duration) []string {
	const name, torchrunDefault = "TORCH_ELASTIC_SHUTDOWN_TIMEOUT=", 30 * time.Second
	if slices.ContainsFunc(environment, func(variable string) bool { return strings.HasPrefix(variable, name) }) {
		return environment
	}
	seconds := math.Ceil(max(grace, torchrunDefault).Seconds())
	return append(environment, fmt.Sprintf("%s%.0f", name, seconds))
}
