package terminal

import "testing"

func TestHangingKeepsEveryLineWithinTheWidth(t *testing.T) {
	for text, want := range map[string]string{
		"":                   "-\n",
		"one two three four": "- one two\n  three\n  four\n",
		"überlängeüberlänge": "- überläng\n  eüberlän\n  ge\n",
		"a\nb\x1b[2J":        "- a b[2J\n",
	} {
		if got := Hanging("- ", text, 10); got != want {
			t.Errorf("%q gives %q", text, got)
		}
	}
}
