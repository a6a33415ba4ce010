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

// The exit codes that a shell uses for a command that it cannot start.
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

// Find returns the file that a shell would run for the name.
func Find(name, path string) (string, error) {
	if strings.Contains(name, "/") {
		return name, checkExecutable(name)
	}
	var found error = StartError{exitNotFound, name + ": command not found"}
	for _, folder := range filepath.SplitList(path) {
		if name == "" {
			break
		}
		file := filepath.Join(folder, name)
		err := checkExecutable(file)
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

// shellArguments returns the arguments with which a shell runs a script that has no #! line, as execvp does.
func shellArguments(file string, arguments []string) []string {
	return append([]string{"sh", file}, arguments[1:]...)
}

// isText distinguishes a script from a binary for another architecture.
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

func checkExecutable(file string) error {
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
	if known, ok := errors.AsType[StartError](err); ok {
		return known
	}
	code := exitNotExecutable
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		code = exitNotFound
	}
	if reason, ok := errors.AsType[syscall.Errno](err); ok {
		err = reason
	}
	return StartError{code, fmt.Sprintf("%s: %v", file, err)}
}
