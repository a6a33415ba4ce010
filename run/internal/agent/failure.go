package agent

import (
	"context"
	"fmt"
	"net/url"
	"strings"
)

// Failure is how this pod's command failed.
type Failure struct {
	Epoch int64 `json:"epoch"`
	// ExitCode is 0 if the command has printed its error, but not ended yet.
	ExitCode        int    `json:"exitCode"`
	ErrorLines      string `json:"errorLines"`
	AgeMilliseconds int64  `json:"ageMilliseconds"`
	BurntFuse       bool   `json:"burntFuse"`
	GiveUpAfter     int    `json:"giveUpAfter"`
}

// FirstError is the failure that began first in an epoch. The zero value means that none is known.
type FirstError struct {
	Epoch      int64  `json:"epoch"`
	Pod        string `json:"pod"`
	ExitCode   int    `json:"exitCode"`
	Step       *int64 `json:"step"`
	ErrorLines string `json:"errorLines"`
	Repeats    int    `json:"repeats"`
	GivenUp    bool   `json:"givenUp"`
}

// String describes the error for a log.
func (e FirstError) String() string {
	text := fmt.Sprintf("epoch %d ended because %s failed first", e.Epoch, e.Pod)
	if e.ExitCode != 0 {
		text += fmt.Sprintf(", with exit code %d", e.ExitCode)
	}
	if e.Step != nil {
		text += fmt.Sprintf(", at step %d", *e.Step)
	}
	if e.ErrorLines != "" {
		text += "; its last error lines:\n  | " + strings.ReplaceAll(e.ErrorLines, "\n", "\n  | ")
	}
	return text
}

// ReportFailure passes the failure on to the operator. It is shortened until it fits into a request.
func (c Client) ReportFailure(ctx context.Context, group string, failure Failure) error {
	for {
		body, err := marshalText(failure)
		if err != nil {
			return err
		}
		if len(body) <= maxRequestBytes {
			return c.call(ctx, "POST", "/v1/groups/"+url.PathEscape(group)+"/failure", string(body), shortTimeout, nil)
		}
		failure.ErrorLines = failure.ErrorLines[len(failure.ErrorLines)/4:]
	}
}

// FirstError returns the error that ended the group's previous epoch.
func (c Client) FirstError(ctx context.Context, group string) (first FirstError, err error) {
	err = c.call(ctx, "GET", "/v1/groups/"+url.PathEscape(group)+"/first-error", "", shortTimeout, &first)
	return first, err
}
