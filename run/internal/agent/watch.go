package agent

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"time"
)

// streamIdleTimeout is longer than two of the agent's keep-alive intervals of 10 s.
const streamIdleTimeout = 25 * time.Second

// PodDeleted is the reason for the removal of a pod that was deleted by force.
const PodDeleted = "PodDeleted"

// UntilPodDeleted is an epoch for Watch that only a forced deletion of the pod ends.
const UntilPodDeleted = math.MaxInt64

// EpochEnd says why an epoch is over for this member. The zero value means that it is not over.
type EpochEnd struct {
	Reason string
	// Removed is whether this member was removed from the group.
	Removed bool
	// ByLeave is whether a leave burnt the fuse, as under onLeave: Burn.
	ByLeave bool
	// ByIsolation is whether a member, usually this one, has found itself cut off.
	ByIsolation bool
	// ByVictim is whether the fuse was burnt by a command that had only lost a peer.
	ByVictim bool
	// ByHang is whether the fuse burnt because the job made no progress.
	ByHang bool
	// HungFor is how long that had lasted; 0 if that is unknown, or the cause is another.
	HungFor time.Duration
	// Requested is whether an application asked for the burn.
	Requested bool
	// Planned is whether the fuse burnt because a member leaves or joins.
	Planned bool
	// Unexplained is whether the agent has missed the burn, and so does not know its cause.
	Unexplained bool
}

// Watch returns when that epoch of the group is over, or the context ends. An absent agent does not end the epoch. Each
// stream begins with a snapshot, so nothing is lost between two streams.
func (c Client) Watch(ctx context.Context, group string, epoch int64, log func(string)) EpochEnd {
	pause := reconnectBackoff()
	disconnected := false
	hangs := &hangLog{log: log}
	for {
		end, err := c.readEvents(ctx, group, epoch, hangs, func() {
			pause.Reset()
			if disconnected {
				disconnected = false
				log("the agent is back")
			}
		})
		if end != (EpochEnd{}) || ctx.Err() != nil {
			return end
		}
		if !pause.Wait(ctx) {
			return EpochEnd{}
		}
		if !disconnected {
			disconnected = true
			log(fmt.Sprintf("lost the agent, and trying to reconnect: %v", err))
		}
	}
}

// readEvents reads one event stream until the epoch is over or the stream ends.
func (c Client) readEvents(
	ctx context.Context, group string, epoch int64, hangs *hangLog, onEvent func(),
) (EpochEnd, error) {
	resp, err := c.send(ctx, "GET", "/v1/events", "", c.timeout)
	if err != nil {
		return EpochEnd{}, err
	}
	defer resp.close()
	if resp.status != 200 {
		return EpochEnd{}, fmt.Errorf("events: status %d", resp.status)
	}
	lines := bufio.NewScanner(resp.body)
	lines.Buffer(nil, maxBodyBytes)
	name, self := "", ""
	for lines.Scan() {
		resp.conn.SetDeadline(time.Now().Add(streamIdleTimeout))
		field, value, _ := strings.Cut(lines.Text(), ": ")
		switch field {
		case "event":
			name = value
		case "data":
			onEvent()
			switch name {
			case "member-left":
				c.onMemberLeft(value, group, epoch)
			case "hang-ended", "job-wait-ended":
				hangs.beganAt = time.Time{}
			}
			state := parseEvent(name, value)
			if end := findEpochEnd(state, group, epoch); end != (EpochEnd{}) {
				if end.ByHang && !hangs.beganAt.IsZero() {
					end.HungFor = time.Since(hangs.beganAt)
				}
				return end, nil
			}
			self = cmp.Or(state.Self.ID, self)
			for _, current := range state.Groups {
				if current.Name == group && epoch != UntilPodDeleted {
					hangs.note(name, current.Hang)
				}
				if current.Name == group && current.Hang.waitsFor(self) && c.OnHang != nil {
					go c.OnHang(ctx, current.Hang, current.Hang.processOf(self))
				}
			}
		}
	}
	return EpochEnd{}, unexpectedEOF(lines.Err())
}

func (c Client) onMemberLeft(data, group string, epoch int64) {
	var left struct {
		Group  string
		Epoch  int64
		Member Member
	}
	if c.OnLeave != nil && json.Unmarshal([]byte(data), &left) == nil && left.Group == group && left.Epoch == epoch {
		c.OnLeave(left.Member.ID)
	}
}

func findEpochEnd(state Groups, group string, epoch int64) EpochEnd {
	for _, removal := range state.Removed {
		if removal.Group == group && (epoch != UntilPodDeleted || removal.Reason == PodDeleted) {
			return EpochEnd{Reason: removal.Reason, Removed: true}
		}
	}
	for _, current := range state.Groups {
		if current.Name == group && current.Epoch > epoch {
			return EpochEnd{Reason: fmt.Sprintf("epoch %d has begun", current.Epoch)}
		}
		if current.Name == group && current.Epoch == epoch && current.Fuse == "Burnt" {
			return current.Cause.epochEnd()
		}
	}
	return EpochEnd{}
}

// parseEvent returns what an event says about fuses, hangs and removals.
func parseEvent(event, data string) Groups {
	var groups Groups
	var group Group
	switch event {
	case "snapshot":
		json.Unmarshal([]byte(data), &groups)
	case "group-removed":
		groups.Removed = make([]Removal, 1)
		json.Unmarshal([]byte(data), &groups.Removed[0])
	case "fuse-burnt", "fuse-intact", "hang-detected", "job-waits":
		json.Unmarshal([]byte(data), &group)
		groups.Groups = []Group{group}
		if event == "fuse-burnt" {
			groups.Groups[0].Fuse = "Burnt"
		}
	}
	return groups
}
