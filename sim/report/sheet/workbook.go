package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync"
)

// Column says how a column of a workbook is shown.
type Column struct {
	Width   int      // in characters
	Frozen  bool     // it stays in view; only the first columns can
	Offered []string // the words that its cells offer, without commas; others can be typed
}

// ColumnName returns A for 0, and AA for 26.
func ColumnName(column int) string {
	if column >= 26 {
		return ColumnName(column/26-1) + ColumnName(column%26)
	}
	return string(rune('A' + column))
}

const (
	namespace = `xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
	links     = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
	linksPart = `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`
	types     = "application/vnd.openxmlformats-officedocument.spreadsheetml."

	// Style 1 is for cells, and 2 for headings. The format 49 is text.
	styles = `<styleSheet ` + namespace + `><fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>` +
		`<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>` +
		`<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>` +
		`<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs><cellXfs count="3"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>` +
		`<xf numFmtId="49" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyAlignment="1"><alignment vertical="top" wrapText="1"/></xf>` +
		`<xf numFmtId="49" fontId="1" fillId="0" borderId="0" xfId="0" applyNumberFormat="1" applyFont="1" applyAlignment="1"><alignment vertical="top" wrapText="1"/></xf>` +
		`</cellXfs><cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>`
)

// Workbook returns an .xlsx file with one sheet, whose first row has headings with filters and stays in view.
// All cells are texts, also the empty ones: so a spreadsheet neither computes them, nor rewrites 1.10 or
// 2/3. The few parts are written here, because a library for it would not fit into the browser's page.
func Workbook(name string, columns []Column, rows [][]string) ([]byte, error) {
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for _, part := range [][2]string{
		{"[Content_Types].xml", `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">` +
			`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/><Default Extension="xml" ContentType="application/xml"/>` +
			`<Override PartName="/xl/workbook.xml" ContentType="` + types + `sheet.main+xml"/><Override PartName="/xl/styles.xml" ContentType="` + types + `styles+xml"/>` +
			`<Override PartName="/xl/worksheets/sheet1.xml" ContentType="` + types + `worksheet+xml"/></Types>`},
		{"_rels/.rels", linksPart + `<Relationship Id="rId1" Type="` + links + `/officeDocument" Target="xl/workbook.xml"/></Relationships>`},
		{"xl/workbook.xml", `<workbook ` + namespace + ` xmlns:r="` + links + `"><bookViews><workbookView/></bookViews><sheets><sheet name="` + escape(name) + `" sheetId="1" r:id="rId1"/></sheets></workbook>`},
		{"xl/_rels/workbook.xml.rels", linksPart + `<Relationship Id="rId1" Type="` + links + `/worksheet" Target="worksheets/sheet1.xml"/>` +
			`<Relationship Id="rId2" Type="` + links + `/styles" Target="styles.xml"/></Relationships>`},
		{"xl/styles.xml", styles},
		{"xl/worksheets/sheet1.xml", worksheet(columns, rows)},
	} {
		w, err := archive.Create(part[0])
		if err != nil {
			return nil, err
		}
		if _, err := io.WriteString(w, xml.Header+part[1]); err != nil {
			return nil, err
		}
	}
	err := archive.Close()
	return file.Bytes(), err
}

func worksheet(columns []Column, rows [][]string) string {
	var widths, cells, lists strings.Builder
	frozen := 0
	for j, c := range columns {
		fmt.Fprintf(&widths, `<col min="%d" max="%[1]d" width="%d" style="1" customWidth="1"/>`, j+1, c.Width)
		if c.Frozen {
			frozen = j + 1
		}
		if c.Offered != nil {
			fmt.Fprintf(&lists, `<dataValidation type="list" allowBlank="1" sqref="%s2:%[1]s%d"><formula1>"%s"</formula1></dataValidation>`, ColumnName(j), max(2, len(rows)), escape(strings.Join(c.Offered, ",")))
		}
	}
	for i, row := range rows {
		fmt.Fprintf(&cells, `<row r="%d">`, i+1)
		for j, cell := range row {
			if cell != "" {
				fmt.Fprintf(&cells, `<c r="%s%d" s="%d" t="inlineStr"><is><t xml:space="preserve">%s</t></is></c>`, ColumnName(j), i+1, 2-min(i, 1), escape(cell))
			}
		}
		cells.WriteString("</row>")
	}
	offered := ""
	if lists.Len() > 0 {
		offered = "<dataValidations>" + lists.String() + "</dataValidations>"
	}
	return fmt.Sprintf(`<worksheet %s><sheetViews><sheetView workbookViewId="0"><pane xSplit="%d" ySplit="1" topLeftCell="%s2" activePane="bottomRight" state="frozen"/></sheetView></sheetViews>`+
		`<cols>%s</cols><sheetData>%s</sheetData><autoFilter ref="%s"/>%s<ignoredErrors><ignoredError sqref="%[6]s" numberStoredAsText="1"/></ignoredErrors></worksheet>`,
		namespace, frozen, ColumnName(frozen), &widths, &cells, fmt.Sprint("A1:", ColumnName(len(columns)-1), len(rows)), offered)
}

// code matches what a workbook would read as the code of a character.
var code = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`_(x[0-9A-Fa-f]{4})`) })

func escape(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(code().ReplaceAllString(s, "_x005F_$1"))) // a Builder never fails
	return b.String()
}
