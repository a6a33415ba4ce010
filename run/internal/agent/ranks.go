package agent

import (
	"context"
	"encoding/json"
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
	// Operation and Usual go from the probe to the agent unchanged.
	Operation json.RawMessage `json:"operation,omitempty"`
	Usual     json.RawMessage `json:"usual,omitempty"`
}

// ProcessGroup says for how long a rank has not moved in one of PyTorch's process groups.
type ProcessGroup struct {
	Name              string `json:"name"`
	StillMilliseconds int64  `json:"stillMilliseconds"`
}

// ReportRanks replaces what the agent knows of this pod's ranks.
func (c Client) ReportRanks(ctx context.Context, ranks []Rank) error {
	body, err := marshalText(map[string][]Rank{"processes": append([]Rank{}, ranks...)})
	if err != nil {
		return err
	}
	return c.call(ctx, "POST", "/v1/ranks", string(body), c.timeout, nil)
}
