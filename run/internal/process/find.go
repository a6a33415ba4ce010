package process

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// Exit codes of a shell for what could not be started.
const (
	exitNotExecutable = 126
	exitNotFound      = 127
)

// StartError is a command that could not be started, with the exit code that a shell gives it.
type StartError struct {
	Code   int
	Reason string
}

func (e StartError) Error() string { return e.Reason }

// Find is the file that a shell would run for that name.
func Find(name, path string) (string, error) {
	if strings.Contains(name, "/") {
		return name, runnable(name)
	}
	var found error = StartError{exitNotFound, name + ": command not found"}
	for _, folder := range filepath.SplitList(path) {
		if name == "" {
			break
		}
		file := filepath.Join(folder, name)
		err := runnable(file)
		if err == nil {
			return file, nil
		}
		if startError(file, err).Code == exitNotExecutable {
			found = err
		}
	}
	return "", found
}

const shell = "/bin/sh"

// byShell returns the arguments with which a shell runs a script that has no #! line, as execvp does.
func byShell(file string, arguments []string) []string {
	return append([]string{"sh", file}, arguments[1:]...)
}

// isText tells a script from a program for another processor.
func isText(file string) bool {
	opened, err := os.Open(file)
	if err != nil {
		return false
	}
	defer opened.Close()
	start := make([]byte, 80)
	n, _ := opened.Read(start)
	return !bytes.ContainsRune(start[:n], 0)
}

func runnable(file string) error {
	info, err := os.Stat(file)
	if err != nil {
		return startError(file, err)
	}
	if info.IsDir() {
		return StartError{exitNotExecutable, file + ": is a directory"}
	}
	if info.Mode()&0o111 == 0 {
		return StartError{exitNotExecutable, file + ": is not executable"}
	}
	return nil
}

func startError(file string, err error) StartError {
	var known StartError
	if errors.As(err, &known) {
		return known
	}
	code := exitNotExecutable
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		code = exitNotFound
	}
	var reason syscall.Errno
	if errors.As(err, &reason) {
		err = reason
	}
	return StartError{code, fmt.Sprintf("%s: %v", file, err)}
}
