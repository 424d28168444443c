package scenarios

import (
	"fmt"

	"github.com/parley-sim/parley/node/terms"
)

// Tally says how many capitals have given each answer in a vote. A nil number stands for any.
type Tally struct{ Consent, Object, Abstain, Absent *int }

// TallyOf counts the answers of a vote.
func TallyOf(t *terms.Tally) *Tally {
	return &Tally{new(len(t.Consent)), new(len(t.Object)), new(len(t.Abstain)), new(len(t.Absent))}
}

// Fits reports whether a vote has these numbers.
func (t *Tally) Fits(vote *terms.Tally) bool {
	fits := func(n *int, capitals []string) bool { return n == nil || *n == len(capitals) }
	return fits(t.Consent, vote.Consent) && fits(t.Object, vote.Object) && fits(t.Abstain, vote.Abstain) && fits(t.Absent, vote.Absent)
}

// String writes the numbers: "13 for, 1 against and 1 abstaining". A nil tally is "".
func (t *Tally) String() string {
	if t == nil {
		return ""
	}
	var parts []string
	add := func(n *int, answer string) {
		if n != nil {
			parts = append(parts, fmt.Sprint(*n, " ", answer))
		}
	}
	add(t.Consent, "for")
	add(t.Object, "against")
	add(t.Abstain, "abstaining")
	add(t.Absent, "absent")
	return joinWords(parts, "and")
}

// tally reads an expected count: {consent: 13, object: 1, abstain: 1}.
func (p *parser) tally(v value) *Tally {
	if v.kind != mapping || len(v.entries) == 0 {
		p.reject(v.atKey(), "missing vote counts, such as tally: {consent: 13, object: 1, abstain: 1}")
		return nil
	}
	p.checkMapping(v, "a tally", keysOf["tally"])
	number := func(x value) *int { return new(p.wholeNumber(x, 0)) }
	return &Tally{readKey(v, "consent", number), readKey(v, "object", number), readKey(v, "abstain", number), readKey(v, "absent", number)}
}
