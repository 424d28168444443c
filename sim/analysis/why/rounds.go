package why

import (
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
)

// round is the vote of one stage on one version of a plan.
type round struct {
	plan     string          // the id of the plan
	version  int             // the version of the plan
	stage    string          // the name of the stage
	opened   terms.Instant   // when the vote began
	openedBy *sim.Played     // the move that opened the round; nil if a deadline did
	closed   bool            // the round has ended
	closedBy *sim.Played     // the move that ended the round; nil if a deadline did, or nothing
	text     []terms.Setting // the terms of this version
	ballot   *terms.Ballot   // who can vote, and by which rule
	told     account.Stage   // the account of the answers, at the end of the round
	answers  []*sim.Played   // the moves by which capitals answered, in order
}

// voters returns the capitals that could vote.
func (r *round) voters() []string {
	var ids []string
	for _, v := range r.ballot.Voters() {
		ids = append(ids, v.ID)
	}
	return ids
}

// answerOf returns the account of a capital's answer at the end of the round.
func (r *round) answerOf(capital string) account.Answer {
	if i := slices.IndexFunc(r.told.Answers, func(a account.Answer) bool { return a.Capital == capital }); i >= 0 {
		return r.told.Answers[i]
	}
	return account.Answer{Capital: capital, Is: account.None}
}

// positionOf returns what the rule counts for a capital at the end of the round. A silence can count
// as a consent, so no sentence may word this.
func (r *round) positionOf(capital string) terms.Position { return r.answerOf(capital).Counts }

// with returns the capitals for which the rule counts a position.
func (r *round) with(position terms.Position) []string {
	return account.Who(r.told.Answers, func(a account.Answer) bool { return a.Counts == position })
}

// lastAnswerOf returns the last answer of a capital in the round, or nil.
func (r *round) lastAnswerOf(capital string) *sim.Played {
	for _, a := range slices.Backward(r.answers) {
		if a.Capital == capital {
			return a
		}
	}
	return nil
}

// positions calls the function choose for each voter, and returns the positions that it chooses.
// The function gets the position that the voter has at the end of the round.
func (r *round) positions(choose func(capital string, now terms.Position) terms.Position) []terms.Position {
	var all []terms.Position
	for _, id := range r.voters() {
		all = append(all, choose(id, r.positionOf(id)))
	}
	return all
}

// winsWithout reports whether the plan would pass the round if one capital had the given position,
// and all others consented.
func (r *round) winsWithout(capital string, position terms.Position) bool {
	return r.ballot.Wins(r.positions(func(id string, _ terms.Position) terms.Position {
		if id == capital {
			return position
		}
		return terms.Consent
	}))
}

// unchanged returns the position that it gets. So r.positions(unchanged) returns the positions of
// all voters at the end of the round.
func unchanged(_ string, now terms.Position) terms.Position { return now }

// readRounds follows the run's record. It adds a [round] to f.rounds whenever a vote begins, and
// keeps the account of the plan at the end.
func (f *changeFinder) readRounds() {
	type moveKey struct {
		capital string
		number  uint64
	}
	played := map[moveKey]*sim.Played{}
	for _, item := range f.base.Timeline {
		if item.Kind == sim.ItemMove && item.Move != nil {
			played[moveKey{item.Move.Capital, item.Move.Number}] = item.Move
		}
	}
	state, latest := terms.New(terms.Options{NoHashes: true}), map[string]*round{} // latest: the last round of each plan
	follower := wording.WordsIn(f.base.Scenario).NamingRounds()
	book := follower.Book
	book.Know(account.RunOf(f.base.Scenario, f.base))
	for i := range f.base.Record {
		follower.Take(&f.base.Record[i])
		m := f.base.Record[i].Move
		result := state.Apply(&m)
		p := played[moveKey{m.Capital, m.Number}]
		if p == nil {
			p = &sim.Played{Move: m, First: m.Time}
		}
		answered := latest[m.Plan] // the round that the move answers
		for at, e := range result.Events {
			if !slices.Contains([]terms.EventKind{terms.EventStagePassed, terms.EventDecided, terms.EventStageOpened, terms.EventVersion}, e.Kind) {
				continue
			}
			byMove := e.Time >= m.Time && m.Verb != terms.VerbClock
			if r := latest[e.Plan]; r != nil && !r.closed {
				if r.closed = true; byMove {
					r.closedBy = p
				}
			}
			v, _ := state.Plan(e.Plan)
			proc := votingIn(f.base, &v)
			switch {
			case e.Kind == terms.EventStagePassed || e.Kind == terms.EventDecided:
				latest[e.Plan].told = book.Closed(&e)
			case e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion && keepsStage(result.Events[at+1:]):
				r := &round{plan: e.Plan, version: e.Version, stage: e.Stage, opened: e.Time, text: v.Terms}
				stage := slices.IndexFunc(proc.Stages, func(s terms.Stage) bool { return s.Name == e.Stage })
				r.ballot, _ = f.scenario.Charter.StageBallot(proc, stage, v.Terms) // the state has compiled this rule, so there is no error
				if byMove {
					r.openedBy = p
				} else if e.Plan == m.Plan { // a deadline opened the round before the move was made
					answered = r
				}
				latest[e.Plan], f.rounds = r, append(f.rounds, r)
				f.stages[policy.Matter{Plan: e.Plan, Version: e.Version, Stage: e.Stage}] = v.Opened
			}
		}
		if answered != nil && !result.Refused && m.IsAnswer() {
			answered.answers = append(answered.answers, p)
		}
		changed := []string{m.Plan} // the plans whose answers the move can have changed
		for _, e := range result.Events {
			changed = union(changed, e.Plan)
		}
		if m.Verb == terms.VerbLeave || m.Verb == terms.VerbReturn {
			changed = slices.Collect(maps.Keys(latest))
		}
		for _, id := range changed {
			if r := latest[id]; r != nil && !r.closed {
				v, _ := state.Plan(id)
				r.told = book.Plan(&v).Present()
			}
		}
	}
	book.End(f.base.EndedAt)
	f.told, f.atEnd = book.Plan(f.view), follower
}

// roundsOf returns the rounds of a plan.
func (f *changeFinder) roundsOf(plan string) []*round {
	return slices.DeleteFunc(slices.Clone(f.rounds), func(r *round) bool { return r.plan != plan })
}

// keepsStage reports whether an amendment has left its plan in its stage, given the events after that of the new version.
func keepsStage(events []terms.Event) bool {
	i := slices.IndexFunc(events, func(e terms.Event) bool { return e.Kind != terms.EventVetoKept && e.Kind != terms.EventVetoCleared })
	return i < 0 || events[i].Kind != terms.EventStageOpened
}
