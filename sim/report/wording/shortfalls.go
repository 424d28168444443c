package wording

import (
	"math/bits"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
)

// Shortfalls writes the arithmetic of each share or weight that a lost vote has missed. It can return "".
func (w Words) Shortfalls(v *terms.PlanView) string {
	if v.Outcome != terms.Rejected && v.Outcome != terms.Lapsed {
		return ""
	}
	ballot := w.Book.Ballot(v, v.Stage)
	if ballot == nil {
		return ""
	}
	all := ballot.Shortfalls(positionsIn(ballot, &v.Tally))
	if needed, _ := ConsentsNeeded(ballot); needed > 0 { // the count says it better, unless there are weights
		all = slices.DeleteFunc(all, func(x terms.Shortfall) bool { return x.Rule.Of == terms.Members })
	}
	return strings.Join(terse.Each(all, w.shortfall), " ")
}

func (w Words) shortfall(x terms.Shortfall) string {
	r := x.Rule
	have, needed, of := Number(x.Have), Number(r.Number), "the "+r.Of
	if r.Kind == terms.RuleShare {
		have, needed = percentOf(x.Have, x.Whole), terse.Only(r.Strict, "more than ")+r.Share()
		switch {
		case r.Of == terms.Cast:
			of = "the votes cast"
		case r.Of == terms.Present && w.Charter.Rules().HasCalendar(): // else it is the name of a weight
			of = "those present"
		}
	}
	if len(r.Among) > 0 {
		of += " among " + w.community(r.Among)
	}
	return "The consents make up " + have + " of " + of + "; " + needed + " needed."
}

// percentOf rounds down to a tenth, so that a share which falls short never looks sufficient.
func percentOf(part, whole terms.Number) string {
	if whole == 0 {
		return "0%"
	}
	hi, lo := bits.Mul64(uint64(part), 1000)
	tenths, _ := bits.Div64(hi, lo, uint64(whole))
	return Number(terms.Int(int64(tenths))/10) + "%"
}
