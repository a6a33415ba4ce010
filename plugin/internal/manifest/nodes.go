package manifest

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

const (
	mergeKey = "<<"
	// A new list or mapping of about this many characters stays on one line.
	shortLength = 60
)

func both[T any](have, want any) (T, T, bool) {
	had, first := have.(T)
	wanted, second := want.(T)
	return had, wanted, first && second
}

// ownKeys returns the index of each key in a mapping's content. Of two equal keys the last counts, as in kubectl.
func ownKeys(node *yaml.Node) map[string]int {
	own := map[string]int{}
	for i := 0; i < len(node.Content); i += 2 {
		own[node.Content[i].Value] = i
	}
	return own
}

// missing returns the wanted entries that a mapping neither has nor inherits.
func missing(own map[string]int, have, want Object) Object {
	added := maps.Clone(want)
	maps.DeleteFunc(added, func(key string, value any) bool {
		_, isOwn := own[key]
		had, known := have[key]
		return isOwn || known && reflect.DeepEqual(had, value)
	})
	return added
}

// updated returns a node for the wanted value, with the order, style and comments of the old node.
func updated(node *yaml.Node, have, want any) *yaml.Node {
	if reflect.DeepEqual(have, want) {
		return node
	}
	result := *node
	result.Content = nil
	if had, wanted, ok := both[Object](have, want); ok && node.Kind == yaml.MappingNode {
		for pair := range slices.Chunk(node.Content, 2) {
			if value, stays := wanted[pair[0].Value]; stays {
				result.Content = append(result.Content, pair[0], updated(pair[1], had[pair[0].Value], value))
			}
		}
		result.Content = append(result.Content, newNode(missing(ownKeys(&result), nil, wanted)).Content...)
	} else if had, wanted, ok := both[[]any](have, want); ok && len(had) > 0 && len(node.Content) == len(had) {
		paired, rest := align(had, wanted)
		for i := range paired {
			result.Content = append(result.Content, updated(node.Content[i], had[i], wanted[i]))
		}
		added := newNode(wanted[paired : len(wanted)-rest]).Content
		result.Content = slices.Concat(result.Content, added, node.Content[len(had)-rest:])
	} else {
		result = *newNode(want)
		result.Anchor, result.LineComment = node.Anchor, node.LineComment
		// Only a value on one line can carry a comment behind it.
		if node.LineComment != "" && result.Kind != yaml.ScalarNode {
			result.Style = yaml.FlowStyle
		}
	}
	return &result
}

// newNode sorts keys by the alphabet, but begins with name and image.
func newNode(value any) *yaml.Node {
	node := &yaml.Node{}
	switch value := value.(type) {
	case Object:
		node.Kind = yaml.MappingNode
		keys, first := slices.Sorted(maps.Keys(value)), []string{"image", "name"}
		slices.SortStableFunc(keys, func(a, b string) int { return slices.Index(first, b) - slices.Index(first, a) })
		for _, key := range keys {
			node.Content = append(node.Content, newNode(key), newNode(value[key]))
		}
	case []any:
		node.Kind = yaml.SequenceNode
		for _, item := range value {
			node.Content = append(node.Content, newNode(item))
		}
	default:
		// A scalar of JSON always has a form in YAML.
		_ = node.Encode(value)
		return node
	}
	if len(fmt.Sprint(value)) <= shortLength {
		node.Style = yaml.FlowStyle
	}
	return node
}

// entry returns entries of a mapping or list in block style. The comments around them stay in the text.
func entry(kind yaml.Kind, content ...*yaml.Node) *yaml.Node {
	for i, node := range content {
		// The encoder drops a key's comment in front of a value in flow style.
		if i > 0 && content[i-1].LineComment != "" {
			node.Style &^= yaml.FlowStyle
		}
		node.HeadComment, node.FootComment = "", ""
	}
	return &yaml.Node{Kind: kind, Content: content}
}

// render prints a node after the prefix, and indents further lines as far. rewrite checks the result.
func render(node *yaml.Node, prefix string) string {
	var plain, indented strings.Builder
	node.HeadComment, node.FootComment = "", ""
	encoder := yaml.NewEncoder(&plain)
	encoder.SetIndent(2)
	encoder.CompactSeqIndent()
	_ = encoder.Encode(node)
	for line := range strings.Lines(plain.String()) {
		indented.WriteString(prefix + line)
		prefix = strings.Repeat(" ", len(prefix))
	}
	return indented.String()
}
