package document

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// sample has every kind of block, and the words wherever a user's text can stand.
func sample(words string, articles int) *Document {
	x := In(Plain, words)
	long := &Table{Head: []string{"Article", "Value", words}, Widths: []int{30, 45, 25}, Names: 1, Groups: []Group{{Title: x, Alarm: true}, {Title: x}}}
	for i := range articles {
		long.Groups = append(long.Groups, Group{Number: fmt.Sprint(i + 1), Title: In(Plain, fmt.Sprint("Title", i+1, "x")),
			Rows: [][]Text{{x, In(Ask, "ask")}, {In(Plain, fmt.Sprint("Last", i+1, "x")), In(Yes, "accepts")}}})
	}
	clash := &Table{Head: []string{"Article", "If North gives way"}, Widths: []int{40, 60}, Names: 1, Roomy: true,
		Groups: []Group{{Number: "4", Title: x, Alarm: true, Rows: [][]Text{{In(Bold, words).And(Ask, "unsure").And(Below, words)}}}}}
	return &Document{Title: "Briefing for " + words, Notice: "Not for others", Foot: "Parley · " + words, Parts: [][]Block{
		{Say(Above, words), Say(Headline, "No deal exists."), Say(Lead, words), Say(Caveat, words), Paragraph{Heading, In(Plain, "Who must concede ").And(Muted, words)},
			clash, clash, List{words}, Bullets{In(Bold, "Hypotheses. ").And(Plain, words)}},
		{long},
	}}
}

// wordText returns the text of each part of a .docx, and its elements. It fails if a part is no XML.
func wordText(t *testing.T, d *Document) (text map[string]string, elements string) {
	t.Helper()
	b, err := d.DOCX()
	if err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		t.Fatal(err)
	}
	text = map[string]string{}
	for _, f := range archive.File {
		r, _ := f.Open()
		for in := xml.NewDecoder(r); ; {
			token, err := in.Token()
			if err == io.EOF {
				break
			} else if err != nil {
				t.Fatalf("%s: %v", f.Name, err)
			}
			switch x := token.(type) {
			case xml.CharData:
				text[f.Name] += string(x)
			case xml.StartElement:
				if f.Name == "word/document.xml" {
					elements += x.Name.Local + " "
				}
			}
		}
	}
	return text, elements
}

func TestTextStaysTextInWord(t *testing.T) {
	_, want := wordText(t, sample("plain", 1))
	odd := []string{"</w:t>", "<w:br/>", "&amp;", "]]>", `"`, "'", "\x00", "\x1b", "\xff", "\uffff", "\u202e", "{ PAGE }", "=1+1", "é", "\n", "a"}
	for seed := range 40 {
		r, words := rand.New(rand.NewPCG(uint64(seed), 0)), "x"
		for range 4 {
			words += odd[r.IntN(len(odd))]
		}
		text, elements := wordText(t, sample(words, 1))
		if elements != want || strings.Count(text["word/document.xml"], legible(words)) != 16 || !strings.Contains(text["word/header.xml"], legible(words)) {
			t.Fatalf("seed %d: %q changes the elements, or is lost: %q", seed, words, text["word/document.xml"])
		}
	}
	if !strings.Contains(want, "tblHeader") || strings.Count(want, "pageBreakBefore") != 1 {
		t.Errorf("no table repeats its head, or the second part begins no page: %s", want)
	}
}

func TestWordHasNoRoomForSixtyFourColumns(t *testing.T) {
	d := &Document{Parts: [][]Block{{&Table{Head: make([]string, 64), Widths: make([]int, 64)}}}}
	if _, err := d.DOCX(); err == nil {
		t.Error("got a file that Word does not open")
	}
}

func TestNamesFromRightToLeftAreIsolated(t *testing.T) {
	for words, want := range map[string]string{
		"الحكومة, أنصار الله and Oman refuse":  "[الحكومة], [أنصار الله] and Oman refuse",
		"Change ١. الموانئ: خفر السواحل (2).":  "Change [١. الموانئ]: [خفر السواحل] (2).",
		"North said “שלום, עולם!” on 3 March":  "North said “[שלום, עולם!]” on 3 March",
		"North said “ask الحكومة” to عُمان 30": "North said “ask [الحكومة]” to [عُمان] 30",
		"30 يوما":      "[30 يوما]",
		" · الحكومة: ": " · [الحكومة]: ",
		"No\u202erth":  "North",
	} {
		if got := isolated(pieces(words), func(s string) string { return s }, "[", "]"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	d := sample("by الحكومة", 1)
	_, elements := wordText(t, d)
	if !strings.Contains(d.HTML(), `by <bdi dir="rtl">الحكومة</bdi>`) || !strings.Contains(d.Markdown(), "by \u2067الحكومة\u2069") || !strings.Contains(elements, "rtl") {
		t.Error("a format does not isolate the name")
	}
}

func TestAddressesStayLinksInMarkdown(t *testing.T) {
	for words, want := range map[string]string{
		"See https://example.org/Minsk_II?a=1&b=2.": "See <https://example.org/Minsk_II?a=1&b=2>.",
		"a_b (https://example.org/a_b), c_d":        `a\_b (<https://example.org/a_b>), c\_d`,
		"https://example.org/Truce_(2025)":          "<https://example.org/Truce_(2025)>",
		"www.example.org/a_b|c":                     "<http://www.example.org/a_b%7Cc>",
		"https://example.org/<script>":              `<https://example.org/>\<script\>`,
		"[x](javascript:alert(1))":                  `\[x\](javascript:alert(1))`,
	} {
		if got := escape(words); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestPagesInLibreOffice(t *testing.T) {
	for _, tool := range []string{"soffice", "pdftotext"} {
		if _, err := exec.LookPath(tool); err != nil && os.Getenv("PARLEY_REQUIRE_TOOLS") != "" && !testing.Short() {
			t.Fatal(err)
		} else if err != nil || testing.Short() {
			t.Skip("needs LibreOffice and pdftotext, and some seconds")
		}
	}
	const articles = 70
	d, dir := sample("North & <South>", articles), t.TempDir()
	docx, err := d.DOCX()
	if err != nil {
		t.Fatal(err)
	}
	run := func(command ...string) string {
		cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
		cmd.Dir = dir
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%v: %v", command, err)
		}
		return string(out)
	}
	pagesOf := func(name string, content []byte, filter string) []string {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
		run("soffice", "-env:UserInstallation=file:///"+strings.TrimPrefix(filepath.ToSlash(dir), "/")+"/office", "--headless", "--infilter="+filter, "--convert-to", "pdf", name)
		pages := strings.Split(strings.TrimSuffix(run("pdftotext", "-layout", strings.TrimSuffix(name, filepath.Ext(name))+".pdf", "-"), "\f"), "\f")
		for i, page := range pages {
			if !strings.Contains(page, d.Notice) || len(pages) < 3 {
				t.Errorf("%s: page %d of %d has no notice, or there are too few:\n%s", name, i+1, len(pages), page)
			}
		}
		return pages
	}
	pagesOf("page.html", []byte(d.HTML()), "HTML (StarWriter)")
	pages, whole := pagesOf("word.docx", docx, "MS Word 2007 XML"), 0
	for i, page := range pages {
		if !strings.Contains(page, fmt.Sprint(i+1, " of ", len(pages))) || !strings.Contains(page, d.Title) || strings.Contains(page, "Value") != (i > 0) {
			t.Errorf("page %d lacks its number, the title or the head of the table:\n%s", i+1, page)
		}
		for n := 1; n <= articles; n++ {
			if strings.Contains(page, fmt.Sprint("Title", n, "x")) && strings.Contains(page, fmt.Sprint("Last", n, "x")) {
				whole++
			}
		}
	}
	if whole != articles {
		t.Errorf("%d of %d articles stand whole on one page", whole, articles)
	}
}
