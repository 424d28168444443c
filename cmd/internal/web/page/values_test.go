package page

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

// spelled is a value as a file writes it, with the declaration of its term or "".
type spelled struct{ value, declared string }

// readAlike has groups of values. A reader takes two for the same exactly if they are in one group.
var readAlike = [][]spelled{
	{{"10 km", ""}, {"10km", ""}, {"10 km", "{quantity: 5..30, unit: km}"}, {"10", "{quantity: 0..99, unit: km}"}},
	{{"10 miles", ""}, {"10", "{quantity: 5..30, unit: miles}"}, {"10", "{quantity: 5..30, unit: mile}"}},
	{{"10", ""}, {"10", "{quantity: 5..30}"}},
	{{"10 m", ""}, {"10", "{quantity: 5..30, unit: m}"}},
	{{"10 minutes", ""}, {"10min", "{duration: [10min, 14d]}"}},
	{{"2 weeks", ""}, {"14d", ""}, {"14d", "{duration: [10min, 14d]}"}, {"14", "{quantity: 5..30, unit: days}"}},
	{{"5k troops", ""}, {"5000", "{quantity: 0..9000, unit: troops}"}},
	{{"5000", ""}, {"5k", ""}, {`"5,000"`, ""}, {"5 000", ""}, {"5k", "{quantity: 0..9000}"}, {"5k", "{choice: [5k, 6k]}"}},
	{{"600", ""}, {"600", "{quantity: 0..9000}"}},
	{{"0600", ""}, {`"0600"`, `{choice: ["0600", "1800"]}`}},
	{{"2.125", ""}, {"2.1250", "{quantity: 0..9}"}},
	{{"yes", ""}, {"true", ""}, {"true", "{flag: true}"}},
	{{"no", ""}, {"false", "{flag: true}"}},
	{{"UN", ""}, {"un", "{choice: [un, osce]}"}},
	{{"[south, north]", ""}, {"[north, south]", "{set: [north, south]}"}},
	{{"v1.10", ""}, {"v1.10", "{choice: [v1.10, v2]}"}},
	{{"v1.1", ""}, {"v1.1", "{choice: [v1.1, v2]}"}},
}

func TestTwoRunsEndAlikeExactlyIfOutcomesAndValuesAre(t *testing.T) {
	for _, seed := range depth.Seeds[uint64](60) {
		r := rand.New(rand.NewPCG(seed, 0))
		var declared, scripts [2]string
		var differing []string
		declares := [2]bool{r.IntN(2) == 0, r.IntN(2) == 0} // a file declares all its terms, or none
		for n := range 1 + r.IntN(20) {
			plan := fmt.Sprintf("plan-%c", 'a'+n)
			groups := [2]int{r.IntN(len(readAlike)), r.IntN(len(readAlike))}
			if r.IntN(2) == 0 {
				groups[1] = groups[0]
			}
			isWithdrawn := r.IntN(8) == 0 // in the second run
			for run, group := range groups {
				usable := slices.DeleteFunc(slices.Clone(readAlike[group]), func(x spelled) bool { return (x.declared != "") != declares[run] })
				x := usable[r.IntN(len(usable))]
				declared[run] += fmt.Sprintf("x%d: %s, note%[1]d: {choice: [a, b]}, ", n, x.declared)
				scripts[run] += fmt.Sprintf("  - {propose: %s, terms: {x%d: %s}, by: north}\n", plan, n, x.value)
				switch {
				case run == 1 && isWithdrawn:
					scripts[run] += "  - {withdraw: " + plan + ", by: north}\n"
				case r.IntN(3) == 0:
					scripts[run] += fmt.Sprintf("  - {amend: %s, set: {note%d: a}, by: north}\n  - {amend: %[1]s, drop: note%[2]d, by: everyone}\n", plan, n)
				default:
					scripts[run] += "  - {consent: " + plan + ", by: south}\n"
				}
			}
			if groups[0] != groups[1] || isWithdrawn {
				differing = append(differing, plan)
			}
		}
		var runs [2]*Run
		for i := range runs {
			text := "format: 2\ncapitals: [north, south]\nscript:\n" + scripts[i]
			if declares[i] {
				text += "terms: {" + declared[i] + "}\n"
			}
			runs[i] = play(t, fmt.Sprint(i, ".yaml"), []byte(text))
		}
		d := compared(runs[0], runs[1])
		said := fmt.Sprintln(d.Text, d.Table, d.More)
		for _, plan := range differing {
			if !strings.Contains(said, plan) {
				t.Errorf("seed %d: %s is not named: %s", seed, plan, said)
			}
		}
		if strings.Count(said, "plan-") != len(differing) {
			t.Errorf("seed %d: only %v differ: %s", seed, differing, said)
		}
	}
}

func TestRunsPartWhereTheirValuesReadDifferently(t *testing.T) {
	run := func(value, declared string) *Run {
		text := "format: 2\ncapitals: [north, south]\nscript: [{propose: truce, terms: {buffer: " + value + "}, by: [north, south]}]\n"
		if declared != "" {
			text += "terms: {buffer: " + declared + "}\n"
		}
		return play(t, "a.yaml", []byte(text))
	}
	km := run("10 km", "{quantity: 5..30, unit: km}")
	titled := run("un", "{choice: {un: United Nations, osce: OSCE}}")
	for _, d := range []*difference{compared(km, run("10 km", "")), compared(titled, run("un", "")), compared(titled, run("United Nations", "")),
		compared(run("5000", ""), run("5k", "")), compared(run("5k", ""), run(`"5,000"`, "")), compared(run("5k buffers", ""), run("5000", ""))} {
		if !d.Same || d.Plan != "" {
			t.Errorf("equal values: %+v", d)
		}
	}
	const articles = `{choice: ["1.1", "1.10"]}`
	if d := compared(run(`"1.1"`, articles), run(`"1.10"`, articles)); d.Same || d.Plan == "" {
		t.Errorf("two options of one declared choice: %+v", d)
	}
	d := compared(km, run("10", "{quantity: 5..30, unit: miles}"))
	if said := strings.ReplaceAll(d.Text, "\u00a0", " "); !strings.Contains(said, "(buffer: 10 miles)") || !strings.Contains(d.Parting, "other content") {
		t.Errorf("other units: %+v", d)
	}
}
