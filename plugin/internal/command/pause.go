package command

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"

	"fusebox.dev/plugin/internal/summary"
	"fusebox.dev/plugin/internal/terminal"
)

func newPause(s *session) *cobra.Command {
	cmd := &cobra.Command{Use: "pause (GROUP | --all)", Short: "Block new repairs of a group"}
	text := cmd.Flags().String("reason", "kubectl fusebox pause", "a `TEXT` that says why")
	return s.changeGroups(cmd, func(selected selection, group *summary.Group) (string, error) {
		reason := terminal.Line(*text)
		if slices.Contains(group.Spec.Remediation.PauseRequests, reason) {
			return group.FullName() + " is already paused for this reason", nil
		}
		// The patch keeps other pauses. The list always exists, because the API server fills in its default.
		patch, err := json.Marshal([]map[string]string{
			{"op": "add", "path": "/spec/remediation/pauseRequests/-", "value": reason},
		})
		if err != nil {
			return "", err
		}
		return patched(group), selected.client.PatchPauses(cmd.Context(), group, types.JSONPatchType, patch)
	})
}

func newResume(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "resume (GROUP | --all)",
		Short: "End all pauses of a group, and let it continue if it needs manual action",
	}
	cmd.Long = cmd.Short + ".\nIf the job is slower than usual, resume also accepts its present pace." +
		"\nresume --all only ends pauses: a group that needs manual action, or is slower, must be named."
	return s.changeGroups(cmd, func(selected selection, group *summary.Group) (string, error) {
		now := time.Now().UTC().Format(time.RFC3339)
		// The operator warns if a pause disappears while this annotation stays the same.
		annotations := fmt.Sprintf(`"fusebox.dev/unpaused":%q`, now)
		line := patched(group)
		if selected.scope.Name != "" {
			annotations += fmt.Sprintf(`,"fusebox.dev/resume":%q`, now)
			if group.IsSlower() {
				line += "; its present pace of " + group.PresentPace() + " is accepted as the usual one"
			}
		}
		patch := `{"metadata":{"annotations":{` + annotations + `}},"spec":{"remediation":{"pauseRequests":[]}}}`
		return line, selected.client.PatchPauses(cmd.Context(), group, types.MergePatchType, []byte(patch))
	})
}

func patched(group *summary.Group) string {
	return "failuregroup.fusebox.dev/" + group.Name + " patched"
}

// changeGroups makes a command change one group, or with --all each one that it can. change returns the line to print.
func (s *session) changeGroups(cmd *cobra.Command, change func(selection, *summary.Group) (string, error)) *cobra.Command {
	all := cmd.Flags().Bool("all", false, "every group of the namespace given with -n, or else of all namespaces")
	cmd.Args = func(_ *cobra.Command, args []string) error {
		if !*all {
			return oneGroup(cmd, args)
		} else if len(args) > 0 {
			return usagef("give either --all or the group %s, not both", args[0])
		}
		return nil
	}
	return s.withGroups(cmd, func(selected selection) error {
		if len(selected.groups) == 0 {
			fmt.Fprint(s.Out, terminal.Text(s.view(selected.scope).NoGroups()))
		}
		var failed []string
		for _, group := range selected.groups {
			if line, err := change(selected, &group); err == nil {
				fmt.Fprintln(s.Out, terminal.Line(line))
			} else if len(selected.groups) == 1 && !*all || cmd.Context().Err() != nil {
				return fmt.Errorf("%s: %w", group.FullName(), err)
			} else {
				s.note("%s: %s", group.FullName(), describe(err))
				failed = append(failed, group.FullName())
			}
		}
		if len(failed) > 0 {
			return fmt.Errorf("%s failed for %s, for the reasons above; it is done for all other groups",
				cmd.Name(), strings.Join(failed, " "))
		}
		return nil
	})
}
