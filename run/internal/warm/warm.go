// Package warm gives the command's Python programs successors that have already imported their libraries. The work is
// done by the code in python/, which each Python process loads at its start; this package provides its folder, its log,
// and the exit codes of successors.
package warm

import (
	"bufio"
	"embed"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"fusebox.dev/run/internal/pyfolder"
)

//go:embed python/*.py python/fusebox_warm/*.py
var sources embed.FS

// Folder holds the Python code, and the sockets and pipes of the successors. The successors end when this process does.
type Folder struct {
	path      string
	libraries []string
	// runs counts the starts of the command. Epochs would not do: they begin anew with a new FailureGroup.
	runs    int
	log     func(string)
	logPipe *os.File
}

// Create makes the folder. Successors import the well-known libraries and moreLibraries. Their lines go to log.
func Create(moreLibraries []string, log func(string)) (*Folder, error) {
	path, err := pyfolder.Create("fusebox-warm", sources)
	if err != nil {
		return nil, err
	}
	f := &Folder{path: path, libraries: slices.Concat(libraries, moreLibraries), log: log}
	if err := f.openLog(); err != nil {
		f.Remove()
		return nil, err
	}
	go func() {
		for lines := bufio.NewScanner(f.logPipe); lines.Scan(); {
			log(lines.Text())
		}
	}()
	return f, nil
}

func (f *Folder) openLog() (err error) {
	pipe := filepath.Join(f.path, "log")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		return err
	}
	f.logPipe, err = os.OpenFile(pipe, os.O_RDWR, 0)
	return err
}

// Environment returns the given one with the folder first in PYTHONPATH.
func (f *Folder) Environment(given []string) []string { return pyfolder.Environment(f.path, given) }

// BeginRun tells the Python code that the command starts. Only successors of earlier runs take over.
func (f *Folder) BeginRun() {
	f.runs++
	draft := filepath.Join(f.path, "run.new")
	err := os.WriteFile(draft, fmt.Appendln(nil, f.runs, strings.Join(f.libraries, " ")), 0o600)
	if err == nil {
		err = os.Rename(draft, filepath.Join(f.path, "run"))
	}
	if err != nil {
		f.log(fmt.Sprintf("--warm has no effect in this epoch, so the command starts as without it: %v", err))
	}
}

// EndRun tells the successors that the command ends, so that they wait for the next run although their programs exit.
func (f *Folder) EndRun() { os.Remove(filepath.Join(f.path, "run")) }

// IsUsed returns whether any program has loaded the Python code.
func (f *Folder) IsUsed() bool {
	_, err := os.Stat(filepath.Join(f.path, "used"))
	return err == nil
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
