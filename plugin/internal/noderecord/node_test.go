package noderecord

import (
	"encoding/json"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

const (
	crash   = `{"at":"2027-01-03T10:00:00Z","what":"Crash","group":"ml/train","boot":"1f3a9c02"}`
	oldMark = "ml/train/move-7-1f3a9c02-1.RepeatedFailure.1798970400.taint"
)

func node(annotations map[string]string, effects ...corev1.TaintEffect) *corev1.Node {
	var node corev1.Node
	node.Name, node.Annotations, node.Status.NodeInfo.BootID = "n", annotations, "1f3a9c02-77aa"
	node.Spec.Taints = []corev1.Taint{{Key: "nvidia.com/gpu", Effect: corev1.TaintEffectNoSchedule}}
	for _, effect := range effects {
		node.Spec.Taints = append(node.Spec.Taints, corev1.Taint{Key: taintKey, Effect: effect})
	}
	return &node
}

func withRecord(record string, effects ...corev1.TaintEffect) *corev1.Node {
	return node(map[string]string{recordKey: record}, effects...)
}

func TestNodeWithoutARecordOrAMarkOfABadNodeIsNotListed(t *testing.T) {
	for _, annotations := range []map[string]string{nil, {markKey: "ml/web/3-1f3a9c02"}} {
		if got := Read(node(annotations)); got != nil {
			t.Errorf("with %v, got %+v", annotations, got)
		}
	}
}

func TestEffectOfTheTaintDecidesTheStateAndTheCommand(t *testing.T) {
	const untaint = "kubectl taint node n fusebox.dev/unreachable-"
	for _, each := range []struct {
		effects []corev1.TaintEffect
		state   State
		clear   string
	}{
		{nil, Open, "kubectl annotate node n fusebox.dev/record-"},
		{[]corev1.TaintEffect{"NoSchedule"}, Closed, untaint},
		{[]corev1.TaintEffect{"PreferNoSchedule"}, Avoided, untaint},
		{[]corev1.TaintEffect{"NoSchedule", "PreferNoSchedule"}, Closed, untaint},
	} {
		if got := Read(withRecord("["+crash+"]", each.effects...)); got.State != each.state || got.Clear != each.clear {
			t.Errorf("with %v, got %+v", each.effects, got)
		}
	}
}

func TestEntryIsOfAnEarlierBootOnlyIfBothBootsAreKnownAndDiffer(t *testing.T) {
	for boots, want := range map[[2]string]bool{
		{"1f3a9c02", "1f3a9c02-77aa"}: false, {"1f3a9c02", "5e5e5e5e-77aa"}: true, {"", "5e5e5e5e"}: false, {"1f3a9c02", ""}: false,
	} {
		stored := withRecord("[" + strings.Replace(crash, "1f3a9c02", boots[0], 1) + "]")
		stored.Status.NodeInfo.BootID = boots[1]
		if Read(stored).Record[0].EarlierBoot != want {
			t.Errorf("with the boots %q, want %v", boots, want)
		}
	}
}

func TestMarkOfAnOlderReleaseStandsForTheRecord(t *testing.T) {
	const left = `"record":[{"at":"2027-01-03T10:00:00Z","what":"Left","group":"ml/train"}]`
	for stored, want := range map[*corev1.Node]string{
		node(map[string]string{markKey: oldMark}, "NoSchedule"): `"Closed",` + left,
		node(map[string]string{wasBadKey: oldMark}):             left + `,"clear":"kubectl annotate node n fusebox.dev/record- fusebox.dev/was-bad-"`,
		node(map[string]string{wasBadKey: "yes"}):               `"record":[],"damaged":"fusebox.dev/was-bad"`,

		node(map[string]string{markKey: oldMark, recordKey: "[" + crash + "]"}): `"what":"Crash","group":"ml/train"}],`,
	} {
		if got, _ := json.Marshal(Read(stored)); !strings.Contains(string(got), want) {
			t.Errorf("got %s, want %s in it", got, want)
		}
	}
}

func TestDamagedRecordIsNamedAndItsTextIsDropped(t *testing.T) {
	const want = `{"name":"n","state":"Avoided","record":[],"damaged":"fusebox.dev/record","clear":"kubectl taint node n fusebox.dev/unreachable-"}`
	for _, record := range []string{
		"", "null", "\x1b[2J", crash, "[" + crash, "[null]", `[{"what":"Crash"}]`, `[{"at":"2027-01-03T10:00:00Z"}]`,
		`[{"at":"today","what":"Crash"}]`, `[{"at":"9999-12-31T23:00:00-05:00","what":"Crash"}]`,
	} {
		if got, err := json.Marshal(Read(withRecord(record, "PreferNoSchedule"))); string(got) != want {
			t.Errorf("for %q, got %s and %v", record, got, err)
		}
	}
}

func TestOversizedRecordIsCutAndUnknownFieldsPass(t *testing.T) {
	long := strings.Repeat("w", 1000)
	entry := `{"at":"2027-01-03T10:00:00Z","what":"` + long + `","group":"` + long + `","later":1}`
	got := Read(withRecord("[" + strings.Repeat(entry+",", 100) + entry + "]")).Record
	if len(got) != 12 || len(got[0].What) != 40 || len(got[0].Group) != 317 {
		t.Errorf("got %d entries: %.200v", len(got), got)
	}
}
