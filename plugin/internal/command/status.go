package command

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"fusebox.dev/plugin/internal/live"
	"fusebox.dev/plugin/internal/noderecord"
	"fusebox.dev/plugin/internal/summary"
	"fusebox.dev/plugin/internal/terminal"
)

func newStatus(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "status [GROUP]",
		Short: "List the groups with their problems, and the nodes on which jobs have failed",
		Long: `Lists the groups, and says what is wrong with those that are not ready.

Without a GROUP and -n, it also lists the nodes on which jobs have failed, if your account may list nodes.`,
		Args: optionalGroup,
	}
	format := addOutputFlag(cmd)
	watch := cmd.Flags().BoolP("watch", "w", false, "keep the list up to date until Ctrl-C")
	acceptAllNamespaces(cmd)
	return s.withGroups(cmd, func(selected selection) error {
		if *watch {
			nodes, operator := live.NewNodes(selected.client), live.NewOperator(selected.client, selected.scope.Namespace)
			return (&statusWatch{session: s, selection: selected, format: format, nodes: nodes, operator: operator}).run(cmd.Context())
		}
		s.noteMissingOperator(cmd.Context(), selected.client, selected.scope.Namespace)
		status := summary.NewStatus(selected.groups, s.view(selected.scope))
		if selected.scope.All {
			var err error
			if status.Nodes, err = selected.client.NodesWithRecords(cmd.Context()); cmd.Context().Err() != nil {
				return cmd.Context().Err()
			} else if err != nil && !apierrors.IsForbidden(err) {
				s.note("the records of nodes are left out: %s", describe(err))
			}
		}
		return format.print(s.Out, status)
	})
}

// statusWatch redraws a terminal. To a pipe or as JSON, it prints the list again when that has changed.
type statusWatch struct {
	*session
	selection
	format   *outputFormat
	nodes    *live.Nodes
	operator *live.Operator
	// problem says why the groups may be out of date, or is empty.
	problem, printedProblem string
	printed                 summary.Status
}

func (w *statusWatch) run(ctx context.Context) (err error) {
	updates := w.client.Follow(ctx, w.scope)
	go w.operator.Run(ctx)
	if w.scope.All {
		go w.nodes.Run(ctx)
	}
	clock := time.Tick(time.Second)
	for err == nil {
		if err := w.show(); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case <-clock:
		case update := <-updates:
			if update.Err != nil {
				w.problem = "the list is out of date, and the watch keeps trying: " + describe(update.Err)
			} else {
				w.problem = ""
				w.groups, err = summary.Read(update.Groups)
			}
		}
	}
	return err
}

func (w *statusWatch) show() error {
	view := w.view(w.scope)
	status := summary.NewStatus(w.groups, view)
	nodes, nodesErr := w.nodes.Snapshot()
	if nodes != nil {
		status.Nodes = slices.AppendSeq([]*noderecord.Node{}, maps.Values(nodes))
		slices.SortFunc(status.Nodes, noderecord.Compare)
	}
	problem := w.problem
	if problem == "" && w.operator.IsMissing() {
		problem = noOperator
	}
	if problem == "" && nodesErr != nil {
		problem = "the list is out of date for nodes, and the watch keeps trying: " + describe(nodesErr)
	}
	now := view.Now.Format(time.TimeOnly)
	if width, height := terminal.Size(w.Out); width > 0 && !w.format.isJSON() {
		text := now + "  Ctrl-C ends the watch.\n" + terminal.Sentence(problem, width) + status.Text()
		_, err := fmt.Fprint(w.Out, terminal.Frame(text, width, height))
		return err
	}
	if problem != "" && w.printedProblem == "" {
		w.note("%s", problem)
	} else if problem == "" && w.printedProblem != "" {
		w.note("the list is up to date again")
	}
	w.printedProblem = problem
	sameNodes := len(status.Nodes)+len(w.printed.Nodes) == 0 || reflect.DeepEqual(status.Nodes, w.printed.Nodes)
	if sameNodes && reflect.DeepEqual(status.Groups, w.printed.Groups) {
		return nil
	}
	w.printed = status
	if w.format.isJSON() {
		return terminal.WriteJSON(w.Out, status, "")
	}
	_, err := fmt.Fprintf(w.Out, "%s\n%s\n", now, terminal.Text(status.Text()))
	return err
}
