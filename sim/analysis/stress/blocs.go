package stress

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// A bloc is the capitals that give the same answer in one vote. Each of them can stand in for the
// others, so a fault of one does no harm where a partition around all of them does.

// blocKey is an answer in one vote.
type blocKey struct {
	plan, step, incident string
	round                int
	answer               string
	onlyCounted          bool
}

// blocsIn returns the blocs of a record, each in the order of its answers. An answer that comes after
// the vote could count if a fault made the vote last, so each bloc comes with such answers and without.
func blocsIn(record []terms.Entry) (blocs [][]string) {
	places, rounds, decided := map[blocKey]int{}, map[string]int{}, map[string]bool{}
	follow := func(events []terms.Event) {
		for _, e := range events {
			if isNews(e) || e.Kind == terms.EventExtended {
				rounds[e.Plan]++
				decided[e.Plan] = false
			}
			decided[e.Plan] = decided[e.Plan] || e.Kind == terms.EventDecided
		}
	}
	join := func(key blocKey, capital string) {
		i, known := places[key]
		if !known {
			i, blocs = len(blocs), append(blocs, nil)
			places[key] = i
		}
		if !slices.Contains(blocs[i], capital) {
			blocs[i] = append(blocs[i], capital)
		}
	}
	for i := range record {
		e, m := &record[i], &record[i].Move
		deadlines, events := e.SplitEvents()
		follow(deadlines)
		for _, answer := range answersOf(m) {
			key := blocKey{plan: m.Plan, step: m.Step, incident: m.Incident, round: rounds[m.Plan], answer: answer}
			join(key, m.Capital)
			if key.onlyCounted = true; decided[m.Plan] { // it counts for the agreement, and not in the vote
				key.round = -key.round
			}
			if !e.Result.Refused {
				join(key, m.Capital)
			}
		}
		follow(events)
	}
	return blocs
}

// answersOf returns what a move answers. A vote counts a veto and an objection alike.
func answersOf(m *terms.Move) []string {
	switch {
	case account.PositionOf(m.Verb) == terms.Object:
		return []string{string(m.Verb), "no"}
	case m.IsAnswer(), m.Verb == terms.VerbExtend, m.Verb == terms.VerbConfirm:
		return []string{string(m.Verb)}
	}
	return nil
}

// partitions returns the side without a quorum of each partition that is tried. It leaves out those that
// other targets stand for: around one capital, and with a quorum on neither side.
func (t *tester) partitions() (sides [][]string) {
	add := func(side, voters []string) {
		side = t.allBut(t.allBut(side)) // in the order of the file
		isKnown := slices.ContainsFunc(sides, func(x []string) bool { return slices.Equal(x, side) })
		if len(side) > 1 && !isKnown && hasQuorum(t.allBut(side), voters) {
			sides = append(sides, side)
		}
	}
	important := t.byImportance()
	byImportance := func(a, b string) int { return slices.Index(important, a) - slices.Index(important, b) }
	for _, voters := range t.voterSets() {
		for _, bloc := range blocsIn(t.base.Record) {
			add(t.allBut(bloc), voters)
			add(largestMinority(slices.SortedFunc(slices.Values(bloc), byImportance), voters), voters)
			slices.Reverse(bloc) // the last answers have the least time to spare
			add(largestMinority(bloc, voters), voters)
		}
	}
	return sides
}

// largestMinority returns as many of some capitals as leave the others a quorum, the first ones first.
func largestMinority(ids, voters []string) (part []string) {
	spare := (len(voters) - 1) / 2
	for _, id := range ids {
		switch {
		case !slices.Contains(voters, id):
			part = append(part, id)
		case spare > 0:
			part, spare = append(part, id), spare-1
		}
	}
	return part
}

func hasQuorum(side, voters []string) bool {
	inside := slices.DeleteFunc(slices.Clone(voters), func(id string) bool { return !slices.Contains(side, id) })
	return len(inside) > len(voters)/2
}

func (t *tester) allBut(ids []string) (rest []string) {
	for _, p := range t.file.Scenario.Parties {
		if !slices.Contains(ids, p.Capital) {
			rest = append(rest, p.Capital)
		}
	}
	return rest
}

// blocTargets returns a search for each partition, the smallest first.
func (t *tester) blocTargets() (all []*search) {
	sides := t.partitions()
	thinned := t.Survives == 0 && len(sides) > t.limit.capitals && t.limit.capitals < len(t.allBut(nil))
	if thinned {
		sides = sides[:t.limit.capitals]
	}
	slices.SortStableFunc(sides, func(a, b []string) int { return cmp.Compare(len(a), len(b)) })
	for _, side := range sides {
		all = append(all, &search{tester: t, kind: Partition, side: side, thinned: thinned})
	}
	return all
}

// needsNoBloc reports whether one member of the target's side makes the change of a candidate as soon.
func (s *search) needsNoBloc(x candidate) bool {
	return slices.ContainsFunc(s.alone, func(f *Finding) bool {
		isOfMember := (f.Kind == Crash || f.Kind == Isolate) && slices.Contains(s.side, f.Capital)
		return isOfMember && f.For <= x.fault.For && slices.Contains(f.Changes, x.change)
	})
}
