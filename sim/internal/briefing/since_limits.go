package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/policy"
)

// assumption is a limit of a party, or a value that it is known to accept.
type assumption struct {
	noun   string // "red line"
	tests  []terms.Test
	unsure bool
}

// key is the same for assumptions that mean the same, in whatever order the file has their parts.
func (x assumption) key() string {
	return x.noun + strings.Join(slices.Sorted(slices.Values(each(x.tests, func(t terms.Test) string {
		return t.Term + string(t.Op) + strings.Join(slices.Sorted(slices.Values(each(t.Values, terms.Value.String))), "\n")
	}))), "\x00")
}

// assumptions lists what is assumed of a party. A red line on several values of one article is one
// for each value, so that dropping one of them is told as just that.
func assumptions(s *scenarios.Scenario, party string) (all []assumption) {
	p := matrix.PartyOf(s, party).Policy
	if p == nil {
		return nil
	}
	split := func(noun string, tests []terms.Test, unsure bool) {
		if len(tests) > 1 || tests[0].Op != terms.OpIn {
			all = append(all, assumption{noun, tests, unsure})
			return
		}
		for _, v := range tests[0].Values {
			all = append(all, assumption{noun, []terms.Test{{Term: tests[0].Term, Op: terms.OpIn, Values: []terms.Value{v}}}, unsure})
		}
	}
	for i, line := range p.RedLines {
		split("red line", line, p.IsUnsure("red_lines", i))
	}
	for i, need := range p.Needs {
		all = append(all, assumption{"need", need, p.IsUnsure("needs", i)})
	}
	for _, test := range slices.Concat(p.Accepts...) {
		split("accepted value", []terms.Test{test}, false)
	}
	return all
}

// limits lists the limits of a party that were dropped or added, or became sure or unsure.
func (c *comparison) limits(party string) {
	before, after, name := assumptions(c.old.s, party), assumptions(c.now.s, party), c.now.w.Name(party)
	index := func(all []assumption) map[string]assumption {
		byKey := map[string]assumption{}
		for _, x := range all {
			byKey[x.key()] = x
		}
		return byKey
	}
	was, is := index(before), index(after)
	tell := func(t *Talks, x assumption, what string) {
		c.add(Change{Kind: OfPositions, Party: party, Term: x.tests[0].Term}, name+": the "+x.noun+" "+t.w.Limit(x.tests)+" "+what+".")
	}
	for _, x := range before {
		if _, kept := is[x.key()]; !kept {
			tell(c.old, x, "is dropped")
		}
	}
	for _, x := range after {
		if old, known := was[x.key()]; !known {
			tell(c.now, x, "is added"+only(x.unsure, ", as unsure"))
		} else if old.unsure != x.unsure {
			tell(c.now, x, "is now "+map[bool]string{true: "unsure", false: "firm"}[x.unsure])
		}
	}
	all := func(t *Talks) bool {
		p := matrix.PartyOf(t.s, party).Policy
		return p != nil && p.AcceptsAll
	}
	if all(c.old) != all(c.now) && c.old.s.Charter.Capital(party) != nil {
		c.add(Change{Kind: OfPositions, Party: party}, name+": every value is "+map[bool]string{true: "now", false: "no longer"}[all(c.now)]+" taken to suit it.")
	}
}

// points lists the changes to a party's score sheet and walk-away.
func (c *comparison) points(party string) {
	old, now, about := matrix.PartyOf(c.old.s, party), matrix.PartyOf(c.now.s, party), Change{Kind: OfPositions, Party: party}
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
		a := matrix.Alone(term, each(slices.Concat(before, after), func(x scenarios.Score) terms.Test { return x.Test }))
		for _, choice := range a.Choices {
			alone := matrix.With(nil, term.ID, &choice.Low)
			if was, is := policy.ScoreOf(before, alone), policy.ScoreOf(after, alone); was != is {
				about.Term = term.ID
				c.add(about, name+": the points for “"+a.Describe(c.now.w, choice)+"” in "+c.now.article(term.ID)+" go from "+was.String()+" to "+is.String()+".")
			}
		}
	}
}
