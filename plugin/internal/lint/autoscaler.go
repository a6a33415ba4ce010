package lint

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

// An agent may add this share to its pod's requests before a utilization target counts as shifted.
const tolerableShift = 0.1

// checkAutoscalers finds the utilization targets that the agent shifts. Utilization is a pod's use over all its requests.
func (l *linter) checkAutoscalers(pod *inject.Preview) {
	for _, scaler := range l.Neighbours {
		target := field[manifest.Object](scaler, "spec", "scaleTargetRef")
		if scaler["kind"] != "HorizontalPodAutoscaler" || target["kind"] != l.kind() || target["name"] != nameOf(l.object) {
			continue
		}
		for _, resource := range utilizationTargets(scaler) {
			agent, own := pod.AgentRequests[resource], ownRequest(pod, resource)
			if shift := agent.AsApproximateFloat64() / own; own > 0 && shift > tolerableShift {
				l.add(pod, Warning, AutoscalerCountsAgent,
					fmt.Sprintf("The agent adds %.0f %% to the pod's %s request, so HorizontalPodAutoscaler %s sees another utilization than without it.",
						100*shift, resource, nameOf(scaler)),
					fmt.Sprintf("Change its %s metric to the type ContainerResource, with the name of the server's container.", resource))
			}
		}
	}
}

// utilizationTargets knows that an autoscaler without metrics, as in autoscaling/v1, aims at a utilization of CPU.
func utilizationTargets(scaler manifest.Object) (resources []corev1.ResourceName) {
	metrics := mappings(scaler, "spec", "metrics")
	if len(metrics) == 0 {
		return []corev1.ResourceName{corev1.ResourceCPU}
	}
	for _, metric := range metrics {
		if metric["type"] == "Resource" && field[string](metric, "resource", "target", "type") == "Utilization" {
			resources = append(resources, corev1.ResourceName(field[string](metric, "resource", "name")))
		}
	}
	return resources
}

// ownRequest takes a limit for a missing request, as the API server does.
func ownRequest(pod *inject.Preview, resource corev1.ResourceName) (sum float64) {
	for _, container := range pod.OwnContainers() {
		request, isStated := container.Resources.Requests[resource]
		if !isStated {
			request = container.Resources.Limits[resource]
		}
		sum += request.AsApproximateFloat64()
	}
	return sum
}
