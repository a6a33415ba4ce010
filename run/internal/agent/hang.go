package agent

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"
)

const (
	maxRequestBytes = 4 << 10
	maxOutputBytes  = 2 << 10
)

// Hang says that a group makes no progress, and which members it waits for.
type Hang struct {
	Seconds float64  `json:"seconds"`
	Members []Member `json:"members"`
	// Because is the agent's explanation, in whole sentences.
	Because string `json:"because"`
	// Processes is empty unless the probes of --watch-ranks have found the hang.
	Processes []HungProcess `json:"processes"`
}

// HungProcess is a rank that the others wait for.
type HungProcess struct {
	Member Member `json:"member"`
	PID    int    `json:"pid"`
}

// processOf returns the first hung process of that member, or 0.
func (h Hang) processOf(id string) int {
	for _, process := range h.Processes {
		if process.Member.ID == id {
			return process.PID
		}
	}
	return 0
}

// hangLog writes each hang of one epoch to the log once.
type hangLog struct {
	log func(string)
	// last is the explanation of the current hang, which the snapshot of each new stream repeats.
	last string
	// beganAt is the job's last progress before the current hang; zero without one.
	beganAt time.Time
}

func (l *hangLog) note(event string, hang Hang) {
	if hang.Because != "" && (event != "snapshot" || hang.Because != l.last) {
		// A full pipe must not delay the news of a burn.
		go l.log(fmt.Sprintf("hang: No progress for %d s. %s", int(hang.Seconds), hang.Because))
	}
	l.last, l.beganAt = hang.Because, time.Time{}
	if hang.Because != "" {
		l.beganAt = time.Now().Add(-time.Duration(hang.Seconds * float64(time.Second)))
	}
}

func (h Hang) waitsFor(id string) bool {
	return slices.ContainsFunc(h.Members, func(member Member) bool { return member.ID == id })
}

// Diagnosis is what a hung command is doing.
type Diagnosis struct {
	Activity   string `json:"activity"`
	ErrorLines string `json:"errorLines"`
	Output     string `json:"output"`
	// Summary takes the place of ErrorLines that must stay in the pod.
	Summary string `json:"-"`
}

// Diagnose adds the diagnosis to the hang that names this member. It is shortened until it fits into a request.
func (c Client) Diagnose(ctx context.Context, found Diagnosis) error {
	if !c.CopiesText {
		found.ErrorLines = c.withhold(errorLinesEntry, found.ErrorLines, found.Summary)
		found.Output = c.withhold("the lines of --on-hang", found.Output, "")
	}
	found.Output = found.Output[:min(len(found.Output), maxOutputBytes)]
	for {
		body, err := marshalText(found)
		if err != nil {
			return err
		}
		if len(body) <= maxRequestBytes {
			return c.call(ctx, "POST", "/v1/diagnosis", string(body), c.timeout, nil)
		}
		// The output is also in the log, so it is shortened first.
		if found.Output == "" {
			found.ErrorLines = found.ErrorLines[len(found.ErrorLines)/4:]
		}
		found.Output = found.Output[:len(found.Output)*3/4]
	}
}

// marshalText is json.Marshal without six bytes for each of <, > and &, so that 1 KiB of error lines always fits.
func marshalText(value any) ([]byte, error) {
	var body bytes.Buffer
	encoder := json.NewEncoder(&body)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(value)
	return body.Bytes(), err
}
