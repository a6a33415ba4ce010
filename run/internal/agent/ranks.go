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
	// TimeoutMilliseconds is that of the operation in which the rank waits, if the program has raised it.
	TimeoutMilliseconds int64 `json:"timeoutMilliseconds,omitempty"`
	// LifelessMilliseconds is set by ReportRanks.
	LifelessMilliseconds int64 `json:"lifelessMilliseconds"`
	// Operation and Usual go from the probe to the agent unchanged.
	Operation json.RawMessage `json:"operation,omitempty"`
	Usual     json.RawMessage `json:"usual,omitempty"`
	// Work is zero until the rank's first collective.
	Work Work `json:"work,omitzero"`
}

// Work is what a rank has done since it joined its job.
type Work struct {
	Collectives int64 `json:"collectives"`
	// StillMilliseconds is the time since Collectives has risen.
	StillMilliseconds int64 `json:"stillMilliseconds"`
	// Samples could tell whether the rank is in a collective. In those that count as Outside, it was not.
	Samples int64 `json:"samples"`
	Outside int64 `json:"outside"`
	// InBackward is the number of samples that found the rank in a backward pass.
	InBackward int64 `json:"inBackward"`
}

// ProcessGroup says for how long a rank has not moved in one of PyTorch's process groups.
type ProcessGroup struct {
	Name              string `json:"name"`
	StillMilliseconds int64  `json:"stillMilliseconds"`
}

// RankReport is the state of a command's PyTorch processes. docs/develop/hang-detection.md lists the values.
type RankReport struct {
	Processes []Rank `json:"processes"`
	// LifelessMilliseconds is the time since the pod's last sign of life, and Sign is its kind.
	LifelessMilliseconds int64  `json:"lifelessMilliseconds"`
	Sign                 string `json:"sign,omitempty"`
	// Sight is what the probes can read.
	Sight  string  `json:"sight,omitempty"`
	Serves bool    `json:"serves,omitempty"`
	Stores []Store `json:"stores,omitempty"`
}

// Store is a key-value store of PyTorch that the command serves or asks.
type Store struct {
	Port int `json:"port"`
}

// ReportRanks replaces what the agent knows of this pod's ranks.
func (c Client) ReportRanks(ctx context.Context, report RankReport) error {
	report.Processes = append([]Rank{}, report.Processes...)
	for i := range report.Processes {
		report.Processes[i].LifelessMilliseconds = report.LifelessMilliseconds
	}
	body, err := marshalText(report)
	if err != nil {
		return err
	}
	return c.call(ctx, "POST", "/v1/ranks", string(body), c.timeout, nil)
}
