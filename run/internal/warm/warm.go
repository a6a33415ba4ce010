// Package warm gives the command's Python programs successors that have already imported their libraries. The work is
// done by the code in python/, which each Python process loads at its start; this package provides its folder, its log,
// and the exit codes of successors.
package warm

import (
	"bufio"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

const (
	// maxParentBytes leaves room for the sockets' names in the 108 bytes of an address.
	maxParentBytes = 48
	writable       = 2
)

//go:embed python/*.py python/fusebox_warm/*.py
var sources embed.FS

// Folder holds the Python code, and the sockets and pipes of the successors. The successors end when this process does.
type Folder struct {
	path string
	log  *os.File
}

// Create makes a private folder in TMPDIR, or in /dev/shm if that is read-only or too long. Lines of successors go to
// log.
func Create(log func(string)) (*Folder, error) {
	parent := os.TempDir()
	if len(parent) > maxParentBytes || syscall.Access(parent, writable) != nil {
		parent = "/dev/shm"
	}
	path, err := os.MkdirTemp(parent, "fusebox-warm")
	if err != nil {
		return nil, fmt.Errorf("%w; set TMPDIR to a writable folder with a short name", err)
	}
	f := &Folder{path: path}
	if err := f.fill(); err != nil {
		f.Remove()
		return nil, err
	}
	go func() {
		for lines := bufio.NewScanner(f.log); lines.Scan(); {
			log(lines.Text())
		}
	}()
	return f, nil
}

func (f *Folder) fill() error {
	python, err := fs.Sub(sources, "python")
	if err != nil {
		return err
	}
	if err := os.CopyFS(f.path, python); err != nil {
		return err
	}
	pipe := filepath.Join(f.path, "log")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		return err
	}
	f.log, err = os.OpenFile(pipe, os.O_RDWR, 0)
	return err
}

// Environment returns the given one with the folder first in PYTHONPATH.
func (f *Folder) Environment(given []string) []string {
	const prefix = "PYTHONPATH="
	path := f.path
	others := slices.DeleteFunc(slices.Clone(given), func(variable string) bool {
		value, found := strings.CutPrefix(variable, prefix)
		if found && value != "" {
			path += ":" + value
		}
		return found
	})
	return append(others, prefix+path)
}

// IsUsed returns whether any program has loaded the Python code and started a successor.
func (f *Folder) IsUsed() bool {
	sockets, _ := filepath.Glob(filepath.Join(f.path, "*.socket"))
	return len(sockets) > 0
}

// HasProxy returns whether the process is a successor that has taken over, and so gets its signals from its proxy.
func (f *Folder) HasProxy(pid int) bool {
	_, err := os.Stat(f.exitPipe(pid))
	return err == nil
}

func (f *Folder) exitPipe(pid int) string { return filepath.Join(f.path, strconv.Itoa(pid)+".exit") }

// Exited passes the wait status of an orphan to its proxy, if it was a successor that had taken over.
func (f *Folder) Exited(pid int, status syscall.WaitStatus) {
	path := f.exitPipe(pid)
	if pipe, err := os.OpenFile(path, os.O_WRONLY|syscall.O_NONBLOCK, 0); err == nil {
		fmt.Fprint(pipe, int(status))
		pipe.Close()
	}
	os.Remove(path)
}

// Remove deletes the folder.
func (f *Folder) Remove() { os.RemoveAll(f.path) }
