package positions_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// sheetCase is a small sheet, with all that it gives. testdata/sheets/README.md describes the files.
type sheetCase struct {
	title        string
	flags        [][2]string
	first, sheet string   // first is the round before, or ""
	has          []string // parts of the scenario and its notes; one that begins with ! must be missing
	input        string   // as the file has it
}

func casesIn(t testing.TB, name string) (all []sheetCase) {
	for _, text := range strings.Split("\n"+file(t, name), "\n== ")[1:] {
		var c sheetCase
		c.input, _, _ = strings.Cut(text, "\n-- gives\n")
		lines := strings.Split(strings.TrimSuffix(c.input, "\n"), "\n")
		c.title = lines[0]
		for _, line := range lines[1:] {
			switch name, value, _ := strings.Cut(line, " "); {
			case line == "-- next round":
				c.first, c.sheet = c.sheet, ""
			case strings.HasPrefix(line, "-- has "):
				c.has = strings.Split(strings.ReplaceAll(line, `\n`, "\n")[len("-- has "):], " && ")
			case c.sheet == "" && strings.HasPrefix(line, "--"):
				c.flags = append(c.flags, [2]string{name, value})
			default:
				c.sheet += line + "\n"
			}
		}
		all = append(all, c)
	}
	return all
}

func (c sheetCase) values(flag string) (all []string) {
	for _, f := range c.flags {
		if f[0] == flag {
			all = append(all, f[1])
		}
	}
	return all
}

func (c sheetCase) value(flag string) string { return strings.Join(c.values(flag), "") }
func (c sheetCase) is(flag string) bool      { return c.values(flag) != nil }

func TestSheets(t *testing.T) {
	t.Parallel()
	names, err := filepath.Glob("testdata/sheets/*.txt")
	if err != nil || names == nil {
		t.Fatal("no cases: ", err)
	}
	for _, name := range names {
		if testing.Short() && filepath.Base(name) == "odd.txt" {
			continue
		}
		var rewritten []string
		for _, c := range casesIn(t, "sheets/"+filepath.Base(name)) {
			whole, short := c.run(t)
			for _, part := range c.has {
				if part, not := strings.CutPrefix(part, "!"); strings.Contains(whole, part) == not {
					t.Errorf("%s: %s\nhas %q: %v, in\n%s", name, c.input, part, not, whole)
				}
			}
			rewritten = append(rewritten, "== "+strings.TrimSuffix(c.input, "\n")+"\n-- gives\n"+short)
		}
		golden.Check(t, name, strings.Join(rewritten, "\n"))
	}
}

// run returns all that a case gives, and the same in short.
func (c sheetCase) run(t testing.TB) (whole, short string) {
	if c.is("--export") {
		short = exported(scenarioOf(t, c.sheet), strings.Fields(c.value("--export")))
		return short, short
	}
	o := positions.Options{Roles: c.values("--column"), Layout: positions.Layout(c.value("--layout")), Command: "parley import s.csv"}
	if c.is("--page") {
		o.Command = ""
	}
	var old *model.Scenario
	if c.is("--into") {
		old = scenarioOf(t, file(t, c.value("--into")))
	} else if c.first != "" {
		old = scenarioOf(t, c.first)
	}
	if old != nil {
		o.Into = positions.Whole(old)
	}
	sheet, err := positions.Read(c.grid(t), o)
	var text string
	var more []string
	switch {
	case err != nil:
		text = "REFUSED\n" + err.Error() + "\n"
		short = text
	case old != nil:
		text = bound(sheet, old, o.Into, c.values("--same"))
		short = text
	default:
		text, more = sheet.Scenario("positions")
		c.checkScenario(t, text)
		short = folded(text)
	}
	whole = withIDs(text)
	for _, column := range sheet.Columns {
		whole += column.String() + "\n"
	}
	notes := slices.Concat(sheet.Notes, more)
	return whole + strings.Join(notes, "\n"), short + columnsOf(sheet) + notesOf(notes)
}

func (c sheetCase) checkScenario(t testing.TB, text string) {
	if testing.Short() { // parsing takes longer than all else
		return
	}
	if _, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text))); err != nil {
		t.Errorf("%s\n%v\n%s", c.input, err, text)
	}
}

// scenarioOf takes a sheet, or a scenario in which North and South must accept unless it says otherwise.
func scenarioOf(t testing.TB, text string) *model.Scenario {
	if !strings.HasPrefix(text, "capitals:") {
		sheet, err := sheetOf(text)
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		text, _ = sheet.Scenario("positions")
	} else {
		text = "scenario: s\n" + text
	}
	if !strings.Contains(text, "\nprocedures:") {
		text += "procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}\n"
	}
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return s
}

func (c sheetCase) grid(t testing.TB) *grid.Grid {
	table, _ := positions.Split(c.sheet)
	g, err := table.Grid()
	if c.is("--workbook") {
		g, err = workbookOf(table.Rows()).Grid()
	}
	if err != nil {
		t.Fatal(err)
	}
	g.Pasted = c.is("--pasted")
	return g
}

// workbookOf makes the cells that only a workbook has: see testdata/sheets/README.md.
func workbookOf(rows [][]string) *grid.Source {
	s := &grid.Source{}
	is := func(i, j int, sign string) bool { return i < len(rows) && j < len(rows[i]) && rows[i][j] == sign }
	for i, row := range rows {
		for j, text := range row {
			if text == "" || text == "<" || text == "^" {
				continue
			}
			c := grid.Cell{Row: i, Column: j}
			c.Text, c.Struck = strings.CutPrefix(text, "~~")
			if shown, stored, isNumber := strings.Cut(c.Text, "@"); isNumber {
				c.Kind, c.Text = grid.Number, shown
				c.Stored, _ = strconv.ParseFloat(stored, 64)
			} else if strings.HasPrefix(text, "=") || strings.HasPrefix(text, "#") {
				c.Kind = grid.Failed
			}
			merged := grid.Range{Top: i, Left: j, Bottom: i, Right: j}
			for is(i, merged.Right+1, "<") {
				merged.Right++
			}
			for is(merged.Bottom+1, j, "^") {
				merged.Bottom++
			}
			s.Cells, s.Merged = append(s.Cells, c), append(s.Merged, merged)
		}
	}
	return s
}

// bound says what a sheet has once it is bound to a scenario. It leaves out the lines that have not changed.
func bound(sheet *positions.Sheet, s *model.Scenario, old *positions.Sheet, answers []string) (text string) {
	taken := positions.IDs{}
	for _, c := range s.Charter.Capitals {
		taken[c.ID] = true
	}
	for _, x := range s.Charter.Terms {
		taken[x.ID] = true
	}
	for _, p := range s.Plans {
		taken[p.ID] = true
	}
	questions, err := sheet.Bind(old, taken, answers)
	if err != nil {
		return "REFUSED\n" + err.Error() + "\n"
	}
	for _, q := range questions {
		text += fmt.Sprintf("ASKS %s=%s: %s\n", q.Old, q.New, q.Text)
	}
	if questions != nil {
		return text
	}
	before, _ := old.Scenario("positions")
	after, _ := sheet.Scenario("positions")
	for line := range strings.Lines(folded(after)) {
		if !strings.Contains("\n"+folded(before), "\n"+line) && !strings.HasPrefix(line, "mediator") && !strings.HasPrefix(line, "unread") {
			text += line
		}
	}
	for _, d := range sheet.Drafts {
		if was := old.Draft(d.ID); was != nil {
			if tabled, untabled := d.Changes(was); tabled || untabled {
				text += fmt.Sprintf("%s is tabled: %v, taken off the table: %v\n", d.ID, tabled, untabled)
			}
		}
	}
	for _, u := range sheet.UnreadAfter(s.Unread) {
		text += map[bool]string{true: "unread, kept ", false: "unread "}[slices.Contains(sheet.UnreadBeyond(s.Unread), u)] + positions.WriteUnread(u) + "\n"
	}
	return text
}

// exported returns the rows of a scenario's sheet, and the article in whose cells each trade stands.
func exported(s *model.Scenario, only []string) (text string) {
	if len(only) == 0 {
		only = nil
	}
	sheet := positions.Of(s, only)
	for _, row := range sheet.Cells() {
		text += strings.TrimRight(strings.Join(row, " | "), " ") + "\n"
	}
	for _, p := range s.Parties {
		for i := 0; p.Policy != nil && i < len(p.Policy.RedLines); i++ {
			if home := sheet.TradeIn(p.Policy.RedLines[i]); home != "" {
				text += fmt.Sprintf("red line %d of %s is a trade in %s\n", i+1, p.Capital, home)
			}
		}
	}
	return text
}
