package terms

import "slices"

// Wins reports whether the rule is met if the vote closes now, with these positions.
func (b *Ballot) Wins(p []Position) bool { return b.wins(&b.root, p, 0) }

// OutcomeAtClose returns the outcome of a plan whose stage closes now. Adopted means only that the
// plan passes this stage: other stages can follow.
func (b *Ballot) OutcomeAtClose(p []Position) Outcome {
	switch {
	case b.Wins(p):
		return Adopted
	case b.wins(&b.root, p, withoutVetoClauses):
		return Vetoed
	case !b.absentCouldSave(p):
		return Rejected
	}
	return Lapsed
}

// absentCouldSave reports whether the consent of the absent would have won a vote that has closed.
func (b *Ballot) absentCouldSave(p []Position) bool {
	all := withAbsentConsenting(p)
	if b.edition.rejectsLostVotes() && b.meetsQuorums(&b.root, p) {
		return b.winsUnlessLost(&b.root, p, all)
	}
	return b.Wins(all)
}

// meetsQuorums reports whether the positions meet every quorum in a rule.
func (b *Ballot) meetsQuorums(c *Requirement, p []Position) bool {
	return (c.Kind != RuleQuorum || b.wins(c, p, 0)) &&
		!slices.ContainsFunc(c.Parts, func(part Requirement) bool { return !b.meetsQuorums(&part, p) })
}

// winsUnlessLost reports whether the positions "all" win a rule. But a share in which the absent do
// not count stays lost if it has counted somebody in the positions "held", and is not won by them.
func (b *Ballot) winsUnlessLost(c *Requirement, held, all []Position) bool {
	switch c.Kind {
	case RuleAll:
		return !slices.ContainsFunc(c.Parts, func(part Requirement) bool { return !b.winsUnlessLost(&part, held, all) })
	case RuleAny:
		return slices.ContainsFunc(c.Parts, func(part Requirement) bool { return b.winsUnlessLost(&part, held, all) })
	}
	if c.counts != "" && c.counted(weigh(c.Weights, held)) > 0 && !b.wins(c, held, 0) {
		return false
	}
	return b.wins(c, all, 0)
}

// counted returns how many members count in a share of the votes cast, or of the members present.
func (c *Requirement) counted(sums [gone + 1]Number) Number {
	if c.counts == Present {
		return sums[Consent] + sums[Object] + sums[Abstain]
	}
	return sums[Consent] + sums[Object]
}

// mode changes how rules are evaluated. The constants are bits, so a mode can combine them.
type mode uint8

const (
	withoutVetoClauses mode = 1 << iota // every no_objection_from counts as met
	withoutQuorum                       // every quorum counts as met
	stillOpen                           // absent voters could still object, so some rules count absent voters as objections
	silenceConsents                     // silence means consent; only then does no_objection_from wait for its absent capitals: see [Rule]
)

// Verdict returns the verdict on a vote that is still open. The parameter "silence" says whether
// silence means consent in this vote.
func (b *Ballot) Verdict(p []Position, silence bool) Verdict {
	switch {
	case b.isWon(p, silence):
		return Won
	case b.Wins(withAbsentConsenting(p)):
		return Pending
	}
	return Lost
}

// isWon reports whether a vote that is still open is already won: see [Ballot.Verdict].
func (b *Ballot) isWon(p []Position, silence bool) bool {
	if silence {
		return b.wins(&b.root, p, stillOpen|silenceConsents)
	}
	return b.wins(&b.root, p, stillOpen)
}

// Vetoes reports whether the i-th voter has a veto: if it objects, the rule cannot be met.
func (b *Ballot) Vetoes(i int) bool {
	p := withAbsentConsenting(make([]Position, len(b.voters)))
	p[i] = Object
	return !b.Wins(p)
}

// VetoHolders returns the voters that have a veto, in their order: see [Ballot.Vetoes].
func (b *Ballot) VetoHolders() (ids []string) {
	for i, v := range b.voters {
		if b.Vetoes(i) {
			ids = append(ids, v.ID)
		}
	}
	return ids
}

// withAbsentConsenting returns a copy of p in which every absent voter consents.
func withAbsentConsenting(p []Position) []Position {
	q := slices.Clone(p)
	for i := range q {
		if q[i].isMissing() {
			q[i] = Consent
		}
	}
	return q
}

// wins reports whether the positions win a rule: the ballot's whole rule, or a part of it. If the
// mode is 0, the vote closes now, and everything in the rule counts. The constants of the type mode
// say what other modes change.
func (b *Ballot) wins(c *Requirement, p []Position, how mode) bool {
	switch c.Kind {
	case RuleAll, RuleAny:
		// RuleAny is met as soon as one part is met. RuleAll fails as soon as one part is not met.
		decisive := c.Kind == RuleAny
		for i := range c.Parts {
			if b.wins(&c.Parts[i], p, how) == decisive {
				return decisive
			}
		}
		return !decisive
	case RuleQuorum:
		members := weigh(c.members, p)
		return how&withoutQuorum != 0 || members[Absent]+members[gone] <= -c.Quota
	}
	sums := weigh(c.Weights, p)
	against := sums[Object]
	if how&stillOpen != 0 {
		against += sums[Absent]
	}
	switch {
	case c.counts != "":
		sums[Object] = against
		return sums[Consent] > 0 && sums[Consent] >= c.shareOf(c.counted(sums))
	case c.Kind == RuleNoObjectionFrom:
		return how&withoutVetoClauses != 0 || sums[Object] == 0 && (how&silenceConsents == 0 || sums[Absent] == 0)
	case c.Kind == RuleConsensus:
		return against == 0 && sums[Consent] > 0
	case c.Kind == RuleConsensusMinus:
		return against <= Int(int64(c.N))
	}
	return sums[Consent] >= c.Quota
}

// weigh adds up the weights of the voters by position: sums[Consent] is the total weight of those
// that consent.
func weigh(weights []Number, p []Position) (sums [gone + 1]Number) {
	for i, position := range p {
		sums[position] += weights[i]
	}
	return sums
}
