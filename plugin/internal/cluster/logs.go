package cluster

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"fusebox.dev/plugin/internal/summary"
	"fusebox.dev/run/logtext"
)

// textTimeout is short because the node of a failed pod may not answer, and the rest of a result is needed anyway.
const textTimeout = 10 * time.Second

// ReadTexts reads all at once, as ReadText does.
func (c *Client) ReadTexts(ctx context.Context, namespace string, wanted []summary.Text) []summary.Text {
	texts := make([]summary.Text, len(wanted))
	var all sync.WaitGroup
	for i := range wanted {
		all.Go(func() { texts[i] = c.ReadText(ctx, namespace, wanted[i]) })
	}
	all.Wait()
	return texts
}

// ReadText returns the text with its lines from the pod's log, or with the reason why they are missing.
func (c *Client) ReadText(ctx context.Context, namespace string, text summary.Text) summary.Text {
	ctx, cancel := context.WithTimeout(ctx, textTimeout)
	defer cancel()
	lines := ""
	pod, err := c.Core.Pods(namespace).Get(ctx, text.Pod, metav1.GetOptions{})
	if err == nil {
		lines, err = c.searchLogs(ctx, pod, text.At)
	}
	switch {
	case lines != "":
		text.Lines = lines
	case apierrors.IsForbidden(err):
		text.Missing = fmt.Sprintf("The text is in the log of %s, but your account may not get pods and pods/log.", text.Pod)
	// A StatefulSet gives a new pod the name of the old one.
	case apierrors.IsNotFound(err), pod != nil && pod.CreationTimestamp.After(text.At):
		text.Missing = fmt.Sprintf("The text was in the log of %s, but that pod is gone. If you collect logs, search them for %s.",
			text.Pod, logtext.Stamp(text.At))
	case err != nil && ctx.Err() != nil:
		text.Missing = fmt.Sprintf("The text is in the log of %s, which was not read within %v. Check its node.", text.Pod, textTimeout)
	case err != nil:
		text.Missing = fmt.Sprintf("The text is in the log of %s, which cannot be read now: %.300v", text.Pod, err)
	default:
		text.Missing = fmt.Sprintf("The text was not found in the log of %s, which Kubernetes keeps only in part. "+
			"If you collect logs, search them for %s.", text.Pod, logtext.Stamp(text.At))
	}
	return text
}

// searchLogs returns the entry of that time, or else the first error.
func (c *Client) searchLogs(ctx context.Context, pod *corev1.Pod, at time.Time) (lines string, firstErr error) {
	for _, options := range logsOf(pod) {
		// The API takes whole seconds.
		options.SinceTime, options.LimitBytes = &metav1.Time{Time: at.Add(-time.Second)}, new(int64(logtext.MaxLogBytes))
		log, err := c.Core.Pods(pod.Namespace).GetLogs(pod.Name, &options).Stream(ctx)
		if err == nil {
			lines, err = logtext.Find(log, at)
			log.Close()
		}
		if lines != "" {
			return lines, nil
		}
		// A container that has not started, or whose previous run was removed, has no log.
		if !apierrors.IsBadRequest(err) {
			firstErr = cmp.Or(firstErr, err)
		}
	}
	return "", firstErr
}

// logsOf returns the logs that Kubernetes keeps for the pod. Those of containers that name fusebox-run come first. The
// others follow, because an image or a script may call it.
func logsOf(pod *corev1.Pod) []corev1.PodLogOptions {
	var likely, others []corev1.PodLogOptions
	statuses := slices.Concat(pod.Status.ContainerStatuses, pod.Status.InitContainerStatuses)
	for _, container := range slices.Concat(pod.Spec.Containers, pod.Spec.InitContainers) {
		logs := []corev1.PodLogOptions{{Container: container.Name}}
		if slices.ContainsFunc(statuses, func(s corev1.ContainerStatus) bool { return s.Name == container.Name && s.RestartCount > 0 }) {
			logs = append(logs, corev1.PodLogOptions{Container: container.Name, Previous: true})
		}
		switch {
		case container.Name == "fusebox-agent":
		case strings.Contains(strings.Join(slices.Concat(container.Command, container.Args), " "), "fusebox-run"):
			likely = append(likely, logs...)
		default:
			others = append(others, logs...)
		}
	}
	return append(likely, others...)
}
