package deals

import (
	"cmp"
	"maps"
	"math/big"
	"math/bits"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Opening says which conditions some capitals must give up, so that all capitals accept a certain
// deal. Fewer conditions are never enough. There are openings only if no deal is accepted by all.
type Opening struct {
	Lift []RefusalReason `json:"lift"` // the conditions to give up; a walk-away (see Party.WalkAway) is only lowered
	Deal *Deal           `json:"deal"` // a deal that all capitals would then accept
}

// RefusalReason is a reason for a capital to refuse deals.
type RefusalReason struct {
	Capitals []string      `json:"capitals"`       // several, if their policies are the same
	Kind     string        `json:"kind"`           // "walk_away", "red_line", "need" or "policy"
	Text     string        `json:"text"`           // the red line or need in words, "walk-away 45" or "its policy consents to nothing"
	From     *terms.Number `json:"from,omitempty"` // the capital's walk-away: the lowest score that it accepts; nil for other kinds
	To       *terms.Number `json:"to,omitempty"`   // the value to which the walk-away must fall; nil for other kinds
}

// maxOpenings is how many openings a result lists at most: see [Opening].
const maxOpenings = 32

// openings finds the deals that break the fewest conditions. Each set of conditions that such deals
// break becomes an [Opening]. Conditions of the kind "reserved" do not count: see condition.
type openings struct {
	size int                // how many conditions these deals break; 0 if there is a deal that all capitals accept
	sets map[string]nearest // for each set of conditions that such deals break: the nearest deal
	key  set                // room for one key of sets
}

// nearest is the deal that lacks the fewest points, of all deals that break the same conditions. A
// deal lacks points if a capital's score for it is below the capital's walk-away: the lowest score
// that the capital accepts. If several deals lack equally many points, the nearest is the one with
// the greatest sum of scores.
type nearest struct {
	fall, sum terms.Number // how far the walk-aways must fall, and the sum of scores
	index     int          // says which deal this is: see deal.index
}

// add keeps a deal if it breaks a condition, and no deal so far breaks fewer. Of the deals that
// break the same conditions, only the nearest is kept.
func (o *openings) add(m *space, d *deal) {
	size := 0
	for i, b := range d.broken {
		size += bits.OnesCount8(b & m.reasons[i])
	}
	if o.sets == nil || size < o.size {
		o.size, o.sets = size, map[string]nearest{}
	}
	if size == 0 || size > o.size {
		return
	}
	o.key = append(o.key[:0], d.broken...)
	o.key.intersect(o.key, m.reasons)
	x := nearest{index: d.index}
	for j, s := range d.scores {
		x.sum += s
		if d.broken.has(j) {
			x.fall += m.walkAways[j] - s
		}
	}
	if old, known := o.sets[string(o.key)]; !known || x.fall < old.fall || x.fall == old.fall && x.sum > old.sum {
		o.sets[string(o.key)] = x
	}
}

// write writes the openings into a result, but not more than maxOpenings. Openings that lower a
// walk-away come first.
func (o *openings) write(m *space, r *Result) {
	sets := slices.SortedFunc(maps.Keys(o.sets), func(a, b string) int {
		return slices.CompareFunc(set(a), set(b), func(x, y byte) int { return cmp.Compare(bits.Reverse8(y), bits.Reverse8(x)) })
	})
	if len(sets) > maxOpenings {
		r.MoreOpenings, r.Openings = true, &Count{*big.NewInt(int64(len(sets)))}
		sets = sets[:maxOpenings]
	}
	for _, key := range sets {
		d := m.deal(o.sets[key].index)
		opening := Opening{Deal: &m.dealsWith(d.index, 1)[0]}
		opening.Deal.Refused = nil // the conditions say who refuses
		for i := range m.conditions {
			if set(key).has(i) {
				opening.Lift = append(opening.Lift, m.condition(i, d))
			}
		}
		r.OpenedBy = append(r.OpenedBy, opening)
	}
}

// condition returns the condition with index i, which the deal breaks, as a reason for a refusal.
func (m *space) condition(i int, d *deal) RefusalReason {
	c := &m.conditions[i]
	out := RefusalReason{Capitals: m.judges[c.judge].capitals, Kind: c.kind, Text: m.words.Tests(c.tests)}
	switch c.kind {
	case walkAway:
		out.From, out.To = &m.walkAways[i], &d.scores[i]
		out.Text = "walk-away " + out.From.String()
	case refusesAll:
		out.Text = "its policy never consents"
	}
	return out
}
