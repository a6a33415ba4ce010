package lint

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

// These rules cover only workloads without rules of their own for failures. The operator evaluates such rules.

// A limit that allows so many replaced pods gets no warning, as in the operator.
const enoughReplacements = 25

var noRestarts = regexp.MustCompile(`--restarts[=\s]+0(\s|$)`)

// limits are what a workload's own policy allows for the pods of one template.
type limits struct {
	// owner is the Job's spec or the replica spec that holds the template, and path leads to it.
	owner manifest.Object
	path  string
	// failures is the number of failed pods that the workload survives, or unknown.
	failures int64
}

const unknown = -1

func (l *linter) limitsOf(pod *inject.Preview) limits {
	found := limits{path: strings.TrimSuffix(pod.Path, ".template"), failures: unknown}
	var jobSet manifest.Object
	manifest.Walk(l.object, func(path string, value manifest.Object) bool {
		if path == found.path {
			found.owner = value
		} else if has(value, "replicatedJobs") {
			jobSet = value
		}
		return path == "" || strings.HasPrefix(found.path, path)
	})
	switch {
	case l.kind() == "PyTorchJob":
		if found.owner["restartPolicy"] == "Never" {
			found.failures = 0
		}
	case jobSet == nil && l.object["apiVersion"] != "batch/v1", len(field[[]any](jobSet, "failurePolicy", "rules")) > 0:
	default:
		if perJob := backoffLimit(found.owner); perJob != unknown {
			found.failures = (perJob+1)*(field[int64](jobSet, "failurePolicy", "maxRestarts")+1) - 1
		}
	}
	return found
}

func backoffLimit(job manifest.Object) int64 {
	const byDefault = 6
	for _, key := range []string{"backoffLimitPerIndex", "backoffLimit"} {
		if limit, isNumber := job[key].(int64); isNumber {
			return limit
		} else if job[key] != nil {
			return unknown
		}
	}
	return byDefault
}

func (l *linter) checkRetries(pod *inject.Preview) {
	limits := l.limitsOf(pod)
	if !pod.ByLabel || limits.failures != 0 || noRestarts.MatchString(pod.Annotations[runOptions]) ||
		field[int64](l.object, "spec", "elasticPolicy", "maxRestarts") > 0 {
		return
	}
	change := ".backoffLimit to 3"
	if l.kind() == "PyTorchJob" {
		change = ".restartPolicy to OnFailure"
	} else if has(limits.owner, "backoffLimitPerIndex") {
		change = ".backoffLimitPerIndex to 3"
	}
	l.add(pod, Warning, RestartsWithoutRetry, "The workload allows no retry, but "+runLabel+" starts its command again after a failure. "+
		"A program that does not resume can overwrite its checkpoints.",
		"If it resumes, set "+limits.path+change+". Otherwise annotate the pod template "+runOptions+": --restarts=0.")
}

// checkReplacement finds what defeats the replacement of lost pods under unattended.
func (l *linter) checkReplacement(pod *inject.Preview) {
	const stuck = "The workload may stay stuck after a lost pod, because "
	switch {
	case pod.Supervised == nil && !has(pod.Labels, runLabel):
		l.add(pod, Warning, PodsNotReplaceable, stuck+"Fusebox replaces only pods whose command runs under fusebox-run.",
			"Label the pod template "+runLabel+": torchrun, or plain. Leave it if a script of the image calls fusebox-run.")
		return
	case pod.Spec.NodeName != "" || has(pod.Spec.NodeSelector, corev1.LabelHostname):
		l.add(pod, Error, PodsNotReplaceable, stuck+"the pod template names its node.", "Select a pool of nodes instead.")
	case slices.ContainsFunc(pod.Spec.Tolerations, toleratesOwnTaint):
		l.add(pod, Warning, PodsNotReplaceable, stuck+"a new pod tolerates the taint fusebox.dev/unreachable of the lost node.",
			"Tolerate only the keys that the pods need.")
	}
	limits := l.limitsOf(pod)
	if limits.failures == unknown || limits.failures >= enoughReplacements || has(limits.owner, "podFailurePolicy") {
		return
	}
	remedy := "Set " + limits.path + ".podFailurePolicy to {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget, status: \"True\"}]}]}."
	if l.kind() == "PyTorchJob" {
		remedy = "Set " + limits.path + ".restartPolicy to OnFailure."
	} else if pod.Spec.RestartPolicy != corev1.RestartPolicyNever {
		remedy += " That needs restartPolicy: Never in the pod template."
	}
	if limits.failures == 0 {
		l.add(pod, Error, EndsAtReplacement, "The workload's own policy ends it the first time that Fusebox replaces a pod.", remedy)
	} else {
		l.add(pod, Warning, EndsAtReplacement, "The workload's own policy counts each pod that Fusebox replaces, and can end it in a bad night.", remedy)
	}
}

func toleratesOwnTaint(t corev1.Toleration) bool {
	return (t.Key == "" || t.Key == "fusebox.dev/unreachable") && (t.Effect == "" || t.Effect == corev1.TaintEffectNoSchedule)
}
