package agent

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	"fusebox.dev/run/logtext"
)

// errorLinesEntry names the entry of the log that has the end of standard error.
const errorLinesEntry = "the last error lines"

// Symptom is what a supervisor has seen of a failure. The empty value means that it has seen none.
type Symptom string

const (
	// Killed means that a process was killed by a signal that the failure of a peer does not cause.
	Killed Symptom = "Killed"
	// Raised means that a process has ended with an exception of its own.
	Raised Symptom = "Raised"
	// Exited means that a process has ended, and gave no known reason.
	Exited Symptom = "Exited"
	// LostPeer means that the error says only that a peer's connection closed, or that a collective timed out.
	LostPeer Symptom = "LostPeer"
	// Printed means that the command has printed an exception of its own, but went on and had to be ended.
	Printed Symptom = "Printed"
)

// Failure is how this pod's command failed.
type Failure struct {
	Epoch int64 `json:"epoch"`
	// ExitCode is 0 if the command has printed its error, but not ended yet.
	ExitCode        int     `json:"exitCode"`
	ErrorLines      string  `json:"errorLines"`
	AgeMilliseconds int64   `json:"ageMilliseconds"`
	BurntFuse       bool    `json:"burntFuse"`
	GiveUpAfter     int     `json:"giveUpAfter"`
	Symptom         Symptom `json:"symptom"`
	// WithheldLines take the place of ErrorLines that must stay in the pod.
	WithheldLines string `json:"withheldLines,omitempty"`
	// Summary leaves the pod in the place of WithheldLines. Its first line says most.
	Summary string `json:"summary,omitempty"`
	// DecisiveLine says most about the error. It leaves the pod only together with ErrorLines.
	DecisiveLine string `json:"decisiveLine,omitempty"`
}

// reviewTimeout limits each question about the previous epoch, because the next command waits for the answer.
const reviewTimeout = time.Second

// Blame is the operator's finding about an epoch that commands have ended. The zero value means that there is none.
type Blame struct {
	Epoch int64  `json:"epoch"`
	Cause string `json:"cause"`
	// Charged is whether this pod's command is the cause.
	Charged bool `json:"charged"`
	// Unsettled is whether the failure may repeat without any pod being charged.
	Unsettled bool `json:"unsettled"`
	// Unclear is whether the evidence fits more than one cause.
	Unclear bool `json:"unclear"`
}

// FirstError is the failure that caused the end of an epoch. The zero value means that none is known.
type FirstError struct {
	Epoch      int64  `json:"epoch"`
	Pod        string `json:"pod"`
	ExitCode   int    `json:"exitCode"`
	Step       *int64 `json:"step"`
	ErrorLines string `json:"errorLines"`
	Repeats    int    `json:"repeats"`
	GivenUp    bool   `json:"givenUp"`
}

// Describe describes the error for a log.
func (e FirstError) Describe(unclear bool) string {
	ended := "ended"
	if unclear {
		ended = "may have ended"
	}
	text := fmt.Sprintf("epoch %d %s because %s failed first", e.Epoch, ended, e.Pod)
	if e.ExitCode != 0 {
		text += fmt.Sprintf(", with exit code %d", e.ExitCode)
	}
	if e.Step != nil {
		text += fmt.Sprintf(", at step %d", *e.Step)
	}
	if e.ErrorLines != "" {
		text += "; its error:\n  | " + strings.ReplaceAll(e.ErrorLines, "\n", "\n  | ")
	}
	return text
}

// ReportFailure passes the failure on to the operator. It is shortened until it fits into a request.
func (c Client) ReportFailure(ctx context.Context, group string, failure Failure) error {
	if c.CopiesText {
		failure.Summary = ""
	} else {
		failure.Summary = c.withhold(errorLinesEntry, failure.ErrorLines, failure.Summary)
		failure.ErrorLines, failure.WithheldLines = "", failure.ErrorLines
	}
	for {
		body, err := marshalText(failure)
		if err != nil {
			return err
		}
		if len(body) <= maxRequestBytes {
			return c.call(ctx, "POST", "/v1/groups/"+url.PathEscape(group)+"/failure", string(body), shortTimeout, nil)
		}
		failure.ErrorLines = failure.ErrorLines[len(failure.ErrorLines)/4:]
		failure.WithheldLines = failure.WithheldLines[len(failure.WithheldLines)/4:]
	}
}

// withhold writes a program's text to the log, and returns the summary with a pointer to that entry.
func (c Client) withhold(what, text, summary string) string {
	if text == "" {
		return summary
	}
	entry, pointer := logtext.Entry(what, text, time.Now())
	c.Log(entry)
	return strings.TrimPrefix(summary+"\n"+pointer, "\n")
}

// Blame returns the operator's finding about the group's latest burnt epoch.
func (c Client) Blame(ctx context.Context, group string) (blame Blame, err error) {
	err = c.call(ctx, "GET", "/v1/groups/"+url.PathEscape(group)+"/blame", "", reviewTimeout, &blame)
	return blame, err
}

// FirstError returns the error that ended the group's previous epoch.
func (c Client) FirstError(ctx context.Context, group string) (first FirstError, err error) {
	err = c.call(ctx, "GET", "/v1/groups/"+url.PathEscape(group)+"/first-error", "", reviewTimeout, &first)
	return first, err
}
