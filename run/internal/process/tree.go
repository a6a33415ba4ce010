package process

import (
	"os"
	"strconv"
	"strings"
)

// The names that package warm gives to its processes.
const (
	// successorName is a successor that waits. It is no part of the command.
	successorName = "fusebox-warm"
	// proxyName stands in for a successor that has taken over, and forwards signals to it.
	proxyName = "fusebox-proxy"
)

// descendant is a process below this one in the process tree.
type descendant struct {
	identity
	parent, group int
	flags         int
	name          string
	ended         bool
	stopped       bool
}

// State returns whether the process lives, and whether a signal or a debugger has stopped it.
func State(pid int) (alive, stopped bool) {
	process, found := readProcess(pid)
	return found && !process.ended, process.stopped
}

// descendants returns the living descendants of root, except the preexisting ones and their descendants.
//
// A scan of /proc is not atomic. It can miss a process that starts during the scan, or whose parent ends during it. So
// the result is empty only after two consistent scans in a row have found no process.
func descendants(root int, preexisting map[int]bool) []descendant {
	emptyScans := 0
	for range 10 {
		living, consistent := scanDescendants(root, preexisting, readProcess)
		if len(living) > 0 {
			return living
		}
		if emptyScans++; !consistent {
			emptyScans = 0
		}
		if emptyScans == 2 {
			break
		}
	}
	return nil
}

// scanDescendants reads /proc once. consistent is whether the parent of every process was found too.
func scanDescendants(root int, preexisting map[int]bool, read func(int) (descendant, bool)) (living []descendant, consistent bool) {
	children := map[int][]descendant{}
	seen := map[int]bool{0: true}
	folder, err := os.Open("/proc")
	if err != nil {
		return nil, true
	}
	defer folder.Close()
	names, _ := folder.Readdirnames(-1)
	for _, name := range names {
		pid, err := strconv.Atoi(name)
		if err != nil {
			continue
		}
		process, found := read(pid)
		seen[pid] = found
		if found && !preexisting[pid] && process.name != successorName {
			children[process.parent] = append(children[process.parent], process)
		}
	}
	consistent = true
	for parent := range children {
		consistent = consistent && seen[parent]
	}
	all := children[root]
	for i := 0; i < len(all); i++ {
		all = append(all, children[all[i].pid]...)
		if !all[i].ended {
			living = append(living, all[i])
		}
	}
	return living, consistent
}

// readProcess reads /proc/PID/stat. Its format is "pid (name) state parent group ...", and the name may contain any
// character.
func readProcess(pid int) (process descendant, found bool) {
	stat, _ := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat")
	nameEnd := strings.LastIndexByte(string(stat), ')')
	fields := strings.Fields(string(stat[nameEnd+1:]))
	if len(fields) < 20 {
		return descendant{}, false
	}
	process.identity = identity{pid, fields[19]}
	_, process.name, _ = strings.Cut(string(stat[:nameEnd]), "(")
	process.parent, _ = strconv.Atoi(fields[1])
	process.group, _ = strconv.Atoi(fields[2])
	process.flags, _ = strconv.Atoi(fields[6])
	// A process whose first thread has ended looks like a zombie while the others go on.
	threads, _ := strconv.Atoi(fields[17])
	process.ended = (fields[0] == "Z" || fields[0] == "X") && threads <= 1
	process.stopped = fields[0] == "T" || fields[0] == "t"
	return process, true
}
