package page

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

const scriptTag = `<script type="module" src="main.js"></script>`

// eslint.config.cjs allows the modules only these forms of import and export.
var (
	importStatement = regexp.MustCompile(`(?m)^import (\{[^}]*\}) from "([^"]+)";`)
	exportStatement = regexp.MustCompile(`(?m)^export ((?:async function|function|const|class) (\w+))`)
	styleTag        = regexp.MustCompile(`<link rel="stylesheet" href="([^"]+)" />\s*`)
)

// WriteReport writes the page as one HTML file that shows message, a Message of types.d.ts.
// The file's policy allows its own script and style by their hashes, and no request.
func WriteReport(w io.Writer, message any) error {
	facts, err := json.Marshal(message) // Marshal escapes "<", so no text can end the script element.
	if err != nil {
		return fmt.Errorf("encoding the report: %w", err)
	}
	files := bundle{added: map[string]bool{}}
	files.script.WriteString("const modules = {};\n")
	files.addModule("main.js")
	html := styleTag.ReplaceAllStringFunc(files.read("index.html"), func(tag string) string {
		files.style.WriteString(files.read(styleTag.FindStringSubmatch(tag)[1]))
		return ""
	})
	if files.err != nil {
		return fmt.Errorf("reading the page: %w", files.err)
	}
	script, style := files.script.String(), files.style.String()
	policy := fmt.Sprintf("default-src 'none'; script-src %s; style-src %s; img-src data:; base-uri 'none'; form-action 'none'",
		hashSource(script), hashSource(style))
	inlined := fmt.Sprintf(`<meta http-equiv="Content-Security-Policy" content="%s" />
<style>%s</style>
<script type="application/json" id="facts">%s</script>
<script type="module">%s</script>`, policy, style, facts, script)
	_, err = io.WriteString(w, strings.Replace(html, scriptTag, inlined, 1))
	return err
}

// A bundle collects the page's files as one script and one style sheet. It keeps the first error.
type bundle struct {
	script, style strings.Builder
	added         map[string]bool
	err           error
}

// read returns a file with the line ends that a browser hashes, whatever the checkout has.
func (b *bundle) read(name string) string {
	text, err := fs.ReadFile(Files, name)
	if b.err == nil {
		b.err = err
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

// addModule appends a module after those that it imports, in a block of its own so that its names stay private.
func (b *bundle) addModule(name string) {
	if b.added[name] {
		return
	}
	b.added[name] = true
	text := importStatement.ReplaceAllStringFunc(b.read(name), func(statement string) string {
		parts := importStatement.FindStringSubmatch(statement)
		imported := path.Join(path.Dir(name), parts[2])
		b.addModule(imported)
		return fmt.Sprintf("const %s = modules[%q];", parts[1], imported)
	})
	var exports []string
	for _, parts := range exportStatement.FindAllStringSubmatch(text, -1) {
		exports = append(exports, parts[2])
	}
	fmt.Fprintf(&b.script, "{\n%smodules[%q] = { %s };\n}\n",
		exportStatement.ReplaceAllString(text, "$1"), name, strings.Join(exports, ", "))
}

func hashSource(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
