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
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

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
	cmd := &cobra.Command{Use: "check", Short: "Check that this cluster is ready for Fusebox", Args: noArguments}
	format := addOutputFlag(cmd)
	cmd.RunE = func(*cobra.Command, []string) error {
		client, scope, err := s.connect(nil)
		if err != nil {
			return err
		}
		c := &checklist{client: client, scope: scope, width: s.view(scope).Width}
		for _, check := range []func(context.Context) error{c.kubernetes, c.definition, c.operator, c.access} {
			if err := check(cmd.Context()); err != nil {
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
	return cmd
}

func (c *checklist) add(result, subject, detail string) {
	c.Checks = append(c.Checks, finding{result, subject, detail})
}

func (c *checklist) Text() string {
	text := ""
	for _, f := range c.Checks {
		text += terminal.Sentence(strings.TrimSuffix(fmt.Sprintf("%-8s %s: %s", f.Result, f.Subject, f.Detail), ": "), c.width)
	}
	return text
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
		c.add("ok", "Kubernetes 1.36 or later, for injection by label and restarts in place", "")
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
	deployments, err := c.client.List(ctx, cluster.Deployments, "", cluster.ChartSelector)
	seesAll := !apierrors.IsForbidden(err)
	if !seesAll {
		deployments, err = c.client.List(ctx, cluster.Deployments, c.scope.Namespace, cluster.ChartSelector)
	}
	switch {
	case err != nil && !apierrors.IsForbidden(err):
		return err
	case slices.ContainsFunc(deployments, hasReadyReplica):
		c.add("ok", subject, "")
	case seesAll || len(deployments) > 0:
		c.add("missing", subject, "see kubectl get pods -A -l "+cluster.ChartSelector)
	default:
		c.add("unknown", subject, "your account may not list Deployments in all namespaces; ask an administrator")
	}
	return nil
}

func hasReadyReplica(deployment unstructured.Unstructured) bool {
	ready, _, _ := unstructured.NestedInt64(deployment.Object, "status", "readyReplicas")
	return ready > 0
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
