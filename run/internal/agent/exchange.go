package agent

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"time"
)

const (
	maxLineBytes = 4 << 10
	maxHeaders   = 64
	// maxBodyBytes holds a group of 1000 members several times.
	maxBodyBytes = 4 << 20
)

// errNotAnAgent marks a response that cannot come from an agent. A retry does not help.
var errNotAnAgent = errors.New("the server is not a Fusebox agent")

// response is an HTTP/1.1 response whose body is still to be read.
type response struct {
	status int
	body   io.Reader
	conn   net.Conn
	// close returns once the connection is closed, also if the context has begun to close it.
	close func()
}

// send sends one request on its own connection, and reads the response headers. The timeout and the context also apply
// to the body. net/http is not used because it would more than double the program's size.
func (c Client) send(ctx context.Context, method, path, body string, timeout time.Duration) (response, error) {
	deadline := time.Now().Add(timeout)
	dialer := net.Dialer{Timeout: c.timeout}
	conn, err := dialer.DialContext(ctx, "tcp", c.address)
	if err != nil {
		return response{}, err
	}
	closed := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		conn.Close()
		close(closed)
	})
	resp := response{conn: conn, close: func() {
		if stop() {
			conn.Close()
		} else {
			<-closed
		}
	}}
	conn.SetDeadline(deadline)
	// An agent of 0.6.0 takes a request without Fusebox-Supervisor for one by a supervisor that never reports.
	request := fmt.Sprintf("%s %s HTTP/1.1\r\nHost: %s\r\nFusebox-Client: run\r\nFusebox-Process: %s\r\n"+
		"Fusebox-Supervisor: reports\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s",
		method, path, c.address, c.process, len(body), body)
	if _, err = io.WriteString(conn, request); err == nil {
		err = resp.readHead(bufio.NewReaderSize(conn, maxLineBytes))
	}
	if err != nil {
		resp.close()
		return response{}, err
	}
	return resp, nil
}

func (resp *response) readHead(in *bufio.Reader) error {
	first, err := readLine(in)
	if err != nil {
		return err
	}
	version, rest, _ := strings.Cut(first, " ")
	code, _, _ := strings.Cut(rest, " ")
	if resp.status, err = strconv.Atoi(code); err != nil || !strings.HasPrefix(version, "HTTP/1.") {
		return fmt.Errorf("%w: it answers %.40q", errNotAnAgent, first)
	}
	length, chunked := int64(0), false
	for range maxHeaders {
		header, err := readLine(in)
		if err != nil {
			return err
		}
		if header == "" {
			resp.body = &sizedReader{io.LimitedReader{R: in, N: length}}
			if chunked {
				resp.body = &chunkedReader{in: in}
			}
			return nil
		}
		name, value, _ := strings.Cut(header, ":")
		value = strings.TrimSpace(value)
		switch strings.ToLower(name) {
		case "content-length":
			if length, err = strconv.ParseInt(value, 10, 64); err != nil || length < 0 || length > maxBodyBytes {
				return fmt.Errorf("%w: its answer has the invalid length %.20q", errNotAnAgent, value)
			}
		case "transfer-encoding":
			chunked = strings.EqualFold(value, "chunked")
		}
	}
	return fmt.Errorf("%w: its answer has too many headers", errNotAnAgent)
}

// readLine returns the next line without its line break.
func readLine(in *bufio.Reader) (string, error) {
	text, err := in.ReadSlice('\n')
	if errors.Is(err, bufio.ErrBufferFull) {
		return "", fmt.Errorf("%w: a line of its answer is too long", errNotAnAgent)
	}
	if err != nil {
		return "", unexpectedEOF(err)
	}
	return strings.TrimRight(string(text), "\r\n"), nil
}

// sizedReader reads a body with a Content-Length. A body that ends early is an error, as when the agent dies.
type sizedReader struct{ rest io.LimitedReader }

func (s *sizedReader) Read(into []byte) (int, error) {
	n, err := s.rest.Read(into)
	if s.rest.N > 0 {
		err = unexpectedEOF(err)
	}
	return n, err
}

// chunkedReader decodes a body with chunked transfer encoding.
type chunkedReader struct {
	in   *bufio.Reader
	left int64
	// afterChunk is whether the line break that ends a chunk comes before the next size.
	afterChunk bool
}

func (c *chunkedReader) Read(into []byte) (int, error) {
	for c.left == 0 {
		if c.afterChunk {
			if _, err := readLine(c.in); err != nil {
				return 0, err
			}
		}
		size, err := readLine(c.in)
		if err != nil {
			return 0, err
		}
		c.left, err = strconv.ParseInt(size, 16, 64)
		if err != nil || c.left < 0 {
			return 0, fmt.Errorf("%w: a chunk has the invalid length %.20q", errNotAnAgent, size)
		}
		if c.left == 0 {
			return 0, io.EOF
		}
		c.afterChunk = true
	}
	n, err := c.in.Read(into[:min(int64(len(into)), c.left)])
	c.left -= int64(n)
	return n, unexpectedEOF(err)
}

// unexpectedEOF turns io.EOF into io.ErrUnexpectedEOF.
func unexpectedEOF(err error) error {
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	return err
}
