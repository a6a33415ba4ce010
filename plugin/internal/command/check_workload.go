package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"

	"fusebox.dev/plugin/internal/checkup"
	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/lint"
	"fusebox.dev/plugin/internal/manifest"
	"fusebox.dev/plugin/internal/summary"
)

// workloadReader gathers the facts about one workload. What it cannot read becomes a sentence of the report.
type workloadReader struct {
	*session
	client   *cluster.Client
	workload cluster.Workload
	groups   []unstructured.Unstructured
	// ended is the answer if the workload does not exist, but its group is kept.
	ended error
	// object and namespace are nil if they could not be read.
	object, namespace *unstructured.Unstructured
	facts             checkup.Facts
}

func checkWorkload(ctx context.Context, s *session, args []string, format *outputFormat) error {
	client, scope, err := s.connect(args)
	if err != nil {
		return err
	}
	r := &workloadReader{session: s, client: client}
	if err := r.identify(ctx, scope); err != nil {
		return err
	}
	if r.workload.Name != "" {
		if err := r.readWorkload(ctx); err != nil {
			return err
		}
	}
	r.readInstallation(ctx)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	r.facts.Now = time.Now()
	report := checkup.NewReport(r.facts, s.view(scope).Width)
	if err := format.print(s.Out, report); err != nil || !report.HasError() {
		return err
	}
	return exitCode(1)
}

func (r *workloadReader) unknown(what string, err error) {
	r.facts.Unknown = append(r.facts.Unknown, what+": "+describe(err)+".")
}

// refused words a refusal as the right that the account lacks.
func refused(err error, right string) error {
	if apierrors.IsForbidden(err) {
		return errors.New("your account may not " + right)
	}
	return err
}

// identify finds the groups and the workload. A group that is kept for its history protects nothing, and is left out.
func (r *workloadReader) identify(ctx context.Context, scope cluster.Scope) error {
	found, err := r.client.Find(ctx, &scope)
	if _, none := errors.AsType[cluster.NoGroupError](err); err != nil && !none {
		return err
	}
	groups := slices.DeleteFunc(slices.Clone(found.Groups), func(g unstructured.Unstructured) bool { return cluster.HasEnded(&g) })
	r.groups = groups
	if r.facts.Groups, err = summary.Read(groups); err != nil {
		return err
	}
	if len(groups) > 0 {
		r.facts.Namespace, r.facts.Kind, r.facts.Name = groups[0].GetNamespace(), "FailureGroup", groups[0].GetName()
		var single bool
		if r.workload, single = r.client.WorkloadOfGroup(ctx, &groups[0]); !single && !r.findNamesake(ctx) {
			r.unknown("Mistakes in the manifest", errors.New("the group's pods show no single workload; use check -f FILE"))
		}
		return nil
	}
	if len(found.Groups) > 0 {
		kept := &found.Groups[0]
		r.ended = fmt.Errorf("%s has ended; see its history with: kubectl fusebox why %s/%s",
			scope.Workload, kept.GetNamespace(), kept.GetName())
	}
	if r.workload, err = r.client.Identify(ctx, scope.Workload); err != nil {
		return cmp.Or(r.ended, err)
	}
	return nil
}

// findNamesake takes the workload that has the name of a group without pods, because the selector may be wrong.
func (r *workloadReader) findNamesake(ctx context.Context) bool {
	if !selectsNoPod(r.groups[0].Object) {
		return false
	}
	found, err := r.client.Identify(ctx, cluster.Workload{Namespace: r.facts.Namespace, Name: r.facts.Name})
	if err == nil {
		r.workload = found
	}
	return err == nil
}

func selectsNoPod(group manifest.Object) bool {
	selected, _, _ := unstructured.NestedInt64(group, "status", "members", "selected")
	return selected == 0
}

func (r *workloadReader) readWorkload(ctx context.Context) (err error) {
	w := r.workload
	r.facts.Namespace, r.facts.Kind, r.facts.Name = w.Namespace, w.Kind.Name, w.Name
	r.readPods(ctx)
	if r.object, err = r.client.Object(ctx, w); err != nil {
		hasTraces := len(r.facts.Groups) > 0 || len(r.facts.Pods) > 0
		if apierrors.IsNotFound(err) && !hasTraces {
			return cmp.Or(r.ended, fmt.Errorf("there is no %s in namespace %s; check the name and -n", w, w.Namespace))
		}
		err = refused(err, "get "+w.String()+"; use check -f FILE")
		if !hasTraces {
			return cmp.Or(r.ended, fmt.Errorf("%s shows no pod and no group, and cannot be read: %w", w, err))
		}
		r.unknown("Mistakes in the manifest", err)
	}
	if r.namespace, err = r.client.Get(ctx, cluster.Namespaces, "", w.Namespace); err != nil {
		r.unknown("The labels of the namespace", refused(err, "get it"))
	}
	if len(r.facts.Groups) == 0 {
		r.readEvents(ctx)
	}
	return nil
}

func (r *workloadReader) readPods(ctx context.Context) {
	objects, err := r.client.PodsOf(ctx, r.workload)
	pods := make([]corev1.Pod, len(objects))
	for i, object := range objects {
		err = errors.Join(err, runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &pods[i]))
	}
	if err != nil {
		r.unknown("The state of the pods", refused(err, "list them"))
		return
	}
	r.facts.Pods, r.facts.HasPods = pods, checkup.AnswerOf(len(pods) > 0)
}

func (r *workloadReader) readEvents(ctx context.Context) {
	ctx, cancel := cluster.WithDeadline(ctx)
	defer cancel()
	about := fields.OneTermEqualSelector("involvedObject.name", r.workload.Name).String()
	events, err := r.client.Core.Events(r.workload.Namespace).List(ctx, metav1.ListOptions{FieldSelector: about})
	if err != nil {
		r.unknown("Why the operator has created no group", refused(err, "list events"))
		return
	}
	r.facts.Events = events.Items
}

func (r *workloadReader) readInstallation(ctx context.Context) {
	f := &r.facts
	f.Workload, f.NamespaceObject = r.object, r.namespace
	if ready, err := isOperatorReady(ctx, r.client, f.Namespace); err != nil {
		r.unknown("Whether the operator runs", refused(err, "list Deployments in all namespaces"))
	} else {
		f.OperatorReady = checkup.AnswerOf(ready)
	}
	if r.object != nil {
		r.lint(ctx)
	}
	if f.NeedsDryRun() {
		if injects, err := r.client.InjectsAgent(ctx, f.Namespace); err != nil {
			r.unknown("Whether a new pod gets the agent", fmt.Errorf("the dry run was refused: %w", err))
		} else {
			f.Injects = checkup.AnswerOf(injects)
		}
	}
}

// lint applies the rules of check -f to the live manifest.
func (r *workloadReader) lint(ctx context.Context) {
	settings, err := r.installedSettings(ctx)
	if err != nil {
		r.unknown("Whether the chart's settings differ from its defaults", err)
		if settings, err = inject.Defaults(); err != nil {
			r.unknown("Mistakes in the manifest", err)
			return
		}
	} else {
		r.facts.Watched = checkup.AnswerOf(settings.Watches(r.facts.Namespace))
	}
	around := lint.Surroundings{Settings: settings, Neighbours: r.neighbours(ctx)}
	if r.namespace != nil {
		around.Namespace = r.namespace.Object
	}
	for _, preview := range inject.Previews(r.object.Object, settings, around.Namespace) {
		r.facts.Templates = append(r.facts.Templates, preview.PodTemplateSpec)
	}
	if lint.DependsOnServices(r.object.Object, around) {
		services, err := r.client.List(ctx, cluster.Services, r.facts.Namespace, "")
		if err != nil {
			r.unknown("The Services of the namespace", refused(err, "list them"))
		}
		for _, each := range services {
			around.Neighbours = append(around.Neighbours, each.Object)
		}
	}
	r.facts.HasOwnGroup = lint.HasOwnGroup(r.object.Object, around)
	r.facts.Notes = lint.OutageNotes(r.object.Object, around)
	findings := lint.Object(r.object.Object, around)
	for _, each := range around.Neighbours {
		if ofGroup := lint.Group(each, r.object.Object, around); len(ofGroup) > 0 && r.selectsNoOtherPod(ctx, each) {
			findings = append(findings, ofGroup...)
		}
	}
	for _, f := range findings {
		if f.Role != "" && len(r.facts.Templates) > 1 {
			f.Message = "Template " + f.Role + ": " + f.Message
		}
		r.facts.Findings = append(r.facts.Findings,
			summary.Problem{Reason: string(f.Reason), Severity: string(f.Severity), Message: f.Message, Remedy: f.Remedy})
	}
}

// selectsNoOtherPod says whether the group can be judged by this workload alone.
func (r *workloadReader) selectsNoOtherPod(ctx context.Context, group manifest.Object) bool {
	if selectsNoPod(group) {
		return true
	}
	workload, single := r.client.WorkloadOfGroup(ctx, &unstructured.Unstructured{Object: group})
	return single && workload == r.workload
}

func (r *workloadReader) installedSettings(ctx context.Context) (*inject.Settings, error) {
	configMap, err := (&injectCommand{session: r.session}).installedSettings(ctx)
	if err != nil {
		return nil, err
	}
	return inject.ReadSettings(configMap.Object)
}

// neighbours returns the namespace's profiles and autoscalers, and the groups that may select the workload's pods.
func (r *workloadReader) neighbours(ctx context.Context) []manifest.Object {
	profiles := cluster.GroupResource.GroupVersion().WithResource("failuregroupprofiles")
	found, err := r.client.List(ctx, profiles, r.facts.Namespace, "")
	if err != nil && !apierrors.IsNotFound(err) {
		r.unknown("The profiles of the namespace", refused(err, "list them"))
	}
	groups := r.groups
	if len(r.facts.Pods) == 0 || len(groups) == 0 {
		// The search for the workload's groups has just read this list, and would have failed at an error.
		groups, _ = r.client.List(ctx, cluster.GroupResource, r.facts.Namespace, "")
	}
	var objects []manifest.Object
	for _, each := range slices.Concat(found, groups, r.autoscalers(ctx)) {
		objects = append(objects, each.Object)
	}
	return objects
}

// autoscalers reads nothing for a workload without replicas, which no autoscaler can scale.
func (r *workloadReader) autoscalers(ctx context.Context) []unstructured.Unstructured {
	if _, scales, _ := unstructured.NestedInt64(r.object.Object, "spec", "replicas"); !scales {
		return nil
	}
	found, err := r.client.List(ctx, cluster.Autoscalers, r.facts.Namespace, "")
	if err != nil && !apierrors.IsNotFound(err) {
		r.unknown("The autoscalers of the namespace", refused(err, "list them"))
	}
	return found
}
