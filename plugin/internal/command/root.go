// Package command is the plugin's command line, with one file for each command.
package command

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
)

// The exit code that shells give a program after Ctrl-C.
const interrupted = 130

// Run carries out a command line, and returns the exit code: 1 for a failure, and 2 for a wrong command line.
func Run(ctx context.Context, version string, args []string, streams genericiooptions.IOStreams) int {
	s := &session{IOStreams: streams, version: version, flags: genericclioptions.NewConfigFlags(true)}
	root := newRoot(s)
	root.AddCommand(
		newStatus(s),
		newWhy(s),
		newCost(s),
		newMatrix(s),
		newDashboard(s),
		newReport(s),
		newPause(s),
		newResume(s),
		newInject(s),
		newCheck(s),
		newVersion(s),
	)
	root.SetArgs(args)
	err := root.ExecuteContext(ctx)
	if err == nil {
		return 0
	}
	if code, ok := errors.AsType[exitCode](err); ok {
		return int(code)
	}
	if ctx.Err() != nil && errors.Is(err, context.Canceled) {
		return interrupted
	}
	s.note("%s", describe(err))
	if _, ok := errors.AsType[usageError](err); ok {
		return 2
	}
	return 1
}

func newRoot(s *session) *cobra.Command {
	cobra.EnableCommandSorting = false
	root := &cobra.Command{
		Use:         "kubectl-fusebox",
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl fusebox"},
		Long: `Shows how the groups of Fusebox are, pauses their repairs, and adds the agent to manifests.

GROUP is NAME or NAMESPACE/NAME of a group, a job or a pod, or KIND/NAME, such as jobset/train.
Without a GROUP, a command covers the namespace given with -n, or else all namespaces.
If your account may not list groups in all of them, it covers the current namespace.`,
		Version:       s.version,
		SilenceErrors: true,
		SilenceUsage:  true,
		Args:          cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return usagef("unknown command %s; see kubectl fusebox --help", args[0])
			}
			cmd.PrintErr(cmd.UsageString())
			return exitCode(2)
		},
	}
	root.SetOut(s.Out)
	root.SetErr(s.ErrOut)
	root.SetVersionTemplate("kubectl-fusebox {{.Version}}\n")
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		return usagef("%v; see %s --help", err, cmd.CommandPath())
	})
	s.addKubectlFlags(root)
	return root
}
