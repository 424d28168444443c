package account

import (
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// round is a part of a record in which a plan stands still: a vote on one version in one stage, or a time
// without a vote. The last round of a plan has no end.
type round struct {
	version        int
	stage          string // "" without a vote
	opened, closed terms.Instant
	moves          []*terms.Entry // that the rules took, on this plan or on none; the last can have ended the round
	end            ending
	tally          *terms.Tally // nil unless it ended with a count
}

// ending is how a round ended: by a count, or by the move of a capital.
type ending struct {
	event   terms.EventKind
	verb    terms.Verb
	capital string
}

// roundsOf divides a record into the rounds of a plan.
func roundsOf(r *sim.Report, plan string) []*round {
	now := &round{}
	all := []*round{now}
	next := func(end ending, at terms.Instant, tally *terms.Tally) {
		now.end, now.closed, now.tally = end, at, tally
		now = &round{version: now.version, opened: at}
		all = append(all, now)
	}
	take := func(events []terms.Event) {
		for _, e := range events {
			switch {
			case e.Plan != plan:
			case e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion:
				now.version, now.stage = e.Version, e.Stage
			case e.Kind == terms.EventStagePassed:
				next(ending{event: e.Kind}, e.Time, e.Tally)
			case e.Kind == terms.EventDecided && now.stage != "": // else its round has just ended
				next(ending{event: e.Kind}, e.Time, e.Tally)
			}
		}
	}
	for i := range r.Record {
		e := &r.Record[i]
		deadlines, events := e.SplitEvents()
		take(deadlines)
		if m := &e.Move; !e.Result.Refused && (m.Plan == plan || m.Plan == "") {
			now.moves = append(now.moves, e)
			if endsRound(m) {
				next(ending{verb: m.Verb, capital: m.Capital}, m.Time, nil)
			}
		}
		take(events)
	}
	now.closed = r.EndedAt
	return all
}

func endsRound(m *terms.Move) bool {
	return m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend || m.Verb == terms.VerbWithdraw
}

// standingIn returns the moves that count in the last of some rounds: its own, and those that outlast a round.
func standingIn(rounds []*round) (all []*terms.Entry) {
	last := len(rounds) - 1
	for _, x := range rounds[:last] {
		for _, e := range x.moves {
			if m := &e.Move; m.Plan == "" || m.Verb == terms.VerbVeto || m.Verb == terms.VerbLift {
				all = append(all, e)
			}
		}
	}
	return append(all, rounds[last].moves...)
}

// joining returns the consents in the rounds after a vote, if that has adopted its plan. A vote that is won
// early does not wait for them, but any of them could have stood for another.
func joining(later []*round) []*terms.Entry {
	if len(later) != 1 || later[0].stage != "" {
		return nil
	}
	isOther := func(e *terms.Entry) bool { return e.Move.Verb != terms.VerbConsent }
	return slices.DeleteFunc(slices.Clone(later[0].moves), isOther)
}

// isAlike reports whether two moves, of one run or of two, do the same.
func isAlike(a, b *terms.Move) bool {
	isOnSameThing := a.Plan == b.Plan && a.Step == b.Step && a.Term == b.Term && a.Incident == b.Incident && a.Subject() == b.Subject()
	return a.Capital == b.Capital && a.Verb == b.Verb && isOnSameThing
}

// lacking returns the entries for which some others have no move that is alike.
func lacking(all, others []*terms.Entry) []*terms.Entry {
	all = slices.Clone(all)
	for _, other := range others {
		if i := slices.IndexFunc(all, func(e *terms.Entry) bool { return isAlike(&e.Move, &other.Move) }); i >= 0 {
			all = slices.Delete(all, i, i+1)
		}
	}
	return all
}

// VetoedTexts returns the texts of a plan against which a veto still stood when they were replaced, or when their vote ended.
func VetoedTexts(r *sim.Report, plan string) (all [][]terms.Setting) {
	var text []terms.Setting
	for _, x := range roundsOf(r, plan) {
		stands := map[string]bool{} // by capital
		for _, e := range x.moves {
			if m := &e.Move; m.Plan == plan && (m.IsAnswer() || m.Verb == terms.VerbLift) {
				stands[m.Capital] = m.Verb == terms.VerbVeto
			}
		}
		if x.stage != "" && slices.Contains(slices.Collect(maps.Values(stands)), true) {
			all = append(all, text)
		}
		if x.end.verb != "" {
			text = textAfter(text, &x.moves[len(x.moves)-1].Move)
		}
	}
	return all
}

// textAfter returns the text that a proposal or an amendment makes of another.
func textAfter(text []terms.Setting, m *terms.Move) []terms.Setting {
	if m.Draft != nil {
		return m.Draft.Terms
	}
	isReplaced := func(x terms.Setting) bool {
		return slices.Contains(m.Drop, x.Term) || slices.ContainsFunc(m.Set, func(y terms.Setting) bool { return y.Term == x.Term })
	}
	return append(slices.DeleteFunc(slices.Clone(text), isReplaced), m.Set...)
}
