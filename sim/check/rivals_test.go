package check

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// TestRivalsAndVetoers plays votes with rivals, common deadlines and requests for time in both evaluations.
// It judges them by the moves and events alone. Under version 6, the same moves must pass over a vetoer.
func TestRivalsAndVetoers(t *testing.T) {
	talks := max(100, *conferences/4)
	if testing.Short() {
		talks = 100
	}
	for _, edition := range []terms.Edition{6, 8} {
		seen := map[string]int{}
		for seed := range uint64(talks) {
			x := newRivalTalks(t, edition, seed, seen)
			for range 70 {
				if fault := x.playNext(); fault != "" {
					t.Fatalf("edition %d, seed %d: %s\n%s", edition, seed, fault, x.transcript(x.charter, len(x.moves)-1))
				}
			}
		}
		want := []string{passedOver, string(terms.ReasonRival), bothPassed}
		if edition == 8 {
			want = []string{string(terms.ReasonRival), bothPassed, string(terms.ReasonUnheard), string(terms.EventVoteExtended)}
		}
		for _, name := range want {
			if seen[name] == 0 {
				t.Errorf("under edition %d, the moves never show %q", edition, name)
			}
		}
	}
}

const passedOver, bothPassed = "a vetoer is passed over", "two rivals pass together"

// rivalTalks is a conference in which a has a veto in one of two stages, or in all.
type rivalTalks struct {
	*pair
	charter *terms.Charter
	random  *rand.Rand
	seen    map[string]int
	plans   map[string]*followed
}

// followed is what the moves and events have shown of a plan.
type followed struct {
	draft    *terms.Draft
	lasts    bool          // it is adopted, and not over
	since    terms.Instant // the vote on this text in this stage began
	mayVeto  bool          // a has a veto in the present stage
	vetoed   bool          // a has vetoed it
	hadItsGo bool          // a has answered this text, or had a full window for it
	consents bool          // a has consented to this text on a condition
}

var rivalPlans = []string{"p", "q", "r", "s"}

func newRivalTalks(t *testing.T, edition terms.Edition, seed uint64, seen map[string]int) *rivalTalks {
	r := rand.New(rand.NewPCG(seed, 1))
	procedure := terms.Procedure{Name: "talks", Callers: anyOf(r, nil, nil, []string{"b"}, []string{"b", "c"})}
	if r.IntN(2) == 0 {
		procedure.OnAmendment = terms.Stay
	}
	stages := anyOf(r, 1, 2)
	withVeto := r.IntN(stages)
	for i := range stages {
		s := terms.Stage{Name: fmt.Sprint("vote", i), Members: vetoCapitals, Rule: terms.Rule{Kind: terms.RuleYes, N: 2},
			Decides: anyOf(r, terms.WhenWon, terms.AtClose, terms.FailsAtDeadline), Silence: anyOf(r, "", "", "", terms.SilenceConsent)}
		if i == withVeto || r.IntN(2) == 0 {
			s.Rule = terms.Rule{Kind: terms.RuleAll, Rules: []terms.Rule{s.Rule, {Kind: terms.RuleNoObjectionFrom, Capitals: []string{"a"}}}}
		}
		if s.Window = anyOf(r, 0, 2*hour, 2*hour); s.Window == 0 {
			s.Closes = start.Add(hour * terms.Duration(3+i))
		}
		procedure.Stages = append(procedure.Stages, s)
	}
	c := &terms.Charter{Conference: "test", Start: start, Edition: edition, Procedures: []terms.Procedure{procedure}, Terms: testTerms()}
	for _, id := range vetoCapitals {
		c.Capitals = append(c.Capitals, terms.Capital{ID: id, Role: terms.Belligerent})
	}
	p, refusal := newPair(c)
	if refusal != "" {
		t.Fatal(refusal)
	}
	return &rivalTalks{p, c, r, seen, map[string]*followed{}}
}

func (x *rivalTalks) draw() terms.Move {
	r := x.random
	m := terms.Move{Conference: "test", Time: x.state.Now(), Capital: anyOf(r, vetoCapitals...), Plan: anyOf(r, rivalPlans...)}
	m.Verb = anyOf(r, terms.VerbPropose, terms.VerbPropose, terms.VerbPropose, terms.VerbAmend, terms.VerbVeto, terms.VerbExtend, terms.VerbExtend,
		terms.VerbConsent, terms.VerbConsent, terms.VerbConsent, terms.VerbConsent, terms.VerbConsent, terms.VerbClock,
		anyOf(r, terms.VerbCall, terms.VerbObject, terms.VerbAbstain, terms.VerbLift, terms.VerbLeave, terms.VerbReturn))
	text := []terms.Setting{{Term: "force", Value: terms.Choice(anyOf(r, "none", "un", "nato"))}}
	switch m.Verb {
	case terms.VerbPropose:
		other := []string{anyOf(r, rivalPlans...)}
		m.Draft = &terms.Draft{Procedure: "talks", Terms: text, Lasts: 3 * hour, RivalOf: other, Replaces: anyOf(r, nil, nil, nil, other)}
		if r.IntN(4) == 0 {
			m.Draft.Requires = []terms.Condition{{Plan: anyOf(r, rivalPlans...), Is: string(terms.Adopted)}}
		}
	case terms.VerbAmend:
		m.Set = text
	case terms.VerbVeto, terms.VerbLift:
		m.Capital = "a"
	case terms.VerbExtend:
		m.For, m.Version = anyOf(r, hour, hour, 2*hour, 0), anyOf(r, 0, x.state.Version(m.Plan))
		if r.IntN(4) == 0 {
			m.For, m.Until = 0, m.Time.Add(anyOf(r, 2*hour, 3*hour))
		}
	case terms.VerbConsent:
		m.If = anyOf(r, nil, nil, &terms.Condition{Plan: anyOf(r, rivalPlans...), Is: anyOf(r, "adopted", "adopted", "in-force", "open")})
	case terms.VerbClock:
		m.Plan, m.Time = "", m.Time.Add(hour)
	case terms.VerbLeave, terms.VerbReturn:
		m.Plan = ""
	}
	return m
}

// playNext plays a move, and returns what is wrong, or "".
func (x *rivalTalks) playNext() string {
	m := x.draw()
	if fault := x.play(m); fault != "" {
		return fault
	}
	entry := terms.Entry{Move: m, Result: x.results[len(x.results)-1]}
	deadlines, effects := entry.SplitEvents()
	if fault := x.takeEvents(deadlines, &m); fault != "" {
		return fault
	}
	if !entry.Result.Refused {
		x.takeMove(&m)
	}
	return x.takeEvents(effects, &m)
}

func (x *rivalTalks) takeMove(m *terms.Move) {
	if m.Verb == terms.VerbPropose {
		old := x.plans[m.Plan]
		x.plans[m.Plan] = &followed{draft: m.Draft, vetoed: old != nil && old.vetoed}
	}
	p := x.plans[m.Plan]
	if m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend {
		p.since, p.hadItsGo, p.consents = m.Time, m.Capital == "a", false
	}
	if m.Capital == "a" && (m.IsAnswer() || m.Verb == terms.VerbLift) {
		p.vetoed = p.vetoed || m.Verb == terms.VerbVeto
		onlyObjects := !p.mayVeto && m.Verb == terms.VerbObject
		p.hadItsGo, p.consents = p.hadItsGo || m.If == nil && !onlyObjects, m.If != nil
	}
}

func (x *rivalTalks) takeEvents(events []terms.Event, m *terms.Move) string {
	for _, e := range events {
		x.seen[string(e.Kind)]++
		for _, why := range e.Reasons {
			x.seen[string(why.Kind)]++
			if why.Facts.BothPassed {
				x.seen[bothPassed]++
			}
		}
		switch p := x.plans[e.Plan]; {
		case e.Kind == terms.EventStageOpened:
			p.since, p.mayVeto = e.Time, x.stage(e.Stage).Rule.Kind == terms.RuleAll
		case e.Kind == terms.EventExpired:
			p.lasts = false
		case e.Kind == terms.EventStagePassed && x.passesOver(p, &e, m):
			x.seen[passedOver]++
			if x.charter.Edition >= 8 {
				return passedOver
			}
		case e.Kind == terms.EventDecided && e.Detail == string(terms.Adopted):
			p.lasts = true
			for id, q := range x.plans {
				isRival := id != e.Plan && (slices.Contains(p.draft.RivalOf, id) || slices.Contains(q.draft.RivalOf, e.Plan))
				if isRival && q.lasts && !slices.Contains(p.draft.Replaces, id) {
					return fmt.Sprintf("%s is adopted beside its rival %s", e.Plan, id)
				}
			}
		}
	}
	return ""
}

func (x *rivalTalks) stage(name string) terms.Stage {
	stages := x.charter.Procedures[0].Stages
	return stages[slices.IndexFunc(stages, func(s terms.Stage) bool { return s.Name == name })]
}

// passesOver reports whether a stage in which a has a veto has passed without its say, although it has vetoed the plan.
func (x *rivalTalks) passesOver(p *followed, e *terms.Event, m *terms.Move) bool {
	procedure, stage := &x.charter.Procedures[0], x.stage(e.Stage)
	hadWindow := stage.Window > 0 && e.Time.Sub(p.since) >= stage.Window
	hasConsented := (p.consents || hadWindow) && slices.Contains(e.Tally.Consent, "a")
	p.hadItsGo = p.hadItsGo || hasConsented || p.mayVeto && (hadWindow || slices.Contains(e.Tally.Object, "a"))
	isRightlyCalled := e.Detail == string(terms.ClosedByCall) && (m.Capital == "a" || len(procedure.Callers) > 0)
	hasLeft := x.state.HasLeft("a") || m.Verb == terms.VerbReturn && m.Capital == "a"
	return p.vetoed && stage.Rule.Kind == terms.RuleAll && !p.hadItsGo && !isRightlyCalled && !hasLeft
}
