package terms

import "slices"

// tally lists the voters who consent, who object, who abstain and who are absent.
func (b *Ballot) tally(p []Position) Tally {
	t := Tally{Consent: []string{}, Object: []string{}, Abstain: []string{}, Absent: []string{}}
	lists := [...]*[]string{Absent: &t.Absent, Consent: &t.Consent, Object: &t.Object, Abstain: &t.Abstain, gone: &t.Absent}
	for i, v := range b.voters {
		list := lists[p[i]]
		if cap(*list) == 0 {
			*list = make([]string, 0, min(len(b.voters)-i, 8))
		}
		*list = append(*list, v.ID)
	}
	return t
}

// Blocking says for each voter whether its position prevents the rule from being met.
func (b *Ballot) Blocking(p []Position) []bool {
	marked := make([]bool, len(b.voters))
	b.markBlocking(&b.root, p, marked)
	return marked
}

// markBlocking marks the voters whose positions prevent a rule from being met. If the rule is
// unanimous, for example, these are all members that have not consented.
func (b *Ballot) markBlocking(c *Requirement, p []Position, marked []bool) {
	if b.wins(c, p, 0) {
		return
	}
	if len(c.Parts) > 0 {
		for i := range c.Parts {
			b.markBlocking(&c.Parts[i], p, marked)
		}
		return
	}
	weights := c.Weights
	if c.Kind == RuleQuorum {
		weights = c.members
	}
	sums := weigh(weights, p)
	for i, position := range p {
		blocks := position != Consent
		switch {
		case c.Kind == RuleQuorum:
			blocks = position.isMissing()
		case c.Kind == RuleNoObjectionFrom, sums[Object] > 0 && (c.Kind == RuleConsensus || c.Kind == RuleConsensusMinus):
			blocks = position == Object
		case c.counts == Cast && sums[Object]+sums[Absent]+sums[gone] > 0:
			// Abstentions are not votes cast, so they do not block such a rule. But if all members
			// abstain, the abstentions block the rule, because nobody consents.
			blocks = blocks && position != Abstain
		}
		marked[i] = marked[i] || blocks && weights[i] > 0
	}
}

// needsNoObjectionFrom reports whether the rule, or a part of it, is a no_objection_from that names
// the i-th voter.
func (c *Requirement) needsNoObjectionFrom(i int) bool {
	return c.Kind == RuleNoObjectionFrom && c.Weights[i] > 0 ||
		slices.ContainsFunc(c.Parts, func(part Requirement) bool { return part.needsNoObjectionFrom(i) })
}

// whyNot returns why the plan's stage does not pass with these positions. It lists vetoes first,
// then objections, then missing consents. o is the plan's outcome. In a decided plan, missing
// consents are a reason only if the rule would be met with them; else it returns them as absent.
func (s *State) whyNot(p *plan, pos []Position, o Outcome) (why []Reason, absent []string) {
	b := p.ballot
	var cited []Reason // one for each capital, because they can cite different terms
	var objectors, abstainers []string
	for i, blocks := range b.Blocking(pos) {
		id, citing := b.voters[i].ID, p.Answers[i].Citing
		switch veto := p.vetoIndex(id); {
		case !blocks:
		case pos[i] == Object && veto >= 0:
			v := &p.Vetoes[veto]
			why = append(why, s.reason(p, ReasonVeto, []string{id}, ReasonFacts{Vetoed: true, Comment: v.Text, Version: v.Version}, v.Citing...))
		case pos[i] == Object && o == Vetoed && b.root.needsNoObjectionFrom(i):
			why = append(why, s.reason(p, ReasonVeto, []string{id}, ReasonFacts{}, citing...))
		case pos[i] == Object && len(citing) > 0:
			cited = append(cited, s.reason(p, ReasonObjection, []string{id}, ReasonFacts{Rule: &b.rule}, citing...))
		case pos[i] == Object:
			objectors = append(objectors, id)
		case pos[i] == Abstain:
			abstainers = append(abstainers, id)
		default:
			absent = append(absent, id)
		}
	}
	why = append(why, cited...)
	if len(objectors) > 0 {
		why = append(why, s.reason(p, ReasonObjection, objectors, ReasonFacts{Rule: &b.rule}))
	}
	if len(abstainers) > 0 {
		why = append(why, s.reason(p, ReasonMissing, abstainers, ReasonFacts{Rule: &b.rule, Abstained: true}))
	}
	if len(absent) > 0 && (o == Open || b.absentCouldSave(pos)) {
		return append(why, s.reason(p, ReasonMissing, absent, ReasonFacts{Rule: &b.rule, Conditional: p.unmetConsents(absent)})), nil
	}
	return why, absent
}

// reason returns a reason about the plan's present stage, with its stored sentence.
func (s *State) reason(p *plan, kind ReasonKind, who []string, facts ReasonFacts, citing ...string) Reason {
	r := Reason{Kind: kind, Capitals: append([]string{}, who...), Terms: append([]string{}, citing...), Facts: &facts}
	if !s.options.NoReasonTexts {
		r.Text = s.storedReason(p, &r)
	}
	return r
}

// unmetConsents returns the conditional consents of these absent voters.
func (p *plan) unmetConsents(absent []string) []ConditionalView {
	var all []ConditionalView
	for i := range p.Answers {
		if c, id := p.Answers[i].If, p.ballot.voters[i].ID; c != nil && slices.Contains(absent, id) {
			all = append(all, ConditionalView{Capital: id, If: c.String(), Condition: c})
		}
	}
	return all
}
