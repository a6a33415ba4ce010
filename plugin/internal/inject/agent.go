package inject

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
)

const (
	stateVolume  = "fusebox-state"
	filesVolume  = "fusebox-files"
	restartRules = "restartPolicyRules"
	restartFlag  = "--restart-in-place"
	nonRootUser  = int64(65532)
)

var (
	filesPath      = regexp.MustCompile(`^/var/run/fusebox/?$`)
	aboveFilesPath = regexp.MustCompile(`^(/var|/run|/var/run)/?$`)
)

func (p *pod) spec() object { return child(p.value, "spec") }

func (p *pod) container(name string) object { return named(field[[]any](p.spec(), "containers"), name) }

func (p *pod) allContainers() []corev1.Container {
	return slices.Concat(p.Spec.Containers, p.Spec.InitContainers)
}

func (p *pod) addAgent() {
	agent := runtime.DeepCopyJSON(p.settings.agent)
	agent["resources"] = p.agentResources()
	p.chooseUser(child(agent, "securityContext"))
	removeRestartRule(agent)
	if rules := p.settings.agent[restartRules]; rules != nil && p.restartsInPlace() {
		agent[restartRules] = rules
		add(agent, "args", restartFlag)
	}
	if every(p.Spec.Containers, startsWarm) {
		p.replaceStartupProbe(agent, "warmPostStart")
	}
	add(p.spec(), "initContainers", agent)
	addByName(p.spec(), "volumes", p.settings.volumes)
	addByName(p.spec(), "imagePullSecrets", field[[]any](p.settings.chart, "imagePullSecrets"))
	for i := range p.Spec.Containers {
		p.mountFiles(&p.Spec.Containers[i])
	}
	p.annotate()
	p.changes = append(p.changes, "added the agent")
}

func removeRestartRule(agent object) {
	delete(agent, restartRules)
	if args := field[[]any](agent, "args"); args != nil {
		agent["args"] = slices.DeleteFunc(args, func(arg any) bool { return arg == restartFlag })
	}
}

// replaceStartupProbe lets the containers start at the same time as the agent, if the chart has a hook under that key.
// A probe or hook that was adapted by hand stays.
func (p *pod) replaceStartupProbe(agent object, key string) {
	hook := p.settings.chart[key]
	if hook != nil && reflect.DeepEqual(agent["startupProbe"], p.settings.agent["startupProbe"]) &&
		field[any](agent, "lifecycle", "postStart") == nil {
		delete(agent, "startupProbe")
		child(agent, "lifecycle")["postStart"] = hook
	}
}

// A container's own probes and hook would count the time in which the agent starts.
func hasProbeOrHook(c *corev1.Container) bool {
	return cmp.Or(c.StartupProbe, c.LivenessProbe, c.ReadinessProbe) != nil || c.Lifecycle != nil && c.Lifecycle.PostStart != nil
}

// fusebox-run --warm waits for the agent by itself, and imports during that wait.
func startsWarm(c corev1.Container) bool {
	return len(c.Command) > 0 && c.Command[0] == runProgram &&
		slices.Contains(slices.Concat(c.Command, c.Args), "--warm") && (c.Lifecycle == nil || c.Lifecycle.PostStart == nil)
}

// Nothing can be mounted below a read-only /var/run.
func canMountFiles(c *corev1.Container) bool {
	return !slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool {
		return filesPath.MatchString(m.MountPath) || m.ReadOnly && aboveFilesPath.MatchString(m.MountPath)
	})
}

func (p *pod) mountFiles(c *corev1.Container) {
	if canMountFiles(c) {
		mount := corev1.VolumeMount{Name: filesVolume, MountPath: "/var/run/fusebox"}
		c.VolumeMounts = append(c.VolumeMounts, mount)
		add(p.container(c.Name), "volumeMounts", object{"name": mount.Name, "mountPath": mount.MountPath, "readOnly": true})
	}
}

// The agent takes the application's user ID, which the cluster's policies allow, but never runs as root.
func (p *pod) chooseUser(context object) {
	delete(context, "runAsUser")
	delete(context, "runAsGroup")
	if field[any](p.spec(), "securityContext", "runAsUser") == int64(0) {
		context["runAsUser"] = nonRootUser
	}
	for _, key := range []string{"runAsUser", "runAsGroup"} {
		if id := field[int64](p.container(p.Spec.Containers[0].Name), "securityContext", key); id != 0 {
			context[key] = id
		}
	}
}

// The agent shares spec.resources, because its own could exceed them. A Guaranteed pod stays Guaranteed.
// If every container has a CPU limit, a quota may require one for the agent too.
func (p *pod) agentResources() object {
	if shared := cmp.Or(p.Spec.Resources, &corev1.ResourceRequirements{}); len(shared.Limits)+len(shared.Requests) > 0 {
		return object{}
	}
	if every(p.allContainers(), isGuaranteed) {
		return p.settings.guaranteed
	}
	resources := runtime.DeepCopyJSON(child(p.settings.agent, "resources"))
	limit := field[any](p.settings.guaranteed, "limits", "cpu")
	quantity, err := resource.ParseQuantity(fmt.Sprint(limit))
	if err == nil && quantity.Cmp(*p.settings.container.Resources.Requests.Cpu()) >= 0 &&
		every(p.allContainers(), hasCPULimit) && !hasCPULimit(p.settings.container) {
		child(resources, "limits")["cpu"] = limit
	}
	return resources
}

func hasCPULimit(c corev1.Container) bool { return has(c.Resources.Limits, corev1.ResourceCPU) }

func isGuaranteed(c corev1.Container) bool {
	return every([]corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory}, func(name corev1.ResourceName) bool {
		limit, limited := c.Resources.Limits[name]
		request, requested := c.Resources.Requests[name]
		return limited && (!requested || limit.Equal(request))
	})
}

// A wrapped command waits for its group, so its pod is not ready without one, except under training.
func (p *pod) addReadinessProbe() {
	profile, key := p.profile(), "readinessProbe"
	// A namespace's label alone must not change when a pod is ready.
	if profile == "serving" && (p.isSupervised() || has(p.Labels, groupLabel) || p.replicated || has(p.Labels, "leaderworkerset.sigs.k8s.io/name")) {
		key = "servingReadinessProbe"
	}
	probe := runtime.DeepCopyJSON(field[object](p.settings.chart, key))
	// The chart of 0.6.0 has no probe unless the tag of the agent's image is a version.
	if profile == "" || probe == nil {
		return
	}
	if profile != "training" && p.isSupervised() {
		child(probe, "httpGet")["path"] = "/readyz?awaitGroup=always"
	}
	agentOf(p.spec())["readinessProbe"] = probe
}
