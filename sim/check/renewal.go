package check

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// renewsByEnds reports whether each capital names an end of its own for an extension. This is so if
// silence means consent.
func (w *world) renewsByEnds(p *plan) bool {
	b := p.draft.ExtendedBy
	return b != nil && b.Silence == terms.SilenceConsent && w.isCorrected()
}

// renew is like extend, for an agreement that renews itself by silence. A capital that has named an
// end says yes to that end and all earlier ones, and no to later ones. A silent capital says no to
// every end after the agreed length. The latest end that has a yes and wins the rule is the new one.
func (w *world) renew(p *plan, atEnd bool) bool {
	a, votes := p.agreement, w.extensionVotes(p)
	if !atEnd && !votes[0].allAnswered(false) {
		return false
	}
	asked, from := w.askedInAny(votes), cmp.Or(a.Until, w.now)
	agreed := w.endOf(w.longestDuration(p), from)
	if atEnd && len(asked) > 0 {
		a.proposed = cmp.Or(a.proposed, w.longestDuration(p))
	}
	named := func(c string) terms.Instant { return max(w.endOf(a.named[c], from), from) }
	ends := []terms.Instant{agreed}
	for _, c := range asked {
		if a.answers[c] == terms.Consent {
			ends = append(ends, named(c))
		}
	}
	ends = slices.DeleteFunc(ends, func(end terms.Instant) bool {
		position := func(c string) terms.Position {
			switch answer := a.answers[c]; {
			case answer == terms.Consent && named(c) < end, answer == terms.Absent && end > agreed:
				return terms.Object
			case answer == terms.Absent && !w.isAway(c):
				return terms.Consent
			}
			return a.answers[c]
		}
		return !slices.ContainsFunc(asked, func(c string) bool { return position(c) == terms.Consent }) || !winsAll(votes, position)
	})
	if len(ends) == 0 {
		return false
	}
	a.extendTo(slices.Max(ends))
	return true
}
