package page

import (
	"cmp"
	"fmt"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// changes has a clause for each event that changes the state of a plan. The plan's name takes the place of %s.
var changes = map[terms.EventKind]string{
	terms.EventStageOpened:   "the vote on %s opens",
	terms.EventVoteExtended:  "the vote on %s is extended",
	terms.EventVetoKept:      "a veto of %s remains after an amendment",
	terms.EventVetoCleared:   "a veto of %s ends",
	terms.EventConditionMet:  "the condition of a consent to %s is met",
	terms.EventConditionLost: "the condition of a consent to %s is no longer met",
	terms.EventDecided:       "the vote on %s closes",
	terms.EventInForce:       "%s enters into force",
	terms.EventExtended:      "%s is extended",
	terms.EventExpired:       "%s ends",
	terms.EventCollapsed:     "%s collapses",
	terms.EventJoined:        "a capital joins %s",
	terms.EventOut:           "%s stops binding a capital",
	terms.EventStep:          "the status of an obligation under %s changes",
	terms.EventViolation:     "a violation of %s is counted",
}

// tellParting says where two runs part. The second occurrence is what the other run has instead, and can be nil.
func tellParting(sides [2]*side, x, y *occurrence) string {
	own, other := sides[x.run], sides[1-x.run]
	opening := "The runs part on " + moment(x.at, own.words) + ", "
	switch {
	case x.fault != nil:
		return opening + tellFault(own, x.fault)
	case y == nil:
		return opening + "when " + own.clause(x) + " " + own.where + terse.Only(x.event == nil, ", but not "+other.where) + own.after(x) + "."
	case y.at != x.at:
		later := text.UpperFirst(other.where) + ", that happens on " + moment(y.at, other.words) + "."
		return opening + "when " + own.clause(x) + " " + own.where + own.after(x) + ". " + later
	case x.what != y.what:
		return opening + "when " + own.clause(x) + " " + own.where + ", and " + other.clause(y) + " " + other.where + "."
	case x.event != nil:
		return opening + "when " + own.clause(x) + " " + otherContent(own, other, x.event, y.event) + "."
	}
	return opening + "with " + own.moveName(&x.entry.Move) + ", which " + otherFate(own, other, x, y) + "."
}

func tellFault(s *side, step *filmStep) string {
	noun := "fault"
	if step.item.Fault.Kind.Repairs() {
		noun = "repair"
	}
	return "with a " + noun + " that happens then only " + s.where + ". " + step.Text
}

// clause says what happens in a move or an event.
func (s *side) clause(x *occurrence) string {
	if x.event == nil {
		return s.moveName(&x.entry.Move) + " is recorded"
	}
	name := s.words.ListedPlan(x.event.Plan)
	switch {
	case x.event.Kind != terms.EventDecided:
		return fmt.Sprintf(changes[x.event.Kind], name)
	case terms.Outcome(x.event.Detail) == terms.Lapsed:
		return name + " lapses"
	}
	return name + " is " + wording.Clean(x.event.Detail)
}

// after names the move on the same plan that an event directly follows, or returns "".
func (s *side) after(x *occurrence) string {
	m := &x.entry.Move
	followsMove := x.event != nil && x.event.Plan == m.Plan && x.at == m.Time && !x.entry.Result.Refused
	return terse.Only(followsMove, ", after "+s.words.WhoseAmid(m.Capital)+" "+wording.MoveNoun(m))
}

// moveName names a move with its capital and its plan: "Cairo's consent to truce".
func (s *side) moveName(m *terms.Move) string {
	prepositions := map[terms.Verb]string{
		terms.VerbConsent: "to", terms.VerbObject: "to", terms.VerbAmend: "to",
		terms.VerbPropose: "of", terms.VerbVeto: "of", terms.VerbWithdraw: "of", terms.VerbDenounce: "of",
	}
	name := s.words.WhoseAmid(m.Capital) + " " + wording.MoveNoun(m)
	return name + terse.Only(m.Plan != "", " "+cmp.Or(prepositions[m.Verb], "on")+" "+s.words.ListedPlan(m.Plan))
}

// otherContent says how the same event differs between two runs.
func otherContent(own, other *side, x, y *terms.Event) string {
	if x.Until == y.Until {
		return "with other capitals or in another stage " + other.where
	}
	noun := "end date"
	if x.Kind == terms.EventStageOpened || x.Kind == terms.EventStep {
		noun = "deadline"
	}
	until := func(s *side, e *terms.Event) string {
		if e.Until == 0 {
			return "no " + noun + " " + s.where
		}
		return "the " + noun + " " + moment(e.Until, s.words) + " " + s.where
	}
	return "with " + until(own, x) + ", and " + until(other, y)
}

// otherFate says how a move that both runs have at the same time differs between them.
func otherFate(own, other *side, x, y *occurrence) string {
	switch {
	case x.content != y.content:
		return "has other content " + other.where
	case x.result == "":
		return "the rules refuse only " + other.where
	case y.result == "":
		return "the rules refuse only " + own.where
	}
	return "the rules refuse for different reasons"
}

// tellOrder says that two runs differ only in the order of simultaneous moves, of which x is the first.
func tellOrder(s *side, x *occurrence) string {
	plan := x.entry.Move.Plan
	subject := "the moves" + terse.Only(plan != "", " on "+s.words.ListedPlan(plan))
	return "The order of " + subject + " on " + moment(x.at, s.words) + " differs."
}

// tellEnds is for plans that end differently although both records say the same about them.
func tellEnds(sides [2]*side) string {
	const same = "Both runs record the same moves on the plans that end differently."
	a, b := sides[0], sides[1]
	if a.Report.EndedAt == b.Report.EndedAt {
		return same
	}
	return fmt.Sprintf("%s The run ends on %s %s, and on %s %s.", same,
		moment(a.Report.EndedAt, a.words), a.where, moment(b.Report.EndedAt, b.words), b.where)
}
