package manifest

import (
	"strings"
	"testing"
)

func TestTextChangesOnlyTheLinesThatMust(t *testing.T) {
	for _, c := range []struct{ name, before, after string }{
		{"comments and blank lines", "a:   1   # one\n\nb:\n    c: 2\n\n# d\nd: 3\n", "a:   1   # one\n\nb:\n    c: 2\n    e: 4\n\n# d\nd: 3\n"},
		{"indented list", "a:\n  - x\n  # z\n  - z\n", "a:\n  - w\n  - x\n  # z\n  - z\n"},
		{"dash on its own line", "a:\n-\n  b: 1\n-\n  c: 2\n", "a:\n-\n  b: 1\n  d: 3\n-\n  c: 2\n"},
		{"first key of an item", "a:\n- b: [x] # why\n  c: 1\n", "a:\n- b: [w, x] # why\n  c: 1\n"},
		{"flow mapping", "# a\na: {z: '1', b: 0644}\n# end\n", "# a\na: {z: '1', b: 0644, c: 2}\n# end\n"},
		{"flow list of several lines", "a: [\n  x,\n]\nb: 1\n", "a: [x, z]\nb: 1\n"},
		{"key without a value", "a:\nb: 1\n", "a: {c: 2}\nb: 1\n"},
		{"key with only a comment", "a: # why\nb: 1\n", "a: # why\n  c: 2\nb: 1\n"},
		{"empty list with a comment", "a: [] # why\n", "a: [" + strings.Repeat("x", 70) + "] # why\n"},
		{"script that ends with a comment", "a: |\n  echo 🚀 \n  # end\n", "a: |\n  echo 🚀 \n  # end\nb: 1\n"},
		{"folded text", "a: >\n  x\n   y\n  z\n", "a: >\n  x\n   y\n  z\nb: 1\n"},
		{"text that keeps its blank lines", "a: |+\n  x\n\n", "a: |+\n  x\n\nb: 1\n"},
		{"strings that look like other types", "a: yes\n", "a: yes\nb: [\"on\", \"1\", \"null\"]\n"},
		{"alias that changes with its anchor", "a: &x\n  b: 1\nc: *x\n", "a: &x\n  b: 1\n  d: 2\nc: *x\n"},
		{"alias that must not change", "a: &x\n  b: 1\nc: *x\n", "a: &x\n  b: 1\n  d: 2\nc: {b: 1}\n"},
		{"alias that changes alone", "a: &x {b: 1}\nc: *x\n", "a: &x {b: 1}\nc: {b: 2}\n"},
		{"merge that changes with its anchor", "a: &x\n  b: 1\nc:\n  <<: *x\n", "a: &x\n  b: 1\n  d: 2\nc:\n  <<: *x\n"},
		{"merge that changes alone", "a: &x {b: 1}\nc:\n  <<: *x\n", "a: &x {b: 1}\nc:\n  <<: *x\n  b: 2\n"},
		{"merge that must not change", "a: &x\n  b: 1\nc:\n  <<: *x\n", "a: &x\n  b: 1\n  d: 2\nc:\n  b: 1\n"},
		{"removed key and item", "a:\n- 1\nb:\n- x\n- w\n# z\n- z\n", "b:\n- x\n# z\n- z\n"},
		{"repeated key", "a: 1\na: 2\n", "a: 1\na: 3\n"},
		{"end marker", "a: 1\n...\n", "a: 1\nb: 2\n...\n"},
		{"new metadata", "a:\n  spec: 1\n", "a:\n  metadata: {b: 1}\n  spec: 1\n"},
	} {
		t.Run(c.name, func(t *testing.T) {
			const head = "kind: Job\n"
			document := parse(t, head+c.before)[0]
			document.Object = parse(t, head+c.after)[0].Object
			if text, err := document.Text(); err != nil || text != head+c.after {
				t.Errorf("got %q, %v; want %q", text, err, head+c.after)
			}
		})
	}
}

func TestUnchangedDocumentsJoinToTheirFile(t *testing.T) {
	for _, file := range []string{
		"# head\n--- # first\nkind: A\n---\n---\r\nkind: B\r\ntext: |\r\n  ---\r\n---",
		"{\"kind\": \"A\"}\n{\n\t\"kind\": \"B\", \"path\": \"\\/\"}\n",
	} {
		var joined strings.Builder
		documents := parse(t, file)
		for _, document := range documents {
			text, _ := document.Text()
			joined.WriteString(text)
		}
		if joined.String() != file || len(Objects(documents...)) != 2 {
			t.Errorf("%q became %q, with the objects %v", file, joined.String(), Objects(documents...))
		}
	}
}

func FuzzTextReadsAsTheChangedObjectOrFails(f *testing.F) {
	f.Add("kind: A\na: &x\n  - b: [1]\n    c: |\n      d\ne: *x\n")
	f.Add("---\n{kind: A, a: {b: 1}} # c\n")
	f.Fuzz(func(t *testing.T, file string) {
		documents, _ := Parse([]byte(file))
		for _, document := range documents {
			if document.Object == nil {
				continue
			}
			grow(document.Object)
			if text, err := document.Text(); err == nil && Objects(parse(t, text)...)[0]["added"] != true {
				t.Errorf("%q became %q", file, text)
			}
		}
	})
}

func grow(value any) any {
	switch value := value.(type) {
	case Object:
		for key := range value {
			value[key] = grow(value[key])
		}
		value["added"] = true
	case []any:
		for i := range value {
			value[i] = grow(value[i])
		}
		return append(value, Object{"added": true})
	}
	return value
}

func parse(t *testing.T, text string) []*Document {
	t.Helper()
	documents, err := Parse([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return documents
}
