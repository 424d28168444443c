package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Knowledge says what is known of the parties and the values: what was said, and what is assumed.
type Knowledge struct {
	file   *model.Scenario // as it was written
	s      *model.Scenario // for a search: see [NewFinder]
	said   *Said           // with the drafts that no said move has tabled
	drafts []Draft
	rank   map[string]int // by capital: its place in a search, from 1
	place  map[string]int // by term: its place in the file
}

// Know returns what a file, the said moves and some drafts say about values. said can be nil.
func Know(s *model.Scenario, said *Said, drafts ...Draft) *Knowledge {
	k := &Knowledge{file: s, said: &Said{}, drafts: drafts, place: map[string]int{}}
	if said != nil {
		k.said.Objections = said.Objections
		for _, v := range said.Versions {
			k.said.add(v)
		}
	}
	for _, d := range drafts {
		if !d.Working && k.said.Last(d.Plan) == nil {
			k.said.add(&Version{Plan: d.Plan, Text: d.Text, Author: d.By, Consented: []string{d.By}})
		}
	}
	for i := range s.Charter.Terms {
		k.place[s.Charter.Terms[i].ID] = i
	}
	return k
}

func (k *Knowledge) party(capital string) int { return k.rank[capital] - 1 }

// WithCited returns a copy of the scenario in which each value that an objection cites is a red line.
func (k *Knowledge) WithCited() *model.Scenario {
	return k.said.withObjections(k.file, k.drafts, true)
}

// IsSaid reports whether a limit is a said objection, and not in the file.
func (k *Knowledge) IsSaid(l Limit) bool {
	own := PartyOf(k.file, l.Capital).Policy
	return l.Kind == RedLine && (own == nil || l.Index >= len(own.RedLines))
}

// InDraft reports whether some version of a paper has had a value.
func (k *Knowledge) InDraft(term string, v terms.Value) bool {
	return slices.ContainsFunc(k.said.byTerm[term], func(x held) bool { return x.value.Equal(v) })
}

// Suits says why a value is known to suit a party.
func (k *Knowledge) Suits(capital, term string, v terms.Value) Reason {
	return k.said.Suits(PartyOf(k.file, capital), term, v)
}

// Suited has the values of a choice that suit a party for one reason.
type Suited struct {
	Reason
	Values []Choice
}

// SuitsWithin returns the values of a choice that are known to suit a party, and whether all do. One
// number says nothing of the others in a stretch.
func (k *Knowledge) SuitsWithin(capital, term string, c Choice) (all []Suited, whole bool) {
	whole = true
	for _, piece := range k.pieces(capital, term, c) {
		reason := k.Suits(capital, term, piece.Low)
		switch i := slices.IndexFunc(all, func(x Suited) bool { return x.Reason == reason }); {
		case reason == Unknown:
			whole = false
		case i < 0:
			all = append(all, Suited{reason, []Choice{piece}})
		default:
			all[i].Values = append(all[i].Values, piece)
		}
	}
	return all, whole
}

// pieces cuts a stretch at each number of a paper, and wherever a party's policy or points change.
func (k *Knowledge) pieces(capital, term string, c Choice) (all []Choice) {
	if c.Low.Equal(c.High) {
		return []Choice{c}
	}
	var cuts []terms.Test
	party := PartyOf(k.file, capital)
	if p := party.Policy; p != nil {
		cuts = slices.Concat(slices.Concat(p.RedLines, p.Needs, p.Accepts)...)
	}
	for _, x := range party.Scores {
		cuts = append(cuts, x.Test)
	}
	for _, x := range k.said.byTerm[term] {
		cuts = append(cuts, terms.Test{Term: term, Op: terms.OpIn, Values: []terms.Value{*x.value}})
	}
	cuts = slices.DeleteFunc(cuts, func(x terms.Test) bool { return x.Term != term })
	for _, piece := range Stretches(k.file.Charter.Term(term), cuts) {
		if piece.Low.Quantity <= c.Low.Quantity {
			piece.Low, piece.Above = c.Low, c.Above
		}
		if piece.High.Quantity >= c.High.Quantity {
			piece.High, piece.Below = c.High, c.Below
		}
		if piece.Low.Quantity <= piece.High.Quantity {
			all = append(all, piece)
		}
	}
	return all
}

// Objected reports whether a party's objection cites a value. nil is a text without the term.
func (k *Knowledge) Objected(capital, term string, v *terms.Value) bool {
	return k.said.cites(capital, term, v)
}

// SaysOtherwise reports whether a party's own paper has a value of an article outside a choice.
// A paper that is signed asks for nothing more.
func (k *Knowledge) SaysOtherwise(capital, term string, c Choice) bool {
	return slices.ContainsFunc(k.said.byTerm[term], func(x held) bool {
		isSigned := func(d Draft) bool { return d.Plan == x.in.Plan && d.Signed }
		return x.in.Author == capital && !c.Has(*x.value) && !slices.ContainsFunc(k.drafts, isSigned)
	})
}

// Reason says why a value is known to suit a party.
type Reason int

// The reasons. Of several, the first holds.
const (
	Unknown Reason = iota
	Needed
	InItsPaper
	Consented
	InItsPosition // see Version.Assumed
	Listed        // under accepts
	HasPoints
)

// Suits says why a value is known to suit a party. No value does that the party refuses by itself.
func (s *Said) Suits(p *model.Party, term string, v terms.Value) Reason {
	refused, needed := judge(p.Policy, term, &v)
	consented, wrote, assumed := false, false, false
	for _, x := range s.byTerm[term] {
		if slices.Contains(x.in.Consented, p.Capital) && x.value.Equal(v) {
			assumed = assumed || x.in.Assumed
			consented = consented || !x.in.Assumed
			wrote = wrote || !x.in.Assumed && x.in.Author == p.Capital
		}
	}
	switch {
	case refused || s.cites(p.Capital, term, &v):
		return Unknown
	case needed:
		return Needed
	case wrote:
		return InItsPaper
	case consented:
		return Consented
	case assumed:
		return InItsPosition
	case p.Policy.AcceptsValue(terms.Setting{Term: term, Value: v}):
		return Listed
	case slices.ContainsFunc(p.Scores, func(x model.Score) bool { return x.Term == term }):
		return HasPoints
	}
	return Unknown
}

func (s *Said) cites(capital, term string, v *terms.Value) bool {
	return slices.ContainsFunc(s.Objections, func(o Objection) bool {
		return o.Capital == capital && o.Term == term && SameValue(ValueIn(o.To.Text, term), v)
	})
}

// KnownToAccept reports whether a party is known to accept a text that breaks none of its limits.
// unknown has the articles whose values are not known to suit it.
func (s *Said) KnownToAccept(p *model.Party, text []terms.Setting) (known bool, unknown []string) {
	if s.Accepts(p.Capital, text) || p.Policy != nil && (p.Policy.AcceptsAll || policy.IsScored(p)) {
		return true, nil
	}
	for _, x := range text {
		if s.Suits(p, x.Term, x.Value) == Unknown {
			unknown = append(unknown, x.Term)
		}
	}
	// Without a policy, a party is known to accept only what it wrote or consented to.
	return p.Policy != nil && len(text) > 0 && unknown == nil, unknown
}

// judge reports whether a policy, which can be nil, refuses a value whatever else a text says, and
// whether it needs something of its term.
func judge(p *model.Policy, term string, v *terms.Value) (refused, needed bool) {
	if p == nil {
		return false, false
	}
	for _, line := range p.RedLines {
		refused = refused || !slices.ContainsFunc(line, func(t terms.Test) bool { return t.Term != term || !holds(t, v) })
	}
	for _, need := range p.Needs {
		for _, t := range need {
			needed, refused = needed || t.Term == term, refused || t.Term == term && !holds(t, v)
		}
	}
	return refused, needed
}

// ObjectionsToNumber returns the objections that cite a number or a duration which no assumed limit
// of their party refuses. Nothing says then which other values the party would take.
func (k *Knowledge) ObjectionsToNumber(term string) (all []Objection) {
	for _, o := range k.said.Objections {
		v := ValueIn(o.To.Text, term)
		isCited := o.Term == term || o.Term == "" && len(o.To.Text) == 1
		if !isCited || v == nil || v.Kind != terms.KindQuantity && v.Kind != terms.KindDuration {
			continue
		}
		if refused, _ := judge(PartyOf(k.file, o.Capital).Policy, term, v); !refused {
			all = append(all, o)
		}
	}
	return all
}
