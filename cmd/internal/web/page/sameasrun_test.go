package page

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// talksInStages returns a vote with random rules and moves, and a crash. Stage n is named "roundn".
func talksInStages(seed uint64, stages int) string {
	r := rand.New(rand.NewPCG(seed, 2))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	var b strings.Builder
	b.WriteString("format: 2\ncapitals: [north, south, isle, hill]\nprocedure:\n  stages:\n")
	for i := range stages {
		fmt.Fprintf(&b, "    - {name: round%d, members: [north, %s], rule: %s, window: %dd}\n",
			i+1, one("south", "isle, hill", "south, isle, hill"), one("unanimous", "majority", "majority, veto: [north]"), 2+r.IntN(4))
	}
	b.WriteString("plans: {truce: {terms: {zone: 0}}}\nscript:\n  - {at: 0h, propose: truce, by: north}\n")
	for i := 1; i < 15; i++ {
		move := one("consent", "consent", "consent", "consent", "consent", "veto", "object", fmt.Sprintf("set: {zone: %d}, amend", i))
		fmt.Fprintf(&b, "  - {at: %dh, %s: truce, by: %s, waits: false}\n", 7*i, move, one("north", "south", "isle", "hill"))
	}
	fmt.Fprintf(&b, "  - {at: %dh, crash: %s, for: 1d}\n", 1+r.IntN(80), one("south", "isle"))
	return b.String()
}

func TestThePageHasTheRuleCountAndReasonOfTheRun(t *testing.T) {
	for seed := range depth.Cases(uint64(90)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			stages := 1 + int(seed+1)%3
			run := playUntraced(t, talksInStages(seed, stages))
			var b strings.Builder
			if err := report.Text(&b, run.forReport(), report.Options{Width: 900}); err != nil {
				t.Fatal(err)
			}
			f := filmOf(run)
			checkRule(t, &f, b.String())
			checkRows(t, &f, b.String(), stages)
		})
	}
}

func oneSpaced(s string) string { return strings.Join(strings.Fields(s), " ") }

func checkRule(t *testing.T, f *filmRun, printed string) {
	want := oneSpaced(regexp.MustCompile(`\nNeeds (.*(\n  .*)*)`).FindStringSubmatch(printed)[1])
	for _, plan := range append(f.Plans, filmPlan{Needs: f.Needs}) {
		if got := oneSpaced(strings.Join(plan.Needs, " ")); got != want {
			t.Errorf("after %d moves, the rule is %q, want %q", plan.K, got, want)
		}
	}
}

var (
	printedCount  = regexp.MustCompile(`\d+/\d+`)
	printedReason = regexp.MustCompile(`REFUSED: .*`)
	headlineCount = regexp.MustCompile(`(\d+) of (\d+) ha(?:s|ve) consented`)
)

// checkRows compares each printed move with its details, and with the headline after it.
func checkRows(t *testing.T, f *filmRun, printed string, stages int) {
	compared := 0
	for _, s := range f.Steps {
		if s.item.Kind == sim.ItemFault && !strings.Contains(printed, "── "+s.Row+" ─") {
			t.Errorf("no row is %q", s.Row)
		}
		if s.item.Kind != sim.ItemMove || s.Index == 0 {
			continue
		}
		row := regexp.MustCompile(fmt.Sprintf(` %d  %s .*(\n +(→|zone).*)*`, s.Index, f.Capitals[s.Who[0]].Name)).FindString(printed)
		if row == "" { // the terminal has folded it with others
			continue
		}
		compared++
		count, reason := printedCount.FindString(row), oneSpaced(printedReason.FindString(row))
		if s.Yes != count || s.Refused != (reason != "") || !strings.Contains(s.Text, reason) {
			t.Errorf("the details are %q with the count %q, but the row is %q", s.Text, s.Yes, oneSpaced(row))
		}
		k := 1 + slices.IndexFunc(f.Record, func(e filmEntry) bool { return e.Index == s.Index })
		for _, plan := range f.Plans {
			shown := headlineCount.FindStringSubmatch(plan.Why)
			if plan.K != k || shown == nil {
				continue
			}
			stage := fmt.Sprintf("Stage %d of %d", plan.Stage, stages)
			if strings.Contains(plan.Why, stage) != (stages > 1) {
				t.Errorf("the headline in %s is %q", stage, plan.Why)
			}
			isOfNextStage := strings.Contains(row, fmt.Sprintf("stage %d opens", plan.Stage))
			if count != "" && !isOfNextStage && shown[1]+"/"+shown[2] != count {
				t.Errorf("the headline is %q, but the row is %q", plan.Why, oneSpaced(row))
			}
		}
	}
	if compared == 0 {
		t.Errorf("found no move in:\n%s", printed)
	}
}
