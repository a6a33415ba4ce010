package lint

import (
	"slices"
	"strings"

	"fusebox.dev/plugin/internal/inject"
)

// Finding is one problem of an object. Message and Remedy are whole sentences.
type Finding struct {
	Reason   Reason   `json:"reason"`
	Severity Severity `json:"severity"`
	// Role and Template name the pod template: by its name within the workload, and by its path. Both can be empty.
	Role     string `json:"role,omitempty"`
	Template string `json:"template,omitempty"`
	Message  string `json:"message"`
	Remedy   string `json:"remedy"`
}

// Severity says how sure and how bad a finding is.
type Severity string

const (
	// Error means that the labels ask for something that will not happen.
	Error Severity = "Error"
	// Warning is a guess or a weakness.
	Warning Severity = "Warning"
)

// Reason is the kind of a finding. docs/reference/kubectl.md shows the comment of each.
type Reason string

// The reasons that the operator has too, for the same problems.
const (
	// AgentMissing means that the manifests give an intended member no agent.
	AgentMissing Reason = "AgentMissing"
	// CommandNotWrapped means that Fusebox would not restart a command, despite its label.
	CommandNotWrapped Reason = "CommandNotWrapped"
	// ContainerGuessed means that no annotation says which of several containers to wrap.
	ContainerGuessed Reason = "ContainerGuessed"
	// DeviceContainerNotWrapped means that another container than the wrapped one has the devices.
	DeviceContainerNotWrapped Reason = "DeviceContainerNotWrapped"
	// EndsAtReplacement means that the profile replaces pods, but the workload's policy allows too few replacements.
	EndsAtReplacement Reason = "EndsAtReplacement"
	// GroupNotCreated means that the label asks for a group, but the workload cannot form one.
	GroupNotCreated Reason = "GroupNotCreated"
	// LivenessProbe means that a liveness probe can kill the wrapped program while it restarts.
	LivenessProbe Reason = "LivenessProbe"
	// OptionIgnored means that fusebox-run would not use a part of fusebox.dev/run-options.
	OptionIgnored Reason = "OptionIgnored"
	// PartlyWrapped means that only some templates of a group have fusebox.dev/run.
	PartlyWrapped Reason = "PartlyWrapped"
	// PodsLeftOut means that the labelled pods do not all run together.
	PodsLeftOut Reason = "PodsLeftOut"
	// PodsNotReplaceable means that the profile replaces pods, but that may not work for these.
	PodsNotReplaceable Reason = "PodsNotReplaceable"
	// ReadinessNotApplied means that the profile asks for a readiness that would deadlock these pods.
	ReadinessNotApplied Reason = "ReadinessNotApplied"
	// RepairNotApplied means that a FailureGroup asks for repairs, but lacks the mode Enforce or DryRun.
	RepairNotApplied Reason = "RepairNotApplied"
	// SteppedAside means that other pods wait for a wrapped command's Kubernetes probe, so the pods cannot start
	// together.
	SteppedAside Reason = "SteppedAside"
)

// The reasons that only a manifest shows.
const (
	// AutoscalerCountsAgent means that the agent's requests distort the utilization that a HorizontalPodAutoscaler
	// sees.
	AutoscalerCountsAgent Reason = "AutoscalerCountsAgent"
	// CheckPortUnknown means that the pods declare or probe ports, but not that of the application check.
	CheckPortUnknown Reason = "CheckPortUnknown"
	// ClusterDNSMissing means that the pods' DNS settings may keep their agents from finding the operator.
	ClusterDNSMissing Reason = "ClusterDNSMissing"
	// EndsLate means that a workload allows many failures, and lacks a rule that ends it at exit code 119.
	EndsLate Reason = "EndsLate"
	// GroupLabelMissing means that a template has fusebox.dev/run without fusebox.dev/group.
	GroupLabelMissing Reason = "GroupLabelMissing"
	// InitContainerWaits means that an init container seems to poll the master or leader, which would deadlock.
	InitContainerWaits Reason = "InitContainerWaits"
	// InvalidObject means that the definition of a FailureGroup or FailureGroupProfile refuses this one.
	InvalidObject Reason = "InvalidObject"
	// InvalidOption means that fusebox-run would refuse the options of a hand-written command.
	InvalidOption Reason = "InvalidOption"
	// JobAmongServers means that a FailureGroup selects a Job or CronJob beside servers.
	JobAmongServers Reason = "JobAmongServers"
	// MinMembersTooHigh means that minMembers exceeds the size of the selected workloads.
	MinMembersTooHigh Reason = "MinMembersTooHigh"
	// MisplacedLabel means that a label or annotation stands where Fusebox ignores it.
	MisplacedLabel Reason = "MisplacedLabel"
	// MistypedKey means that an unknown key looks like one of Fusebox's, as fusebox.io/group does.
	MistypedKey Reason = "MistypedKey"
	// MistypedValue means that a label's value is invalid, or seems to be no profile's name.
	MistypedValue Reason = "MistypedValue"
	// NamespaceMismatch means that a FailureGroup selects no workload of its own namespace, but one of another.
	NamespaceMismatch Reason = "NamespaceMismatch"
	// PortsBlocked means that the NetworkPolicies close a port that Fusebox needs.
	PortsBlocked Reason = "PortsBlocked"
	// ScriptHidesCrash means that a shell script can exit with 0 after its program has failed.
	ScriptHidesCrash Reason = "ScriptHidesCrash"
	// SelectorMismatch means that a FailureGroup selects no workload, beside a workload that seems to be meant.
	SelectorMismatch Reason = "SelectorMismatch"
	// ServiceKeepsFailedPods means that a Service has publishNotReadyAddresses, so it keeps a pod that Fusebox marks
	// unready.
	ServiceKeepsFailedPods Reason = "ServiceKeepsFailedPods"
	// Unreadable means that a value does not fit its field, or a workload has no pod template.
	Unreadable Reason = "Unreadable"
)

// add reports a finding about a pod template, or with nil about the whole object.
func (l *linter) add(about *inject.Preview, severity Severity, reason Reason, message, remedy string) {
	finding := Finding{Reason: reason, Severity: severity, Message: message, Remedy: remedy}
	if about != nil {
		finding.Role, finding.Template = about.Role, about.Path
	}
	l.findings = append(l.findings, finding)
}

// skip notes what the manifest cannot show, as words that follow "Not checked:".
func (l *linter) skip(what string) {
	if !slices.Contains(l.notChecked, what) {
		l.notChecked = append(l.notChecked, what)
	}
}

// remedyOf returns an obstacle's remedy as a sentence.
func remedyOf(obstacle inject.Obstacle) string {
	if obstacle.Remedy == "" {
		return "Remove Fusebox's labels from the pod template."
	}
	return strings.ToUpper(obstacle.Remedy[:1]) + obstacle.Remedy[1:] + "."
}
