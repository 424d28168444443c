package wording

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/contrast"
	"github.com/parley-sim/parley/sim/text"
)

// Faults says what faults did to the outcome of a plan.
type Faults struct {
	Changed  string   // how they changed the outcome, as a clause with a full stop; "" unless a replay shows that
	Lines    []string // what else they did
	Shifts   []string // the answers that count for another version without faults
	Without  string   // how the plan ends without the faults that changed the outcome
	Harmless string   // that they did not change the outcome; "" unless a replay shows that
	Short    string   // for a headline: what they did, if that has decided or may have

	Contrast *Contraster `json:"-"` // with the run that lacks them; set with Changed
}

// Sentences returns the parts in order, for a reader who gets no labels and no table.
func (f *Faults) Sentences() []string {
	switch {
	case f.Changed != "":
		return Without(slices.Concat([]string{"A fault changed the outcome: " + f.Changed}, f.Lines, f.Shifts, []string{f.Without}), []string{""})
	case f.Harmless != "":
		return slices.Concat(f.Shifts, []string{f.Harmless})
	}
	return Without(f.Lines, []string{""})
}

func (w Words) faultsOf(p *account.Plan) Faults {
	f := Faults{Short: w.faultInShort(p), Shifts: w.Shifts(p)}
	mayMatter := p.Cause != account.Parties || p.Faultless == nil || p.LooksOtherwise() || account.HarmIsUnknown(p)
	if !mayMatter && len(w.Book.Struck()) > 0 {
		f.Harmless = text.UpperFirst(w.ChangedNothing()) + "."
	}
	canName := len(w.Book.Failures()) > 0 // false for a redacted copy, and for a cluster
	switch this, other := w.Book.Compared(p); {
	case canName && other != nil:
		if w.contrasts[other] == nil {
			w.contrasts[other] = contrast.OfEach(other, this)
		}
		t := &Contraster{Words: w, C: w.contrasts[other](p.View.ID)}
		clause, named := t.ChangedBy(p)
		f.Changed = clause + t.Redirection(p) + EachEnough(p) + Unclosed(p) + "."
		f.Contrast, f.Without = t, t.OtherOutcome(p)
		if rest := slices.DeleteFunc(p.Timely(), IsOfSteps(named)); len(rest) > 0 {
			f.Lines = []string{"Also responsible: " + t.Located(rest) + "."}
		}
	case canName && p.FailsEitherWay():
		f.Lines = []string{w.WithoutFaults(p)}
	default:
		f.Lines = []string{w.Technical(p)}
	}
	return f
}

// ChangedNothing says as a clause that the faults of a run did not change the outcome. They can cancel out, so
// nothing is known of each.
func (w Words) ChangedNothing() string {
	return terse.Only(w.Book.HasSeveralFaults(), "taken together, ") + w.TheFaults() + " did not change the outcome"
}

func (w Words) faultInShort(p *account.Plan) string {
	if p.Stalled && p.View.Outcome == terms.Open {
		failures := account.FailuresOf(p.Hindrances)
		if p.Cause == account.Fault {
			failures = p.Culprits
		}
		return text.UpperFirst(w.Failures(w.Book.Lasting(failures))) + " left the nodes unable to commit."
	}
	isSure := func(h account.Hindrance) bool { return h.Is != account.HeardLate }
	switch {
	case p.Cause == account.Fault:
	case !slices.ContainsFunc(p.Deciding, isSure):
		return ""
	case p.Faultless != nil, slices.ContainsFunc(p.Deciding, func(h account.Hindrance) bool { return !p.IsShown(&h) }):
		return "Perhaps " + w.Cause(p) + "."
	}
	return text.UpperFirst(w.Cause(p)) + "."
}
