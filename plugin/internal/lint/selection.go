package lint

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
)

// checkJobAmongServers finds a backup or a migration that has the labels of its servers.
func (l *linter) checkJobAmongServers(selected []*linter) {
	if !slices.ContainsFunc(selected, func(each *linter) bool { return slices.Contains(kindsOfServers, each.kind()) }) {
		return
	}
	for _, each := range selected {
		if each.kind() == "Job" || each.kind() == "CronJob" {
			l.add(nil, Warning, JobAmongServers,
				fmt.Sprintf("FailureGroup %s selects the pods of %s beside its servers. They would count as members, or as pods that lack an agent.",
					nameOf(l.object), inject.Name(each.object)),
				"Add a label that only the servers have to the selector. A selector cannot be changed, so delete an existing FailureGroup first.")
		}
	}
}

// checkNamespace is for a group that selects nothing in its own namespace. An object that names none goes wherever kubectl
// sends it, so that is only a warning.
func (l *linter) checkNamespace(own string, workloads map[string][]*linter) {
	selects := func(each *linter) bool { return each.mayBeIn(l.object) }
	if !isOwnGroup(l.object) || l.found(InvalidObject, SelectorMismatch) || slices.ContainsFunc(workloads[own], selects) {
		return
	}
	for _, other := range slices.Sorted(maps.Keys(workloads)) {
		i := slices.IndexFunc(workloads[other], func(each *linter) bool { return selects(each) && !each.isInOwnGroup() })
		if i < 0 {
			continue
		}
		severity, unnamed := Error, "that of kubectl's context"
		if own == "" || other == "" {
			severity = Warning
		}
		l.add(nil, severity, NamespaceMismatch,
			fmt.Sprintf("A group sees only pods of its own namespace. That of FailureGroup %s is %s, and that of %s is %s.",
				nameOf(l.object), cmp.Or(own, unnamed), inject.Name(workloads[other][i].object), cmp.Or(other, unnamed)),
			"Give both the same metadata.namespace.")
		return
	}
}

// checkPortOfCheck passes over pods that name no port, because a server need not declare its ports.
func (l *linter) checkPortOfCheck(selected []*linter) {
	var port int64
	for _, kind := range []string{"httpGet", "tcpSocket", "grpc"} {
		port = cmp.Or(port, field[int64](l.object, "spec", "detection", "application", kind, "port"))
	}
	for _, workload := range selected {
		for _, pod := range workload.pods {
			named := namedPorts(&pod)
			if port != 0 && len(named) > 0 && !slices.Contains(named, fmt.Sprint(port)) && workload.maySelect(selectorOf(l.object), &pod) {
				l.add(nil, Warning, CheckPortUnknown,
					fmt.Sprintf("The application check asks port %d, but the pods of %s name only %s. A member whose check never passes stays unhealthy.",
						port, inject.Name(workload.object), strings.Join(named, ", ")),
					"Correct the port of detection.application, or declare it in the container.")
			}
		}
	}
}

// namedPorts returns the numbers of the ports that the pod declares or probes.
func namedPorts(pod *inject.Preview) (numbers []string) {
	var ports []int32
	for _, declared := range declaredPorts(pod) {
		ports = append(ports, declared.ContainerPort)
	}
	for _, container := range pod.OwnContainers() {
		for _, probe := range []*corev1.Probe{container.StartupProbe, container.ReadinessProbe, container.LivenessProbe} {
			ports = append(ports, portOf(probe))
		}
	}
	slices.Sort(ports)
	for _, port := range slices.Compact(ports) {
		if port != 0 {
			numbers = append(numbers, fmt.Sprint(port))
		}
	}
	return numbers
}

// portOf returns 0 if the probe has no port with a number.
func portOf(probe *corev1.Probe) int32 {
	switch {
	case probe == nil:
		return 0
	case probe.HTTPGet != nil:
		return probe.HTTPGet.Port.IntVal
	case probe.TCPSocket != nil:
		return probe.TCPSocket.Port.IntVal
	case probe.GRPC != nil:
		return probe.GRPC.Port
	default:
		return 0
	}
}
