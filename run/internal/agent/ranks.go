package agent

import (
	"context"
	"encoding/json"
	"time"
)

// Rank is the state of one PyTorch process. Its times count back from the report.
type Rank struct {
	Rank                  int            `json:"rank"`
	WorldSize             int            `json:"worldSize"`
	PID                   int            `json:"pid"`
	State                 string         `json:"state"`
	Location              string         `json:"location,omitempty"`
	Groups                []ProcessGroup `json:"groups,omitempty"`
	MainStillMilliseconds int64          `json:"mainStillMilliseconds"`
	// TimeoutMilliseconds is that of the operation in which the rank waits, if the program has raised it.
	TimeoutMilliseconds int64 `json:"timeoutMilliseconds,omitempty"`
	// LifelessMilliseconds is set by ReportRanks.
	LifelessMilliseconds int64 `json:"lifelessMilliseconds"`
	// Operation and Usual go from the probe to the agent unchanged.
	Operation json.RawMessage `json:"operation,omitempty"`
	Usual     json.RawMessage `json:"usual,omitempty"`
}

// ProcessGroup says for how long a rank has not moved in one of PyTorch's process groups.
type ProcessGroup struct {
	Name              string `json:"name"`
	StillMilliseconds int64  `json:"stillMilliseconds"`
}

// ReportRanks replaces what the agent knows of this pod's ranks. lifeless is the time since the pod's last sign of life.
func (c Client) ReportRanks(ctx context.Context, ranks []Rank, lifeless time.Duration) error {
	ranks = append([]Rank{}, ranks...)
	for i := range ranks {
		ranks[i].LifelessMilliseconds = lifeless.Milliseconds()
	}
	body, err := marshalText(map[string]any{"processes": ranks, "lifelessMilliseconds": lifeless.Milliseconds()})
	if err != nil {
		return err
	}
	return c.call(ctx, "POST", "/v1/ranks", string(body), c.timeout, nil)
}
