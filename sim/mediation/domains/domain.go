// Package domains turns negotiation domains of other tools into scenarios. It reads Genius XML
// (Lin, Kraus, Baarslag, Tykhonov, Hindriks and Jonker, "Genius: An Integrated Environment for
// Supporting the Design of Generic Automated Negotiators", Computational Intelligence 30, 2014),
// GeniusWeb JSON, and NegMAS in YAML or JSON (Mohammad, Nakadai and Greenwald, "NegMAS: A Platform
// for Situated Negotiations", 2021).
// This package serves the parley command. To read a scenario, use [github.com/parley-sim/parley/scenarios].
//
// Each format becomes the same model: a [Domain] with issues, and a profile for each party. For
// each value of an issue, the profile says how much the value is worth to the party. This number is
// the utility of the value. In the scenario, points are utilities times a factor that is the same
// for all parties. A scenario cannot express everything: for example, its utilities cannot shrink
// with time. The comments at the beginning of the scenario list what is lost.
package domains

import (
	"cmp"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/lazy"
)

// Domain is a negotiation from the files of another tool.
type Domain struct {
	Format   Format
	Name     string   // the name in the file, or the file's name without its extension
	Files    []string // the base names of the files that were used; the first one lists the issues
	Issues   []Issue
	Profiles []Profile
	Lost     []Loss // what the import leaves out or changes

	err error // the first problem with an issue; nil if there is none
}

// Issue is something to agree on, such as a price.
type Issue struct {
	Name    string
	Values  []string       // as the file writes them
	Numbers []terms.Number // the values, if each is a terms.Number and they rise in equal steps; otherwise nil
}

// Profile is what the deals are worth to one party.
type Profile struct {
	Name        string       // the name of the party
	Utility     [][]*big.Rat // what each value is worth, by issue and by value; a deal is worth the sum over all issues
	Reservation *big.Rat     // the utility of having no agreement; nil: the party accepts every deal
}

// Loss is something that the import leaves out or changes. New names are in [Scenario.Names]
// instead.
type Loss struct {
	Where string `json:"where"` // what the loss is about: a file, an issue, a party, or "points"
	Text  string `json:"text"`  // what is lost, and why
}

// Format is the file format of another negotiation tool, such as Genius.
type Format string

// The formats.
const (
	Genius    Format = "genius"
	GeniusWeb Format = "geniusweb"
	NegMAS    Format = "negmas"
)

// Formats lists all formats.
func Formats() []Format { return []Format{Genius, GeniusWeb, NegMAS} }

// Title returns the name of a format as people write it, such as "Genius XML".
func (f Format) Title() string {
	return map[Format]string{Genius: "Genius XML", GeniusWeb: "GeniusWeb JSON", NegMAS: "NegMAS"}[f]
}

// addLoss adds to d.Lost what the import leaves out or changes, unless the list has this already.
func (d *Domain) addLoss(where, format string, args ...any) {
	if l := (Loss{where, fmt.Sprintf(format, args...)}); !slices.Contains(d.Lost, l) {
		d.Lost = append(d.Lost, l)
	}
}

// The limits for a domain.
const (
	maxIssues   = 500
	maxValues   = 5000 // values of an issue
	maxProfiles = 64
	maxLength   = 100 // characters of a number
)

// issue returns the index of an issue, or -1 if the domain has no issue with this name. Upper and
// lower case are the same. Spaces at the ends of a name do not count.
func (d *Domain) issue(name string) int {
	return slices.IndexFunc(d.Issues, func(is Issue) bool { return strings.EqualFold(strings.TrimSpace(is.Name), strings.TrimSpace(name)) })
}

// value returns the index of a value, or -1 if the issue does not have it. If the issue has
// Numbers, 1 and 1.0 are the same.
func (is *Issue) value(text string) int {
	if n, err := terms.ParseNumber(text); err == nil && is.Numbers != nil {
		return slices.Index(is.Numbers, n)
	}
	return slices.Index(is.Values, text)
}

// sameIssues reports whether two domains have the same issues with the same values, in any order.
func (d *Domain) sameIssues(other *Domain) bool {
	return len(d.Issues) == len(other.Issues) && !slices.ContainsFunc(d.Issues, func(is Issue) bool {
		i := other.issue(is.Name)
		return i < 0 || len(other.Issues[i].Values) != len(is.Values) ||
			slices.ContainsFunc(is.Values, func(v string) bool { return other.Issues[i].value(v) < 0 })
	})
}

// addIssue adds an issue. If there is a problem with the issue, addIssue sets d.err instead. The
// parameter "err" is a problem that the caller found.
func (d *Domain) addIssue(name string, values []string, err error) {
	seen := map[string]bool{}
	values = slices.DeleteFunc(values, func(v string) bool { // some files list a value twice
		twice := seen[v]
		seen[v] = true
		return twice
	})
	switch {
	case err != nil:
	case d.issue(name) >= 0:
		err = errors.New("duplicate issue name")
	case len(values) == 0:
		err = errors.New("the issue has no values")
	case len(values) > maxValues:
		err = fmt.Errorf("the issue has %d values; at most %d are allowed", len(values), maxValues)
	case len(d.Issues) == maxIssues:
		err = fmt.Errorf("the domain has too many issues; at most %d are allowed", maxIssues)
	default:
		d.Issues = append(d.Issues, Issue{name, values, equalSteps(values)})
		return
	}
	d.err = cmp.Or(d.err, fmt.Errorf("%s: issue %.60q: %w", d.Files[0], name, err))
}

// addRange adds an issue whose values are the numbers from low to high, in steps of the given size.
// A step of "" stands for real numbers. Such a range is divided into Options.Steps steps, and so is
// a range with too many values.
func (d *Domain) addRange(name, low, high, step string, o *Options) {
	from, err := number(low)
	to, err2 := number(high)
	by, err3 := number(cmp.Or(step, "1"))
	switch err = cmp.Or(err, err2, err3); {
	case err != nil:
	case by.Sign() <= 0:
		err = fmt.Errorf("the step must be positive, got %s", decimal(by))
	case to.Cmp(from) < 0:
		err = errors.New("the end must not be less than the start")
	}
	if err != nil {
		d.addIssue(name, nil, fmt.Errorf("the range from %.60q to %.60q: %w", low, high, err))
		return
	}
	span := new(big.Rat).Sub(to, from)
	count := new(big.Rat).Quo(span, by)
	steps := new(big.Int).Quo(count.Num(), count.Denom())
	if step == "" && span.Sign() > 0 || steps.Cmp(big.NewInt(maxValues)) >= 0 {
		steps.SetInt64(int64(o.Steps))
		by.Quo(span, new(big.Rat).SetInt(steps))
		d.addLoss(d.Files[0]+": "+name,
			"the range %s to %s was reduced to %d evenly spaced values (use --steps to change how many)",
			decimal(from), decimal(to), o.Steps+1)
	}
	var values []string
	for range steps.Int64() + 1 {
		values = append(values, decimal(from))
		from.Add(from, by)
	}
	d.addIssue(name, values, nil)
}

// equalSteps returns the values as numbers if each is greater than the one before by the same step.
// It returns nil otherwise, and also if [terms.ParseNumber] cannot read a value.
func equalSteps(values []string) []terms.Number {
	var all []terms.Number
	for i, v := range values {
		n, err := terms.ParseNumber(v)
		all = append(all, n)
		if err != nil || i > 0 && n <= all[i-1] || i > 1 && n-all[i-1] != all[1]-all[0] {
			return nil
		}
	}
	return all
}

// isNumber matches a number such as 0.35, -2 or 1E-7. The exponent can have at most two digits,
// since a number such as 1E1000000000 would have a billion digits.
var isNumber = lazy.Compile(`^[+-]?(\d+(\.\d*)?|\.\d+)([eE][+-]?\d{1,2})?$`)

// number reads a decimal number, without rounding it.
func number(text string) (*big.Rat, error) {
	if text = strings.TrimSpace(text); text == "" {
		return nil, errors.New("a number is missing")
	} else if len(text) <= maxLength && isNumber().MatchString(text) {
		if n, ok := new(big.Rat).SetString(text); ok {
			return n, nil
		}
	}
	return nil, fmt.Errorf("invalid number %.60q; use a value such as 0.35 or 2e-7", text)
}

// decimal writes a number. A number without a last decimal place, such as 1/3, is rounded to twelve
// places.
func decimal(n *big.Rat) string {
	places, exact := n.FloatPrec()
	if !exact {
		places = 12
	}
	return n.FloatString(places)
}
