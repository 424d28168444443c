package bargain_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

func parse(t testing.TB, text string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return s
}

// play plays a scenario. It fails the test if a check fails, or if a bargainer offers or accepts
// what it must refuse.
func play(t testing.TB, s *model.Scenario, on sim.Backend, seed int64) *sim.Report {
	t.Helper()
	r, err := sim.Play(t.Context(), s, sim.Options{On: on, Seed: &seed})
	if err != nil || !r.ChecksHeld() {
		t.Fatalf("%s, seed %d: the run has the error %v, or a check failed", s.ID, seed, err)
	}
	for _, talks := range bargain.Read(r.Record) {
		for _, v := range talks.Versions {
			for _, p := range s.Parties {
				if v.Number > 1 && p.Policy != nil && p.Policy.Bargains && v.StanceOf(p.Capital) == bargain.Consents && !accepts(s, p.Capital, v.Text) {
					t.Errorf("%s, seed %d: %s offers or accepts version %d, which it must refuse", s.ID, seed, p.Capital, v.Number)
				}
			}
			if v.Number > 1 && !legal(s, v.Text) {
				t.Errorf("%s, seed %d: version %d breaks a link", s.ID, seed, v.Number)
			}
		}
	}
	return r
}

func accepts(s *model.Scenario, capital string, text []terms.Setting) bool {
	return policy.Assess(s, capital, text).Stance() == policy.Accepts
}

func legal(s *model.Scenario, text []terms.Setting) bool {
	return !slices.ContainsFunc(s.Requirements, func(r model.Requirement) bool { return policy.AllHold(r.If, text) && !policy.AllHold(r.Then, text) })
}

// domain describes a random scenario. The parties p0, p1, ... must all consent; m mediates.
type domain struct {
	parties, terms, values int
	points                 bool
	redLines               int    // of each party
	walkAway               int    // as a percentage of the party's best deal
	amenders               string // parties or m
}

// text writes a scenario of the domain, whose terms are choices. One link joins t0 and t1.
func (d domain) text(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 0))
	var b strings.Builder
	var parties, values, first []string
	for v := range d.values {
		values = append(values, fmt.Sprint("v", v))
	}
	fmt.Fprintf(&b, "scenario: random-%d\nhorizon: 30d\ncapitals:\n  m: {policy: {bargains: true, replies_in: 6h..24h}}\n", seed)
	for p := range d.parties {
		parties = append(parties, fmt.Sprint("p", p))
		var lines []string
		for range d.redLines {
			var tests []string
			for _, term := range random.Perm(d.terms)[:1+random.IntN(2)] {
				tests = append(tests, fmt.Sprintf("t%d: v%d", term, random.IntN(d.values)))
			}
			lines = append(lines, "{"+strings.Join(tests, ", ")+"}")
		}
		fmt.Fprintf(&b, "  p%d:\n    policy: {bargains: true, replies_in: 6h..24h, red_lines: [%s]}\n", p, strings.Join(lines, ", "))
		if !d.points {
			continue
		}
		b.WriteString("    scores:\n")
		best := 0
		for term := range d.terms {
			var row []string
			weight, most := 200+random.IntN(2000), 0
			for _, v := range values {
				n := random.IntN(weight)
				row, most = append(row, fmt.Sprintf("%s: %d", v, n)), max(most, n)
			}
			fmt.Fprintf(&b, "      t%d: {%s}\n", term, strings.Join(row, ", "))
			best += most
		}
		fmt.Fprintf(&b, "    walk_away: %d\n", best*d.walkAway/100)
	}
	fmt.Fprintf(&b, "groups: {parties: [%s]}\nterms:\n", strings.Join(parties, ", "))
	for term := range d.terms {
		fmt.Fprintf(&b, "  t%d: {choice: [%s]}\n", term, strings.Join(values, ", "))
		first = append(first, fmt.Sprintf("t%d: v0", term))
	}
	fmt.Fprintf(&b, `deals: {require: [{if: {t0: v1}, then: {t1: [v0, v1]}}]}
procedures:
  talks: {on_amendment: stay, amenders: %s, stages: [{members: parties, rule: unanimous, window: 30d}]}
plans: {deal: {terms: {%s}}}
script: [{at: 0h, propose: deal, by: m}]
`, d.amenders, strings.Join(first, ", "))
	return b.String()
}

// allDeals returns the legal texts of a scenario whose terms are choices.
func allDeals(s *model.Scenario) [][]terms.Setting {
	all := [][]terms.Setting{nil}
	for _, term := range s.Charter.Terms {
		var longer [][]terms.Setting
		for _, text := range all {
			for _, o := range term.Options {
				longer = append(longer, append(slices.Clip(text), terms.Setting{Term: term.ID, Value: terms.Choice(o)}))
			}
		}
		all = longer
	}
	return slices.DeleteFunc(all, func(text []terms.Setting) bool { return !legal(s, text) })
}

// hasDeal reports whether all capitals accept some text.
func hasDeal(s *model.Scenario) bool {
	return slices.ContainsFunc(allDeals(s), func(text []terms.Setting) bool {
		return !slices.ContainsFunc(s.Parties, func(p model.Party) bool { return !accepts(s, p.Capital, text) })
	})
}
