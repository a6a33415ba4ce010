package live

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"fusebox.dev/plugin/internal/facts"
	"fusebox.dev/plugin/internal/summary"
)

const (
	firstTextRetry = 2 * time.Second
	// longestTextRetry is long because each attempt may read megabytes of a log.
	longestTextRetry = 5 * time.Minute
)

// textReader reads one text from its pod's log, until it has it or is stopped.
type textReader struct {
	stop context.CancelFunc
	// latest is nil until the first attempt has ended.
	latest atomic.Pointer[summary.Text]
}

func startTextReader(ctx context.Context, cluster api, namespace string, wanted summary.Text) *textReader {
	ctx, stop := context.WithCancel(ctx)
	reader := &textReader{stop: stop}
	go func() {
		for pause := firstTextRetry; ctx.Err() == nil; pause = min(2*pause, longestTextRetry) {
			text := cluster.text(ctx, namespace, wanted)
			if reader.latest.Store(&text); text.Missing == "" {
				return
			}
			sleep(ctx, wait.Jitter(pause, 0.5))
		}
	}()
	return reader
}

// followTexts keeps a reader for each text that the group's status points to.
func (m *members) followTexts(ctx context.Context, cluster api, group *facts.Group) {
	m.keepTextReaders(group.Texts)
	for _, wanted := range group.Texts {
		if m.textReaders[wanted] == nil {
			m.textReaders[wanted] = startTextReader(ctx, cluster, group.Namespace, wanted)
		}
	}
}

func (m *members) keepTextReaders(texts []summary.Text) {
	for wanted, reader := range m.textReaders {
		if !slices.Contains(texts, wanted) {
			reader.stop()
			delete(m.textReaders, wanted)
		}
	}
}

// texts returns those of the group's texts that have been read, or found to be missing.
func (m *members) texts(group *facts.Group) []summary.Text {
	texts := []summary.Text{}
	for _, wanted := range group.Texts {
		if reader := m.textReaders[wanted]; reader != nil && reader.latest.Load() != nil {
			texts = append(texts, *reader.latest.Load())
		}
	}
	return texts
}
