package agent_test

import (
	"errors"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
)

func client(t *testing.T, endpoint string) agent.Client {
	t.Helper()
	client, err := agent.NewClient(endpoint)
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func TestAGroupIsAwaitedWithItsMembers(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))

	intact, err := client(t, fake.Endpoint).Await(t.Context(), "team/trainer", 4, time.Minute)

	if err != nil || intact.Epoch != 4 || len(intact.Members) != 3 || !intact.Members[1].Self {
		t.Fatalf("%+v, %v", intact, err)
	}
}

func TestAGroupThatIsNotWholeInTimeIsARefusalToAskAgainAfter(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))

	_, err := client(t, fake.Endpoint).Await(t.Context(), "team/trainer", 5, time.Millisecond)

	var statusErr agent.StatusError
	if !errors.As(err, &statusErr) || statusErr.Status != 504 || agent.IsFinal(err) {
		t.Fatal(err)
	}
}

func TestAnswersInChunksAreReadToTheirEnd(t *testing.T) {
	endpoint := saying(t, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"+
		"9\r\n{\"leaving\r\n7\r\n\":true}\r\n0\r\n\r\n")

	groups, err := client(t, endpoint).Groups(t.Context())

	if err != nil || !groups.Leaving {
		t.Fatalf("%+v, %v", groups, err)
	}
}

func TestRubbishIsNoAgent(t *testing.T) {
	for name, answer := range map[string]string{
		"another protocol":        "SSH-2.0-OpenSSH_9.2\r\n",
		"a page":                  "HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\n<html>",
		"an error page":           "HTTP/1.1 404 Not Found\r\nContent-Length: 6\r\n\r\n<html>",
		"a line without end":      strings.Repeat("x", 10_000),
		"headers without end":     "HTTP/1.1 200 OK\r\n" + strings.Repeat("A: b\r\n", 1000),
		"a length that is none":   "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
		"a length without limit":  "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n",
		"a chunk that is none":    "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nmany\r\n",
		"a status that is none":   "HTTP/1.1 fine\r\n\r\n",
		"an answer without group": "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := client(t, saying(t, answer)).Await(t.Context(), "g", 1, time.Second)
			if err == nil || !agent.IsFinal(err) || strings.Contains(err.Error(), "\n") {
				t.Fatal(err)
			}
		})
	}
}

func TestAnAgentOfBeforeAwaitIsNamedAsTheReason(t *testing.T) {
	endpoint := saying(t, "HTTP/1.1 404 Not Found\r\nContent-Length: 27\r\n\r\n{\"error\":\"nothing is here\"}")

	_, err := client(t, endpoint).Await(t.Context(), "g", 1, time.Second)

	if !agent.IsFinal(err) || !strings.Contains(err.Error(), "upgrade the agent") {
		t.Fatal(err)
	}
}

func TestAnAgentThatBreaksOffMayBeAskedAgain(t *testing.T) {
	for name, answer := range map[string]string{
		"before it answers": "",
		"in the head":       "HTTP/1.1 200 OK\r\nContent-",
		"in the body":       "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n9\r\n{",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := client(t, saying(t, answer)).Groups(t.Context())
			if !errors.Is(err, io.ErrUnexpectedEOF) || agent.IsFinal(err) {
				t.Fatal(err)
			}
		})
	}
}

func TestAnAgentThatDoesNotAnswerIsToldOfTheTerminationForOneSecondOnly(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()

	begun := time.Now()
	err = client(t, "http://"+silent.Addr().String()).Terminating(t.Context())

	var slow net.Error
	if took := time.Since(begun); !errors.As(err, &slow) || !slow.Timeout() || took > 3*time.Second {
		t.Fatal(took, err)
	}
}

func TestAnAgentThatDoesNotAnswerIsGivenUp(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()

	_, err = client(t, "http://"+silent.Addr().String()).WithTimeout(20 * time.Millisecond).Groups(t.Context())

	var slow net.Error
	if !errors.As(err, &slow) || !slow.Timeout() {
		t.Fatal(err)
	}
}

func TestEndpoints(t *testing.T) {
	for endpoint, good := range map[string]bool{
		"http://127.0.0.1:7117": true, "http://127.0.0.1:7117/": true, "http://[::1]:7117": true,
		"127.0.0.1:7117": false, "https://127.0.0.1:7117": false, "http://": false, "": false, "http://127.0.0.1:7117/v1": false,
	} {
		if _, err := agent.NewClient(endpoint); (err == nil) != good {
			t.Errorf("%q: %v", endpoint, err)
		}
	}
}

// saying listens, and answers whatever is asked with that text and the end.
func saying(t *testing.T, answer string) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			conn.Read(make([]byte, 4096))
			io.WriteString(conn, answer)
			conn.Close()
		}
	}()
	return "http://" + listener.Addr().String()
}
