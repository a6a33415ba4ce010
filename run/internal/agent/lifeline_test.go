package agent_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/testenv"
)

// holdUnanswered returns a lifeline that is older than its client's timeout, and that the agent has not answered. The
// agent answers when answer is closed. closed receives a value for each connection that the client ends.
func holdUnanswered(t *testing.T) (line *agent.Lifeline, answer, closed chan struct{}) {
	answer, closed = make(chan struct{}), make(chan struct{}, 100)
	opened := make(chan struct{}, 100)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		opened <- struct{}{}
		select {
		case <-answer:
			fmt.Fprintln(w, "held")
			w.(http.Flusher).Flush()
		case <-r.Context().Done():
		}
		<-r.Context().Done()
		closed <- struct{}{}
	}))
	t.Cleanup(server.Close)
	line = client(t, server.URL).WithTimeout(50 * time.Millisecond).Hold()
	t.Cleanup(line.Close)
	testenv.Receive(t, "the lifeline's request", opened)
	return line, answer, closed
}

func TestLifelineStaysOpenWhenTheAgentAnswersAfterTheTimeout(t *testing.T) {
	line, answer, closed := holdUnanswered(t)

	select {
	case <-closed:
		t.Fatal("the client has abandoned the lifeline")
	case <-time.After(250 * time.Millisecond):
	}
	close(answer)
	line.Close()

	testenv.Receive(t, "the end of the lifeline", closed)
}

func TestCloseEndsALifelineThatTheAgentNeverAnswered(t *testing.T) {
	line, _, closed := holdUnanswered(t)

	line.Close()

	testenv.Receive(t, "the end of the lifeline", closed)
}
