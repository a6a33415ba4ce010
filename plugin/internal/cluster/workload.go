package cluster

import (
	"context"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
)

// Kind is a kind of workload that a command line can name.
type Kind struct {
	// Word stands for the kind in messages, and is a valid KIND.
	Word string
	// Name is the kind of its objects, such as JobSet.
	Name     string
	Resource schema.GroupVersionResource
	// nameLabel is the label of its pods that holds its name. It is empty if only owner references tell.
	nameLabel string
	shortName string
}

const kubeflowName = "training.kubeflow.org/job-name"

// The kinds that need special rules.
var (
	PodKind      = newKind("pod", "v1", "Pod", "", "po")
	jobSetKind   = newKind("jobset", "jobset.x-k8s.io/v1alpha2", "JobSet", "jobset.sigs.k8s.io/jobset-name", "js")
	trainJobKind = newKind("trainjob", "trainer.kubeflow.org/v1alpha1", "TrainJob", jobSetKind.nameLabel, "")
	lwsKind      = newKind(
		"lws", "leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "leaderworkerset.sigs.k8s.io/name", "")
	deploymentKind = newKind("deployment", "apps/v1", "Deployment", "", "deploy")
)

// kinds has Job before Volcano's Job, so that the word job means the same as in kubectl.
var kinds = []Kind{
	newKind("job", "batch/v1", "Job", "batch.kubernetes.io/job-name", ""),
	jobSetKind, trainJobKind, lwsKind,
	newKind("pytorchjob", "kubeflow.org/v1", "PyTorchJob", kubeflowName, ""),
	newKind("tfjob", "kubeflow.org/v1", "TFJob", kubeflowName, ""),
	newKind("jaxjob", "kubeflow.org/v1", "JAXJob", kubeflowName, ""),
	newKind("xgboostjob", "kubeflow.org/v1", "XGBoostJob", kubeflowName, ""),
	newKind("paddlejob", "kubeflow.org/v1", "PaddleJob", kubeflowName, ""),
	newKind("mpijob", "kubeflow.org/v2beta1", "MPIJob", kubeflowName, ""),
	newKind("vcjob", "batch.volcano.sh/v1alpha1", "Job", "volcano.sh/job-name", "vj"),
	newKind("statefulset", "apps/v1", "StatefulSet", "", "sts"),
	deploymentKind,
	newKind("replicaset", "apps/v1", "ReplicaSet", "", "rs"),
	newKind("daemonset", "apps/v1", "DaemonSet", "", "ds"),
	PodKind,
}

func newKind(word, apiVersion, name, nameLabel, shortName string) Kind {
	resource := schema.FromAPIVersionAndKind(apiVersion, name).GroupVersion().WithResource(strings.ToLower(name) + "s")
	return Kind{word, name, resource, nameLabel, shortName}
}

// ParseKind reads a kind as kubectl does: singular, plural or short, in any case, with or without its API group.
func ParseKind(text string) (Kind, bool) {
	word, group, qualified := strings.Cut(strings.ToLower(text), ".")
	for _, kind := range kinds {
		words := []string{kind.Word, strings.ToLower(kind.Name), kind.Resource.Resource, kind.shortName}
		groups := []string{kind.Resource.Group, kind.Resource.Version + "." + kind.Resource.Group}
		if word != "" && slices.Contains(words, word) && (!qualified || slices.Contains(groups, group)) {
			return kind, true
		}
	}
	return Kind{}, false
}

// kindOf gives the kind of an owner. One that ParseKind does not know has only its names.
func kindOf(apiVersion, name string) Kind {
	group := schema.FromAPIVersionAndKind(apiVersion, name).Group
	for _, kind := range kinds {
		if kind.Name == name && kind.Resource.Group == group {
			return kind
		}
	}
	return Kind{Word: strings.ToLower(name), Name: name}
}

// Workload names a job or a pod. Without a Kind, it stands for all of that name.
type Workload struct {
	Namespace string
	Kind      Kind
	Name      string
}

// String is KIND/NAME, or NAME.
func (w Workload) String() string {
	return strings.TrimPrefix(w.Kind.Word+"/"+w.Name, "/")
}

// covers says whether the workload of a command line means this one. A TrainJob runs as a JobSet of its name.
func (w Workload) covers(other Workload) bool {
	return w.Name == other.Name &&
		(w.Kind == Kind{} || w.Kind == other.Kind || w.Kind == trainJobKind && other.Kind == jobSetKind)
}

// workloadsOf returns all that a pod belongs to, outermost first, and last the pod itself.
func workloadsOf(pod metav1.Object) []Workload {
	var all []Workload
	for _, kind := range []Kind{jobSetKind, lwsKind} {
		if name := pod.GetLabels()[kind.nameLabel]; name != "" {
			all = append(all, Workload{pod.GetNamespace(), kind, name})
		}
	}
	for _, owner := range pod.GetOwnerReferences() {
		name, hashed := strings.CutSuffix(owner.Name, "-"+pod.GetLabels()["pod-template-hash"])
		if hashed && owner.Kind == "ReplicaSet" {
			all = append(all, Workload{pod.GetNamespace(), deploymentKind, name})
		}
		if owner.Kind != PodKind.Name {
			all = append(all, Workload{pod.GetNamespace(), kindOf(owner.APIVersion, owner.Kind), owner.Name})
		}
	}
	return append(all, Workload{pod.GetNamespace(), PodKind, pod.GetName()})
}

// PodsOf reads the pods of a workload, also the finished ones. It does not read the workload's own object, which the
// role view may not cover.
func (c *Client) PodsOf(ctx context.Context, workload Workload) ([]unstructured.Unstructured, error) {
	var options metav1.ListOptions
	if workload.Kind == PodKind {
		options.FieldSelector = "metadata.name=" + workload.Name
	} else if workload.Kind.nameLabel != "" && len(validation.IsValidLabelValue(workload.Name)) == 0 {
		options.LabelSelector = workload.Kind.nameLabel + "=" + workload.Name
	}
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	var pods []unstructured.Unstructured
	for options.Limit = 500; ; {
		list, err := c.Dynamic.Resource(Pods).Namespace(workload.Namespace).List(ctx, options)
		if err != nil {
			return nil, err
		}
		for _, pod := range list.Items {
			if slices.ContainsFunc(workloadsOf(&pod), workload.covers) {
				pods = append(pods, pod)
			}
		}
		if options.Continue = list.GetContinue(); options.Continue == "" {
			return pods, nil
		}
	}
}
