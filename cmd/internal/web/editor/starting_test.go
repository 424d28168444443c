package editor_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// sheetWithoutDraft has points or limits from the first seed. The second gives each option a first letter.
func sheetWithoutDraft(seed, wording uint64) string {
	r, letters := rand.New(rand.NewPCG(seed, 1)), rand.New(rand.NewPCG(seed, wording))
	sheet, hasPoints := "Article,Value,East,West\n", seed%2 == 0
	cell := func() string {
		if hasPoints {
			return fmt.Sprint(r.IntN(30))
		}
		return []string{"", "accepts", "accepts", "refuses", "refuses?"}[r.IntN(5)]
	}
	for _, article := range []string{"Watch", "Zone", "Talks"} {
		for _, option := range []string{"one", "two", "three"} {
			sheet += fmt.Sprintf("%s,%c~%s,%s,%s\n", article, 'A'+letters.IntN(26), option, cell(), cell())
		}
	}
	if hasPoints {
		sheet += fmt.Sprintf("Walks away below,,%d,%d\n", 40+r.IntN(25), 40+r.IntN(25))
	}
	return sheet
}

func TestRewordingOptionsChangesNoAnswer(t *testing.T) {
	seeds, letter, seen := max(12, depth.Cases(uint64(100))), regexp.MustCompile(`[A-Z]\\?~`), ""
	for seed := range seeds {
		var got [2]string
		for i := range got {
			file := reimport(t, sheetWithoutDraft(seed, uint64(i)), "")
			board, _, _ := strings.Cut(shown(t, file, ""), "groups: ")
			got[i] = letter.ReplaceAllString(export(t, file, "md", "").Content+board, "")
		}
		if got[0] != got[1] {
			t.Fatalf("%s\ngives\n%s\nand in other words\n%s", sheetWithoutDraft(seed, 0), got[0], got[1])
		}
		wantParts(t, fmt.Sprint("seed ", seed), got[0], "tabs: Draft STARTING POINT\n", "heads: East  | West \n", "!“Draft”", "!would refuse", "!away.", "!in no draft", "!| Plan")
		seen += got[0]
	}
	mustHave(t, "all seeds", seen, "# A deal exists within these limits.", "# No deal exists within these limits.")
}

const withoutDraft = `Article,Value,East,West
Watch,By drones,refuses,
Watch,By patrols,accepts,accepts
Zone,Narrow,accepts,
Zone,Wide,,
`

func TestStartingText(t *testing.T) {
	file := reimport(t, withoutDraft, "")
	briefing := func(file string) string { return export(t, file, "md", "").Content }
	wantParts(t, "as imported", briefing(file), "# A deal exists within these limits.", "Ask West: no such deal is known to suit it.",
		"a combination of them can still fail", "| Watch | By patrols |\n| Zone | Narrow or Wide |")
	for _, edit := range [][2]string{{"zone: narrow", "zone: wide"}, {"title: Draft", "title: Mine"}, {"working: true", ""}} {
		wantParts(t, edit[0], briefing(strings.Replace(file, "  "+edit[0], "  "+edit[1], 1)), "# A deal is one change away.", "would refuse")
	}

	second := withoutDraft + "Zone,Absent,,\nTalks,Now,,\nTalks,Later,refuses,\n"
	wantParts(t, "with more values", briefing(reimport(t, second, file)), "# A deal exists within these limits.", "| Talks | Now |")
	wantParts(t, "its changes", importAll(t, "s.csv", second, editor.ImportOptions{Into: file}), "“Talks” is new.", "!“Draft” changed")

	withDraft := "Article,Value,Mine (working text)\nWatch,By drones,x\nWatch,By patrols,\nZone,Narrow,\nZone,Wide,x\n"
	wantParts(t, "with a draft", briefing(reimport(t, withDraft, file)), "# A deal is one change away.", "!Draft")
}
