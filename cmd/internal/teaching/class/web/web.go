// Package web writes the four pages of a class: the seat for a student's phone, the desk for the
// lecturer, the wall for a projector, and the discussion. The pages do not know the rules of the
// negotiation. Their server tells them what to show: for example, that a text has been signed.
//
// Their scripts and styles are bundled into dist by `make web`.
package web

import (
	"compress/gzip"
	"embed"
	"io"
	"net/http"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/htmlfile"
)

//go:embed dist
var assets embed.FS

// Page is one of the four pages. Its value is also the name of its script and its style in dist.
type Page string

// The pages. They use only relative addresses, so they also work below a secret path such as
// /5f3a/.
const (
	Seat  Page = "seat"  // for students, who also join here
	Desk  Page = "desk"  // for the lecturer
	Wall  Page = "wall"  // for everybody, on a projector
	After Page = "after" // for the discussion after the talk
)

// ServeHTTP sends the page. The page then asks the server what to show. It is compressed, since a
// whole class loads it at the same time.
func (p Page) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Vary", "Accept-Encoding")
	if !strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		_ = p.Write(w, nil) // an error means that the connection has failed
		return
	}
	w.Header().Set("Content-Encoding", "gzip")
	packed := gzip.NewWriter(w)
	_, _ = p.Write(packed, nil), packed.Close()
}

// Write writes a page as one HTML file. The saved discussion contains its state, so it needs no
// server. For all other pages, state is nil.
func (p Page) Write(w io.Writer, state any) error {
	script, _ := assets.ReadFile("dist/" + string(p) + ".js") // never fails: the files are part of the program
	style, _ := assets.ReadFile("dist/" + string(p) + ".css")
	page := htmlfile.Page{Title: "Parley", Style: string(style), Script: string(script), Data: state, Server: state == nil}
	return page.Write(w)
}
