// Package logtext is the format in which fusebox-run keeps a program's text in its pod's log, and in which the kubectl
// plugin finds it again. It is pure, and is no interface for other programs.
//
// A report ends with a pointer, which has the time of the log's entry on the pod's own clock. That time tells the entry
// from those of other runs, containers and pods, and says where a reader can begin. A plugin reads the pointers of
// earlier releases too, so both forms must stay as they are.
package logtext

import (
	"bufio"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"
)

const (
	pointerPrefix = "its text is in the pod's log at "
	timeLayout    = "2006-01-02T15:04:05.000000Z"
	margin        = "  | "

	// MaxLogBytes is how much of a log Find reads.
	MaxLogBytes = 8 << 20
	// maxTextBytes is twice what a status holds of any text.
	maxTextBytes = 4 << 10
	cutMark      = "[...]"
)

// Stamp is the form of an entry's time in the log.
func Stamp(at time.Time) string { return at.UTC().Format(timeLayout) }

// Entry returns the entry for the log, which what names, and the pointer to it.
func Entry(what, text string, now time.Time) (entry, pointer string) {
	at, lines := Stamp(now), strings.Split(text, "\n")
	header := fmt.Sprintf("%s (%d at %s):", what, len(lines), at)
	return header + "\n" + margin + strings.Join(lines, "\n"+margin), pointerPrefix + at
}

// Split returns what precedes the pointer in a report, and the entry's time. found is false without a pointer.
func Split(report string) (summary string, at time.Time, found bool) {
	last := strings.LastIndex(report, "\n")
	stamp, isPointer := strings.CutPrefix(report[last+1:], pointerPrefix)
	at, err := time.Parse(timeLayout, stamp)
	if !isPointer || err != nil {
		return report, time.Time{}, false
	}
	return report[:max(0, last)], at, true
}

// Find returns the text of the entry of that time, or nothing. It stops reading at the entry's end.
func Find(log io.Reader, at time.Time) (string, error) {
	// The header may follow a line of the program that lacks its line break.
	header := regexp.MustCompile(`\((\d+) at ` + regexp.QuoteMeta(Stamp(at)) + `\):$`)
	lines := bufio.NewScanner(io.LimitReader(log, MaxLogBytes))
	lines.Buffer(nil, MaxLogBytes+1)
	missing := 0
	for missing == 0 && lines.Scan() {
		if match := header.FindSubmatch(lines.Bytes()); match != nil {
			missing, _ = strconv.Atoi(string(match[1]))
		}
	}
	var text strings.Builder
	for missing > 0 && text.Len() <= maxTextBytes && lines.Scan() {
		// A container's log may have lines of standard output between those of the entry.
		if line, isOwn := strings.CutPrefix(lines.Text(), margin); isOwn {
			text.WriteString(line + "\n")
			missing--
		}
	}
	found := strings.TrimSuffix(text.String(), "\n")
	if found != "" && (missing > 0 || len(found) > maxTextBytes) {
		return strings.ToValidUTF8(found[:min(len(found), maxTextBytes)], "") + cutMark, nil
	}
	return found, lines.Err()
}
