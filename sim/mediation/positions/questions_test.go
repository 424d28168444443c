package positions_test

import (
	"fmt"
	"strings"
	"testing"
)

func mistakesOf(csv string) string {
	_, err := sheetOf(csv)
	return fmt.Sprint(err)
}

// TestTwoReadings wants one mistake with two commands, and that each of them reads the sheet.
func TestTwoReadings(t *testing.T) {
	for csv, members := range map[string][2]string{
		",Aldria,Borvia\nEld,Ours,Theirs\n":                                      {"[aldria, borvia]", "[eld]"},
		",Kenya,EU\nChad,Ours,Theirs\n":                                          {"[kenya, eu]", "[chad]"},
		"Group,Policy,Eld\nReds,Left,Ours\nBlues,Right,Theirs\n":                 {"[eld]", "[reds, blues]"},
		"Dispute,State,Rebels\nCeasefire,Now,Later\nBorder,Open,Shut\n":          {"[state, rebels]", "[now, open]"},
		"Wer,Was,Position\nAa,Eld,ja\nAa,Fen,nein\nBb,Eld,nein\nBb,Fen,ja\n":     {"[aa, bb]", "[eld, fen]"},
		"Party,Issue,May,June\nAa,Eld,p,q\nAa,Fen,r,s\nBb,Eld,t,u\nBb,Fen,v,w\n": {"{p: p, t: t}", "{q: q, u: u}"},
		"Issue,Aldria,Borvia,Cestra\nTroops,100,5,7\n,200,10,8\nAid,1,2,3\n":     {"B4: “Aid” has only one value", "A3: This row has no term"},
	} {
		lines := strings.Split(mistakesOf(csv), "\n")
		if len(lines) != 3 {
			t.Errorf("%s\ngot %q, want a question and two commands", csv, lines)
			continue
		}
		for i, line := range lines[1:] {
			_, flags, _ := strings.Cut(line, "parley import s.csv --layout ")
			layout, role, hasRole := strings.Cut(flags, " --column ")
			c := sheetCase{sheet: csv, flags: [][2]string{{"--layout", layout}}}
			if hasRole {
				c.flags = append(c.flags, [2]string{"--column", role})
			}
			if got, _ := c.run(t); !strings.Contains(got, members[i]) {
				t.Errorf("%s\n%s\ngot %s\nwant %s", csv, line, got, members[i])
			}
		}
	}
}
