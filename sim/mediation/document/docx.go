package document

import (
	"archive/zip"
	"bytes"
	"embed"
	"fmt"
	"html"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"
)

// word has the parts of a .docx that are the same in every document.
//
//go:embed word
var word embed.FS

const (
	wordSpaces = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"`
	tab        = "<w:r><w:tab/></w:r>"
	keepNext   = "<w:keepNext/>"

	textWidth  = 10092 // of A4 without its margins, in twentieths of a point
	maxColumns = 63    // Word does not open a file with a wider table

	a4 = `<w:sectPr><w:headerReference w:type="default" r:id="header"/><w:footerReference w:type="default" r:id="footer"/><w:pgSz w:w="11906" w:h="16838"/>` +
		`<w:pgMar w:top="1190" w:right="907" w:bottom="964" w:left="907" w:header="680" w:footer="510" w:gutter="0"/></w:sectPr>`
)

// wordStyles has the style of word/styles.xml for each kind of paragraph.
var wordStyles = map[Kind]string{Prose: "BodyText", Above: "Above", Headline: "Heading1", Lead: "Lead", Caveat: "Caveat", Heading: "Heading2", Subheading: "Heading3"}

// DOCX returns the document as a file for Word (ECMA-376). Every page has the title, the notice and
// its number. The same document gives the same bytes.
func (d *Document) DOCX() ([]byte, error) {
	body, err := d.wordBody()
	if err != nil {
		return nil, err
	}
	fixed := func(name string) string {
		b, _ := word.ReadFile("word/" + name + ".xml") // embedded
		return string(b)
	}
	field := func(name string) string {
		return `<w:fldSimple w:instr="` + name + `"><w:r><w:t>1</w:t></w:r></w:fldSimple>`
	}
	header := paragraph("Header", "", In(Bold, d.Title).runs()+tab+In(Plain, d.Notice).runs())
	footer := paragraph("Footer", "", In(Plain, d.Foot).runs()+tab+field("PAGE")+In(Plain, " of ").runs()+field("NUMPAGES"))
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for _, part := range [][2]string{
		{"[Content_Types].xml", fixed("types")},
		{"_rels/.rels", fixed("package-rels")},
		{"docProps/core.xml", `<cp:coreProperties xmlns:cp="http://schemas.openxmlformats.org/package/2006/metadata/core-properties" xmlns:dc="http://purl.org/dc/elements/1.1/">` +
			"<dc:title>" + html.EscapeString(legible(d.Title)) + "</dc:title></cp:coreProperties>"},
		{"word/_rels/document.xml.rels", fixed("document-rels")},
		{"word/document.xml", "<w:document " + wordSpaces + "><w:body>" + body + a4 + "</w:body></w:document>"},
		{"word/header.xml", "<w:hdr " + wordSpaces + ">" + header + "</w:hdr>"},
		{"word/footer.xml", "<w:ftr " + wordSpaces + ">" + footer + "</w:ftr>"},
		{"word/styles.xml", fixed("styles")},
		{"word/numbering.xml", fixed("numbering")},
		{"word/settings.xml", fixed("settings")},
	} {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: part[0], Method: zip.Deflate, Modified: time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC)})
		if err == nil {
			_, err = io.WriteString(w, `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>`+"\n"+part[1])
		}
		if err != nil {
			return nil, err
		}
	}
	err = archive.Close()
	return file.Bytes(), err
}

func (d *Document) wordBody() (string, error) {
	var b strings.Builder
	newPage, afterTable := "", false
	write := func(style, runs string) {
		b.WriteString(paragraph(style, newPage, runs))
		newPage, afterTable = "", false
	}
	for _, part := range d.Parts {
		for _, block := range part {
			if list, is := block.(List); is {
				block = list.bullets()
			}
			switch x := block.(type) {
			case Paragraph:
				if len(x.Text) > 0 {
					write(wordStyles[x.Kind], x.Text.runsIn(x.Kind))
				}
			case Bullets:
				if afterTable && len(x) > 0 {
					write("Gap", "")
				}
				for _, item := range x {
					write("ListBullet", item.runs())
				}
			case *Table:
				if len(x.Head) > maxColumns {
					return "", fmt.Errorf("a table has %d columns, but Word allows only %d; "+
						"save the document as .html instead", len(x.Head), maxColumns)
				}
				if afterTable || newPage != "" { // Word joins two tables that touch
					write("Gap", "")
				}
				x.writeWord(&b)
				afterTable = true
			}
		}
		if b.Len() > 0 {
			newPage = "<w:pageBreakBefore/>"
		}
	}
	newPage = ""
	if afterTable || b.Len() == 0 { // a document ends with a paragraph
		write("Gap", "")
	}
	return b.String(), nil
}

func paragraph(style, properties, runs string) string {
	return `<w:p><w:pPr><w:pStyle w:val="` + style + `"/>` + properties + "</w:pPr>" + runs + "</w:p>"
}

// cell is the kind of the paragraph in a cell, which takes the direction of a wording.
const cell Kind = "cell"

// latin matches words in Latin letters, with what stands between them.
var latin = regexp.MustCompile(`\p{Latin}(?:[\p{Latin}\d ./&'-]*[\p{Latin}\d])?`)

// inCell writes the paragraph of a cell.
func (t Text) inCell(properties string) string {
	if t.isRightToLeft() {
		properties += "<w:bidi/>"
	}
	return paragraph("Cell", properties, t.runsIn(cell))
}

func (t Text) runs() string { return t.runsIn(Prose) }

// runsIn writes the text of a paragraph of some kind.
func (t Text) runsIn(kind Kind) string {
	var b strings.Builder
	for i, s := range t {
		if t.beginsLine(i) {
			b.WriteString("<w:r><w:br/></w:r>")
		}
		look := ""
		if s.Style != Plain {
			look = `<w:rStyle w:val="` + string(s.Style) + `"/>`
		}
		if (kind == Heading || kind == Subheading) && s.Style == Muted {
			look += `<w:b w:val="0"/><w:bCs w:val="0"/><w:sz w:val="17"/><w:szCs w:val="17"/>`
		}
		run := func(look, words string) {
			if words != "" {
				b.WriteString("<w:r><w:rPr>" + look + `</w:rPr><w:t xml:space="preserve">` + html.EscapeString(words) + "</w:t></w:r>")
			}
		}
		run(look, signs[s.Style])
		for _, p := range s.pieces() {
			if !p.rightToLeft {
				run(look, p.words)
				continue
			}
			// Word shows the isolating marks as boxes. The older marks of direction do the same here.
			before, begin, end := "\u200e", "\u200f", "\u200f"
			if t.isRightToLeft() && kind == cell { // so is its paragraph
				before, begin, end = "", "", ""
			} else if latin.MatchString(p.words) {
				begin, end = "\u202b", "\u202c"
			}
			run(look, before)
			words, at := begin+p.words+end, 0
			for _, m := range latin.FindAllStringIndex(words, -1) {
				run(look+"<w:rtl/>", words[at:m[0]])
				run(look, words[m[0]:m[1]])
				at = m[1]
			}
			run(look+"<w:rtl/>", words[at:])
			run(look, before)
		}
	}
	return b.String()
}

// writeWord writes a table whose head is repeated on each page.
func (t *Table) writeWord(b *strings.Builder) {
	room := 20
	if t.Roomy {
		room = 70
	}
	fmt.Fprintf(b, `<w:tbl><w:tblPr><w:tblW w:w="%d" w:type="dxa"/><w:tblLayout w:type="fixed"/><w:tblCellMar><w:top w:w="%d" w:type="dxa"/><w:left w:w="40" w:type="dxa"/>`+
		`<w:bottom w:w="%[2]d" w:type="dxa"/><w:right w:w="70" w:type="dxa"/></w:tblCellMar></w:tblPr><w:tblGrid>`, textWidth, room)
	sum, widths := 0, make([]int, len(t.Head))
	for _, w := range t.Widths[:len(widths)] {
		sum += max(w, 1)
	}
	for i := range widths {
		widths[i] = textWidth * max(t.Widths[i], 1) / sum
		fmt.Fprintf(b, `<w:gridCol w:w="%d"/>`, widths[i])
	}
	write := func(width int, properties, content string) {
		fmt.Fprintf(b, `<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/>%s</w:tcPr>%s</w:tc>`, width, properties, content)
	}
	b.WriteString("</w:tblGrid><w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>")
	for i, w := range widths {
		write(w, lineBelow("1C2128")+`<w:vAlign w:val="bottom"/>`, paragraph("HeadCell", "", t.head(i).runs()))
	}
	b.WriteString("</w:tr>")
	for _, g := range t.Groups {
		style, title := "Cell", g.Title.runs()
		if g.Number != "" {
			style, title = "NumberedCell", In(Muted, g.Number).runs()+tab+title
		}
		newRow, together := "<w:tr><w:trPr><w:cantSplit/></w:trPr>", keepNext
		if t.isTall(g) {
			newRow, together = "<w:tr>", ""
		}
		if len(g.Rows) == 0 {
			b.WriteString(newRow)
			write(textWidth, fmt.Sprintf(`<w:gridSpan w:val="%d"/>`, len(widths))+lineBelow("CFD3D8")+g.shade(), paragraph(style, "", title))
			b.WriteString("</w:tr>")
		}
		for i, row := range g.Rows {
			line, keep, merge := "", together, "<w:vMerge/>"
			if i == len(g.Rows)-1 {
				line, keep = lineBelow("CFD3D8"), ""
			}
			if len(g.Rows) == 1 {
				merge = ""
			} else if i == 0 {
				merge = `<w:vMerge w:val="restart"/>`
			}
			b.WriteString(newRow)
			write(widths[0], merge+lineBelow("CFD3D8")+g.shade(), paragraph(style, keep, title))
			for j, text := range append(slices.Clip(row), make([]Text, len(widths)-1-len(row))...) {
				write(widths[j+1], line+g.shade(), text.inCell(keep))
			}
			b.WriteString("</w:tr>")
			title = ""
		}
	}
	b.WriteString("</w:tbl>")
}

func lineBelow(colour string) string {
	return `<w:tcBorders><w:bottom w:val="single" w:sz="4" w:space="0" w:color="` + colour + `"/></w:tcBorders>`
}

func (g Group) shade() string {
	if g.Alarm {
		return `<w:shd w:val="clear" w:color="auto" w:fill="FDE5D6"/>`
	}
	return ""
}
