package tabled_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/tabled"
)

const file = `scenario: s
capitals:
  envoy: {role: mediator}
  north: {%s}
  south: {policy: {}}
terms:
  watch: {choice: [secret, bridge, own, un, none]}
  pay: {title: Pay, choice: [much, little]}
  guns: {quantity: 0..9000, step: 0.1}
  truce: {duration: [10d, 20d, 30d]}
  jets: {flag: true}
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans:
  draft: {terms: {watch: un, guns: 100, truce: 10d}}
  idea: {working: true, terms: {watch: bridge}}
  mine: {working: true, terms: {watch: own}}
script:
  - {at: 0h, propose: draft, by: envoy}
  - {at: 0h, propose: idea, by: envoy}
  - {at: 0h, propose: mine, by: %s}
`

// version describes the articles of a reader's version, and North's limits and points in it.
func version(t *testing.T, north, holder, reader string, byPolicy ...terms.Move) string {
	t.Helper()
	whole, err := scenarios.Parse("-", fmt.Appendf(nil, file, north, holder))
	if err != nil {
		t.Fatal(err)
	}
	table, s := tabled.New(whole, reader), whole.For(reader, "draft")
	table.Take(terms.Move{Verb: terms.VerbPropose, Draft: &whole.Plan("draft").Draft}, false)
	for _, m := range byPolicy {
		table.Take(m, true)
	}
	table.Cut(s)
	var all []string
	for _, x := range s.Charter.Terms {
		switch x.Kind {
		case terms.KindChoice:
			all = append(all, fmt.Sprint(x.Name(), x.Options))
		case terms.KindQuantity:
			all = append(all, fmt.Sprintf("%s %s..%s by %s", x.Name(), x.Min, x.Max, x.Step))
		default:
			all = append(all, fmt.Sprint(x.Name(), " ", len(x.Durations)))
		}
	}
	add := func(kind string, limits ...[]terms.Test) {
		for _, limit := range limits {
			all = append(all, fmt.Sprintf("%s %s%v", kind, limit[0].Term, limit[0].Values))
		}
	}
	own := s.Parties[1]
	if p := own.Policy; p != nil {
		add("refuses", p.RedLines...)
		add("needs", p.Needs...)
		add("accepts", p.Accepts...)
	}
	for _, x := range own.Scores {
		add(x.Points.String()+" for", []terms.Test{x.Test})
	}
	return strings.Join(all, "; ")
}

func TestWhatAVersionHas(t *testing.T) {
	const onlyTabled = "watch[un]; guns 0..1000 by 0; truce 1"
	offer := func(option string) terms.Move {
		return terms.Move{Verb: terms.VerbAmend, Set: []terms.Setting{{Term: "watch", Value: terms.Choice(option)}}}
	}
	for name, c := range map[string][2]string{
		"a mediator has no position":  {version(t, "", "envoy", "envoy"), onlyTabled},
		"nor has one who only tries":  {version(t, "", "north, consents: false", "north"), onlyTabled},
		"the position of another":     {version(t, "", "south", "north"), "watch[un]; guns 0..1000 by 0; truce 1"},
		"its own, after the tabled":   {version(t, "", "north", "north"), "watch[un own]; guns 0..1000 by 0; truce 1"},
		"the limits of another":       {version(t, "policy: {needs: [{pay: much}]}", "envoy", "south"), onlyTabled},
		"red lines on what is tabled": {version(t, "policy: {red_lines: [{watch: [secret, un]}, {watch: none}, {pay: much}], accepts: [{watch: none}]}", "envoy", "north"), onlyTabled + "; refuses watch[un]; refuses watch[]"},
		"a need of something else":    {version(t, "policy: {needs: [{pay: much}]}", "envoy", "north"), "watch[un]; Untabled article 1[]; guns 0..1000 by 0; truce 1; needs untabled-1[]"},
		"points":                      {version(t, "scores: {watch: {secret: 9, un: 4}}", "envoy", "north"), onlyTabled + "; 4 for watch[un]"},
		"a walk-away without points":  {version(t, "policy: {}, scores: {watch: {secret: 9}}, walk_away: 3", "envoy", "north"), onlyTabled + "; 0 for guns[]"},
		"its column, but not whom it refuses": {version(t, `policy: {needs: [{pay: much}], accepts: [{watch: none}], red_lines: [{watch: secret}, {guns: "> 1000.5"}]}`, "north", "north"),
			"watch[un own none]; Pay[much]; guns 0..10000 by 0; truce 1; refuses guns[1000.5]; needs pay[much]; accepts watch[none]"},
		"the article of its red line": {version(t, `policy: {red_lines: [{jets: true}, {pay: much, truce: 10d}]}`, "north", "north"), "watch[un own]; guns 0..1000 by 0; truce 1; jets 0; refuses jets[true]"},
		"all but a secret": {version(t, `policy: {red_lines: [{watch: "!= secret"}, {guns: 7}, {pay: {set: false}}, {jets: true}]}`, "envoy", "north"),
			"watch[un]; Untabled article 1[]; guns 0..1000 by 0; truce 1; refuses watch[]; refuses guns[7]; refuses untabled-1[]"},
		"what a policy proposes": {version(t, "", "envoy", "north", terms.Move{Verb: terms.VerbPropose, Draft: &terms.Draft{Terms: offer("bridge").Set}}), "watch[un bridge]; guns 0..1000 by 0; truce 1"},
		"what a policy cites":    {version(t, "", "envoy", "north", terms.Move{Verb: terms.VerbVeto, Citing: []string{"pay"}}), "watch[un]; Untabled article 1[]; guns 0..1000 by 0; truce 1"},
		"offers":                 {version(t, "", "envoy", "north", offer("own"), offer("none"), offer("bridge")), "watch[un none untabled-1 untabled-2]; guns 0..1000 by 0; truce 1"},
	} {
		if c[0] != c[1] {
			t.Errorf("%s: got %s, want %s", name, c[0], c[1])
		}
	}
}
