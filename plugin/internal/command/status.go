package command

import (
	"context"
	"fmt"
	"reflect"
	"time"

	"github.com/spf13/cobra"

	"fusebox.dev/plugin/internal/summary"
	"fusebox.dev/plugin/internal/terminal"
)

func newStatus(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "status [GROUP]",
		Short: "List the groups, and say what is wrong with those that are not ready",
		Args:  optionalGroup,
	}
	format := addOutputFlag(cmd)
	watch := cmd.Flags().BoolP("watch", "w", false, "keep the list up to date until Ctrl-C")
	acceptAllNamespaces(cmd)
	return s.withGroups(cmd, func(selected selection) error {
		if *watch {
			return (&statusWatch{session: s, selection: selected, format: format}).run(cmd.Context())
		}
		return format.print(s.Out, summary.NewStatus(selected.groups, s.view(selected.scope)))
	})
}

// statusWatch redraws a terminal. To a pipe or as JSON, it prints the list again when that has changed.
type statusWatch struct {
	*session
	selection
	format *outputFormat
	// problem says why the groups may be out of date, or is empty.
	problem, printedProblem string
	printed                 summary.Status
}

func (w *statusWatch) run(ctx context.Context) (err error) {
	updates := w.client.Follow(ctx, w.scope)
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
	now := view.Now.Format(time.TimeOnly)
	if width, height := terminal.Size(w.Out); width > 0 && !w.format.isJSON() {
		text := now + "  Ctrl-C ends the watch.\n" + terminal.Sentence(w.problem, width) + status.Text()
		_, err := fmt.Fprint(w.Out, terminal.Frame(text, width, height))
		return err
	}
	if w.problem != "" && w.printedProblem == "" {
		w.note("%s", w.problem)
	} else if w.problem == "" && w.printedProblem != "" {
		w.note("the list is up to date again")
	}
	w.printedProblem = w.problem
	if reflect.DeepEqual(status.Groups, w.printed.Groups) {
		return nil
	}
	w.printed = status
	if w.format.isJSON() {
		return terminal.WriteJSON(w.Out, status, "")
	}
	_, err := fmt.Fprintf(w.Out, "%s\n%s\n", now, terminal.Text(status.Text()))
	return err
}
