package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

// The operator's adapters have the same rules. The tests of both read one folder of manifests.

// A limit that allows so many replaced pods gets no warning.
const enoughReplacements = 25

// policy is what a workload allows for the pods of one template.
type policy struct {
	// forbidsRetry is whether the workload ends at the first failure of its program.
	forbidsRetry bool
	// survived counts the replaced pods that the workload survives in the worst case, and remedy lifts that limit.
	survived int64
	remedy   string
	// giveUpRemedy is not empty if the workload would retry many times after Fusebox has given the job up.
	giveUpRemedy string
}

func (l *linter) checkPolicy(pod *inject.Preview) {
	if pod.Supervised == nil {
		return
	}
	allowed := l.policyOf(pod)
	options, _ := optionsOf(pod)
	if pod.ByLabel && allowed.giveUpRemedy != "" {
		l.add(pod, Warning, EndsLate, fmt.Sprintf("The workload allows more than %d failures, and has no rule that ends it at exit code %d, "+
			"by which Fusebox gives a job up. A job with a bug holds its nodes through all those retries.", manyFailures, givenUp), allowed.giveUpRemedy)
	}
	switch {
	case !l.asksForReplacements(pod):
	case pod.ByLabel && allowed.forbidsRetry && !options.HasOwnLimit:
		remedy := "Annotate the pod template " + runOptions + ": --restarts=3. "
		if allowed.survived == 0 {
			remedy += allowed.remedy + " "
		}
		l.add(pod, Error, PodsNotReplaceable, "Fusebox only watches a workload that allows no retry, and replaces none of its pods.",
			remedy+"Do so only if the program resumes from its checkpoints.")
	case allowed.survived == 0:
		l.add(pod, Error, EndsAtReplacement, "The workload's own policy ends it the first time that Fusebox replaces a pod.", allowed.remedy)
	case allowed.survived < enoughReplacements:
		l.add(pod, Warning, EndsAtReplacement,
			"The workload's own policy counts each pod that Fusebox replaces, and can end it in a bad night.", allowed.remedy)
	}
}

func (l *linter) policyOf(pod *inject.Preview) policy {
	// The owner is the Job's spec or the replica spec that holds the template.
	var owner, jobSet manifest.Object
	ownerPath, unreadable := strings.TrimSuffix(pod.Path, ".template"), ""
	manifest.Walk(l.object, func(path string, value manifest.Object) bool {
		if path == ownerPath {
			owner = value
		} else if has(value, "replicatedJobs") {
			jobSet = value
		}
		for _, key := range []string{"backoffLimit", "backoffLimitPerIndex", "maxFailedIndexes", "maxRestarts"} {
			if _, isNumber := value[key].(int64); !isNumber && value[key] != nil {
				unreadable = manifest.Below(path, key)
			}
		}
		return strings.HasPrefix(ownerPath, path)
	})
	switch {
	case unreadable != "":
		l.skip("the retry policy, because " + unreadable + " is no number")
	case l.kind() == "PyTorchJob":
		return pyTorchPolicy(field[manifest.Object](l.object, "spec"), owner, ownerPath)
	case jobSet != nil || l.object["apiVersion"] == "batch/v1":
		rules := jobRules{owner, field[manifest.Object](jobSet, "failurePolicy"), pod}
		if slices.ContainsFunc(mappings(rules.ofJobSet, "rules"), hasPatterns) {
			l.skip("which failures onJobFailureMessagePatterns matches, so the worst case is assumed")
		}
		return rules.policy(ownerPath)
	case l.kind() != "StatefulSet" && l.kind() != "LeaderWorkerSet":
		l.skip("the retry policy, which only the operator reads for this kind")
	}
	return policy{survived: enoughReplacements}
}

func pyTorchPolicy(spec, replica manifest.Object, path string) policy {
	var change string
	switch {
	case replica["restartPolicy"] == "Never":
		change = path + ".restartPolicy to OnFailure"
	case field[any](spec, "runPolicy", "backoffLimit") == int64(0):
		change = "spec.runPolicy.backoffLimit to 100"
	default:
		return policy{survived: enoughReplacements}
	}
	return policy{remedy: "Set " + change + ".", forbidsRetry: field[int64](spec, "elasticPolicy", "maxRestarts") <= 0}
}

// checkReplacement finds what in a pod template defeats the replacement of lost pods.
func (l *linter) checkReplacement(pod *inject.Preview) {
	const stuck = "The workload may stay stuck after a lost pod, because "
	switch {
	case pod.Spec.NodeName != "" || has(pod.Spec.NodeSelector, corev1.LabelHostname):
		l.add(pod, Error, PodsNotReplaceable, stuck+"the pod template names its node.", "Select a pool of nodes instead.")
	case pod.Supervised == nil && !has(pod.Labels, runLabel) && !l.isRecreatedServer(pod):
		l.add(pod, Warning, PodsNotReplaceable, stuck+"Fusebox replaces only pods whose command runs under fusebox-run, "+
			"or servers whose LeaderWorkerSet recreates all pods.",
			"Label the pod template "+runLabel+": torchrun, or plain. Leave it if a script of the image calls fusebox-run.")
	case slices.ContainsFunc(pod.Spec.Tolerations, toleratesOwnTaint):
		l.add(pod, Warning, PodsNotReplaceable, stuck+"a new pod tolerates the taint fusebox.dev/unreachable of the lost node.",
			"Tolerate only the keys that the pods need.")
	}
}

// isRecreatedServer says whether the pod has the readiness of the profile serving, and its loss brings new pods for its whole replica.
func (l *linter) isRecreatedServer(pod *inject.Preview) bool {
	isServing := l.builtIn(pod) == "serving" && field[any](l.ownProfile(pod.Profile), "spec", "readiness") != any(false)
	restartPolicy := cmp.Or(field[string](l.object, "spec", "leaderWorkerTemplate", "restartPolicy"), "RecreateGroupOnPodRestart")
	return isServing && l.kind() == "LeaderWorkerSet" && strings.HasPrefix(restartPolicy, "RecreateGroup")
}

func toleratesOwnTaint(t corev1.Toleration) bool {
	return (t.Key == "" || t.Key == "fusebox.dev/unreachable") && (t.Effect == "" || t.Effect == corev1.TaintEffectNoSchedule)
}
