package process

import (
	"fmt"
	"os"
	"regexp"
	"strconv"
	"syscall"
)

var (
	// notStored matches the descriptors of sockets, pipes, devices, shared memory and deleted files.
	notStored = regexp.MustCompile(`^[^/]|^/(dev|proc|sys)/| \(deleted\)$`)
	openFlags = regexp.MustCompile(`flags:\s*(\d+)`)
)

// WrittenFile is a file that a process has open for writing.
type WrittenFile struct {
	PID  int
	Path string
	// Link leads to the file, also after a rename.
	Link string
	// Stream is whether it is open for appending, is standard output or error, or is written by a filter such as tee.
	Stream   bool
	Readable bool
}

// WrittenFiles returns those of the command. It reads only /proc, so a stuck disk does not block it.
func (h *Host) WrittenFiles() (files []WrittenFile) {
	for _, child := range h.running() {
		folder := "/proc/" + strconv.Itoa(child.pid)
		descriptors, _ := os.ReadDir(folder + "/fd")
		for _, descriptor := range descriptors {
			number := descriptor.Name()
			link := folder + "/fd/" + number
			path, err := os.Readlink(link)
			if err != nil || notStored.MatchString(path) {
				continue
			}
			info, _ := os.ReadFile(folder + "/fdinfo/" + number)
			var flags int
			if found := openFlags.FindSubmatch(info); found != nil {
				fmt.Sscanf(string(found[1]), "%o", &flags)
			}
			if mode := flags & syscall.O_ACCMODE; mode != syscall.O_RDONLY {
				h.mutex.Lock()
				stream := flags&syscall.O_APPEND != 0 || number == "1" || number == "2" || h.isFilter(child)
				h.mutex.Unlock()
				files = append(files, WrittenFile{child.pid, path, link, stream, mode == syscall.O_RDWR})
			}
		}
	}
	return files
}
