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

// relative is a living process below another.
type relative struct {
	pid, group int
	proxy      bool
	ended      bool
}

// descendants are the living processes below that one, but not those in spared, nor what is below them.
//
// /proc is read file by file while processes start, end, and get another parent when theirs ends. Who is between two parents just then has one
// that is gone, and who started behind the reader's back is there the next time: only two quiet looks in a row say that nobody is left.
func descendants(of int, spared map[int]bool) []relative {
	quiet := 0
	for range 10 {
		living, whole := below(of, spared)
		if len(living) > 0 {
			return living
		}
		if quiet++; !whole {
			quiet = 0
		}
		if quiet == 2 {
			break
		}
	}
	return nil
}

// below looks once, and says whether everybody's parent was there.
func below(of int, spared map[int]bool) (living []relative, whole bool) {
	children := map[int][]relative{}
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
		stat, err := os.ReadFile("/proc/" + name + "/stat")
		if err != nil {
			continue
		}
		// "pid (name) state parent group ...": the name may hold anything.
		nameEnd := strings.LastIndexByte(string(stat), ')')
		fields := strings.Fields(string(stat[nameEnd+1:]))
		if len(fields) < 18 {
			continue
		}
		seen[pid] = true
		_, program, _ := strings.Cut(string(stat[:nameEnd]), "(")
		if spared[pid] || program == successorName {
			continue
		}
		parent, _ := strconv.Atoi(fields[1])
		group, _ := strconv.Atoi(fields[2])
		// A process whose first thread has ended looks like a zombie while the others go on.
		threads, _ := strconv.Atoi(fields[17])
		ended := (fields[0] == "Z" || fields[0] == "X") && threads <= 1
		children[parent] = append(children[parent], relative{pid, group, program == proxyName, ended})
	}
	whole = true
	for parent := range children {
		whole = whole && seen[parent]
	}
	all := children[of]
	for i := 0; i < len(all); i++ {
		all = append(all, children[all[i].pid]...)
		if !all[i].ended {
			living = append(living, all[i])
		}
	}
	return living, whole
}
