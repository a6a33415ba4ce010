package process

import (
	"bytes"
	"slices"
	"strconv"
	"unicode/utf8"
)

const (
	screenRows = 256
	// maxRowBytes is a little more than a report shows of a line, so that the report can tell that it is cut.
	maxRowBytes       = maxExceptionBytes + utf8.UTFMax
	rowEndingBytes    = 64
	maxParameterBytes = 16

	bell   = 0x07
	escape = 0x1b
	del    = 0x7f
)

// line is the text of a row. Rows are numbered from 1, so the zero value means no line.
type line struct {
	row  int64
	text string
}

// escapeState is the part of an escape sequence (ECMA-48) that the next byte belongs to.
type escapeState int

const (
	inText     escapeState = iota
	inEscape               // after ESC
	inSequence             // after ESC [, as for colours and cursor movements
	inString               // after ESC ], as for titles and links
)

// screen keeps the beginning of the last rows that a terminal would show. Unlike a terminal, it has no columns: text
// at the start of a row replaces the whole row, so no rest of a progress bar sticks to an error. Not thread-safe.
type screen struct {
	// rows is a ring. top and bottom are the first and the last row in use; all three positions count from 0.
	rows                [screenRows][]byte
	top, cursor, bottom int64
	// appending is false while the cursor is at the start of its row.
	appending bool
	// ending is the end of the text that was written since the cursor last moved.
	ending     []byte
	state      escapeState
	parameters []byte
}

// rowHandler gets a row that the cursor leaves, and its ending, which a cut row lacks. It must not keep the slices.
type rowHandler func(row int64, text, ending []byte)

func (s *screen) write(output []byte, finished rowHandler) {
	for len(output) > 0 {
		n := 0
		for s.state == inText && n < len(output) && isPrintable(output[n]) {
			n++
		}
		if n > 0 {
			s.print(output[:n])
		} else {
			s.control(output[0], finished)
		}
		output = output[max(n, 1):]
	}
}

func isPrintable(b byte) bool { return b >= ' ' && b != del || b == '\t' }

func (s *screen) current() *[]byte { return &s.rows[s.cursor%screenRows] }

func (s *screen) print(text []byte) {
	row := s.current()
	if !s.appending {
		*row, s.appending = (*row)[:0], true
	}
	*row = append(*row, text[:min(len(text), maxRowBytes-len(*row))]...)
	s.ending = append(s.ending, text[max(0, len(text)-rowEndingBytes):]...)
	s.ending = s.ending[:copy(s.ending, s.ending[max(0, len(s.ending)-rowEndingBytes):])]
}

func (s *screen) control(b byte, finished rowHandler) {
	switch {
	case b == '\n':
		// A line break also ends a sequence that lacks its end, which would otherwise swallow an error.
		s.carriageReturn(finished)
		s.lineFeed()
	case b == '\r':
		s.carriageReturn(finished)
	case b == escape:
		s.state, s.parameters = inEscape, s.parameters[:0]
	case s.state == inEscape && b == '[':
		s.state = inSequence
	case s.state == inEscape && b == ']':
		s.state = inString
	case s.state == inEscape && b >= '0', s.state == inString && b == bell:
		s.state = inText
	case s.state == inSequence && b >= '@':
		s.state = inText
		s.runSequence(b, finished)
	case s.state == inSequence && len(s.parameters) < maxParameterBytes:
		s.parameters = append(s.parameters, b)
	case s.state == inText && b == '\b' && s.appending:
		row := s.current()
		_, size := utf8.DecodeLastRune(*row)
		*row = (*row)[:len(*row)-size]
	}
}

func (s *screen) carriageReturn(finished rowHandler) {
	if len(s.ending) > 0 {
		finished(s.cursor+1, *s.current(), s.ending)
	}
	s.state, s.appending, s.ending = inText, false, s.ending[:0]
}

func (s *screen) lineFeed() {
	if s.cursor++; s.cursor > s.bottom {
		s.bottom, s.top = s.cursor, max(s.top, s.cursor-screenRows+1)
		s.eraseRow()
	}
}

func (s *screen) eraseRow() { *s.current() = (*s.current())[:0] }

// runSequence carries out the sequences with which progress bars redraw themselves, and ignores all others.
func (s *screen) runSequence(command byte, finished rowHandler) {
	number, _ := strconv.ParseInt(string(s.parameters), 10, 32)
	switch command {
	case 'A', 'F': // up
		s.carriageReturn(finished)
		s.cursor = max(s.top, s.cursor-max(1, number))
	case 'B', 'E': // down
		s.carriageReturn(finished)
		s.cursor = min(s.bottom, s.cursor+max(1, number))
	case 'G': // to a column
		if number <= 1 {
			s.carriageReturn(finished)
		}
	case 'K': // erase in the row
		if number > 0 || !s.appending {
			s.carriageReturn(finished)
			s.eraseRow()
		}
	case 'J': // erase below
		if s.bottom = s.cursor; !s.appending {
			s.eraseRow()
		}
	}
}

// lines returns the last rows that are not blank, up to that many and up to that row.
func (s *screen) lines(count int, lastRow int64) []line {
	var lines []line
	for at := min(s.bottom, lastRow-1); at >= s.top && len(lines) < count; at-- {
		if text := s.rows[at%screenRows]; len(bytes.TrimSpace(text)) > 0 {
			lines = append(lines, line{at + 1, string(text)})
		}
	}
	slices.Reverse(lines)
	return lines
}
