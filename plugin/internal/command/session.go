package command

import (
	"cmp"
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
	if scope.Workload.Namespace == "" {
		if scope.Workload.Namespace, _, err = s.flags.ToRawKubeConfigLoader().Namespace(); err != nil {
			return nil, scope, err
		}
	}
	scope.Namespace = cmp.Or(scope.Namespace, scope.Workload.Namespace)
	config.UserAgent = "kubectl-fusebox/" + s.version
	config.WarningHandler = rest.NewWarningWriter(s.ErrOut, rest.WarningWriterOptions{Deduplicate: true})
	client, err := cluster.New(config)
	return client, scope, err
}

// parseScope leaves a namespace empty where the current one is meant.
func parseScope(namespace string, args []string) (cluster.Scope, error) {
	scope := cluster.Scope{Namespace: namespace, Workload: cluster.Workload{Namespace: namespace}}
	if len(args) == 0 {
		scope.All = namespace == ""
		return scope, nil
	}
	first, name, qualified := strings.Cut(args[0], "/")
	kind, isKind := cluster.ParseKind(first)
	switch {
	case first == "" || qualified && (name == "" || strings.Contains(name, "/")):
		return scope, usagef("%q is not a group or job; write NAME, NAMESPACE/NAME or KIND/NAME", args[0])
	case !qualified:
		name = first
	case isKind && namespace != "" && namespace != first:
		scope.Workload.Kind, scope.OnlyWorkload = kind, true
	case isKind && namespace == "":
		scope.Workload.Kind, scope.Namespace = kind, first
	case namespace != "" && namespace != first:
		return scope, usagef("%s is not in namespace %s, and %s is no known kind; leave out -n or %s/",
			args[0], namespace, first, first)
	default:
		scope.Namespace, scope.Workload.Namespace = first, first
	}
	scope.Name, scope.Workload.Name = name, name
	return scope, nil
}

func optionalGroup(_ *cobra.Command, args []string) error {
	if len(args) > 1 {
		return usagef("name only one group, but found %s and %s", args[0], args[1])
	}
	return nil
}

func oneGroup(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return usagef("%s needs the name of a group, job or pod; list the groups with: kubectl fusebox status", cmd.Name())
	}
	return optionalGroup(cmd, args)
}

func noArguments(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return usagef("%s takes no argument, but found %s; see %s --help", cmd.Name(), args[0], cmd.CommandPath())
	}
	return nil
}
