package command

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/summary"
)

func newWhy(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:               "why GROUP",
		Short:             "Show how a group is now, what it waits for, its incidents, and what blocks a repair",
		Args:              oneGroup,
		ValidArgsFunction: s.completeGroup,
	}
	format := addOutputFlag(cmd)
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		client, scope, err := s.connect(args)
		if err != nil {
			return err
		}
		found, err := client.Find(cmd.Context(), &scope)
		if _, gone := errors.AsType[cluster.NoGroupError](err); gone {
			return errors.Join(err, s.printRemains(cmd.Context(), client, scope, format))
		} else if err != nil {
			return err
		}
		object, err := found.One(scope.Workload.String())
		if err != nil {
			return err
		}
		groups, err := summary.Read(append([]unstructured.Unstructured{*object}, found.Earlier...))
		if err != nil {
			return err
		}
		events, err := client.GroupEvents(cmd.Context(), object)
		if err != nil {
			s.note("the events of %s are left out: %s", groups[0].FullName(), describe(err))
		}
		s.noteMissingOperator(cmd.Context(), client, groups[0].Namespace)
		why := summary.NewWhy(groups[0], events, s.view(scope)).After(groups[1:])
		why.Texts = client.ReadTexts(cmd.Context(), groups[0].Namespace, groups[0].Texts())
		if err == nil && groups[0].LacksPods() {
			refusals, err := client.Refusals(cmd.Context(), groups[0].Namespace, &groups[0].Spec.Selector)
			if err != nil {
				s.note("it is not known whether a pod of %s was refused: %s", groups[0].FullName(), describe(err))
			}
			why = why.Refused(refusals)
		}
		if err := cmd.Context().Err(); err != nil {
			return err
		}
		return format.print(s.Out, why)
	}
	return cmd
}

// printRemains prints the events that have outlasted a group. It prints nothing if none can be read.
func (s *session) printRemains(ctx context.Context, client *cluster.Client, scope cluster.Scope, format *outputFormat) error {
	if events, _ := client.RemainingEvents(ctx, scope.Workload); len(events) > 0 {
		return format.print(s.Out, summary.NewRemains(scope.Workload.Namespace, scope.Workload.Name, events, s.view(scope)))
	}
	return nil
}
