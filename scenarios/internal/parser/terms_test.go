package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestTerms(t *testing.T) {
	s := mustParse(t, `terms:
  a: {quantity: -5..5}
  b: {quantity: 0.5 .. 2.5, step: 0.25, unit: km}
  c: {duration: any}
  d: {duration: 1d}
  e: {set: any}
  f: {set: [parties, paris]}
  g: {choice: [yes, no, 2022, 1e3]}
  no: {flag: }
plans:
  p: {terms: {a: -3.5, b: 0.75, c: 1d12h, d: 24h, e: [moscow, everyone], f: kyiv, g: no, no: True}, lasts: c}
  q: {lasts: 3d, collapses_after: 2, requires: [p, {pledged: a, by_at_least: 2}]}`)
	testutil.CheckEqual(t, "term a", s.Charter.Terms[0], terms.Term{ID: "a", Kind: terms.KindQuantity, Min: -terms.Int(5), Max: terms.Int(5)})
	testutil.CheckEqual(t, "term b", s.Charter.Terms[1], terms.Term{ID: "b", Kind: terms.KindQuantity, Min: terms.One / 2, Max: terms.Int(5) / 2,
		Step: terms.One / 4, Unit: "km"})
	testutil.CheckEqual(t, "durations of term c", s.Charter.Terms[2].Durations, []terms.Duration(nil))
	testutil.CheckEqual(t, "durations of term d", s.Charter.Terms[3].Durations, []terms.Duration{terms.Day})
	testutil.CheckEqual(t, "members of term e", s.Charter.Terms[4].Members, []string(nil))
	testutil.CheckEqual(t, "members of term f", s.Charter.Terms[5].Members, []string{"kyiv", "moscow", "paris"})
	testutil.CheckEqual(t, "options of term g", s.Charter.Terms[6].Options, []string{"yes", "no", "2022", "1e3"})
	testutil.CheckEqual(t, "terms of plan p", s.Plans[0].Draft.Terms, []terms.Setting{
		{Term: "a", Value: terms.Quantity(-terms.Int(7) / 2)},
		{Term: "b", Value: terms.Quantity(terms.Int(3) / 4)},
		{Term: "c", Value: terms.Span(36 * terms.Hour)},
		{Term: "d", Value: terms.Span(terms.Day)},
		{Term: "e", Value: terms.Set("kyiv", "london", "moscow", "paris")},
		{Term: "f", Value: terms.Set("kyiv")},
		{Term: "g", Value: terms.Choice("no")},
		{Term: "no", Value: terms.Flag(true)},
	})
	testutil.CheckEqual(t, "lasts and collapses_after", []any{s.Plans[0].Draft.LastsTerm, s.Plans[1].Draft.Lasts, s.Plans[1].Draft.CollapsesAfter},
		[]any{"c", 3 * terms.Day, 2})
	testutil.CheckEqual(t, "requires", s.Plans[1].Draft.Requires, []terms.Condition{{Plan: "p", Is: "adopted"}, {Pledged: "a", ByAtLeast: 2}})
}
