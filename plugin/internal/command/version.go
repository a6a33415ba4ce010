package command

import "github.com/spf13/cobra"

type pluginVersion struct {
	Version string `json:"version"`
}

func (v pluginVersion) Text() string { return "kubectl-fusebox " + v.Version + "\n" }

func newVersion(s *session) *cobra.Command {
	cmd := &cobra.Command{Use: "version", Short: "Print the version of this plugin", Args: noArguments}
	format := addOutputFlag(cmd)
	cmd.RunE = func(*cobra.Command, []string) error { return format.print(s.Out, pluginVersion{s.version}) }
	return cmd
}
