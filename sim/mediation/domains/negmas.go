package domains

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/model"
)

// NegMAS writes the issues to one file, which it calls the outcome space. It writes each utility
// function to a file of its own. The import also accepts one file that has everything. XML files of
// NegMAS are read by genius.go.
//
// For each issue, a function says how good the value in a deal is. NegMAS multiplies the result by
// the weight of the issue. The utility of the deal is the sum of these products and of a fixed
// number, the bias.

// classOf returns the name of the Python class in a part of a file, without the name of its module:
// for negmas.LinearFun, it returns LinearFun.
func classOf(n *node) string {
	class := cmp.Or(n.text("type"), n.text("__python_class__"))
	return class[strings.LastIndex(class, ".")+1:]
}

// negMAS adds what a file of NegMAS describes: a domain, the parties with their utility functions,
// or both.
func (c *contents) negMAS(f *file, n *node) {
	if strings.Contains(strings.ToLower(classOf(n)), "fun") {
		c.negmasParty(f, f.name, withoutExtension(f.name), n)
	} else if space := n.get("outcome_space").or(n); space.get("issues").Kind == model.DocumentList {
		c.domains = append(c.domains, negmasDomain(f, space, c.options))
	}
	for i, u := range n.get("ufuns").Items {
		c.negmasParty(f, fmt.Sprintf("%s: ufuns[%d]", f.name, i), fmt.Sprintf("party %d", i+1), (*node)(u))
	}
}

// negmasParty adds the party that has the utility function n. The parameter "where" is the place of
// this function for messages, such as "party.yml: ufuns[0]".
func (c *contents) negmasParty(f *file, where, name string, n *node) {
	p := &party{file: f.name, name: cmp.Or(n.text("name"), name)}
	if space := n.get("outcome_space").or(n.get("ufun", "outcome_space")); space.get("issues").Kind == model.DocumentList {
		p.own = negmasDomain(f, space, c.options)
	}
	p.read = func(d *Domain) (*Profile, error) {
		q := d.newProfile(p.name)
		return q, d.negmasUtility(where, q, n, cmp.Or(p.own, d).Issues)
	}
	c.parties = append(c.parties, p)
}

// negmasDomain reads a domain. For each issue, the file has a list of values, the two ends of a
// range, or only the number of values: 3 stands for the values 0, 1 and 2.
func negmasDomain(f *file, n *node, o *Options) *Domain {
	d := &Domain{Format: NegMAS, Name: cmp.Or(n.text("name"), withoutExtension(f.name)), Files: []string{f.name}}
	for i, x := range n.get("issues").Items {
		issue := (*node)(x)
		name, values := cmp.Or(issue.text("name"), fmt.Sprintf("issue %d", i+1)), issue.get("values")
		step, isRange := map[string]string{"ContiguousIssue": "1", "ContinuousIssue": ""}[classOf(issue)]
		list, err := texts(values.Items)
		if count, wrong := number(values.Text); wrong == nil {
			d.addRange(name, "0", decimal(count.Sub(count, big.NewRat(1, 1))), "1", o)
		} else if isRange && len(list) == 2 {
			d.addRange(name, list[0], list[1], step, o)
		} else {
			d.addIssue(name, list, err)
		}
	}
	return d
}

// negmasUtility reads a utility function into a profile. The function can have lists with one item
// for each issue, such as weights: [3, 1]. The parameter "issues" has the issues in the same order.
func (d *Domain) negmasUtility(where string, p *Profile, n *node, issues []Issue) error {
	class := classOf(n)
	r, err := reservation(n.text("reserved_value"))
	if err != nil {
		return err
	}
	p.Reservation = cmp.Or(p.Reservation, r)
	if strings.Contains(class, "Discounted") {
		d.addLoss(where, "the discount of the %.60s is ignored: in a scenario, utilities do not decrease over time", class)
		return d.negmasUtility(where, p, n.get("ufun"), issues)
	}
	if class == "" {
		return errors.New("the utility function has no \"type\", such as LinearAdditiveUtilityFunction")
	}
	if !slices.Contains([]string{"LinearAdditiveUtilityFunction", "LinearUtilityAggregationFunction", "AffineUtilityFunction", "LinearUtilityFunction"}, class) {
		return fmt.Errorf("a utility function of the kind %.60q cannot be imported: "+
			"a deal's utility must be the sum of its values' utilities, as in a LinearAdditiveUtilityFunction. "+
			"Choose other profiles with --profile", class)
	}
	values, err := n.byIssue("values", "", issues)
	if err != nil {
		return err
	}
	weights, err := n.byIssue("weights", "1", issues)
	if err != nil {
		return err
	}
	for _, issue := range values.Keys {
		weight, err := number(weights.text(issue))
		if err != nil {
			return fmt.Errorf("weights: the weight of issue %.60q: %w", issue, err)
		}
		if err := d.evaluate(p, issue, weight, func(is *Issue) ([]*big.Rat, error) { return d.negmasUtilities(where, values.get(issue), is) }); err != nil {
			return err
		}
	}
	bias, err := number(cmp.Or(n.text("bias"), "0"))
	if err != nil {
		return fmt.Errorf("bias: %w", err)
	}
	d.addToAllDeals(where, p, bias)
	return nil
}

// byIssue returns the list under a key of a utility function, as a mapping from issues to items.
// For the issues price and date, it turns "weights: [2, 1]" into {price: 2, date: 1}. If the
// function does not have the key, every issue gets the item in the parameter fallback.
func (n *node) byIssue(key, fallback string, issues []Issue) (*node, error) {
	list := n.get(key)
	m := &node{Items: list.Items}
	switch {
	case list.Kind == model.DocumentMapping:
		return list, nil
	case !list.exists():
		m.Items = slices.Repeat([]*model.Document{{Text: fallback}}, len(issues))
	case len(list.Items) != len(issues):
		return nil, fmt.Errorf("%s: the list must have one item for each issue (issues: %d, items: %d)", key, len(issues), len(list.Items))
	}
	for _, is := range issues {
		m.Keys = append(m.Keys, is.Name)
	}
	return m, nil
}

// negmasUtilities returns the utility of each value of an issue. The file has a table, such as
// {low: 0, high: 1}, or a function that computes the utilities, such as LinearFun. If it has
// neither, the utility of a number is the number itself.
func (d *Domain) negmasUtilities(where string, n *node, is *Issue) ([]*big.Rat, error) {
	class, table := classOf(n), n.get("mapping")
	if class == "" && !table.exists() && len(n.Keys) > 0 {
		table = n
	}
	if table.exists() {
		return d.tableUtilities(where, is, table)
	}
	x := parameters{text: n.text}
	switch class {
	case "", "IdentityFun":
		return x.utilities(is, polynomial(new(big.Rat), big.NewRat(1, 1)))
	case "ConstFun": // the values need not be numbers
		return slices.Repeat([]*big.Rat{x.get("bias", "0")}, len(is.Values)), x.err
	case "LinearFun", "AffineFun":
		return x.utilities(is, polynomial(x.get("bias", "0"), x.get("slope", "0")))
	case "QuadraticFun":
		return x.utilities(is, polynomial(x.get("bias", "0"), x.get("a1", "0"), x.get("a2", "0")))
	case "TriangularFun":
		top, line := triangle(x.get("start", "0"), x.get("end", "0"), x.get("middle", "0")), polynomial(x.get("bias", "0"), x.get("scale", "1"))
		return x.utilities(is, func(x *big.Rat) *big.Rat { return line(top(x)) })
	}
	return nil, fmt.Errorf("the function type %.60q is not supported; use ConstFun, LinearFun, QuadraticFun or TriangularFun, "+
		"or write the utility of each value, such as mapping: {low: 0, high: 1}", class)
}
