package workbook

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/parley-sim/parley/sim/mediation/grid"
)

type worksheet struct {
	Columns []struct {
		First  int  `xml:"min,attr"`
		Last   int  `xml:"max,attr"`
		Hidden bool `xml:"hidden,attr"`
	} `xml:"cols>col"`
	Rows []struct {
		Number int    `xml:"r,attr"`
		Hidden bool   `xml:"hidden,attr"`
		Cells  []cell `xml:"c"`
	} `xml:"sheetData>row"`
	Merged []struct {
		Range string `xml:"ref,attr"`
	} `xml:"mergeCells>mergeCell"`
}

type cell struct {
	Name    string    `xml:"r,attr"`
	Type    string    `xml:"t,attr"`
	Style   int       `xml:"s,attr"`
	Value   *string   `xml:"v"`
	Formula *string   `xml:"f"`
	Inline  *richText `xml:"is"`
}

// richText is a text, or runs of text with fonts of their own.
type richText struct {
	Text string `xml:"t"`
	Runs []struct {
		Text string `xml:"t"`
		Font *font  `xml:"rPr"`
	} `xml:"r"`
}

type font struct {
	Strike *struct {
		Value string `xml:"val,attr"`
	} `xml:"strike"`
}

func (f *font) struck() bool {
	return f.Strike != nil && f.Strike.Value != "0" && f.Strike.Value != "false"
}

// grid reads the cells of a sheet.
func (b *book) grid(sheet int) (*grid.Grid, error) {
	var ws worksheet
	if err := b.decode(b.sheets[sheet].part, &ws); err != nil {
		return nil, err
	}
	s, row, size := &grid.Source{HiddenRows: map[int]bool{}, HiddenColumns: map[int]bool{}}, 0, 0
	for _, r := range ws.Rows {
		row = cmp.Or(r.Number, row+1)
		s.HiddenRows[row-1] = r.Hidden
		column := 0
		for _, x := range r.Cells {
			var err error
			if column++; x.Name != "" {
				column, row, err = coordinates(x.Name)
			}
			c := grid.Cell{Row: row - 1, Column: column - 1, Struck: b.struck(x.Style)}
			if err != nil || row < 1 {
				return nil, errName
			} else if err = b.fill(s, &c, x); err != nil {
				return nil, err
			}
			if size += len(c.Text); size > grid.MaxSize { // many cells can share one long text
				return nil, errUnpacked
			} else if c.Text != "" {
				s.Cells = append(s.Cells, c)
			}
		}
	}
	next := 1
	for _, c := range ws.Columns {
		for next = max(next, c.First); c.Hidden && next <= min(c.Last, maxColumns); next++ {
			s.HiddenColumns[next-1] = true
		}
	}
	for _, m := range ws.Merged {
		first, last, _ := strings.Cut(m.Range, ":")
		left, top, err1 := coordinates(first)
		right, bottom, err2 := coordinates(cmp.Or(last, first))
		if err := cmp.Or(err1, err2); err != nil {
			return nil, err
		}
		s.Merged = append(s.Merged, grid.Range{Top: top - 1, Left: left - 1, Bottom: bottom - 1, Right: right - 1})
	}
	return s.Grid()
}

const maxColumns = 16384

var errName = errors.New("invalid cell reference")

// coordinates reads the name of a cell, such as D2. Both numbers count from 1.
func coordinates(name string) (column, row int, err error) {
	name = strings.ToUpper(strings.ReplaceAll(name, "$", ""))
	digits := strings.TrimLeft(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ")
	for _, letter := range strings.TrimSuffix(name, digits) {
		column = min(26*column+int(letter-'A')+1, maxColumns+1)
	}
	row, err = strconv.Atoi(digits)
	if err != nil || row < 1 || column < 1 || column > maxColumns {
		return 0, 0, errName
	}
	return column, row, nil
}

// fill gives a cell its kind and its text.
func (b *book) fill(s *grid.Source, c *grid.Cell, x cell) error {
	value := *cmp.Or(x.Value, new(""))
	switch {
	case x.Formula != nil && value == "" && (x.Type != "str" || x.Value == nil) && x.Inline == nil: // a result can be the empty text
		c.Kind, c.Text = grid.Failed, "="+*x.Formula
	case x.Formula != nil && value == "0" && b.pending: // the 0 only holds the place of the result
		c.Kind, c.Text = grid.Failed, "="+*x.Formula
	case x.Inline != nil:
		x.Inline.fill(s, c)
	case value == "":
	case x.Type == "s":
		i, err := strconv.Atoi(strings.TrimSpace(value))
		if err != nil || i < 0 || i >= len(b.strings) {
			return fmt.Errorf("the text of %s is missing", c.Name())
		}
		b.strings[i].fill(s, c)
	case x.Type == "e":
		c.Kind, c.Text = grid.Failed, value
	case x.Type == "b":
		c.Text = strings.ToUpper(strconv.FormatBool(value != "0" && value != "false"))
	case x.Type == "d":
		c.Text = strings.TrimSuffix(strings.TrimSuffix(value, "Z"), "T00:00:00")
	default:
		n, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
		if x.Type == "str" || err != nil || math.IsNaN(n) || math.IsInf(n, 0) {
			c.Text = value
		} else {
			b.number(c, n, x.Style)
		}
	}
	return nil
}

func (b *book) number(c *grid.Cell, n float64, style int) {
	f := b.format(style)
	if f.isDate && b.from04 && n >= 1 {
		n += 1462
	}
	switch {
	case f.isDate:
		c.SetDate(n, f.show(n))
	case f.isPercent:
		c.SetNumber(100*n, f.show(100*n))
	default:
		c.SetNumber(n, f.show(n))
	}
}

// escaped matches a character that XML cannot hold, as a workbook writes it.
var escaped = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`_x[0-9A-Fa-f]{4}_`) })

func (t *richText) fill(s *grid.Source, c *grid.Cell) {
	var all, kept strings.Builder
	for _, run := range t.Runs {
		if all.WriteString(run.Text); run.Font != nil && !run.Font.struck() || run.Font == nil && !c.Struck {
			kept.WriteString(run.Text)
		}
	}
	switch c.Text = t.Text + kept.String(); {
	case len(t.Runs) == 0:
	case strings.TrimSpace(c.Text) == "":
		c.Text, c.Struck = all.String(), true
	default:
		if c.Struck = false; kept.Len() < all.Len() {
			s.NotePartlyStruck(c)
		}
	}
	if strings.Contains(c.Text, "_x") {
		c.Text = escaped().ReplaceAllStringFunc(c.Text, func(code string) string {
			r, _ := strconv.ParseUint(code[2:6], 16, 16) // the pattern has checked it
			return string(rune(r))
		})
	}
}
