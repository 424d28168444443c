package feasible

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// changesOf writes changes with the value that is chosen, and then all that serve.
func changesOf(changes []Change) string {
	var all []string
	for _, c := range changes {
		words := fmt.Sprint(c.Term, " ", c.To, " of")
		for _, x := range c.Either {
			if words += " " + x.Low.String(); !x.Low.Equal(x.High) {
				words += ".." + x.High.String()
			}
		}
		all = append(all, words)
	}
	return strings.Join(all, ", ")
}

func rowsOf(p *Prospect) string {
	var all []string
	for _, c := range p.Clashes {
		for _, r := range c.Rows {
			all = append(all, fmt.Sprint(r.Must, r.Among, " ", changesOf(r.Opens)))
		}
	}
	return strings.Join(all, "; ")
}

func TestAVoteEnds(t *testing.T) {
	const silent, refuses = "policy: {needs: [{jets: true}]}", "policy: {red_lines: [{watch: un}]}"
	stances := func(s *model.Scenario) func(int) policy.Stance {
		return func(party int) policy.Stance {
			return policy.Assess(s, s.Parties[party].Capital, s.Plans[0].Draft.Terms).Stance()
		}
	}
	for name, c := range map[string]struct {
		small
		passes bool
	}{
		"it waits for all":       {small{south: silent, stage: "rule: {yes: 1}, decides: at-close"}, false},
		"all have answered":      {small{south: refuses, stage: "rule: {yes: 1}, decides: at-close"}, true},
		"and too few said yes":   {small{south: refuses, stage: "rule: unanimous, decides: at-close"}, false},
		"it is called":           {small{south: silent, stage: "rule: {yes: 1}, decides: at-close", script: []string{"call: a, by: envoy", "say: Well, by: envoy", "abstain: a, by: isle"}}, true},
		"over a veto holder":     {small{south: silent, top: "format: 2", stage: "rule: {yes: 1}, veto: [south]", script: []string{"call: a, by: north"}}, false},
		"by the veto holder":     {small{south: silent, top: "format: 2", stage: "rule: {yes: 1}, veto: [south]", script: []string{"call: a, by: south"}}, true},
		"it has a last day":      {small{south: silent, stage: "rule: {yes: 1}, decides: at-close, window: 2025-03-09", top: "start: 2025-03-01"}, true},
		"its author consents":    {small{script: []string{"propose: a, by: south"}}, true},
		"or does not":            {small{script: []string{"propose: a, by: south, consents: false"}}, false},
		"nor to its amendment":   {small{script: []string{"amend: a, set: {guns: 20}, by: south, consents: false"}}, false},
		"a report is no answer":  {small{stage: "rule: consensus, window: 5d", script: []string{"report: shots, of: a, against: south, by: north", "object: shots, by: south"}}, true},
		"an objection to a text": {small{stage: "rule: consensus, window: 5d", script: []string{"object: a, by: south"}}, false},
	} {
		c.north = "policy: consent"
		s := c.file(t)
		want(t, name, NewVote(s, "a", &s.Charter.Procedures[0], nil).Passes(nil, stances(s)), fmt.Sprint(c.passes))
	}
}

// TestAnObjectionCanHelp has a party that always holds back, unless a text crosses its red line.
func TestAnObjectionCanHelp(t *testing.T) {
	for stage, change := range map[string]string{
		"rule: {yes: 1}, decides: at-close":                                 "watch none of none",
		"rule: {quorum: 2, yes: 1}, window: 5d, decides: at-close":          "watch none of none",
		"rule: {all: [{quorum: 2, yes: 1}]}, window: 5d, decides: at-close": "watch none of none",
		"rule: {yes: 1}, window: 5d, decides: at-close":                     "",
	} {
		p := small{north: policyOf("red_lines: [{jets: true}]"), south: policyOf("needs: [{guns: 20}, {guns: 30}], red_lines: [{watch: none}]"), stage: stage}.find(t)
		if !p.CanPass {
			t.Fatalf("%s: no text can pass", stage)
		}
		want(t, stage, changesOf(p.Nearest.Changes), change)
	}
}

// TestAWayIsPlayed checks the run that confirms a way. Without one of its limits, no run adopts its text.
func TestAWayIsPlayed(t *testing.T) {
	const points = "policy: {}, scores: {watch: {none: 5, un: 1}}, walk_away: 4"
	needsUN := policyOf("needs: [{watch: un}]")
	for name, c := range map[string]small{
		"a red line":  {north: needsUN, south: policyOf("red_lines: [{watch: un}]")},
		"a need":      {north: needsUN, south: policyOf("needs: [{watch: none}]")},
		"a walk-away": {north: needsUN, south: points},
		"an author":   {north: needsUN, south: points, isle: "brief: None", script: []string{"propose: a, by: isle"}},
		"a call":      {north: needsUN, south: points, isle: "policy: silence", stage: "rule: {yes: 2}, decides: at-close", script: []string{"call: a, by: envoy"}},
	} {
		p := c.find(t)
		want(t, name, len(p.Ways), "2")
		for _, w := range p.Ways {
			if l := w.Limits[0]; l.Kind == WalkAway {
				w.Limits[0].To++
				want(t, name+", with a smaller fall", p.spaces[0].plays(&w), "false")
			}
			w.Limits = nil
			want(t, name+", if nobody gives way", p.spaces[0].plays(&w), "false")
		}
	}
}

func TestTheValuesThatServe(t *testing.T) {
	const sure = "policy: consent"
	for name, c := range map[string]struct {
		small
		want string
	}{
		"points to spare once": {small{south: sure, plans: "a: {terms: {watch: un, guns: 10}}",
			north: `policy: {red_lines: [{watch: un}, {guns: 10}]}, scores: {watch: {joint: 2}, guns: {">= 50": 2}}, walk_away: 2`}, "guns 50 of 0..5 15..45 50..100, watch joint of joint"},
		"a link":                  {small{north: policyOf("red_lines: [{watch: un}]"), south: sure, top: "deals: {require: [{if: {watch: none}, then: {guns: 20}}]}"}, "watch joint of joint"},
		"two tests of one number": {small{north: policyOf(`red_lines: [{guns: ">= 5", term: {guns: "<= 20"}}]`), south: sure}, "guns 25 of 0 25..100"},
		"a length just below":     {small{north: policyOf(`needs: [{wait: "< 30d"}]`), south: sure, plans: "a: {terms: {wait: 40d}}"}, "wait 29d of 29d"},
		"a length just above":     {small{north: policyOf(`needs: [{wait: "> 30d"}]`), south: sure, plans: "a: {terms: {wait: 20d}}"}, "wait 31d of 31d"},
	} {
		want(t, name, changesOf(c.find(t).Nearest.Changes), c.want)
	}
}

func TestRows(t *testing.T) {
	for name, c := range map[string]struct {
		small
		want string
	}{
		"a bound between two steps": {small{north: policyOf(`red_lines: [{guns: "> 42"}]`), south: policyOf(`needs: [{guns: ">= 58"}]`)}, "[north] [] guns 60 of 60..100; [south] [] guns 40 of 0..40"},
		"a refusal of one number":   {small{north: policyOf("red_lines: [{guns: 50}]"), south: policyOf("needs: [{guns: 50}]")}, "[north] [] guns 50 of 50; [south] [] guns 45 of 0..45 55..100"},
		"two clashes on one article": {small{north: policyOf(`red_lines: [{guns: "< 20"}, {guns: "< 30"}]`), south: policyOf(`needs: [{guns: "<= 10"}]`), isle: policyOf(`needs: [{guns: "<= 20"}]`)},
			"[north] [] guns 10 of 0..10; [south isle] [] guns 30 of 30..100; [south north] [] guns 20 of 20"},
		"a link brings another article": {small{north: policyOf("needs: [{watch: un}]"), south: policyOf("needs: [{watch: none}]"), top: "deals: {require: [{if: {watch: none}, then: {guns: 20}}]}"},
			"[north] [] guns 20 of 20, watch none of none; [south] [] watch un of un"},
		"a trade brings another article": {small{north: policyOf("needs: [{watch: un}], red_lines: [{watch: none, guns: 10}]"), south: policyOf("needs: [{watch: none}]"), plans: "b: {terms: {guns: 20, watch: un}}"},
			"[north] [] guns 5 of 0..5 15..100, watch none of none; [south] [] watch un of un"},
	} {
		want(t, name, rowsOf(c.find(t)), c.want)
	}
	p := small{north: policyOf(`needs: [{guns: "<= 50"}], red_lines: [{guns: "< 50"}]`), south: policyOf("red_lines: [{guns: 50}]")}.find(t)
	want(t, "no gap where the sides overlap", p.Clashes[0].Gap, "<nil>")
	p = small{north: policyOf(`needs: [{wait: "<= 3d"}]`), south: policyOf(`needs: [{wait: ">= 9d"}]`), plans: "a: {terms: {wait: 5d}}"}.find(t)
	want(t, "any length has room", *p.Clashes[0].Gap, "{3d 9d true}")
}

// TestTheSmallestWay has many ways that drop only unsure limits, so that the smallest is not among the best.
func TestTheSmallestWay(t *testing.T) {
	var flags, needs, refusals, text []string
	for i := range 5 {
		id := fmt.Sprint("t", i)
		flags, text = append(flags, id+": {flag: true}"), append(text, id+": true")
		needs, refusals = append(needs, "{"+id+": true}"), append(refusals, "{"+id+": false}")
	}
	list := func(all []string) string { return strings.Join(all, ", ") }
	unsure := "{policy: {unsure: {needs: [" + list(refusals) + "]}}}"
	s, err := scenarios.Parse("-", []byte("scenario: s\ncapitals: {north: {policy: {needs: ["+list(needs)+"]}}, south: "+unsure+", isle: "+unsure+"}\nterms: {"+list(flags)+"}\n"+
		"procedures: {p: {stages: [{rule: unanimous}]}}\nplans: {a: {terms: {"+list(text)+"}}}\n"))
	if err != nil {
		t.Fatal(err)
	}
	p := Find(s, DraftsOf(s)...)
	want(t, "the count, the first way and the last", fmt.Sprint(p.Count, len(p.Ways[0].Limits), len(p.Ways[len(p.Ways)-1].Limits), len(p.Ways)), "5 10 5 12")
	want(t, "more ways, proved", fmt.Sprint(p.MoreWays, p.Proved, p.Fewest), "true true true")
}

// TestWhenTheCheapestWayIsTheSmallest checks what lets a count be called proved although not all ways are listed.
func TestWhenTheCheapestWayIsTheSmallest(t *testing.T) {
	for limits, alike := range map[string]bool{
		"red_lines: [{watch: un}, {watch: joint}]":                        true,
		"red_lines: [{watch: un}, {watch: [un, joint]}]":                  false,
		"red_lines: [{watch: un}], unsure: {red_lines: [{watch: joint}]}": false,
		"red_lines: [{watch: un, guns: 10}, {watch: joint, guns: 10}]":    false,
	} {
		sp := small{north: policyOf(limits), south: policyOf("needs: [{watch: un}]")}.find(t).spaces[0]
		want(t, limits, sp.countsAlike(slices.MaxFunc(sp.parts(), func(a, b *part) int { return len(a.clauses) - len(b.clauses) })), fmt.Sprint(alike))
	}
}

// TestPapersWithOtherArticles has two spaces of texts. The one with the smaller way is explained.
func TestPapersWithOtherArticles(t *testing.T) {
	for _, plans := range []string{"a: {terms: {watch: un}}, b: {terms: {watch: un, jets: true}}", "a: {terms: {watch: un, jets: true}}, b: {terms: {watch: un, wait: 3d}}"} {
		p := small{north: policyOf("needs: [{watch: un}], red_lines: [{jets: true}]"), south: policyOf("needs: [{watch: none}], red_lines: [{jets: false}]"), plans: plans}.find(t)
		want(t, plans, fmt.Sprint(p.Count, p.Proved, p.Fewest, p.Exact), "1 true true true")
	}
	p := small{north: "policy: {red_lines: [{jets: true}]}, scores: {watch: {un: 1}, jets: {false: 4}}, walk_away: 1", south: policyOf("red_lines: [{jets: false, watch: un}]"),
		plans: "a: {terms: {watch: un}}, b: {terms: {watch: un, jets: false}}"}.find(t)
	want(t, "the margin", p.Margins(), "[{north 1 4 true}]")
	p = small{north: "policy: {}, scores: {watch: {un: 1}}, walk_away: 1", south: policyOf("red_lines: [{jets: true}]"), stage: "rule: {yes: 1}"}.find(t)
	want(t, "no margin for a party that can be outvoted", p.Margins(), "[]")
}

func TestTheNearerDeal(t *testing.T) {
	deal := func(plan string, changes, refusing int, fewest bool) *Deal {
		return &Deal{Plan: plan, Changes: make([]Change, changes), Refusing: make([]string, refusing), Fewest: fewest}
	}
	for _, c := range []struct {
		a, b *Deal
		want string
	}{
		{deal("a", 1, 2, true), deal("b", 2, 0, true), "a true"},
		{deal("a", 2, 0, false), deal("b", 1, 2, true), "b false"},
		{deal("a", 1, 1, true), deal("b", 1, 0, false), "b false"},
		{deal("a", 1, 1, true), deal("b", 1, 1, true), "a true"},
		{deal("a", 0, 0, false), deal("b", 1, 0, false), "a true"},
	} {
		d := nearer(c.a, c.b)
		want(t, fmt.Sprint(*c.a, *c.b), fmt.Sprint(d.Plan, " ", d.Fewest), c.want)
	}
}

func TestAnAdoptedText(t *testing.T) {
	s := small{north: policyOf("red_lines: [{watch: un}]"), south: "policy: {}", script: []string{"consent: a, by: [north, south]"}}.file(t)
	a := DraftsOf(s)[0]
	d := NewFinder(s, heard(s), a).Adopted(a)
	if d == nil || len(d.Changes) > 0 || !d.Grounds().Firm {
		t.Errorf("a party has consented against its limit, and the deal is %+v", d)
	}
}

func TestAnyDeal(t *testing.T) {
	p := small{north: policyOf("red_lines: [{watch: un}, {jets: true, guns: 10}]"), south: policyOf(`needs: [{guns: "<= 20"}]`), plans: "a: {terms: {guns: 10, jets: true, watch: un}}"}.find(t)
	want(t, "in the order of the file", changesOf(p.AnyDeal().Tied), "guns <nil> of 0..5 10 15..20, watch <nil> of joint none, jets <nil> of true false")
}

func TestNumbersOfARange(t *testing.T) {
	number := func(n float64) terms.Value { return terms.Quantity(terms.Number(n * float64(terms.One))) }
	narrow, wide := Choice{Low: number(5.25), High: number(5.75), Below: true}, Choice{Low: number(2), High: number(7.5)}
	want(t, "no whole number below", narrow.Nearest(new(number(9))), "5.5")
	want(t, "a closed end", wide.Nearest(new(number(9))), "7.5")
	want(t, "its ends", fmt.Sprint(wide.Has(number(2)), wide.Has(number(7.5)), wide.Has(number(1))), "true true false")

	term := &terms.Term{ID: "x", Kind: terms.KindQuantity, Min: 10 * terms.One, Max: 17 * terms.One, Step: terms.One}
	want(t, "a range", Values(term, []terms.Value{number(13)}), "[10 12 13 14 17]")
	want(t, "a bound below it", len(Stretches(term, []terms.Test{{Term: "x", Op: terms.OpAtLeast, Values: []terms.Value{number(5)}}})), "1")
	term.Max = 16 * terms.One
	want(t, "a list", Values(term, nil), "[10 11 12 13 14 15 16]")
}
