package feasible

import (
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// quota is a rule as sums: each party adds a worth by its stance, and the sum must reach a number.
// Answers that win the rule reach it, but not the other way round. So it only ends hopeless branches
// of a search, and [Vote.wins] decides.
type quota struct {
	parts  []*quota // if there are any, all must be reached, or one if either is true
	either bool

	voters []voter
	needed int64
	offers []offer // room for floor
}

// voter is a party that adds to a sum.
type voter struct {
	party int
	worth [allStances + 1]int64 // by set of stances: the most that one of them adds
}

// offer is the most that a party can add by dropping limits, and the least that this costs.
type offer struct{ gain, price int64 }

// quotaOf returns the quota of all stages.
func (v *Vote) quotaOf(ballots []ballot) *quota {
	if ballots == nil {
		return &quota{needed: 1}
	}
	all := &quota{}
	for stage, b := range ballots {
		all.parts = append(all.parts, v.quotaOfRule(b, stage, b.Requirement()))
	}
	return all
}

func (v *Vote) quotaOfRule(b ballot, stage int, r terms.Requirement) *quota {
	q := &quota{either: r.Kind == terms.RuleAny, needed: int64(r.Quota)}
	for _, part := range r.Parts {
		q.parts = append(q.parts, v.quotaOfRule(b, stage, part))
	}
	if q.parts != nil {
		return q
	}
	grain := int64(0)
	for i, party := range b.parties {
		member := b.Voters()[i]
		var weight int64
		if r.Kind != terms.RuleQuorum {
			weight = int64(r.Weights[i])
		} else if member.Member && (len(r.Among) == 0 || slices.Contains(r.Among, member.ID)) {
			weight = int64(terms.One)
			q.needed += weight // the quota of a quorum says how many may be absent
		}
		x := voter{party: party}
		for _, stance := range []stances{accepts, holdsBack, refuses} {
			worth := worthOf(&r, weight, v.counted(&b, stage, i, v.position(party, stance)))
			grain = gcd(grain, worth)
			for may := range x.worth {
				if stances(may)&stance != 0 {
					x.worth[may] = max(x.worth[may], worth)
				}
			}
		}
		if x.worth[allStances] > 0 {
			q.voters = append(q.voters, x)
		}
	}
	if grain > 0 && q.needed > 0 { // more than half of 27 is 14
		q.needed = (q.needed + grain - 1) / grain * grain
	}
	return q
}

// counted returns how the answer of the i-th voter counts in the n-th stage.
func (v *Vote) counted(b *ballot, n, i int, answer terms.Position) terms.Position {
	if n > 0 && b.parties[i] == v.author {
		answer = terms.Absent
	}
	if answer == terms.Absent && v.countsSilence(n) && b.Voters()[i].Member && !v.all {
		return terms.Consent
	}
	return answer
}

// worthOf returns what a position adds to the sum that must reach the quota of a rule.
func worthOf(r *terms.Requirement, weight int64, p terms.Position) int64 {
	switch r.Kind {
	case terms.RuleQuorum:
		if p != terms.Absent {
			return weight
		}
	case terms.RuleConsensus, terms.RuleConsensusMinus, terms.RuleNoObjectionFrom:
		if p != terms.Object {
			return weight
		}
	case terms.RuleShare:
		// A member that does not count lowers the quota by its share, which is the same as adding it.
		if r.Of == terms.Cast && p == terms.Abstain || (r.Of == terms.Cast || r.Of == terms.Present) && p == terms.Absent {
			return int64(math.Ceil(float64(weight) * float64(r.Number) / float64(r.Over)))
		}
	}
	if p == terms.Consent {
		return weight
	}
	return 0
}

// floor is [wayWalk.floor] for this quota.
func (q *quota) floor(w *walk, set, first int, most int64) int64 {
	if q.parts == nil {
		return q.floorOfSum(w, set, first, most)
	}
	price := q.parts[0].floor(w, set, first, most)
	for _, part := range q.parts[1:] {
		if q.either {
			price = min(price, part.floor(w, set, first, most))
		} else if price <= most {
			price = max(price, part.floor(w, set, first, most))
		}
	}
	return price
}

// floorOfSum takes the offers with the best gain for their price, and of the last only a fraction.
func (q *quota) floorOfSum(w *walk, set, first int, most int64) (price int64) {
	lack, offers := q.needed, q.offers[:0]
	for i := range q.voters {
		x := &q.voters[i]
		b := &w.burdens[set][x.party]
		now := x.worth[w.may(set, x.party)]
		lack -= now
		o := offer{x.worth[allStances] - now, b.price()}
		if o.gain == 0 || o.price == 0 || x.party < first {
			continue
		}
		canHoldBack := b.needs > 0 || set < w.lastNeed[x.party]
		if b.redLines > 0 && canHoldBack && x.worth[holdsBack] > now {
			o.price = b.redLines
		} else if b.redLines == 0 && b.needs > 0 && x.worth[refuses] > now {
			o.price = b.needs
		}
		offers = append(offers, o)
	}
	q.offers = offers
	for lack > 0 && price <= most {
		if len(offers) == 0 {
			return never
		}
		best := 0
		for i, o := range offers {
			if float64(o.price)*float64(offers[best].gain) < float64(offers[best].price)*float64(o.gain) {
				best = i
			}
		}
		o := offers[best]
		if o.gain > lack {
			return price + max(1, int64(float64(o.price)*(float64(lack)/float64(o.gain))))
		}
		lack, price = lack-o.gain, price+o.price
		offers[best] = offers[len(offers)-1]
		offers = offers[:len(offers)-1]
	}
	return price
}
