package document

import (
	"regexp"
	"slices"
	"strings"
)

// Markdown returns the document with the tables of GitHub's Markdown.
func (d *Document) Markdown() string {
	blocks := []string{In(Bold, d.Title).And(Plain, " · "+d.Notice).markdown()}
	for i, part := range d.Parts {
		for _, block := range part {
			blocks = append(blocks, markdownOf(block, i == 0))
		}
	}
	blocks = append(blocks, escape(d.Foot))
	return strings.Join(slices.DeleteFunc(blocks, func(s string) bool { return s == "" }), "\n\n") + "\n"
}

func markdownOf(block Block, first bool) string {
	var lines []string
	switch x := block.(type) {
	case Paragraph:
		prefix := map[Kind]string{Headline: "## ", Heading: "### ", Subheading: "#### ", Caveat: "> "}[x.Kind]
		if first {
			prefix = strings.Replace(prefix, "##", "#", 1)
		}
		if len(x.Text) > 0 {
			lines = append(lines, prefix+x.Text.markdown())
		}
	case List:
		return markdownOf(x.bullets(), first)
	case Bullets:
		for _, item := range x {
			lines = append(lines, "- "+item.markdown())
		}
	case *Table:
		row := func(cells ...Text) {
			line := "|"
			for _, cell := range append(cells, make([]Text, len(x.Head)-len(cells))...) {
				line += " " + cell.markdown() + " |"
			}
			lines = append(lines, line)
		}
		var head []Text
		for _, words := range x.Head {
			head = append(head, In(Plain, words)) // a head is bold anyway
		}
		row(head...)
		lines = append(lines, "|"+strings.Repeat("---|", len(head)))
		for _, g := range x.Groups {
			title := g.Title
			if g.Number != "" {
				title = append(In(Plain, g.Number+" "), title...)
			}
			if len(g.Rows) == 0 {
				row(title)
			}
			for _, cells := range g.Rows {
				row(append([]Text{title}, cells...)...)
				title = nil
			}
		}
	}
	return strings.Join(lines, "\n")
}

func (t Text) markdown() string {
	var b strings.Builder
	for i, s := range t {
		words := signs[s.Style] + escape(s.Words)
		if s.whole && isMostlyRightToLeft(s.Words) {
			words = signs[s.Style] + isolated(s.pieces(), plain, "\u2067", "\u2069")
		}
		switch {
		case s.Style == Bold && strings.TrimSpace(words) != "": // a space next to the stars would undo them
			inner := strings.TrimSpace(words)
			b.WriteString(strings.Replace(words, inner, "**"+inner+"**", 1))
		case t.beginsLine(i):
			b.WriteString(" · " + words)
		default:
			b.WriteString(words)
		}
	}
	return b.String()
}

var (
	markup  = regexp.MustCompile("[\\\\`*_\\[\\]<>|#&~$]")
	marker  = regexp.MustCompile(`^(\d*)([-+=.)])( |$|[-=])`) // would begin a list, or draw a line
	address = regexp.MustCompile(`(?i)\b(https?://|www\.)[^\s<>"“”]*[^\s<>"“”'’.,;:!?]`)
)

func plain(s string) string { return markup.ReplaceAllString(s, `\$0`) }

// escape writes a text so that nothing in it is markup. An address becomes a link to itself, since
// a reader of Markdown would take a backslash in it for a part of it.
func escape(s string) string {
	words := func(s string) string { return isolated(pieces(s), plain, "\u2067", "\u2069") }
	var b strings.Builder
	at := 0
	for _, m := range address.FindAllStringIndex(s, -1) {
		if link := s[m[0]:m[1]]; strings.HasSuffix(link, ")") && !strings.Contains(link, "(") {
			m[1]--
		}
		link := inLink.Replace(legible(s[m[0]:m[1]]))
		if strings.EqualFold(s[m[0]:m[0]+3], "www") {
			link = "http://" + link
		}
		b.WriteString(words(s[at:m[0]]) + "<" + link + ">")
		at = m[1]
	}
	return marker.ReplaceAllString(b.String()+words(s[at:]), `$1\$2$3`)
}

// inLink encodes what would end a link, or a cell of a table.
var inLink = strings.NewReplacer("|", "%7C", `\`, "%5C", "`", "%60", " ", "%20")
