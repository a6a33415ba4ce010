package command

import (
	"context"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/summary"
	"fusebox.dev/plugin/internal/terminal"
)

// selection holds the groups that a command line covers.
type selection struct {
	client *cluster.Client
	scope  cluster.Scope
	groups []summary.Group
}

// withGroups makes a command read its groups before it runs.
func (s *session) withGroups(cmd *cobra.Command, run func(selection) error) *cobra.Command {
	cmd.ValidArgsFunction = s.completeGroup
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		client, scope, err := s.connect(args)
		if err != nil {
			return err
		}
		askedForAll := scope.All
		if err := checkAllNamespaces(cmd, scope); err != nil {
			return err
		}
		objects, err := client.Groups(cmd.Context(), &scope)
		if err != nil {
			return err
		}
		if askedForAll && !scope.All {
			s.note("your account may not list groups in all namespaces, so this covers only the current one")
		}
		groups, err := summary.Read(objects)
		if err != nil {
			return err
		}
		return run(selection{client, scope, groups})
	}
	return cmd
}

// findOne reads the group of a command that cannot cover several.
func findOne(ctx context.Context, client *cluster.Client, scope *cluster.Scope) (*unstructured.Unstructured, error) {
	found, err := client.Find(ctx, scope)
	if err != nil {
		return nil, err
	}
	return found.One(scope.Workload.String())
}

// withOneGroup is withGroups for a command that cannot cover several.
func (s *session) withOneGroup(cmd *cobra.Command, run func(selection) error) *cobra.Command {
	cmd.ValidArgsFunction = s.completeGroup
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		client, scope, err := s.connect(args)
		if err != nil {
			return err
		}
		object, err := findOne(cmd.Context(), client, &scope)
		if err != nil {
			return err
		}
		groups, err := summary.Read([]unstructured.Unstructured{*object})
		if err != nil {
			return err
		}
		return run(selection{client, scope, groups})
	}
	return cmd
}

const noOperator = "the operator is not ready, or the agents cannot reach it, so the status may be out of date; run kubectl fusebox check"

// noteMissingOperator warns the reader of a status that nothing keeps current.
func (s *session) noteMissingOperator(ctx context.Context, client *cluster.Client, namespace string) {
	if client.LacksOperator(ctx, namespace) {
		s.note(noOperator)
	}
}

func acceptAllNamespaces(cmd *cobra.Command) {
	cmd.Flags().BoolP("all-namespaces", "A", false, "cover all namespaces, as without a group and -n")
}

func checkAllNamespaces(cmd *cobra.Command, scope cluster.Scope) error {
	if all, _ := cmd.Flags().GetBool("all-namespaces"); all && !scope.All {
		return usagef("-A covers all namespaces, so it does not go with a group or -n")
	}
	return nil
}

func (s *session) view(scope cluster.Scope) summary.View {
	width, _ := terminal.Size(s.Out)
	return summary.View{Now: time.Now(), Namespace: scope.ListNamespace(), Name: scope.Name, Width: width}
}
