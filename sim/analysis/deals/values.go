package deals

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
	prose "github.com/parley-sim/parley/sim/text"
)

// axis has the possible values of a term, numbered from 0. The values of a quantity with steps are
// computed from their numbers, so a million steps need no memory.
type axis struct {
	term       *terms.Term
	fileValues []terms.Value // values that the file names, for example in a red line
	size       uint64        // how many values there are; they have the numbers 0 to size-1
	list       []terms.Value // the values; nil for a quantity with steps
	optional   bool          // a deal can leave the term out; this counts as the last value
	classes    []valueClass  // the same values in groups
}

// valueClass is a group of values of one term that every score sheet, condition and link treats
// alike. A link is a rule such as "if force is un, then troops is at least 5000".
//
// If a red line, a need or a link does not test this term, it is in the sets, too.
type valueClass struct {
	spans     []span         // the values, as ranges of their numbers
	size      *big.Int       // how many values the class has
	points    []terms.Number // what each score sheet gives for these values
	holds     set            // the set of conditions whose tests of this term hold
	ifHolds   set            // the set of links whose tests of this term under "if" hold
	thenHolds set            // the set of links whose tests of this term under "then" hold
	leavesOut bool           // the class has no value, and only stands for leaving the term out
}

// span is a range of the values of an [axis]: span{2, 5} has those with the numbers 2, 3 and 4.
type span struct{ from, to uint64 }

// value returns the value that has the number i. If this number means that a deal leaves the term
// out, ok is false.
func (a *axis) value(i uint64) (v terms.Value, ok bool) {
	switch {
	case a.optional && i == a.size-1:
		return terms.Value{}, false
	case a.list != nil:
		return a.list[i], true
	}
	return terms.Quantity(a.term.Min + terms.Number(i)*a.term.Step), true
}

// text returns the terms of a deal that sets only this term, to the first value of the span. If the
// span stands for deals that leave the term out, text returns nil.
func (a *axis) text(s span) []terms.Setting {
	if v, ok := a.value(s.from); ok {
		return []terms.Setting{{Term: a.term.ID, Value: v}}
	}
	return nil
}

// newAxis returns the possible values of a term. fileValues has values that the file names, for
// example in a red line. If optional is true, a deal can leave the term out. If only some values
// are compared, the note says which.
func newAxis(t *terms.Term, charter *terms.Charter, fileValues []terms.Value, optional bool) (a axis, note string, err error) {
	a = axis{term: t, fileValues: fileValues, optional: optional}
	switch t.Kind {
	case terms.KindFlag:
		a.list = []terms.Value{terms.Flag(false), terms.Flag(true)}
	case terms.KindChoice:
		for _, o := range t.Options {
			a.list = append(a.list, terms.Choice(o))
		}
	case terms.KindQuantity:
		if t.Step > 0 {
			a.size = uint64(t.Max-t.Min)/uint64(t.Step) + 1
			break
		}
		known := []int64{int64(t.Min), int64(t.Max)}
		for _, v := range fileValues {
			known = append(known, int64(min(max(v.Quantity, t.Min), t.Max)))
		}
		a.list = withMiddles(known, func(n int64) terms.Value { return terms.Quantity(terms.Number(n)) })
		note = fmt.Sprintf("%s: the file gives no \"step\" for this term, so only %d of its values are compared: the minimum, "+
			"the maximum, the values used in the file, and the midpoints between them", t.ID, len(a.list))
	case terms.KindDuration:
		for _, d := range slices.SortedStableFunc(slices.Values(t.Durations), byLength) {
			a.list = append(a.list, terms.Span(d))
		}
		if a.list != nil {
			break
		}
		known, longest := []int64{0}, terms.Duration(0)
		for _, v := range fileValues {
			known, longest = append(known, int64(v.Duration.Nominal())), max(longest, v.Duration.Nominal())
		}
		known = append(known, int64(longest+terms.Day))
		a.list = withMiddles(known, func(n int64) terms.Value {
			if i := slices.IndexFunc(fileValues, func(v terms.Value) bool { return int64(v.Duration.Nominal()) == n }); i >= 0 {
				return fileValues[i] // months stay months
			}
			return terms.Span(terms.Duration(n))
		})
		note = fmt.Sprintf("%s can have any duration, so only %d durations are compared: 0 hours, "+
			"the durations used in the file, one day more than the longest, and the midpoints between them", t.ID, len(a.list))
	case terms.KindSet:
		members := slices.Clone(t.Members)
		if len(members) == 0 {
			for _, c := range charter.Capitals {
				members = append(members, c.ID)
			}
		}
		if len(members) > maxMembers {
			members = nil
			for _, v := range fileValues {
				members = append(members, v.Set...)
			}
			slices.Sort(members)
			members = slices.Compact(members)
			note = fmt.Sprintf("%s: there are too many possible sets of capitals, "+
				"so only the capitals mentioned for this term are considered", t.ID)
		}
		if len(members) > maxMembers {
			return a, "", fmt.Errorf("%s: %d capitals are named for this term in score sheets, red lines, needs, "+
				"plans and constraints between terms, but at most %d can be compared; remove some of them",
				t.ID, len(members), maxMembers)
		}
		a.list = subsets(members)
	default:
		err = fmt.Errorf("term %s has unknown kind %q", t.ID, t.Kind)
	}
	if a.list != nil {
		a.size = uint64(len(a.list))
	}
	if optional {
		a.size++
	}
	return a, note, err
}

// byLength compares durations, of which some can be calendar months.
func byLength(a, b terms.Duration) int { return cmp.Compare(a.Nominal(), b.Nominal()) }

// withMiddles sorts some numbers, and adds the middle of each gap between them: 0 and 10 become 0,
// 5 and 10. The function toValue turns each number into a value of the term.
func withMiddles(known []int64, toValue func(int64) terms.Value) (all []terms.Value) {
	slices.Sort(known)
	known = slices.Compact(known)
	for i, n := range known {
		if i > 0 && n-known[i-1] > 1 {
			all = append(all, toValue(known[i-1]+(n-known[i-1])/2))
		}
		all = append(all, toValue(n))
	}
	return all
}

// maxMembers limits the number of capitals from which sets are formed. 16 capitals give 65,536
// different sets, and each further capital would double this number.
const maxMembers = 16

// subsets returns all sets that can be formed from some capitals, also the empty set.
func subsets(capitals []string) []terms.Value {
	all := []terms.Value{terms.Set()}
	for _, id := range capitals {
		for _, v := range all {
			all = append(all, terms.Set(append(slices.Clone(v.Set), id)...))
		}
	}
	return all
}

// spans divides the values of the term into ranges. Each test of the term holds for all values of a
// range, or for none of them.
func (a *axis) spans() []span {
	cuts := []uint64{0, a.size}
	if a.optional {
		cuts = append(cuts, a.size-1)
	}
	for i := range a.list {
		cuts = append(cuts, uint64(i))
	}
	for _, v := range a.fileValues {
		// The file can name a value between two steps. If the possible values are 10 and 15, the
		// test "> 12" is false for 10 and true for 15, so a range must end between them.
		if off := v.Quantity - a.term.Min; a.list == nil && off >= 0 {
			step := uint64(off) / uint64(a.term.Step)
			cuts = append(cuts, min(step, a.size), min(step+1, a.size))
		}
	}
	slices.Sort(cuts)
	cuts = slices.Compact(cuts)
	var all []span
	for i, to := range cuts[1:] {
		all = append(all, span{cuts[i], to})
	}
	return all
}

// inWords writes the values of spans, such as "28.5 to 37 %". If the spans have no value, since the
// deal leaves the term out, it writes "left out".
func (a *axis) inWords(w wording.Words, spans []span) string {
	last, unit := a.size-1, ""
	if a.optional {
		last--
	}
	if a.term.Unit != "" && a.term.Unit != a.term.ID {
		unit = " " + a.term.Unit
	}
	value := func(i uint64) string {
		v, _ := a.value(i)
		return wording.Clean(w.Amount(a.term.ID, v))
	}
	ordered := a.term.Kind == terms.KindQuantity || a.term.Kind == terms.KindDuration && a.term.Durations == nil
	// Between 10 and 20, withMiddles adds 15, which stands for all values between them. isMiddle
	// reports whether the value with the number i is such a middle.
	isMiddle := func(i uint64) bool {
		v, _ := a.value(i)
		return ordered && a.list != nil && i > 0 && i < last && !slices.ContainsFunc(a.fileValues, v.Equal)
	}
	var all []string
	for i := 0; i < len(spans) && spans[i].from <= last; i++ {
		from, to := spans[i].from, spans[i].to-1
		for ; ordered && i+1 < len(spans) && spans[i+1].from == to+1 && to < last; i++ {
			to = spans[i+1].to - 1
		}
		text, open := value(from), a.term.Kind == terms.KindDuration && ordered && to == last // open: the last duration stands for all longer ones
		if isMiddle(from) {
			text = "more than " + value(from-1)
		}
		switch {
		case open && from == 0:
			text = "any duration"
		case open && !isMiddle(from):
			text += " or more"
		case open:
		case isMiddle(to):
			text += " to less than " + value(to+1)
		case from != to:
			text += " to " + value(to)
		}
		all = append(all, text)
	}
	const few = 8
	if len(all) == 0 {
		return "left out"
	} else if len(all) > few {
		all = append(all[:few], "others")
	}
	return prose.Join(all, "or") + unit
}
