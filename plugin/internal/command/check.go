package command

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"fusebox.dev/plugin/internal/checkup"
	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/terminal"
)

type checklist struct {
	Checks []finding `json:"checks"`
	client *cluster.Client
	scope  cluster.Scope
	width  int
}

type finding struct {
	// Result is ok, note, unknown, missing or denied.
	Result  string `json:"result"`
	Subject string `json:"subject"`
	Detail  string `json:"detail,omitempty"`
}

func newCheck(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "check [WORKLOAD | -f FILE]",
		Short: "Say what each fault would do to a job, or check that this cluster is ready for Fusebox",
		Long: `With a WORKLOAD, says what a crash, a hang, a frozen pod, a lost node, a bad node and a drain would do to it,
and lists its problems. It exits with 1 if one of them is an error.
WORKLOAD is KIND/NAME, or the name of a job, a pod or a group.

With -f, finds the faults that manifests alone show, and asks no cluster. It exits with 1 on an error.

Without either, checks that this cluster is ready for Fusebox.`,
		Example:           "  kubectl fusebox check jobset/train -n ml\n  kubectl fusebox check -f job.yaml",
		Args:              optionalGroup,
		ValidArgsFunction: s.completeGroup,
	}
	format := addOutputFlag(cmd)
	files := cmd.Flags().StringArrayP("filename", "f", nil, "a `FILE` or folder of manifests, or - for standard input; may be repeated")
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		if len(*files) > 0 && len(args) > 0 {
			return usagef("check takes either a workload or -f, but found %s too; give each file its own -f", args[0])
		}
		if len(*files) > 0 {
			return checkFiles(cmd.Context(), s, format, *files)
		}
		if len(args) > 0 {
			return checkWorkload(cmd.Context(), s, args, format)
		}
		return checkCluster(cmd.Context(), s, format)
	}
	return cmd
}

func checkCluster(ctx context.Context, s *session, format *outputFormat) error {
	client, scope, err := s.connect(nil)
	if err != nil {
		return err
	}
	c := &checklist{client: client, scope: scope, width: s.view(scope).Width}
	for _, check := range []func(context.Context) error{c.kubernetes, c.definition, c.operator, c.injection, c.access} {
		if err := check(ctx); err != nil {
			return err
		}
	}
	if err := format.print(s.Out, c); err != nil {
		return err
	}
	if slices.ContainsFunc(c.Checks, func(f finding) bool { return f.Result == "missing" || f.Result == "denied" }) {
		return exitCode(1)
	}
	return nil
}

func (c *checklist) add(result, subject, detail string) {
	c.Checks = append(c.Checks, finding{result, subject, detail})
}

func (c *checklist) Text() string {
	var text strings.Builder
	for _, f := range c.Checks {
		text.WriteString(terminal.Sentence(strings.TrimSuffix(fmt.Sprintf("%-8s %s: %s", f.Result, f.Subject, f.Detail), ": "), c.width))
	}
	return text.String()
}

func (c *checklist) kubernetes(ctx context.Context) error {
	answer, err := c.client.Raw(ctx, "/version")
	if err != nil {
		return err
	}
	var version struct{ Minor string }
	if json.Unmarshal(answer, &version) != nil {
		return fmt.Errorf("%s does not answer like an API server; check your context", c.client.Config.Host)
	}
	minor, _ := strconv.Atoi(strings.TrimSuffix(version.Minor, "+"))
	if minor >= 33 {
		c.add("ok", "Kubernetes 1.33 or later", "")
	} else {
		c.add("missing", "Kubernetes 1.33 or later", "this cluster runs 1."+version.Minor+"; upgrade it")
	}
	if minor >= 36 {
		c.add("ok", "Kubernetes 1.36 or later, for restarts in place", "")
	} else {
		c.add("note", "Injection by label and restarts in place need Kubernetes 1.36",
			"add the agent with kubectl fusebox inject")
	}
	return nil
}

func (c *checklist) definition(ctx context.Context) error {
	const subject = "the CustomResourceDefinition of FailureGroup"
	// Every account may read the API's discovery documents, but few may read CustomResourceDefinitions.
	switch _, err := c.client.Raw(ctx, "/apis/"+cluster.GroupResource.GroupVersion().String()); {
	case err == nil:
		c.add("ok", subject, "")
	case apierrors.IsForbidden(err):
		c.add("unknown", subject, "your account may not read the list of APIs")
	case apierrors.IsNotFound(err):
		c.add("missing", subject, "run helm install fusebox helm/fusebox -n fusebox-system --create-namespace")
	default:
		return err
	}
	return nil
}

func (c *checklist) operator(ctx context.Context) error {
	const subject = "an operator that is ready"
	switch ready, err := isOperatorReady(ctx, c.client, c.scope.Namespace); {
	case apierrors.IsForbidden(err):
		c.add("unknown", subject, "your account may not list Deployments in all namespaces; ask an administrator")
	case err != nil:
		return err
	case ready:
		c.add("ok", subject, "")
	default:
		c.add("missing", subject, "see kubectl get pods -A -l "+cluster.ChartSelector)
	}
	return nil
}

// isOperatorReady looks in all namespaces, or else in the given one. If that settles nothing, it returns the refusal.
func isOperatorReady(ctx context.Context, client *cluster.Client, namespace string) (bool, error) {
	deployments, err := client.List(ctx, cluster.Deployments, "", cluster.ChartSelector)
	if apierrors.IsForbidden(err) {
		if deployments, _ = client.List(ctx, cluster.Deployments, namespace, cluster.ChartSelector); len(deployments) > 0 {
			err = nil
		}
	}
	return slices.ContainsFunc(deployments, cluster.HasReadyReplica), err
}

// injection changes no exit code, because kubectl fusebox inject works without it.
func (c *checklist) injection(ctx context.Context) error {
	namespace := c.scope.Namespace
	subject := "injection by label in namespace " + namespace
	if !c.scope.All {
		if _, err := c.client.Get(ctx, cluster.Namespaces, "", namespace); apierrors.IsNotFound(err) {
			c.add("note", "namespace "+namespace+" does not exist", "check its spelling, or create it")
			return nil
		}
	}
	switch injects, err := c.client.InjectsAgent(ctx, namespace); {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		c.add("unknown", subject, "the dry run of a labelled pod was refused: "+describe(err))
	case injects:
		c.add("ok", subject, "")
	default:
		c.add("note", "A labelled pod gets no agent in namespace "+namespace, checkup.InjectionRemedy)
	}
	return nil
}

func (c *checklist) access(ctx context.Context) error {
	if c.scope.All {
		return nil
	}
	subject := "access to the FailureGroups of namespace " + c.scope.Namespace
	switch _, err := c.client.List(ctx, cluster.GroupResource, c.scope.Namespace, ""); {
	case err == nil:
		c.add("ok", subject, "")
	case apierrors.IsForbidden(err):
		c.add("denied", subject, "ask for the role view or edit there")
	case !apierrors.IsNotFound(err):
		return err
	}
	return nil
}
