package inject

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/manifest"
)

// Preview says what the labels make of the pods of one template. It also holds for a template that Inject has changed.
type Preview struct {
	// PodTemplateSpec is the template as it is written.
	corev1.PodTemplateSpec
	// Role tells the templates of a workload apart. Path leads to the template, and is empty in a Pod.
	Role, Path string
	// Unreadable names a value that does not fit its field. The fields below are then empty.
	Unreadable Obstacle
	// Profile is that of the pod, or else that of its namespace, or empty.
	Profile string
	// HasAgent is true if the pod has or gets an agent. NoAgent says why not, if a label asks for one.
	HasAgent bool
	NoAgent  Obstacle
	// AgentRequests are those of that agent.
	AgentRequests corev1.ResourceList
	// LacksClusterDNS is true if the pod cannot look up the operator's Service.
	LacksClusterDNS bool
	// Supervised is the container that runs under fusebox-run, or nil. NotWrapped says why not, if the label asks for it.
	Supervised *corev1.Container
	NotWrapped Obstacle
	// Refused says why the command is not wrapped, if admission refuses the workload because its pods would get no ranks.
	Refused Obstacle
	// ByLabel is true if the label has chosen that container, and Injected if its command already has the wrapper.
	ByLabel, Injected bool
	// Guessed is true if the label has taken the first of several containers, and that is not the only one with devices.
	Guessed bool
	// DeviceHolder names a container that has devices, while the supervised one has none.
	DeviceHolder string
	// Wrapper has the words that the label would put in front of the command.
	Wrapper []string
}

// OwnContainers returns the containers and sidecars, without the agent.
func (p *Preview) OwnContainers() []corev1.Container {
	sidecars := slices.DeleteFunc(slices.Clone(p.Spec.InitContainers), func(c corev1.Container) bool {
		return c.RestartPolicy == nil || *c.RestartPolicy != corev1.ContainerRestartPolicyAlways
	})
	return slices.DeleteFunc(slices.Concat(p.Spec.Containers, sidecars), func(c corev1.Container) bool { return c.Name == agentName })
}

// Previews returns one Preview for each pod template, and changes nothing. The Namespace object is nil if it is not known.
func Previews(workload manifest.Object, settings *Settings, namespace manifest.Object) []Preview {
	var previews []Preview
	for _, found := range findTemplates(workload) {
		previews = append(previews, previewOf(workload, found, settings, namespace))
	}
	return previews
}

func previewOf(workload object, found template, settings *Settings, namespace object) Preview {
	kind, _ := kindOf(workload)
	p := &pod{template: found, kind: kind, settings: settings, namespace: namespace}
	preview := Preview{Role: found.role, Path: found.path, Unreadable: p.read()}
	if !preview.Unreadable.Exists() {
		preview.PodTemplateSpec, preview.Profile = p.PodTemplateSpec, p.profile()
		p.previewAgent(&preview)
		p.previewCommand(&preview)
		preview.Wrapper, preview.Refused = p.wrapper(), p.refusal(workload, &preview)
	}
	return preview
}

func (p *pod) hasAgent() bool { return agentOf(field[object](p.value, "spec")) != nil }

// meetsAdmission says whether a label brings the pod before the chart's injection policy.
func (p *pod) meetsAdmission() bool {
	asks := p.profile() != "" || p.Labels[injectLabel] == "true" || p.namespaceLabel(injectLabel) == "true"
	return asks && p.Labels[injectLabel] != "false"
}

func (p *pod) previewAgent(preview *Preview) {
	var resources object
	if p.hasAgent() {
		preview.HasAgent, resources = true, field[object](agentOf(p.spec()), "resources")
	} else if p.meetsAdmission() {
		preview.NoAgent = p.skipReason()
		preview.HasAgent, resources = !preview.NoAgent.Exists(), p.agentResources()
	}
	var typed corev1.ResourceRequirements
	if preview.HasAgent && convert(resources, &typed) == nil {
		preview.AgentRequests = typed.Requests
	}
	preview.LacksClusterDNS = p.lacksClusterDNS()
}

func (p *pod) previewCommand(preview *Preview) {
	switch i := slices.IndexFunc(p.Spec.Containers, runsSupervisor); {
	case i >= 0:
		preview.Supervised = &p.Spec.Containers[i]
		preview.Injected = slices.ContainsFunc(preview.Supervised.Env, func(e corev1.EnvVar) bool { return e.Name == runOptions })
		preview.ByLabel = preview.Injected
	case !preview.HasAgent || !has(p.Labels, runLabel):
		return
	case p.notWrappedReason(p.application()).Exists():
		preview.NotWrapped = p.notWrappedReason(p.application())
		return
	case p.hasAgent() && (p.Annotations[agentFrom] != "inject" || !p.meetsAdmission()):
		preview.NotWrapped = Obstacle{"the template already has an agent, so admission leaves it alone",
			"remove the container " + agentName}
		return
	default:
		preview.Supervised, preview.ByLabel = p.application(), true
	}
	holders := slices.DeleteFunc(p.workers(), func(c corev1.Container) bool { return !hasDevice(c) })
	preview.Guessed = preview.ByLabel && p.guesses() && (len(holders) != 1 || !hasDevice(*preview.Supervised))
	if !slices.ContainsFunc(holders, runsSupervisor) {
		preview.DeviceHolder = p.deviceHolder(*preview.Supervised)
	}
}

// Shape says whether a built-in profile can make a group of a workload's pods.
type Shape int

// The shapes of a workload.
const (
	// Together is also the shape of a workload whose size is not known.
	Together Shape = iota
	// WatchedOnly is a kind that gets a group, but whose commands never restart together.
	WatchedOnly
	OnePod
	NotTogether
	// Ungrouped is a kind for which no built-in profile makes a group.
	Ungrouped
)

// ShapeOf returns the workload's shape, and names a size that is not a number.
func ShapeOf(workload manifest.Object) (Shape, Obstacle) {
	kind, _ := kindOf(workload)
	switch size := unreadableSize(workload, kind); {
	case kind.byOwnLabel && (kind.ends || kind.mpi):
		return WatchedOnly, Obstacle{}
	case kind.byOwnLabel || size.Exists():
		return Together, size
	case !slices.Contains(groupedOwners, kind.owner):
		return Ungrouped, Obstacle{}
	default:
		return map[int64]Shape{1: OnePod, staged: NotTogether}[countPods(workload, kind, true)], Obstacle{}
	}
}

// IsWorkload says whether the object is of a kind that has pod templates.
func IsWorkload(candidate manifest.Object) bool {
	_, known := kindOf(candidate)
	return known
}

// LacksTemplate says whether a workload that needs a pod template has none. A RayJob can use a cluster that exists.
func LacksTemplate(candidate manifest.Object) bool {
	return IsWorkload(candidate) && candidate["kind"] != "RayJob" && len(findTemplates(candidate)) == 0
}

// Name returns the kind and name of an object, such as "Job train".
func Name(of manifest.Object) string {
	metadata := field[object](of, "metadata")
	return strings.TrimSpace(field[string](of, "kind") + " " +
		cmp.Or(field[string](metadata, "name"), field[string](metadata, "generateName")))
}
