package editor

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
)

var votingVerbs = []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbVeto, terms.VerbAbstain}

// isPurelyScripted reports whether a script does more than propose, and nothing is assumed of any capital.
func isPurelyScripted(s *model.Scenario) bool {
	isModelled := func(p model.Party) bool { return p.Policy != nil || len(p.Scores) > 0 }
	return !slices.ContainsFunc(s.Parties, isModelled) && !briefing.IsTableOfPositions(s)
}

// scriptedVoters returns the capitals that vote in the script and have no policy. A policy would vote before them.
func scriptedVoters(s *model.Scenario) (ids []string) {
	for _, p := range s.Parties {
		votes := func(x model.Step) bool {
			return x.Move != nil && slices.Contains(votingVerbs, x.Move.Verb) && slices.Contains(x.By, p.Capital)
		}
		if p.Policy == nil && slices.ContainsFunc(s.Script, votes) {
			ids = append(ids, p.Capital)
		}
	}
	return ids
}
