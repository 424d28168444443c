package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestPolicies(t *testing.T) {
	s := mustParse(t, `capitals:
  london: {policy: scripted, scores: {force: {un: 10, none: -0.5}, truce: {true: 20}, troops: {">= 10000": 5}, guards: {"london, paris": 1, paris: 2}}, walk_away: 12}
  paris: {policy: silence}
  kyiv:
    scores: {force: {un: 1}}
    policy:
      replies_in: 6h
      otherwise: abstain
      red_lines: {force: [coalition], troops: "> 5000"}
      concession: {conceder: 3, initial: 0.1, over: 10d}
      joins: {troops: {when: 2, value: 2000, requires: [peace, {consented: moscow}]}, truce: 1, force: }
  moscow: {scores: {force: {un: 1}}, policy: {concession: {boulware: 0.2}}}
  oslo: {scores: {force: {un: 1}}, policy: {concession: {linear: true}}}
  bern: {scores: {force: {un: 1}}, policy: {concession: {exponent: 0.5}}}`)
	in := func(term string, v ...terms.Value) terms.Test {
		return terms.Test{Term: term, Op: terms.OpIn, Values: v}
	}
	twelve := terms.Int(12)
	testutil.CheckEqual(t, "london", s.Parties[0], model.Party{Capital: "london", WalkAway: &twelve, Scores: []model.Score{
		{Term: "force", Test: in("force", terms.Choice("un")), Points: terms.Int(10)},
		{Term: "force", Test: in("force", terms.Choice("none")), Points: -terms.One / 2},
		{Term: "truce", Test: in("truce", terms.Flag(true)), Points: terms.Int(20)},
		{Term: "troops", Test: terms.Test{Term: "troops", Op: terms.OpAtLeast, Values: []terms.Value{terms.Quantity(terms.Int(10000))}}, Points: terms.Int(5)},
		{Term: "guards", Test: in("guards", terms.Set("london", "paris")), Points: terms.One},
		{Term: "guards", Test: in("guards", terms.Set("paris")), Points: terms.Int(2)},
	}})
	testutil.CheckEqual(t, "paris", s.Parties[1].Policy, &model.Policy{Otherwise: model.AnswerSilence})
	two := terms.Quantity(terms.Int(2000))
	testutil.CheckEqual(t, "kyiv", s.Parties[2].Policy, &model.Policy{
		RepliesIn: model.Span{Min: 6 * terms.Hour, Max: 6 * terms.Hour}, Otherwise: model.AnswerAbstain,
		RedLines: [][]terms.Test{{in("force", terms.Choice("coalition")),
			{Term: "troops", Op: terms.OpMore, Values: []terms.Value{terms.Quantity(terms.Int(5000))}}}},
		Concession: &model.Concession{Exponent: 3, Initial: 0.1, Over: 10 * terms.Day},
		Joins: []model.Join{
			{Term: "troops", Others: 2, Value: &two, Requires: []terms.Condition{{Plan: "peace", Is: "adopted"}, {Consented: []string{"moscow"}, To: "peace"}}},
			{Term: "truce", Others: 1}, {Term: "force"},
		},
	})
	for i, exponent := range []float64{0.2, 1, 0.5} {
		testutil.CheckEqual(t, "concession of "+s.Parties[3+i].Capital, s.Parties[3+i].Policy.Concession, &model.Concession{Exponent: exponent, Over: 30 * terms.Day})
	}
}
