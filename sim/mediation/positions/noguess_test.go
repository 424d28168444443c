package positions_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// TestCellsNeverDecideTheLayout fills sheets with random cells. The headings alone say what the layout is, or that it is asked for.
func TestCellsNeverDecideTheLayout(t *testing.T) {
	t.Parallel()
	heads := [][2]string{
		{"Term,Value,Draft,North", "values"}, {"Article,Option,State,Rebels", "values"}, {"Issue,Aldria,Borvia", "issues"},
		{"Topic,Level,Draft,Kenya", "issues"}, {"Party,Kenya,Chad", "parties"}, {"Country,Term,Area", "parties"},
		{"Party,Issue,Position", "long"}, {"Issue,Party,Position", "long"}, {"Party,Issue,Red line", "long"},
		{",Kenya,Chad", ""}, {"Wer,Was,Wie", ""}, {"Dispute,Ceasefire,Border", ""}, {"Party,Issue,May,June", ""}, {"Punkt,Lösung,Entwurf,Nord", ""},
	}
	kinds := [][]string{{"Kenya", "Chad", "EU", "North"}, {"Ceasefire", "Border", "Troops"}, {"x", "", "refuses"}, {"yes", "no"}, {"1", "20", "0 to 9"}}
	for seed := range depth.Cases(uint64(600)) {
		r := rand.New(rand.NewPCG(seed, 68))
		head := pick(r, heads...)
		rows := make([][]string, 1+r.IntN(5))
		for j := range strings.Count(head[0], ",") + 1 {
			kind := pick(r, kinds...)
			for i := range rows {
				cell := pick(r, kind...)
				if j == 0 && cell == "" { // else the row could be a second one of headings
					cell = "Eld"
				}
				rows[i] = append(rows[i], cell)
			}
		}
		src := pick(r, "", "Talks\n", "Talks\nAs of 3 May 2020\n\n") + pick(r, strings.ToUpper, strings.ToLower, strings.Clone)(head[0])
		for _, row := range rows {
			src += "\n" + strings.Join(row, ",")
		}
		sheet, err := sheetOf(src)
		asks := strings.Contains(fmt.Sprint(err), "s.csv --layout ") && strings.Contains(fmt.Sprint(err), " --column ")
		if string(sheet.Layout) != head[1] || asks != (head[1] == "") {
			t.Fatalf("seed %d: got the layout %q and the error %v, want %q\n%s", seed, sheet.Layout, err, head[1], src)
		}
	}
}

// TestNobodyIsTakenForRenamed replaces or adds a party, often with the cells or nearly the name of a missing one.
func TestNobodyIsTakenForRenamed(t *testing.T) {
	t.Parallel()
	for seed := range depth.Cases(uint64(200)) {
		r := rand.New(rand.NewPCG(seed, 69))
		cells := map[string]string{}
		sheetWith := func(parties []string) string {
			rows := [2]string{"Term,Value,Draft", "Zone,Wide,x"}
			for _, name := range parties {
				if cells[name] == "" {
					cells[name] = pick(r, "refuses", "needs")
				}
				rows[0], rows[1] = rows[0]+","+name, rows[1]+","+cells[name]
			}
			return rows[0] + "\n" + rows[1] + "\n,Narrow\n"
		}
		known, added := []string{"North", "South", "Isle"}, pick(r, "East", "The North", "North Aldria", "Íslé")
		now := slices.DeleteFunc(slices.Clone(known), func(string) bool { return r.IntN(3) == 0 })
		lacksOne := len(now) < len(known)
		c := sheetCase{first: sheetWith(known), sheet: sheetWith(slices.Insert(now, r.IntN(len(now)+1), added))}
		got, _ := c.run(t)
		if strings.HasPrefix(got, "ASKS ") != lacksOne {
			t.Fatalf("seed %d: got\n%s\nfor\n%s", seed, got, c.sheet)
		}
		c.flags = [][2]string{{"--same", "=" + added}}
		if got, _ := c.run(t); !strings.Contains(got, "members: [") || strings.Contains(got, "\nnorth: name: "+added) {
			t.Fatalf("seed %d: as a new party, it gives\n%s\nfor\n%s", seed, got, c.sheet)
		}
	}
}

// TestAnIDHidesNoDeletedWord deletes random words from a title, which can be too long for its id.
func TestAnIDHidesNoDeletedWord(t *testing.T) {
	t.Parallel()
	all := strings.Fields("North would take 17 offer 10 km if pressed, demilitarisation переговоры corridor")
	for seed := range depth.Cases(uint64(2000)) {
		r := rand.New(rand.NewPCG(seed, 70))
		var title, kept, deleted []string
		for i, at := range r.Perm(len(all))[:1+r.IntN(len(all))] {
			if title = append(title, all[at]); r.IntN(3) == 0 && (i > 0 || r.IntN(2) == 0) {
				deleted = append(deleted, strings.ToLower(strings.Trim(all[at], ",")))
			} else {
				kept = append(kept, all[at])
			}
		}
		ids := positions.IDs{}
		id := ids.New(strings.Join(title, " "), "value")
		leaks := slices.ContainsFunc(strings.Split(id, "-"), func(word string) bool { return slices.Contains(deleted, word) })
		if kept != nil && ids.KeepsDeletedWords(id, strings.Join(kept, " ")) != leaks {
			t.Fatalf("seed %d: the id %s of %q, now %q, must be refused: %v", seed, id, title, kept, leaks)
		}
	}
}

// TestANeighbourNeverDecidesARole puts random columns beside one whose heading does not say whether it is a party or a plan.
func TestANeighbourNeverDecidesARole(t *testing.T) {
	t.Parallel()
	columns := map[[2]string]string{{"x", ""}: "draft", {"refuses", ""}: "party", {"20", "5"}: "party", {"1", "0"}: "asks", {"", "1"}: "asks"}
	for seed := range depth.Cases(uint64(200)) {
		r := rand.New(rand.NewPCG(seed, 71))
		next := pick(r, [2]string{"needs", ""}, [2]string{"", ""}, [2]string{"3", "0"}, [2]string{"", "x"})
		for cells, want := range columns {
			src := fmt.Sprintf("Term,Value,Geneva,Aldria,North\nAid,Now,%s,%s,\n,Later,%s,%s,\n", cells[0], next[0], cells[1], next[1])
			sheet, err := sheetOf(src)
			got := "asks"
			if err == nil {
				got = string(sheet.Columns[2].Role)
			} else if !strings.Contains(err.Error(), "--column C=draft") {
				got = err.Error()
			}
			if got != want {
				t.Fatalf("seed %d: got %s, want %s\n%s", seed, got, want, src)
			}
		}
	}
}

func TestAnIDHidesNoWordOfARewordedTitle(t *testing.T) {
	for _, c := range []struct {
		id, title string
		leaks     bool
	}{
		{"10-km-bluff", "Ten kilometres", true}, {"10-km-but-north-would-take-17", "A zone of 10 km", true},
		{"north-korea", "DPRK", false}, {"thirty-day-truce", "30-day truce", false},
	} {
		if got := (positions.IDs{}).KeepsDeletedWords(c.id, c.title); got != c.leaks {
			t.Errorf("%s for %q: got %v", c.id, c.title, got)
		}
	}
}
