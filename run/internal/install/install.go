// Package install puts fusebox-run into a pod's shared folder before the agent has started. The pod's other containers
// can then start at once, and a mark tells fusebox-run that its agent is on the way.
package install

import (
	"bytes"
	"os"
	"path/filepath"
)

const (
	// Program is the name of fusebox-run, in the image and in the shared folder.
	Program  = "fusebox-run"
	markName = ".before-agent"
)

// BeforeAgent copies the program to bin below the shared folder, executable by all users, and leaves the mark there. It
// keeps an identical copy, so that a restart of the agent needs no room. The agent may install the same file meanwhile.
func BeforeAgent(program, shared string) error {
	content, err := os.ReadFile(program)
	if err != nil {
		return err
	}
	bin := filepath.Join(shared, "bin")
	if err := os.MkdirAll(bin, 0o755); err != nil {
		return err
	}
	if err := replace(filepath.Join(bin, markName), nil); err != nil {
		return err
	}
	return replace(filepath.Join(bin, Program), content)
}

// IsBeforeAgent returns whether BeforeAgent has installed this program, which may therefore run before its agent.
func IsBeforeAgent() bool {
	own, err := os.Executable()
	if err == nil {
		_, err = os.Stat(filepath.Join(filepath.Dir(own), markName))
	}
	return err == nil
}

// replace changes the file in one step. Running processes keep the old one.
func replace(file string, content []byte) error {
	if present, err := os.ReadFile(file); err == nil && bytes.Equal(present, content) {
		return nil
	}
	draft := filepath.Join(filepath.Dir(file), ".draft")
	err := os.WriteFile(draft, content, 0o755)
	if err == nil {
		err = os.Chmod(draft, 0o755)
	}
	if err != nil {
		os.Remove(draft)
		return err
	}
	return os.Rename(draft, file)
}
