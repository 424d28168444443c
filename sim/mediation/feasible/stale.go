package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Contradiction is an assumed limit that a said move of its own party goes against. The move is a
// fact, so the limit is probably stale.
type Contradiction struct {
	Limit
	Consented []*Version // of each plan, the last that breaks the limit and has the party's consent
	Objected  []*Version // or in which it objected to the one value that it is assumed to need
}

// IsOn reports whether the move was on a plan.
func (x Contradiction) IsOn(plan string) bool {
	return slices.ContainsFunc(slices.Concat(x.Consented, x.Objected), func(v *Version) bool { return v.Plan == plan })
}

// Contradictions lists them party by party, in the order of the limits.
type Contradictions []Contradiction

// Contradictions returns the limits of a file that said moves go against.
func (s *Said) Contradictions(file *model.Scenario) (all Contradictions) {
	for _, l := range withWalkAways(file) {
		x := Contradiction{Limit: l}
		for _, v := range slices.Backward(s.Versions) {
			switch {
			case x.IsOn(v.Plan) || v.Assumed:
			case slices.Contains(v.Consented, l.Capital) && l.isBrokenBy(PartyOf(file, l.Capital), v.Text):
				x.Consented = append(x.Consented, v)
			case slices.ContainsFunc(s.Objections, func(o Objection) bool { return o.To == v && l.needsJust(o) }):
				x.Objected = append(x.Objected, v)
			}
		}
		if x.Consented != nil || x.Objected != nil {
			all = append(all, x)
		}
	}
	return all
}

// isBrokenBy reports whether what a text says breaks a limit. What it leaves out does not count: it
// can be about another matter.
func (l *Limit) isBrokenBy(p *model.Party, text []terms.Setting) bool {
	isSet := func(t terms.Test) bool { return ValueIn(text, t.Term) != nil }
	switch l.Kind {
	case RedLine:
		return policy.AllHold(l.Tests, text) && slices.ContainsFunc(l.Tests, isSet)
	case Need:
		return slices.ContainsFunc(l.Tests, func(t terms.Test) bool { return isSet(t) && !t.Holds(text) })
	}
	lacksOne := slices.ContainsFunc(p.Scores, func(x model.Score) bool { return ValueIn(text, x.Term) == nil })
	return !lacksOne && policy.ScoreOf(p.Scores, text) < l.From
}

// needsJust reports whether a limit is a need of the one value that an objection of its party cites.
func (l *Limit) needsJust(o Objection) bool {
	return l.Kind == Need && l.Capital == o.Capital && slices.ContainsFunc(l.Tests, func(t terms.Test) bool {
		return t.Term == o.Term && t.Op == terms.OpIn && len(t.Values) == 1 && t.Holds(o.To.Text)
	})
}

// Without returns a copy of a file without the contradicted limits.
func (all Contradictions) Without(file *model.Scenario) *model.Scenario {
	if all == nil {
		return file
	}
	s := *file
	s.Parties = slices.Clone(file.Parties)
	for _, x := range slices.Backward(all) {
		p := PartyOf(&s, x.Capital)
		if p.Policy != nil {
			p.Policy = new(*p.Policy)
		}
		switch x.Kind {
		case RedLine:
			p.Policy.RedLines = slices.Delete(slices.Clone(p.Policy.RedLines), x.Index, x.Index+1)
		case Need:
			p.Policy.Needs = slices.Delete(slices.Clone(p.Policy.Needs), x.Index, x.Index+1)
		default:
			p.WalkAway = nil
		}
	}
	return &s
}

// IndexInFile returns the index that a limit had before the contradicted ones were taken out.
func (all Contradictions) IndexInFile(l Limit) int {
	for _, x := range all {
		if x.Capital == l.Capital && x.Kind == l.Kind && x.Index <= l.Index {
			l.Index++
		}
	}
	return l.Index
}
