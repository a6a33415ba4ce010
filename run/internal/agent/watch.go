package agent

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"
)

// beatPatience is longer than two of the agent's beats, one every 10 s.
const beatPatience = 25 * time.Second

// EpochEnd says why an epoch is over for this member. The zero value means that it is not over.
type EpochEnd struct {
	Reason string
	// Removed is whether this member was removed from the group.
	Removed bool
	// ByLeave is whether a leave burnt the fuse, as under onLeave: Burn.
	ByLeave bool
}

// Watch returns when that epoch of the group is over, or the context ends. An absent agent does not end the epoch. Each stream
// begins with a snapshot, so nothing is lost between two streams.
func (c Client) Watch(ctx context.Context, group string, epoch int64, log func(string)) EpochEnd {
	pause := reconnecting()
	away := false
	for {
		end, err := c.follow(ctx, group, epoch, func() {
			pause.Reset()
			if away {
				away = false
				log("the agent is back")
			}
		})
		if end != (EpochEnd{}) || ctx.Err() != nil {
			return end
		}
		if !pause.Rest(ctx) {
			return EpochEnd{}
		}
		if !away {
			away = true
			log(fmt.Sprintf("lost the agent; the command keeps running while fusebox-run reconnects: %v", err))
		}
	}
}

// follow reads one stream of events until the epoch is over or the stream is.
func (c Client) follow(ctx context.Context, group string, epoch int64, heard func()) (EpochEnd, error) {
	a, err := c.exchange(ctx, "GET", "/v1/events", "", c.patience)
	if err != nil {
		return EpochEnd{}, err
	}
	defer a.close()
	if a.status != 200 {
		return EpochEnd{}, fmt.Errorf("events: status %d", a.status)
	}
	lines := bufio.NewScanner(a.body)
	lines.Buffer(nil, maxBodyBytes)
	name, self := "", ""
	for lines.Scan() {
		a.conn.SetDeadline(time.Now().Add(beatPatience))
		field, value, _ := strings.Cut(lines.Text(), ": ")
		switch field {
		case "event":
			name = value
		case "data":
			heard()
			state := stateIn(name, value)
			if end := endIn(state, group, epoch); end != (EpochEnd{}) {
				return end, nil
			}
			self = cmp.Or(state.Self.ID, self)
			for _, now := range state.Groups {
				if now.Name == group && now.Hang.names(self) && c.OnHang != nil {
					go c.OnHang(ctx, now.Hang)
				}
			}
		}
	}
	return EpochEnd{}, unexpected(lines.Err())
}

func endIn(state Groups, group string, epoch int64) EpochEnd {
	for _, removal := range state.Removed {
		if removal.Group == group {
			return EpochEnd{Reason: removal.Reason, Removed: true}
		}
	}
	for _, now := range state.Groups {
		if now.Name == group && now.Epoch > epoch {
			return EpochEnd{Reason: fmt.Sprintf("epoch %d has begun", now.Epoch)}
		}
		if now.Name == group && now.Epoch == epoch && now.Fuse == "Burnt" {
			return EpochEnd{Reason: now.Cause.String(), ByLeave: now.Cause.Verdict == "Left"}
		}
	}
	return EpochEnd{}
}

// stateIn returns what an event says about fuses, hangs and removals.
func stateIn(event, data string) Groups {
	var groups Groups
	var group Group
	switch event {
	case "snapshot":
		json.Unmarshal([]byte(data), &groups)
	case "group-removed":
		groups.Removed = make([]Removal, 1)
		json.Unmarshal([]byte(data), &groups.Removed[0])
	case "fuse-burnt", "fuse-intact", "hang-detected":
		json.Unmarshal([]byte(data), &group)
		groups.Groups = []Group{group}
		if event == "fuse-burnt" {
			groups.Groups[0].Fuse = "Burnt"
		}
	}
	return groups
}
