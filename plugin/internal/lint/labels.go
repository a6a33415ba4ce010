package lint

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
	"fusebox.dev/run/commandline"
)

const (
	groupLabel   = "fusebox.dev/group"
	runLabel     = "fusebox.dev/run"
	injectLabel  = "fusebox.dev/inject"
	inPlaceLabel = "fusebox.dev/restart-in-place"
	runOptions   = "fusebox.dev/run-options"
	sizeKey      = "fusebox.dev/size"
)

var (
	podLabels       = []string{groupLabel, runLabel, injectLabel, inPlaceLabel}
	podAnnotations  = []string{runOptions, sizeKey}
	builtInProfiles = commandline.BuiltInProfiles()
)

// place is a mapping of labels or annotations, somewhere in the object.
type place struct {
	path    string
	entries manifest.Object
	// pod is the template whose metadata holds the mapping, or nil.
	pod       *inject.Preview
	areLabels bool
}

func (l *linter) checkLabels() {
	if len(l.pods) == 0 && !inject.IsWorkload(l.object) && l.kind() != "Namespace" && l.kind() != "TrainJob" {
		return
	}
	for _, each := range l.places() {
		l.checkKeys(each)
		l.checkPlace(each)
		if each.areLabels && (each.pod != nil || l.kind() == "Namespace") {
			l.checkValues(each)
		}
	}
}

// places leaves out the overrides of a TrainJob, whose labels do reach its pods.
func (l *linter) places() (found []place) {
	manifest.Walk(l.object, func(path string, value manifest.Object) bool {
		var pod *inject.Preview
		for i := range l.pods {
			if path == manifest.Below(l.pods[i].Path, "metadata") {
				pod = &l.pods[i]
			}
		}
		for _, key := range []string{"labels", "annotations"} {
			if entries := field[manifest.Object](value, key); entries != nil {
				found = append(found, place{manifest.Below(path, key), entries, pod, key == "labels"})
			}
		}
		return path != "status" && (l.kind() != "TrainJob" || path == "")
	})
	return found
}

func (p place) keys() []string { return slices.Sorted(maps.Keys(p.entries)) }

// checkPlace passes over a copy of what a pod template has, because tools put the same labels everywhere.
func (l *linter) checkPlace(at place) {
	lost := func(keys []string, inPod func(inject.Preview) map[string]string) []string {
		return slices.DeleteFunc(slices.Clone(keys), func(key string) bool {
			return !has(at.entries, key) || slices.ContainsFunc(l.pods, func(pod inject.Preview) bool {
				return (at.pod == nil || at.pod.Path == pod.Path) && (has(inPod(pod), key) || pod.Unreadable.Exists())
			})
		})
	}
	labels := lost(podLabels, func(pod inject.Preview) map[string]string { return pod.Labels })
	annotations := lost(podAnnotations, func(pod inject.Preview) map[string]string { return pod.Annotations })
	if l.kind() != "Namespace" {
		l.reportPlace(at, labels, "labels")
		l.reportPlace(at, annotations, "annotations")
		return
	}
	inherited := slices.DeleteFunc(slices.Clone(labels), func(key string) bool {
		return key == runLabel || has(field[manifest.Object](l.object, "metadata", "labels"), key)
	})
	if len(inherited) > 0 {
		l.add(nil, Error, MisplacedLabel, noEffect(inherited, at), move(inherited, "metadata.labels"))
	}
	if slices.Contains(labels, runLabel) {
		l.reportPlace(at, []string{runLabel}, "labels")
	}
	l.reportPlace(at, annotations, "annotations")
}

func (l *linter) reportPlace(at place, keys []string, mapping string) {
	if len(keys) == 0 {
		return
	}
	severity, target := Error, "the "+mapping+" of each pod template"
	var paths []string
	for _, pod := range l.templatesFor(at) {
		paths = append(paths, manifest.Below(pod.Path, "metadata."+mapping))
	}
	if len(paths) > 0 {
		target = strings.Join(paths, " and ")
	} else if l.kind() == "TrainJob" {
		// Its runtime may have them too.
		severity, target = Warning, "the "+mapping+" of its runtime's pod template"
	}
	l.add(at.pod, severity, MisplacedLabel, noEffect(keys, at), move(keys, target))
}

// templatesFor returns the pod templates that were probably meant: those below the place, or else all.
func (l *linter) templatesFor(at place) []inject.Preview {
	owner := at.path[:max(0, strings.LastIndex(at.path, "."))]
	owner = strings.TrimSuffix(owner, "metadata")
	below := slices.DeleteFunc(slices.Clone(l.pods), func(pod inject.Preview) bool {
		return !strings.HasPrefix(pod.Path+".", owner)
	})
	if len(below) == 0 {
		return l.pods
	}
	return below
}

func noEffect(keys []string, at place) string {
	return fmt.Sprintf("Fusebox ignores %s in %s.", strings.Join(keys, " and "), at.path)
}

func move(keys []string, target string) string {
	if len(keys) == 1 {
		return "Move it to " + target + "."
	}
	return "Move them to " + target + "."
}
