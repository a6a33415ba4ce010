package main

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"fusebox.dev/run/internal/bounded"
	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/rankwatch"
	"fusebox.dev/run/internal/vitals"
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
	// disk makes the calls on files that could otherwise delay a signal.
	disk *bounded.Queue
	// storage makes those on the files that the command writes, which may be on other storage.
	storage *bounded.Queue
	// warm and checkWarm are nil without --warm.
	warm      *warm.Folder
	checkWarm func()
	// probes is nil unless an option needs them.
	probes *rankwatch.Probes
	// scope is the options' choice of ranks. anyRank is whether all count in the latest start, also by advice.
	scope   options.RankScope
	anyRank atomic.Bool
	// ranks and memory are those of the latest start.
	ranks  *rankwatch.Run
	memory process.Memory
	// agentPorts holds the []int of the latest start.
	agentPorts atomic.Value
}

// watchRanks gives the command's ranks a probe.
func (c *command) watchRanks(forHangs bool) {
	counts := func(pid int) bool {
		return c.anyRank.Load() || c.scope == options.DirectRank && c.FailsWith(pid)
	}
	probes, err := rankwatch.Listen(forHangs, counts, log)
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
	c.OnOrphanExit(func(pid int, status syscall.WaitStatus) { c.disk.Do(func() { folder.Exited(pid, status) }) })
	c.HasProxy = func(pid int) bool { return bounded.Ask(c.disk, false, func() bool { return folder.HasProxy(pid) }) }
	c.checkWarm = sync.OnceFunc(func() {
		if !bounded.Ask(c.disk, true, folder.IsUsed) {
			log("--warm has no effect, so the command starts as without it: " +
				"it runs no script or module with Python >= 3.9, or hides PYTHONPATH from it")
		}
	})
}

// variables returns the environment for a start. The folder of --warm is added last, so that the probe is loaded
// before a successor is forked.
func (c *command) variables(world ranks.World) []string {
	given := c.environment
	if c.warm != nil {
		given = c.warm.Environment(given)
	}
	return world.Environment(given, c.conventions)
}

// close removes the folders of --warm and --watch-ranks. It may be called twice.
func (c *command) close() {
	if c.warm != nil {
		c.disk.Do(c.warm.Remove)
	}
	if c.probes != nil {
		c.disk.Do(c.probes.Close)
	}
	c.disk.Flush(flushTimeout)
}

func (c *command) Start(world ranks.World) (<-chan int, error) {
	c.logReplacements(world)
	c.agentPorts.Store(world.AgentPorts)
	advised := c.scope == options.DirectRank && world.FailWithRank
	c.anyRank.Store(advised || c.scope == options.AnyRank)
	if advised && c.probes == nil {
		c.watchRanks(false)
	}
	if c.warm != nil {
		c.disk.Do(c.warm.BeginRun)
	}
	c.memory = process.ReadMemory("")
	if c.probes != nil {
		c.ranks = c.probes.BeginRun()
		defer func() { c.ranks.Command.Store(int32(c.First())) }()
	}
	return c.Host.Start(c.file, c.words, c.variables(world))
}

func (c *command) Ranks() *rankwatch.Run { return c.ranks }

// RunsLauncher reads the memory of the first process, which blocks while that process waits for a stuck disk.
func (c *command) RunsLauncher() bool { return bounded.Ask(c.disk, false, c.Host.RunsLauncher) }

func (c *command) LogStacks() {
	if c.probes != nil {
		for _, entry := range c.probes.Stacks() {
			log(entry)
		}
	}
}

func (c *command) vitals() *vitals.Reader {
	census := &process.Census{Host: c.Host}
	return &vitals.Reader{Processes: census.Processes, AgentPorts: func() []int {
		ports, _ := c.agentPorts.Load().([]int)
		return ports
	}}
}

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
		c.disk.Do(c.warm.EndRun)
	}
	c.Host.Terminate()
}

// DrainOutput is called after each run of the command.
func (c *command) DrainOutput() {
	c.Host.DrainOutput()
	if c.warm != nil {
		c.disk.Do(c.warm.EndRun)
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
