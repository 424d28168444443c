package bargain

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// again is the factor by which a text loses each time that it is offered.
const again = 0.9

// takeTurn returns a new text or the statement that there is none, or nil if the capital passes.
func (c *Capital) takeTurn(r *round, now terms.Instant) *terms.Move {
	c.tried[r.Plan] = now
	v := c.viewOf(r.Talks)
	k := newKnown(v, r, false)
	if len(v.space) == 0 || r.tooLate(now) || !k.passes(make([]int, len(k.voters))) { // no text brings back a capital that has left
		return nil
	}
	if now >= r.lowest() {
		if !r.spoken && c.isSafe(r, r.Last()) {
			return nil // those who said "not yet" consent now
		}
		if d := c.lastText(k); d != nil {
			return c.offer(r, v.text(d))
		}
	}
	if d := c.draft(k, now); d != nil {
		return c.offer(r, v.text(d))
	}
	return c.impasse(k)
}

// draft returns the best deal that the capital can offer now, or nil if there is none.
func (c *Capital) draft(k *known, now terms.Instant) deal {
	r := k.round
	var sums []sum
	if c.hasSheet() {
		own := k.points.positive()
		own.floor = c.demand(r, now) + own.base - k.points.base
		sums = append(sums, own)
	}
	others := slices.DeleteFunc(slices.Clone(k.voters), func(id string) bool { return id == c.id })
	if c.hasSheet() || !r.onlyRedLines() {
		// If a text can pass without some capitals, those that it cannot do without count three times.
		needed := slices.DeleteFunc(slices.Clone(others), func(id string) bool { return !k.needs(id) })
		for _, id := range others {
			f := k.estimate(k.answers[slices.Index(k.voters, id)])
			if sums = append(sums, f); len(needed) < len(others) && slices.Contains(needed, id) {
				sums = append(sums, f, f)
			}
		}
	} else {
		sums = append(sums, k.nearness(r.Talks, others))
	}
	s := k.search(sums, k.own, func(d deal) float64 {
		if !r.spoken && slices.Equal(d, k.deals[len(k.deals)-1]) {
			return 0
		}
		factor := 1.0
		for _, tried := range k.deals {
			if slices.Equal(d, tried) {
				factor *= again
			}
		}
		return factor
	})
	s.seed = policy.Hash(c.table.seed, c.id, r.Plan, strconv.Itoa(len(r.Versions)))
	d, _ := s.run()
	return d
}

// onlyRedLines reports whether nothing but red lines has stood against the texts so far. Then, as
// far as a drafter can know, nobody counts points.
func (t *Talks) onlyRedLines() bool {
	return !slices.ContainsFunc(t.Versions, func(v Version) bool {
		return slices.ContainsFunc(v.Answers, func(a Answer) bool {
			return a.Stance == NotYet || a.Stance == TooLittle || a.Stance == Objects
		})
	})
}

// isSafe reports whether those who could live with a version would win the present stage.
func (c *Capital) isSafe(r *round, v *Version) bool {
	return r.wins(func(id string) terms.Position {
		switch s := v.StanceOf(id); {
		case s.couldLive(), s == "" && r.stage.Silence == terms.SilenceConsent:
			return terms.Consent
		case s == Abstains:
			return terms.Abstain
		case s == "" || s == Doubts || s == HoldsBack:
			return terms.Absent
		}
		return terms.Object
	})
}

// lastText returns the safe text that all voters together seem to like best, or nil if there is none
// that the capital could live with.
func (c *Capital) lastText(k *known) deal {
	r := k.round
	var estimates []sum // made when the first safe text is found
	var best deal
	most := 0.0
	for n, d := range k.deals {
		v := &r.Versions[n]
		offeredAgain := slices.ContainsFunc(k.deals[n+1:], func(later deal) bool { return slices.Equal(later, d) }) // the later answers count
		if slices.Contains(d, -1) || offeredAgain || !c.isSafe(r, v) || c.mustRefuse(v.Text) || !k.couldPass(d) {
			continue
		}
		for _, answers := range k.answers[len(estimates):] {
			estimates = append(estimates, k.estimate(answers))
		}
		product := 1.0
		for _, f := range estimates {
			product *= 4 * f.of(d) // about 1, so that many voters do not make it vanish
		}
		if product > most*better {
			best, most = d, product
		}
	}
	return best
}

// couldPass reports whether a deal is legal, and not known to fail.
func (k *known) couldPass(d deal) bool {
	s := k.search(nil, nil, nil)
	s.deal = d
	return s.apply(pointersTo(s.bans), 1) && s.weigh(d) > 0
}

// offer returns the move that puts a text on the table: an amendment, which names the version that
// it changes, or a new proposal if the vote has closed.
func (c *Capital) offer(r *round, text []terms.Setting) *terms.Move {
	if c.mustRefuse(text) { // only if points are so large that the search rounded them
		return nil
	}
	m := &terms.Move{Verb: terms.VerbAmend, Plan: r.Plan, Version: r.Last().Number, NoConsent: c.otherwise() != model.AnswerConsent}
	if r.spoken {
		draft := *r.draft
		draft.Terms = text
		m.Verb, m.Version, m.Draft = terms.VerbPropose, 0, &draft
		return m
	}
	m.Set = slices.DeleteFunc(text, func(s terms.Setting) bool { return s.Value.Equal(ValueIn(r.Last().Text, s.Term)) })
	return m
}

// opening returns the first proposal of a plan, or nil if the capital must refuse every text. A
// capital with a sheet opens with its best deal, and any other as near to the file's text as it can.
func (c *Capital) opening(plan *model.Plan) *terms.Move {
	draft := plan.Draft
	t := &Talks{Plan: plan.ID, draft: &draft, Versions: []Version{{Text: draft.Terms}}}
	v := c.viewOf(t)
	delete(c.views, plan.ID) // it is not that of the record
	goal := v.nearness(t, nil)
	if c.hasSheet() {
		goal = v.points.positive()
	}
	s := search{space: v.space, sums: []sum{goal}, bans: slices.Concat(v.own, v.links), seed: policy.Hash(c.table.seed, c.id, plan.ID)}
	if d, _ := s.run(); d != nil {
		draft.Terms = v.text(d)
	}
	if c.mustRefuse(draft.Terms) {
		return nil
	}
	return &terms.Move{Verb: terms.VerbPropose, Plan: plan.ID, Draft: &draft, NoConsent: c.otherwise() != model.AnswerConsent}
}
