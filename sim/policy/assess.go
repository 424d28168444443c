package policy

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Assessment is how a text compares with the limits and the score sheet of one capital. It has all
// that speaks against the text, also where one reason would decide.
type Assessment struct {
	RedLines [][]terms.Test `json:"red_lines,omitempty"` // the red lines that the text crosses, in the file's order
	Needs    [][]terms.Test `json:"needs,omitempty"`     // the needs that it does not meet, in the file's order

	Points   terms.Number `json:"points,omitzero"`    // what it is worth by the score sheet
	Scored   bool         `json:"scored,omitempty"`   // the points count: the capital has a score sheet, and it has a walk-away or a concession, or bargains
	WalkAway terms.Number `json:"walk_away,omitzero"` // if Scored: the fewest points that the capital ever accepts

	// Wait is the time from the start of the scenario until a capital with a concession has come
	// down to these points. It is 0 if they are enough at once, or never.
	Wait terms.Duration `json:"wait,omitzero"`
}

// Assess compares a text with the limits and the score sheet of a capital. Policies answer by it.
// A capital of which the scenario says nothing has nothing against any text.
func Assess(s *model.Scenario, capital string, text []terms.Setting) Assessment {
	for i := range s.Parties {
		if s.Parties[i].Capital == capital {
			return assess(&s.Parties[i], s.Horizon, text)
		}
	}
	return Assessment{}
}

func assess(party *model.Party, horizon terms.Duration, text []terms.Setting) Assessment {
	a := Assessment{Points: ScoreOf(party.Scores, text)}
	var concession *model.Concession
	if p := party.Policy; p != nil {
		concession = p.Concession
		for _, line := range p.RedLines {
			if AllHold(line, text) {
				a.RedLines = append(a.RedLines, line)
			}
		}
		for _, need := range p.Needs {
			if !AllHold(need, text) {
				a.Needs = append(a.Needs, need)
			}
		}
	}
	a.Scored = IsScored(party)
	if a.Scored && party.WalkAway != nil {
		a.WalkAway = *party.WalkAway
	}
	if a.Scored && concession != nil && !a.TooFewPoints() {
		a.Wait = timeToAccept(concession, a.Points, BestScore(party.Scores), a.WalkAway, horizon)
	}
	return a
}

// IsScored reports whether the points of a capital count: see Assessment.Scored.
func IsScored(p *model.Party) bool { return p.CountsPoints() }

// TooFewPoints reports whether the text is worth less than the capital's walk-away.
func (a Assessment) TooFewPoints() bool { return a.Scored && a.Points < a.WalkAway }

// Stance is what the limits of a capital make of a text.
type Stance string

// The stances. A red line decides first, then a need, then the points.
const (
	Refuses   Stance = "refuses"    // a red line is crossed or, with all needs met, the points are too few: a policy objects or vetoes
	HoldsBack Stance = "holds-back" // a need is not met: a policy says so, and takes no position
	Accepts   Stance = "accepts"    // nothing rules the text out: a policy consents after Wait or, unless Scored, answers as "otherwise" says
)

// Stance returns what follows from the assessment. A move of the script can still answer otherwise.
func (a Assessment) Stance() Stance {
	switch {
	case len(a.RedLines) > 0:
		return Refuses
	case len(a.Needs) > 0:
		return HoldsBack
	case a.TooFewPoints():
		return Refuses
	}
	return Accepts
}

// Terms returns the ids of the terms that stand in the way, each once: those of the crossed red
// lines, then those of the needs that the text fails. Pass the text that was assessed.
func (a Assessment) Terms(text []terms.Setting) []string {
	var ids []string
	for i, limit := range slices.Concat(a.RedLines, a.Needs) {
		for _, t := range limit {
			if (i < len(a.RedLines) || !t.Holds(text)) && !slices.Contains(ids, t.Term) {
				ids = append(ids, t.Term)
			}
		}
	}
	return ids
}

// AllHold reports whether all tests hold for a text, such as the terms of a plan.
func AllHold(tests []terms.Test, text []terms.Setting) bool {
	return !slices.ContainsFunc(tests, func(t terms.Test) bool { return !t.Holds(text) })
}
