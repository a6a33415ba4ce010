package agent

import (
	"slices"
	"strings"
)

// The reasons with which a supervisor burns the fuse for a planned change. The other supervisors compare them, and so
// does the operator.
const (
	ReasonJoined       = "a member joined"
	ReasonDeparts      = "it was told to end, so all members save"
	ReasonOtherDeparts = "another member's pod ends, so all members save"
)

// Cause is why a fuse burnt.
type Cause struct {
	Kind     string `json:"kind"`
	Verdict  string `json:"verdict"`
	Subjects []struct {
		ID   string `json:"id"`
		Name string `json:"name"`
	} `json:"subjects"`
	Detail string `json:"detail"`
}

// epochEnd describes the end of an epoch that has burnt with this cause.
func (c Cause) epochEnd() EpochEnd {
	byLeave := c.Verdict == "Left"
	planned := []string{ReasonJoined, ReasonDeparts, ReasonOtherDeparts}
	return EpochEnd{
		Reason: c.String(), ByLeave: byLeave, Unexplained: c.Kind == "Tombstone",
		Planned: byLeave || (c.Kind == "Signal" && slices.Contains(planned, c.Detail)),
	}
}

// String describes the cause on one line, for a log.
func (c Cause) String() string {
	kind := c.Kind
	if c.Verdict != "" {
		kind = c.Verdict
	}
	var subjects []string
	for _, subject := range c.Subjects {
		if subject.Name != "" {
			subjects = append(subjects, subject.Name)
		} else {
			subjects = append(subjects, subject.ID)
		}
	}
	text := strings.TrimSpace(kind + " " + strings.Join(subjects, ", "))
	if c.Detail != "" {
		text += ": " + c.Detail
	}
	return strings.Join(strings.Fields(text), " ")
}
