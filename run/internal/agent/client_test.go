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
	"fusebox.dev/run/internal/testenv"
)

func client(t *testing.T, endpoint string) agent.Client {
	t.Helper()
	client, err := agent.NewClient(endpoint)
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func TestAwaitReturnsAnIntactGroupWithItsMembers(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))

	intact, err := client(t, fake.Endpoint).Await(testenv.Context(t), "team/trainer", 4, time.Minute)

	if err != nil || intact.Epoch != 4 || len(intact.Members) != 3 || !intact.Members[1].Self {
		t.Fatalf("%+v, %v", intact, err)
	}
}

func TestAwaitReturnsARetryable504WhenTheEpochDoesNotBeginInTime(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))

	_, err := client(t, fake.Endpoint).Await(testenv.Context(t), "team/trainer", 5, time.Millisecond)

	var statusErr agent.StatusError
	if !errors.As(err, &statusErr) || statusErr.Status != 504 || agent.IsFinal(err) {
		t.Fatal(err)
	}
}

func TestClientDecodesAChunkedResponse(t *testing.T) {
	endpoint := serveRaw(t, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"+
		"9\r\n{\"leaving\r\n7\r\n\":true}\r\n0\r\n\r\n")

	groups, err := client(t, endpoint).Groups(testenv.Context(t))

	if err != nil || !groups.Leaving {
		t.Fatalf("%+v, %v", groups, err)
	}
}

func TestClientReturnsAFinalOneLineErrorWhenTheResponse(t *testing.T) {
	for name, answer := range map[string]string{
		"is not HTTP":               "SSH-2.0-OpenSSH_9.2\r\n",
		"is an HTML page":           "HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\n<html>",
		"is an HTML error page":     "HTTP/1.1 404 Not Found\r\nContent-Length: 6\r\n\r\n<html>",
		"has an overlong line":      strings.Repeat("x", 10_000),
		"has too many headers":      "HTTP/1.1 200 OK\r\n" + strings.Repeat("A: b\r\n", 1000),
		"has a negative length":     "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
		"has an oversized length":   "HTTP/1.1 200 OK\r\nContent-Length: 99999999999\r\n\r\n",
		"has an invalid chunk size": "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nmany\r\n",
		"has an invalid status":     "HTTP/1.1 fine\r\n\r\n",
		"has no group":              "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := client(t, serveRaw(t, answer)).Await(testenv.Context(t), "g", 1, time.Second)
			if err == nil || !agent.IsFinal(err) || strings.Contains(err.Error(), "\n") {
				t.Fatal(err)
			}
		})
	}
}

func TestClientReturnsARetryableErrorWhenTheConnectionCloses(t *testing.T) {
	for name, answer := range map[string]string{
		"before the response": "",
		"within the headers":  "HTTP/1.1 200 OK\r\nContent-",
		"within the body":     "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n9\r\n{",
		"within a sized body": "HTTP/1.1 200 OK\r\nContent-Length: 16\r\n\r\n{\"leaving",
		"before a sized body": "HTTP/1.1 504 Timeout\r\nContent-Length: 16\r\n\r\n",
	} {
		t.Run(name, func(t *testing.T) {
			_, err := client(t, serveRaw(t, answer)).Groups(testenv.Context(t))
			if !errors.Is(err, io.ErrUnexpectedEOF) || agent.IsFinal(err) {
				t.Fatal(err)
			}
		})
	}
}

func TestTerminatingTimesOutAfterFiveSecondsWhenTheAgentIsSilent(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()

	// The client's own timeout is longer than the test's, so only that of Terminating can end the call in time.
	err = client(t, "http://"+silent.Addr().String()).WithTimeout(time.Hour).Terminating(testenv.Context(t))

	var slow net.Error
	if !errors.As(err, &slow) || !slow.Timeout() || agent.TerminatingTimeout != 5*time.Second {
		t.Fatal(agent.TerminatingTimeout, err)
	}
}

func TestClientTimesOutWhenTheAgentIsSilent(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()

	_, err = client(t, "http://"+silent.Addr().String()).WithTimeout(20 * time.Millisecond).Groups(testenv.Context(t))

	var slow net.Error
	if !errors.As(err, &slow) || !slow.Timeout() {
		t.Fatal(err)
	}
}

func TestNewClientAcceptsOnlyHTTPEndpointsWithAHostAndNoPath(t *testing.T) {
	for endpoint, good := range map[string]bool{
		"http://127.0.0.1:7117": true, "http://127.0.0.1:7117/": true, "http://[::1]:7117": true,
		"127.0.0.1:7117": false, "https://127.0.0.1:7117": false, "http://": false, "": false,
		"http://127.0.0.1:7117/v1": false,
	} {
		if _, err := agent.NewClient(endpoint); (err == nil) != good {
			t.Errorf("%q: %v", endpoint, err)
		}
	}
}

// serveRaw returns the endpoint of a server that answers every request with the text, and then closes the connection.
func serveRaw(t *testing.T, answer string) string {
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
