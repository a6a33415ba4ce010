package summary

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"fusebox.dev/plugin/internal/noderecord"
)

const recordings = "../../../testing/stored/"

// releasesSince returns that release and all later ones.
func releasesSince(t *testing.T, first string) []string {
	table, err := os.ReadFile(recordings + "releases.tsv")
	if err != nil {
		t.Fatal(err)
	}
	var releases []string
	for line := range strings.Lines(string(table)) {
		release, _, _ := strings.Cut(line, "\t")
		releases = append(releases, release)
	}
	return releases[slices.Index(releases, first):]
}

// recorded returns the objects of one resource that the release has stored in a scenario.
func recorded[T any](t *testing.T, release, scenario, resource string) (found []T) {
	var objects map[string]json.RawMessage
	text, err := os.ReadFile(recordings + release + "/objects/" + scenario + ".json")
	if err == nil {
		err = json.Unmarshal(text, &objects)
	}
	for path, object := range objects {
		if err == nil && strings.Contains("/"+path, "/"+resource+"/") {
			found = append(found, *new(T))
			err = json.Unmarshal(object, &found[len(found)-1])
		}
	}
	if err != nil || len(found) == 0 {
		t.Fatalf("%s of %s has no %s: %v", scenario, release, resource, err)
	}
	return found
}

func TestIncidentsAndTimeLostOfEachReleaseAreShown(t *testing.T) {
	view := View{Now: time.Date(2026, 1, 1, 3, 0, 0, 0, time.UTC)}
	for scenario, first := range map[string]string{
		"service-cordon": "0.1.0-alpha", "job-interrupted": "0.3.0", "job-recovered": "0.4.0",
	} {
		for _, release := range releasesSince(t, first) {
			t.Run(release+"/"+scenario, func(t *testing.T) {
				object := recorded[map[string]any](t, release, scenario, "failuregroups")[0]
				groups, err := Read([]unstructured.Unstructured{{Object: object}})
				if err != nil {
					t.Fatal(err)
				}
				status := object["status"].(map[string]any)
				why := NewWhy(groups[0], nil, view).Text()
				for _, each := range status["incidents"].([]any) {
					if at := each.(map[string]any)["at"].(string); !strings.Contains(why, at+"  epoch ") {
						t.Errorf("the incident of %s is missing in:\n%s", at, why)
					}
				}
				stored, _ := status["timeLost"].(map[string]any)
				seconds, _ := stored["memberSeconds"].(float64)
				lost := NewCost(groups, view).Total.MemberSeconds
				// The cost includes an interruption that goes on.
				if ongoing := scenario == "job-interrupted"; lost < int64(seconds) || (lost > int64(seconds)) != ongoing {
					t.Errorf("the cost has %d member seconds, and the status %v", lost, seconds)
				}
			})
		}
	}
}

func TestBadNodeOfEachReleaseIsShownWithTheMoveThatLeftIt(t *testing.T) {
	for _, release := range releasesSince(t, "0.4.0") {
		reopened := noderecord.Open
		if slices.Contains(releasesSince(t, "0.6.0"), release) {
			reopened = noderecord.Avoided
		}
		for scenario, state := range map[string]noderecord.State{"job-interrupted": noderecord.Closed, "job-recovered": reopened} {
			nodes := recorded[corev1.Node](t, release, scenario, "nodes")
			node := noderecord.Read(&nodes[slices.IndexFunc(nodes, func(n corev1.Node) bool { return n.Name == "n0" })])
			if node == nil || node.State != state || node.Damaged != "" ||
				!slices.ContainsFunc(node.Record, func(e noderecord.Entry) bool { return e.What == "Left" && e.Group == "job/job" }) {
				t.Errorf("%s of %s: the node is %+v, want it %s with the move", scenario, release, node, state)
			}
		}
	}
}
