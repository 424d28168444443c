//go:build !js

package workbook

import (
	"regexp"
	"strings"

	"github.com/xuri/excelize/v2"
)

// formats shows numbers as the styles of a workbook say.
type formats struct {
	styles struct {
		Codes []struct {
			ID   int    `xml:"numFmtId,attr"`
			Code string `xml:"formatCode,attr"`
		} `xml:"numFmts>numFmt"`
		Fonts []font `xml:"fonts>font"`
		Cells []struct {
			Format int `xml:"numFmtId,attr"`
			Font   int `xml:"fontId,attr"`
		} `xml:"cellXfs>xf"`
	}
	known   map[int]*format // by its id in the workbook
	scratch *excelize.File  // its first cell shows one number after another
}

type format struct {
	isDate, isPercent bool
	style             int // in scratch; 0: the number is shown as it is
}

// literal matches the parts of a format that are shown as they are, and colours and languages.
var literal = regexp.MustCompile(`(?i)"[^"]*"|[\\_*].|\[[^\]]*\]|general`)

func (f *formats) struck(style int) bool {
	if style < 0 || style >= len(f.styles.Cells) {
		return false
	}
	i := f.styles.Cells[style].Font
	return i >= 0 && i < len(f.styles.Fonts) && f.styles.Fonts[i].struck()
}

// format returns the format of numbers in a style.
func (f *formats) format(style int) *format {
	const mostShown = 500 // excelize compares each new format with all earlier ones
	if style < 0 || style >= len(f.styles.Cells) || f.styles.Cells[style].Format == 0 {
		return &format{}
	}
	id := f.styles.Cells[style].Format
	if f.known[id] != nil {
		return f.known[id]
	}
	if f.scratch == nil {
		f.scratch, f.known = excelize.NewFile(), map[int]*format{}
	}
	x := &format{isDate: id >= 14 && id <= 22 || id >= 27 && id <= 36 || id == 45 || id == 47 || id >= 50 && id <= 58, isPercent: id == 9 || id == 10}
	s := &excelize.Style{NumFmt: id}
	for _, c := range f.styles.Codes[:min(len(f.styles.Codes), 10*mostShown)] {
		if c.ID == id && c.Code != "" && len(c.Code) <= 255 {
			bare := strings.ToLower(literal.ReplaceAllString(c.Code, ""))
			x.isDate, x.isPercent = strings.ContainsAny(bare, "ymdhs") && !strings.Contains(strings.ToLower(c.Code), "[h"), strings.Contains(bare, "%")
			s = &excelize.Style{CustomNumFmt: &c.Code}
		}
	}
	if len(f.known) < mostShown {
		x.style, _ = f.scratch.NewStyle(s) // without it, the number is shown as it is
	}
	f.known[id] = x
	return x
}

// show returns a number as its format shows it, or "".
func (f *formats) show(n float64, x *format) (shown string) {
	defer func() {
		if recover() != nil { // excelize panics on some formats that no spreadsheet writes
			shown, x.style = "", 0
		}
	}()
	if x.style != 0 && f.scratch.SetCellFloat("Sheet1", "A1", n, -1, 64) == nil && f.scratch.SetCellStyle("Sheet1", "A1", "A1", x.style) == nil {
		shown, _ = f.scratch.GetCellValue("Sheet1", "A1")
	}
	return shown
}

func (f *formats) close() {
	if f.scratch != nil {
		_ = f.scratch.Close() // it has no files
	}
}
