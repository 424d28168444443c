// Package copies says which version of each plan a node holds. The table of parley log and the bands of
// the page both word this.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package copies

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Plan is a plan as a local read gives it, without the answers other than vetoes.
type Plan struct {
	ID      string          `json:"plan"`
	Version int             `json:"version"`         // 0: the copy lacks the plan
	State   string          `json:"state"`           // the outcome or, once an agreement has begun or ended, its status
	Stage   string          `json:"stage,omitempty"` // while it is open
	Terms   []terms.Setting `json:"terms,omitempty"`
	Vetoes  []string        `json:"vetoes,omitempty"` // while it is open: the capitals whose vetoes stand

	ReplacedBy string `json:"replaced_by,omitempty"` // if it has expired: the plan that replaced it
}

// Copy has the plans of one node, in the order of their proposals.
type Copy []Plan

// Of returns the copy that a local read has given.
func Of(plans []terms.PlanView) Copy {
	c := Copy{}
	for i := range plans {
		v := &plans[i]
		p := Plan{ID: v.ID, Version: v.Version, State: string(v.Outcome), Terms: v.Terms}
		if v.Outcome == terms.Open {
			p.Stage = v.Stage
			for _, veto := range v.Vetoes {
				p.Vetoes = append(p.Vetoes, veto.Capital)
			}
		}
		if a := v.Agreement; a != nil && a.Status != terms.Awaiting {
			p.State = string(a.Status)
			if end := a.Facts.Ending; end != nil {
				p.ReplacedBy = end.ReplacedBy
			}
		}
		c = append(c, p)
	}
	return c
}

// Plan returns the plan with an id, which has version 0 if the copy lacks it.
func (c Copy) Plan(id string) Plan {
	if i := slices.IndexFunc(c, func(p Plan) bool { return p.ID == id }); i >= 0 {
		return c[i]
	}
	return Plan{ID: id}
}

// Differing returns the settings of a text that some of the other texts lack.
func Differing(text []terms.Setting, others ...[]terms.Setting) []terms.Setting {
	return slices.DeleteFunc(slices.Clone(text), func(s terms.Setting) bool {
		isSame := func(x terms.Setting) bool { return x.Term == s.Term && x.Value.Equal(s.Value) }
		return !slices.ContainsFunc(others, func(other []terms.Setting) bool { return !slices.ContainsFunc(other, isSame) })
	})
}

// History has the copy after each move of a record.
type History []Copy

// Note adds the next move, which the state has just applied.
func (h *History) Note(state *terms.State, e *terms.Entry) {
	now := h.After(len(*h))
	hasVeto := slices.ContainsFunc(now, func(p Plan) bool { return p.Vetoes != nil })
	if len(e.Result.Events) > 0 || e.Move.Verb == terms.VerbVeto || hasVeto { // a veto comes and goes without an event
		now = Of(state.Plans())
	}
	*h = append(*h, now)
}

// After returns the copy of a node that has applied so many moves.
func (h History) After(moves int) Copy {
	if moves = min(moves, len(h)); moves == 0 {
		return Copy{}
	}
	return h[moves-1]
}

// Count is the number of consents among those whom a stage asks. It is zero after a move that is no part of a vote.
type Count struct{ Yes, Asked int }

// Replay applies a record, and returns the copy and the count after each move.
func Replay(record []terms.Entry) (History, []Count) {
	isChecked := func(*terms.Submission, []byte) bool { return true } // by the nodes
	state := terms.New(terms.Options{Verify: isChecked})
	history, counts := make(History, 0, len(record)), make([]Count, len(record))
	for i := range record {
		state.Apply(&record[i].Move)
		history.Note(state, &record[i])
		if t := TallyAfter(state, &record[i]); t != nil {
			counts[i] = Count{len(t.Consent), Asked(t)}
		}
	}
	return history, counts
}

// TallyAfter returns the tally of the stage in which a move was made, or nil.
func TallyAfter(state *terms.State, e *terms.Entry) *terms.Tally {
	m := &e.Move
	isInVote := m.IsAnswer() || m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend || m.Verb == terms.VerbLift
	if e.Result.Refused || !isInVote {
		return nil
	}
	_, events := e.SplitEvents()
	for i := range events {
		if events[i].Plan == m.Plan && events[i].Tally != nil {
			return events[i].Tally
		}
	}
	if v, has := state.Plan(m.Plan); has && v.Outcome == terms.Open {
		return &v.Tally
	}
	return nil
}

// Asked counts the capitals of a tally.
func Asked(t *terms.Tally) int {
	return len(t.Consent) + len(t.Object) + len(t.Abstain) + len(t.Absent)
}
