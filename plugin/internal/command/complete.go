package command

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/terminal"
)

// The shell is blocked while a completion runs. A completion that fails offers nothing.
const completionTimeout = 5 * time.Second

func completeFlag(cmd *cobra.Command, name string, complete cobra.CompletionFunc) {
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc(name, complete))
}

func oneOf(words ...string) cobra.CompletionFunc {
	return cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp)
}

func offer(words []string, prefix string) ([]string, cobra.ShellCompDirective) {
	words = slices.DeleteFunc(words, func(word string) bool {
		return !strings.HasPrefix(word, prefix) || terminal.Line(word) != word
	})
	return words, cobra.ShellCompDirectiveNoFileComp
}

// completeGroup offers NAME for the groups of the namespace, NAME and KIND/NAME for their jobs, and without -n also
// NAMESPACE/NAME for all groups.
func (s *session) completeGroup(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
	client, scope, err := s.connect(nil)
	if err != nil || len(args) > 0 {
		return offer(nil, prefix)
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
	defer cancel()
	groups, _ := client.Groups(ctx, &scope)
	var names []string
	for _, group := range groups {
		if group.GetNamespace() == scope.Namespace {
			names = append(names, group.GetName())
			for _, name := range cluster.JobNames(&group) {
				if !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
		}
		if scope.All {
			names = append(names, group.GetNamespace()+"/"+group.GetName())
		}
	}
	return offer(names, prefix)
}

func (s *session) completeNamespace(cmd *cobra.Command, _ []string, prefix string) ([]string, cobra.ShellCompDirective) {
	client, _, err := s.connect(nil)
	if err != nil {
		return offer(nil, prefix)
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
	defer cancel()
	var names []string
	if list, err := client.Core.Namespaces().List(ctx, metav1.ListOptions{}); err == nil {
		for _, namespace := range list.Items {
			names = append(names, namespace.Name)
		}
	}
	return offer(names, prefix)
}

func (s *session) completeContext(_ *cobra.Command, _ []string, prefix string) ([]string, cobra.ShellCompDirective) {
	config, _ := s.flags.ToRawKubeConfigLoader().RawConfig()
	return offer(slices.Sorted(maps.Keys(config.Contexts)), prefix)
}
