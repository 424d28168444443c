package editor_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/mediation/positions"
)

// importAll returns all that an import gives: the scenario and what is said about it, or the error.
func importAll(t *testing.T, file, src string, o editor.ImportOptions) string {
	t.Helper()
	o.Name = "s"
	x, err := editor.ImportFile(t.Context(), file, []byte(src), o)
	if err != nil {
		return "REFUSED\n" + err.Error()
	}
	return strings.Join(append(append(append([]string{x.Text}, x.Columns...), x.Notes...), x.Changes...), "\n")
}

// wantParts checks a result for texts. One that begins with ! must be missing.
func wantParts(t *testing.T, name, got string, parts ...string) {
	t.Helper()
	if strings.HasPrefix(got, "REFUSED") != (parts[0] == "REFUSED") {
		t.Errorf("%s: got\n%s", name, got)
		return
	}
	for _, part := range parts {
		if part, not := strings.CutPrefix(part, "!"); strings.Contains(got, part) == not {
			t.Errorf("%s: has %q: %v, in\n%s", name, part, not, got)
		}
	}
}

func TestRolesAndTheirCures(t *testing.T) {
	for _, c := range [][]string{
		{"Article,Value,Geneva,North\nMonitors,UN,0,refuses\n,OSCE,1,\n", "REFUSED", "--column C=draft", "--column C=party"},
		{"\xd1\xf2;\xc7\xed;\xcf\xf0;\xd1\xe5\n\xcd;\xce;\xf5;refuses\n;\xc1;;\n", "REFUSED", "line 1", "CSV UTF-8"},
		{"```csv\nArticle,Value,Draft,North\nTruce,yes,x,refuses\n```\n", "refuses 1 value", "!`"},
		{"Article\tValue\tDraft\tNorth\nMonitors\tThe \"Lake\" centre\tx\t\n\t\"Neutral\" states\t\trefuses\n", `The \"Lake\" centre`, `\"Neutral\" states`},
	} {
		wantParts(t, c[0], importAll(t, "s.csv", c[0], editor.ImportOptions{}), c[1:]...)
	}
	roles := func(all ...string) string {
		return importAll(t, "s.csv", "Article,Value,Draft,North,Priority\nTruce,yes,x,refuses,3\n", editor.ImportOptions{Roles: all})
	}
	wantParts(t, "roles", roles("priority=party", "D=notes"), "members: [priority]", "!--column")
	wantParts(t, "a wrong role", roles("D=actor"), "REFUSED", "“D=actor” is not a valid column role")
	wantParts(t, "a wrong column", roles("Z=notes"), "REFUSED", "no column “Z”")
}

func TestSheetBeyondItsLimits(t *testing.T) {
	rows := func(n int, format string) string {
		var b strings.Builder
		for i := range n {
			fmt.Fprintf(&b, format, i)
		}
		return "Article,Value,Draft,North\n" + b.String()
	}
	for src, want := range map[string]string{
		rows(2001, "A%d,yes,x,\n"):                            "at most 2000 terms",
		rows(5001, "A,v%d,,\n"):                               "at most 5000 values",
		rows(1200, "%d"+strings.Repeat("a", 900)+",yes,x,\n"): "The scenario would be too large",
		rows(1000, "A%d\n") + strings.Repeat("a,", 1000):      "the sheet is too large",
	} {
		wantParts(t, want, importAll(t, "s.csv", src, editor.ImportOptions{}), "REFUSED", want)
	}
}

// workbookWith returns a workbook whose only sheet has some XML. Its styles show dates, per cent, km
// and thousands, and it asks to be computed.
func workbookWith(t testing.TB, sheetXML string) []byte {
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for name, content := range map[string]string{
		"_rels/.rels":                `<R><Relationship Type="x/officeDocument" Target="/xl/workbook.xml"/></R>`,
		"xl/workbook.xml":            `<workbook><workbookPr date1904="1"/><calcPr fullCalcOnLoad="1"/><sheets><sheet name="A" id="a"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<R><Relationship Id="a" Target="a.xml"/><Relationship Type="x/styles" Target="styles.xml"/></R>`,
		"xl/styles.xml":              `<s><numFmts><numFmt numFmtId="164" formatCode="0 &quot;km&quot;"/><numFmt numFmtId="165" formatCode="#,##0,&quot;k&quot;"/></numFmts><cellXfs><xf/><xf numFmtId="14"/><xf numFmtId="9"/><xf numFmtId="164"/><xf numFmtId="2"/><xf numFmtId="165"/></cellXfs></s>`,
		"xl/a.xml":                   "<worksheet>" + sheetXML + "</worksheet>",
	} {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: name})
		if err == nil {
			_, err = w.Write([]byte(content))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// sheetData writes rows of cells, which are divided by |. A cell that begins with < is XML.
func sheetData(rows ...string) string {
	var b strings.Builder
	for _, row := range rows {
		b.WriteString("<row>")
		for cell := range strings.SplitSeq(row, "|") {
			if !strings.HasPrefix(cell, "<") {
				cell = `<c t="inlineStr"><is><t>` + cell + `</t></is></c>`
			}
			b.WriteString(cell)
		}
		b.WriteString("</row>")
	}
	return "<sheetData>" + b.String() + "</sheetData>"
}

var workbookCases = [][]string{
	{sheetData("Article|Value|Draft|North", `<c s="4"><v>1.1</v></c>|<c s="1"><v>44255</v></c>|x|<c s="3"><v>19.6</v></c>`, `|<c s="2"><v>0.335</v></c>||<c><f>1+1</f><v>2</v></c>`, `<c r="XFD1048576" t="str"><v> </v></c>`),
		"title: 1.10,", "{2025-03-01: 2025-03-01, 33-5: 33.5%}", "{2025-03-01: 19.6, 33-5: 2}"},
	{sheetData("Article|Value|Draft|North|Notes", `Truce|yes|x|<c><f>E2+2</f></c>|<c><f>1</f></c>`, `|no||<c t="e"><v>#REF!</v></c>`), "REFUSED", "D2: The workbook has no result for the formula “=E2+2”", "D3: ", "#REF!", "!E2: "},
	{sheetData("Article|Value|Draft|North", `Truce|yes|x|<c t="inlineStr"><is><r><rPr><strike/></rPr><t>refuses</t></r><r><t> accepts</t></r></is></c>`) + `<cols><col min="4" max="4" hidden="1"/></cols>`,
		"accepts:", "!red_lines", "D2: a part is struck out", "Column D is hidden"},
	{sheetData("Article|Value|Draft|North|South", "Truce|yes|x|refuses|needs") + `<mergeCells><mergeCell ref="D2:XFD1048576"/></mergeCells>`, "E2, “needs”: it is hidden by the merged cell D2", "!needs:"},
	{sheetData("Issue|North|South", `Troops|<c s="5"><v>600000</v></c>|<c s="5"><v>812345</v></c>`), ": 600000, ", ": 812345}"},
	{sheetData("Article|Value|Draft|North", `Truce|yes|x|<c><f>1+1</f><v>0</v></c>`), "REFUSED", "D2: The workbook has no result"},
	{sheetData(`<c t="s"><v>7</v></c>`), "REFUSED", "cannot be read as a workbook"},
}

func TestWorkbookCells(t *testing.T) {
	for _, c := range workbookCases {
		wantParts(t, c[0], importAll(t, "s.xlsx", string(workbookWith(t, c[0])), editor.ImportOptions{}), c[1:]...)
	}
}

func TestWorkbookSheets(t *testing.T) {
	book := excelize.NewFile()
	err := book.SetSheetRow("Sheet1", "A1", &[]string{"Article", "The title"})
	for _, name := range []string{"March", "May"} {
		_, wrong := book.NewSheet(name)
		err = errors.Join(err, wrong, book.SetSheetRow(name, "A1", &[]string{"Article", "Value", "Draft", "North"}), book.SetSheetRow(name, "A2", &[]string{name, "yes", "x"}))
	}
	read := func(open int, name string) string {
		book.SetActiveSheet(open)
		b, wrong := book.WriteToBuffer()
		if err := errors.Join(err, wrong); err != nil {
			t.Fatal(err)
		}
		return importAll(t, "s.xlsx", b.String(), editor.ImportOptions{Sheet: name})
	}
	wantParts(t, "the open sheet", read(2, ""), "title: May", "Read sheet “May” and skipped “Sheet1” and “March”")
	wantParts(t, "a cover", read(0, ""), "title: March")
	wantParts(t, "a chosen sheet", read(2, "march"), "title: March")
	wantParts(t, "a missing sheet", read(2, "June"), "REFUSED", "choose “Sheet1”, “March” or “May”")
}

// TestWorkbookIsWritten opens the workbook with another reader, and lets it return.
func TestWorkbookIsWritten(t *testing.T) {
	text := strings.NewReplacer("1. Monitors", `"1.10"`, "a: UN", `a: "=1+1 <b> _x0041_"`).Replace(secondRound)
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatal(err)
	}
	file, err := positions.Of(s, nil).XLSX()
	if err != nil {
		t.Fatal(err)
	}
	book, err := excelize.OpenReader(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	id, _ := book.GetCellStyle("Positions", "A2")
	style, _ := book.GetStyle(id)
	title, _ := book.GetCellValue("Positions", "A2")
	panes, _ := book.GetPanes("Positions")
	lists, _ := book.GetDataValidations("Positions")
	if title != "1.10" || style.NumFmt != 49 || !panes.Freeze || panes.YSplit != 1 || len(lists) != 2 || !strings.Contains(lists[0].Formula1, "refuses?") {
		t.Errorf("got the title %q, the style %+v, the panes %+v and the lists %+v", title, style, panes, lists)
	}
	if x, err := editor.ImportFile(t.Context(), "s.xlsx", file, editor.ImportOptions{Into: text}); err != nil || x.Text != text {
		t.Errorf("the workbook changes its scenario: %v %+v", err, x)
	}
}

// FuzzImport reads any bytes as a text, as a workbook, as the XML of a sheet, and as a pasted table.
func FuzzImport(f *testing.F) {
	for _, c := range workbookCases {
		f.Add([]byte(c[0]))
	}
	f.Add([]byte(secondSheet))
	f.Add(workbookWith(f, workbookCases[0][0]))
	f.Add([]byte("T\nNo.\tArticle\tValue\tD (by N)\tN\tWording\n1\tZone\t0 to 30 km by 5\t5\tmin 5, max 20?\t{value}\n\tB\t\"a\nb\"\t1\tneeds 2\n\t\tc\t\tok\n\tBATNA\t\t\t3\n"))
	f.Add([]byte("Issue;North;South;Bridge\n1. Monitors;UN;AU;?\nZone;0 to 5;yes;\n"))
	f.Add([]byte(`[{"text":"Article"},{"column":1,"text":"Value"},{"column":2,"text":"N"},{"row":1,"rows":2,"text":"1","number":1,"date":true},{"row":1,"column":1,"text":"yes"}]`))
	f.Fuzz(func(t *testing.T, src []byte) {
		name := "s.csv"
		switch {
		case bytes.HasPrefix(src, []byte("[")):
			if got := fmt.Sprint(ask(t, newEngine(), "open", object{"format": "table", "bytes": src})); strings.Contains(got, "internal error") {
				t.Fatal(got)
			}
			return
		case bytes.HasPrefix(src, []byte("<")):
			name, src = "s.xlsx", workbookWith(t, string(src))
		case bytes.HasPrefix(src, []byte("PK")):
			name = "s.xlsx"
		}
		for _, into := range []string{"", secondRound} {
			if x, err := editor.ImportFile(t.Context(), name, src, editor.ImportOptions{Name: "s", Into: into}); err == nil {
				if _, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(x.Text))); err != nil {
					t.Fatal(err)
				}
			}
		}
	})
}

// BenchmarkImport shows that ten times the cells take about ten times as long.
func BenchmarkImport(b *testing.B) {
	sheet := func(articles int, cell string) []byte {
		rows := []string{"Article,Value,Draft,A,B,C,D,E"}
		for i := range articles {
			rows = append(rows, fmt.Sprintf("%d. Topic %[1]d,one,x,%s,1,2,3,4\n,two,,5,6,7,8,9\n,three,,,,,,refuses", i, cell))
		}
		return []byte(strings.Join(rows, "\n"))
	}
	for _, n := range []int{28, 280} {
		x, err := editor.ImportFile(b.Context(), "s.csv", sheet(n, "refuses"), editor.ImportOptions{Name: "s"})
		if err != nil {
			b.Fatal(err)
		}
		for name, into := range map[string]string{"new": "", "into": x.Text} {
			b.Run(fmt.Sprint(name, "/", n), func(b *testing.B) {
				for src := sheet(n, "accepts 3"); b.Loop(); {
					if _, err := editor.ImportFile(b.Context(), "s.csv", src, editor.ImportOptions{Name: "s", Into: into}); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
