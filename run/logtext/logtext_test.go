package logtext

import (
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"time"
)

var noon = time.Date(2027, 1, 5, 12, 0, 0, 1000, time.UTC)

func TestEntryAndPointerKeepTheFormThatReleasedPluginsRead(t *testing.T) {
	entry, pointer := Entry("last error lines", "a\nb", noon.In(time.FixedZone("east", 3600)))
	if entry != "last error lines (2 at 2027-01-05T12:00:00.000001Z):\n  | a\n  | b" ||
		pointer != "its text is in the pod's log at 2027-01-05T12:00:00.000001Z" {
		t.Errorf("%q, %q", entry, pointer)
	}
}

func TestSplitFindsAPointerOnlyOnTheLastLine(t *testing.T) {
	_, pointer := Entry("", "", noon)
	for report, want := range map[string]string{pointer: "", "KeyError\n" + pointer: "KeyError"} {
		if summary, at, found := Split(report); !found || summary != want || !at.Equal(noon) {
			t.Errorf("%q: %q, %v", report, summary, at)
		}
	}
	for _, report := range []string{"", "KeyError: 3", pointer + "\nmore", pointerPrefix + "noon", "2027-01-05T12:00:00.000001Z"} {
		if summary, _, found := Split(report); found || summary != report {
			t.Errorf("%q has a pointer", report)
		}
	}
}

func TestFindReturnsTheEntryOfItsTimeAmongOtherOutput(t *testing.T) {
	entry := func(text string, at time.Time) string {
		entry, _ := Entry("error", text, at)
		return "fusebox-run: " + entry + "\n"
	}
	own, long := entry("a\n\nb", noon), strings.Repeat("x", 100_000)
	_, pointer := Entry("", "", noon)
	for name, c := range map[string]struct{ log, want string }{
		"between other runs":   {entry("old", noon.Add(-time.Microsecond)) + own + entry("new", noon.Add(time.Second)), "a\n\nb"},
		"behind a long line":   {long + own + "  | another entry's line\n", "a\n\nb"},
		"around other output":  {strings.Replace(own, "  | b", "step 7\n  | b", 1), "a\n\nb"},
		"that is cut":          {strings.TrimSuffix(own, "\n  | \n  | b\n"), "a[...]"},
		"that is too long":     {entry(long, noon), long[:maxTextBytes] + "[...]"},
		"that is only named":   {"  | " + pointer + "\n  | a\n", ""},
		"beyond what is read":  {strings.Repeat("x", MaxLogBytes) + own, ""},
		"in a log without any": {"", ""},
	} {
		if got, err := Find(strings.NewReader(c.log), noon); got != c.want || err != nil {
			t.Errorf("an entry %s: %.40q, %v", name, got, err)
		}
	}
}

func TestFindFailsWhenTheLogBreaksOffBeforeTheEntry(t *testing.T) {
	if _, err := Find(iotest.ErrReader(io.ErrUnexpectedEOF), noon); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Error(err)
	}
}
