// Package web writes the page of the workbench: the drafts of a text, who refuses which article,
// and behind the YAML button the file of the scenario in an editor. The page asks package workbench
// about the scenario, and draws the answers. Package workbench runs either in the page as
// WebAssembly, or on the server that the page came from.
//
// The page's script and style are bundled into dist by `make web`.
package web

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/htmlfile"
)

//go:embed dist/workbench.js
var script string

//go:embed dist/workbench.css
var style string

// Page has what Write needs to write a page of the workbench.
type Page struct {
	Opening any // a workbench.Opening: what the page shows before the engine answers

	Wasm []byte // the engine as WebAssembly, gzipped; if it is empty, the page asks its server
	Glue string // Go's own script wasm_exec.js, which starts Wasm; not used if Wasm is empty
}

// Write writes the page as one HTML file. A page with Wasm can send no requests. Any other page can
// send them only to the server that it came from.
func (p *Page) Write(w io.Writer) error {
	page := htmlfile.Page{Title: "Parley", Style: style, Script: script, Data: p.Opening, Styles: true, Server: len(p.Wasm) == 0}
	if len(p.Wasm) > 0 {
		glue, _ := json.Marshal(p.Glue) // a string can always be encoded
		page.Run = "'wasm-unsafe-eval' blob:"
		page.End = `<script type="application/json" id="glue">` + string(glue) + "</script>\n" +
			fmt.Sprintf("<script type=\"text/plain\" id=\"wasm\">%d:%s</script>\n", len(p.Wasm), pack(p.Wasm))
	}
	return page.Write(w)
}

// unsafeBytes are those that a browser changes in a script element, or that could end it.
const unsafeBytes = "\x00\n\r<"

// pack writes bytes as text, seven bits to a byte: base64 would make the file a megabyte larger.
// An unsafe group of seven bits and the next one become a letter of two bytes, from U+0080 on. The
// function inside in worker.js reads this.
func pack(data []byte) string {
	at := 0 // in bits
	next := func() (group byte) {
		for range 7 {
			if group <<= 1; at < 8*len(data) {
				group |= data[at/8] >> (7 - at%8) & 1
			}
			at++
		}
		return group
	}
	var b strings.Builder
	for at < 8*len(data) {
		group := next()
		if i := strings.IndexByte(unsafeBytes, group); i >= 0 {
			b.WriteRune(rune(i+1)<<7 | rune(next()))
		} else {
			b.WriteByte(group)
		}
	}
	return b.String()
}
