package editor_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const tradeSheet = "Article,Value,Draft,North\n1. Troops,0 to 9000 by 500,500,TROOPS\n2. Stockpile of fuel,0 to 800 kg by 100,300,\n3. Snapback,Automatic,x,\n,By vote,,\n,Never,,\n4. Aid,yes,x,AID\n"

func withTrade(troops, aid string) string {
	return strings.NewReplacer("TROOPS", `"`+troops+`"`, "AID", `"`+aid+`"`).Replace(tradeSheet)
}

// keptTables has sheets in Markdown, and some whose import names a flag: see wantParts. Package positions has the others.
var keptTables = [][]string{
	{",Aldria,Borvia\nEld,Ours,Theirs\n", "REFUSED", "A1: The headings do not say", "!\nA2", "!--layout to choose"},
	{"Party,Leader,Zone,Notes\nNorth,N,Wide,a\nSouth,S,Narrow,\nSource: press,,,\n", "members: [north, south]", "B, “Leader”: not read", "--column B=article", "Row 4, "},
	{"# Talks\n\n| Issue | **North** | South |\n|---|:-:|---|\n| Term | 6, 12, 24, 36 months | a \\| b |\n", "members: [north, south]", "6, 12, 24, 36 months", "a | b"},
	{"Item,Status\nBlockade,Active\n", "REFUSED", "A1: No column beside the issues", "--column B=party", "!no values"},
	{"| Issue | North | South |\n|---|---|---|\n| Aid | ✅ | ❌ |\n\n**Legend:** ✅ = For | ⚠️ = Split | ❌ = Opposed\n", ": 1 term", "Row 5, “Legend", "!Position of"},
	{"| Issue | North | South |\r\n|---|---|---|\r\n| Aid | ✅ | ❌ |\r\nKey: ✅ For | ❌ Opposed\r\n", ": 1 term", "Row 4, “Key", "!Position of"},
	{"Key: ✅ For | ⚠️ Split | ❌ Opposed\n\nIssue | North | South\n---|---|---\nAid | ✅ | ❌\n\nAs of May | Draft | Secret\n", ": 1 term", "members: [north, south]", "Row 7, "},
	{"| Issue | North | South |\n|---|---|---|\nAid | ✅ | ❌ |\n\n| Tax | ❌ | ✅ |\n", ": 2 terms"},
}

// seedTables returns the sheets with which this package and positions are tested, to make others of them.
func seedTables(t testing.TB) (all []string) {
	for _, c := range keptTables {
		all = append(all, c[0])
	}
	plainSheet := regexp.MustCompile(`(?m)^== .*\n((?:[^-\n].*\n)+)-- (?:has|gives)`)
	for _, topic := range []string{"layouts", "marks", "trades", "words"} {
		cases, err := os.ReadFile("../../../../sim/mediation/positions/testdata/sheets/" + topic + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range plainSheet.FindAllSubmatch(cases, -1) {
			all = append(all, string(m[1]))
		}
	}
	return all
}

func TestTablesAsPeopleKeepThem(t *testing.T) {
	for _, c := range keptTables {
		wantParts(t, c[0], importAll(t, "s.csv", c[0], editor.ImportOptions{}), c[1:]...)
	}
	const unclear = ",Aldria,Borvia\nEld,Ours,Theirs\nFen,Dry,Wet\n"
	for _, c := range [][3]string{{"Issue", "", "[aldria, borvia]"}, {"Party", "", "[eld, fen]"}, {"", "issues", "[aldria, borvia]"}, {"Issue", "parties", "[eld, fen]"}} {
		wantParts(t, "the cure", importAll(t, "s.csv", c[0]+unclear, editor.ImportOptions{Layout: c[1]}), c[2])
	}
	wantParts(t, "a row's role", importAll(t, "s.csv", "Party"+unclear, editor.ImportOptions{Roles: []string{"Fen=notes", "C=notes"}}), "members: [eld]", "!borvia")
	twice := editor.ImportOptions{Roles: []string{"C=party", "C=notes"}}
	if _, err := editor.ImportFile(t.Context(), "s.csv", []byte("Issue"+unclear), twice); err == nil || !strings.Contains(err.Error(), "two roles") {
		t.Errorf("two roles for one column: got the error %v", err)
	}
}

func TestTablesInTheSecondRound(t *testing.T) {
	const words = "Issue,North,South\nTroops,Leave (red line),Stay (red line)\nZone,Wide,Narrow\n"
	first, err := editor.ImportFile(t.Context(), "s.csv", []byte(words), editor.ImportOptions{Name: "s"})
	if err != nil {
		t.Fatal(err)
	}
	released := strings.NewReplacer("    working: true\n", "", "Position of", "Paper of").Replace(first.Text)
	amended := secondRound + "  - {at: 3d, amend: truce, by: isle, set: {third: c}}\n"
	working := strings.Replace(secondRound, "title: Draft A,", "title: Draft A, working: true,", 1)
	exported := export(t, secondRound, "csv", "").Content
	edited := func(sheet string, edits ...string) string { return strings.NewReplacer(edits...).Replace(sheet) }
	for _, c := range [][]string{
		{first.Text, edited(words, "Leave (red line)", "Leave"), "!{troops: leave}", "{troops: stay}"},
		{first.Text, edited(words, " (red line)", ""), "{troops: leave}", "The needs of North stay"},
		{first.Text, edited(words, ",North", ",North (by North)"), "paper-of-north:\n    title: Paper of North\n    terms", "now proposed by North"},
		{released, words, "title: Position of North", "working: true", "!paper-of-north-2"},
		{secondRound, "Issue,North,South\n1. Monitors,UN,A hint\n", "memo: {title: Memo, based_on: truce, terms: {second: a}}", "title: Position of South"},
		{secondRound, edited(exported, "only with 2: 3-4", ""), "red_lines: [{first: a}]"},
		{secondRound, edited(exported, "only with 2: 3-4", "only with 5: yes"), "red_lines: [{first: a}, {first: b, amnesty: false}]"},
		{secondRound, edited(exported, "3. Revenue,Total,,,needs?,,", "3. Revenue,Half,,,,5,"), "REFUSED", "a new value, “Half”, but is missing “Total”"},
		{secondRound, edited(exported, "3. Revenue,Total", "3. Revenue,All"), "c: All"},
		{secondRound, edited(exported, "3. Revenue,Total", "3. Income,Total"), "REFUSED", "A8: “3. Income” has a value of “3. Revenue”"},
		{secondRound, "Article,Value,Draft A (by the mediator),North\n1. Monitors,UN,,refuses\n1. Monitors,OSCE,,\n", "truce: {title: Draft A, terms: {second: b,"},
		{secondRound, secondSheet, "{first: b, second: a}", "The trades of North stay"},
		{secondRound, edited(exported, "(by South)", "(working text)"), "working: true", "propose: memo, by: isle"},
		{secondRound, edited(exported, "(by South)", "(Private draft)"), "working: true", "propose: memo, by: isle"},
		{working, edited(exported, "Draft A (by the mediator)", "Draft A (by North)"), "!working: true", "propose: truce, by: north", "proposed by North"},
		{amended, edited(exported, "50%,x", "50%,", "2/3,", "2/3,x"), "third: b", "from “50%” to “2/3”"},
		{edited(secondRound, "memo", "memo-hint", "Memo", "Memo hint"), exported, "“Memo” keeps the id memo-hint"},
		{working, edited(exported, " (by the mediator)", ""), "working: true", "No proposer is named for “Draft A”"},
	} {
		wantParts(t, c[1], importAll(t, "s.csv", c[1], editor.ImportOptions{Into: c[0]}), c[2:]...)
	}
}

// TestPressKeepsAnAssumedPosition tries a value in a copy, since the party would else consent to it.
func TestPressKeepsAnAssumedPosition(t *testing.T) {
	x, err := importCells(t, [][]string{{"Issue", "North", "South"}, {"Zone", "Wide", "Narrow"}}, "")
	if err != nil {
		t.Fatal(err)
	}
	got := ask(t, newEngine(), "edit", object{"text": x.Text, "change": object{"plan": "paper-of-north", "set": object{"zone": "narrow"}}})
	wantParts(t, "a press", fmt.Sprint(got), "zone: wide", "based_on: paper-of-north")
}

// TestSortedAndFilteredExports lets the rows of the library's sheets return in any order, and only some of them.
func TestSortedAndFilteredExports(t *testing.T) {
	t.Parallel()
	traded, err := editor.ImportFile(t.Context(), "s.csv", []byte(withTrade("max 4500; 6000 if 2 is at most 300", "only with 3: Never?")), editor.ImportOptions{Name: "s"})
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{secondRound, traded.Text}
	for _, id := range scenarios.All() {
		if !testing.Short() {
			texts = append(texts, library(t, id))
		}
	}
	for seed, text := range texts {
		exported, err := exportOf(t, text, "csv", "")
		if err != nil {
			continue // it has no values
		}
		rows := cellsOf(exported.Content)
		r, body := rand.New(rand.NewPCG(uint64(seed), 56)), rows[1:]
		for n := len(body); n > 1; n -= 1 + len(body)/8 {
			r.Shuffle(len(body), func(i, j int) { body[i], body[j] = body[j], body[i] })
			if x, err := importCells(t, rows[:1+n], text); err != nil {
				t.Errorf("%v\n%q", err, rows[:1+n])
			} else if x.Text != text {
				t.Errorf("it changes %q to %q\n%q", linesOnlyIn(text, x.Text), linesOnlyIn(x.Text, text), rows[:1+n])
			}
		}
	}
}

// readInLayout wants a scenario or a message about the sheet, and no panic.
func readInLayout(t *testing.T, src string, layout uint8) {
	for _, into := range []string{"", secondRound} {
		o := editor.ImportOptions{Name: "s", Into: into, Layout: []string{"", "values", "issues", "parties", "long"}[layout%5]}
		_, err := editor.ImportFile(t.Context(), "s.csv", []byte(src), o)
		if err != nil && into == "" && strings.Contains(err.Error(), "Cannot create a scenario") && !strings.Contains(err.Error(), "a character was lost") { // in the title
			t.Fatalf("%v\n%s", err, src)
		}
	}
}

// TestShuffledTables puts words of the kinds that tables have into any cell, and reads them in each layout.
func TestShuffledTables(t *testing.T) {
	t.Parallel()
	words := strings.Split("||||x|✓|✗|1|0|-1|yes|no|?|-|+|for|against|Neutral|refuses|needs?|UN (red line)|yes (red line?)|(red line)|Same as North|Supports South|Flexible|"+
		"only with 1: UN|UN; only with 5: yes|max 5; 9 if 4 is 3|0 to 9|Party|Issue|Value|Position|Red line|North|South|North red line|North (by North)|(by South)|Draft|Bridge|"+
		"max 5 (red line)|5 (red line)|at least 2.5|over 3?|Fallback|North fallback|North position|As of 1 May 2020|"+
		"A (assumed for North)|(working text)|Wording|Notes|No.|Threshold|Walks away below|1. Monitors|5. Amnesty|4. Zone|Memo", "|")
	tables, sheets := seedTables(t), depth.Cases(uint64(*shuffled))
	for seed := range sheets {
		r := rand.New(rand.NewPCG(seed, 56))
		src := strings.NewReplacer("Zone", "1. Monitors", "Aid", "5. Amnesty").Replace(pick(r, tables...))
		rows := cellsOf(src)
		rows = slices.DeleteFunc(rows, func(row []string) bool { return row == nil })
		rows = rows[:len(rows)-r.IntN(8)/7]
		for range 1 + r.IntN(5) {
			row := pick(r, rows...)
			row[r.IntN(len(row))] = pick(r, words...)
		}
		readInLayout(t, string(csvOf(t, rows, ',')), uint8(r.IntN(2)*r.IntN(5)))
	}
}

func FuzzLayouts(f *testing.F) {
	for i, c := range seedTables(f) {
		f.Add(c, uint8(i))
	}
	f.Fuzz(readInLayout)
}

func exportOf(t testing.TB, text, format, reader string) (*editor.Exported, error) {
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		return nil, err
	}
	return editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: format, Reader: reader})
}

func cellsOf(sheet string) [][]string {
	table, _ := positions.Split(strings.TrimPrefix(sheet, "\ufeff"))
	return table.Rows()
}

func importCells(t testing.TB, rows [][]string, into string) (*editor.Imported, error) {
	var sheet bytes.Buffer
	if err := csv.NewWriter(&sheet).WriteAll(rows); err != nil {
		t.Fatal(err)
	}
	return editor.ImportFile(t.Context(), "s.csv", sheet.Bytes(), editor.ImportOptions{Name: "s", Into: into})
}
