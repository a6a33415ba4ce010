package lint

import (
	"errors"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
	"fusebox.dev/run/commandline"
)

var errComposedInPod = errors.New("a script or a variable gives them")

// optionsOf asks the parser of fusebox-run about a pod that has a supervised container.
func optionsOf(pod *inject.Preview) (commandline.Reading, error) {
	words := slices.Concat(pod.Supervised.Command, pod.Supervised.Args)
	if pod.ByLabel && !pod.Injected {
		words = slices.Concat(pod.Wrapper, words)
	}
	if path.Base(words[0]) != "fusebox-run" {
		return commandline.Reading{}, errComposedInPod
	}
	reading, err := commandline.Read(words[1:], pod.ByLabel, pod.Annotations[runOptions])
	own, _, _ := strings.Cut(strings.Join(words, " "), " -- ")
	if err != nil && strings.Contains(own, "$") {
		err = errComposedInPod
	}
	return reading, err
}

func (l *linter) checkOptions(pod *inject.Preview) {
	container := "container " + pod.Supervised.Name
	options, err := optionsOf(pod)
	if errors.Is(err, errComposedInPod) {
		l.skip("the options of fusebox-run in " + container + ", because " + err.Error())
	} else if err != nil {
		l.add(pod, Error, InvalidOption, "fusebox-run exits at once in "+container+": "+err.Error()+".",
			"Correct the command of "+container+".")
	}
	for _, line := range options.Ignored {
		l.add(pod, Error, OptionIgnored, "fusebox-run will be "+line+".",
			"Correct or remove it. Separate the annotation's options only by spaces, as in --save-within=90s --warm.")
	}
	if !pod.ByLabel && strings.TrimSpace(pod.Annotations[runOptions]) != "" {
		l.add(pod, Error, OptionIgnored, "The annotation "+runOptions+" is ignored, because "+container+" calls fusebox-run itself.",
			"Move its options to that command.")
	}
}

// withCommandOfTrainJob returns the object, with a stand-in for the command that a runtime leaves to its TrainJobs.
func (l *linter) withCommandOfTrainJob() manifest.Object {
	if !strings.HasSuffix(l.kind(), "TrainingRuntime") {
		return l.object
	}
	completed := runtime.DeepCopyJSON(l.object)
	manifest.Walk(completed, func(_ string, value manifest.Object) bool {
		for _, container := range mappings(value, "containers") {
			if container["name"] == "node" && container["command"] == nil {
				container["command"] = []any{"program"}
				l.skip("the command of container node, which is wrapped only if the TrainJob gives one")
			}
		}
		return true
	})
	return completed
}
