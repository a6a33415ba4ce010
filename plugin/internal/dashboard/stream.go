package dashboard

import (
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"fusebox.dev/plugin/internal/facts"
)

const (
	maxStreams = 32
	// messageInterval gathers the changes of a busy cluster, and is the most that the server delays one.
	messageInterval = 100 * time.Millisecond
	// clockInterval is the longest silence. The page has no other clock, and takes a long silence for a lost connection.
	clockInterval = time.Second
)

// serveStream sends the facts as server-sent events, until the page closes the stream or stops reading it.
func (s *Server) serveStream(w http.ResponseWriter, r *http.Request) {
	select {
	case s.streams <- struct{}{}:
		defer func() { <-s.streams }()
	default:
		http.Error(w, "Too many pages of this dashboard are open. Close one.", http.StatusServiceUnavailable)
		return
	}
	reader := s.feed.Open(r.URL.Query().Get("group"))
	defer reader.Close()
	w.Header().Set("Content-Type", "text/event-stream")
	var sentAt time.Time
	for {
		if message := reader.Next(); message.HasNews() || time.Since(sentAt) >= clockInterval {
			if send(w, message) != nil {
				return
			}
			sentAt = time.Now()
		}
		select {
		case <-r.Context().Done():
			return
		case <-time.After(messageInterval):
		}
	}
}

func send(w http.ResponseWriter, message facts.Message) error {
	line, err := json.Marshal(message)
	if err != nil {
		return err
	}
	stream := http.NewResponseController(w)
	if err := stream.SetWriteDeadline(time.Now().Add(browserTimeout)); err != nil {
		return err
	}
	if _, err := fmt.Fprintf(w, "data: %s\n\n", line); err != nil {
		return err
	}
	return stream.Flush()
}
