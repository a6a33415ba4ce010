package command

import (
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/summary"
)

func newWhy(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "why GROUP",
		Short: "Show a group's incidents, what it waits for, whether its job hangs, and what blocks a repair",
		Args:  oneGroup,
	}
	format := addOutputFlag(cmd)
	return s.withOneGroup(cmd, func(selected selection) error {
		ctx, cancel := cluster.WithDeadline(cmd.Context())
		defer cancel()
		group := selected.groups[0]
		about := metav1.ListOptions{FieldSelector: "involvedObject.kind=FailureGroup,involvedObject.name=" + group.Name}
		events, err := selected.client.Core.Events(group.Namespace).List(ctx, about)
		if err != nil {
			s.note("the events of %s are left out: %s", group.FullName(), describe(err))
			events = &corev1.EventList{}
		}
		return format.print(s.Out, summary.NewWhy(group, events.Items, s.view(selected.scope)))
	})
}
