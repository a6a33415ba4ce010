package command

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/rest"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/terminal"
)

// session is what all commands share: the streams, and kubectl's flags.
type session struct {
	genericiooptions.IOStreams
	version string
	flags   *genericclioptions.ConfigFlags
}

// addKubectlFlags adds all of kubectl's flags for connections. The help shows only the common ones.
func (s *session) addKubectlFlags(root *cobra.Command) {
	s.flags.AddFlags(root.PersistentFlags())
	root.PersistentFlags().VisitAll(func(flag *pflag.Flag) {
		flag.Hidden = flag.Name != "namespace" && flag.Name != "context" && flag.Name != "kubeconfig"
	})
	root.SetUsageTemplate(root.UsageTemplate() + "\nkubectl's other flags for connections, such as --as, work too.\n")
	completeFlag(root, "namespace", s.completeNamespace)
	completeFlag(root, "context", s.completeContext)
}

// note prints one line on standard error.
func (s *session) note(format string, args ...any) {
	fmt.Fprintln(s.ErrOut, "kubectl fusebox:", terminal.Line(fmt.Sprintf(format, args...)))
}

// connect reads the kubeconfig, -n and the optional argument GROUP. It makes no request.
func (s *session) connect(args []string) (*cluster.Client, cluster.Scope, error) {
	scope, err := parseScope(*s.flags.Namespace, args)
	if err != nil {
		return nil, scope, err
	}
	config, err := s.flags.ToRESTConfig()
	if err != nil {
		return nil, scope, err
	}
	if scope.Namespace == "" {
		if scope.Namespace, _, err = s.flags.ToRawKubeConfigLoader().Namespace(); err != nil {
			return nil, scope, err
		}
	}
	config.UserAgent = "kubectl-fusebox/" + s.version
	config.WarningHandler = rest.NewWarningWriter(s.ErrOut, rest.WarningWriterOptions{Deduplicate: true})
	client, err := cluster.New(config)
	return client, scope, err
}

func parseScope(namespace string, args []string) (cluster.Scope, error) {
	if len(args) == 0 {
		return cluster.Scope{Namespace: namespace, All: namespace == ""}, nil
	}
	first, name, qualified := strings.Cut(args[0], "/")
	switch {
	case first == "" || qualified && (name == "" || strings.Contains(name, "/")):
		return cluster.Scope{}, usagef("%q is not a group; write NAME or NAMESPACE/NAME", args[0])
	case !qualified:
		return cluster.Scope{Namespace: namespace, Name: first}, nil
	case namespace != "" && namespace != first:
		return cluster.Scope{}, usagef("%s is not in namespace %s; leave out -n", args[0], namespace)
	default:
		return cluster.Scope{Namespace: first, Name: name}, nil
	}
}

func optionalGroup(_ *cobra.Command, args []string) error {
	if len(args) > 1 {
		return usagef("name only one group, but found %s and %s", args[0], args[1])
	}
	return nil
}

func oneGroup(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return usagef("%s needs the name of a group; list them with: kubectl fusebox status", cmd.Name())
	}
	return optionalGroup(cmd, args)
}

func noArguments(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return usagef("%s takes no argument, but found %s; see %s --help", cmd.Name(), args[0], cmd.CommandPath())
	}
	return nil
}
