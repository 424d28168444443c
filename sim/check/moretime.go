package check

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// extendVote carries out a request for a longer vote. The deadline moves if all callers ask for the same or,
// without callers, if those who ask would win the stage against all others.
func (w *world) extendVote(p *plan, m *terms.Move) (accepted bool) {
	asked, others := terms.Moment{After: m.For, At: m.Until}, []string(nil)
	if p.MoreTime != nil && (asked == terms.Moment{} || asked == p.MoreTime.For) {
		asked, others = p.MoreTime.For, p.MoreTime.Consent
	}
	v := w.stageVote(p, p.stage)
	if callers := p.procedure.Callers; len(callers) > 0 {
		v = &vote{world: w, rule: &terms.Rule{Kind: terms.RuleUnanimous}, members: callers, asked: callers}
	}
	until := w.endOf(asked, p.Closes)
	if p.Closes == 0 || asked == (terms.Moment{}) || until <= p.Closes || !slices.Contains(v.asked, m.Capital) {
		return false
	}
	asking := w.capitalsThat(func(c string) bool { return c == m.Capital || slices.Contains(others, c) })
	v.position = positionsOf(asking, v.asked)
	if v.wins() {
		p.Closes, p.moved[p.stage], p.MoreTime = until, until, nil
	} else {
		p.MoreTime = &terms.Delay{For: asked, Consent: asking}
	}
	return true
}

// forgetRequest takes a capital out of the request for a longer vote.
func (p *plan) forgetRequest(capital string) {
	if p.MoreTime == nil {
		return
	}
	p.MoreTime.Consent = slices.DeleteFunc(p.MoreTime.Consent, func(c string) bool { return c == capital })
	if len(p.MoreTime.Consent) == 0 {
		p.MoreTime = nil
	}
}
