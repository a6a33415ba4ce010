// Package facts trims Kubernetes objects to what the page shows.
package facts

import (
	"encoding/json"
	"time"

	"fusebox.dev/plugin/internal/noderecord"
	"fusebox.dev/plugin/internal/summary"
)

// Message is one event of the page's stream, or the content of a report. An absent field means "unchanged".
// The keys of the maps are NAMESPACE/NAME, or the name of a node.
type Message struct {
	Now time.Time `json:"now"`
	// Reset makes the page forget all earlier messages.
	Reset  bool   `json:"reset,omitzero"`
	Source Source `json:"source,omitzero"`
	// Groups has nil for a group that was deleted.
	Groups  map[string]*Group            `json:"groups,omitempty"`
	Pods    map[string][]Pod             `json:"pods,omitempty"`
	Views   map[string][]json.RawMessage `json:"views,omitempty"`
	Notices []Notice                     `json:"notices,omitzero"`
	// Texts come from the logs of pods, so a report has none.
	Texts map[string][]summary.Text `json:"texts,omitempty"`
	// Nodes has nil for a node whose record is gone.
	Nodes map[string]*noderecord.Node `json:"nodes,omitempty"`
}

// HasNews is false if the message carries only the time.
func (m Message) HasNews() bool {
	return m.Source != Source{} || len(m.Groups)+len(m.Pods)+len(m.Views)+len(m.Texts)+len(m.Nodes) > 0 || m.Notices != nil
}

// Source says where the facts come from.
type Source struct {
	// Kind is "cluster" or "report".
	Kind    string `json:"kind"`
	Context string `json:"context,omitempty"`
	// Namespace is empty for all namespaces.
	Namespace string `json:"namespace"`
	// Report is true if the server can write reports.
	Report   bool   `json:"report,omitzero"`
	Group    string `json:"group,omitempty"`
	Incident string `json:"incident,omitempty"`
}

// Notice says why some facts are missing. The zero value means that none is.
type Notice struct {
	Code   Code   `json:"code"`
	Detail string `json:"detail,omitempty"`
}

// Code selects the sentence that the page shows for a notice.
type Code string

// The codes for which the page has a sentence.
const (
	NoCRD              Code = "NoCRD"
	GroupsForbidden    Code = "GroupsForbidden"
	Unauthorized       Code = "Unauthorized"
	ClusterUnreachable Code = "ClusterUnreachable"
	NoOperator         Code = "NoOperator"
	PodsForbidden      Code = "PodsForbidden"
	NodesUnreadable    Code = "NodesUnreadable"
	ViewsForbidden     Code = "ViewsForbidden"
	ViewsUnreachable   Code = "ViewsUnreachable"
	ViewsSampled       Code = "ViewsSampled"
)
