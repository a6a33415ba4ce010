// Package agent is a client for the local API of this pod's agent.
package agent

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/url"
	"time"
)

// Client asks the agent at one address. Each call has a deadline and a connection of its own.
type Client struct {
	// OnHang, if set, runs in a goroutine of its own when a watched group waits for this member.
	OnHang func(context.Context, Hang)

	address string
	// process identifies this process to the agent, so that its leave applies to its own lifeline.
	process string
	// patience is the time within which the agent connects and begins to answer.
	patience time.Duration
}

// Group is what the agent knows of one group.
type Group struct {
	Name    string   `json:"group"`
	Epoch   int64    `json:"epoch"`
	Fuse    string   `json:"fuse"`
	Cause   Cause    `json:"cause"`
	Members []Member `json:"members"`
	Hang    Hang     `json:"hang"`
}

// Member is one pod of a group.
type Member struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	// Address is host:port of its agent; the host is the pod's.
	Address string `json:"address"`
	Self    bool   `json:"self"`
	// JoinedRevision is 1 for those that the epoch began with.
	JoinedRevision int64 `json:"joinedRevision"`
	// State is Left for a member that has left.
	State string `json:"state"`
}

// Groups is the state of all groups of this pod.
type Groups struct {
	Self   Member  `json:"self"`
	Groups []Group `json:"groups"`
	// Leaving is whether this member has left, or its pod terminates.
	Leaving bool `json:"leaving"`
	// Removed lists the groups that this member was removed from.
	Removed []Removal `json:"removed"`
}

// Removal says that this member was removed from a group.
type Removal struct {
	Group  string `json:"group"`
	Reason string `json:"reason"`
}

// Refusal is a response with an error status.
type Refusal struct {
	Status int
	Reason string
}

func (r Refusal) Error() string { return r.Reason }

// At returns a client for an endpoint such as http://127.0.0.1:7117.
func At(endpoint string) (Client, error) {
	parsed, err := url.Parse(endpoint)
	if err != nil || parsed.Scheme != "http" || parsed.Hostname() == "" || (parsed.Path != "" && parsed.Path != "/") {
		return Client{}, fmt.Errorf("FUSEBOX_ENDPOINT must be like http://127.0.0.1:7117, not %q", endpoint)
	}
	port := parsed.Port()
	if port == "" {
		port = "80"
	}
	return Client{address: net.JoinHostPort(parsed.Hostname(), port), process: fmt.Sprintf("%x", rand.Uint64()), patience: 5 * time.Second}, nil
}

// Groups says which groups this pod is in.
func (c Client) Groups(ctx context.Context) (groups Groups, err error) {
	err = c.ask(ctx, "GET", "/v1/groups", "", c.patience, &groups)
	return groups, err
}

// Await waits until the group is intact in that epoch or a later one. A timeout is a Refusal with status 504.
func (c Client) Await(ctx context.Context, group string, epoch int64, patience time.Duration) (whole Group, err error) {
	path := fmt.Sprintf("/v1/groups/%s/await?epoch=%d&timeoutMilliseconds=%d",
		url.PathEscape(group), epoch, max(1, patience.Milliseconds()))
	err = c.ask(ctx, "GET", path, "", patience+c.patience, &whole)
	var refusal Refusal
	if errors.As(err, &refusal) && refusal.Status == 404 {
		return whole, fmt.Errorf("%w that knows /await: upgrade the agent", errRubbish)
	}
	if err == nil && (whole.Name == "" || whole.Epoch < epoch || len(whole.Members) == 0) {
		err = fmt.Errorf("%w: it answers without a group", errRubbish)
	}
	return whole, err
}

// Burn burns the fuse of that epoch, and returns the cause, which is an earlier one if the fuse had burnt before. A Refusal
// with status 409 means that there is nothing to burn.
func (c Client) Burn(ctx context.Context, group string, epoch int64, reason string) (Cause, error) {
	body, err := json.Marshal(map[string]any{"reason": reason, "epoch": epoch})
	if err != nil {
		return Cause{}, err
	}
	var burnt Group
	err = c.ask(ctx, "POST", "/v1/groups/"+url.PathEscape(group)+"/signal", string(body), c.patience, &burnt)
	return burnt.Cause, err
}

// Leave says that this member ends as planned.
func (c Client) Leave(ctx context.Context) error {
	return c.ask(ctx, "POST", "/v1/leave", `{"reason":"its work is done"}`, c.patience, nil)
}

// Terminating says that the termination of this pod has begun. It takes a second at most, since the pod's preStop hook waits for it.
func (c Client) Terminating(ctx context.Context) error {
	c.patience = time.Second
	if err := c.ask(ctx, "POST", "/v1/terminating", "", c.patience, nil); err != nil {
		return fmt.Errorf("the agent at %s does not know that this pod terminates, and may report a failure when the application ends: %w", c.address, err)
	}
	return nil
}

// ask makes one exchange with a short answer; into takes its JSON, if there is any.
func (c Client) ask(ctx context.Context, method, path, body string, patience time.Duration, into any) error {
	a, err := c.exchange(ctx, method, path, body, patience)
	if err != nil {
		return err
	}
	defer a.close()
	text, err := io.ReadAll(io.LimitReader(a.body, maxBodyBytes))
	if err != nil {
		return err
	}
	if a.status >= 300 {
		var said struct{ Error string }
		if json.Unmarshal(text, &said) != nil || said.Error == "" {
			return fmt.Errorf("%w: it answers with status %d", errRubbish, a.status)
		}
		return Refusal{Status: a.status, Reason: said.Error}
	}
	if into != nil && json.Unmarshal(text, into) != nil {
		return fmt.Errorf("%w: it answers %.40q", errRubbish, text)
	}
	return nil
}

// IsFinal returns whether a retry cannot help.
func IsFinal(err error) bool {
	var refusal Refusal
	if errors.As(err, &refusal) {
		return refusal.Status != 429 && refusal.Status != 504
	}
	return errors.Is(err, errRubbish)
}
