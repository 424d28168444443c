package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// This file is about answers that a fault has sent to another text than their own.

// Shift is an answer of the script that counted for another version than in the run without faults.
type Shift struct {
	Move          terms.Move
	With, Without int
}

// countedAnswer is an answer of the script that the rules took.
type countedAnswer struct {
	*sim.Played
	version int // a move need not name it
}

func countedAnswers(r *sim.Report, plan string) (all []countedAnswer) {
	version := 0
	for _, it := range r.Timeline {
		m := it.Move
		switch {
		case it.Kind != sim.ItemMove || m == nil || m.Plan != plan || m.Code != "":
		case m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend:
			version++
		case m.IsAnswer() && m.Pos != model.Position{}:
			all = append(all, countedAnswer{m, version})
		}
	}
	return all
}

// shiftsOf compares the answers to a plan with those of the run without faults, which must be known.
func (r *Run) shiftsOf(plan string) (all []Shift) {
	others := countedAnswers(r.Faultless(), plan)
	for _, a := range countedAnswers(r.report, plan) {
		i := slices.IndexFunc(others, func(x countedAnswer) bool { return x.Pos == a.Pos && x.Capital == a.Capital })
		if i >= 0 && others[i].version != a.version {
			all = append(all, Shift{a.Move, a.version, others[i].version})
		}
	}
	return all
}

// IsStale reports whether a capital answered an old text, because a fault had kept the new one from it.
func (h *Hindrance) IsStale() bool { return h.Is == MissedAmendment || h.Is == MissedProposal }

// missedBy returns what a capital had not got when it made a move, or "" if it had the latest text.
func (r *Run) missedBy(m *sim.Played) Harm {
	if !m.Stale {
		return ""
	}
	amends := func(e terms.Event) bool {
		return e.Kind == terms.EventVersion && e.Plan == m.Plan && e.Version == m.Version+1
	}
	if slices.ContainsFunc(r.report.Record, func(e terms.Entry) bool { return slices.ContainsFunc(e.Result.Events, amends) }) {
		return MissedAmendment
	}
	return MissedProposal
}

// staleAnswer returns the answer to an old text that a capital has made during a stage, or nil.
func (m *machines) staleAnswer(capital, plan string, s *stage, end terms.Instant) *Hindrance {
	if m.run == nil {
		return nil
	}
	for _, x := range slices.Backward(m.run.heldBy[capital]) {
		if x.lacked != "" && x.Plan == plan && s.opened <= x.from && x.from <= end {
			h := m.lost(x, end, end)
			h.OldVersion = x.Version
			return &h
		}
	}
	return nil
}

// lateText returns the delay of the proposal or amendment of a round, if the script has answered while that was held up.
func (d *difference) lateText(before, in *round) []loss {
	if before.end.verb == "" || d.run.scenario.AnswersWait {
		return nil
	}
	text := before.moves[len(before.moves)-1]
	for _, x := range d.run.heldBy[text.Move.Capital] {
		isEarly := func(it sim.Item) bool {
			m := it.Move
			return m != nil && !m.Policy && m.IsAnswer() && m.Plan == d.with.ID && x.lastsAt(m.First)
		}
		if x.Number == text.Move.Number && slices.ContainsFunc(d.run.report.Timeline, isEarly) {
			return []loss{{d.book.machines.delayed(x, in.opened), text}}
		}
	}
	return nil
}
