package inject

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"fusebox.dev/plugin/internal/manifest"
)

// kind holds what admission would see in a pod, but only its controller puts there.
type kind struct {
	// owner is the kind of the pod's owner.
	owner string
	// ends is true if the controller gives the pod a restartPolicy other than Always.
	ends             bool
	jobSet, mpi, ray bool
	// replicated is true for a LeaderWorkerSet.
	replicated bool
	// forTrainJobs is true for a runtime, whose command a TrainJob can supply.
	forTrainJobs bool
	// byOwnLabel is true if the built-in profiles give a group to pods with a label of their own.
	byOwnLabel bool
	// givesNoRanks is true if admission checks that the pods get their ranks, because the controller sets none.
	givesNoRanks bool
}

var (
	jobSet          = kind{owner: "Job", ends: true, jobSet: true, givesNoRanks: true}
	trainingRuntime = kind{owner: "Job", ends: true, jobSet: true, forTrainJobs: true}
)

// Templates in other kinds need a label of Fusebox, because a policy or a patch can look like a template.
var kinds = map[string]kind{
	"Pod":                   {givesNoRanks: true},
	"PodTemplate":           {},
	"ReplicationController": {},
	"Deployment.apps":       {owner: "ReplicaSet", givesNoRanks: true},
	"ReplicaSet.apps":       {owner: "ReplicaSet", givesNoRanks: true},
	"DaemonSet.apps":        {owner: "DaemonSet", givesNoRanks: true},
	"StatefulSet.apps":      {owner: "StatefulSet", givesNoRanks: true},
	"Job.batch":             {owner: "Job", ends: true, givesNoRanks: true},
	"CronJob.batch":         {owner: "Job", ends: true, givesNoRanks: true},

	"JobSet.jobset.x-k8s.io":                      jobSet,
	"TrainingRuntime.trainer.kubeflow.org":        trainingRuntime,
	"ClusterTrainingRuntime.trainer.kubeflow.org": trainingRuntime,
	"LeaderWorkerSet.leaderworkerset.x-k8s.io":    {owner: "StatefulSet", replicated: true, givesNoRanks: true},
	"PyTorchJob.kubeflow.org":                     {owner: "PyTorchJob", ends: true},
	"MPIJob.kubeflow.org":                         {mpi: true, byOwnLabel: true},
	"TFJob.kubeflow.org":                          {ends: true, byOwnLabel: true},
	"JAXJob.kubeflow.org":                         {ends: true, byOwnLabel: true},
	"XGBoostJob.kubeflow.org":                     {ends: true, byOwnLabel: true},
	"PaddleJob.kubeflow.org":                      {ends: true, byOwnLabel: true},
	"Job.batch.volcano.sh":                        {byOwnLabel: true, givesNoRanks: true},
	"RayCluster.ray.io":                           {ray: true},
	"RayJob.ray.io":                               {ray: true},
	"RayService.ray.io":                           {ray: true},
}

func kindOf(workload object) (kind, bool) {
	name := schema.FromAPIVersionAndKind(field[string](workload, "apiVersion"), field[string](workload, "kind"))
	found, known := kinds[name.GroupKind().String()]
	return found, known
}

// template is a pod template within a workload, or a Pod.
type template struct {
	value object
	// role tells the templates of one workload apart: the name of a replicated job, or a key such as Worker.
	role string
	// path leads from the workload to the template.
	path string
	// restartPolicy stands beside the template in Kubeflow's replica specs, and replaces the template's.
	restartPolicy string
}

func findTemplates(workload object) []template {
	switch workload["kind"] {
	case "Pod":
		return []template{{value: workload}}
	case "PodTemplate":
		return templatesBelow(workload, "", "")
	default:
		return templatesBelow(field[object](workload, "spec"), "", "spec")
	}
}

func templatesBelow(parent object, role, path string) []template {
	var found []template
	for _, key := range slices.Sorted(maps.Keys(parent)) {
		below := manifest.Below(path, key)
		for i, item := range field[[]any](parent, key) {
			item, _ := item.(object)
			name := cmp.Or(field[string](item, "name"), field[string](item, "groupName"), role)
			found = append(found, templatesBelow(item, name, manifest.Item(below, i))...)
		}
		value, inner := field[object](parent, key), strings.TrimSuffix(key, "Template")
		if key == "template" || key == "spec" || key == "jobTemplate" {
			inner = role
		}
		if strings.HasSuffix(strings.ToLower(key), "template") && has(field[object](value, "spec"), "containers") {
			found = append(found, template{value, inner, below, field[string](parent, "restartPolicy")})
		} else {
			found = append(found, templatesBelow(value, inner, below)...)
		}
	}
	return found
}
