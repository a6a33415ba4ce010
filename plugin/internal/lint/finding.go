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

// Reason is the kind of a finding. docs/reference/kubectl.md explains each.
type Reason string

// The reasons that the operator has too, for the same problems.
const (
	AgentMissing              Reason = "AgentMissing"
	CommandNotWrapped         Reason = "CommandNotWrapped"
	ContainerGuessed          Reason = "ContainerGuessed"
	DeviceContainerNotWrapped Reason = "DeviceContainerNotWrapped"
	EndsAtReplacement         Reason = "EndsAtReplacement"
	GroupNotCreated           Reason = "GroupNotCreated"
	LivenessProbe             Reason = "LivenessProbe"
	OptionIgnored             Reason = "OptionIgnored"
	PartlyWrapped             Reason = "PartlyWrapped"
	PodsLeftOut               Reason = "PodsLeftOut"
	PodsNotReplaceable        Reason = "PodsNotReplaceable"
	ReadinessNotApplied       Reason = "ReadinessNotApplied"
	RepairNotApplied          Reason = "RepairNotApplied"
	SteppedAside              Reason = "SteppedAside"
)

// The reasons that only a manifest shows.
const (
	AutoscalerCountsAgent  Reason = "AutoscalerCountsAgent"
	CheckPortUnknown       Reason = "CheckPortUnknown"
	ClusterDNSMissing      Reason = "ClusterDNSMissing"
	EndsLate               Reason = "EndsLate"
	GroupLabelMissing      Reason = "GroupLabelMissing"
	InitContainerWaits     Reason = "InitContainerWaits"
	InvalidObject          Reason = "InvalidObject"
	InvalidOption          Reason = "InvalidOption"
	JobAmongServers        Reason = "JobAmongServers"
	MinMembersTooHigh      Reason = "MinMembersTooHigh"
	MisplacedLabel         Reason = "MisplacedLabel"
	MistypedKey            Reason = "MistypedKey"
	MistypedValue          Reason = "MistypedValue"
	NamespaceMismatch      Reason = "NamespaceMismatch"
	PortsBlocked           Reason = "PortsBlocked"
	ScriptHidesCrash       Reason = "ScriptHidesCrash"
	SelectorMismatch       Reason = "SelectorMismatch"
	ServiceKeepsFailedPods Reason = "ServiceKeepsFailedPods"
	Unreadable             Reason = "Unreadable"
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
