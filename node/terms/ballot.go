package terms

import (
	"cmp"
	"errors"
	"fmt"
	"math/bits"
	"slices"
)

// Voter is a capital that is asked in a vote.
type Voter struct {
	ID string

	// Member says whether the capital counts as a member. For example, a capital does not count if
	// it is asked only because a term is reserved to it: see Term.ReservedTo.
	Member bool

	Weight func(name string) Number // returns the capital's weight with this name, such as "votes"
}

// Ballot is a rule together with the capitals that are asked. If a method takes a list of
// positions, this list must have one position for each voter, in the order of Voters. A Ballot
// never changes, so several states can share it.
type Ballot struct {
	edition Edition
	rule    Rule
	voters  []Voter
	index   map[string]int // by id: the index in voters, plus 1; nil except in a large ballot that plans share
	members []Number       // 1 for each voter that is a member, and 0 for the others
	root    Requirement    // the same rule as in the field rule, but in numbers
}

// Requirement is a rule in numbers. Suppose that some voters consent, and all others object. Then
// the rule is met if the weights of those that consent add up to Quota or more. Rules of the kinds
// RuleAll and RuleAny have Parts instead. In mathematics, such a rule is called a compound simple
// game: see Taylor and Zwicker, "Simple Games", 1999, section 1.4.
type Requirement struct {
	Rule                  // the rule as it was written, but Over is 1 if it was 0, and N is at most the number of voters plus 1
	Parts   []Requirement // for RuleAll and RuleAny: the rules that they join
	Weights []Number      // the weight of each voter, never negative; none for a quorum
	Quota   Number        // the sum that the weights of those that consent must reach; for a quorum: how many members may be absent, with a minus sign

	members []Number // like Ballot.members, but only those in Rule.Among, if it names any
	counts  string   // for a share in which the absent do not count: Cast or Present
}

// maxDepth limits how deep rules and conditions can be nested.
const maxDepth = 32

// Compile combines a rule with its voters. The error says what is wrong with the rule: for example,
// that it fails even if everyone consents. The ballot follows the newest edition of the rules.
func Compile(r Rule, voters []Voter) (*Ballot, error) { return NewestEdition().compile(r, voters) }

// compile is like Compile, for this edition.
func (e Edition) compile(r Rule, voters []Voter) (*Ballot, error) {
	b := &Ballot{edition: e, rule: r, voters: voters, members: make([]Number, len(voters))}
	for i, v := range voters {
		if v.Member {
			b.members[i] = One
		}
	}
	var err error
	if b.root, err = b.compile(r, 0); err != nil {
		return nil, err
	}
	if !b.Wins(withAbsentConsenting(make([]Position, len(voters)))) {
		return nil, fmt.Errorf("the rule (%s) can never be met, even if all members consent (members: %s)", r, sum(b.members))
	}
	return b, nil
}

// compile converts a rule, and all rules within it, into numbers. The parameter "depth" is 0 for
// the whole rule, and 1 for a rule directly within it.
func (b *Ballot) compile(r Rule, depth int) (Requirement, error) {
	c := Requirement{Rule: r, Weights: b.members, members: b.members}
	c.Over, c.N = cmp.Or(r.Over, One), min(r.N, len(b.voters)+1)
	switch {
	case depth > maxDepth:
		return c, fmt.Errorf("rules must not be nested more than %d levels deep", maxDepth)
	case r.N < 0 || r.Number < 0 || r.Over < 0:
		return c, fmt.Errorf("the rule %q must not contain a negative number", r.Kind)
	case (r.Kind == RuleYes || r.Kind == RuleQuorum && r.Number == 0) && r.N == 0:
		return c, fmt.Errorf("the rule %q must require at least 1 member, not 0", r.Kind)
	case r.Kind == RuleQuorum && r.Number > c.Over:
		return c, fmt.Errorf("quorum: the share must be at most 100%%, not %s", r.Share())
	case r.Kind == RuleShare && (r.Number > c.Over || r.Number == 0 && !r.Strict):
		return c, fmt.Errorf("share: the share must be more than 0%% and at most 100%%, not %s", r.Share())
	}
	if len(r.Among) > 0 {
		if err := b.narrow(&c); err != nil {
			return c, err
		}
	}
	whole, n := sum(c.members), Int(int64(c.N))
	switch r.Kind {
	case RuleYes:
		c.Quota = n
	case RuleUnanimous:
		c.Quota = whole
	case RuleConsensus:
		c.Quota = max(whole, One)
	case RuleConsensusMinus, RuleAllBut:
		c.Quota = whole - n
	case RuleQuorum:
		c.Weights, c.Quota = nil, cmp.Or(n, c.shareOf(whole))-whole
	case RuleWeight, RuleShare:
		if r.Of == "" {
			return c, fmt.Errorf(`%s: missing field "of"; use "members", "cast" or "present" (only for a share), `+
				`or the name of a weight such as "votes"`, r.Kind)
		}
		if r.Kind == RuleShare && (r.Of == Cast || r.Of == Present && b.edition.countsPresent()) {
			c.counts = r.Of
		} else if r.Of != Members {
			c.Weights = make([]Number, len(b.voters))
			for i, v := range b.voters {
				if c.members[i] > 0 {
					c.Weights[i] = v.Weight(r.Of)
				}
			}
			if whole = sum(c.Weights); whole == 0 && len(r.Among) == 0 {
				return c, fmt.Errorf("%s: no member has a positive weight named %q", r.Kind, r.Of)
			}
		}
		if c.Quota = r.Number; r.Kind == RuleShare {
			c.Quota = c.shareOf(whole)
		}
		if len(r.Among) > 0 {
			c.Quota = max(c.Quota, 1) // a share of nobody is not reached
		}
	case RuleConsentOf, RuleNoObjectionFrom:
		if len(r.Capitals) == 0 {
			return c, fmt.Errorf("%s: expected at least one capital", r.Kind)
		}
		c.Weights = make([]Number, len(b.voters))
		for _, id := range r.Capitals {
			i := slices.IndexFunc(b.voters, func(v Voter) bool { return v.ID == id })
			if i < 0 {
				return c, fmt.Errorf("%s lists %s, which is not a voting member", r.Kind, id)
			}
			c.Weights[i] = One
		}
		c.Quota = sum(c.Weights)
	case RuleAll, RuleAny:
		if len(r.Rules) == 0 {
			return c, fmt.Errorf("the rule %q must contain at least one rule", r.Kind)
		}
		for _, rule := range r.Rules {
			part, err := b.compile(rule, depth+1)
			if err != nil {
				return c, err
			}
			c.Parts = append(c.Parts, part)
		}
	default:
		return c, fmt.Errorf(`unknown rule kind %q; expected a kind such as "yes", "share" or "unanimous"`, r.Kind)
	}
	return c, nil
}

func sum(weights []Number) Number {
	var total Number
	for _, w := range weights {
		total += w
	}
	return total
}

// narrow lets a rule count only the members in its Among. These can be none in the vote on an
// extension, from which capitals are struck.
func (b *Ballot) narrow(c *Requirement) error {
	if c.Kind != RuleYes && c.Kind != RuleShare && c.Kind != RuleQuorum {
		return fmt.Errorf(`"among" applies only to yes, share or quorum, not to %.64q`, c.Kind)
	}
	c.members = make([]Number, len(b.voters))
	found := false
	for i, v := range b.voters {
		if slices.Contains(c.Among, v.ID) {
			c.members[i], found = b.members[i], true
		}
	}
	if c.Weights = c.members; !found {
		return errors.New(`"among" must include at least one voting member`)
	}
	return nil
}

// shareOf returns the least Number that is enough for the rule's share of the whole. For 2/3 of 10,
// this is 6.666667. If the rule is strict, exactly the share is not enough: for 2/3 of 9, the
// result is 6.000001.
func (c *Requirement) shareOf(whole Number) Number {
	hi, lo := bits.Mul64(uint64(whole), uint64(c.Number))
	share, rest := bits.Div64(hi, lo, uint64(c.Over)) // never overflows, because a share is at most 1
	if rest > 0 || c.Strict {
		share++
	}
	return Number(share)
}

// Rule returns the rule as it was written. Requirement returns the rule as weights that must reach
// a quota. Voters returns the capitals that are asked.
func (b *Ballot) Rule() Rule               { return b.rule }
func (b *Ballot) Requirement() Requirement { return b.root }
func (b *Ballot) Voters() []Voter          { return b.voters }

// positions returns the position of each voter, as positionOf gives it.
func (b *Ballot) positions(positionOf func(capital string) Position) []Position {
	p := make([]Position, len(b.voters))
	for i, v := range b.voters {
		p[i] = positionOf(v.ID)
	}
	return p
}

// consenting returns a list of positions in which the given capitals consent, and all other voters
// are absent.
func (b *Ballot) consenting(who []string) []Position {
	return b.positions(func(id string) Position {
		if slices.Contains(who, id) {
			return Consent
		}
		return Absent
	})
}

func (b *Ballot) voterIDs() []string {
	ids := make([]string, len(b.voters))
	for i := range b.voters {
		ids[i] = b.voters[i].ID
	}
	return ids
}
