package policy_test

import (
	"math"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// conference is a scenario in which the capital p proposes the plan "deal". The capital a can
// veto the plan, and b cannot.
const conference = `scenario: table
start: 2025-01-06T09:00:00Z
horizon: 20d
capitals: {a: , b: , c: , p: }
terms: {force: {choice: [none, un, nato]}, days: {duration: [14d, 30d]}, troops: {quantity: 0..9}}
procedures:
  plan: {stages: [{name: s, members: [a, b, c], rule: {all: [{yes: 2}, {no_objection_from: a}]}, window: 9d, decides: at-close}]}
plans: {deal: {terms: {force: un, days: 14d}}}
script: [{at: 0h, propose: deal, by: p}]
`

// newConference returns the scenario, the state after the proposal, and a function to make moves.
func newConference(t *testing.T) (*model.Scenario, *terms.State, func(by string, m terms.Move)) {
	t.Helper()
	s, err := scenarios.Parse("table.yaml", []byte(conference))
	if err != nil {
		t.Fatal(err)
	}
	state := terms.New(terms.Options{})
	state.Apply(&terms.Move{Verb: terms.VerbCharter, Charter: &s.Charter, Time: s.Start})
	move := func(by string, m terms.Move) {
		t.Helper()
		m.Capital, m.Number, m.Time = by, state.LastNumber(by)+1, s.Start
		if r := state.Apply(&m); r.Refused {
			t.Fatalf("the move %q of %s was refused: %s", m.Verb, by, r.Reason)
		}
	}
	draft := s.Plans[0].Draft
	move("p", terms.Move{Verb: terms.VerbPropose, Plan: "deal", Draft: &draft})
	return s, state, move
}

func hasChoice(term, value string) terms.Test {
	return terms.Test{Term: term, Op: terms.OpIn, Values: []terms.Value{terms.Choice(value)}}
}

var atLeast30Days = terms.Test{Term: "days", Op: terms.OpAtLeast, Values: []terms.Value{terms.Span(30 * terms.Day)}}

// answerOf returns what a capital's policy answers to the plan, one day after the proposal.
func answerOf(t *testing.T, capital string, party model.Party) policy.Reply {
	t.Helper()
	s, state, _ := newConference(t)
	party.Capital = capital
	p := policy.New(s, &party, 1)
	tasks := p.Tasks(state)
	if len(tasks) != 1 {
		t.Fatalf("the policy of %s has %d tasks, want one: to answer the plan", capital, len(tasks))
	}
	return p.Do(state, tasks[0], s.Start.Add(terms.Day))
}

func TestAnswers(t *testing.T) {
	forceUN := [][]terms.Test{{hasChoice("force", "un")}}
	number := func(n int64) *terms.Number { x := terms.Int(n); return &x }
	scores := []model.Score{{Term: "force", Test: hasChoice("force", "un"), Points: terms.Int(6)}, {Term: "force", Test: hasChoice("force", "none"), Points: terms.Int(10)}}
	for _, c := range []struct {
		name    string
		capital string
		party   model.Party
		verb    terms.Verb
		citing  []string
		again   terms.Duration // time from the start until the policy wants to be asked again; 0: never
	}{
		{"a red line, with a veto", "a", model.Party{Policy: &model.Policy{RedLines: forceUN}}, terms.VerbVeto, []string{"force"}, 0},
		{"a red line, without a veto", "b", model.Party{Policy: &model.Policy{RedLines: forceUN}}, terms.VerbObject, nil, 0},
		{"a red line that the text does not cross", "a", model.Party{Policy: &model.Policy{RedLines: [][]terms.Test{{hasChoice("force", "nato")}}}}, terms.VerbConsent, nil, 0},
		{"only one of two tests of a red line holds", "a", model.Party{Policy: &model.Policy{RedLines: [][]terms.Test{{hasChoice("force", "un"), atLeast30Days}}}}, terms.VerbConsent, nil, 0},
		{"a need that is not met", "b", model.Party{Policy: &model.Policy{Needs: [][]terms.Test{{atLeast30Days}}}}, terms.VerbSay, nil, 0},
		{"a need that is met", "b", model.Party{Policy: &model.Policy{Needs: forceUN}}, terms.VerbConsent, nil, 0},
		{"a red line is crossed, and a need is not met", "a", model.Party{Policy: &model.Policy{RedLines: forceUN, Needs: [][]terms.Test{{atLeast30Days}}}}, terms.VerbVeto, []string{"force"}, 0},
		{"otherwise abstain", "b", model.Party{Policy: &model.Policy{Otherwise: model.AnswerAbstain}}, terms.VerbAbstain, nil, 0},
		{"otherwise object", "b", model.Party{Policy: &model.Policy{Otherwise: model.AnswerObject}}, terms.VerbObject, nil, 0},
		{"otherwise silence", "b", model.Party{Policy: &model.Policy{Otherwise: model.AnswerSilence}}, "", nil, 0},
		{"score equal to the walk-away", "b", model.Party{Scores: scores, WalkAway: number(6), Policy: &model.Policy{}}, terms.VerbConsent, nil, 0},
		{"score below the walk-away", "b", model.Party{Scores: scores, WalkAway: number(7), Policy: &model.Policy{}}, terms.VerbObject, nil, 0},
		{"linear concession: accepts later", "b", model.Party{Scores: scores, WalkAway: number(2),
			Policy: &model.Policy{Concession: &model.Concession{Exponent: 1}}}, "", nil, 10 * terms.Day},
		{"fast concession: accepts after a day", "b", model.Party{Scores: scores, WalkAway: number(2),
			Policy: &model.Policy{Concession: &model.Concession{Exponent: 9}}}, terms.VerbConsent, nil, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := answerOf(t, c.capital, c.party)
			var verb terms.Verb
			if r.Move != nil {
				verb = r.Move.Verb
				if verb != terms.VerbSay && (r.Move.Plan != "deal" || r.Move.Version != 1) {
					t.Errorf("the answer is about %s, version %d; want deal, version 1", r.Move.Plan, r.Move.Version)
				}
				if !slices.Equal(r.Move.Citing, c.citing) {
					t.Errorf("the answer cites %v, want %v", r.Move.Citing, c.citing)
				}
			}
			if verb != c.verb {
				t.Errorf("got the move %q, want %q", verb, c.verb)
			}
			s, _, _ := newConference(t)
			if want := s.Start.Add(c.again); c.again > 0 && r.Again != want || c.again == 0 && r.Again != 0 {
				t.Errorf("the policy asks for its next question at %s, want it %s after the start of the run (%s). 1970 and 0h stand for “never”", r.Again, c.again, s.Start)
			}
		})
	}
}

func TestAnswersOnce(t *testing.T) {
	s, state, move := newConference(t)
	p := policy.New(s, &model.Party{Capital: "b", Policy: &model.Policy{}}, 1)
	task := p.Tasks(state)[0]
	move("b", terms.Move{Verb: terms.VerbObject, Plan: "deal"})
	if left := p.Tasks(state); len(left) != 0 {
		t.Errorf("b has answered, but still has the tasks %v", left)
	}
	if r := p.Do(state, task, s.Start); r.Move != nil {
		t.Errorf("b has objected, but its policy makes the move %+v", r.Move)
	}
	other := policy.New(s, &model.Party{Capital: "p", Policy: &model.Policy{}}, 1)
	if tasks := other.Tasks(state); len(tasks) != 0 {
		t.Errorf("p is not a member of the stage, but has the tasks %v", tasks)
	}
}

func TestJoin(t *testing.T) {
	s, state, move := newConference(t)
	value := terms.Quantity(terms.Int(3))
	p := policy.New(s, &model.Party{Capital: "p", Policy: &model.Policy{Joins: []model.Join{{Term: "troops", Others: 2, Value: &value}}}}, 1)
	move("a", terms.Move{Verb: terms.VerbPledge, Term: "troops"})
	move("b", terms.Move{Verb: terms.VerbPledge, Term: "troops", If: &terms.Condition{Plan: "deal", Is: "adopted"}})
	if tasks := p.Tasks(state); len(tasks) != 0 {
		t.Fatalf("p waits for two other pledges, and only one counts yet, but p has the tasks %v", tasks)
	}
	move("c", terms.Move{Verb: terms.VerbPledge, Term: "troops"})
	tasks := p.Tasks(state)
	if len(tasks) != 1 {
		t.Fatalf("two other pledges count, but p has %d tasks, want one: to pledge troops", len(tasks))
	}
	if r := p.Do(state, tasks[0], s.Start); r.Move == nil || r.Move.Verb != terms.VerbPledge || !r.Move.Value.Equal(value) {
		t.Errorf("got the move %+v, want a pledge of 3 troops", r.Move)
	}
	move("c", terms.Move{Verb: terms.VerbUnpledge, Term: "troops"})
	if r := p.Do(state, tasks[0], s.Start); r.Move != nil {
		t.Errorf("only one other pledge is left, but p makes the move %+v", r.Move)
	}
}

// alphaAt returns how much of the demands a capital has given up at the time t: 0.5 is half.
// This is alpha(t) in the formula in concession.go.
func alphaAt(c *model.Concession, t, period terms.Duration) float64 {
	return c.Initial + (1-c.Initial)*math.Pow(float64(t)/float64(period), 1/c.Exponent)
}

// TestConcession checks that TimeToReach returns the first minute at which alpha is high enough.
func TestConcession(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		c := &model.Concession{Exponent: rapid.Float64Range(0.05, 20).Draw(t, "beta"), Initial: rapid.Float64Range(0, 0.9).Draw(t, "kappa")}
		period := terms.Duration(rapid.IntRange(60, 86400*365).Draw(t, "period"))
		want := rapid.Float64Range(0, 1).Draw(t, "alpha")
		at := policy.TimeToReach(c, want, period)
		if got := alphaAt(c, at, period); got < want-1e-9 {
			t.Fatalf("TimeToReach returned %s, but then alpha is only %g, want %g", at, got, want)
		}
		if at > terms.Minute && at < period && alphaAt(c, at-terms.Minute, period) > want+1e-9 {
			t.Fatalf("alpha is higher than %g already one minute before the result of TimeToReach, %s", want, at)
		}
	})
}

func TestDraw(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		lo := terms.Duration(rapid.IntRange(0, 86400*30).Draw(t, "min"))
		hi := lo + terms.Duration(rapid.IntRange(0, 86400*30).Draw(t, "more"))
		seed := rapid.Int64().Draw(t, "seed")
		d := policy.Draw(seed, model.Span{Min: lo, Max: hi}, "a", "b")
		if d < lo || d > hi || d != policy.Draw(seed, model.Span{Min: lo, Max: hi}, "a", "b") {
			t.Fatalf("Draw returned %s, want a duration from %s to %s, and the same one at the next call", d, lo, hi)
		}
	})
	seen := map[terms.Duration]bool{}
	for seed := range int64(100) {
		seen[policy.Draw(seed, model.Span{Min: 0, Max: terms.Day}, "x")] = true
	}
	if len(seen) < 80 {
		t.Errorf("100 seeds gave %d different durations, want at least 80", len(seen))
	}
	if policy.Draw(1, model.Span{Max: terms.Day}, "ab", "c") == policy.Draw(1, model.Span{Max: terms.Day}, "a", "bc") {
		t.Error("Draw returned the same duration for the purpose “ab”, “c” as for the purpose “a”, “bc”, want two different durations")
	}
}

// TestDrawStaysTheSame checks that Draw returns the same durations as earlier versions of Parley.
// Otherwise nobody could repeat an old result.
func TestDrawStaysTheSame(t *testing.T) {
	day := model.Span{Max: terms.Day}
	for seed, want := range map[int64]terms.Duration{1: 74520, -7: 52560, 1 << 40: 65880} {
		if got := policy.Draw(seed, day, "kyiv", "truce v1 parties 1740927600"); got != want {
			t.Errorf("seed %d: Draw returned %d seconds, want %d", seed, got, want)
		}
	}
}

func TestBestScore(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var sheet []model.Score
		for range rapid.IntRange(0, 6).Draw(t, "lines") {
			points := terms.Int(rapid.Int64Range(-9, 9).Draw(t, "points"))
			if rapid.Bool().Draw(t, "bound") {
				n := terms.Int(rapid.Int64Range(0, 9).Draw(t, "n"))
				sheet = append(sheet, model.Score{Term: "troops", Points: points,
					Test: terms.Test{Term: "troops", Op: terms.OpAtLeast, Values: []terms.Value{terms.Quantity(n)}}})
			} else {
				option := rapid.SampledFrom([]string{"none", "un", "nato"}).Draw(t, "option")
				duplicate := slices.ContainsFunc(sheet, func(s model.Score) bool {
					return s.Term == "force" && s.Test.Values[0].Choice == option
				})
				if !duplicate {
					sheet = append(sheet, model.Score{Term: "force", Points: points, Test: hasChoice("force", option)})
				}
			}
		}
		for _, capital := range []string{"london", "paris"} {
			points := terms.Int(rapid.Int64Range(-9, 9).Draw(t, "points for "+capital))
			sheet = append(sheet, model.Score{Term: "guarantors", Points: points,
				Test: terms.Test{Term: "guarantors", Op: terms.OpIn, Values: []terms.Value{terms.Set(capital)}}})
		}
		text := []terms.Setting{
			{Term: "guarantors", Value: terms.Set(rapid.SliceOf(rapid.SampledFrom([]string{"london", "paris"})).Draw(t, "guarantors")...)},
			{Term: "force", Value: terms.Choice(rapid.SampledFrom([]string{"none", "un", "nato"}).Draw(t, "force"))},
			{Term: "troops", Value: terms.Quantity(terms.Int(rapid.Int64Range(0, 9).Draw(t, "troops")))},
		}
		if score, best := policy.ScoreOf(sheet, text), policy.BestScore(sheet); score > best {
			t.Fatalf("ScoreOf returned %s, which is more than BestScore, %s", score, best)
		}
	})
}
