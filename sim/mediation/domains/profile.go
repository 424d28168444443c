package domains

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strings"
)

// newProfile returns a profile in which all utilities are still 0.
func (d *Domain) newProfile(name string) *Profile {
	p, zero := &Profile{Name: name}, new(big.Rat)
	for _, is := range d.Issues {
		p.Utility = append(p.Utility, multiply(zero, slices.Repeat([]*big.Rat{zero}, len(is.Values))))
	}
	return p
}

// evaluate sets the utilities of an issue in a profile. It gets the utility of each value from the
// function in the parameter "values", and multiplies it by the weight of the issue.
func (d *Domain) evaluate(p *Profile, issue string, weight *big.Rat, values func(is *Issue) ([]*big.Rat, error)) error {
	i := d.issue(issue)
	if i < 0 {
		return fmt.Errorf("the profile's issue %.60q is not in the domain; correct the profile, or choose others with --profile",
			issue)
	}
	all, err := values(&d.Issues[i])
	if err != nil {
		return fmt.Errorf("issue %.60q: %w", issue, err)
	}
	p.Utility[i] = multiply(weight, all)
	return nil
}

// addToAllDeals adds a number to the utility of every deal. Every deal has a value of the first
// issue, so it is enough to add the number to the utilities of these values.
func (d *Domain) addToAllDeals(file string, p *Profile, n *big.Rat) {
	if n.Sign() == 0 || len(d.Issues) == 0 {
		return
	}
	for _, u := range p.Utility[0] {
		u.Add(u, n)
	}
	d.addLoss(file, "the profile adds %s to the utility of every deal: in the scenario, this is part of the points for each value of %.60s", decimal(n), d.Issues[0].Name)
}

// reservation reads the utility that a party gets if there is no agreement. If the text is empty,
// -Infinity or NaN, the party accepts every deal, and reservation returns nil. +Infinity is an
// error, because the party would accept no deal.
func reservation(text string) (*big.Rat, error) {
	switch strings.ReplaceAll(strings.ToLower(text), ".", "") { // YAML writes -.inf and .nan
	case "", "-infinity", "-inf", "nan":
		return nil, nil
	case "infinity", "inf", "+infinity", "+inf":
		return nil, fmt.Errorf("the reservation value is %s, so the party would accept no deal; use a number", text)
	}
	n, err := number(text)
	if err != nil {
		return nil, fmt.Errorf("the reservation value: %w", err)
	}
	return n, nil
}

// noteDiscount adds a note to d.Lost if a file has a discount factor. Such a factor makes utilities
// shrink with time, which a scenario cannot express. The factors 0 and 1 have no effect, so they
// need no note.
func (d *Domain) noteDiscount(file, factor string) {
	if n, err := number(factor); factor != "" && (err != nil || n.Cmp(big.NewRat(1, 1)) != 0 && n.Sign() != 0) {
		d.addLoss(file, "the discount factor %.60s is ignored: in a scenario, utilities do not decrease over time", factor)
	}
}

// tableUtilities returns the utility of each value of an issue. The parameter t has these utilities
// as the file writes them, such as {low: 0, high: 1}.
func (d *Domain) tableUtilities(file string, is *Issue, t *node) ([]*big.Rat, error) {
	out := make([]*big.Rat, len(is.Values))
	for i, name := range t.Keys {
		k := is.value(name)
		if k < 0 {
			return nil, fmt.Errorf("the profile's value %.60q is not in the domain; correct the profile, "+
				"or choose others with --profile", name)
		}
		if worth := t.Items[i].Text; worth != "" {
			n, err := number(worth)
			if err != nil {
				return nil, fmt.Errorf("the utility of %.60q: %w", name, err)
			}
			out[k] = n
		}
	}
	for k := range out {
		if out[k] == nil {
			out[k] = new(big.Rat)
			d.addLoss(file+": "+is.Name, "the value %.60q has no utility in the file, so its utility is 0", is.Values[k])
		}
	}
	return out, nil
}

// multiply multiplies values by a weight.
func multiply(weight *big.Rat, values []*big.Rat) []*big.Rat {
	out := make([]*big.Rat, len(values))
	for k, v := range values {
		out[k] = new(big.Rat).Mul(weight, v)
	}
	return out
}

// parameters reads the numbers that define a utility function in a file, such as the slope of a
// linear function. It also computes the utilities with this function.
type parameters struct {
	text func(key string) string // returns a parameter as the file writes it, or ""
	err  error                   // the first error
}

// get returns the number that the file has under a key, such as "slope", or the fallback if the key
// is missing. If both are missing, or the text is not a number, get sets p.err and returns 0.
func (p *parameters) get(key, fallback string) *big.Rat {
	x, err := number(cmp.Or(p.text(key), fallback))
	if err != nil {
		p.err = cmp.Or(p.err, fmt.Errorf("%s: %w", key, err))
		return new(big.Rat)
	}
	return x
}

// utilities computes the utility f(x) of each value x of an issue. The values must be numbers.
func (p *parameters) utilities(is *Issue, f func(x *big.Rat) *big.Rat) ([]*big.Rat, error) {
	if p.err != nil {
		return nil, p.err
	}
	out := make([]*big.Rat, len(is.Values))
	for k, v := range is.Values {
		x, err := number(v)
		if err != nil {
			return nil, fmt.Errorf("the profile computes the utilities with a formula, so all values must be numbers: %w", err)
		}
		out[k] = f(x)
	}
	return out, nil
}

// polynomial returns the function c[0] + c[1] x + c[2] x² and so on.
func polynomial(c ...*big.Rat) func(x *big.Rat) *big.Rat {
	return func(x *big.Rat) *big.Rat {
		y := new(big.Rat)
		for _, a := range slices.Backward(c) {
			y.Add(y.Mul(y, x), a)
		}
		return y
	}
}

// triangle returns the function that rises from 0 at low to 1 at top, and falls to 0 at high.
func triangle(low, high, top *big.Rat) func(x *big.Rat) *big.Rat {
	return func(x *big.Rat) *big.Rat {
		if x.Cmp(low) < 0 || x.Cmp(high) >= 0 {
			return new(big.Rat)
		}
		end := low
		if x.Cmp(top) >= 0 {
			end = high
		}
		return new(big.Rat).Quo(new(big.Rat).Sub(x, end), new(big.Rat).Sub(top, end))
	}
}
