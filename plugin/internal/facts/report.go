package facts

import (
	"fmt"
	"regexp"
	"strings"
	"time"
)

var unsafeInFileName = regexp.MustCompile(`[^A-Za-z0-9.]+`)

// Report is the content of a report file.
type Report struct{ Message }

// NewReport selects an incident by its id or epoch, or else the newest. The pods are nil if they are unknown.
func NewReport(kubeContext string, group *Group, wanted string, pods []Pod, notices []Notice) (Report, error) {
	incident, err := group.findIncident(wanted)
	if err != nil {
		return Report{}, err
	}
	key := group.Key()
	message := Message{
		Now:     time.Now().UTC(),
		Reset:   true,
		Source:  Source{Kind: "report", Context: kubeContext, Namespace: group.Namespace, Group: key, Incident: incident},
		Groups:  map[string]*Group{key: group},
		Notices: notices,
	}
	if pods != nil {
		message.Pods = map[string][]Pod{key: pods}
	}
	return Report{message}, nil
}

// FileName has no folder, and fits every file system.
func (r Report) FileName() string {
	name := fmt.Sprintf("%.200s", r.Source.Group)
	if r.Source.Incident != "" {
		name += fmt.Sprintf("-incident-%.32s", r.Source.Incident)
	}
	return unsafeInFileName.ReplaceAllString(name, "-") + ".html"
}

func (g *Group) findIncident(wanted string) (id string, err error) {
	for _, id := range g.Incidents {
		if epoch, _, _ := strings.Cut(id, "-"); wanted == "" || wanted == id || wanted == epoch {
			return id, nil
		}
	}
	switch {
	case wanted == "":
		return "", nil
	case len(g.Incidents) == 0:
		return "", fmt.Errorf("%s has had no incident; leave out --incident to save its present state", g.Key())
	default:
		return "", fmt.Errorf("%s has no incident %s; its status keeps only the newest, which are %s",
			g.Key(), wanted, strings.Join(g.Incidents, ", "))
	}
}
