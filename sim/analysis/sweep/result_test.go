package sweep_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/report/chart"
)

// TestResultOf checks the technical outcome of a run, the outcome of its plan, and the outcome that
// the plan would have without faults.
func TestResultOf(t *testing.T) {
	const head = `scenario: apart
horizon: 10d
capitals: {a: , b: , c: , d: , e: {policy: {replies_in: 1h..2h, otherwise: silence}}}
terms: {x: {flag: true}}
procedures: {vote: {stages: [{name: vote, members: [a, b, c], rule: {unanimous: true}, window: 3d}]}}
plans: {deal: {terms: {x: true}}, other: {terms: {x: true}}}
`
	for _, c := range []struct {
		name, script  string
		technical     string
		outcome       terms.Outcome
		withoutFaults terms.Outcome // the outcome that the plan would have without faults; "" if it is the same
		blocked       string        // the capitals that blocked the plan
	}{
		{"nothing fails", "{at: 0h, propose: deal, by: a}, {at: 1h, consent: deal, by: [b, c]}", sweep.Recorded, terms.Adopted, "", ""},
		{"one objects", "{at: 0h, propose: deal, by: a}, {at: 1h, veto: deal, by: b, citing: x}, {at: 2h, consent: deal, by: c}", sweep.Recorded, terms.Rejected, "", "b"},
		{"one objects, one is silent", "{at: 0h, propose: deal, by: a}, {at: 1h, veto: deal, by: b, citing: x}", sweep.Recorded, terms.Rejected, "", "b"},
		{"delayed, but in time", "{at: 0h, propose: deal, by: a}, {at: 1h, crash: b}, {at: 2h, consent: deal, by: [b, c]}, {at: 1d, restart: b}", sweep.Delayed, terms.Adopted, "", ""},
		{"delayed too long", "{at: 0h, propose: deal, by: a}, {at: 1h, crash: b}, {at: 2h, consent: deal, by: [b, c]}, {at: 4d, restart: b}", sweep.Delayed, terms.Lapsed, terms.Adopted, ""},
		{"never recorded", "{at: 0h, propose: deal, by: a}, {at: 1h, crash: b}, {at: 2h, consent: deal, by: [b, c]}", sweep.Unrecorded, terms.Lapsed, terms.Adopted, ""},
		{"no quorum", "{at: 0h, propose: deal, by: a}, {at: 1h, crash: [c, d, e]}, {at: 2h, consent: deal, by: [b, c]}", sweep.NoQuorum, sweep.Unknown, terms.Adopted, ""},
		{"never proposed", "{at: 0h, say: hello, by: a}", sweep.Recorded, sweep.NeverProposed, "", ""},
	} {
		src := head + "script: [" + c.script + "]\nexpect: [{plan: deal, outcome: adopted}]\n"
		s, err := scenarios.Parse("apart.yaml", edit.WithEarlierFormat([]byte(src)))
		if err != nil {
			t.Fatal(err)
		}
		w, err := sweep.New(sweep.Config{Text: src, Runs: 10, Seed: 1}, s)
		if err != nil {
			t.Fatal(err)
		}
		report, err := sim.Play(context.Background(), w.Variant(3), sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		r := w.ResultOf(3, report)
		p := r.Plans["deal"]
		var blocked []string
		for _, b := range p.Blocked {
			blocked = append(blocked, b.Capitals...)
		}
		if r.Technical != c.technical || p.Outcome != c.outcome || p.WithoutFaults != c.withoutFaults || strings.Join(blocked, " ") != c.blocked {
			t.Errorf("%s: got the technical outcome %s, the plan's outcome %s, its outcome without faults %q (empty: the same) and the blockers %v; want %s, %s, %q and %q", c.name, r.Technical, p.Outcome, p.WithoutFaults, blocked,
				c.technical, c.outcome, c.withoutFaults, c.blocked)
		}
		if other := r.Plans["other"]; other.Outcome != sweep.NeverProposed && other.Outcome != sweep.Unknown {
			t.Errorf("%s: the outcome of the plan \"other\" is %s, want never-proposed or unknown", c.name, other.Outcome)
		}
		sum := w.NewSum(sweep.Shard{})
		sum.Add(r)
		checkSummary(t, c.name, sum.Summary(), r)
	}
}

// TestALostVoteBlocksNothing has runs whose plan fails without the crash too.
func TestALostVoteBlocksNothing(t *testing.T) {
	const head = `format: 2
capitals: [a, b, c, d, e]
procedure: {rule: majority, window: 5d}
script: [{propose: p, terms: {x: y}, by: c}, `
	for _, c := range []struct{ script, want string }{
		{"{crash: d}, {consent: p, by: d}", "a b e"},
		{"{isolate: d, for: 6d}, {consent: p, by: d}", "a b e"},
		{"{crash: d}, {object: p, by: d}", "a b e"},
		{"{crash: d}, {abstain: p, by: d}", "a b e"},
		{"{object: p, by: d}, {crash: d}, {consent: p, by: d}", "a b e"},
		{"{crash: d, for: 1d}, {object: p, by: d}", "a b d e"},
		{"{crash: d}", "a b d e"},
	} {
		src := head + c.script + "]\n"
		s, err := scenarios.Parse("lost.yaml", edit.WithEarlierFormat([]byte(src)))
		if err != nil {
			t.Fatal(err)
		}
		w, err := sweep.New(sweep.Config{Text: src, Runs: 2, Seed: 1}, s)
		if err != nil {
			t.Fatal(err)
		}
		report, err := sim.Play(context.Background(), w.Variant(1), sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		sum := w.NewSum(sweep.Shard{})
		sum.Add(w.ResultOf(1, report))
		var got []string
		for _, b := range sum.Summary().Plans[0].Blocked {
			got = append(got, b.Capital)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: the blockers are %v, want %s", c.script, got, c.want)
		}
	}
}

// TestUnknownOutcomes checks how often a plan was adopted for a value of an input. The report must
// leave out the runs with an unknown outcome.
func TestUnknownOutcomes(t *testing.T) {
	w, err := newSweep(t, 100, 1, false, "force=none,un")
	if err != nil {
		t.Fatal(err)
	}
	sum, adopted := w.NewSum(sweep.Shard{}), 0
	for run := 1; run <= 100; run++ {
		p := &sweep.PlanResult{Outcome: terms.Rejected}
		if run%4 == 0 {
			p.Outcome = sweep.Unknown
		} else if inputs(t, w, run)["force"] == "un" {
			adopted++
			p.Outcome, p.After = terms.Adopted, new(terms.Day)
		}
		sum.Add(&sweep.Result{Run: run, Technical: sweep.Recorded, Plans: map[string]*sweep.PlanResult{"peace": p}})
	}
	var text strings.Builder
	if err := chart.Text(&text, chart.Options{}, "", sum.Summary().Report()...); err != nil {
		t.Fatal(err)
	}
	if want := fmt.Sprintf("%d of %d\n", adopted, adopted); !strings.Contains(text.String(), want) {
		t.Errorf("the report lacks %q:\n%s", want, text.String())
	}
}

// checkSummary checks the summary s of a single run, which has the result r.
func checkSummary(t *testing.T, name string, s *sweep.Summary, r *sweep.Result) {
	t.Helper()
	p, result := s.Plans[0], r.Plans["deal"]
	known := result.Outcome != sweep.Unknown
	switch {
	case known && (p.Known != 1 || p.Unknown != 0 || len(p.Outcomes) != 1 || p.Outcomes[0].Outcome != string(result.Outcome)),
		!known && (p.Known != 0 || p.Unknown != 1 || len(p.Outcomes) != 0):
		t.Errorf("%s: the summary has %d known and %d unknown outcomes, %+v, want only the outcome %s, in the list only if it is known", name, p.Known, p.Unknown, p.Outcomes, result.Outcome)
	case (result.WithoutFaults != "") != (len(p.Changed) == 1):
		t.Errorf("%s: the summary lists the changed outcomes %+v, want one if faults changed the outcome, and none otherwise; the outcome is %s, and without faults %q (empty: the same)", name, p.Changed, result.Outcome, result.WithoutFaults)
	case result.WithoutFaults != "" && len(p.Blocked) > 0:
		t.Errorf("%s: the summary has the blockers %+v, want none, since faults changed the outcome", name, p.Blocked)
	case result.WithoutFaults == "" && result.Outcome == terms.Rejected && (len(p.Blocked) != 1 || p.Blocked[0].Share.Share != 1 || p.Blocked[0].Terms["x"] != 1):
		t.Errorf("%s: the summary has the blockers %+v, want one with a share of 1, which cites the term x once", name, p.Blocked)
	case (result.Outcome == terms.Adopted) != (p.Time != nil):
		t.Errorf("%s: the summary has the time to agreement %+v for the outcome %s, want a time for adopted, and <nil> for all others", name, p.Time, result.Outcome)
	case len(s.Technical) != 1 || s.Technical[0].Outcome != r.Technical:
		t.Errorf("%s: the summary has the technical outcomes %+v, want only %s", name, s.Technical, r.Technical)
	}
	var text strings.Builder
	if err := chart.Text(&text, chart.Options{}, s.Title(), s.Report()...); err != nil || !strings.Contains(text.String(), r.Technical) ||
		!known && !strings.Contains(text.String(), "due to a technical failure") {
		t.Errorf("%s: got the error %v, want none; the text below must contain %q and, if the outcome is unknown, “for a technical reason”\n%s", name, err, r.Technical, text.String())
	}
}
