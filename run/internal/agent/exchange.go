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

// errRubbish marks a response that cannot come from an agent. A retry does not help.
var errRubbish = errors.New("the server is not a Fusebox agent")

// answer is an HTTP/1.1 response whose body is still to be read.
type answer struct {
	status int
	body   io.Reader
	conn   net.Conn
	// close returns once the connection is closed, also if the context has begun to close it.
	close func()
}

// exchange sends one request on its own connection, and reads the response headers. The timeout and the context also apply
// to the body. net/http is not used because it would more than double the program's size.
func (c Client) exchange(ctx context.Context, method, path, body string, patience time.Duration) (answer, error) {
	deadline := time.Now().Add(patience)
	dialer := net.Dialer{Timeout: c.patience}
	conn, err := dialer.DialContext(ctx, "tcp", c.address)
	if err != nil {
		return answer{}, err
	}
	closed := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		conn.Close()
		close(closed)
	})
	a := answer{conn: conn, close: func() {
		if stop() {
			conn.Close()
		} else {
			<-closed
		}
	}}
	conn.SetDeadline(deadline)
	request := fmt.Sprintf("%s %s HTTP/1.1\r\nHost: %s\r\nFusebox-Client: run\r\nFusebox-Process: %s\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s",
		method, path, c.address, c.process, len(body), body)
	if _, err = io.WriteString(conn, request); err == nil {
		err = a.readHead(bufio.NewReaderSize(conn, maxLineBytes))
	}
	if err != nil {
		a.close()
		return answer{}, err
	}
	return a, nil
}

func (a *answer) readHead(in *bufio.Reader) error {
	first, err := line(in)
	if err != nil {
		return err
	}
	version, rest, _ := strings.Cut(first, " ")
	code, _, _ := strings.Cut(rest, " ")
	if a.status, err = strconv.Atoi(code); err != nil || !strings.HasPrefix(version, "HTTP/1.") {
		return fmt.Errorf("%w: it answers %.40q", errRubbish, first)
	}
	length, chunked := int64(0), false
	for range maxHeaders {
		header, err := line(in)
		if err != nil {
			return err
		}
		if header == "" {
			a.body = io.LimitReader(in, length)
			if chunked {
				a.body = &chunks{in: in}
			}
			return nil
		}
		name, value, _ := strings.Cut(header, ":")
		value = strings.TrimSpace(value)
		switch strings.ToLower(name) {
		case "content-length":
			if length, err = strconv.ParseInt(value, 10, 64); err != nil || length < 0 || length > maxBodyBytes {
				return fmt.Errorf("%w: its answer has the invalid length %.20q", errRubbish, value)
			}
		case "transfer-encoding":
			chunked = strings.EqualFold(value, "chunked")
		}
	}
	return fmt.Errorf("%w: its answer has too many headers", errRubbish)
}

// line reads one line without its end.
func line(in *bufio.Reader) (string, error) {
	text, err := in.ReadSlice('\n')
	if errors.Is(err, bufio.ErrBufferFull) {
		return "", fmt.Errorf("%w: a line of its answer is too long", errRubbish)
	}
	if err != nil {
		return "", unexpected(err)
	}
	return strings.TrimRight(string(text), "\r\n"), nil
}

// chunks reads a body that comes in chunks.
type chunks struct {
	in   *bufio.Reader
	left int64
	ends bool
}

func (c *chunks) Read(into []byte) (int, error) {
	for c.left == 0 {
		if c.ends {
			if _, err := line(c.in); err != nil {
				return 0, err
			}
		}
		size, err := line(c.in)
		if err != nil {
			return 0, err
		}
		c.left, err = strconv.ParseInt(size, 16, 64)
		if err != nil || c.left < 0 {
			return 0, fmt.Errorf("%w: a chunk has the invalid length %.20q", errRubbish, size)
		}
		if c.left == 0 {
			return 0, io.EOF
		}
		c.ends = true
	}
	n, err := c.in.Read(into[:min(int64(len(into)), c.left)])
	c.left -= int64(n)
	return n, unexpected(err)
}

// unexpected turns an end of file into an error.
func unexpected(err error) error {
	if err == io.EOF {
		return io.ErrUnexpectedEOF
	}
	return err
}
