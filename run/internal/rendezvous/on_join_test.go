package rendezvous

import (
	"encoding/json"
	"strings"
	"testing"
)

// An agent of 0.6.0 takes a supervisor without this field for an older one, and trusts no hard lease of it.
func TestSupervisorsStateAlwaysSaysWhatAJoinDoes(t *testing.T) {
	for continues, want := range map[bool]string{false: `"onJoin":"burn"`, true: `"onJoin":"continue"`} {
		sent, err := json.Marshal((&Group{ContinueOnJoin: continues}).state("running", 1))
		if err != nil || !strings.Contains(string(sent), want) {
			t.Errorf("the state is %s (%v), want %s in it", sent, err, want)
		}
	}
}
