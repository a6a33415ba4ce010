package command

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/workqueue"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/facts"
	"fusebox.dev/plugin/internal/summary"
	"fusebox.dev/plugin/internal/terminal"
)

const concurrentAgents = 16

var membersMetric = regexp.MustCompile(`(?m)^fusebox_group_members\{.*state="(\w+)".*\} (\S+)$`)

type matrix struct {
	Agents []matrixRow `json:"agents"`
	Links  string      `json:"links,omitempty"`
	width  int
}

type matrixRow struct {
	Pod string `json:"pod"`
	// Sees counts the members by their state.
	Sees  map[string]int `json:"sees,omitempty"`
	Error string         `json:"error,omitempty"`
	observerView
	// viewFault says why an agent that has answered shows no phi.
	viewFault string
}

func newMatrix(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "matrix GROUP",
		Short: "Show how many members each agent sees as healthy, suspected and failed, the broken links, and each observer's phi",
		Args:  oneGroup,
	}
	format := addOutputFlag(cmd)
	return s.withOneGroup(cmd, func(selected selection) error {
		ctx, group := cmd.Context(), &selected.groups[0]
		selector, err := metav1.LabelSelectorAsSelector(&group.Spec.Selector)
		if err != nil {
			return fmt.Errorf("the selector of %s is invalid: %w", group.FullName(), err)
		}
		pods, err := selected.client.List(ctx, cluster.Pods, group.Namespace, selector.String())
		if err != nil {
			return err
		}
		rows := make([]matrixRow, len(pods))
		workqueue.ParallelizeUntil(ctx, concurrentAgents, len(pods), func(i int) {
			rows[i] = askAgent(ctx, selected.client, group, &pods[i])
		})
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if note := missingViews(rows); note != "" {
			s.note("%s", note)
		}
		return format.print(s.Out, matrix{rows, group.Condition("LinksHealthy").Message, s.view(selected.scope).Width})
	})
}

func askAgent(ctx context.Context, client *cluster.Client, group *summary.Group, object *unstructured.Unstructured) matrixRow {
	pod := object.GetName()
	var typed corev1.Pod
	if runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &typed) != nil {
		return matrixRow{Pod: pod, Error: "the pod cannot be read"}
	}
	port := cmp.Or(facts.NewPod(&typed).HealthPort, facts.DefaultHealthPort)
	metrics, err := client.AskAgent(ctx, group.Namespace, pod, port, "metrics")
	if apierrors.IsForbidden(err) {
		return matrixRow{Pod: pod, Error: "your account may not get pods/proxy"}
	} else if err != nil {
		return matrixRow{Pod: pod, Error: "its agent does not answer"}
	}
	sees := map[string]int{"healthy": 0, "suspected": 0, "failed": 0}
	for _, match := range membersMetric.FindAllStringSubmatch(string(metrics), -1) {
		count, err := strconv.ParseFloat(match[2], 64)
		if err == nil && strings.Contains(match[0], `group="`+group.FullName()+`"`) {
			sees[strings.ToLower(match[1])] += int(count)
		}
	}
	row := matrixRow{Pod: pod, Sees: sees}
	row.observerView, row.viewFault = askView(ctx, client, group, pod, port)
	return row
}

func (m matrix) Text() string {
	const counts = "%7v %9v %8v"
	rows := [][]string{{"SEEN BY", fmt.Sprintf(counts, "HEALTHY", "SUSPECT", "FAILED")}}
	for _, agent := range m.Agents {
		seen := agent.Error
		if seen == "" {
			seen = fmt.Sprintf(counts, agent.Sees["healthy"], agent.Sees["suspected"], agent.Sees["failed"])
		}
		rows = append(rows, []string{agent.Pod, seen})
	}
	text := terminal.Table(rows)
	if m.Links != "" {
		text += terminal.Sentence(m.Links, m.width)
	}
	return text + m.phiText()
}
