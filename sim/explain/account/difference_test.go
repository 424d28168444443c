package account

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
)

func consentAt(at terms.Instant) terms.Move {
	return terms.Move{Capital: "south", Verb: terms.VerbConsent, Plan: "truce", Time: at}
}

func TestALostMoveIsMatchedWithItsNearestLike(t *testing.T) {
	all := []*terms.Entry{{Move: consentAt(10)}, {Move: consentAt(20)}, {Move: consentAt(30)}}
	for at, want := range map[terms.Instant]int{1: 0, 15: 0, 19: 1, 21: 1, 40: 2} {
		if got := slices.Index(all, nearest(all, new(consentAt(at)), at)); got != want {
			t.Errorf("at %d: got entry %d, want %d", at, got, want)
		}
	}
}

func TestAnAnswerPrecedesOnlyALaterText(t *testing.T) {
	vote := &round{version: 2, opened: 10}
	for name, x := range map[string]struct {
		version int
		made    terms.Instant
		want    bool
	}{
		"to the old text, before the new": {1, 9, true},
		"to the old text, with the new":   {1, 10, false},
		"to the new text":                 {2, 9, false},
		"to any text":                     {0, 9, false},
	} {
		held := heldMove{Move: consentAt(x.made)}
		held.Version, held.from = x.version, x.made
		if got := held.precedesText(new(consentAt(11)), vote); got != x.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestARecordShowsWhoHasAnsweredWhichPlan(t *testing.T) {
	r := &sim.Report{Record: []terms.Entry{{Move: consentAt(1)}}}
	for x, want := range map[[2]string]bool{{"south", "truce"}: true, {"north", "truce"}: false, {"south", "peace"}: false} {
		if got := hasAnswered(r, x[0], x[1]); got != want {
			t.Errorf("%s: got %v", x, got)
		}
	}
}

func TestWhichMovesOutlastTheirRound(t *testing.T) {
	for verb, want := range map[terms.Verb]int{terms.VerbVeto: 1, terms.VerbLift: 1, terms.VerbConsent: 0} {
		first := &round{moves: []*terms.Entry{{Move: terms.Move{Verb: verb, Plan: "truce"}}}}
		if got := len(standingIn([]*round{first, {}})); got != want {
			t.Errorf("%s: %d moves stand, want %d", verb, got, want)
		}
	}
}

func TestARoundHasTheMovesOnItsPlanOrOnNone(t *testing.T) {
	for plan, want := range map[string]int{"truce": 1, "": 1, "peace": 0} {
		r := &sim.Report{Record: []terms.Entry{{Move: terms.Move{Plan: plan}}}}
		if got := len(roundsOf(r, "truce")[0].moves); got != want {
			t.Errorf("%q: got %d moves, want %d", plan, got, want)
		}
	}
}

func TestOneMoveMakesUpForOneOfItsLikes(t *testing.T) {
	all := []*terms.Entry{{Move: consentAt(1)}, {Move: consentAt(2)}}
	if got := lacking(all, []*terms.Entry{{Move: consentAt(3)}}); !slices.Equal(got, all[1:]) {
		t.Errorf("got %v", got)
	}
}

func TestALateAnswerCountsOnlyInAVote(t *testing.T) {
	opening := terms.Entry{Move: terms.Move{Capital: "lake", Number: 7}}
	opening.Result.Events = []terms.Event{{Kind: terms.EventStageOpened, Plan: "truce", Stage: "second"}}
	late := terms.Entry{Move: consentAt(5)}
	for want, record := range map[bool][]terms.Entry{true: {opening, late}, false: {late}} {
		d := difference{run: &Run{report: &sim.Report{Record: record}}, with: &terms.PlanView{ID: "truce"}}
		if got := d.countsLater(&heldMove{Move: late.Move}); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

func TestTheFirstPartyIsMarkedWithItsLastHindrance(t *testing.T) {
	step := Hindrance{Move: terms.Move{Capital: "south", Verb: terms.VerbWithdraw}}
	p := &Plan{Answers: []Answer{{Capital: "south"}, {Capital: "north"}}, Hindrances: []Hindrance{step, step}}
	new(Book).markParties(p)
	if p.Answers[0].Fault != &p.Hindrances[1] || p.Answers[1].Fault != nil {
		t.Errorf("got %+v", p.Answers)
	}
}

func TestWhoTurnsAVote(t *testing.T) {
	s, err := scenarios.Parse("s.yaml", edit.WithEarlierFormat([]byte(`capitals: [north, south, isle]
procedure: {window: 3d, rule: {consent_of: [north, south]}}
plans: {truce: {terms: [Stop firing]}}`)))
	if err != nil {
		t.Fatal(err)
	}
	ballot, err := s.Charter.StageBallot(s.Charter.Procedure("talks"), 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	open := &terms.PlanView{Tally: terms.Tally{Consent: []string{"north"}}}
	was := positionsIn(ballot, &round{}, open)
	if !slices.Equal(was, []terms.Position{terms.Consent, terms.Absent, terms.Absent}) {
		t.Errorf("an open vote counts %v", was)
	}
	if got := turning(ballot, was, slices.Repeat([]terms.Position{terms.Consent}, 3), []int{1, 2}); !slices.Equal(got, []int{1}) {
		t.Errorf("got the voters %v, want only South", got)
	}
}

func TestAMoveThatWasTakenBeforeTheCloseIsNotHeldBack(t *testing.T) {
	held := heldMove{Move: consentAt(9)}
	held.from, held.until = 2, 9
	d := difference{run: &Run{heldBy: map[string][]*heldMove{"south": {&held}}}}
	if h := d.heldBack(new(consentAt(2)), &round{closed: 10}); h != nil {
		t.Errorf("got %+v", h)
	}
}

// hasAnswered reports whether a record has an answer of a capital to any version of a plan.
func hasAnswered(r *sim.Report, capital, plan string) bool {
	return slices.ContainsFunc(r.Record, func(e terms.Entry) bool {
		return e.Move.Capital == capital && e.Move.Plan == plan && e.Move.IsAnswer()
	})
}
