package command

import (
	"github.com/spf13/cobra"

	"fusebox.dev/plugin/internal/summary"
)

func newCost(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "cost [GROUP]",
		Short: "Show the time that failures and slowdowns have cost jobs and model servers, and their goodput",
		Args:  optionalGroup,
	}
	format := addOutputFlag(cmd)
	acceptAllNamespaces(cmd)
	return s.withGroups(cmd, func(selected selection) error {
		s.noteMissingOperator(cmd.Context(), selected.client, selected.scope.Namespace)
		return format.print(s.Out, summary.NewCost(selected.groups, s.view(selected.scope)))
	})
}
