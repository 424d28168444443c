package record

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// Focus says what an excerpt of a record must explain. [terms.State.Follow] replays such an excerpt.
type Focus struct {
	Topics []string // the ids of plans, steps and pledged terms, and the words of incidents
	All    bool     // all topics

	// InForceAt, unless it is 0, adds the agreements that have a term in common with these plans,
	// and had not ended before the move with this number.
	InForceAt uint64
}

// FocusOn returns the focus that explains some entries.
func FocusOn(entries ...terms.Entry) (f Focus) {
	for i := range entries {
		f.Topics = append(f.Topics, topicsIn(&entries[i])...)
	}
	slices.Sort(f.Topics)
	if f.Topics = slices.Compact(f.Topics); slices.Contains(f.Topics, general) {
		return Focus{All: true}
	}
	return f
}

// FocusOnEffects is like FocusOn, but also explains which agreements contradict each other because of an entry.
func FocusOnEffects(e terms.Entry) Focus {
	f := FocusOn(e)
	if len(e.Result.Events) > 0 {
		f.InForceAt = e.Result.Sequence
	}
	return f
}

// Excerpt is like From, but has only the entries that a focus needs. If it needs only the events or the time of an
// entry, its move becomes an empty statement.
func (m Moves) Excerpt(f Focus, from int) iter.Seq2[int, *terms.Entry] {
	return func(yield func(int, *terms.Entry) bool) {
		places, needed := m.placesFor(f, from)
		isNeeded := func(name string) bool { return f.All || needed[name] }
		for _, place := range places {
			if int(place) >= m.length {
				return
			}
			e := m.At(int(place))
			if own := topicsOf(&e.Move); own != nil && !slices.ContainsFunc(own, isNeeded) {
				e = withoutMove(e)
			}
			if !yield(int(place), e) {
				return
			}
		}
	}
}

func withoutMove(e *terms.Entry) *terms.Entry {
	m := &e.Move
	return &terms.Entry{Index: e.Index, RaftTerm: e.RaftTerm,
		Move:   terms.Move{Conference: m.Conference, History: m.History, Capital: m.Capital, Number: m.Number, Time: m.Time, Verb: terms.VerbSay},
		Result: terms.Result{Sequence: e.Result.Sequence, Events: e.Result.Events}}
}

// placesFor returns the places of an excerpt in their order, and its topics unless it has all.
func (m Moves) placesFor(f Focus, from int) (places []int32, needed map[string]bool) {
	x := m.locked()
	defer x.mu.Unlock()
	places = append(x.landmarks(), int32(m.length-1))
	if f.All {
		places = append(places, x.all...)
	} else {
		needed = x.neededFor(f)
	}
	for name := range needed {
		places = append(places, x.known(name).places...)
	}
	places = slices.DeleteFunc(places, func(place int32) bool { return int(place) < from })
	slices.Sort(places)
	return slices.Compact(places), needed
}

// neededFor returns the topics of a focus, their neighbors in a chain of replacements, and all that these depend on.
func (x *index) neededFor(f Focus) map[string]bool {
	wanted, shared := slices.Clone(f.Topics), set{}
	for _, name := range f.Topics {
		for term := range x.known(name).terms {
			shared.add(term)
		}
	}
	for term := range shared {
		wanted = append(wanted, x.sharing(term, f.InForceAt)...)
	}
	for _, name := range slices.Clone(wanted) {
		wanted = slices.AppendSeq(wanted, maps.Keys(x.known(name).near))
	}
	needed := map[string]bool{}
	for wanted = append(wanted, general); len(wanted) > 0; wanted = wanted[1:] {
		if name := wanted[0]; !needed[name] {
			needed[name], wanted = true, slices.AppendSeq(wanted, maps.Keys(x.known(name).needs))
			if term, isTest := strings.CutPrefix(name, everySetter); isTest {
				wanted = append(wanted, x.known(term).setters...)
			}
		}
	}
	return needed
}

// sharing returns the plans that matter to another plan with the same term. A no to one of them is recalled in the others.
func (x *index) sharing(term string, inForceAt uint64) (ids []string) {
	shared := x.topics[term]
	if shared.isOpposed {
		return shared.setters
	}
	for _, id := range shared.setters {
		t := x.topics[id]
		if isInForce := t.adoption > 0 && (t.endedWith == 0 || t.endedWith >= inForceAt); inForceAt > 0 && isInForce {
			ids = append(ids, id)
		}
	}
	return ids
}
