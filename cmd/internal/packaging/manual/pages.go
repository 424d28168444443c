package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
)

// firstPage is where a reader begins.
const firstPage = "README.md"

var markdown = parser.New(parser.WithExtensions(extension.NewTableParser()))

// page is one Markdown file. The exported fields are for the layout.
type page struct {
	Path  string // from the top of the project
	ID    string // in the HTML file
	Title string
	HTML  template.HTML

	source   []byte
	tree     ast.Node
	anchors  map[string]string // the id of each heading in the HTML file, by its anchor in Markdown
	linkedBy *page             // the page that links to it on the shortest way from the first; nil for the first
}

// pageSet has the pages of the manual.
type pageSet struct {
	project fs.FS
	inOrder []*page // as they were found
	byPath  map[string]*page
}

// readPages reads the first page and all that links lead to.
func readPages(project fs.FS) (*pageSet, error) {
	set := &pageSet{project: project, byPath: map[string]*page{}}
	if err := set.read(firstPage, nil); err != nil {
		return nil, err
	}
	for i := 0; i < len(set.inOrder); i++ { // the list grows
		from := set.inOrder[i]
		for _, link := range all[*ast.Link](from.tree) {
			file, _ := from.target(link.Destination)
			if path.Ext(file) != ".md" || set.byPath[file] != nil {
				continue
			}
			if err := set.read(file, from); err != nil {
				return nil, fmt.Errorf("%s: the link %s is dead: %w", from.Path, link.Destination.Value(from.source), err)
			}
		}
	}
	return set, nil
}

func (s *pageSet) read(file string, linkedBy *page) error {
	source, err := fs.ReadFile(s.project, file)
	if err != nil {
		return err
	}
	s.add(file, source, linkedBy)
	return nil
}

func (s *pageSet) add(file string, source []byte, linkedBy *page) *page {
	name := strings.ReplaceAll(strings.TrimSuffix(file, ".md"), "/", " ")
	p := &page{Path: file, ID: anchorOf(name), Title: file, source: source, linkedBy: linkedBy, anchors: map[string]string{}}
	p.tree = markdown.Parse(source)
	p.nameHeadings()
	s.inOrder = append(s.inOrder, p)
	s.byPath[file] = p
	return p
}

// nameHeadings gives each heading an id that no other page has, and takes the first as the title.
func (p *page) nameHeadings() {
	seen := map[string]int{}
	for i, h := range all[*ast.Heading](p.tree) {
		words := p.words(h)
		if i == 0 {
			p.Title = words
		}
		plain := anchorOf(words)
		anchor := plain
		if seen[plain] > 0 {
			anchor = fmt.Sprint(plain, "-", seen[plain])
		}
		seen[plain]++
		p.anchors[anchor] = p.ID + "--" + anchor
		h.SetAttribute("id", literal(p.anchors[anchor]))
		h.SetAttribute("data-terms", literal(indexTerms[p.Path+"#"+anchor]))
	}
}

func literal(s string) text.MultiLineValue {
	return text.NewMultiLineValue(s, text.IdentityDecoder)
}

var punctuation = regexp.MustCompile(`[^\pL\pN_ -]`)

// anchorOf returns the anchor that GitHub gives a heading, since the pages' links use these.
func anchorOf(heading string) string {
	return strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
}

// target returns the file and the anchor that a link names. The file is "" if it is outside the project.
func (p *page) target(destination text.SingleLineValue) (file, anchor string) {
	address := destination.Value(p.source)
	if strings.Contains(address, ":") {
		return "", ""
	}
	file, anchor, _ = strings.Cut(address, "#")
	if file == "" {
		return p.Path, anchor
	}
	return path.Join(path.Dir(p.Path), file), anchor
}

// words returns the text of a node, without markup.
func (p *page) words(n ast.Node) string {
	var b strings.Builder
	for _, part := range all[ast.Node](n) {
		switch part := part.(type) {
		case *ast.Text:
			b.WriteString(part.Value.Value(p.source))
		case *ast.CodeSpan:
			b.WriteString(part.Value.Value(p.source))
		}
	}
	return b.String()
}

// all returns the nodes of one type below a node, in the order of the text.
func all[T ast.Node](top ast.Node) (found []T) {
	for n := top.FirstChild(); n != nil; n = n.NextSibling() {
		if x, ok := n.(T); ok {
			found = append(found, x)
		}
		found = append(found, all[T](n)...)
	}
	return found
}
