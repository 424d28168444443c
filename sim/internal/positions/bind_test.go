package positions_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/internal/positions"
)

// returned binds a sheet to the scenario of another, and lists what it then holds.
func returned(t *testing.T, first, second string, answers ...string) string {
	t.Helper()
	s := read(t, first)
	old := positions.Whole(s)
	table, _ := positions.Split(second)
	g, err := table.Grid()
	if err != nil {
		t.Fatal(err)
	}
	sheet, err := positions.Read(g, positions.Options{Into: old})
	if err != nil {
		return err.Error()
	}
	if questions, err := sheet.Bind(old, positions.IDs{}, answers); err != nil || questions != nil {
		return fmt.Sprint(err, questions)
	}
	var all []string
	for _, p := range sheet.Parties {
		for _, a := range sheet.Articles {
			for _, list := range positions.Lists {
				for _, item := range append(a.Items(list, p.Cells[a]), a.Trades(list, p.Cells[a])...) {
					all = append(all, p.ID+" "+list.Key+map[bool]string{true: "?"}[list.Unsure]+" "+item)
				}
			}
		}
	}
	for _, u := range sheet.UnreadAfter(s.Unread) {
		all = append(all, u.Party+" says "+u.Words)
	}
	return strings.Join(all, "; ")
}

func TestWhatReturns(t *testing.T) {
	const (
		values  = "Article,Value,North,South\n1. Zone,Wide,refuses?,accepts\n1. Zone,Narrow,,only with 2: Now\n2. Aid,Now,needs,\n2. Aid,Later,,\n"
		columns = "Issue,North,North fallback,North red line,South\n"
		words   = columns + "Gas,40,45,max 50,min 60 (red line)\nAid,Now,,No delay,Later (red line)\n"
	)
	for _, c := range [][3]string{
		{values, "Article,Value,North\n1. Zone,Wide,refuses\n", "north red_lines? {zone: wide}"},
		{values, "Article,Value,South\n1. Zone,Narrow,\n", "south red_lines {zone: narrow, aid: later}; south accepts {zone: wide}"},
		{values, "Article,Value,North,South\n7. Aid,Now,,\n7. Aid,Later,refuses,\n", "north red_lines {aid: later}"},
		{values, "Issue,North\n2. Aid,Later\n", "north needs {aid: now}"},
		{values, "Issue,North\n2. Aid,Later (red line)\n", "north needs {aid: later}"},
		{values, "Article,Value,North\nRoads,yes,\n", positions.ErrOtherText.Error() + " []"},
		{words, words, `north red_lines {gas: "> 50"}; north accepts {gas: 45}; south red_lines {gas: "< 60"}; south needs {aid: later}; north says No delay`},
		{words, "Issue,North,South\nGas,40,60\nAid,Now,Later\n", `north red_lines {gas: "> 50"}; north accepts {gas: 45}; south red_lines {gas: "< 60"}; south needs {aid: later}; north says No delay`},
		{words, columns + "Gas,40,,max 55.5,60\nAid,Now,,,Later\n", `north red_lines {gas: "> 55.5"}`},
		{words, columns + "Gas,40,,,min 58 (red line)\n", `south red_lines {gas: "< 58"}; north says No delay`},
	} {
		if got := returned(t, c[0], c[1]); got != c[2] {
			t.Errorf("%s\ngot  %s\nwant %s", c[1], got, c[2])
		}
	}
	renamed := strings.NewReplacer("North", "Aldria", "needs", "accepts").Replace(values)
	if got := returned(t, values, renamed); !strings.Contains(got, "Are they the same?") {
		t.Errorf("got %s, want a question", got)
	}
	if got := returned(t, values, renamed, "North=Aldria"); !strings.Contains(got, "north accepts {aid: now}") {
		t.Errorf("got %s, want the cells of Aldria under the id of North", got)
	}
}
