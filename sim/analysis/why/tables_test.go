package why_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/explain/contrast"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/text"
)

func reactingStory(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 7))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	return `format: 2
horizon: 12d
capitals: {a: , b: , c: ` + pick("", "", "{policy: {replies_in: 7h}}") + `}
plans: {deal: {terms: {zone: wide}` + pick("", "", ", lasts: 3d") + `}}
procedure: {rule: unanimous` + pick("", ", window: 2d", ", window: 3d", ", window: 2d, silence: consent") + `}
script:
  - {at: 0h, propose: deal, by: a}
  - {at: 9h, veto: deal, by: b}
  - {when: {recorded: veto}, after: ` + pick("5h", "1d") + `, amend: deal, set: {zone: narrow}, by: a}
  - {` + pick("at: 40h", "when: {recorded: amend}, after: 3h") + ", " + pick("consent", "consent", "object") + `: deal, by: b}
  - {at: ` + pick("20h", "40h") + `, consent: deal, by: c}
` + pick("", "  - {at: 5h, isolate: b, for: 3d}\n", "  - {when: {recorded: amend}, crash: b, for: 20h}\n",
		"  - {at: 12h, crash: [a, c], for: 2d}\n")
}

var (
	entryNumber = regexp.MustCompile(`(?m)^ +\d+\. `)
	editLine    = regexp.MustCompile(`(?m)^      (?:(?:for example, at )?-:(\d+)|([-+])(.*))$`)
)

// applyPrinted makes the edit that an entry of the list shows.
func applyPrinted(file, entry string) string {
	lines, at, grown := strings.Split(file, "\n"), 0, 0
	for _, m := range editLine.FindAllStringSubmatch(entry, -1) {
		switch m[2] {
		case "-":
			lines, grown = slices.Delete(lines, at, at+1), grown-1
		case "+":
			lines, at, grown = slices.Insert(lines, at, m[3]), at+1, grown+1
		default:
			number, _ := strconv.Atoi(m[1])
			at = number - 1 + grown
		}
	}
	return strings.Join(lines, "\n")
}

func runOnRaft(t *testing.T, file string) *sim.Report {
	t.Helper()
	r, err := testPlayer{t: t}.play(t.Context(), parse(t, file), true)
	if err != nil {
		t.FailNow()
	}
	return r
}

func wantInOrder(t *testing.T, got string, parts ...string) {
	t.Helper()
	flat := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	rest, found := flat(got), false
	for _, part := range parts {
		if _, rest, found = strings.Cut(rest, flat(part)); !found {
			t.Fatalf("missing or out of order:\n%s\nin:\n%s", part, got)
		}
	}
}

func TestTablesShowTheRealRunOfThePrintedEdit(t *testing.T) {
	tables := 0
	for _, seed := range depth.Seeds(uint64(30)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			file := reactingStory(seed)
			base := runOnRaft(t, file)
			a := explain(t, testPlayer{t: t}, file, why.Options{Singles: seed%3 > 0, Limit: 6})
			for _, entry := range entryNumber.Split(printed(t, file, a), -1)[1:] {
				edit, _, hasTable := strings.Cut(entry, "AS WRITTEN")
				run := runOnRaft(t, applyPrinted(file, edit))
				c := contrast.Of(base, run, "deal")
				isOtherMove := func(r contrast.Row) bool { return r.Kind == contrast.Moves && !r.IsEdited }
				if !hasTable && !slices.ContainsFunc(c.Rows, isOtherMove) {
					wantInOrder(t, entry, "→ ", string(run.Plans[0].Outcome))
					continue
				}
				want, page := wording.WordsIn(run.Scenario).Contrast(c), text.NewPage(text.Options{Width: 300})
				want.Outcome.Cells[contrast.Base] = wording.WordsIn(base.Scenario).Contrast(c).Outcome.Cells[contrast.Base]
				want.Write(page, "      ", "AS WRITTEN", "WITH THE CHANGE")
				wantInOrder(t, entry, page.String())
				tables++
			}
		})
	}
	if tables < max(1, depth.Floor(30)) {
		t.Errorf("only %d tables were checked", tables)
	}
}

func TestEachColumnCountsByItsOwnRule(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c, d, e]
procedure: {rule: {yes: 2}, window: 3d}
plans: {truce: {}}
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 2, consent: truce, by: b}
  - {at: day 3, abstain: truce, by: c}
`
	a := explain(t, testPlayer{t: t}, file, why.Options{})
	wantInOrder(t, printed(t, file, a), "yes: 3", "AS WRITTEN", "(2 of the 3 consents needed)")
}
