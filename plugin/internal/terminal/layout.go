package terminal

import (
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"unicode/utf8"

	"golang.org/x/term"
)

// Size returns the columns and rows of the terminal behind a writer, or zeros for a file or pipe.
func Size(out io.Writer) (width, height int) {
	if file, ok := out.(*os.File); ok && os.Getenv("TERM") != "dumb" {
		if width, height, err := term.GetSize(int(file.Fd())); err == nil {
			return width, height
		}
	}
	return 0, 0
}

// Table aligns rows as kubectl does. A cell cannot begin another cell or row.
func Table(rows [][]string) string {
	var aligned, trimmed strings.Builder
	writer := tabwriter.NewWriter(&aligned, 0, 0, 3, ' ', 0)
	for _, row := range rows {
		var cells []string
		for _, cell := range row {
			cells = append(cells, Line(cell))
		}
		io.WriteString(writer, strings.Join(cells, "\t")+"\n")
	}
	writer.Flush()
	for line := range strings.Lines(aligned.String()) {
		trimmed.WriteString(strings.TrimRight(line, " \n") + "\n")
	}
	return trimmed.String()
}

// Sentence returns the text as one line. With a width, it breaks the line between words, and indents the rest.
func Sentence(text string, width int) string {
	if width == 0 {
		return Line(text) + "\n"
	}
	const indent = "    "
	var wrapped strings.Builder
	column := 0
	for i, word := range strings.Split(Line(text), " ") {
		length := utf8.RuneCountInString(word)
		if i > 0 && column+1+length > width {
			wrapped.WriteString("\n" + indent)
			column = len(indent)
		} else if i > 0 {
			wrapped.WriteString(" ")
			column++
		}
		wrapped.WriteString(word)
		column += length
	}
	return wrapped.String() + "\n"
}

// Hanging returns the head, with the text beside it in lines of at most this width. Even a word is broken if need be.
func Hanging(head, text string, width int) string {
	indent := utf8.RuneCountInString(head)
	room := max(1, width-indent)
	var lines []string
	rest := []rune(strings.Join(strings.Fields(Line(text)), " "))
	for len(rest) > room {
		end := room
		for end > 0 && rest[end] != ' ' {
			end--
		}
		if end == 0 {
			lines, rest = append(lines, string(rest[:room])), rest[room:]
		} else {
			lines, rest = append(lines, string(rest[:end])), rest[end+1:]
		}
	}
	lines = append(lines, string(rest))
	return strings.TrimRight(head+strings.Join(lines, "\n"+strings.Repeat(" ", indent)), " ") + "\n"
}

// Frame returns what replaces the content of a screen by the text, as far as it fits.
func Frame(text string, width, height int) string {
	const home, clearBelow = "\x1b[H", "\x1b[J"
	frame, rows := home+clearBelow, 0
	for line := range strings.Lines(Text(text)) {
		rows += 1 + max(0, utf8.RuneCountInString(line)-2)/width
		if rows > height-2 {
			return frame + "... more than fits; name a group, or use -n\n"
		}
		frame += line
	}
	return frame
}
