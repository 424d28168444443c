package briefing

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// ScriptOnly returns the scenario that is played for a party's version: it has no policies and no working texts.
//
// A computed vote can set off an amendment that the script alone does not make. Later votes would then meet
// another text, so they are left out too. Only the script decides which: the real run would reveal limits.
func ScriptOnly(ctx context.Context, whole *model.Scenario) (*model.Scenario, error) {
	s := withParties(withoutWorkingTexts(whole), func(p *model.Party) { p.Policy = nil })
	hasPolicy := func(p model.Party) bool { return p.Policy != nil }
	if !slices.ContainsFunc(whole.Parties, hasPolicy) || !slices.ContainsFunc(s.Script, isReactiveAmendment) {
		return s, nil
	}
	for { // a vote that is left out may have set off another amendment
		r, err := sim.Play(ctx, s, sim.Options{On: sim.Direct})
		if err != nil {
			return nil, err
		}
		doubtful := votesInDoubt(s, r)
		if len(doubtful) == 0 {
			return s, nil
		}
		s.Script = terse.Filter(s.Script, func(x model.Step) bool { return !doubtful[x.Pos] })
	}
}

func isReactiveAmendment(x model.Step) bool {
	return x.When != nil && x.Move != nil && x.Move.Verb == terms.VerbAmend
}

// votesInDoubt finds the steps that answer a plan at a time when an amendment that the run lacks could have changed it.
func votesInDoubt(s *model.Scenario, r *sim.Report) map[model.Position]bool {
	var moves []*sim.Played
	made, proposed := map[model.Position]bool{}, map[string]terms.Instant{}
	for _, x := range r.Timeline {
		if x.Kind != sim.ItemMove {
			continue
		}
		moves, made[x.Move.Pos] = append(moves, x.Move), true
		if _, again := proposed[x.Move.Plan]; !again && x.Move.Verb == terms.VerbPropose {
			proposed[x.Move.Plan] = x.At
		}
	}
	amendable := map[string]terms.Instant{} // by plan: from when
	namesVersion := map[model.Position]bool{}
	for _, x := range s.Script {
		namesVersion[x.Pos] = x.Move != nil && x.Move.Version != 0
		if !isReactiveAmendment(x) || made[x.Pos] {
			continue
		}
		from, isProposed := proposed[x.Move.Plan]
		if !isProposed {
			continue
		}
		if x.At != nil {
			from = max(from, s.Charter.Start.Add(x.At.Min))
		}
		from = from.Add(x.After.Min)
		if other, has := amendable[x.Move.Plan]; !has || from < other {
			amendable[x.Move.Plan] = from
		}
	}
	doubtful := map[model.Position]bool{}
	for _, m := range moves {
		from, has := amendable[m.Plan]
		if has && m.First >= from && answersText(m.Move) && !namesVersion[m.Pos] {
			doubtful[m.Pos] = true
		}
	}
	return doubtful
}

// answersText reports whether a move takes a stand on the present text of a plan.
func answersText(m terms.Move) bool {
	verbs := []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbAbstain, terms.VerbVeto, terms.VerbLift, terms.VerbAmend}
	return slices.Contains(verbs, m.Verb) && m.Incident == "" && m.Step == ""
}
