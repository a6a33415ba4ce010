package vitals

import (
	"encoding/binary"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// maxDescriptors limits the work for one thread that waits for many files.
const maxDescriptors = 256

// pollCall and epollCall are the older forms of ppoll and epoll_pwait, which only amd64 has.
const pollCall, epollCall = 7, 232

// byPID is P_PID of waitid.
const byPID = 1

// wait is what a rank waits for, as the kernel shows it.
type wait struct {
	// pids are the processes whose end it waits for, and anyChild is whether that of any child will do.
	pids     []int
	anyChild bool
	// channels are the links in /proc/PID/fd of the ends from which it expects data, such as "pipe:[12]".
	channels []string
}

// markAwaited finds the processes that a rank waits for, and their descendants. By its counters alone, a child that
// grades a sample now and then looks like one that uploads metrics in a hang. The difference is that no rank waits for
// the uploader.
func (r *Reader) markAwaited(processes map[int]Process, pids []int, ranks map[int]Rank, ignoredPorts []int) {
	waits := map[int]wait{}
	var ends []int
	var channels []string
	for pid, rank := range ranks {
		waits[pid] = r.waitOf(pid, rank)
		ends, channels = append(ends, waits[pid].pids...), append(channels, waits[pid].channels...)
	}
	var awaited []int
	for _, pid := range pids {
		process, isListed := processes[pid]
		if _, isRank := ranks[pid]; isRank || !isListed {
			continue
		}
		if processes[process.parent].Awaited || waits[process.parent].anyChild || slices.Contains(ends, pid) || writesTo(pid, channels) {
			process.Awaited = true
			processes[pid], awaited = process, append(awaited, pid)
		}
	}
	if len(awaited) > 0 {
		addConnections(processes, awaited, ranks, ignoredPorts)
	}
}

// addConnections leaves out the connections that a rank has too, because a forked child inherits those of the rank's threads.
func addConnections(processes map[int]Process, awaited []int, ranks map[int]Rank, ignoredPorts []int) {
	connections := payloadBytes(ignoredPorts)
	for pid := range ranks {
		for _, link := range descriptors(pid) {
			delete(connections, link)
		}
	}
	for _, pid := range awaited {
		process := processes[pid]
		process.Connections = map[string]int64{}
		for _, link := range descriptors(pid) {
			if count := connections[link]; count > 0 {
				process.Connections[link] = count
			}
		}
		processes[pid] = process
	}
}

// waitOf is empty where the kernel does not show a thread's system call.
func (r *Reader) waitOf(pid int, rank Rank) (found wait) {
	r.addWait(&found, pid, strconv.Itoa(pid))
	if rank.AwaitsThread {
		threads, _ := os.ReadDir(procFolder(pid) + "/task")
		for _, thread := range threads {
			r.addWait(&found, pid, thread.Name())
		}
	}
	return found
}

func (r *Reader) addWait(found *wait, pid int, thread string) {
	folder := procFolder(pid)
	// The file has the number of the call and its arguments, or "running".
	words := strings.Fields(r.text(folder + "/task/" + thread + "/syscall"))
	if len(words) < 3 {
		return
	}
	first, _ := strconv.ParseUint(words[1], 0, 64)
	second, _ := strconv.ParseUint(words[2], 0, 64)
	var files []int64
	switch call, isAMD64 := number(words[0]), runtime.GOARCH == "amd64"; {
	case call == syscall.SYS_WAIT4:
		found.pids, found.anyChild = append(found.pids, int(int32(first))), found.anyChild || int32(first) <= 0
	case call == syscall.SYS_WAITID && first == byPID:
		found.pids = append(found.pids, int(int32(second)))
	case call == syscall.SYS_READ || call == syscall.SYS_RECVFROM:
		files = []int64{int64(int32(first))}
	case call == syscall.SYS_PPOLL || call == pollCall && isAMD64:
		files = polledFiles(folder, first, second)
	case call == syscall.SYS_EPOLL_PWAIT || call == epollCall && isAMD64:
		for line := range strings.Lines(r.text(folder + "/fdinfo/" + strconv.Itoa(int(int32(first))))) {
			if words := strings.Fields(line); len(words) > 1 && words[0] == "tfd:" {
				files = append(files, number(words[1]))
			}
		}
	}
	for _, file := range files {
		name := strconv.FormatInt(file, 10)
		switch link, _ := os.Readlink(folder + "/fd/" + name); {
		case strings.HasPrefix(link, "pipe:"):
			found.channels = append(found.channels, link)
		case strings.HasSuffix(link, "[pidfd]"):
			found.pids = append(found.pids, int(field(r.text(folder+"/fdinfo/"+name), "\nPid:")))
		// Other threads wait on sockets all the time, such as that of a logger for its service.
		case strings.HasPrefix(link, "socket:") && thread == strconv.Itoa(pid):
			if peer := unixPeer(uint32(number(strings.Trim(link, "socket:[]")))); peer != 0 {
				found.channels = append(found.channels, socketLink(peer))
			}
		}
	}
}

// polledFiles reads an array of struct pollfd from the process's memory.
func polledFiles(folder string, address, count uint64) (files []int64) {
	const entryBytes = 8
	memory, err := os.Open(folder + "/mem")
	if err != nil {
		return nil
	}
	defer memory.Close()
	entries := make([]byte, min(count, maxDescriptors)*entryBytes)
	if _, err := memory.ReadAt(entries, int64(address)); err != nil {
		return nil
	}
	for entry := range slices.Chunk(entries, entryBytes) {
		files = append(files, int64(int32(binary.NativeEndian.Uint32(entry))))
	}
	return files
}

// writesTo returns whether the process has one of the channels open for writing, which the mode of its link shows.
func writesTo(pid int, channels []string) bool {
	if len(channels) == 0 {
		return false
	}
	for path, link := range descriptors(pid) {
		if slices.Contains(channels, link) {
			if info, err := os.Lstat(path); err == nil && info.Mode()&0o200 != 0 {
				return true
			}
		}
	}
	return false
}

// descriptors returns the links in /proc/PID/fd by their paths. It follows none, because a file server may be dead.
func descriptors(pid int) map[string]string {
	folder, links := procFolder(pid)+"/fd/", map[string]string{}
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		links[folder+entry.Name()], _ = os.Readlink(folder + entry.Name())
	}
	return links
}

func socketLink(inode uint32) string { return "socket:[" + strconv.FormatUint(uint64(inode), 10) + "]" }
