package warm

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestManualListsExactlyThePreloadedLibraries(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/reference/warm.md")
	if err != nil {
		t.Fatal(err)
	}
	_, list, _ := strings.Cut(string(manual), "has imported them:\n\n")
	list, _, _ = strings.Cut(list, "\n\n")
	if listed := regexp.MustCompile(`\w+`).FindAllString(list, -1); !slices.Equal(listed, libraries) {
		t.Errorf("the manual lists %q", listed)
	}
}
