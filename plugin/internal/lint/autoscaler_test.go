package lint

import "testing"

func TestUtilizationTargetThatTheAgentShiftsIsReported(t *testing.T) {
	const shifted = "Warning AutoscalerCountsAgent"
	small := server("containers: [{name: app, resources: {requests: {cpu: 100m, memory: 4Gi}}}]")
	plain := workload("autoscaling/v2 HorizontalPodAutoscaler", "scaleTargetRef: {kind: StatefulSet, name: store}")
	byCPU := with(plain, "scaleTargetRef",
		"metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization}}}], scaleTargetRef")

	expect(t, shifted, "ContainerResource", small, byCPU)
	expect(t, shifted, "", small, plain)
	expect(t, shifted, "", with(small, "requests", "limits"), byCPU)
	expect(t, "", "", with(small, "100m", "2"), byCPU)
	expect(t, "", "", small, with(byCPU, "cpu", "memory"))
	expect(t, "", "", small, with(byCPU, "Utilization", "AverageValue"))
	expect(t, "", "", small, with(byCPU, "type: Resource", "type: ContainerResource"))
	expect(t, "", "", small, with(byCPU, "name: store", "name: other"))
	expect(t, "", "", with(small, injected, "app: store"), byCPU)
	expect(t, "", "", server(app), byCPU)
}
