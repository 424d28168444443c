package domains

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/model"
)

// A Genius domain is a <negotiation_template> with <issue> elements. A profile is a
// <utility_space>. It repeats the issues, and has a <weight> for each issue. Each value of an issue
// has an evaluation: a number in the file, or the result of a function. Genius divides the numbers
// of an issue by the greatest of them, and changes the results of functions to 0 if they are less
// than 0, and to 1 if they are more than 1. Then it multiplies each evaluation by the weight of the
// issue. The utility of a deal is the sum of these products.
//
// NegMAS reads and writes the same format, but does not change the evaluations. If a weight belongs
// to no issue, NegMAS adds this weight to the utility of every deal.

// genius adds the domain or the profile of a Genius file to c. It ignores a file that has neither,
// such as a list of deals.
func (c *contents) genius(f *file, root *element) {
	d := geniusDomain(f, root, c.options)
	switch strings.ToLower(root.XMLName.Local) {
	case "negotiation_template", "domain":
		c.domains = append(c.domains, d)
	case "utility_space":
		g := &geniusProfile{f.name, root, c.options.Format == NegMAS || c.options.Format == "" && byNegMAS(root)}
		c.parties = append(c.parties, &party{file: f.name, name: withoutExtension(f.name), own: d, read: g.read})
	}
}

// byNegMAS reports whether NegMAS wrote a profile. Only in files of NegMAS, an <objective> has the
// same index as an <issue> inside of it.
func byNegMAS(root *element) bool {
	return slices.ContainsFunc(root.all("objective"), func(outer *element) bool {
		return slices.ContainsFunc(outer.all("issue"), func(e *element) bool { return e.attr("index") != "" && e.attr("index") == outer.attr("index") })
	})
}

// issueName returns the name of an issue. An issue without a name is called by its number.
func issueName(e *element) string { return cmp.Or(e.attr("name"), "issue "+e.attr("index")) }

// geniusDomain reads the issues of a file. An issue has a range of numbers, or a list of values.
func geniusDomain(f *file, root *element, o *Options) *Domain {
	d := &Domain{Format: Genius, Name: withoutExtension(f.name), Files: []string{f.name}}
	for _, e := range root.all("issue") {
		step := "1"
		if strings.EqualFold(cmp.Or(e.attr("vtype"), e.attr("type"), e.attr("etype")), "real") {
			step = ""
		}
		var values []string
		for _, x := range e.children("item") {
			values = append(values, x.attr("value"))
		}
		bounds := e
		for _, x := range e.children("range") {
			bounds = x
		}
		if bounds.attr("lowerbound") != "" {
			d.addRange(issueName(e), bounds.attr("lowerbound"), bounds.attr("upperbound"), step, o)
		} else {
			d.addIssue(issueName(e), values, nil)
		}
	}
	return d
}

// geniusProfile is an XML file with the profile of one party. Its root is a <utility_space>.
type geniusProfile struct {
	file   string // the name of the file, without the folder
	root   *element
	negMAS bool // true: read the file as NegMAS does; false: as Genius does
}

// read returns the profile, with the utilities in the order of the domain's issues. It returns nil
// if the file has no utilities.
func (g *geniusProfile) read(d *Domain) (*Profile, error) {
	for _, name := range []string{"utility_function", "utility", "ufun", "hyperrectangle", "constraint", "aggregation", "rule"} {
		if len(g.root.all(name)) > 0 {
			return nil, fmt.Errorf("a deal's utility is not the sum of its values' utilities (the file has <%s>), "+
				"so the profile cannot be imported; choose other profiles with --profile", name)
		}
	}
	if !slices.ContainsFunc(g.root.all("item"), func(e *element) bool { return evaluation(e) != "" }) && len(g.root.all("evaluator")) == 0 {
		d.addLoss(g.file, "the file was skipped: it has no utilities, so it is a template rather than a party")
		return nil, nil
	}
	if g.negMAS {
		d.Format = NegMAS
	}
	if strings.EqualFold(g.root.attr("type"), "uncertain") {
		d.addLoss(g.file, "uncertain preferences become certain: in the scenario, the party knows its whole score sheet")
	}
	for _, e := range g.root.all("discount_factor") {
		d.noteDiscount(g.file, e.attr("value"))
	}
	p := d.newProfile(withoutExtension(g.file))
	for _, e := range g.root.all("reservation") {
		r, err := reservation(e.attr("value"))
		if err != nil {
			return nil, err
		}
		p.Reservation = cmp.Or(p.Reservation, r)
	}
	weights := map[string]*big.Rat{} // by the index of the issue in the file
	for _, e := range g.root.all("weight") {
		n, err := number(e.attr("value"))
		if err != nil {
			return nil, fmt.Errorf("<weight index=%.60q>: %w", e.attr("index"), err)
		}
		weights[e.attr("index")] = n
	}
	for _, e := range g.root.all("issue") {
		weight := cmp.Or(weights[e.attr("index")], new(big.Rat))
		if err := d.evaluate(p, issueName(e), weight, func(is *Issue) ([]*big.Rat, error) { return g.utilities(d, e, is) }); err != nil {
			return nil, err
		}
		delete(weights, e.attr("index"))
	}
	for _, index := range slices.Sorted(maps.Keys(weights)) {
		if g.negMAS {
			d.addToAllDeals(g.file, p, weights[index])
		}
	}
	return p, nil
}

// evaluation returns the number that says how good an item is, as the file writes it. It returns ""
// if there is no number, or if the file writes "null".
func evaluation(item *element) string { return strings.TrimPrefix(item.attr("evaluation"), "null") }

// utilities returns the utilities of an issue's values, before they are multiplied by the issue's
// weight.
func (g *geniusProfile) utilities(d *Domain, e *element, is *Issue) ([]*big.Rat, error) {
	items := e.children("item")
	for _, x := range e.children("evaluator") {
		if len(items) == 0 {
			return g.computedUtilities(e, x, is)
		}
	}
	table := &node{}
	for _, x := range items {
		table.Keys, table.Items = append(table.Keys, x.attr("value")), append(table.Items, &model.Document{Text: evaluation(x)})
	}
	all, err := d.tableUtilities(g.file, is, table)
	if err != nil || g.negMAS {
		return all, err
	}
	most := slices.MaxFunc(all, (*big.Rat).Cmp)
	if most.Cmp(big.NewRat(1, 100_000)) < 0 { // Genius treats such a small number as 0
		return multiply(new(big.Rat), all), nil
	}
	return multiply(new(big.Rat).Inv(most), all), nil
}

// computedUtilities returns the utilities of an issue's values if the file does not list them, but
// has an <evaluator> with a linear, constant or triangular function.
func (g *geniusProfile) computedUtilities(issue, evaluator *element, is *Issue) ([]*big.Rat, error) {
	x, from := parameters{text: evaluator.attr}, new(big.Rat)
	var f func(*big.Rat) *big.Rat
	switch kind := strings.ToLower(evaluator.attr("ftype")); {
	case evaluator.attr("slope")+evaluator.attr("offset") != "":
		f = polynomial(x.get("offset", ""), x.get("slope", ""))
		if !g.negMAS { // Genius applies the function to the distance from the lower bound
			low, err := number(cmp.Or(issue.attr("lowerbound"), is.Values[0]))
			if err != nil {
				x.err = cmp.Or(x.err, fmt.Errorf("the lowest value: %w", err))
			}
			from = low
		}
	case kind == "linear":
		f = polynomial(x.get("parameter0", ""), x.get("parameter1", ""))
	case kind == "constant":
		f = polynomial(x.get("parameter0", ""))
	case kind == "triangular":
		f = triangle(x.get("parameter0", ""), x.get("parameter1", ""), x.get("parameter2", ""))
	default:
		return nil, fmt.Errorf("the ftype of <evaluator> must be linear, constant or triangular, not %.60q", kind)
	}
	return x.utilities(is, func(x *big.Rat) *big.Rat {
		y, one := f(new(big.Rat).Sub(x, from)), big.NewRat(1, 1)
		switch {
		case g.negMAS:
			return y
		case y.Sign() < 0:
			return new(big.Rat)
		case y.Cmp(one) > 0:
			return one
		}
		return y
	})
}
