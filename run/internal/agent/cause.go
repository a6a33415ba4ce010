package agent

import "strings"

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
