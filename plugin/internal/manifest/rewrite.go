package manifest

import (
	"errors"
	"reflect"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"
)

const maxPasses = 8

// A line as the parser counts them.
var linePattern = regexp.MustCompile(`[^\n\r\x{85}\x{2028}\x{2029}]*(?s:.)`)

// rewrite edits the text until it decodes to the wanted object. An edit below an anchor also changes its aliases.
// So the first pass leaves aliases alone, and later passes write out those that still differ.
func rewrite(text string, want Object) (string, error) {
	for pass := range maxPasses {
		var document yaml.Node
		have, err := decode(text)
		if err != nil || yaml.Unmarshal([]byte(text), &document) != nil {
			break
		}
		if reflect.DeepEqual(have, any(want)) {
			return text, nil
		}
		e := editor{lines: linePattern.FindAllString(text, -1), expandsAliases: pass > 0}
		root := document.Content[0]
		if !e.edit(root, have, want, len(e.lines)) {
			e.replace(root.Line-1, len(e.lines), root.Column-1, updated(root, have, want))
		}
		text = e.result()
	}
	return "", errors.New("its YAML has a form that cannot be edited; pass it through kubectl create --dry-run=client -o yaml")
}

// editor collects the edits of one pass, in the order of the text. Lines count from 0, and an end is exclusive.
type editor struct {
	lines          []string
	expandsAliases bool
	output         strings.Builder
	// copied is the number of lines that output has taken or replaced.
	copied int
}

func (e *editor) write(start, end int, text string) {
	e.output.WriteString(strings.Join(e.lines[min(e.copied, start):start], "") + text)
	e.copied = max(e.copied, end)
}

func (e *editor) result() string {
	return e.output.String() + strings.Join(e.lines[e.copied:], "")
}

func (e *editor) insert(line, column int, node *yaml.Node) {
	e.write(line, line, render(node, strings.Repeat(" ", column)))
}

// replace keeps what precedes the column in the first line, such as the dash of a list.
func (e *editor) replace(start, end, column int, node *yaml.Node) {
	e.write(start, e.trim(end, column), render(node, e.lines[start][:column]))
}

// trim moves an end before the blank lines and the comments that belong to what follows.
func (e *editor) trim(end, column int) int {
	for ; end > 1; end-- {
		line := e.lines[end-1]
		content := strings.TrimSpace(line)
		if content != "" && line != "...\n" && (content[0] != '#' || strings.Index(line, "#") > column) {
			break
		}
	}
	return end
}

// after is like trim, unless the blank lines belong to a text in the style |+ with which the node ends.
func (e *editor) after(node *yaml.Node, end, column int) int {
	for len(node.Content) > 0 {
		node = node.Content[len(node.Content)-1]
	}
	if strings.HasSuffix(node.Value, "\n\n") {
		return end
	}
	return e.trim(end, column)
}

// edit changes the lines of a node. It returns false if the caller must print the node again instead.
func (e *editor) edit(node *yaml.Node, have, want any, end int) bool {
	if reflect.DeepEqual(have, want) || node.Kind == yaml.AliasNode && !e.expandsAliases {
		return true
	}
	if node.Style&yaml.FlowStyle != 0 {
		return false
	}
	if had, wanted, ok := both[Object](have, want); ok && node.Kind == yaml.MappingNode && len(wanted) > 0 {
		return e.editMapping(node, had, wanted, end)
	}
	if had, wanted, ok := both[[]any](have, want); ok && len(node.Content) == len(had) && len(had)*len(wanted) > 0 {
		e.editSequence(node, had, wanted, end)
		return true
	}
	return false
}

func (e *editor) editMapping(node *yaml.Node, have, want Object, end int) bool {
	own := ownKeys(node)
	for key := range have {
		// An inherited key has no line to remove, and the first key may share its line with a dash.
		if _, stays := want[key]; !stays && own[key] == 0 {
			return false
		}
	}
	column := node.Content[0].Column - 1
	added := missing(own, have, want)
	if _, inherits := own[mergeKey]; inherits && !e.expandsAliases {
		clear(added)
	}
	// New metadata goes to the top, where a reader looks for it.
	if first := node.Content[0].Line - 1; added["metadata"] != nil && node.Content[0].Value == "spec" &&
		strings.TrimSpace(e.lines[first][:column]) == "" {
		e.insert(first, column, entry(yaml.MappingNode, newNode("metadata"), newNode(added["metadata"])))
		delete(added, "metadata")
	}
	for i := 0; i < len(node.Content); i += 2 {
		key, value, next := node.Content[i], node.Content[i+1], end
		if i+2 < len(node.Content) {
			next = node.Content[i+2].Line - 1
		}
		had, known := have[key.Value]
		wanted, stays := want[key.Value]
		switch {
		case !known || own[key.Value] != i:
		case !stays:
			e.write(key.Line-1, e.trim(next, column), "")
		case !e.edit(value, had, wanted, next):
			e.replace(key.Line-1, next, column, entry(yaml.MappingNode, key, updated(value, had, wanted)))
		}
	}
	if len(added) > 0 {
		e.insert(e.after(node, end, column), column, entry(yaml.MappingNode, newNode(added).Content...))
	}
	return true
}

func (e *editor) editSequence(node *yaml.Node, have, want []any, end int) {
	var starts []int
	for _, item := range node.Content {
		line := item.Line - 1
		for line > 0 && !strings.HasPrefix(strings.TrimSpace(e.lines[line]), "-") {
			line--
		}
		starts = append(starts, line)
	}
	column := max(0, strings.Index(e.lines[starts[0]], "-"))
	starts = append(starts, e.after(node, end, column))
	paired, rest := align(have, want)
	for i, item := range node.Content[:paired] {
		if !e.edit(item, have[i], want[i], starts[i+1]) {
			e.replace(starts[i], starts[i+1], column, entry(yaml.SequenceNode, updated(item, have[i], want[i])))
		}
	}
	if added := want[paired : len(want)-rest]; len(added) > 0 {
		e.insert(starts[paired], column, entry(yaml.SequenceNode, newNode(added).Content...))
	}
	for i := paired; i < len(have)-rest; i++ {
		e.write(starts[i], e.trim(starts[i+1], column), "")
	}
}

// align compares two lists. Their last rest items are equal, and their first paired items correspond to each other.
// The items in between were added or removed.
func align(have, want []any) (paired, rest int) {
	shorter := min(len(have), len(want))
	for rest < shorter && reflect.DeepEqual(have[len(have)-1-rest], want[len(want)-1-rest]) {
		rest++
	}
	return shorter - rest, rest
}
