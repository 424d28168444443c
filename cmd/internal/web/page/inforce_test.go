package page

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/agreed"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/inforce"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// overlappingAgreements returns plans that share terms, and that are joined, extended, quit and outlived at random.
func overlappingAgreements(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 5))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	capitals, plans := []string{"north", "south", "isle", "hill"}, []string{"truce", "border", "pact", "annex"}
	var b strings.Builder
	b.WriteString("format: 2\ncapitals: [north, south, isle, hill]\nprocedure: {rule: {yes: 2}}\n")
	b.WriteString("terms: {zone: {quantity: 0..9}, monitors: {choice: [un, eu]}}\nplans:\n")
	for _, plan := range plans {
		fmt.Fprintf(&b, "  %s: {terms: {zone: %d%s}%s%s}\n", plan, r.IntN(3), one("", ", monitors: un", ", monitors: eu"),
			one("", ", lasts: 6d", ", lasts: 12d", ", lasts: 90d"), one("", "", ", notice: 2d", ", starts: 3d"))
	}
	b.WriteString("script:\n")
	pairs := map[string][]int{}
	for i, plan := range plans {
		pairs[plan] = r.Perm(len(capitals))[:2]
		fmt.Fprintf(&b, "  - {at: %dh, propose: %s, by: %s}\n", i, plan, capitals[pairs[plan][0]])
	}
	for i, p := range r.Perm(len(plans)) {
		fmt.Fprintf(&b, "  - {at: %dh, consent: %s, by: %s}\n", 10+i, plans[p], capitals[pairs[plans[p]][1]])
	}
	for day := 2; day < 16; day += 2 {
		move, by := one("consent", "denounce", "for: 9d, extend"), one(capitals...)
		if strings.HasSuffix(move, "extend") {
			by = "[north, south, isle, hill]"
		}
		fmt.Fprintf(&b, "  - {at: %dd, %s: %s, by: %s, waits: false}\n", day, move, one(plans...), by)
	}
	return b.String()
}

// shownAfter returns the table that a page shows after k moves.
func shownAfter(changes []filmTerms, k int) (rows []inforce.Cells, notes []string) {
	var known []inforce.Cells
	for _, c := range changes {
		if c.K > k {
			break
		}
		known, rows, notes = append(known, c.New...), nil, c.Notes
		for _, i := range c.Rows {
			rows = append(rows, known[i])
		}
	}
	return rows, notes
}

// checkAgainstRules compares a table with the state that the rules give a record.
func checkAgainstRules(t *testing.T, table inforce.Table, state *terms.State, record []terms.Entry) {
	t.Helper()
	rows, pairs, plans := 0, 0, state.Plans()
	plans = slices.DeleteFunc(plans, func(v terms.PlanView) bool {
		return v.Agreement == nil || v.Agreement.Status != terms.InForce
	})
	for i, v := range plans {
		adoption := slices.IndexFunc(record, func(e terms.Entry) bool {
			isAdoption := func(x terms.Event) bool { return x.Plan == v.ID && x.Kind == terms.EventDecided }
			return slices.ContainsFunc(e.Result.Events, isAdoption)
		})
		for _, s := range v.Terms {
			rows++
			want := agreed.Row{Term: s.Term, Value: s.Value, Plan: v.ID, Version: v.Version,
				Index: record[adoption].Index, Until: v.Agreement.Until}
			if !slices.ContainsFunc(table.Rows, func(r agreed.Row) bool { return reflect.DeepEqual(r, want) }) {
				t.Errorf("after %d moves, %+v is missing in %+v", len(record), want, table.Rows)
			}
		}
		for _, other := range plans[:i] {
			isShared := func(id string) bool { return slices.Contains(other.Agreement.Bound, id) }
			differs := func(s terms.Setting) bool {
				return slices.ContainsFunc(other.Terms, func(x terms.Setting) bool { return x.Term == s.Term && !x.Value.Equal(s.Value) })
			}
			if slices.ContainsFunc(v.Agreement.Bound, isShared) && slices.ContainsFunc(v.Terms, differs) {
				pairs++
			}
		}
	}
	if !slices.IsSortedFunc(table.Rows, func(a, b agreed.Row) int { return strings.Compare(a.Term, b.Term) }) {
		t.Errorf("the order depends on the charter: %+v", table.Rows)
	}
	if len(table.Rows) != rows || len(table.Contradictions) != pairs {
		t.Errorf("after %d moves, want %d rows and %d contradictions in %+v", len(record), rows, pairs, table)
	}
}

func checkNotBound(t *testing.T, told inforce.Told, state *terms.State) {
	t.Helper()
	for i, row := range told.Rows {
		v, _ := state.Plan(row.Plan)
		named := strings.ToLower(told.Cells[i].NotBound)
		for _, c := range state.Charter().Capitals {
			if strings.Contains(named, c.ID) == slices.Contains(v.Agreement.Bound, c.ID) {
				t.Errorf("%s binds %v, but is said not to bind %q", v.ID, v.Agreement.Bound, named)
			}
		}
	}
}

func TestTheTermsInForceDependOnTheRecordAlone(t *testing.T) {
	seen := map[terms.EventKind]bool{}
	for seed := range depth.Cases(uint64(120)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			run := playUntraced(t, overlappingAgreements(seed))
			record, charter := run.Report.Record, &run.Scenario.Charter
			viewer, live, cluster := filmOf(run).Terms, NewLive(charter), wording.WordsOf(charter).InDays()
			live.typed.InDays = true
			live.Reset(charter)
			state := terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }})
			var streamed []filmTerms
			var told inforce.Told
			lasted := map[[2]string]terms.Instant{} // until when each contradiction held
			for i := range record {
				for _, c := range told.Contradictions {
					if now := record[i].Move.Time; now > record[i-1].Move.Time {
						lasted[c.Plans] = now
					}
				}
				state.Apply(&record[i].Move)
				cluster.Take(&record[i])
				live.Move(&record[i])
				streamed = append(streamed, live.parts[len(live.parts)-1].Terms...)
				told = cluster.TermsInForce(state.Plans())
				checkAgainstRules(t, told.Table, state, record[:i+1])
				checkNotBound(t, told, state)
				for name, changes := range map[string][]filmTerms{"viewer": viewer, "live page": streamed} {
					if rows, notes := shownAfter(changes, i+1); !slices.Equal(rows, told.Cells) || !slices.Equal(notes, told.Notes) {
						t.Errorf("after %d moves, the %s has %v %v, want %v %v", i+1, name, rows, notes, told.Cells, told.Notes)
					}
				}
				for _, e := range record[i].Result.Events {
					seen[e.Kind] = true
				}
			}
			checkPrinted(t, run.forReport(), told)
			for _, c := range told.Contradictions {
				delete(lasted, c.Plans)
			}
			past := map[[2]string]terms.Instant{}
			for _, c := range inforce.Past(charter, state.Plans(), cluster.Book.AdoptionIndex, cluster.DraftOf, record) {
				past[c.Plans] = c.Until
			}
			if !reflect.DeepEqual(past, lasted) {
				t.Errorf("the past contradictions are %v, want %v", past, lasted)
			}
			direct, err := sim.PlayVariant(t.Context(), run.Scenario, sim.Options{On: sim.Direct})
			if err != nil {
				t.Fatal(err)
			}
			party, err := run.forReport().For(model.Everyone)
			if err != nil {
				t.Fatal(err)
			}
			checkPrinted(t, &report.Run{Scenario: run.Scenario, Report: direct}, told.WithoutIndexes())
			checkPrinted(t, party, told.WithoutIndexes())
		})
	}
	for _, kind := range []terms.EventKind{terms.EventExpired, terms.EventExtended, terms.EventOut, terms.EventJoined} {
		if !seen[kind] {
			t.Errorf("no run has the event %q", kind)
		}
	}
}

// checkPrinted looks for a table in the report of a run.
func checkPrinted(t *testing.T, run *report.Run, told inforce.Told) {
	t.Helper()
	printed, want := reportOf(t, run), wording.Clean(told.Text(report.Options{Width: 900}))
	noCommas := strings.NewReplacer(",", "") // rows have none between a day and its time
	printed, want = noCommas.Replace(printed), noCommas.Replace(want)
	if told.Agreements < 2 && strings.Contains(printed, "Terms in force") {
		t.Errorf("want no table for %d agreements in\n%s", told.Agreements, printed)
	}
	if told.Agreements >= 2 && !strings.Contains(printed, want) {
		t.Errorf("want\n%s\nin\n%s", want, printed)
	}
}
