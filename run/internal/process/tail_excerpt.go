package process

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// maxExcerptBytes is the limit of the agent, the operator and the CRD, so that none of them cuts an excerpt.
	maxExcerptBytes = 1024
	// maxExceptionBytes is for the most important line. It holds PyTorch's message about a GPU that is out of memory.
	maxExceptionBytes = 640
	maxLineBytes      = 200

	cutMark = "[...]"
)

// excerpt returns up to count lines in their order: the important ones, and as many of the last ones as fit. A mark
// ends a line that is cut, and stands for the lines that are left out after an important one.
func excerpt(important, last []line, count int) string {
	candidates := slices.Concat(important, last)
	slices.Reverse(candidates[len(important):])
	var kept []line
	room, limit := maxExcerptBytes+len("\n"), maxExceptionBytes
	for i, next := range candidates {
		if next.row == 0 || hasRow(kept, next.row) {
			continue
		}
		next.text = shorten(next.text, limit)
		room -= len(next.text) + len("\n")
		if i < len(important) {
			room -= len(cutMark) + len("\n")
		}
		if room < 0 || len(kept) == count {
			break
		}
		kept, limit = append(kept, next), maxLineBytes
	}
	slices.SortFunc(kept, func(a, b line) int { return cmp.Compare(a.row, b.row) })
	var texts []string
	for i, shown := range kept {
		if i > 0 && hasRow(important, kept[i-1].row) && hasGap(last, kept[i-1].row, shown.row) {
			texts = append(texts, cutMark)
		}
		texts = append(texts, shown.text)
	}
	return strings.Join(texts, "\n")
}

func hasRow(lines []line, row int64) bool {
	return slices.ContainsFunc(lines, func(l line) bool { return l.row == row })
}

// hasGap returns whether there were lines between two rows. The rows before the last lines are not known any more.
func hasGap(last []line, from, to int64) bool {
	return to > from+1 && len(last) > 0 && from < last[0].row ||
		slices.ContainsFunc(last, func(l line) bool { return from < l.row && l.row < to })
}

// shorten returns valid UTF-8 of at most limit bytes.
func shorten(text string, limit int) string {
	if len(text) <= limit {
		text = strings.TrimRightFunc(text, unicode.IsSpace)
	}
	wasCut := len(text) >= maxRowBytes
	if text = strings.ToValidUTF8(text, "\uFFFD"); len(text) <= limit && !wasCut {
		return text
	}
	end := min(len(text), limit-len(cutMark))
	for end < len(text) && !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + cutMark
}
