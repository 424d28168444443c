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
// A computed vote can set off an amendment that the script alone does not make, and a capital that bargains makes its own.
// Later votes would then meet another text, so they are left out too. Only the script and who bargains decide which:
// the real run would reveal limits.
func ScriptOnly(ctx context.Context, whole *model.Scenario) (*model.Scenario, error) {
	s := withParties(withoutWorkingTexts(whole), func(p *model.Party) { p.Policy = nil })
	hasPolicy := func(p model.Party) bool { return p.Policy != nil }
	hidesReaction := slices.ContainsFunc(whole.Parties, hasPolicy) && slices.ContainsFunc(s.Script, isReactiveAmendment)
	if !hidesReaction && !whole.Bargains() {
		return s, nil
	}
	for { // a vote that is left out may have set off another amendment
		r, err := sim.Play(ctx, s, sim.Options{On: sim.Direct})
		if err != nil {
			return nil, err
		}
		doubtful := votesInDoubt(s, r, whole.Parties)
		if len(doubtful) == 0 {
			return s, nil
		}
		s.Script = terse.Filter(s.Script, func(x model.Step) bool { return !doubtful[x.Pos] })
	}
}

func isReactiveAmendment(x model.Step) bool {
	return x.When != nil && x.Move != nil && x.Move.Verb == terms.VerbAmend
}

// mayGetOffer reports whether a party that bargains may amend a plan.
func mayGetOffer(s *model.Scenario, plan *model.Plan, parties []model.Party) bool {
	if plan == nil {
		return false
	}
	procedure := s.Charter.Procedure(plan.Draft.Procedure)
	return procedure != nil && slices.ContainsFunc(parties, func(p model.Party) bool {
		mayAmend := len(procedure.Amenders) == 0 || slices.Contains(procedure.Amenders, p.Capital)
		return p.Policy != nil && p.Policy.Bargains && mayAmend && s.Charter.Capital(p.Capital).Role != terms.Observer
	})
}

// votesInDoubt finds the steps that answer a plan at a time when an amendment that the run lacks could have changed it.
func votesInDoubt(s *model.Scenario, r *sim.Report, parties []model.Party) map[model.Position]bool {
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
	for plan, at := range proposed {
		if mayGetOffer(s, s.Plan(plan), parties) {
			amendable[plan] = at
		}
	}
	namesText := map[model.Position]bool{} // by its version, or as the co-sponsors of a proposal do
	for _, x := range s.Script {
		namesText[x.Pos] = x.Move != nil && (x.Move.Version != 0 || x.Move.Verb == terms.VerbPropose)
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
		if has && m.First >= from && answersText(m.Move) && !namesText[m.Pos] {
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
