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

// terminatingTimeout is short because the pod's preStop hook waits for the call, but allows for an overloaded node.
const terminatingTimeout = 5 * time.Second

// Client calls the agent at one address. Each call has its own deadline and connection.
type Client struct {
	// OnHang, if set, runs in a goroutine of its own when a watched group waits for this member. pid is the hung
	// process, or 0 if that is unknown.
	OnHang func(ctx context.Context, hang Hang, pid int)
	// OnLeave, if set, gets the id of each member that leaves a watched epoch. It must not block.
	OnLeave func(id string)
	// CopiesText is whether a program's text may leave the pod. Otherwise reports only point to its entry in Log.
	CopiesText bool
	Log        func(string)

	address string
	// process identifies this process to the agent, so that its leave applies to its own lifeline.
	process string
	// timeout limits the time to connect and to get a response.
	timeout time.Duration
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
	// JoinedRevision is 1 for the members that the epoch began with.
	JoinedRevision int64 `json:"joinedRevision"`
	// RankOrder sorts the members as their job's controller does. It is 0 if ranks follow the names.
	RankOrder int64 `json:"rankOrder"`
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

// StatusError is a response with an error status.
type StatusError struct {
	Status int
	Reason string
}

func (r StatusError) Error() string { return r.Reason }

// NewClient returns a client for an endpoint such as http://127.0.0.1:7117.
func NewClient(endpoint string) (Client, error) {
	parsed, err := url.Parse(endpoint)
	if err != nil || parsed.Scheme != "http" || parsed.Hostname() == "" || (parsed.Path != "" && parsed.Path != "/") {
		return Client{}, fmt.Errorf("FUSEBOX_ENDPOINT must be like http://127.0.0.1:7117, not %q", endpoint)
	}
	port := parsed.Port()
	if port == "" {
		port = "80"
	}
	return Client{
		address: net.JoinHostPort(parsed.Hostname(), port), process: fmt.Sprintf("%x", rand.Uint64()),
		timeout: 5 * time.Second, Log: func(string) {},
	}, nil
}

// Groups returns the groups that this pod is in.
func (c Client) Groups(ctx context.Context) (groups Groups, err error) {
	err = c.call(ctx, "GET", "/v1/groups", "", c.timeout, &groups)
	return groups, err
}

// Await waits until the group is intact in that epoch or a later one. A timeout is a StatusError with status 504.
func (c Client) Await(ctx context.Context, group string, epoch int64, timeout time.Duration) (intact Group, err error) {
	path := fmt.Sprintf("/v1/groups/%s/await?epoch=%d&timeoutMilliseconds=%d",
		url.PathEscape(group), epoch, max(1, timeout.Milliseconds()))
	err = c.call(ctx, "GET", path, "", timeout+c.timeout, &intact)
	if err == nil && (intact.Name == "" || intact.Epoch < epoch || len(intact.Members) == 0) {
		err = fmt.Errorf("%w: it answers without a group", errNotAnAgent)
	}
	return intact, err
}

// Burn burns the fuse of that epoch. first is false if it had burnt before. A StatusError with status 409 means that
// there is nothing to burn.
func (c Client) Burn(ctx context.Context, group string, epoch int64, why Signal) (first bool, err error) {
	body, err := json.Marshal(map[string]any{"trigger": why.Trigger, "reason": why.phrase(), "epoch": epoch})
	if err != nil {
		return false, err
	}
	var burnt Group
	err = c.call(ctx, "POST", "/v1/groups/"+url.PathEscape(group)+"/signal", string(body), c.timeout, &burnt)
	return burnt.isBurntBy(why), err
}

// Leave tells the agent that this member ends as planned.
func (c Client) Leave(ctx context.Context) error {
	return c.call(ctx, "POST", "/v1/leave", `{"reason":"its work is done"}`, c.timeout, nil)
}

// Terminating tells the agent that the termination of this pod has begun.
func (c Client) Terminating(ctx context.Context) error {
	c.timeout = terminatingTimeout
	if err := c.call(ctx, "POST", "/v1/terminating", "", c.timeout, nil); err != nil {
		return fmt.Errorf("the agent at %s does not know that this pod terminates, "+
			"and may report a failure when the application ends: %w", c.address, err)
	}
	return nil
}

// call sends one request, and decodes the JSON response into into, unless that is nil.
func (c Client) call(ctx context.Context, method, path, body string, timeout time.Duration, into any) error {
	resp, err := c.send(ctx, method, path, body, timeout)
	if err != nil {
		return err
	}
	defer resp.close()
	text, err := io.ReadAll(io.LimitReader(resp.body, maxBodyBytes))
	if err != nil {
		return err
	}
	if resp.status >= 300 {
		var failure struct{ Error string }
		if json.Unmarshal(text, &failure) != nil || failure.Error == "" {
			return fmt.Errorf("%w: it answers with status %d", errNotAnAgent, resp.status)
		}
		return StatusError{Status: resp.status, Reason: failure.Error}
	}
	if into != nil && json.Unmarshal(text, into) != nil {
		return fmt.Errorf("%w: it answers %.40q", errNotAnAgent, text)
	}
	return nil
}

// IsFinal returns whether a retry cannot help.
func IsFinal(err error) bool {
	if statusErr, ok := errors.AsType[StatusError](err); ok {
		return statusErr.Status != 429 && statusErr.Status != 504
	}
	return errors.Is(err, errNotAnAgent)
}
