package manual

import (
	"errors"
	"path"
	"slices"

	"github.com/yuin/goldmark/ast"
	tables "github.com/yuin/goldmark/extension/ast"
)

// readersHeading is the first cell of the README's table of readers. That table is the only list of
// who reads what.
const readersHeading = "You are"

// part has the pages for one kind of reader.
type part struct {
	Reader  string // such as "a teacher"; "" for the first page
	Entries []*entry
}

// entry is a page that the table of readers names, with those that belong to it.
type entry struct {
	Page    *page
	Further []*page
}

// byReader sorts the pages by their readers. A page that the table does not name follows the first
// named page of its folder or, if there is none, the page that links to it.
func byReader(pages *pageSet) ([]part, error) {
	first := pages.byPath[firstPage]
	rows := first.readers()
	if len(rows) == 0 {
		return nil, errors.New(firstPage + " has no table that begins with \"" + readersHeading + "\"")
	}
	entryOf := map[*page]*entry{first: {Page: first}}
	parts := []part{{Entries: []*entry{entryOf[first]}}}
	var named []*entry
	for _, row := range rows {
		next := part{Reader: first.words(row.FirstChild())}
		for _, link := range all[*ast.Link](row) {
			file, _ := first.target(link.Destination)
			if p := pages.byPath[file]; p != nil && entryOf[p] == nil {
				entryOf[p] = &entry{Page: p}
				next.Entries = append(next.Entries, entryOf[p])
			}
		}
		named = append(named, next.Entries...)
		parts = append(parts, next)
	}
	for _, p := range pages.inOrder {
		if entryOf[p] != nil {
			continue
		}
		owner := entryOf[p.linkedBy]
		if i := slices.IndexFunc(named, func(e *entry) bool { return path.Dir(e.Page.Path) == path.Dir(p.Path) }); i >= 0 {
			owner = named[i]
		}
		owner.Further = append(owner.Further, p)
		entryOf[p] = owner
	}
	return parts, nil
}

// readers returns the rows of the page's table of readers.
func (p *page) readers() []*tables.TableRow {
	for _, header := range all[*tables.TableHeader](p.tree) {
		if p.words(header.FirstChild()) == readersHeading {
			return all[*tables.TableRow](header.Parent())
		}
	}
	return nil
}
