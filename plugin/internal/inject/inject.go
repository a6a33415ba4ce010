// Package inject adds the agent and fusebox-run to pod templates, by the rules of the chart's admission policy.
//
// The agent's container comes from the chart. The rules stand here and in the chart's injection.yaml, and
// test_pod_labels.py compares the results of both on a real API server.
package inject

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/manifest"
)

const (
	agentName   = "fusebox-agent"
	injectLabel = "fusebox.dev/inject"
	groupLabel  = "fusebox.dev/group"
	runLabel    = "fusebox.dev/run"
	notInjected = "fusebox.dev/not-injected"
	notWrapped  = "fusebox.dev/not-wrapped"
	// agentFrom with the value inject lets admission wrap a command that reaches the pod later, as that of a TrainJob does.
	agentFrom = "fusebox.dev/agent-from"
)

// Injector changes workloads. Group and Run are empty, or the values for the labels of these names.
type Injector struct {
	Settings   *Settings
	Group, Run string
	// Namespace is that of objects that name none, or empty if it is not known.
	Namespace string
	// FindNamespace returns a Namespace object, or nil if it is not known. The empty name is the current namespace.
	FindNamespace func(name string) (manifest.Object, error)
}

// Inject changes the pod templates of one object. It returns a line about each, or else one about the object.
// A result that admission would refuse is an error.
func (in *Injector) Inject(workload manifest.Object) ([]string, error) {
	name, templates := Name(workload), findTemplates(workload)
	switch {
	case workload["kind"] == "TrainJob":
		return []string{name + ": " + aboutTrainJob(workload)}, nil
	case LacksTemplate(workload):
		return nil, errors.New(name + ": found no pod template with spec.containers; check its indentation")
	case len(templates) == 0:
		return []string{name + ": unchanged: found no pod template"}, nil
	}
	var lines []string
	for _, found := range templates {
		subject := name
		if found.role != "" {
			subject += " (" + found.role + ")"
		}
		p := &pod{template: found, settings: in.Settings}
		outcome, err := in.injectTemplate(workload, p)
		if refused := previewOf(workload, found, in.Settings, p.namespace).Refused; err == nil && refused.Exists() && in.watches(workload) {
			err = refusalError(refused)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", subject, err)
		}
		lines = append(lines, subject+": "+outcome)
		if p.warning != "" {
			lines = append(lines, "Warning: "+subject+": "+p.warning)
		}
	}
	return lines, nil
}

func aboutTrainJob(job object) string {
	command := field[[]any](job, "spec", "trainer", "command")
	if len(command) > 0 && command[0] != runProgram {
		return "unchanged: its command replaces that of its runtime, and is wrapped only where labels add the agent; " +
			"elsewhere, move the command to the runtime"
	}
	return "unchanged: its pod template is in its runtime"
}

func (in *Injector) namespaceOf(workload object) string {
	return cmp.Or(field[string](workload, "metadata", "namespace"), in.Namespace)
}

// watches is also true if the workload's namespace is not known.
func (in *Injector) watches(workload object) bool {
	return in.namespaceOf(workload) == "" || in.Settings.Watches(in.namespaceOf(workload))
}

func (in *Injector) injectTemplate(workload object, p *pod) (string, error) {
	labels := field[object](p.value, "metadata", "labels")
	asks := labels[injectLabel] == "true" || has(labels, groupLabel)
	kind, known := kindOf(workload)
	namespace := in.namespaceOf(workload)
	switch {
	case labels[injectLabel] == "false":
		return "unchanged: it has the label fusebox.dev/inject=false", nil
	case !known && !asks:
		return "unchanged: this kind is not known; to add the agent, label its pod template fusebox.dev/inject=true", nil
	case !in.watches(workload):
		return "unchanged: the operator does not watch namespace " + namespace + "; add it to watchNamespaces", nil
	}
	p.kind = kind
	if problem := p.read(); problem.Exists() {
		return "", errors.New(problem.String())
	}
	var err error
	if p.namespace, err = in.FindNamespace(namespace); err != nil {
		return "", err
	}
	if reason := in.whyNoGroup(workload, p); reason == "" || has(labels, groupLabel) {
		p.label(groupLabel, in.Group)
		p.label(runLabel, in.Run)
		if reason != "" {
			p.remarks = append(p.remarks, "it may get no group: "+reason)
		} else if size := unreadableSize(workload, kind); size.Exists() {
			p.remarks = append(p.remarks, "its size is not checked: "+size.Why)
		}
	} else if size := unreadableSize(workload, kind); size.Exists() && !isInitializer(p.role) {
		// Without the size, it is unknown whether the workload can have a group.
		return "", errors.New(size.String())
	} else if asks {
		p.remarks = append(p.remarks, "it gets no labels: "+reason)
	} else {
		return "unchanged: " + reason + "; to include it anyway, label its pod template fusebox.dev/group", nil
	}
	p.inject()
	return p.outcome(), nil
}

// whyNoGroup keeps --group from the pods beside a job, because they would only get an idle agent.
func (in *Injector) whyNoGroup(workload object, p *pod) string {
	switch {
	case in.Group == "":
		return ""
	case !p.canJoin(in.Group) && !p.byOwnLabel:
		return "the profile " + in.Group + " makes no group for this kind"
	case isInitializer(p.role):
		return "an initializer runs before the other pods"
	default:
		return obstacle(workload, p.kind)
	}
}

// pod is a template on its way through the rules. They read the typed fields, and write to the template's value.
type pod struct {
	template
	kind
	corev1.PodTemplateSpec
	settings  *Settings
	namespace object
	// changes and remarks make the line for the user.
	changes, remarks []string
	// warning gets a line of its own.
	warning string
}

func (p *pod) read() Obstacle {
	if convert(p.value, &p.PodTemplateSpec) != nil {
		return locate(p.path, p.value, func(part any) error { return convert(part, &corev1.PodTemplateSpec{}) })
	}
	if len(p.Spec.Containers) == 0 || !every(p.Spec.Containers, func(c corev1.Container) bool {
		return named(field[[]any](p.value, "spec", "containers"), c.Name) != nil
	}) {
		return Obstacle{manifest.Below(p.path, "spec.containers") + " must list containers with names", "check its indentation"}
	}
	if len(p.OwnerReferences) > 0 {
		p.owner = p.OwnerReferences[0].Kind
	}
	return Obstacle{}
}

func (p *pod) inject() {
	if agent := agentOf(p.spec()); agent != nil {
		p.keepAgent(agent)
	} else if reason := p.skipReason().String(); reason != "" {
		p.annotations()[notInjected] = reason
		p.remarks = append(p.remarks, "it gets no agent: "+reason)
	} else {
		p.addAgent()
		p.wrap()
		p.addReadinessProbe()
	}
}

// keepAgent handles a template with an agent, which may have been adapted by hand.
func (p *pod) keepAgent(agent object) {
	if agent["image"] == p.settings.agent["image"] {
		p.remarks = append(p.remarks, "it already has the agent")
		if p.wrap(); len(p.changes) > 0 {
			p.addReadinessProbe()
		}
	} else {
		p.remarks = append(p.remarks, fmt.Sprintf("it keeps its command and its agent %v; to get %v, remove the container %s",
			agent["image"], p.settings.agent["image"], agentName))
	}
	if has(agent, restartRules) && !has(p.settings.agent, restartRules) && !p.settings.areDefaults {
		removeRestartRule(agent)
		p.changes = append(p.changes, "removed the rule for restarts in place, which this cluster does not have")
	}
}

func (p *pod) outcome() string {
	if len(p.changes) == 0 {
		return strings.Join(p.remarks, "; ")
	}
	return strings.Join(append([]string{strings.Join(p.changes, ", ")}, p.remarks...), "; ")
}
