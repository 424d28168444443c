package terms

// Shortfall is a share or a weight that the consents do not reach.
type Shortfall struct {
	Rule  Rule   // of the kind RuleShare or RuleWeight
	Have  Number // the weight of those that consent
	Whole Number // the weight of all that the rule counts
}

// Shortfalls returns the shares and weights that prevent the rule from being met if the vote closes now.
func (b *Ballot) Shortfalls(p []Position) []Shortfall { return b.shortfalls(&b.root, p) }

func (b *Ballot) shortfalls(c *Requirement, p []Position) (all []Shortfall) {
	if b.wins(c, p, 0) {
		return nil
	}
	if c.Kind == RuleShare || c.Kind == RuleWeight {
		sums, whole := weigh(c.Weights, p), sum(c.Weights)
		if c.counts != "" {
			whole = c.counted(sums)
		}
		rule := c.Rule
		if rule.Over == One { // compile has filled it in
			rule.Over = 0
		}
		return []Shortfall{{Rule: rule, Have: sums[Consent], Whole: whole}}
	}
	for i := range c.Parts {
		all = append(all, b.shortfalls(&c.Parts[i], p)...)
	}
	return all
}
