package lint

import (
	"strings"
	"testing"
)

func TestTemplateSaysWhyItsCommandWaitsForTheOperator(t *testing.T) {
	torchrun := with(both, "plain", "torchrun")
	stated := with(app, "command", "env: [{name: RANK}, {name: MASTER_ADDR}], command")
	for text, want := range map[string]string{
		job(torchrun, app): "only Fusebox knows its rank",
		job(both, with(app, "work", "work, $FUSEBOX_RANK")):          "only Fusebox knows its rank",
		job(with(torchrun, "training", "mine"), stated):              "no built-in profile",
		job(torchrun, stated):                                        "",
		job(both, app):                                               "",
		job("fusebox.dev/group: training", app):                      "",
		pyTorchJob(template(torchrun, app), template(torchrun, app)): "",
	} {
		sources, settings := parse(t, text)
		got := Files(sources, settings, "").Objects[0].Templates[0].WaitsForOperator
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
		notes := strings.Join(OutageNotes(sources[0].Object, Surroundings{Settings: settings}), "")
		if !strings.HasSuffix(notes, got) || (notes == "") != (got == "") {
			t.Errorf("%s: the notes for a live workload are %q, want %q", text, notes, got)
		}
	}
}
