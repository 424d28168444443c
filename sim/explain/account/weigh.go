package account

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
)

// This file asks the rules which of the moves that a run has lost make a difference.

// mostWeighed is the number of lost answers up to which each combination of them is counted.
const mostWeighed = 12

// counted returns the lost answers that the rule of their vote counts: each turns the run's vote, alone or
// together with some of the others.
func (d *difference) counted(answers []loss, ours, theirs *round) []loss {
	ballot := d.book.Ballot(d.with, ours.stage)
	if ballot == nil || len(answers) == 0 {
		return nil
	}
	was, otherwise := positionsIn(ballot, ours, d.with), positionsIn(ballot, theirs, d.without)
	voters := ballot.Voters()
	var changed []int
	for i, v := range voters {
		isOwn := func(x loss) bool { return x.Move.Capital == v.ID }
		joins := func(x loss) bool {
			return isOwn(x) && x.entry.Move.Verb == terms.VerbConsent && !slices.Contains(theirs.moves, x.entry)
		}
		if slices.ContainsFunc(answers, joins) {
			otherwise[i] = terms.Consent
		}
		if was[i] != otherwise[i] && slices.ContainsFunc(answers, isOwn) {
			changed = append(changed, i)
		}
	}
	if len(changed) <= mostWeighed {
		changed = turning(ballot, was, otherwise, changed)
	}
	return terse.Filter(answers, func(x loss) bool {
		return slices.ContainsFunc(changed, func(i int) bool {
			isTakenBack := x.Move.Verb == terms.VerbVeto && otherwise[i] == terms.Consent
			return voters[i].ID == x.Move.Capital && !isTakenBack
		})
	})
}

// turning returns those of some voters whose other position turns a vote in which some of the rest have theirs.
func turning(ballot *terms.Ballot, was, otherwise []terms.Position, voters []int) (found []int) {
	wins := make([]bool, 1<<len(voters))
	for set := range wins {
		mixed := slices.Clone(was)
		for bit, i := range voters {
			if set&(1<<bit) != 0 {
				mixed[i] = otherwise[i]
			}
		}
		wins[set] = ballot.Wins(mixed)
	}
	if wins[0] == wins[len(wins)-1] { // whether the vote is won is not what differs
		return nil
	}
	for bit, i := range voters {
		for set := range wins {
			if wins[set] == wins[0] && wins[set|1<<bit] != wins[0] {
				found = append(found, i)
				break
			}
		}
	}
	return found
}

// positionsIn returns what a vote counts for each voter at its end. final is its plan at the end of the run.
func positionsIn(ballot *terms.Ballot, vote *round, final *terms.PlanView) (all []terms.Position) {
	tally, of := vote.tally, map[string]terms.Position{}
	if vote.end == (ending{}) {
		tally = &final.Tally
	}
	if tally == nil { // a move has ended it
		tally = &terms.Tally{}
		for _, e := range vote.moves {
			if e.Move.IsAnswer() {
				of[e.Move.Capital] = positions[e.Move.Verb]
			}
		}
	}
	for _, v := range ballot.Voters() {
		switch {
		case slices.Contains(tally.Consent, v.ID):
			all = append(all, terms.Consent)
		case slices.Contains(tally.Object, v.ID):
			all = append(all, terms.Object)
		case slices.Contains(tally.Abstain, v.ID):
			all = append(all, terms.Abstain)
		default:
			all = append(all, cmp.Or(of[v.ID], terms.Absent))
		}
	}
	return all
}

// needed returns the losses without which the record of the replay gives the plan another fate. Where any
// of several with one verb is enough, it returns them all.
func (d *difference) needed(all []loss) []loss {
	if len(all) == 0 {
		return nil
	}
	whole := d.fateWithout(nil)
	var ties []TieChange // unless these are the difference, a consent would be needed since it binds its party
	if Compare(d.with, d.without) == ChangedBound {
		ties = OtherTies(d.with, d.without)
	}
	differs := func(c TieChange) bool {
		return slices.ContainsFunc(ties, func(x TieChange) bool { return x.Capital == c.Capital })
	}
	matter := func(some ...loss) bool {
		fate := d.fateWithout(some)
		change := Compare(fate, whole)
		return change != Unchanged && (change != ChangedBound || slices.ContainsFunc(OtherTies(fate, whole), differs))
	}
	found := terse.Filter(all, func(x loss) bool { return matter(x) })
	for _, x := range all {
		hasItsVerb := func(y loss) bool { return y.entry.Move.Verb == x.entry.Move.Verb }
		group := terse.Filter(all, hasItsVerb)
		isNewGroup := len(group) > 1 && group[0].entry == x.entry && !slices.ContainsFunc(found, hasItsVerb)
		if isNewGroup && matter(group...) {
			found = append(found, group...)
		}
	}
	return found
}

// fateWithout applies the record of the replay again, without some moves, and returns what becomes of the plan.
func (d *difference) fateWithout(lost []loss) *terms.PlanView {
	isLost := func(e *terms.Entry) bool {
		return slices.ContainsFunc(lost, func(x loss) bool { return x.entry == e })
	}
	end := max(d.run.scenario.End(), d.run.report.EndedAt)
	v, _ := StateWithout(d.book.charter, d.replay.Record, isLost, end).Plan(d.with.ID)
	return &v
}

// StateWithout applies a record again, without some entries, and lets time pass until end.
func StateWithout(charter *terms.Charter, record []terms.Entry, omits func(*terms.Entry) bool, end terms.Instant) *terms.State {
	acceptAll := func(*terms.Submission, []byte) bool { return true } // a new number breaks a cluster's signature
	state := terms.New(terms.Options{NoHashes: true, NoReasonTexts: true, Verify: acceptAll})
	apply := func(m terms.Move) {
		if m.Capital != "" {
			m.History = state.History()
			m.Number = state.LastNumber(m.Capital) + 1
		}
		state.Apply(&m)
	}
	for i := range record {
		if e := &record[i]; !omits(e) {
			apply(e.Move)
		}
	}
	apply(terms.Move{Conference: charter.Conference, Capital: charter.Capitals[0].ID, Verb: terms.VerbClock, Time: end})
	return state
}
