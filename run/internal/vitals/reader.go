package vitals

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// tick is the unit of the times in /proc/PID/stat.
const tick = 10 * time.Millisecond

// Rank is what a probe says about its process.
type Rank struct {
	Role Role
	// ProbeThread does no work for the program.
	ProbeThread int
	// AwaitsThread is whether the main thread waits for the result of another thread, as it does for a pool of processes.
	AwaitsThread bool
}

// Store is a key-value store of PyTorch. All ranks poll it in a hang too, so neither its traffic nor its threads show life.
type Store struct {
	Port int
	// Threads serve it in the process PID. There are none if another pod serves it.
	PID     int
	Threads []int
}

// Reader takes snapshots from /proc. It is not safe for concurrent use.
type Reader struct {
	// Processes returns the command's pids, parents first.
	Processes func() []int
	// AgentPorts returns the ports at which the group's agents listen.
	AgentPorts func() []int

	network network
	buffer  [8 << 10]byte
	missing string
}

// Read takes the ranks by pid. The states of threads double the cost, so they are read only on request.
func (r *Reader) Read(ranks map[int]Rank, stores []Store, withStates bool) Snapshot {
	r.missing = ""
	found := Snapshot{At: time.Now(), Processes: map[int]Process{}}
	ports, storeThreads := slices.Clone(r.AgentPorts()), map[int][]int{}
	for _, store := range stores {
		if ports = append(ports, store.Port); len(store.Threads) > 0 {
			storeThreads[store.PID] = store.Threads
		}
	}
	pids := r.Processes()
	for _, pid := range pids {
		folder := procFolder(pid)
		stat := afterName(r.text(folder + "/stat"))
		if len(stat) < 15 {
			continue
		}
		rank, isRank := ranks[pid]
		if len(ranks) == 0 {
			rank.Role = Helper
		} else if !isRank {
			rank.Role = min(found.Processes[int(number(stat[1]))].Role, Helper)
		}
		found.Processes[pid] = r.process(folder, stat, rank, storeThreads[pid], withStates)
	}
	r.markAwaited(found.Processes, pids, ranks, ports)
	for pid := range ranks {
		if _, isListed := found.Processes[pid]; !isListed {
			r.missing = "the process of a rank"
		}
	}
	var known bool
	if found.NetworkBytes, known = r.network.bytes(ports); !known {
		r.missing = devicesFile
	}
	if found.Missing = r.missing; len(found.Processes) == 0 {
		found.Missing = "the command's processes"
	}
	return found
}

func (r *Reader) process(folder string, stat []string, rank Rank, storeThreads []int, withStates bool) Process {
	io := r.text(folder + "/io")
	if io == "" {
		r.missing = "/proc/PID/io"
	}
	found := Process{Role: rank.Role, Bytes: movedBytes(io), ChildFaults: number(stat[8]), parent: int(number(stat[1]))}
	for _, id := range storeThreads {
		found.Bytes -= movedBytes(r.text(folder + "/task/" + strconv.Itoa(id) + "/io"))
	}
	if rank.Role == Waiter {
		return found
	}
	if rank.Role == Worker {
		found.Wakes = field(r.text(folder+"/status"), "\nvoluntary_ctxt_switches:")
	}
	found.Ran = time.Duration(number(stat[11])+number(stat[12])+number(stat[13])+number(stat[14])) * tick
	if found.Threads = r.threads(folder+"/task/", withStates); len(found.Threads) == 0 {
		r.missing = "/proc/PID/schedstat"
	}
	for _, id := range append([]int{rank.ProbeThread}, storeThreads...) {
		found.Ran -= found.Threads[id].Ran
		delete(found.Threads, id)
	}
	return found
}

func (r *Reader) threads(folder string, withStates bool) map[int]Thread {
	found := map[int]Thread{}
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		counts := strings.Fields(r.text(folder + entry.Name() + "/schedstat"))
		// A kernel that keeps no such counters shows zeros.
		if len(counts) < 3 || counts[2] == "0" {
			continue
		}
		thread := Thread{Ran: time.Duration(number(counts[0])), Queued: time.Duration(number(counts[1])), Turns: number(counts[2])}
		if withStates {
			if stat := afterName(r.text(folder + entry.Name() + "/stat")); len(stat) > 0 {
				thread.State = stat[0][0]
			}
		}
		found[int(number(entry.Name()))] = thread
	}
	return found
}

// text is empty after an error. It needs a third of the system calls of os.ReadFile.
func (r *Reader) text(path string) string {
	file, err := syscall.Open(path, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		return ""
	}
	defer syscall.Close(file)
	n, _ := syscall.Read(file, r.buffer[:])
	return string(r.buffer[:max(0, n)])
}

func procFolder(pid int) string { return "/proc/" + strconv.Itoa(pid) }

// movedBytes reads a file "io". Only read_bytes has the pages of mapped files.
func movedBytes(io string) int64 {
	return field(io, "rchar:") + field(io, "wchar:") + field(io, "read_bytes:")
}

func afterName(stat string) []string {
	return strings.Fields(stat[strings.LastIndexByte(stat, ')')+1:])
}

func field(text, label string) int64 {
	_, rest, _ := strings.Cut(text, label)
	value, _, _ := strings.Cut(rest, "\n")
	return number(strings.TrimSpace(value))
}

func number(text string) int64 {
	value, _ := strconv.ParseInt(text, 10, 64)
	return value
}
