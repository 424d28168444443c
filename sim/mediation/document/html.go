package document

import (
	_ "embed"
	"fmt"
	"html"
	"strings"
	"unicode"
)

//go:embed style.css
var style string

// HTML returns the document as one file, which has no script and loads nothing.
func (d *Document) HTML() string {
	var b strings.Builder
	const margin = "font: 7.5pt system-ui, sans-serif; color: #525b64;"
	fmt.Fprintf(&b, `<!doctype html>
<html lang="en">
<head>
<meta http-equiv="Content-Type" content="text/html; charset=utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width">
<title>%s</title>
<style>
%s@page { @bottom-left { content: "%s"; %s } @bottom-right { content: counter(page) " of " counter(pages); %[4]s } }
</style>
</head>
<body>
<main>
`, html.EscapeString(d.Title), style, cssText(d.Foot+" · "+d.Notice), margin)
	for i, part := range d.Parts {
		if i > 0 {
			b.WriteString("<p class=\"next\"></p>\n")
		}
		fmt.Fprintf(&b, "<table class=\"top\" width=\"100%%\" role=\"presentation\"><tr><td><b>%s</b></td><td class=\"right\" align=\"right\">%s</td></tr></table>\n",
			htmlText(d.Title), htmlText(d.Notice))
		for _, block := range part {
			writeBlock(&b, block, i == 0)
		}
	}
	// LibreOffice makes a page's foot of an element with this title. Firefox, which ignores
	// @bottom-left, repeats it by the style sheet.
	fmt.Fprintf(&b, "</main>\n<div title=\"footer\" role=\"contentinfo\"><p class=\"foot\">%s</p></div>\n", htmlText(d.Foot+" · "+d.Notice))
	// The size of the page comes last: otherwise LibreOffice gives only the odd pages their foot.
	b.WriteString("<style>@page { size: A4; margin: 13mm 16mm 15mm; }</style>\n</body>\n</html>\n")
	return b.String()
}

// cssText escapes a text for a string in a style sheet.
func cssText(s string) string {
	var b strings.Builder
	for _, r := range s {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, `\%06x`, r)
		}
	}
	return b.String()
}

func writeBlock(b *strings.Builder, block Block, first bool) {
	switch x := block.(type) {
	case Paragraph:
		tag := "p"
		if x.Kind == Headline && first {
			tag = "h1"
		} else if x.Kind == Headline || x.Kind == Heading {
			tag = "h2"
		} else if x.Kind == Subheading {
			tag = "h3"
		}
		if len(x.Text) > 0 {
			fmt.Fprintf(b, "<%s class=\"%s\">%s</%[1]s>\n", tag, x.Kind, x.Text.html())
		}
	case List:
		writeBlock(b, x.bullets(), first)
	case Bullets:
		if len(x) == 0 {
			return
		}
		b.WriteString("<ul>\n")
		for _, item := range x {
			fmt.Fprintf(b, "<li>%s</li>\n", item.html())
		}
		b.WriteString("</ul>\n")
	case *Table:
		x.writeHTML(b)
	}
}

func (t *Table) writeHTML(b *strings.Builder) {
	class := ""
	if t.Roomy {
		class = ` class="roomy"`
	}
	fmt.Fprintf(b, "<table width=\"100%%\"%s>\n<thead><tr>", class)
	for i := range t.Head {
		fmt.Fprintf(b, `<th scope="col" align="left" width="%d%%">%s</th>`, t.Widths[i], t.head(i).html())
	}
	b.WriteString("</tr></thead>\n")
	for _, g := range t.Groups {
		title, class := g.Title.html(), ""
		if g.Number != "" {
			title, class = `<span class="number">`+htmlText(g.Number)+"</span> "+title, ` class="numbered"`
		}
		var classes []string
		if g.Alarm {
			classes = append(classes, "alarm")
		}
		if t.isTall(g) {
			classes = append(classes, "tall")
		}
		body := "<tbody>"
		if classes != nil {
			body = `<tbody class="` + strings.Join(classes, " ") + `">`
		}
		if len(g.Rows) == 0 {
			fmt.Fprintf(b, `%s<tr><td colspan="%d"%s>%s</td></tr>`, body, len(t.Head), class, title)
		} else {
			fmt.Fprintf(b, `%s<tr><th scope="rowgroup" align="left" rowspan="%d"%s>%s</th>`, body, len(g.Rows), class, title)
		}
		for i, row := range g.Rows {
			if i > 0 {
				b.WriteString("<tr>")
			}
			for _, cell := range row {
				b.WriteString("<td>" + cell.html() + "</td>")
			}
			b.WriteString("</tr>")
		}
		b.WriteString("</tbody>\n")
	}
	b.WriteString("</table>\n")
}

func (t Text) html() string {
	var b strings.Builder
	for i, s := range t {
		words, tag := htmlPieces(s.pieces()), "span"
		if t.beginsLine(i) {
			b.WriteString("<br>")
		}
		switch s.Style {
		case Plain:
			b.WriteString(words)
			continue
		case Bold, Yes, No, Ask:
			tag = "b"
		}
		fmt.Fprintf(&b, `<%s class="%s">%s%s</%[1]s>`, tag, s.Style, signs[s.Style], words)
	}
	return b.String()
}

func htmlText(s string) string { return htmlPieces(pieces(s)) }

func htmlPieces(all []piece) string {
	return isolated(all, html.EscapeString, `<bdi dir="rtl">`, "</bdi>")
}
