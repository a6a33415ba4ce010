package agent

import "time"

const TerminatingTimeout = terminatingTimeout

// WithTimeout returns a copy of the client with another timeout.
func (c Client) WithTimeout(timeout time.Duration) Client {
	c.timeout = timeout
	return c
}
