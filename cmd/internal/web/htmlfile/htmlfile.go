// Package htmlfile writes a page as one HTML file, with its style, its script and its data inside.
// The page can load nothing else, unless a field of [Page], such as Server, allows more. The
// Content-Security-Policy of the page makes sure of this.
package htmlfile

import (
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"strings"
)

//go:embed frame.html
var frame string // the HTML of every page; Write replaces words such as {{title}}

// Page has the parts of a page.
type Page struct {
	Title  string
	Style  string // CSS
	Script string // JavaScript
	Data   any    // for the script, which finds it as JSON in the element with the id "data"; nil if there is none

	Server bool   // the page may send requests to the server that it came from
	Styles bool   // the script may add more styles
	Run    string // what code may run besides Script, such as "blob:"; added to script-src of the Content-Security-Policy
	End    string // more HTML for the end of the page
}

// Write writes the page.
func (p *Page) Write(w io.Writer) error {
	data := ""
	if p.Data != nil {
		b, err := json.Marshal(p.Data) // Marshal escapes <, > and &, so the data cannot end its element
		if err != nil {
			return fmt.Errorf("cannot encode the page data: %w", err)
		}
		data = `<script type="application/json" id="data">` + string(b) + "</script>\n"
	}
	style, connect := "sha256-"+hash(p.Style), "'none'"
	if p.Styles {
		style = "nonce-" + hash(p.Style)
	}
	if p.Server {
		connect = "'self'"
	}
	policy := fmt.Sprintf("default-src 'none'; script-src 'sha256-%s' %s; style-src '%s'; img-src data:; connect-src %s; base-uri 'none'; form-action 'none'",
		hash(p.Script), p.Run, style, connect)
	_, err := strings.NewReplacer("{{policy}}", html.EscapeString(policy), "{{title}}", html.EscapeString(p.Title), "{{nonce}}", hash(p.Style),
		"{{style}}", p.Style, "{{data}}", data, "{{script}}", p.Script, "{{end}}", p.End).WriteString(w, frame)
	if err != nil {
		return fmt.Errorf("cannot write the page: %w", err)
	}
	return nil
}

// lineEnds changes line ends as a browser does when it reads HTML.
var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// hash returns the SHA-256 of a text in base64, as a Content-Security-Policy needs it: of the text
// as the browser sees it.
func hash(s string) string {
	sum := sha256.Sum256([]byte(lineEnds.Replace(s)))
	return base64.StdEncoding.EncodeToString(sum[:])
}
