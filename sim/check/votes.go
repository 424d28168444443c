package check

import (
	"cmp"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// vote has a rule, and the positions of the capitals that are asked.
type vote struct {
	world    *world
	rule     *terms.Rule
	members  []string // the capitals whose positions the rule counts
	asked    []string // the members, and those who are asked only because a term is reserved to them
	reserved []string // the capitals that must consent because a term is reserved to them
	awaited  []string // the capitals for which the vote waits even if they are away

	// position returns the position of a capital, or Absent if the capital has none that counts.
	position func(capital string) terms.Position

	open          bool // absent capitals can still answer, unless they have left the conference
	silence       bool // when the time ends, a member without an answer consents, unless it left
	withoutVeto   bool // rules of the kind no_objection_from count as met, even if somebody objects
	withoutQuorum bool // rules of the kind quorum count as met, as if no quorum were needed

	held *vote // the vote as it was held: its lost shares of the votes cast or present stay lost; can be nil
}

// positionsOf returns a function that gives the position of each capital, as vote.position does.
// Capitals that are in neither list are absent.
func positionsOf(consenting, objecting []string) func(capital string) terms.Position {
	return func(capital string) terms.Position {
		switch {
		case slices.Contains(consenting, capital):
			return terms.Consent
		case slices.Contains(objecting, capital):
			return terms.Object
		}
		return terms.Absent
	}
}

// wins reports whether the rule is met, and all capitals in v.reserved consent.
func (v *vote) wins() bool { return v.allConsent(v.reserved) && v.winsRule(v.rule) }

func (v *vote) allConsent(capitals []string) bool {
	return !slices.ContainsFunc(capitals, func(c string) bool { return v.position(c) != terms.Consent })
}

// winsRule reports whether one rule is met: the whole rule of the vote, or one of the rules in it.
func (v *vote) winsRule(r *terms.Rule) bool {
	if v.held != nil && r.Kind == terms.RuleShare && v.leavesOutAbsent(r.Of) {
		if _, counted := v.held.among(r).weigh(r.Of); counted > 0 && !v.held.winsRule(r) {
			return false
		}
	}
	v = v.among(r)
	consents, members := v.count(terms.Consent), len(v.members)
	switch r.Kind {
	case terms.RuleYes:
		return consents >= r.N
	case terms.RuleUnanimous, terms.RuleAllBut: // N is 0 for unanimous
		return members-consents <= r.N
	case terms.RuleConsensus:
		return v.objections() == 0 && consents > 0
	case terms.RuleConsensusMinus:
		return v.objections() <= r.N
	case terms.RuleWeight:
		consenting, _ := v.weigh(r.Of)
		return consenting >= r.Number
	case terms.RuleShare:
		consenting, all := v.weigh(r.Of)
		return consenting > 0 && reaches(consenting, all, r)
	case terms.RuleQuorum:
		present := members - v.count(terms.Absent)
		return v.withoutQuorum || r.N > 0 && present >= r.N || r.N == 0 && reaches(terms.Int(int64(present)), terms.Int(int64(members)), r)
	case terms.RuleConsentOf:
		return v.allConsent(r.Capitals)
	case terms.RuleNoObjectionFrom:
		return v.withoutVeto || !slices.ContainsFunc(r.Capitals, func(c string) bool {
			return v.position(c) == terms.Object || v.silence && v.canAnswer(c)
		})
	case terms.RuleAll:
		return !slices.ContainsFunc(r.Rules, func(part terms.Rule) bool { return !v.winsRule(&part) })
	case terms.RuleAny:
		return slices.ContainsFunc(r.Rules, func(part terms.Rule) bool { return v.winsRule(&part) })
	}
	return false
}

// among returns the vote with only those members that a rule counts.
func (v *vote) among(r *terms.Rule) *vote {
	if len(r.Among) == 0 {
		return v
	}
	narrow := *v
	narrow.members = slices.DeleteFunc(slices.Clone(v.members), func(c string) bool { return !slices.Contains(r.Among, c) })
	return &narrow
}

// leavesOutAbsent reports whether the "of" of a share means the votes cast, or the members present.
func (v *vote) leavesOutAbsent(of string) bool {
	return of == terms.Cast || of == terms.Present && v.world.isCorrected()
}

// meetsQuorums reports whether every quorum in a rule is met.
func (v *vote) meetsQuorums(r terms.Rule) bool {
	return (r.Kind != terms.RuleQuorum || v.winsRule(&r)) && !slices.ContainsFunc(r.Rules, func(part terms.Rule) bool { return !v.meetsQuorums(part) })
}

// canAnswer reports whether a capital has no position that counts, and can still take one before
// the vote closes.
func (v *vote) canAnswer(c string) bool {
	return v.open && v.position(c) == terms.Absent && v.waitsFor(c)
}

// waitsFor reports whether the vote waits for a capital that has no position.
func (v *vote) waitsFor(c string) bool { return !v.world.isAway(c) || slices.Contains(v.awaited, c) }

// count returns how many members have the position p.
func (v *vote) count(p terms.Position) (n int) {
	for _, c := range v.members {
		if v.position(c) == p {
			n++
		}
	}
	return n
}

// objections returns the number of members that object or can still answer. Those that can still
// answer could object.
func (v *vote) objections() int {
	n := 0
	for _, c := range v.members {
		if v.position(c) == terms.Object || v.canAnswer(c) {
			n++
		}
	}
	return n
}

// weigh returns the total weight of the members that consent, and the total weight of all members.
// The parameter "kind" says which weight counts, such as "population". If it is terms.Members,
// terms.Cast or terms.Present, each member has the weight 1.
//
// With terms.Cast, the second result leaves out some members: those that abstain, and those that
// are absent and can no longer answer. With terms.Present, it leaves out only the latter.
func (v *vote) weigh(kind string) (consenting, all terms.Number) {
	for _, c := range v.members {
		weight, position := terms.One, v.position(c)
		if kind != terms.Members && !v.leavesOutAbsent(kind) {
			weight = v.world.charter.Capital(c).Weight(kind)
		}
		if position == terms.Consent {
			consenting += weight
		}
		leftOut := position == terms.Absent && !v.canAnswer(c) || position == terms.Abstain && kind == terms.Cast
		if !v.leavesOutAbsent(kind) || !leftOut {
			all += weight
		}
	}
	return consenting, all
}

// reaches reports whether part ÷ all is at least the share that a rule needs, such as 2/3. If the
// rule is strict, part ÷ all must be greater than this share. The function does not divide, because
// the result would be rounded.
func reaches(part, all terms.Number, r *terms.Rule) bool {
	over := cmp.Or(r.Over, terms.One)
	times := func(a, b terms.Number) *big.Int { return new(big.Int).Mul(big.NewInt(int64(a)), big.NewInt(int64(b))) }
	order := times(part, over).Cmp(times(all, r.Number))
	return order > 0 || order == 0 && !r.Strict
}

// ifAbsentConsent returns the vote as if all absent capitals consented.
func (v vote) ifAbsentConsent() *vote {
	position := v.position
	v.position = func(capital string) terms.Position { return cmp.Or(position(capital), terms.Consent) }
	return &v
}

// holdsVeto reports whether a capital has a veto: the vote is not won if this capital objects and
// all others consent.
func (v vote) holdsVeto(capital string) bool {
	v.position = func(c string) terms.Position {
		if c == capital {
			return terms.Object
		}
		return terms.Consent
	}
	return !v.wins()
}

// verdict returns whether an open vote is won, lost or pending.
func (v *vote) verdict() terms.Verdict {
	switch {
	case v.wins():
		return terms.Won
	case !v.ifAbsentConsent().wins():
		return terms.Lost
	}
	return terms.Pending
}

// outcome returns the outcome of a plan if the vote closes and is not won. The outcome is Vetoed if
// only rules of the kind no_objection_from prevented the plan. Otherwise, it is Rejected if the
// consent of all absent capitals would not have been enough, and Lapsed if it would have been.
// But if every quorum is met, the absent cannot change a share in which they do not count.
func (v vote) outcome() terms.Outcome {
	full := v.ifAbsentConsent()
	if v.world.isCorrected() && v.meetsQuorums(*v.rule) {
		full.held = &v
	}
	canBeWon := full.wins()
	v.withoutVeto = true
	switch {
	case v.wins():
		return terms.Vetoed
	case !canBeWon:
		return terms.Rejected
	}
	return terms.Lapsed
}

// allAnswered reports whether all capitals that are asked have a position that counts. If
// waitForLeft is false, capitals that have left the conference need no position.
func (v *vote) allAnswered(waitForLeft bool) bool {
	return !slices.ContainsFunc(v.asked, func(c string) bool {
		return v.position(c) == terms.Absent && (waitForLeft || v.waitsFor(c))
	})
}

// tally lists which of the asked capitals consent, object, abstain and are absent.
func (v *vote) tally() terms.Tally {
	with := func(p terms.Position) []string {
		return slices.DeleteFunc(slices.Clone(v.asked), func(c string) bool { return v.position(c) != p })
	}
	return terms.Tally{Consent: with(terms.Consent), Object: with(terms.Object), Abstain: with(terms.Abstain), Absent: with(terms.Absent)}
}
