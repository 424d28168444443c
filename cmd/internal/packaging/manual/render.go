package manual

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/renderer"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
)

var toHTML = html.New(html.WithExtensions(extension.NewTableHTMLRenderer()),
	html.WithNodeRenderer(ast.KindRawHTML, html.NodeRendererFunc(writeOwnHTML)))

// writeOwnHTML writes the HTML that this package has added to a page, and drops that of the page's source.
func writeOwnHTML(w io.Writer, source []byte, n ast.Node, entering bool, _ renderer.Context) (_ ast.WalkStatus, err error) {
	if value := n.(*ast.RawHTML).Value; entering && value.IsOwned() {
		_, err = value.WriteTo(w, source)
	}
	return ast.WalkContinue, err
}

// render sets the HTML of a page. Its links then lead to places in the one file, which also holds its pictures.
func (s *pageSet) render(p *page) error {
	for _, link := range all[*ast.Link](p.tree) {
		if err := s.redirect(p, link); err != nil {
			return err
		}
	}
	for _, picture := range all[*ast.Image](p.tree) {
		if err := s.embed(p, picture); err != nil {
			return err
		}
	}
	for _, h := range all[*ast.Heading](p.tree) {
		h.Level = min(h.Level+1, 6) // the manual's own title is the only one of level 1
	}
	p.keepFolds()
	var out bytes.Buffer
	if err := toHTML.Render(&out, p.source, p.tree); err != nil {
		return err
	}
	p.HTML = template.HTML(scrollable.Replace(out.String()))
	return nil
}

// foldTags matches the start or the end of a folded block.
var foldTags = regexp.MustCompile(`^(<details>\s*<summary>[^<>]*</summary>|</details>)\s*$`)

// keepFolds lets the tags of folded blocks through. goldmark drops all other HTML.
func (p *page) keepFolds() {
	for _, block := range all[*ast.HTMLBlock](p.tree) {
		if tags := block.Value.Str(p.source); foldTags.MatchString(tags) {
			block.Parent().ReplaceChild(block, ast.NewRawHTML(literal(tags)))
		}
	}
}

// scrollable lets what is too wide for a phone scroll by itself, also by keys.
var scrollable = strings.NewReplacer("<table>", `<div class="wide" tabindex="0"><table>`, "</table>", "</table></div>", "<pre>", `<pre tabindex="0">`)

// redirect makes a link work in the one file.
func (s *pageSet) redirect(from *page, link *ast.Link) error {
	file, anchor := from.target(link.Destination)
	if file == "" {
		return nil
	}
	to := s.byPath[file]
	if to == nil {
		if _, err := fs.Stat(s.project, file); err != nil {
			return fmt.Errorf("the link %s is dead: %w", link.Destination.Value(from.source), err)
		}
		from.replaceByPath(link, file)
		return nil
	}
	id := to.ID
	if anchor != "" {
		id = to.anchors[anchor]
	}
	if id == "" {
		return fmt.Errorf("the link %s is dead: that page has no such heading", link.Destination.Value(from.source))
	}
	link.Destination = text.NewSingleLineValue("#"+id, text.IdentityDecoder)
	return nil
}

// replaceByPath turns a link to a file that the manual lacks, such as source code, into its words and the file's path.
func (p *page) replaceByPath(link *ast.Link, file string) {
	parent := link.Parent()
	wordsArePath := strings.HasSuffix(file, p.words(link))
	if wordsArePath {
		parent.ReplaceChild(link, markup("<code>%s</code>", file))
		return
	}
	for link.HasChildren() {
		parent.InsertBefore(link, link.FirstChild())
	}
	parent.ReplaceChild(link, markup(" (<code>%s</code>)", file))
}

// markup returns HTML with a text in it, as a node that is written as it is.
func markup(format, words string) ast.Node {
	return ast.NewRawHTML(literal(fmt.Sprintf(format, template.HTMLEscapeString(words))))
}

// pictureTypes has the media type of each kind of picture, by the ending of its file.
var pictureTypes = map[string]string{".png": "image/png", ".svg": "image/svg+xml"}

// embed puts a picture's file into the page. It writes the element itself, since goldmark drops the
// address of an SVG picture.
func (s *pageSet) embed(p *page, picture *ast.Image) error {
	file, _ := p.target(picture.Destination)
	mediaType := pictureTypes[path.Ext(file)]
	if mediaType == "" {
		return fmt.Errorf("the picture %s must be a PNG or SVG file of the project", picture.Destination.Value(p.source))
	}
	content, err := fs.ReadFile(s.project, file)
	if err != nil {
		return err
	}
	address := "data:" + mediaType + ";base64," + base64.StdEncoding.EncodeToString(content)
	parent := picture.Parent()
	parent.ReplaceChild(picture, markup(`<img src="`+address+`" alt="%s">`, p.words(picture)))
	return nil
}
