package main

import (
	"fmt"
	"sync"
	"time"

	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/warm"
)

// command is the user's command line, which can be started in any epoch.
type command struct {
	*process.Host
	file        string
	words       []string
	environment []string
	conventions ranks.Conventions
	grace       time.Duration
	// checkWarm is nil without --warm.
	checkWarm func()
}

// keepWarm gives the command's Python programs successors, and returns the function that cleans up.
func (c *command) keepWarm() func() {
	folder, err := warm.Create(log)
	if err != nil {
		log(fmt.Sprintf("--warm has no effect, so the command starts as without it: %v", err))
		return func() {}
	}
	c.OnOrphanExit(folder.Exited)
	c.environment = folder.Environment(c.environment)
	c.checkWarm = sync.OnceFunc(func() {
		if !folder.IsUsed() {
			log("--warm has no effect, so the command starts as without it: " +
				"it runs no script or module with Python >= 3.9, or hides PYTHONPATH from it")
		}
	})
	return folder.Remove
}

func (c *command) Start(world ranks.World) (<-chan int, error) {
	return c.Host.Start(c.file, c.words, world.Environment(c.environment, c.conventions))
}

func (c *command) End() error {
	if c.checkWarm != nil {
		c.checkWarm()
	}
	return c.Host.End(c.grace)
}
