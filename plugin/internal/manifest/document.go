// Package manifest reads Kubernetes manifests as kubectl does, and writes changes back into their text.
//
// A YAML library that prints a whole document again drops blank lines, and changes indentation and long strings.
// So the library only parses the text and prints the new parts, and all other lines stay as they are.
package manifest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"strings"
	"unicode/utf8"

	yamlv3 "go.yaml.in/yaml/v3"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"k8s.io/apimachinery/pkg/runtime"
	kubejson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/yaml"
)

// Object is a decoded mapping.
type Object = map[string]any

// Document is one document of a file. The texts of all documents, joined, are the file without byte order marks.
type Document struct {
	// Object is nil for a document with only comments. Changes to it show in Text.
	Object   Object
	original Object
	text     string
}

const byteOrderMark = "\uFEFF"

var (
	separator = regexp.MustCompile(`(?m)^---(\s|#|$)`)
	// In files that were joined, a byte order mark begins a document too.
	boundary = regexp.MustCompile(separator.String() + "|^" + byteOrderMark)
)

// Parse reads YAML or JSON, in UTF-8 or, with a byte order mark, in UTF-16.
func Parse(data []byte) ([]*Document, error) {
	data, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), data)
	if err != nil || !utf8.Valid(data) || bytes.IndexByte(data, 0) >= 0 {
		return nil, errors.New("it is not text in UTF-8")
	}
	var documents []*Document
	lines := 0
	for _, text := range split(string(data)) {
		text, isJoined := strings.CutPrefix(text, byteOrderMark)
		value, err := decode(text)
		if err != nil {
			// With the lines before it, the error counts from the start of the file.
			_, err = decode(strings.Repeat("\n", lines) + text)
			return nil, fmt.Errorf("it is not valid YAML: %s", strings.TrimPrefix(fmt.Sprint(err), libraryPrefix))
		}
		if hidesDocuments(text) {
			return nil, fmt.Errorf("kubectl would leave out what follows the document at line %d; "+
				"save the file with LF or CRLF at the end of each line, and begin each document with ---", lines+1)
		}
		object, _ := value.(Object)
		if kind, _ := object["kind"].(string); value != nil && kind == "" {
			return nil, fmt.Errorf("the document at line %d has no kind, so it is no Kubernetes object", lines+1)
		}
		if !completeItems(object) {
			return nil, fmt.Errorf("an item of the List at line %d has no kind, so it is no Kubernetes object", lines+1)
		}
		lines += strings.Count(text, "\n")
		if isJoined && len(documents) > 0 && documents[len(documents)-1].Object != nil {
			text = Separated(text)
		}
		documents = append(documents, &Document{Object: runtime.DeepCopyJSON(object), original: object, text: text})
	}
	return documents, nil
}

// completeItems gives the items of a list such as JobList the kind and version that the API server leaves out. It
// returns whether each item then has a kind.
func completeItems(list Object) bool {
	kind, isList := strings.CutSuffix(fmt.Sprint(list["kind"]), "List")
	items, _ := list["items"].([]any)
	for _, each := range items {
		item, _ := each.(Object)
		if !isList || item == nil {
			continue
		}
		for key, value := range (Object{"kind": kind, "apiVersion": list["apiVersion"]}) {
			if kind != "" && (item[key] == nil || item[key] == "") {
				item[key] = value
			}
		}
		if item["kind"] == nil || !completeItems(item) {
			return false
		}
	}
	return true
}

const libraryPrefix = "error converting YAML to JSON: yaml: "

func split(text string) []string {
	if values := splitJSON(text); values != nil {
		return values
	}
	var parts []string
	start := 0
	for _, match := range boundary.FindAllStringIndex(text, -1) {
		parts, start = append(parts, text[start:match[0]]), match[0]
	}
	return append(parts, text[start:])
}

// splitJSON returns nil unless the text is a series of JSON values.
func splitJSON(text string) []string {
	var parts []string
	for {
		text = strings.TrimPrefix(text, byteOrderMark)
		decoder := json.NewDecoder(strings.NewReader(text))
		if err := decoder.Decode(new(json.RawMessage)); err == io.EOF {
			return parts
		} else if err != nil {
			return nil
		}
		end := len(text) - len(strings.TrimLeft(text[decoder.InputOffset():], " \t\r\n"))
		parts, text = append(parts, text[:end]), text[end:]
	}
}

func decode(text string) (any, error) {
	var value any
	if json.Valid([]byte(text)) {
		err := kubejson.Unmarshal([]byte(text), &value)
		return value, err
	}
	err := yaml.Unmarshal([]byte(withNewline(text)), &value)
	return value, err
}

// hidesDocuments says whether more follows the first document, as when lines end only with CR. decode ignores that.
func hidesDocuments(text string) bool {
	decoder := yamlv3.NewDecoder(strings.NewReader(text))
	var node yamlv3.Node
	return decoder.Decode(&node) == nil && decoder.Decode(&node) != io.EOF
}

func withNewline(text string) string {
	return strings.TrimSuffix(text, "\n") + "\n"
}

// Text returns the document with the changes to its Object. It fails rather than return a text that reads otherwise.
func (d *Document) Text() (string, error) {
	if reflect.DeepEqual(d.Object, d.original) {
		return d.text, nil
	}
	if json.Valid([]byte(d.text)) {
		var text strings.Builder
		encoder := json.NewEncoder(&text)
		encoder.SetEscapeHTML(false)
		encoder.SetIndent("", "    ")
		err := encoder.Encode(d.Object)
		return text.String(), err
	}
	text, err := rewrite(withNewline(strings.ReplaceAll(d.text, "\r\n", "\n")), d.Object)
	if strings.Contains(d.text, "\r\n") {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	return text, err
}

// Separated returns a document's text in a form that can follow the documents of another file.
func Separated(text string) string {
	if text == "" {
		return ""
	}
	if !separator.MatchString(text) {
		text = "---\n" + text
	}
	return withNewline(text)
}

// Objects returns the documents' objects, with the items of each List in its place.
func Objects(documents ...*Document) []Object {
	var objects []Object
	var add func(value any)
	add = func(value any) {
		object, _ := value.(Object)
		kind, _ := object["kind"].(string)
		if items, ok := object["items"].([]any); ok && strings.HasSuffix(kind, "List") {
			for _, item := range items {
				add(item)
			}
		} else if object != nil {
			objects = append(objects, object)
		}
	}
	for _, document := range documents {
		add(document.Object)
	}
	return objects
}
