package recap

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// because says in sentences all that a capital has against a text. It returns "" if there is
// nothing.
func because(w wording.Words, capital string, a policy.Assessment) string {
	return against(w, capital, a, " refuses ", " asks for ")
}

// wouldBecause is like because, for an answer that nobody has said.
func wouldBecause(w wording.Words, capital string, a policy.Assessment) string {
	return against(w, capital, a, " would refuse ", " would ask for ")
}

func against(w wording.Words, capital string, a policy.Assessment, refuses, asks string) string {
	var all []string
	name := w.Name(capital)
	if len(a.RedLines) > 0 {
		all = append(all, name+refuses+limitsText(w, a.RedLines)+".")
	}
	if len(a.Needs) > 0 {
		all = append(all, name+asks+limitsText(w, a.Needs)+".")
	}
	if a.TooFewPoints() {
		all = append(all, fmt.Sprintf("The plan is worth %s to %s, whose minimum is %s.", text.Points(a.Points),
			name, a.WalkAway))
	}
	return strings.Join(all, " ")
}

func limitsText(w wording.Words, limits [][]terms.Test) string {
	all := make([]string, len(limits))
	for i, tests := range limits {
		all[i] = w.Limit(tests)
	}
	return text.Join(all, "and")
}

// onlyPoints reports whether too few points are all that a capital has against a text.
func onlyPoints(a policy.Assessment) bool {
	return a.TooFewPoints() && len(a.RedLines)+len(a.Needs) == 0
}

func worstTerm(s *model.Scenario, capital string, settings []terms.Setting, a policy.Assessment) string {
	if ids := a.Terms(settings); len(ids) > 0 {
		return ids[0]
	}
	if !a.TooFewPoints() {
		return ""
	}
	most, term, scores := terms.Number(0), "", ScoresByTerm(s, capital)
	for i, x := range settings {
		if lost := policy.BestScore(scores[x.Term]) - policy.ScoreOf(scores[x.Term], settings[i:i+1]); lost > most {
			most, term = lost, x.Term
		}
	}
	return term
}

func ScoresByTerm(s *model.Scenario, capital string) map[string][]model.Score {
	all := map[string][]model.Score{}
	for _, score := range feasible.PartyOf(s, capital).Scores {
		all[score.Term] = append(all[score.Term], score)
	}
	return all
}

// Limits says in sentences what a capital must not accept: its red lines, and texts without what it
// needs. The parameter "subject" begins the sentences: "You" or the capital's name. The result
// broken has only the limits that a text does not respect.
func Limits(s *model.Scenario, capital, subject string, settings []terms.Setting) (all, broken []string) {
	p, w := feasible.PartyOf(s, capital).Policy, wording.WordsIn(s)
	if p == nil {
		return nil, nil
	}
	sentences := func(redLines, needs [][]terms.Test) (all []string) {
		for _, line := range redLines {
			all = append(all, subject+" must never accept "+w.Limit(line)+".")
		}
		for _, need := range needs {
			all = append(all, subject+" may only accept a plan with "+w.Limit(need)+".")
		}
		return all
	}
	a := policy.Assess(s, capital, settings)
	return sentences(p.RedLines, p.Needs), sentences(a.RedLines, a.Needs)
}

// TitleOf returns the title of a term or, if it has none, its id.
func TitleOf(c *terms.Charter, term string) string {
	if t := c.Term(term); t != nil {
		term = t.Name()
	}
	return wording.Clean(term)
}

// Forbidden returns a sentence about the first requirement of the scenario that a text does not
// meet: "“Patrols: 4 boats” needs “Who watches: the UN”." It returns "" if the text meets all
// requirements.
func Forbidden(s *model.Scenario, settings []terms.Setting) string {
	i := slices.IndexFunc(s.Requirements, func(r model.Requirement) bool {
		return policy.AllHold(r.If, settings) && !policy.AllHold(r.Then, settings)
	})
	if i < 0 {
		return ""
	}
	w := wording.WordsIn(s)
	return w.Limit(s.Requirements[i].If) + " needs " + w.Limit(s.Requirements[i].Then) + "."
}
