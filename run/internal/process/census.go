package process

import (
	"os"
	"time"
)

// strangerTime is how long a pid is trusted to stay with its process between two lists.
const strangerTime = 10 * time.Second

// Census lists the command's processes again and again. On a host, most processes are strangers to the command, and can
// never become part of it, so it reads those only once. It is not safe for concurrent use.
type Census struct {
	Host *Host

	strangers map[int]bool
	listedAt  time.Time
}

// Processes returns the pids, parents first. It can miss a process that starts meanwhile.
func (c *Census) Processes() (pids []int) {
	if time.Since(c.listedAt) > strangerTime {
		c.strangers = nil
	}
	c.Host.mutex.Lock()
	defer c.Host.mutex.Unlock()
	root, strangers := os.Getpid(), map[int]bool{0: true}
	living, _ := scanDescendants(root, c.Host.preexisting, func(pid int) (process descendant, found bool) {
		if !c.strangers[pid] {
			process, found = readProcess(pid)
		}
		strangers[pid] = c.strangers[pid] || found && pid != root && (strangers[process.parent] || c.strangers[process.parent])
		return process, found
	})
	c.strangers, c.listedAt = strangers, time.Now()
	for _, each := range living {
		pids = append(pids, each.pid)
	}
	return pids
}
