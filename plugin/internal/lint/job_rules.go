package lint

import (
	"cmp"
	"math"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

const (
	defaultBackoffLimit = 6
	ignoreDisruption    = "{action: Ignore, onPodConditions: [{type: DisruptionTarget, status: \"True\"}]}"
	// A pod on a dead node has no exit code, and one on a live node has that of a signal.
	noExitCode, killed, terminated = 0, 137, 143
	// With this exit code, Fusebox gives a job up.
	givenUp    = 119
	failJob    = "{action: FailJob, onExitCodes: {operator: In, values: [119]}}"
	failJobSet = "{name: givenUp, action: FailJobSet, onJobFailureReasons: [PodFailurePolicy]}"
	// A workload that survives more failed pods than this needs those rules.
	manyFailures = 30
)

// jobRules are a Job's spec, and the failurePolicy of its JobSet, which may be nil.
type jobRules struct {
	job, ofJobSet manifest.Object
	pod           *inject.Preview
}

// jobLimit is a number of failed pods, and the reason with which the Job fails beyond it. That is empty if only one
// index is given up.
type jobLimit struct {
	survived int64
	reason   string
}

func (r jobRules) policy(path string) policy {
	found := policy{remedy: "Set " + path + ".podFailurePolicy to {rules: [" + ignoreDisruption + "]}."}
	if len(mappings(r.job, "podFailurePolicy", "rules")) > 0 {
		found.remedy = "Begin " + path + ".podFailurePolicy.rules with " + ignoreDisruption + "."
	} else if r.pod.Spec.RestartPolicy != corev1.RestartPolicyNever {
		found.remedy += " That needs restartPolicy: Never in the pod template."
	}
	found.survived = r.survived(slices.Concat(r.limits(noExitCode, true), r.limits(killed, true), r.limits(terminated, true)))
	found.giveUpRemedy = r.giveUpRemedy(path)
	if reason := r.reasonWithoutRetry(); reason != "" {
		found.forbidsRetry = !slices.ContainsFunc(r.actionsAfter(reason), func(action string) bool {
			return isFreeRestart(action) || r.maxRestarts() > 0 && strings.HasPrefix(action, "Restart")
		})
	}
	return found
}

// reasonWithoutRetry returns the reason with which the Job fails, at once or in the end, if it retries no failed pod.
func (r jobRules) reasonWithoutRetry() string {
	allAreFatal := true
	for code := int64(1); code <= 255; code++ {
		allAreFatal = allAreFatal && strings.HasPrefix(r.actionFor(code, false), "Fail")
	}
	switch {
	case allAreFatal && r.actionFor(1, false) == "FailJob":
		return "PodFailurePolicy"
	case r.job["backoffLimit"] == int64(0):
		return "BackoffLimitExceeded"
	case allAreFatal || r.job["backoffLimitPerIndex"] == int64(0):
		return cmp.Or(r.reasonOfFailedIndex(), "FailedIndexes")
	}
	return ""
}

// actionFor returns the action of the podFailurePolicy for a pod with this exit code; empty if no rule matches.
func (r jobRules) actionFor(exitCode int64, disrupted bool) string {
	for _, rule := range mappings(r.job, "podFailurePolicy", "rules") {
		if r.matches(rule, exitCode, disrupted) {
			return field[string](rule, "action")
		}
	}
	return ""
}

// giveUpRemedy returns the missing rules, if a pod that exits with givenUp is followed by many retries. Only a Job with
// restartPolicy Never can have such a rule.
func (r jobRules) giveUpRemedy(path string) string {
	limits := r.limits(givenUp, false)
	if r.pod.Spec.RestartPolicy != corev1.RestartPolicyNever || r.survived(limits) <= manyFailures {
		return ""
	}
	var steps []string
	if !slices.Contains(limits, jobLimit{0, "PodFailurePolicy"}) {
		steps = append(steps, "Add "+failJob+" to "+path+".podFailurePolicy.rules, before other rules for exit codes.")
	}
	if r.ofJobSet != nil && !slices.Equal(r.actionsAfter("PodFailurePolicy"), []string{"FailJobSet"}) {
		steps = append(steps, "Begin the JobSet's failurePolicy.rules with "+failJobSet+".")
	}
	return strings.Join(steps, " ")
}

// survived returns how many failed pods the workload survives in the worst case, if each counts against these limits.
func (r jobRules) survived(limits []jobLimit) int64 {
	least := int64(math.MaxInt64)
	for _, limit := range limits {
		for _, action := range r.actionsAfter(limit.reason) {
			if !strings.HasPrefix(action, "Restart") {
				least = min(least, limit.survived)
			} else if !isFreeRestart(action) {
				least = min(least, (limit.survived+1)*(r.maxRestarts()+1)-1)
			}
		}
	}
	return least
}

// limits returns those against which a pod with this exit code counts. An evicted pod is disrupted.
func (r jobRules) limits(exitCode int64, disrupted bool) (found []jobLimit) {
	switch r.actionFor(exitCode, disrupted) {
	case "Ignore":
		return nil
	case "FailJob":
		return []jobLimit{{0, "PodFailurePolicy"}}
	case "FailIndex":
		return []jobLimit{{0, r.reasonOfFailedIndex()}}
	}
	if perIndex, isSet := r.job["backoffLimitPerIndex"].(int64); isSet {
		found = append(found, jobLimit{perIndex, r.reasonOfFailedIndex()})
	}
	if total, isSet := r.job["backoffLimit"].(int64); isSet {
		found = append(found, jobLimit{total, "BackoffLimitExceeded"})
	} else if found == nil {
		found = append(found, jobLimit{defaultBackoffLimit, "BackoffLimitExceeded"})
	}
	return found
}

func (r jobRules) matches(rule manifest.Object, exitCode int64, disrupted bool) bool {
	if codes := field[manifest.Object](rule, "onExitCodes"); codes != nil {
		return exitCode != noExitCode && slices.Contains([]string{"", r.pod.Supervised.Name}, field[string](codes, "containerName")) &&
			slices.Contains(field[[]any](codes, "values"), any(exitCode)) == (codes["operator"] == "In")
	}
	return disrupted && slices.ContainsFunc(mappings(rule, "onPodConditions"), func(condition manifest.Object) bool {
		return condition["type"] == "DisruptionTarget" && slices.Contains([]string{"", "True"}, field[string](condition, "status"))
	})
}

func (r jobRules) reasonOfFailedIndex() string {
	if r.job["maxFailedIndexes"] == int64(0) {
		return "MaxFailedIndexesExceeded"
	}
	return ""
}

// actionsAfter returns what the JobSet may do when its Job fails. A rule with patterns may or may not apply.
func (r jobRules) actionsAfter(reason string) (actions []string) {
	if reason == "" {
		return []string{"None"}
	}
	for _, rule := range mappings(r.ofJobSet, "rules") {
		if admits(rule, "targetReplicatedJobs", r.pod.Role) && admits(rule, "onJobFailureReasons", reason) {
			if actions = append(actions, field[string](rule, "action")); !hasPatterns(rule) {
				return actions
			}
		}
	}
	return append(actions, "RestartJobSet")
}

func (r jobRules) maxRestarts() int64 { return field[int64](r.ofJobSet, "maxRestarts") }

func isFreeRestart(action string) bool { return strings.HasSuffix(action, "IgnoreMaxRestarts") }

func hasPatterns(rule manifest.Object) bool {
	return len(field[[]any](rule, "onJobFailureMessagePatterns")) > 0
}

func admits(rule manifest.Object, key, value string) bool {
	listed := field[[]any](rule, key)
	return len(listed) == 0 || slices.Contains(listed, any(value))
}
