package check

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// extendVote carries out a request for a longer vote. The deadline moves if all callers ask for the same or,
// without callers, if those who ask would win the stage against all others.
func (w *world) extendVote(p *plan, m *terms.Move) (accepted bool) {
	asked, others := terms.Moment{After: m.For, At: m.Until}, []string(nil)
	isBare := asked == terms.Moment{}
	if p.MoreTime != nil && (isBare || w.endOf(asked, p.Closes) == w.endOf(p.MoreTime.For, p.Closes)) {
		asked, others = p.MoreTime.For, p.MoreTime.Consent
	}
	v := w.stageVote(p, p.stage)
	if callers := p.procedure.Callers; len(callers) > 0 {
		v = &vote{world: w, rule: &terms.Rule{Kind: terms.RuleUnanimous}, members: callers, asked: callers}
	}
	repeatsGranted := others == nil && p.gotTime != nil && (isBare || w.endOf(asked, p.closedBefore) == p.Closes)
	if repeatsGranted && slices.Contains(v.asked, m.Capital) && !slices.Contains(p.gotTime, m.Capital) {
		p.gotTime = append(p.gotTime, m.Capital)
		return true
	}
	until := w.endOf(asked, p.Closes)
	if p.Closes == 0 || asked == (terms.Moment{}) || until <= p.Closes || !slices.Contains(v.asked, m.Capital) {
		return false
	}
	asking := w.capitalsThat(func(c string) bool { return c == m.Capital || slices.Contains(others, c) })
	v.position = positionsOf(asking, v.asked)
	if v.wins() {
		p.gotTime, p.closedBefore = asking, p.Closes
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
