package install

import (
	"os"
	"path/filepath"
	"testing"
)

// installed installs a program with that content, and returns the copy.
func installed(t *testing.T, shared, content string) os.FileInfo {
	t.Helper()
	program, target := filepath.Join(t.TempDir(), Program), filepath.Join(shared, "bin", Program)
	os.WriteFile(program, []byte(content), 0o600)
	if err := BeforeAgent(program, shared); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(target); string(got) != content {
		t.Fatalf("the copy has %q: %v", got, err)
	}
	info, _ := os.Stat(target)
	return info
}

func TestProgramIsInstalledExecutableForAllUsersWithOnlyTheMarkBesideIt(t *testing.T) {
	shared := t.TempDir()
	if mode := installed(t, shared, "version 1").Mode(); mode != 0o755 {
		t.Error(mode)
	}
	if files, _ := os.ReadDir(filepath.Join(shared, "bin")); len(files) != 2 || files[0].Name() != markName {
		t.Error(files)
	}
}

func TestIdenticalCopyStaysAndAnotherVersionIsReplacedByANewFile(t *testing.T) {
	shared := t.TempDir()
	first := installed(t, shared, "version 1")
	if !os.SameFile(first, installed(t, shared, "version 1")) {
		t.Error("the identical copy was replaced")
	}
	if os.SameFile(first, installed(t, shared, "version 2")) {
		t.Error("the file of a running program was overwritten")
	}
}

func TestInstallingFailsWhenTheSharedFolderIsAFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	os.WriteFile(file, nil, 0o600)
	if BeforeAgent(file, file) == nil {
		t.Error("no error")
	}
}
