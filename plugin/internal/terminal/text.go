// Package terminal prints text from the cluster so that it stays text.
package terminal

import (
	"strings"
	"unicode"
)

// Text removes the characters that control a terminal or reorder its text. Tabs and newlines stay.
func Text(text string) string {
	return strings.Map(func(r rune) rune {
		if r != '\t' && r != '\n' && unicode.In(r, unicode.Cc, unicode.Bidi_Control) {
			return -1
		}
		return r
	}, text)
}

var toSpaces = strings.NewReplacer("\t", " ", "\n", " ")

// Line is like Text, and turns tabs and newlines into spaces.
func Line(text string) string {
	return toSpaces.Replace(Text(text))
}
