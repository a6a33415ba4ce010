package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/dashboard"
	"fusebox.dev/plugin/internal/live"
)

func newDashboard(s *session) *cobra.Command {
	var port int
	cmd := &cobra.Command{
		Use:   "dashboard [GROUP]",
		Short: "Serve a live page of the groups on 127.0.0.1",
		Long: `Serves a live page of the groups on 127.0.0.1, and prints its address.

The page reads the cluster with your own rights, and changes nothing. The role view is enough for all but the
live suspicion levels, which need the right to get pods/proxy, and the records of nodes, which need the
rights to list and watch nodes.`,
		Example: `  kubectl fusebox dashboard
  kubectl fusebox dashboard ml/trainer --port 8700`,
		Args:              optionalGroup,
		ValidArgsFunction: s.completeGroup,
		RunE:              func(cmd *cobra.Command, args []string) error { return s.serveDashboard(cmd, args, port) },
	}
	cmd.Flags().IntVar(&port, "port", 0, "the port on 127.0.0.1 (default: a free one)")
	acceptAllNamespaces(cmd)
	return cmd
}

func (s *session) serveDashboard(cmd *cobra.Command, args []string, port int) error {
	if port < 0 || port > 65535 {
		return usagef("--port must be between 0 and 65535, but is %d", port)
	}
	client, scope, err := s.connect(args)
	if err != nil {
		return err
	}
	if err := checkAllNamespaces(cmd, scope); err != nil {
		return err
	}
	if scope, err = openedScope(cmd.Context(), client, scope); err != nil {
		return err
	}
	feed, err := live.New(client.Config, s.contextName(), scope)
	if err != nil {
		return err
	}
	server, err := dashboard.Listen(feed, port)
	if err != nil {
		return err
	}
	address := server.URL()
	if scope.Name != "" && scope.Several == nil {
		address += "#/" + url.PathEscape(scope.Namespace) + "/" + url.PathEscape(scope.Name)
	}
	fmt.Fprintln(s.ErrOut, "Open this address in a browser. Ctrl-C ends the dashboard.")
	fmt.Fprintln(s.Out, address)
	go feed.Run(cmd.Context())
	return server.Serve(cmd.Context())
}

// openedScope turns the name of a job or pod into that of its group. Any other name stays, because the page can wait
// for a group, and explains a cluster that does not answer.
func openedScope(ctx context.Context, client *cluster.Client, scope cluster.Scope) (cluster.Scope, error) {
	if scope.Name == "" {
		return scope, nil
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	_, err := client.Find(ctx, &scope)
	if _, ambiguous := errors.AsType[cluster.AmbiguousError](err); ambiguous || scope.Workload.Kind != (cluster.Kind{}) {
		return scope, err
	}
	return scope, nil
}

// contextName is empty without a kubeconfig, as in a pod.
func (s *session) contextName() string {
	config, _ := s.flags.ToRawKubeConfigLoader().RawConfig()
	return cmp.Or(*s.flags.Context, config.CurrentContext)
}
