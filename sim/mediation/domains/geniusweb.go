package domains

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
)

// A GeniusWeb domain has the keys "name" and "issuesValues". A profile has one key, its kind.
// Only the kind "LinearAdditiveUtilitySpace" can be imported. Under this key are "domain", "name",
// "issueUtilities", "issueWeights" and "reservationBid".
//
// What a deal is worth to a party is computed in two steps. First, the utility of each value is
// multiplied by the weight of its issue. Then the results are added up.

// geniusWeb adds the domain or the profile of a GeniusWeb file to c.
func (c *contents) geniusWeb(f *file, n *node) {
	const additive = "LinearAdditiveUtilitySpace"
	if n.get("issuesValues").exists() {
		c.domains = append(c.domains, geniusWebDomain(f, n, c.options))
		return
	}
	kind := n.Keys[0]
	space := n.get(kind)
	domain := space.get("domain")
	if kind != additive && !domain.exists() {
		return
	}
	p := &party{file: f.name, name: cmp.Or(space.text("name"), withoutExtension(f.name)), domainName: domain.text("name")}
	p.read = func(d *Domain) (*Profile, error) {
		if kind != additive {
			return nil, fmt.Errorf("a profile of the kind %.60s cannot be imported: "+
				"a deal's utility must be the sum of its values' utilities. Choose profiles of the kind %s with --profile",
				kind, additive)
		}
		return d.geniusWebProfile(f.name, p.name, space)
	}
	if domain.get("issuesValues").exists() {
		p.own = geniusWebDomain(f, domain, c.options)
	}
	c.parties = append(c.parties, p)
}

// geniusWebDomain reads the issues of a domain. In the file, an issue is {"values": [...]} or
// {"range": [low, high, step]}.
func geniusWebDomain(f *file, n *node, o *Options) *Domain {
	d := &Domain{Format: GeniusWeb, Name: cmp.Or(n.text("name"), withoutExtension(f.name)), Files: []string{f.name}}
	issues := n.get("issuesValues")
	for _, name := range issues.Keys {
		values := issues.get(name, "values")
		list, err := texts(values.or(issues.get(name, "range")).Items)
		switch {
		case values.exists() || err != nil:
			d.addIssue(name, list, err)
		case len(list) != 3:
			d.addIssue(name, nil, errors.New(`the issue needs "values": [...] or "range": [lowest, highest, step]`))
		default:
			d.addRange(name, list[0], list[1], list[2], o)
		}
	}
	return d
}

// geniusWebProfile reads the profile of a party from the part of a file that stands under the key
// "LinearAdditiveUtilitySpace".
func (d *Domain) geniusWebProfile(file, name string, space *node) (*Profile, error) {
	p := d.newProfile(name)
	for _, issue := range space.get("issueUtilities").Keys {
		weight, err := number(space.get("issueWeights").text(issue))
		if err != nil {
			return nil, fmt.Errorf("issueWeights: the weight of issue %.60q: %w", issue, err)
		}
		err = d.evaluate(p, issue, weight, func(is *Issue) ([]*big.Rat, error) {
			return d.geniusWebUtilities(file, space.get("issueUtilities", issue), is)
		})
		if err != nil {
			return nil, err
		}
	}
	// Only files that NegMAS wrote have a discount_factor and a reserved_value. In other files, the
	// two texts are empty and change nothing.
	d.noteDiscount(file, space.text("discount_factor"))
	var err error
	p.Reservation, err = reservation(space.text("reserved_value"))
	bid := space.get("reservationBid", "issuevalues")
	if err != nil || !bid.exists() {
		return p, err
	}
	// If there is no agreement, the party gets the utility of this bid. Issues that the bid leaves
	// out are worth nothing.
	p.Reservation = new(big.Rat)
	for _, issue := range bid.Keys {
		i := d.issue(issue)
		if i < 0 || d.Issues[i].value(bid.text(issue)) < 0 {
			return nil, fmt.Errorf("reservationBid: the domain has no issue %.60q with the value %.60q; correct the profile, "+
				"or choose others with --profile", issue, bid.text(issue))
		}
		p.Reservation.Add(p.Reservation, p.Utility[i][d.Issues[i].value(bid.text(issue))])
	}
	d.addLoss(file, "the reservation bid is replaced by its utility, %s: the party refuses deals with a lower utility", decimal(p.Reservation))
	return p, nil
}

// geniusWebUtilities returns the utility of each value of an issue. The file has a table under the
// key "DiscreteValueSetUtilities", or a linear function under "NumberValueSetUtilities". In older
// files, these keys are "discreteutils" and "numberutils".
func (d *Domain) geniusWebUtilities(file string, n *node, is *Issue) ([]*big.Rat, error) {
	if t := n.get("DiscreteValueSetUtilities").or(n.get("discreteutils")).get("valueUtilities"); t.exists() {
		return d.tableUtilities(file, is, t)
	}
	function := n.get("NumberValueSetUtilities").or(n.get("numberutils"))
	if !function.exists() {
		return nil, errors.New("the profile has no utilities for this issue; " +
			"add DiscreteValueSetUtilities or NumberValueSetUtilities")
	}
	x := parameters{text: function.text}
	low, high, worst, best := x.get("lowValue", ""), x.get("highValue", ""), x.get("lowUtility", ""), x.get("highUtility", "")
	if low.Cmp(high) == 0 {
		return nil, cmp.Or(x.err, errors.New("lowValue and highValue must be different"))
	}
	slope := new(big.Rat).Quo(best.Sub(best, worst), high.Sub(high, low))
	return x.utilities(is, polynomial(worst.Sub(worst, low.Mul(low, slope)), slope))
}
