package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
)

// EndedAnnotation marks a group that is kept after its workload has gone, and holds the time of that.
const EndedAnnotation = "fusebox.dev/ended"

// maxListedNames keeps a message to one short line.
const maxListedNames = 5

// Match holds the groups that a name stands for.
type Match struct {
	// Groups belong to the newest run, and are sorted by name.
	Groups []unstructured.Unstructured
	// Earlier has the groups of the runs before it, newest first.
	Earlier []unstructured.Unstructured
}

// AmbiguousError means that workloads of several kinds have the name, and their groups differ.
type AmbiguousError struct{ Workloads []Workload }

func (e AmbiguousError) Error() string {
	names := make([]string, len(e.Workloads))
	for i, workload := range e.Workloads {
		names[i] = workload.String()
	}
	first := e.Workloads[0]
	return fmt.Sprintf("%s is ambiguous in namespace %s; name one of: %s", first.Name, first.Namespace, listed(names))
}

// One returns the only group, for a command that cannot cover several.
func (m Match) One(name string) (*unstructured.Unstructured, error) {
	if len(m.Groups) == 1 {
		return &m.Groups[0], nil
	}
	return nil, fmt.Errorf("%s has %d groups; name one of: %s", name, len(m.Groups), listed(namesOf(m.Groups)))
}

func listed(names []string) string {
	if len(names) > maxListedNames {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:maxListedNames], ", "), len(names)-maxListedNames)
	}
	return strings.Join(names, ", ")
}

func namesOf(groups []unstructured.Unstructured) []string {
	names := make([]string, len(groups))
	for i := range groups {
		names[i] = groups[i].GetName()
	}
	return names
}

// match finds the groups of a workload among those of its namespace. A running workload goes before an ended one.
func match(wanted Workload, groups, pods []unstructured.Unstructured) (Match, error) {
	found := map[Workload][]unstructured.Unstructured{}
	for _, group := range groups {
		for _, workload := range workloadsIn(wanted, &group, pods) {
			found[workload] = append(found[workload], group)
		}
	}
	matches := map[Workload]Match{}
	running := false
	for workload, itsGroups := range found {
		matches[workload] = byRun(itsGroups)
		running = running || !HasEnded(&matches[workload].Groups[0])
	}
	maps.DeleteFunc(matches, func(_ Workload, m Match) bool { return running && HasEnded(&m.Groups[0]) })
	workloads := slices.SortedFunc(maps.Keys(matches), func(a, b Workload) int { return cmp.Compare(a.String(), b.String()) })
	if len(workloads) == 0 {
		return Match{}, nil
	}
	first := matches[workloads[0]]
	for _, other := range workloads[1:] {
		if !slices.Equal(namesOf(first.Groups), namesOf(matches[other].Groups)) {
			return Match{}, AmbiguousError{workloads}
		}
	}
	return first, nil
}

// workloadsIn returns those of the wanted workloads that have this group.
func workloadsIn(wanted Workload, group *unstructured.Unstructured, pods []unstructured.Unstructured) []Workload {
	found := map[Workload]bool{}
	if owner, _ := ownerOf(group); wanted.covers(owner) {
		found[owner] = true
	}
	selector := selectorOf(group)
	for _, pod := range pods {
		workloads := workloadsOf(&pod)
		// Only the outermost counts: a LeaderWorkerSet has a StatefulSet of its own name.
		if i := slices.IndexFunc(workloads, wanted.covers); i >= 0 && selector.Matches(labels.Set(pod.GetLabels())) {
			found[workloads[i]] = true
		}
	}
	if pod := (Workload{wanted.Namespace, PodKind, wanted.Name}); len(pods) == 0 && wanted.covers(pod) && blames(group, pod.Name) {
		found[pod] = true
	}
	_, groupedBy := group.GetAnnotations()["fusebox.dev/grouped-by"]
	if len(found) == 0 && groupedBy && wanted.Kind == (Kind{}) && group.GetLabels()["fusebox.dev/workload"] == wanted.Name {
		found[wanted] = true
	}
	return slices.Collect(maps.Keys(found))
}

// ownerOf returns the workload for which the operator created the group, and the UID of that run.
func ownerOf(group *unstructured.Unstructured) (Workload, string) {
	words := strings.Fields(group.GetAnnotations()["fusebox.dev/owner"])
	if len(words) != 4 {
		return Workload{}, ""
	}
	return Workload{group.GetNamespace(), kindOf(words[0], words[1]), words[2]}, words[3]
}

// JobNames returns NAME and KIND/NAME of the workload for which the group was created, if it was.
func JobNames(group *unstructured.Unstructured) []string {
	if job, _ := ownerOf(group); job.Kind.Resource.Resource != "" {
		return []string{job.Name, job.String()}
	}
	return nil
}

func selectorOf(group *unstructured.Unstructured) labels.Selector {
	var written metav1.LabelSelector
	fields, _, _ := unstructured.NestedMap(group.Object, "spec", "selector")
	if runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &written) != nil {
		return labels.Nothing()
	}
	selector, err := metav1.LabelSelectorAsSelector(&written)
	if err != nil || selector.Empty() {
		return labels.Nothing()
	}
	return selector
}

// blames says whether an incident names the pod, which may be gone.
func blames(group *unstructured.Unstructured, pod string) bool {
	var fields struct {
		Status struct {
			Incidents []struct {
				Members []struct {
					Name string `json:"name"`
				} `json:"members"`
			} `json:"incidents"`
		} `json:"status"`
	}
	// A status that cannot be read names no pod.
	_ = runtime.DefaultUnstructuredConverter.FromUnstructured(group.Object, &fields)
	for _, incident := range fields.Status.Incidents {
		for _, member := range incident.Members {
			if member.Name == pod {
				return true
			}
		}
	}
	return false
}

// HasEnded says whether the group is only kept for its history.
func HasEnded(group metav1.Object) bool {
	return group.GetAnnotations()[EndedAnnotation] != ""
}

// byRun splits the groups of one workload into those of its newest run, and the others.
func byRun(groups []unstructured.Unstructured) Match {
	slices.SortStableFunc(groups, func(a, b unstructured.Unstructured) int {
		return b.GetCreationTimestamp().Compare(a.GetCreationTimestamp().Time)
	})
	newest := groups[max(0, slices.IndexFunc(groups, func(g unstructured.Unstructured) bool { return !HasEnded(&g) }))]
	_, newestRun := ownerOf(&newest)
	var m Match
	for _, group := range groups {
		_, run := ownerOf(&group)
		if HasEnded(&group) == HasEnded(&newest) && (run == newestRun || run == "" || newestRun == "") {
			m.Groups = append(m.Groups, group)
		} else {
			m.Earlier = append(m.Earlier, group)
		}
	}
	slices.SortFunc(m.Groups, byName)
	return m
}
