// Package pyfolder puts Python code where every Python process of the command loads it: into a folder in PYTHONPATH,
// with a module sitecustomize. Each such module runs the next one in the path.
package pyfolder

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

const (
	// maxParentBytes leaves room for the sockets' names in the 108 bytes of an address.
	maxParentBytes = 48
	writable       = 2
)

// Create copies the folder "python" of sources into a private folder, whose path it returns. That is in TMPDIR, or in
// /dev/shm if TMPDIR is read-only, too long or relative.
func Create(prefix string, sources fs.FS) (string, error) {
	python, err := fs.Sub(sources, "python")
	if err != nil {
		return "", err
	}
	parent := filepath.Clean(os.TempDir())
	if len(parent) > maxParentBytes || !filepath.IsAbs(parent) || syscall.Access(parent, writable) != nil {
		parent = "/dev/shm"
	}
	path, err := os.MkdirTemp(parent, prefix)
	if err != nil {
		return "", fmt.Errorf("%w; set TMPDIR to a writable folder with a short name", err)
	}
	if err := os.CopyFS(path, python); err != nil {
		os.RemoveAll(path)
		return "", err
	}
	return path, nil
}

// Environment returns the given one with the folder at path first in PYTHONPATH.
func Environment(path string, given []string) []string {
	const prefix = "PYTHONPATH="
	others := slices.DeleteFunc(slices.Clone(given), func(variable string) bool {
		value, found := strings.CutPrefix(variable, prefix)
		if found && value != "" {
			path += ":" + value
		}
		return found
	})
	return append(others, prefix+path)
}
