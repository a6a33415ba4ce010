package inject

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	runProgram      = "/var/run/fusebox/bin/fusebox-run"
	runOptions      = "FUSEBOX_RUN_OPTIONS"
	runProfile      = "FUSEBOX_RUN_PROFILE"
	maxGraceSeconds = 86400
)

var namesRunProgram = regexp.MustCompile(`(^|[\s/"'])fusebox-run($|[\s"'])`)

func (p *pod) isSupervised() bool { return slices.ContainsFunc(p.Spec.Containers, runsSupervisor) }

func runsSupervisor(c corev1.Container) bool {
	return slices.ContainsFunc(slices.Concat(c.Command, c.Args), namesRunProgram.MatchString)
}

// A pod with name servers or hosts of its own is trusted to find the operator.
func (p *pod) lacksClusterDNS() bool {
	policy := cmp.Or(p.Spec.DNSPolicy, corev1.DNSClusterFirst)
	return (policy == corev1.DNSDefault || p.Spec.HostNetwork && policy == corev1.DNSClusterFirst) &&
		p.Spec.DNSConfig == nil && len(p.Spec.HostAliases) == 0
}

// getsWrapper says whether the label wraps the command, also one that a TrainJob has yet to supply.
func (p *pod) getsWrapper() bool {
	application := *p.application()
	if p.forTrainJobs && len(application.Command) == 0 {
		application.Command = []string{"any"}
	}
	return has(p.Labels, runLabel) && !p.isSupervised() && !p.notWrappedReason(&application).Exists()
}

// wrap puts fusebox-run in front of the command, if the label asks for it.
func (p *pod) wrap() {
	if !has(p.Labels, runLabel) || p.isSupervised() {
		return
	}
	application := p.application()
	p.warning = p.guessWarning()
	if len(application.Command) == 0 && p.getsWrapper() {
		const reason = "a TrainJob's own command is wrapped only where labels add the agent; elsewhere, move it to the runtime"
		p.annotations()[notWrapped] = reason
		p.remarks = append(p.remarks, reason)
		return
	}
	if reason := p.notWrappedReason(application).String(); reason != "" {
		p.annotations()[notWrapped] = reason
		p.remarks = append(p.remarks, "its command is not wrapped: "+reason)
		return
	}
	delete(field[object](p.value, "metadata", "annotations"), notWrapped)
	p.mountFiles(application)
	application.Command = append(p.wrapper(), application.Command...)
	var words []any
	for _, word := range application.Command {
		words = append(words, word)
	}
	p.container(application.Name)["command"] = words
	// The variable also tells fusebox-run that a label has wrapped the command.
	options := object{"fieldRef": object{"fieldPath": "metadata.annotations['fusebox.dev/run-options']"}}
	profile := object{"fieldRef": object{"fieldPath": "metadata.labels['fusebox.dev/group']"}}
	addByName(p.container(application.Name), "env", []any{
		object{"name": runOptions, "valueFrom": options}, object{"name": runProfile, "valueFrom": profile},
	})
	if len(p.Spec.Containers) == 1 && !hasProbeOrHook(application) {
		p.replaceStartupProbe(agentOf(p.spec()), "wrappedPostStart")
	}
	p.changes = append(p.changes, "wrapped the command of "+application.Name)
	if p.profile() == "" {
		p.remarks = append(p.remarks, "the command waits for a group, so write a FailureGroup or add --group")
	}
}

// After a burn, the program has as long to save as when its pod is deleted. The ranks of a job end together, and a long
// wait for a free node must not fail it.
func (p *pod) wrapper() []string {
	words := []string{runProgram}
	if p.Labels[runLabel] == "torchrun" {
		words = append(words, "--torchrun", "--watch-ranks")
	}
	grace := int64(corev1.DefaultTerminationGracePeriodSeconds)
	if period := p.Spec.TerminationGracePeriodSeconds; period != nil {
		grace = max(0, min(*period, maxGraceSeconds))
	}
	words = append(words, "--agent-wait=5m", "--restarts=3", fmt.Sprintf("--grace=%ds", grace))
	if p.isJob() {
		words = append(words, "--wait-for-all", "--wait=24h")
	}
	return append(words, "--")
}

func (p *pod) isJob() bool {
	switch p.restartPolicy {
	case "Always":
		return false
	case "Never", "OnFailure", "ExitCode":
		return true
	default:
		return p.ends || p.Spec.RestartPolicy != "" && p.Spec.RestartPolicy != corev1.RestartPolicyAlways
	}
}

func (p *pod) notWrappedReason(application *corev1.Container) Obstacle {
	const remedy = "remove the label fusebox.dev/run"
	role := cmp.Or(p.Labels["jobset.sigs.k8s.io/replicatedjob-name"], p.role)
	switch {
	case !p.settings.GroupsByLabel():
		return Obstacle{"the installed chart has no groups by label", "set its value groupsByLabel.enabled"}
	case p.Labels[runLabel] != "torchrun" && p.Labels[runLabel] != "plain":
		return Obstacle{Why: "the label fusebox.dev/run must be torchrun or plain"}
	case p.mpi || strings.HasPrefix(p.Labels["training.kubeflow.org/operator-name"], "mpi") ||
		len(application.Command) > 0 && path.Base(application.Command[0]) == "sshd":
		return Obstacle{"the launcher of an MPI job starts the ranks", remedy}
	case p.ray || has(p.Labels, "ray.io/cluster"):
		return Obstacle{"Ray restarts its own workers", remedy}
	case isInitializer(role):
		return Obstacle{"an initializer runs before the other pods, so it cannot wait for them", remedy}
	case (p.jobSet || has(p.Labels, "jobset.sigs.k8s.io/jobset-name")) && slices.ContainsFunc(p.allContainers(), restartsPod):
		return Obstacle{"the in-place restart of JobSet has its own barrier", remedy}
	case p.lacksClusterDNS() && p.Labels[injectLabel] != "true":
		return Obstacle{"without the DNS of the cluster the agent cannot find the operator",
			"set dnsPolicy to ClusterFirstWithHostNet"}
	case len(application.Command) == 0:
		return Obstacle{"container " + application.Name + " has no command", "copy the entry point of its image there"}
	case !canMountFiles(application) && !slices.ContainsFunc(application.VolumeMounts, isFilesMount):
		return Obstacle{"container " + application.Name + " cannot get the mount /var/run/fusebox",
			"move the mount that is in the way"}
	default:
		return Obstacle{}
	}
}

func isFilesMount(m corev1.VolumeMount) bool {
	return m.Name == filesVolume && filesPath.MatchString(m.MountPath) && m.SubPath == ""
}

// restartsPod recognises JobSet's agent, which restarts its pod with exit code 1 unless a variable names another.
func restartsPod(c corev1.Container) bool {
	restartsAll := func(rule corev1.ContainerRestartRule) bool {
		codes := rule.ExitCodes
		return rule.Action == "RestartAllContainers" &&
			(codes == nil || slices.Contains(codes.Values, 1) == (codes.Operator == "In"))
	}
	return c.Name != agentName && slices.ContainsFunc(c.RestartPolicyRules, restartsAll) ||
		slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == "IN_PLACE_RESTART_EXIT_CODE" })
}
