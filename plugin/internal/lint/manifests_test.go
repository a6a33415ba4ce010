package lint

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The operator's SharedManifestsTest reads the same files.
func TestSharedManifestsSamplesAndManualHaveExactlyTheExpectedFindings(t *testing.T) {
	for _, pattern := range []string{"testing/manifests/*.yaml", "deploy/samples/*.yaml", "deploy/samples/*/*.yaml", "README.md", "docs/*/*.md"} {
		files, _ := filepath.Glob("../../../" + pattern)
		if len(files) == 0 {
			t.Errorf("no file matches %s", pattern)
		}
		for _, file := range files {
			sources, settings := parse(t, manifestsIn(t, file)...)
			around := Surroundings{Settings: settings}
			for _, each := range sources {
				around.Neighbours = append(around.Neighbours, each.Object)
				if each.Object["kind"] == "Namespace" {
					around.Namespace = each.Object
				}
			}
			for _, object := range around.Neighbours {
				var got []string
				for _, finding := range Object(object, around) {
					// The operator has no such finding, so the cases that both judge leave it out.
					if finding.Reason != EndsLate || !strings.HasPrefix(pattern, "testing/") {
						got = append(got, fmt.Sprint(finding.Severity, " ", finding.Reason))
					}
				}
				slices.Sort(got)
				if want := field[string](object, "metadata", "annotations", "expected"); strings.Join(got, ", ") != want {
					t.Errorf("%s in %s: got %q, want %q", nameOf(object), file, got, want)
				}
			}
		}
	}
}

func manifestsIn(t *testing.T, file string) (texts []string) {
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if filepath.Ext(file) == ".yaml" {
		return []string{string(data)}
	}
	for _, block := range regexp.MustCompile("(?s)```yaml(\n.*?)```").FindAllStringSubmatch(string(data), -1) {
		if strings.Contains(block[1], "\nkind: ") {
			texts = append(texts, block[1])
		}
	}
	return texts
}
