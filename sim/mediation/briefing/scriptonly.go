package briefing

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// ScriptOnly returns the scenario that is played for a party's version: it has no policies and no working texts.
func ScriptOnly(whole *model.Scenario) *model.Scenario {
	return withParties(withoutWorkingTexts(whole), func(p *model.Party) { p.Policy = nil })
}

// MisplacedVoteError says that a party's version would show a scripted vote on terms that it was not cast on.
// It depends on the parties' limits, so it is only for the sender.
type MisplacedVoteError struct {
	Line          int
	Capital, Plan string
	Version       int  // the version that the vote answers with the policies
	IsLater       bool // the copy does not have that version yet
	Bargains      bool // a party bargains, which no briefing shows
}

func (e *MisplacedVoteError) Error() string {
	nameVersion, simulated := "", "use --simulated"
	if e.IsLater {
		nameVersion = fmt.Sprintf("add “version: %d” to that step, so that the copy does not count it; or ", e.Version)
	}
	if e.Bargains {
		simulated += " with run or view"
	}
	return fmt.Sprintf("line %d: the copy would show the vote of %s on %s for the wrong terms, because it hides computed votes and offers, "+
		"and they change the text. To make a copy, %sscript each amendment with “at” in place of “when”%s; or %s, which can reveal limits",
		e.Line, text.Quoted(e.Capital), text.Quoted(e.Plan), nameVersion, terse.Only(e.Bargains, " or “bargains”"), simulated)
}

// CheckVotes returns a [MisplacedVoteError] if a scripted vote counts for other terms in a party's version than
// in the run with the policies. played is the scenario of that version, such as that of [ScriptOnly].
// Both runs are without nodes, faults and programs.
func CheckVotes(ctx context.Context, whole, played *model.Scenario, seed *int64) error {
	hasPolicy := func(p model.Party) bool { return p.Policy != nil }
	hidesPolicies := slices.ContainsFunc(whole.Parties, hasPolicy) && !slices.ContainsFunc(played.Parties, hasPolicy)
	hidesReaction := hidesPolicies && slices.ContainsFunc(played.Script, isReactiveAmendment)
	if !hidesReaction && !whole.Bargains() {
		return nil
	}
	cast, err := scriptedVotes(ctx, withoutPrograms(whole), seed)
	if err != nil {
		return err
	}
	shown, err := scriptedVotes(ctx, played, seed)
	if err != nil {
		return err
	}
	for i, step := range publicSteps(whole) { // played has the same steps, on other lines
		for _, capital := range step.By {
			there, isCast := cast[stepBy{step.Pos, capital}]
			here, isShown := shown[stepBy{played.Script[i].Pos, capital}]
			if isCast && isShown && !reflect.DeepEqual(here.values, there.values) {
				return &MisplacedVoteError{Line: step.Pos.Line, Capital: capital, Plan: step.Move.Plan,
					Version: there.version, IsLater: there.version > here.version, Bargains: whole.Bargains()}
			}
		}
	}
	return nil
}

func isReactiveAmendment(x model.Step) bool {
	return x.When != nil && x.Move != nil && x.Move.Verb == terms.VerbAmend
}

// stepBy identifies the move of one capital in a step of the script.
type stepBy struct {
	pos     model.Position
	capital string
}

// votedText is the version that a move answers, and the terms that it counts for.
type votedText struct {
	version int
	values  map[string]terms.Value
}

// scriptedVotes plays a scenario, and returns the text of each scripted vote that counts.
func scriptedVotes(ctx context.Context, s *model.Scenario, seed *int64) (map[stepBy]votedText, error) {
	r, err := sim.PlayVariant(ctx, s, sim.Options{On: sim.Direct, Seed: seed})
	if err != nil {
		return nil, err
	}
	type moveID struct {
		capital string
		number  uint64
	}
	steps := map[moveID]model.Position{}
	for _, x := range r.Timeline {
		if x.Kind == sim.ItemMove && !x.Move.Policy {
			steps[moveID{x.Move.Capital, x.Move.Number}] = x.Move.Pos
		}
	}
	book, votes := standing.New(s), map[stepBy]votedText{}
	for i, entry := range r.Record {
		book.Take(&r.Record[i])
		m := entry.Move
		pos, isScripted := steps[moveID{m.Capital, m.Number}]
		if !isScripted || entry.Result.Refused || m.Plan == "" {
			continue
		}
		view := viewIn(book, m.Plan)
		voted := votedText{view.Version, map[string]terms.Value{}}
		if consentsByAmending(s, &m) {
			voted.version--
		} else if !m.IsAnswer() {
			continue
		}
		for _, setting := range view.Terms {
			voted.values[setting.Term] = setting.Value
		}
		votes[stepBy{pos, m.Capital}] = voted
	}
	return votes, nil
}

// consentsByAmending reports whether a move is an amendment that is also its author's consent to the new text.
func consentsByAmending(s *model.Scenario, m *terms.Move) bool {
	author := s.Charter.Capital(m.Capital)
	isMediator := author != nil && author.Role == terms.Mediator
	return m.Verb == terms.VerbAmend && !m.NoConsent && !isMediator
}
