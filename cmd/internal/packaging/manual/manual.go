// Package manual writes the project's Markdown pages as one HTML file, with a table of contents and a
// search. The file needs no network. Only the programs that build a release use this package.
package manual

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"io/fs"
)

var (
	//go:embed manual.html
	layout string
	//go:embed manual.css
	style string
	//go:embed search.js
	script string
)

// Build returns the manual: README.md, each page that links lead to from there, and the flags. A dead link is an error.
func Build(project fs.FS) ([]byte, error) {
	pages, err := readPages(project)
	if err != nil {
		return nil, err
	}
	parts, err := inReadingOrder(pages)
	if err != nil {
		return nil, err
	}
	flags := pages.add(flagsPage, flagTables(), nil)
	parts = append(parts, part{Title: "Appendix", Entries: []*entry{{Page: flags}}})
	for _, p := range pages.inOrder {
		if err := pages.render(p); err != nil {
			return nil, fmt.Errorf("%s: %w", p.Path, err)
		}
	}
	t, err := template.New("manual").Parse(layout)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = t.Execute(&out, map[string]any{"Parts": parts, "Style": template.CSS(style), "Script": template.JS(script)})
	return out.Bytes(), err
}
