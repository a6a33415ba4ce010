package standalone

import (
	"errors"
	"os"
	"strings"
	"testing"
)

func TestFailedLookupSuggestsAHostfileOnlyIfAFileHasThatName(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("hostfile", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"hostfile": "write ./hostfile", "node1": "no address (no such host)"} {
		if err := lookupError(name, errors.New("no such host")); !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
