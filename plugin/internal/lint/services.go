package lint

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/labels"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

var kindsOfServers = []string{"StatefulSet", "Deployment", "DaemonSet", "LeaderWorkerSet"}

// DependsOnServices says whether the findings for the workload depend on the Services among its neighbours.
func DependsOnServices(workload manifest.Object, around Surroundings) bool {
	l := run(workload, around)
	return slices.ContainsFunc(l.pods, func(pod inject.Preview) bool { return l.mayBeMarked(&pod) })
}

// mayBeMarked says whether a group or a profile asks to take the pod out of its Services when it fails.
func (l *linter) mayBeMarked(pod *inject.Preview) bool {
	if !pod.HasAgent || !slices.Contains(kindsOfServers, l.kind()) {
		return false
	}
	return asksForMarks(l.ownProfile(pod.Profile)) || slices.ContainsFunc(l.Neighbours, func(each manifest.Object) bool {
		return isOwnGroup(each) && asksForMarks(each) && l.maySelect(selectorOf(each), pod)
	})
}

func asksForMarks(settings manifest.Object) bool {
	spec := field[manifest.Object](settings, "spec")
	remediation := field[manifest.Object](spec, "remediation")
	isJob := spec["type"] == "DistributedJob" || spec["extends"] == "training" || spec["extends"] == "unattended"
	return !isJob && (remediation["mode"] == "Enforce" || remediation["mode"] == "DryRun") &&
		(remediation["podAction"] != "None" || remediation["replace"] == true)
}

// checkServices finds the Services that go on sending requests to a failed pod.
func (l *linter) checkServices() {
	for _, service := range l.Neighbours {
		if service["kind"] != "Service" || !field[bool](service, "spec", "publishNotReadyAddresses") || selectsOnePod(service) {
			continue
		}
		if slices.ContainsFunc(l.pods, func(pod inject.Preview) bool {
			return l.mayBeMarked(&pod) && l.maySelect(selectorOfService(service), &pod) && !l.namesPod(service, &pod)
		}) {
			l.add(nil, Warning, ServiceKeepsFailedPods,
				"Service "+nameOf(service)+" has publishNotReadyAddresses, so it keeps a pod that Fusebox has marked as failed.",
				"Remove that setting, or send the clients' requests through a second Service without it.")
		}
	}
}

// selectsOnePod is true for the Service that gives one pod of a StatefulSet its address. It has no other pod to use.
func selectsOnePod(service manifest.Object) bool {
	selector := field[manifest.Object](service, "spec", "selector")
	return has(selector, appsv1.StatefulSetPodNameLabel) || has(selector, appsv1.PodIndexLabel)
}

// namesPod says whether the Service is the headless one that gives the pod its name in DNS. Members find each other by
// those names before they are ready, so that Service publishes unready pods by design.
func (l *linter) namesPod(service manifest.Object, pod *inject.Preview) bool {
	name := nameOf(service)
	return field[string](service, "spec", "clusterIP") == "None" &&
		(name == field[string](l.object, "spec", "serviceName") || name == pod.Spec.Subdomain ||
			l.kind() == "LeaderWorkerSet")
}

// selectorOfService selects nothing for a Service without a selector.
func selectorOfService(service manifest.Object) labels.Selector {
	selector := manifest.Object{"matchLabels": field[manifest.Object](service, "spec", "selector")}
	return selectorOf(manifest.Object{"spec": manifest.Object{"selector": selector}})
}
