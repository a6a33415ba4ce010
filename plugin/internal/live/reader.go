package live

import (
	"encoding/json"
	"slices"
	"time"

	"fusebox.dev/plugin/internal/facts"
	"fusebox.dev/plugin/internal/summary"
)

// Reader gives one page the changes of a Feed. It is for one goroutine.
type Reader struct {
	feed *Feed
	key  string
	sent *state
	// viewsSentAt spaces the views: some agent answers every few milliseconds, and each message redraws the page.
	viewsSentAt time.Time
}

// Open follows the pods and agents of the group NAMESPACE/NAME until Close. The overview has an empty key.
func (f *Feed) Open(key string) *Reader {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	f.readers[key]++
	return &Reader{feed: f, key: key}
}

// Close must be called once.
func (r *Reader) Close() {
	r.feed.mutex.Lock()
	defer r.feed.mutex.Unlock()
	if r.feed.readers[r.key]--; r.feed.readers[r.key] == 0 {
		delete(r.feed.readers, r.key)
	}
}

// Next returns what has changed since the last call, and does not wait.
func (r *Reader) Next() facts.Message {
	message := facts.Message{Now: time.Now().UTC()}
	now, known := r.feed.state(r.key)
	if !known {
		return message
	}
	// Only a reset makes pods unknown again; an empty list would say that the group has none.
	if r.sent == nil || r.sent.source != now.source || r.sent.pods != nil && now.pods == nil {
		message.Reset, message.Source, r.sent = true, now.source, &state{}
	}
	message.Groups = changes(r.sent.groups, now.groups)
	message.Nodes = changes(r.sent.nodes, now.nodes)
	if now.pods != nil && (r.sent.pods == nil || !slices.Equal(r.sent.pods, now.pods)) {
		message.Pods = map[string][]facts.Pod{r.key: now.pods}
	}
	if time.Since(r.viewsSentAt) < pollInterval {
		now.views = r.sent.views
	}
	if !slices.EqualFunc(r.sent.views, now.views, slices.Equal) {
		message.Views, r.viewsSentAt = map[string][]json.RawMessage{r.key: now.views}, time.Now()
	}
	if !slices.Equal(r.sent.texts, now.texts) {
		message.Texts = map[string][]summary.Text{r.key: now.texts}
	}
	if now.notice != r.sent.notice {
		message.Notices = []facts.Notice{}
		if now.notice.Code != "" {
			message.Notices = append(message.Notices, now.notice)
		}
	}
	r.sent = &now
	return message
}

// changes has the entries that are new or were replaced, and nil for those that are gone.
func changes[T any](before, after map[string]*T) map[string]*T {
	changed := map[string]*T{}
	for key := range before {
		if after[key] == nil {
			changed[key] = nil
		}
	}
	for key, value := range after {
		if before[key] != value {
			changed[key] = value
		}
	}
	return changed
}
