package bargain

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Voters returns the parties that are asked about a text in some stage of a procedure.
func Voters(s *model.Scenario, procedure string, text []terms.Setting) (asked []*model.Party) {
	table := &Table{charter: &s.Charter}
	voters := votersOf(table.ballots(&Talks{draft: &terms.Draft{Procedure: procedure}, Versions: []Version{{Text: text}}}))
	for i := range s.Parties {
		if voters[s.Parties[i].Capital] {
			asked = append(asked, &s.Parties[i])
		}
	}
	return asked
}

// BetterText returns a text that gives one of some parties more points than this text, and none of
// them fewer. It keeps to their red lines and needs, and to the links between terms. If there is
// none, sure says whether all texts were ruled out. No capital has to bargain.
func BetterText(s *model.Scenario, parties []*model.Party, text []terms.Setting) (better []terms.Setting, sure bool) {
	c := &Comparison{table: &Table{charter: &s.Charter, links: s.Requirements}}
	c.space = c.table.around(text, parties)
	find := search{space: c.space, bans: c.bans(parties)}
	total := c.space.newSum()
	total.floor = 1 // the least number: somebody must gain
	for _, p := range parties {
		if len(p.Scores) == 0 {
			continue
		}
		gain := c.space.points(p.Scores)
		gain.base -= float64(policy.ScoreOf(p.Scores, text))
		total.base += gain.base
		for i, part := range gain.parts {
			for v, points := range part {
				total.parts[i][v] += points
			}
		}
		gain.base, gain.floor = gain.base+1, 1
		find.sums = append(find.sums, gain)
	}
	find.sums = append(find.sums, total)
	d, complete := find.run()
	if d == nil {
		// A sample of numbers or lengths has a value on each side of each test. One of sets may not.
		return nil, complete && !slices.ContainsFunc(c.space, func(a axis) bool { return a.sampled && !a.isOrdered() })
	}
	others := slices.DeleteFunc(slices.Clone(text), func(x terms.Setting) bool { return c.space.find(x.Term) >= 0 })
	return terms.Amended(nil, append(others, c.space.text(d)...), nil), true
}

// around returns the texts that differ from one in terms that matter to some parties or to a link.
// A term can also stay out, unless that is plainly of no use.
func (t *Table) around(text []terms.Setting, parties []*model.Party) (s space) {
	named := t.namedBy(parties)
	for i := range t.charter.Terms {
		term := &t.charter.Terms[i]
		values, matters := named[term.ID]
		if !matters {
			continue
		}
		a := newAxis(t.charter, term, []terms.Value{ValueIn(text, term.ID), {}}, values)
		if ValueIn(text, term.ID).Kind != "" && t.neverBetterOut(&a, parties) {
			a.values = a.values[1:]
		}
		s = append(s, a)
	}
	return s
}

// neverBetterOut reports whether some value of an axis is as good as none, the first, in all respects.
func (t *Table) neverBetterOut(a *axis, parties []*model.Party) bool {
	about := func(x terms.Test) bool { return x.Term == a.term.ID }
	for _, l := range t.links {
		if slices.ContainsFunc(l.If, about) || slices.ContainsFunc(l.Then, about) {
			return false
		}
	}
	good := slices.Repeat([]bool{true}, len(a.values))
	for _, p := range parties {
		points := space{*a}.points(p.Scores).parts[0]
		for v := range good {
			good[v] = good[v] && points[v] >= points[0]
		}
		if p.Policy == nil {
			continue
		}
		for _, x := range slices.Concat(slices.Concat(p.Policy.RedLines, p.Policy.Needs)...) {
			for v := range good {
				good[v] = good[v] && (!about(x) || a.holds(&x, v) == a.holds(&x, 0))
			}
		}
	}
	return slices.Contains(good[1:], true)
}
