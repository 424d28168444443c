package editor_test

import (
	"bytes"
	"encoding/csv"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// plantedCell is a cell of a random sheet, and what it means.
type plantedCell struct {
	text    string // in a CSV file
	stored  any    // in a workbook, if it is no text
	format  string
	struck  bool
	formula bool
	wrong   bool                       // it must be refused
	means   func(*model.Scenario) bool // whether a scenario has it; nil: a note must name it
}

type plantedSheet struct {
	*rand.Rand
	workbook bool
	cells    map[[2]int]*plantedCell // by column and row, from 1
	merged   [][2][2]int
	hidden   []int
	row      int
	blanks   []func(*model.Scenario) bool // what the empty cells mean

	title, value, number, priority, wording, notes int // columns; 0: there is none
	drafts, parties                                []int
	values                                         map[string]int // how many each article has
}

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

func (p *plantedSheet) sometimes(n int) bool { return p.IntN(n) == 0 }

func (p *plantedSheet) put(column int, text string, means func(*model.Scenario) bool) *plantedCell {
	c := &plantedCell{text: text, means: means}
	if column > 0 {
		p.cells[[2]int{column, p.row}] = c
	}
	return c
}

func plantSheet(seed uint64) *plantedSheet {
	p := &plantedSheet{Rand: rand.New(rand.NewPCG(seed, 44)), workbook: seed%2 == 0, cells: map[[2]int]*plantedCell{}, values: map[string]int{}}
	column, always := p.IntN(2), func(*model.Scenario) bool { return true }
	next := func(oneIn int, heading string, means func(*model.Scenario) bool) int {
		if !p.sometimes(oneIn) {
			return 0
		}
		column += pick(p.Rand, 1, 1, 1, 1, 1, 2)
		p.put(column, heading, means)
		return column
	}
	if p.row = 1 + p.IntN(2); p.sometimes(3) {
		p.put(1, "Our talks", func(s *model.Scenario) bool { return s.Title == "Our talks" })
		if p.row++; p.sometimes(2) {
			p.put(1, "Working paper, not for circulation", nil)
		}
		p.row++
	}
	p.number = next(4, pick(p.Rand, "No", "No.", "#", "N°"), nil)
	p.title, p.value = next(1, pick(p.Rand, "Article", "ISSUE"), always), next(1, pick(p.Rand, "Value", "Option"), always)
	for i := range 1 + p.IntN(2) {
		p.drafts = append(p.drafts, next(1, fmt.Sprint("Draft ", i), func(s *model.Scenario) bool { return s.Plan(fmt.Sprint("draft-", i)) != nil }))
	}
	for i := range 1 + p.IntN(3) {
		p.parties = append(p.parties, next(1, fmt.Sprint("Land ", i), func(s *model.Scenario) bool { return s.Charter.Capital(fmt.Sprint("land-", i)) != nil }))
	}
	p.priority, p.wording = next(4, pick(p.Rand, "Priority", "Total", "BATNA", "Weight (1-5)"), nil), next(4, "Wording", always)
	p.notes = next(3, pick(p.Rand, "Notes", "Source", "Notes (North)", "Confidence"), nil)
	for i := range 1 + p.IntN(4) {
		if p.sometimes(5) {
			p.row++
			if c := pick(p.Rand, max(p.number, 1), p.title); c == p.number || c == p.title {
				if p.put(c, fmt.Sprint("Part ", i), nil); p.workbook && p.sometimes(2) {
					p.merged = append(p.merged, [2][2]int{{c, p.row}, {column, p.row}})
				}
			}
		}
		p.article(i)
	}
	p.lastRows()
	return p
}

func (p *plantedSheet) article(n int) {
	id := "topic-" + string(rune('a'+n))
	var labels []plantedCell
	switch p.IntN(6) {
	case 0:
		labels = []plantedCell{{text: "yes"}, {text: "No"}}
	case 1:
		labels = []plantedCell{{text: "0 to 9999 km"}, {text: "10000–19999 km"}}
	case 2:
		format := pick(p.Rand, "dd.mm.yyyy", "mm-dd-yy", "d/m")
		labels = []plantedCell{{text: "2025-03-01", stored: time.Date(2025, 3, 1, 0, 0, 0, 0, time.UTC), format: format}, {text: "2025-04-02", stored: time.Date(2025, 4, 2, 0, 0, 0, 0, time.UTC), format: format}}
	case 3:
		labels = []plantedCell{{text: "33.5%", stored: 0.335, format: "0%"}, {text: "50%", stored: 0.5, format: "0%"}}
	default:
		labels = []plantedCell{{text: "The UN, armed"}, {text: `"Neutral" states`}, {text: "=1+1"}}[:2+p.IntN(2)]
	}
	isRange, first := strings.HasSuffix(labels[0].text, "km"), 0
	picks, bounded := []int{p.IntN(len(labels)), p.IntN(len(labels))}, map[int]bool{}
	p.values[id] = len(labels)
	for i, label := range labels {
		if p.row += pick(p.Rand, 1, 1, 1, 1, 1, 2); i == 0 {
			title := fmt.Sprintf("%d. Topic %c", n+1, 'A'+n)
			first = p.row
			p.put(p.title, title, func(s *model.Scenario) bool {
				return s.Charter.Term(id) != nil && s.Charter.Term(id).Title == title
			})
			p.put(p.number, fmt.Sprint(n+1), nil)
		}
		value := func(s *model.Scenario) terms.Setting {
			switch t := s.Charter.Term(id); {
			case isRange:
				return terms.Setting{Term: id, Value: terms.Quantity(terms.Int(int64(10000*i + 500)))}
			case t.Kind == terms.KindFlag:
				return terms.Setting{Term: id, Value: terms.Flag(i == 0)}
			default:
				return terms.Setting{Term: id, Value: terms.Choice(t.Options[i])}
			}
		}
		label.means = func(s *model.Scenario) bool {
			t := s.Charter.Term(id)
			return t.Kind == terms.KindFlag || isRange && t.Max == terms.Int(19999) && t.Unit == "km" || t.Label(value(s).Value) == label.text
		}
		p.cells[[2]int{p.value, p.row}] = &label
		for k, column := range p.drafts {
			has := func(s *model.Scenario) bool {
				return slices.ContainsFunc(s.Plan(fmt.Sprint("draft-", k)).Draft.Terms, func(x terms.Setting) bool { return x.Term == id && x.Value.Equal(value(s).Value) })
			}
			if picks[k] == i && isRange {
				c := p.put(column, fmt.Sprint(10000*i+500), has)
				c.stored, c.format = 10000*i+500, pick(p.Rand, "", "#,##0", `0 "km"`)
			} else if picks[k] == i {
				c := p.put(column, pick(p.Rand, "x", "X", "✓", "TRUE", "1"), has)
				c.stored = map[string]any{"TRUE": true, "1": 1}[c.text]
			}
		}
		for k := range p.parties {
			p.position(k, value, isRange, bounded)
		}
		if wording := fmt.Sprint("It shall be as in row ", p.row, "."); p.sometimes(2) {
			p.put(p.wording, wording, func(s *model.Scenario) bool { return s.WordingOf(value(s), "") == wording })
		}
		if p.sometimes(2) {
			p.put(p.priority, fmt.Sprint(p.IntN(5)), nil)
			p.put(p.notes, pick(p.Rand, `"Never again" (the minister)`, `"said in May`, "high", "two\nlines; 1,000,000"), nil)
		}
		if p.workbook && p.sometimes(12) {
			p.hidden = append(p.hidden, p.row)
		}
	}
	if p.workbook && p.sometimes(2) {
		p.merged = append(p.merged, [2][2]int{{p.title, first}, {p.title, p.row}})
	}
	if p.workbook && p.sometimes(8) {
		p.row++
		p.put(p.value, "Old idea", nil).struck = true
		p.put(p.parties[0], "needs", nil)
	}
}

// position fills the cell of a party, unless a merged cell lies over it.
func (p *plantedSheet) position(k int, value func(*model.Scenario) terms.Setting, isRange bool, bounded map[int]bool) {
	if len(p.merged) > 0 && p.merged[len(p.merged)-1][1] == [2]int{p.parties[k], p.row} {
		return
	}
	party := func(s *model.Scenario, k int) *model.Party { return &s.Parties[k+1] }
	lists := func(all [][]terms.Test, x terms.Setting) bool {
		return slices.ContainsFunc(all, func(tests []terms.Test) bool {
			return !slices.ContainsFunc(tests, func(t terms.Test) bool { return !t.Holds([]terms.Setting{x}) })
		})
	}
	refuses := func(s *model.Scenario) bool { return lists(party(s, k).Policy.RedLines, value(s)) }
	points := func(s *model.Scenario) (sum terms.Number) {
		for _, score := range party(s, k).Scores {
			if score.Test.Holds([]terms.Setting{value(s)}) {
				sum += score.Points
			}
		}
		return sum
	}
	nothing := func(s *model.Scenario) bool {
		own := party(s, k).Policy
		return (bounded[k] || !refuses(s)) && !lists(own.Needs, value(s)) && !own.AcceptsValue(value(s)) && points(s) == 0
	}
	switch column := p.parties[k]; p.IntN(14) {
	case 0, 1:
		c := p.put(column, pick(p.Rand, "refuses", "Red line", "rejects", "VETO"), func(s *model.Scenario) bool {
			return refuses(s) && !lists(party(s, k).Policy.Unsure.RedLines, value(s))
		})
		if p.workbook && k+1 < len(p.parties) && p.sometimes(2) {
			p.merged = append(p.merged, [2][2]int{{column, p.row}, {p.parties[k+1], p.row}})
			p.blanks = append(p.blanks, func(s *model.Scenario) bool { return lists(party(s, k+1).Policy.RedLines, value(s)) })
		} else if p.workbook && p.sometimes(4) {
			c.struck, c.means, p.blanks = true, nil, append(p.blanks, nothing)
		}
	case 2:
		p.put(column, pick(p.Rand, "refuses?", "red line (?)"), func(s *model.Scenario) bool {
			return lists(party(s, k).Policy.Unsure.RedLines, value(s)) || bounded[k] && refuses(s)
		})
	case 3:
		p.put(column, pick(p.Rand, "needs", "must have", "needs?"), func(s *model.Scenario) bool { return lists(party(s, k).Policy.Needs, value(s)) })
	case 4:
		p.put(column, pick(p.Rand, "accepts", "ok", "prefers", "could accept"), func(s *model.Scenario) bool { return party(s, k).Policy.AcceptsValue(value(s)) })
	case 5:
		p.put(column, pick(p.Rand, "?", "n/a", "TBD"), nil)
		p.blanks = append(p.blanks, nothing)
	case 6, 7:
		n := pick(p.Rand, 19.6, -3, 25)
		c := p.put(column, fmt.Sprint(n), func(s *model.Scenario) bool { return points(s).String() == fmt.Sprint(n) })
		if c.stored, c.format = n, pick(p.Rand, "", "0", "#,##0_);(#,##0)", `"$"0.00`); isRange {
			c.text, c.stored = c.text+" points", nil
		}
	case 8:
		if isRange {
			bounded[k] = true
			p.put(column, pick(p.Rand, "max 15k", "≤ 15,000", "refuses more than 15000"), func(s *model.Scenario) bool {
				at := func(n int64) bool {
					return lists(party(s, k).Policy.RedLines, terms.Setting{Term: value(s).Term, Value: terms.Quantity(terms.Int(n))})
				}
				return at(15001) && at(19999) && at(15000) == at(10000)
			})
		}
	case 9:
		if p.sometimes(12) {
			c := p.put(column, pick(p.Rand, "never", "2 + 2", "x marks it"), nil)
			c.wrong, c.formula = true, p.workbook && c.text == "2 + 2"
		}
	default:
		p.blanks = append(p.blanks, nothing)
	}
}

func (p *plantedSheet) lastRows() {
	if p.sometimes(4) {
		p.row++
		p.put(pick(p.Rand, p.title, p.value), pick(p.Rand, "Total", "Sum"), nil)
		p.put(p.parties[0], "45", nil)
	}
	if p.sometimes(4) {
		p.row++
		p.put(pick(p.Rand, p.title, p.value), "BATNA", nil)
		p.put(p.parties[0], "go on fighting", nil)
	}
	if p.sometimes(3) {
		p.row += 1 + p.IntN(2)
		p.put(pick(p.Rand, p.title, p.value), pick(p.Rand, "Source: press reports", "* our estimate"), nil)
	}
}

func cellName(at [2]int) string {
	name, _ := excelize.CoordinatesToCellName(at[0], at[1])
	return name
}

func (p *plantedSheet) file(t *testing.T) (name string, src []byte) {
	if !p.workbook {
		rows := make([][]string, p.row)
		for i := range rows {
			rows[i] = make([]string, 30)
		}
		for at, c := range p.cells {
			rows[at[1]-1][at[0]-1] = c.text
		}
		var b bytes.Buffer
		w := csv.NewWriter(&b)
		if w.Comma = pick(p.Rand, ',', ';', '\t'); w.Comma == '\t' && p.sometimes(2) { // as a paste, which quotes only line breaks
			for _, row := range rows {
				b.WriteString(strings.ReplaceAll(strings.Join(row, "\t"), "\n", " ") + "\n")
			}
		} else if err := w.WriteAll(rows); err != nil {
			t.Fatal(err)
		}
		return "s.csv", b.Bytes()
	}
	const sheet = "Sheet1"
	book, err := excelize.NewFile(), error(nil)
	for at, c := range p.cells {
		style := &excelize.Style{Font: &excelize.Font{Strike: c.struck}}
		switch {
		case c.formula:
			err = errors.Join(err, book.SetCellFormula(sheet, cellName(at), c.text))
		case c.stored != nil:
			if err = errors.Join(err, book.SetCellValue(sheet, cellName(at), c.stored)); c.format != "" {
				style.CustomNumFmt = &c.format
			}
		default:
			err = errors.Join(err, book.SetCellStr(sheet, cellName(at), c.text))
		}
		if c.struck || style.CustomNumFmt != nil {
			id, wrong := book.NewStyle(style)
			err = errors.Join(err, wrong, book.SetCellStyle(sheet, cellName(at), cellName(at), id))
		}
	}
	for _, m := range p.merged {
		err = errors.Join(err, book.MergeCell(sheet, cellName(m[0]), cellName(m[1])))
	}
	for _, row := range p.hidden {
		err = errors.Join(err, book.SetRowVisible(sheet, row, false))
	}
	b, wrong := book.WriteToBuffer()
	if err = errors.Join(err, wrong, book.Close()); err != nil {
		t.Fatal(err)
	}
	return "s.xlsx", b.Bytes()
}

// TestNoCellIsLost writes random sheets with odd rows, columns, formats and merges. Each cell must be
// in the scenario, in a note that names it, or in a mistake that names it; and the scenario must have
// nothing else.
func TestNoCellIsLost(t *testing.T) {
	t.Parallel()
	sheets, refused := max(150, depth.Cases(uint64(1000))), uint64(0)
	for seed := range sheets {
		p := plantSheet(seed)
		name, src := p.file(t)
		x, err := editor.ImportFile(t.Context(), name, src, editor.ImportOptions{Name: "s"})
		if err != nil {
			refused++
			if !p.blames(err.Error()) {
				t.Fatalf("seed %d: the first mistake is about no wrong cell: %v", seed, err)
			}
			continue
		}
		s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(x.Text)))
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if lost := p.lost(s, x); lost != "" {
			t.Fatalf("seed %d: %s\n%s\n%s\n%s", seed, lost, strings.Join(x.Columns, "\n"), strings.Join(x.Notes, "\n"), x.Text)
		}
		if seed%5 == 0 {
			if again, err := editor.ImportFile(t.Context(), name, src, editor.ImportOptions{Into: x.Text}); err != nil || again.Text != x.Text {
				t.Fatalf("seed %d: the sheet changes its own scenario: %v %+v\n%s", seed, err, again, x.Text)
			}
		}
	}
	if refused == 0 || refused > sheets/5 {
		t.Errorf("%d of %d sheets were refused", refused, sheets)
	}
}

func (p *plantedSheet) blames(mistakes string) bool {
	for at, c := range p.cells {
		if c.wrong && strings.HasPrefix(mistakes, cellName(at)+": ") {
			return true
		}
	}
	return false
}

// lost says what a scenario and its notes make wrongly of the sheet, or returns "".
func (p *plantedSheet) lost(s *model.Scenario, x *editor.Imported) string {
	if len(s.Parties) != 1+len(p.parties) || len(s.Plans) != len(p.drafts) || len(s.Charter.Terms) != len(p.values) {
		return "it has other parties, drafts or articles"
	}
	for _, t := range s.Charter.Terms {
		if t.Kind == terms.KindChoice && len(t.Options) != p.values[t.ID] {
			return t.ID + " has other values"
		}
	}
	notes := strings.Join(slices.Concat(x.Columns, x.Notes), "\n")
	for at, c := range p.cells {
		name := cellName(at)
		if c.means != nil && !c.means(s) {
			return fmt.Sprintf("%s, %q, is not in the scenario", name, c.text)
		}
		names := fmt.Sprintf(`(?m)\b%s\b|^Row %d, |^%s, .*not read`, name, at[1], strings.TrimRight(name, "0123456789"))
		if c.means == nil && (c.wrong || !regexp.MustCompile(names).MatchString(notes)) {
			return fmt.Sprintf("no note or mistake names %s, %q", name, c.text)
		}
	}
	for _, row := range p.hidden {
		if !regexp.MustCompile(fmt.Sprintf(`Rows? .*\b%d\b.* hidden`, row)).MatchString(notes) {
			return fmt.Sprintf("no note names the hidden row %d", row)
		}
	}
	if slices.ContainsFunc(p.blanks, func(holds func(*model.Scenario) bool) bool { return !holds(s) }) {
		return "an empty cell, or one under a merged cell, is wrong"
	}
	return ""
}

// TestShuffledCells puts words of the kinds that sheets have into any cell. The result must be a
// scenario, or a message about the sheet. A sheet that has gone into a scenario then changes nothing more.
func TestShuffledCells(t *testing.T) {
	t.Parallel()
	words := strings.Split("|||x|x|1|0|TRUE|false|yes|no|?|-|5|25|2.5|1,500|-3|refuses|refuses?|needs|needs?|needs 5|accepts|ok 3|max 10|min 2.55|needs ≥ 5|accepts up to 9|0 to 9|0 to 30 km|"+
		"10 to 30 km by 5|31 to 40 km by 0.1|5 km|10+|30 days|UN|AU|Total|BATNA|Walks away below|Source: a|Part 2|Article|Value|Issue|Wording|Notes|Priority|North|Isle|Draft A|B (by North)|Bridge|4. Zone|1. Monitors|{value}|2025-03-01|null", "|")
	sheets := depth.Cases(uint64(*shuffled))
	for seed := range sheets {
		r := rand.New(rand.NewPCG(seed, 44))
		rows := cellsOf(secondSheet)
		rows = slices.DeleteFunc(rows, func([]string) bool { return r.IntN(14) == 0 })
		for range 1 + r.IntN(4) {
			rows[r.IntN(len(rows))][r.IntN(7)] = pick(r, words...)
		}
		for _, into := range []string{"", secondRound} {
			x, err := importCells(t, rows, into)
			if err != nil && regexp.MustCompile(`Cannot create a scenario|would cause an error|how it is formatted`).MatchString(err.Error()) &&
				!strings.Contains(err.Error(), "must be one of") { // an article got another kind, and the sheet lacks a draft that has it
				t.Errorf("seed %d: %v\n%q", seed, err, rows)
			} else if err == nil && into != "" && x.Text != into && strings.Contains(x.Text, "2.5") { // without that number, the zone needs no finer step
				if y, err := importCells(t, rows, x.Text); err != nil {
					t.Errorf("seed %d: the second time: %v\n%q", seed, err, rows)
				} else if y.Text != x.Text {
					t.Errorf("seed %d: the second time, it changes %q to %q\n%q", seed, linesOnlyIn(x.Text, y.Text), linesOnlyIn(y.Text, x.Text), rows)
				}
			}
		}
	}
}

var shuffled = flag.Int("shuffled", 1000, "how many sheets TestShuffledCells and TestShuffledTables read")
