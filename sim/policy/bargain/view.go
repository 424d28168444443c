package bargain

import (
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// view is how one capital sees the texts that a plan could have.
type view struct {
	space
	axes     map[string]int // by term: the index in space
	points   sum            // the capital's own score sheet
	against  sum            // memory for estimate
	own      []ban          // its red lines and needs
	links    []ban          // what the links between terms forbid
	best     float64        // see top; NaN until it is needed
	versions int            // the view is that of this many versions
	deals    []deal         // of each version

	procedure string
	ballots   []*terms.Ballot // of each stage of the procedure
}

// viewOf returns the capital's view of some talks. It is worked out anew only if they have brought
// up a new term, or a new value of a term whose values are sampled.
func (c *Capital) viewOf(t *Talks) *view {
	v := c.views[t.Plan]
	if v == nil || v.isOutdated(t) {
		v = c.newView(t)
		c.views[t.Plan] = v
	}
	for _, x := range t.Versions[len(v.deals):] {
		v.deals = append(v.deals, v.locate(x.Text))
	}
	v.versions = len(t.Versions)
	return v
}

// isOutdated reports whether the view lacks something that the talks have brought up.
func (v *view) isOutdated(t *Talks) bool {
	for i := v.versions - 1; i < len(t.Versions); i++ {
		x := &t.Versions[i]
		for _, a := range x.Answers {
			if slices.ContainsFunc(a.Citing, func(id string) bool { _, has := v.axes[id]; return !has }) {
				return true
			}
		}
		// Which terms a text sets decides who is asked, and whether a term can still stay out.
		if i >= v.versions && (t.draft.Procedure != v.procedure || slices.ContainsFunc(v.space, func(a axis) bool { return a.sampled }) ||
			!slices.EqualFunc(x.Text, t.Versions[i-1].Text, func(a, b terms.Setting) bool { return a.Term == b.Term })) {
			return true
		}
	}
	return false
}

func (c *Capital) newView(t *Talks) *view {
	v := &view{space: c.table.spaceOf(t, c.party), best: math.NaN(), procedure: t.draft.Procedure}
	v.axes, v.against = make(map[string]int, len(v.space)), v.newSum()
	for i := range v.space {
		v.axes[v.space[i].term.ID] = i
	}
	v.points, v.own, v.links = v.space.points(c.party.Scores), v.limits(always, c.party.Policy), v.illegal(c.table.links)
	v.ballots = c.table.ballots(t)
	return v
}

// ballots returns who decides on the present text in each stage.
func (t *Table) ballots(talks *Talks) []*terms.Ballot {
	procedure := t.charter.Procedure(talks.draft.Procedure)
	all := make([]*terms.Ballot, len(procedure.Stages))
	for i := range all {
		var err error
		if all[i], err = t.charter.StageBallot(procedure, i, talks.Last().Text); err != nil {
			all[i], _ = t.charter.StageBallot(procedure, i, nil) // the parser has checked this one
		}
	}
	return all
}

// spaceOf returns the texts that some parties consider. A term is open if a version sets it or an
// answer cites it. So is one that their sheets, their limits or the links name, unless it belongs to
// other plans. A draft never drops a term that the present text has.
func (t *Table) spaceOf(talks *Talks, parties ...*model.Party) space {
	named := t.namedBy(parties)
	var s space
	for i := range t.charter.Terms {
		term := &t.charter.Terms[i]
		_, open := named[term.ID]
		open = open && !slices.ContainsFunc(t.plans, func(p model.Plan) bool { return ValueIn(p.Draft.Terms, term.ID).Kind != "" })
		var seen []terms.Value
		for _, v := range talks.Versions {
			if x := ValueIn(v.Text, term.ID); x.Kind != "" {
				seen, open = append(seen, x), true
			}
			open = open || slices.ContainsFunc(v.Answers, func(a Answer) bool { return slices.Contains(a.Citing, term.ID) })
		}
		if ValueIn(talks.Last().Text, term.ID).Kind == "" {
			seen = append(seen, terms.Value{})
		}
		if open {
			s = append(s, newAxis(t.charter, term, seen, named[term.ID]))
		}
	}
	return s
}

// namedBy returns the values that the sheets and limits of some parties, and the links, name, by term.
func (t *Table) namedBy(parties []*model.Party) map[string][]terms.Value {
	named := map[string][]terms.Value{}
	name := func(tests ...terms.Test) {
		for _, x := range tests {
			named[x.Term] = append(named[x.Term], x.Values...)
		}
	}
	for _, p := range parties {
		for _, line := range p.Scores {
			name(line.Test)
		}
		if p.Policy != nil {
			name(slices.Concat(slices.Concat(p.Policy.RedLines...), slices.Concat(p.Policy.Needs...))...)
		}
	}
	for _, l := range t.links {
		name(slices.Concat(l.If, l.Then)...)
	}
	return named
}

// top returns the points of the best legal deal that crosses no limit of the capital, or minus
// infinity if there is none.
func (v *view) top() float64 {
	if math.IsNaN(v.best) {
		v.best = math.Inf(-1)
		s := search{space: v.space, sums: []sum{v.points.positive()}, bans: slices.Concat(v.own, v.links)}
		if d, _ := s.run(); d != nil {
			v.best = v.points.of(d)
		}
	}
	return v.best
}

// worstTerm returns the term in which a deal loses the capital most points, the first on a tie, or
// nothing if it loses none.
func (v *view) worstTerm(d deal) []string {
	var worst []string
	most := 0.0
	for i, k := range d {
		if loss := slices.Max(v.points.parts[i]) - v.points.parts[i][k]; loss > most {
			worst, most = []string{v.space[i].term.ID}, loss
		}
	}
	return worst
}
