package check

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// successionMove returns a random move of a conference in which most plans replace others.
func (g *generator) successionMove(w *world) terms.Move {
	capitals, plans := []string{"a", "b", "c", "d"}, []string{"v", "w", "x", "y", "z"}
	m := terms.Move{Conference: "h", Time: w.now, Capital: g.pickOne(capitals), Plan: g.pickOne(plans)}
	switch p := w.plan(m.Plan); {
	case p == nil || p.Outcome == terms.Withdrawn:
		m.Verb, m.Draft = terms.VerbPropose, &terms.Draft{Procedure: "p"}
		if g.chance(15) {
			m.Draft.Procedure = "decision"
		}
		if g.chance(30) {
			g.agreement(m.Draft, m.Plan, capitals, capitals)
		} else if g.chance(70) {
			m.Draft.Starts = terms.MomentAt(start.Add(4 * day))
		}
		for _, id := range plans {
			if old := w.plan(id); old != nil && old.agreement != nil && g.chance(70) || g.chance(5) {
				m.Draft.Replaces = append(m.Draft.Replaces, id)
			}
		}
	case g.chance(10):
		m.Verb, m.Plan, m.Time = terms.VerbClock, "", w.now.Add(day)
	case g.chance(10):
		m.Verb = terms.VerbWithdraw
	case g.chance(15):
		m.Verb = terms.VerbDenounce
	default:
		m.Verb = terms.VerbConsent
	}
	return m
}

// replacementFault checks that no replacement is overdue, and that none that the last move brought was early.
func (p *pair) replacementFault(counts map[string]int) string {
	for _, next := range p.state.Plans() {
		for _, id := range p.state.Draft(next.ID).Replaces {
			old, _ := p.state.Plan(id)
			if next.Agreement == nil || next.Agreement.Status != terms.InForce || old.Agreement.Facts.Ending != nil {
				continue
			}
			counts["waiting"]++
			if len(old.Agreement.NotBoundBy(next.Agreement)) == 0 {
				return fmt.Sprintf("%s has not replaced %s", next.ID, id)
			}
		}
	}
	last := len(p.moves) - 1
	for _, e := range p.results[last].Events {
		if e.Kind != terms.EventExpired || e.Facts.Ending.ReplacedBy == "" {
			continue
		}
		counts[string(p.moves[last].Verb)]++
		old, next := p.world.plan(e.Plan).agreement, p.world.plan(e.Facts.Ending.ReplacedBy).agreement
		wasNeverBound := func(id string) bool { return !next.binds(id) && !next.isOut(id, denounced, excluded) }
		if next.Since == 0 || next.Since > e.Time || slices.ContainsFunc(old.Bound, wasNeverBound) {
			return e.Plan + " was replaced too early"
		}
		if old.Since == 0 {
			counts["never started"]++
		}
		if next.replacedBy != "" {
			counts["chain"]++
		}
	}
	return ""
}

func TestAnAgreementEndsAsSoonAsItsSuccessorBindsAll(t *testing.T) {
	counts := map[string]int{}
	for seed := range 120 {
		g := &generator{data: make([]byte, 4000), from: start}
		_, _ = rand.NewChaCha8([32]byte{byte(seed)}).Read(g.data)
		c := charterWithUN()
		c.Edition = terms.Edition(2 + seed%3)
		c.Procedures[0].Stages[0].Rule.N = 1 + seed%2
		decision := terms.Procedure{Name: "decision", Stages: c.Procedures[0].Stages, Binds: []string{"a", "b", "c"}}
		c.Procedures = append(c.Procedures, decision)
		p, refusal := newPair(c)
		if refusal != "" {
			t.Fatal(refusal)
		}
		for i := range 60 {
			fault := p.play(g.successionMove(p.world))
			if fault == "" {
				fault = p.replacementFault(counts)
			}
			if fault != "" {
				t.Fatalf("seed %d: %s\n%s", seed, fault, p.transcript(c, i))
			}
		}
	}
	for _, kind := range []string{"waiting", "consent", "denounce", "clock", "never started", "chain"} {
		if counts[kind] == 0 {
			t.Errorf("no replacement of the kind %q, only %v", kind, counts)
		}
	}
}

func TestAWrongSuccessorIsFound(t *testing.T) {
	peace := &terms.Draft{Procedure: "p", Replaces: []string{"truce"}}
	h := play(t, charterWithUN(),
		terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "truce", Draft: &terms.Draft{Procedure: "p"}},
		terms.Move{Capital: "b", Verb: terms.VerbConsent, Plan: "truce"},
		terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "peace", Draft: peace},
		terms.Move{Capital: "b", Verb: terms.VerbConsent, Plan: "peace"})
	h.plans[0].Agreement.Facts.Ending.ReplacedBy = "pause"
	const want = `ReplacedBy: recomputing from the record gives "peace"`
	if r := Outcomes(h.entries, h.plans); r.Held || !strings.Contains(r.Detail, want) {
		t.Errorf("got %+v, want %q", r, want)
	}
}
