package briefing

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// Deadlock returns the headline for talks in which every deal must leave out a term. The ids are those of the terms
// of which every value is refused. There are none if only combinations of values, or their points, are refused.
func Deadlock(c *terms.Charter, ids []string) string {
	return "A deal is possible only by leaving out " + allRefused(c, ids)
}

func allRefused(c *terms.Charter, ids []string) string {
	if len(ids) == 0 {
		return "a term. Every deal that settles all terms is refused by some party."
	}
	return standing.Articles(c, ids) + ", on which the parties refuse every value."
}

// noteDeadlock corrects a headline that announces a deal, if that deal must leave a dispute unsettled.
func (q *question) noteDeadlock(p *feasible.Prospect) {
	if !slices.Contains([]kind{dealExists, dealIsNear, outvotes, passes, wouldBeAdopted}, q.gist.kind) {
		return
	}
	var ids []string
	for _, term := range q.s.Charter.Terms {
		if p.IsDeadlocked(term.ID) && !q.isOtherMatter(term.ID) {
			ids = append(ids, term.ID)
		}
	}
	isAtIssue := func(term string) bool { return !q.isOtherMatter(term) }
	if ids == nil && !p.MustLeaveOutATerm(isAtIssue) {
		return
	}
	if q.gist.kind == dealExists || q.gist.kind == dealIsNear {
		q.Headline = Deadlock(&q.s.Charter, ids)
	} else {
		q.Headline += " It leaves out " + allRefused(&q.s.Charter, ids)
	}
	q.look, q.gist.counts = text.Unsure, append(q.gist.counts, len(ids))
}

// isOtherMatter reports whether only the papers of other families have a term. Their own answer then covers it.
func (q *question) isOtherMatter(term string) bool {
	has := func(p *paper) bool { return feasible.ValueIn(p.text, term) != nil }
	return slices.ContainsFunc(q.papers, has) && !slices.ContainsFunc(q.family.papers, has)
}
