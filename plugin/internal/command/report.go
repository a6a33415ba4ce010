package command

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/facts"
	"fusebox.dev/plugin/internal/terminal"
	"fusebox.dev/plugin/page"
)

func newReport(s *session) *cobra.Command {
	var incident, file string
	cmd := &cobra.Command{
		Use:   "report GROUP",
		Short: "Write an incident as one HTML file that opens without a network",
		Long: `Writes an incident as one HTML file that opens without a network.

The file has the group's whole status, and reads no log. So it has your program's error lines only if
fusebox-run has copied them into the status, as under its option --error-lines.`,
		Example: `  kubectl fusebox report ml/trainer
  kubectl fusebox report ml/trainer --incident 3-1 --file out-of-memory.html`,
		Args:              oneGroup,
		ValidArgsFunction: s.completeGroup,
		RunE: func(cmd *cobra.Command, args []string) error {
			report, err := s.readReport(cmd.Context(), args, incident)
			if err != nil {
				return err
			}
			return s.writeReport(report, cmp.Or(file, report.FileName()))
		},
	}
	cmd.Flags().StringVar(&incident, "incident", "", "the incident's id, or its epoch (default: the newest)")
	cmd.Flags().StringVar(&file, "file", "", "where to write, or - for standard output (default: named after the incident)")
	completeFlag(cmd, "incident", s.completeIncident)
	return cmd
}

func (s *session) readReport(ctx context.Context, args []string, incident string) (facts.Report, error) {
	client, group, err := s.readReportedGroup(ctx, args)
	if err != nil {
		return facts.Report{}, err
	}
	var notices []facts.Notice
	pods, err := readReportedPods(ctx, client, group)
	if apierrors.IsForbidden(err) {
		notices = []facts.Notice{{Code: facts.PodsForbidden}}
	} else if err != nil {
		return facts.Report{}, err
	}
	if client.LacksOperator(ctx, group.Namespace) {
		s.note(noOperator)
		notices = append(notices, facts.Notice{Code: facts.NoOperator})
	}
	return facts.NewReport(s.contextName(), group, incident, pods, notices)
}

func (s *session) readReportedGroup(ctx context.Context, args []string) (*cluster.Client, *facts.Group, error) {
	client, scope, err := s.connect(args)
	if err != nil {
		return nil, nil, err
	}
	object, err := findOne(ctx, client, &scope)
	if err != nil {
		return nil, nil, err
	}
	return client, facts.NewGroup(object), nil
}

func readReportedPods(ctx context.Context, client *cluster.Client, group *facts.Group) ([]facts.Pod, error) {
	if group.Selector == "" {
		return nil, nil
	}
	ctx, cancel := cluster.WithDeadline(ctx)
	defer cancel()
	list, err := client.Core.Pods(group.Namespace).List(ctx, metav1.ListOptions{LabelSelector: group.Selector})
	if err != nil {
		return nil, err
	}
	pods := make([]facts.Pod, len(list.Items))
	for i := range list.Items {
		pods[i] = facts.NewPod(&list.Items[i])
	}
	return pods, nil
}

func (s *session) writeReport(report facts.Report, file string) error {
	if file == "-" {
		return page.WriteReport(s.Out, report)
	}
	var content bytes.Buffer
	if err := page.WriteReport(&content, report); err != nil {
		return err
	}
	_, absent := os.Lstat(file)
	if err := os.WriteFile(file, content.Bytes(), 0o644); err != nil {
		return fmt.Errorf("the report was not written (%w); choose another place with --file", err)
	}
	done := fmt.Sprintf("Wrote incident %s of %s to %s", report.Source.Incident, report.Source.Group, file)
	if report.Source.Incident == "" {
		done = fmt.Sprintf("%s has had no incident. Wrote its present state to %s", report.Source.Group, file)
	}
	if absent == nil {
		done += ", in place of the earlier file"
	}
	_, err := fmt.Fprintln(s.Out, terminal.Line(done))
	return err
}

func (s *session) completeIncident(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
	defer cancel()
	_, group, err := s.readReportedGroup(ctx, args)
	if err != nil {
		return offer(nil, prefix)
	}
	return offer(group.Incidents, prefix)
}
