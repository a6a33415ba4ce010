package lint

import (
	"cmp"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

// Source is an object, with the name of the file that holds it.
type Source struct {
	File   string
	Object manifest.Object
}

// Report is the result for the objects of some files.
type Report struct {
	// Objects are the workloads, and any other object with a finding or an open question. OtherObjects counts the rest.
	Objects      []Checked `json:"objects"`
	OtherObjects int       `json:"otherObjects"`
	Errors       int       `json:"errors"`
	Warnings     int       `json:"warnings"`
}

// Checked is the result for one object.
type Checked struct {
	File      string     `json:"file"`
	Kind      string     `json:"kind"`
	Name      string     `json:"name"`
	Templates []Template `json:"templates"`
	Findings  []Finding  `json:"findings"`
	// NotChecked says what the files cannot show about this object.
	NotChecked []string `json:"notChecked,omitempty"`
}

// Template says what the labels make of a pod template that can be read.
type Template struct {
	Role    string `json:"role,omitempty"`
	Path    string `json:"path"`
	Agent   bool   `json:"agent"`
	Profile string `json:"profile,omitempty"`
	// OptedOut is true if the label fusebox.dev/inject keeps the agent out.
	OptedOut bool `json:"optedOut,omitempty"`
	// Wrapped is the container that runs under fusebox-run.
	Wrapped string `json:"wrapped,omitempty"`
	// WaitsForOperator says why the wrapped command does not start while the operator is down.
	WaitsForOperator string `json:"waitsForOperator,omitempty"`
}

// Files checks objects together: the Namespaces, the workloads and their neighbours count for each other.
// An object that names no namespace is in the given one, which can be empty.
func Files(sources []Source, settings *inject.Settings, namespace string) Report {
	namespaceOf := func(object manifest.Object) string {
		return cmp.Or(field[string](object, "metadata", "namespace"), namespace)
	}
	namespaces, neighbours := map[string]manifest.Object{}, map[string][]manifest.Object{}
	for _, each := range sources {
		switch each.Object["kind"] {
		case "Namespace":
			namespaces[nameOf(each.Object)] = each.Object
		case "FailureGroup", "FailureGroupProfile", "Service", "NetworkPolicy", "HorizontalPodAutoscaler":
			neighbours[namespaceOf(each.Object)] = append(neighbours[namespaceOf(each.Object)], each.Object)
		}
	}
	linters, workloads := make([]*linter, len(sources)), map[string][]*linter{}
	for i, each := range sources {
		name := namespaceOf(each.Object)
		linters[i] = run(each.Object, Surroundings{settings, namespaces[name], neighbours[name]})
		if len(linters[i].pods) > 0 {
			workloads[name] = append(workloads[name], linters[i])
		}
	}
	report := Report{Objects: []Checked{}}
	for i, each := range sources {
		linters[i].checkOwnGroup(workloads[namespaceOf(each.Object)])
		linters[i].checkNamespace(namespaceOf(each.Object), workloads)
		report.add(each.File, linters[i])
	}
	return report
}

func (r *Report) add(file string, l *linter) {
	if len(l.pods)+len(l.findings)+len(l.notChecked) == 0 && l.kind() != "TrainJob" {
		r.OtherObjects++
		return
	}
	checked := Checked{file, l.kind(), nameOf(l.object), []Template{}, append([]Finding{}, l.findings...), l.notChecked}
	for _, pod := range l.pods {
		template := Template{Role: pod.Role, Path: pod.Path, Agent: pod.HasAgent, Profile: pod.Profile}
		template.OptedOut = !pod.HasAgent && pod.Labels[injectLabel] == "false"
		if pod.Supervised != nil {
			template.Wrapped, template.WaitsForOperator = pod.Supervised.Name, l.whyWaitsForOperator(&pod)
		}
		if !pod.Unreadable.Exists() {
			checked.Templates = append(checked.Templates, template)
		}
	}
	for _, finding := range l.findings {
		if finding.Severity == Error {
			r.Errors++
		} else {
			r.Warnings++
		}
	}
	r.Objects = append(r.Objects, checked)
}

func nameOf(object manifest.Object) string {
	return cmp.Or(field[string](object, "metadata", "name"), field[string](object, "metadata", "generateName"))
}
