package manual

import (
	"errors"

	"github.com/yuin/goldmark/v2/ast"
)

// contentsPage lists the pages in reading order, with a heading and a list for each part.
const contentsPage = "docs/README.md"

// part has the pages under one heading of the contents.
type part struct {
	Title   string // "" for the first pages
	Entries []*entry
}

// entry is a page that the contents list, with those that belong to it.
type entry struct {
	Page    *page
	Further []*page
}

// inReadingOrder sorts the pages into parts. A page that the contents do not list follows the page that links to it.
func inReadingOrder(pages *pageSet) ([]part, error) {
	contents := pages.byPath[contentsPage]
	if contents == nil {
		return nil, errors.New(firstPage + " has no link to " + contentsPage)
	}
	parts, entryOf := []part{{}}, map[*page]*entry{}
	add := func(p *page) {
		if p == nil || entryOf[p] != nil {
			return
		}
		entryOf[p] = &entry{Page: p}
		last := &parts[len(parts)-1]
		last.Entries = append(last.Entries, entryOf[p])
	}
	add(pages.byPath[firstPage])
	add(contents)
	for _, list := range all[*ast.List](contents.tree) {
		if heading, is := list.PreviousSibling().(*ast.Heading); is {
			parts = append(parts, part{Title: contents.words(heading)})
		}
		for _, link := range all[*ast.Link](list) {
			file, _ := contents.target(link.Destination)
			add(pages.byPath[file])
		}
	}
	for _, p := range pages.inOrder {
		if entryOf[p] == nil {
			owner := entryOf[p.linkedBy]
			owner.Further = append(owner.Further, p)
			entryOf[p] = owner
		}
	}
	return parts, nil
}
