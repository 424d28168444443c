package bargain

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Comparison sets the last text of a plan beside the deals that the parties could have had. It
// counts the legal deals that cross no red line and meet every need of those who are asked and have
// a score sheet, as the analysis of deals does.
type Comparison struct {
	Asked   []*model.Party // those who are asked about the plan
	Parties []*model.Party // those of them who have a score sheet

	// Nash is a deal that gives each party its walk-away or more, and has the greatest product of
	// what it gives beyond. It is nil if there is none.
	Nash []terms.Setting

	// NashCrosses has those who are asked and have no sheet, if Nash is outside their limits.
	NashCrosses []string

	// Better is a deal that is worth as much to each party as the adopted text and more to some, and
	// that crosses nobody's limits. If there is one that is worth more to each, it is such a deal. It
	// is nil if there is none, or if the plan was not adopted.
	Better []terms.Setting

	// Complete is false if there were too many deals, or values, to compare them all.
	Complete bool

	table *Table
	space space
}

// Compare reads the sheets of all parties of a scenario. It returns
// nil if none of those who are asked about the plan has a sheet.
func Compare(s *model.Scenario, talks *Talks) *Comparison {
	if s.Charter.Procedure(talks.draft.Procedure) == nil {
		return nil // the record is not that of this scenario
	}
	c := &Comparison{table: &Table{charter: &s.Charter, plans: s.Plans, links: s.Requirements}, Complete: true}
	voters := votersOf(c.table.ballots(talks))
	for i := range s.Parties {
		if p := &s.Parties[i]; voters[p.Capital] {
			if c.Asked = append(c.Asked, p); len(p.Scores) > 0 {
				c.Parties = append(c.Parties, p)
			}
		}
	}
	if c.space = c.table.spaceOf(talks, c.Asked...); len(c.Parties) == 0 || len(c.space) == 0 {
		return nil
	}
	c.Complete = !slices.ContainsFunc(c.space, func(a axis) bool { return a.sampled })
	c.findNash(s, talks.Last().Text)
	if talks.Outcome != terms.Adopted {
		return c
	}
	now := func(p *model.Party) terms.Number { return policy.ScoreOf(p.Scores, talks.Last().Text) }
	if c.Better = c.best(c.Asked, now, 1); c.Better == nil {
		c.Better = c.best(c.Asked, now, 0)
	}
	if c.Better != nil && !slices.ContainsFunc(c.Parties, func(p *model.Party) bool { return policy.ScoreOf(p.Scores, c.Better) > now(p) }) {
		c.Better = nil
	}
	return c
}

// findNash sets Nash and NashCrosses. Of deals with the same points, it takes the last text, or else
// one within everybody's limits.
func (c *Comparison) findNash(s *model.Scenario, last []terms.Setting) {
	if c.Nash = c.best(c.Parties, walkAway, 0); c.Nash == nil {
		return
	}
	crosses := func(text []terms.Setting) (ids []string) {
		for _, p := range c.Asked {
			if a := policy.Assess(s, p.Capital, text); len(a.RedLines)+len(a.Needs) > 0 {
				ids = append(ids, p.Capital)
			}
		}
		return ids
	}
	asGood := func(text []terms.Setting) bool {
		differs := func(p *model.Party) bool {
			return policy.ScoreOf(p.Scores, text) != policy.ScoreOf(p.Scores, c.Nash)
		}
		broken := func(r model.Requirement) bool { return policy.AllHold(r.If, text) && !policy.AllHold(r.Then, text) }
		return len(text) == len(c.Nash) && crosses(text) == nil && !slices.ContainsFunc(c.Parties, differs) && !slices.ContainsFunc(s.Requirements, broken)
	}
	if asGood(last) {
		c.Nash = last
	} else if crosses(c.Nash) != nil {
		if within := c.best(c.Asked, walkAway, 0); asGood(within) {
			c.Nash = within
		}
	}
	c.NashCrosses = crosses(c.Nash)
}

// best returns the deal within the limits of some parties that has the greatest product of what each
// sheet gives beyond a base, and gives each at least a gain. It returns nil if there is none.
func (c *Comparison) best(limited []*model.Party, base func(*model.Party) terms.Number, gain terms.Number) []terms.Setting {
	s := search{space: c.space, bans: c.bans(limited)}
	for _, p := range c.Parties {
		// The least number is added to each factor, so that the others still count if one gains nothing.
		f := c.space.points(p.Scores)
		f.base, f.floor = f.base-float64(base(p))+1, float64(gain)+1
		s.sums = append(s.sums, f)
	}
	d, complete := s.run()
	if c.Complete = c.Complete && complete; d == nil {
		return nil
	}
	return c.space.text(d)
}

// bans returns the links and the limits of some parties as bans.
func (c *Comparison) bans(parties []*model.Party) []ban {
	all := c.space.illegal(c.table.links)
	for _, p := range parties {
		if p.Policy != nil {
			all = append(all, c.space.limits(always, p.Policy)...)
		}
	}
	return all
}

// Sample returns all legal deals if there are at most n deals, and otherwise the legal ones among n
// that are spread over all of them, always the same. all says which of the two it is.
func (c *Comparison) Sample(n int) (texts [][]terms.Setting, all bool) {
	count := 1
	for _, a := range c.space {
		count = min(count*len(a.values), n+1)
	}
	s := search{deal: make(deal, len(c.space))}
	links := pointersTo(c.space.illegal(c.table.links))
	for k := range min(count, n) {
		rest := uint64(k)
		for i, a := range c.space {
			if count > n {
				rest = policy.Mix(uint64(k)<<20 + uint64(i) + 1)
			}
			s.deal[i], rest = int(rest%uint64(len(a.values))), rest/uint64(len(a.values))
		}
		if s.apply(links, 1) {
			texts = append(texts, c.space.text(s.deal))
		}
	}
	return texts, count <= n
}
