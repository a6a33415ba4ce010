// Package page holds the web page of the dashboard, and writes the same page as one file for a report.
package page

import (
	"embed"
	"io/fs"
)

// Policy is the Content-Security-Policy under which a server must send Files.
const Policy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

//go:embed static
var embedded embed.FS

// Files has index.html at its root, with the modules and style sheets that it loads.
var Files, _ = fs.Sub(embedded, "static") // Sub fails only for a malformed name.
