package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/policy"
)

// assumption is a limit of a party, or a value that it is known to accept.
type assumption struct {
	kind   feasible.Kind // a red line, a need, or accepted
	tests  []terms.Test
	unsure bool
}

const accepted feasible.Kind = "accepted"

var nouns = map[feasible.Kind]string{feasible.RedLine: "red line", feasible.Need: "need", accepted: "accepted value"}

// bound is a limit on one side of one number.
type bound struct {
	term  string
	upper bool
}

// bound returns the bound that an assumption is, if it is one.
func (x assumption) bound() (b bound, is bool) {
	op := x.tests[0].Op
	below, above := op == terms.OpLess || op == terms.OpAtMost, op == terms.OpMore || op == terms.OpAtLeast
	return bound{x.tests[0].Term, above == (x.kind == feasible.RedLine)}, len(x.tests) == 1 && x.kind != accepted && (below || above)
}

// edge writes how far a bound lets a party go, as a sheet has it: "up to", and the last value that it takes.
func (t *Talks) edge(x assumption) (direction, value string) {
	b, _ := x.bound()
	test, term := x.tests[0], t.s.Charter.Term(b.term)
	v := test.Values[0]
	taken := test.Holds(feasible.With(nil, b.term, &v)) == (x.kind == feasible.Need)
	onStep := term.Step != 0 && term.Fault(v) == ""
	switch {
	case !taken && onStep && b.upper:
		v, taken = terms.Quantity(v.Quantity-term.Step), true
	case !taken && onStep:
		v, taken = terms.Quantity(v.Quantity+term.Step), true
	}
	value = t.w.Value(b.term, v)
	switch {
	case b.upper && taken:
		return "up to", value
	case b.upper:
		return "less than", value
	case taken:
		return "at least", value
	}
	return "more than", value
}

// key is the same for assumptions that mean the same, in whatever order the file has their parts.
func (x assumption) key() string { return string(x.kind) + keyOfTests(x.tests) }

func keyOfTests(tests []terms.Test) string {
	return strings.Join(slices.Sorted(slices.Values(terse.Each(tests, func(t terms.Test) string {
		return t.Term + string(t.Op) + strings.Join(slices.Sorted(slices.Values(terse.Each(t.Values, terms.Value.String))), "\n")
	}))), "\x00")
}

// assumptions lists what is assumed of a party. A red line on several values of one article is one
// for each value, so that dropping one of them is told as just that.
func assumptions(s *model.Scenario, party string) (all []assumption) {
	p := feasible.PartyOf(s, party).Policy
	if p == nil {
		return nil
	}
	split := func(kind feasible.Kind, tests []terms.Test, unsure bool) {
		if len(tests) > 1 || tests[0].Op != terms.OpIn {
			all = append(all, assumption{kind, tests, unsure})
			return
		}
		for _, v := range tests[0].Values {
			all = append(all, assumption{kind, []terms.Test{{Term: tests[0].Term, Op: terms.OpIn, Values: []terms.Value{v}}}, unsure})
		}
	}
	for i, line := range p.RedLines {
		split(feasible.RedLine, line, p.IsUnsure("red_lines", i))
	}
	for i, need := range p.Needs {
		all = append(all, assumption{feasible.Need, need, p.IsUnsure("needs", i)})
	}
	for _, test := range slices.Concat(p.Accepts...) {
		split(accepted, []terms.Test{test}, false)
	}
	return all
}

// limits lists the limits of a party that were dropped or added, or became sure or unsure.
func (c *comparison) limits(party string) {
	before, after, name := assumptions(c.old.s, party), assumptions(c.now.s, party), c.now.w.Name(party)
	was, is := byKey(before, assumption.key), byKey(after, assumption.key)
	tell := func(t *Talks, x assumption, what string) {
		c.add(Change{Kind: OfPositions, Party: party, Term: x.tests[0].Term}, name+": the "+nouns[x.kind]+" "+t.w.Limit(x.tests)+" "+what+".")
	}
	dropped := terse.Filter(before, func(x assumption) bool { return is[x.key()].tests == nil })
	for _, x := range after {
		old, known := was[x.key()]
		b, isBound := x.bound()
		moved := slices.IndexFunc(dropped, func(y assumption) bool {
			other, is := y.bound()
			return isBound && is && other == b
		})
		alike := slices.IndexFunc(dropped, func(y assumption) bool { // the option "35 bcm" has become a number
			return y.kind == x.kind && y.unsure == x.unsure && y.tests[0].Term == x.tests[0].Term && c.old.w.Limit(y.tests) == c.now.w.Limit(x.tests)
		})
		switch {
		case known && old.unsure != x.unsure:
			tell(c.now, x, "is now "+x.certainty())
		case known:
		case alike >= 0:
			dropped = slices.Delete(dropped, alike, alike+1)
		case moved >= 0:
			c.movedBound(party, dropped[moved], x)
			dropped = slices.Delete(dropped, moved, moved+1)
		default:
			tell(c.now, x, "is added"+terse.Only(x.unsure, ", as unsure"))
		}
	}
	for _, x := range dropped {
		if !c.now.stillSuits(party, x) {
			tell(c.old, x, "is dropped")
		}
	}
	all := func(t *Talks) bool {
		p := feasible.PartyOf(t.s, party).Policy
		return p != nil && p.AcceptsAll
	}
	if all(c.old) != all(c.now) && c.old.s.Charter.Capital(party) != nil {
		c.add(Change{Kind: OfPositions, Party: party}, name+": every value is "+terse.Only(all(c.now), "now")+terse.Only(all(c.old), "no longer")+" taken to suit it.")
	}
}

// stillSuits reports whether a value that is no longer listed as accepted is known to suit its party
// in another way, as when a fallback has become its position.
func (t *Talks) stillSuits(party string, x assumption) bool {
	test := x.tests[0]
	return x.kind == accepted && test.Op == terms.OpIn && t.known.Suits(party, test.Term, test.Values[0]) != feasible.Unknown
}

func (x assumption) certainty() string {
	if x.unsure {
		return "unsure"
	}
	return "firm"
}

// movedBound tells a bound that has moved in one line: "France takes up to 6,000 (was 4,000)".
func (c *comparison) movedBound(party string, old, now assumption) {
	was, before := c.old.edge(old)
	is, after := c.now.edge(now)
	term := now.tests[0].Term
	c.add(Change{Kind: OfPositions, Party: party, Term: term}, c.now.w.Do([]string{party}, "takes", "take")+" "+is+" "+after+
		" (was "+terse.Only(was != is, was+" ")+before+") in "+c.now.article(term)+"."+terse.Only(old.unsure != now.unsure, " This is now "+now.certainty()+"."))
}

// points lists the changes to a party's score sheet and walk-away.
func (c *comparison) points(party string) {
	old, now, about := feasible.PartyOf(c.old.s, party), feasible.PartyOf(c.now.s, party), Change{Kind: OfPositions, Party: party}
	name := c.now.w.Name(party)
	switch {
	case old.WalkAway == nil && now.WalkAway != nil:
		c.add(about, name+": a walk-away of "+now.WalkAway.String()+" is added.")
	case old.WalkAway != nil && now.WalkAway == nil:
		c.add(about, name+": the walk-away of "+old.WalkAway.String()+" is dropped.")
	case old.WalkAway != nil && *old.WalkAway != *now.WalkAway:
		c.add(about, name+": the walk-away goes from "+old.WalkAway.String()+" to "+now.WalkAway.String()+".")
	}
	if len(old.Scores)+len(now.Scores) == 0 {
		return
	}
	for i := range c.now.s.Charter.Terms {
		term := &c.now.s.Charter.Terms[i]
		before, after := scoresOf(c.old.s, party, term.ID), scoresOf(c.now.s, party, term.ID)
		a := matrix.Alone(term, terse.Each(slices.Concat(before, after), func(x model.Score) terms.Test { return x.Test }))
		for _, choice := range a.Choices {
			alone := feasible.With(nil, term.ID, &choice.Low)
			if was, is := policy.ScoreOf(before, alone), policy.ScoreOf(after, alone); was != is {
				about.Term = term.ID
				c.add(about, name+": the points for “"+a.Describe(c.now.w, choice)+"” in "+c.now.article(term.ID)+" go from "+was.String()+" to "+is.String()+".")
			}
		}
	}
}
