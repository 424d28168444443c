package page

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// talksWithStakes returns two plans with vetoes, amendments, pledges and a crash.
func talksWithStakes(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 1))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	text := `format: 1
capitals: [east, west, host]
terms: {zone: {quantity: 1..3}, days: {quantity: 1..3}, force: {flag: true}}
procedure: {members: [east, west], rule: unanimous, window: 4d}
plans:
  deal: {terms: {zone: 1, days: 1}, requires: [{pledged: force, by_at_least: 2}]}
  annex: {terms: {zone: 2, days: 1}, requires: [{plan: deal, is: adopted}]}
script:
  - {at: 0h, propose: deal, by: host}
  - {at: 1h, propose: annex, by: host}
`
	for range 16 {
		plan, term := pick("deal", "deal", "annex"), pick("zone", "days")
		step := pick("veto: "+plan, "veto: "+plan+", citing: "+term, "veto: "+plan+", citing: [zone, days]", "lift: "+plan,
			"amend: "+plan+", set: {"+term+": "+pick("1", "2", "3")+"}", "amend: "+plan+", drop: "+term, "consent: "+plan,
			"consent: "+plan, "propose: "+plan, "pledge: force", "pledge: force, if: {plan: annex, is: open}", "unpledge: force")
		text += fmt.Sprintf("  - {at: %dh, %s, by: %s}\n", 2+5*r.IntN(30), step, pick("east", "west"))
	}
	return text + fmt.Sprintf("  - {at: %dh, crash: %s, for: 1d}\n", 2+r.IntN(90), pick("east", "host"))
}

// TestStakesAreThoseOfTheState applies the record anew, and looks at the picture after each instant.
func TestStakesAreThoseOfTheState(t *testing.T) {
	runs := depth.Cases(uint64(200))
	if testing.Short() {
		runs = 12
	}
	for seed := range runs {
		run := play(t, "talks.yaml", []byte(talksWithStakes(seed)))
		f, record, w := filmOf(run), run.Report.Record, wording.WordsIn(run.Scenario)
		state := terms.New(terms.Options{})
		for i := range record {
			state.Apply(&record[i].Move)
			at := record[i].Move.Time
			if i+1 < len(record) && record[i+1].Move.Time == at {
				continue
			}
			got, want := stakesDrawn(&f, float64(at)), stakesHeld(state, w)
			slices.Sort(got)
			slices.Sort(want)
			if !slices.Equal(got, want) {
				t.Fatalf("seed %d, move %d: the picture has\n%q\nthe state has\n%q", seed, i+1, got, want)
			}
		}
	}
}

func stakesDrawn(f *filmRun, at float64) (all []string) {
	for _, s := range f.Course.Stakes {
		if !slices.ContainsFunc(f.Course.Spans, func(x span) bool { return x.Plan == s.Plan && x.From <= at }) {
			continue
		}
		for _, article := range s.Others {
			all = append(all, s.Plan+" "+article)
		}
		for _, row := range s.Rows {
			for _, x := range slices.Concat(row.Pieces, row.Flags) {
				switch {
				case at < x.From || at >= x.To && !x.Open || x.Kind == pieceAbsent:
				case x.Kind == pieceValue:
					all = append(all, s.Plan+" "+row.Name+": "+x.Words[0])
				case x.Kind == pieceVeto:
					for _, c := range x.Lanes {
						all = append(all, fmt.Sprintln(s.Plan, f.Capitals[c].ID, "vetoes", row.term))
					}
				default:
					all = append(all, fmt.Sprintln(s.Plan, "has", x.Count, x.Kind == pieceMet))
				}
			}
		}
	}
	return all
}

func stakesHeld(state *terms.State, w wording.Words) (all []string) {
	for _, v := range state.Plans() {
		for _, article := range w.Articles(v.Terms) {
			all = append(all, v.ID+" "+article)
		}
		for _, veto := range v.Vetoes {
			for term := range strings.SplitSeq(strings.Join(veto.Citing, " "), " ") {
				all = append(all, fmt.Sprintln(v.ID, veto.Capital, "vetoes", term))
			}
		}
		need := state.Draft(v.ID).Requires[0]
		counted := slices.DeleteFunc(state.Pledges(), func(p terms.PledgeView) bool { return !p.Counts || p.Term != need.Pledged })
		all = append(all, fmt.Sprintln(v.ID, "has", len(counted), state.Holds(need)))
	}
	return all
}

func TestAPartysPictureHoldsNoSecret(t *testing.T) {
	run := play(t, "secret-name.yaml", []byte(`about: A secret note.
capitals: [east, west, host]
procedure: {members: [east, west], rule: unanimous, window: 3d}
plans:
  deal: {terms: {zone: wide}}
  fallback: {title: A secret plan, terms: {zone: secret-strip}}
script:
  - {at: 0h, propose: deal, by: host}
  - {at: 1h, crash: west}
  - {at: 2h, veto: deal, citing: zone, by: west}
  - {at: 3h, amend: deal, set: {zone: secret-offer}, by: west}
`))
	run.For = "east"
	version, err := run.shown()
	if err != nil {
		t.Fatal(err)
	}
	f := filmOf(version)
	if data, _ := json.Marshal(f); strings.Contains(string(data), "secret") {
		t.Errorf("the page has a secret: %s", data)
	}
	if got := stakesDrawn(&f, f.EndsAt); !slices.Equal(got, []string{"deal zone: wide"}) {
		t.Errorf("the picture has %q", got)
	}
}

func TestThePageNamesAVetoHolderThatWasPassedOver(t *testing.T) {
	plans := filmOf(play(t, "talks.yaml", []byte(`format: 2
capitals: [oslo, rome, bern]
procedure: {rule: majority, veto: [rome], window: 5d}
script:
  - {propose: truce, terms: {zone: 10 km}, by: oslo}
  - {veto: truce, citing: zone, by: rome}
  - {amend: truce, set: {zone: 5 km}, by: oslo}
  - {consent: truce, by: bern}
`))).Plans
	last := plans[len(plans)-1]
	want := []string{"Rome vetoed truce v1.", "Rome has a veto, but v2 was adopted without its vote."}
	if !slices.Equal(last.PassedOver, want) || last.EndedVetoes != "" {
		t.Errorf("got %q and %q, want only %q", last.PassedOver, last.EndedVetoes, want)
	}
}

func TestTheOverviewNamesAVetoHolderThatACallPassedOver(t *testing.T) {
	plans := filmOf(play(t, "talks.yaml", []byte(`format: 2
capitals: [oslo, rome, bern]
procedure: {rule: majority, veto: [rome], window: 5d, callers: [oslo]}
script:
  - {propose: truce, terms: {zone: 10 km}, by: oslo}
  - {consent: truce, by: bern}
  - {call: truce, by: oslo}
  - {propose: pause, terms: {zone: 5 km}, by: oslo}
  - {withdraw: pause, by: oslo}
`))).Plans
	last := ""
	for _, plan := range plans {
		if plan.Overview != "" {
			last = plan.Overview
		}
	}
	if !strings.Contains(last, "Adopted without Rome, who had a veto: truce.") {
		t.Errorf("the overview omits Rome: %s", last)
	}
	if pause := plans[len(plans)-1]; strings.Count(pause.Why+pause.Reason, "withdrew") != 1 {
		t.Errorf("want the withdrawal once: %q, %q", pause.Why, pause.Reason)
	}
}
