package wording

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// Needs writes what each stage of a procedure asks of a text: "3 of 4 consents within 5 days; North can veto".
// Like [Words.Book], it is for Parley's own packages.
func (w Words) Needs(procedure string, settings []terms.Setting) (lines []string) {
	return w.NeedsOf(&terms.PlanView{Procedure: procedure, Voting: w.Book.Voting(procedure), Terms: settings})
}

// NeedsOf is [Words.Needs] for a plan that has been proposed.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) NeedsOf(v *terms.PlanView) (lines []string) {
	p := w.Charter.ProcedureOf(v)
	if p == nil {
		return nil
	}
	for i := range p.Stages {
		s := &p.Stages[i]
		if ballot := w.Book.Ballot(v, s.Name); ballot != nil {
			name := fmt.Sprint("stage ", i+1) + terse.Only(!isUnnamed(s.Name), ", "+text.OneLine(s.Name)) + ": "
			lines = append(lines, terse.Only(len(p.Stages) > 1, name)+w.stageNeeds(s, ballot, terse.Only(i == 0, " consents")))
		}
	}
	return lines
}

func (w Words) stageNeeds(s *terms.Stage, ballot *terms.Ballot, unit string) string {
	within := terse.Only(s.Window > 0, " within "+Span(s.Window)) + terse.Only(s.Closes != 0, " by "+w.Closing(s.Closes))
	silence := terse.Only(s.Silence == terms.SilenceConsent, "; silence counts as consent")
	asked := terse.Each(ballot.Voters(), func(v terms.Voter) string { return v.ID })
	n, vetoes := ConsentsNeeded(ballot)
	awaits := terse.Only(s.Decides.WaitsForAll() && n < len(asked), "; awaits all votes")
	switch isOfAll := len(asked) == len(w.Charter.Capitals); {
	case n == 0:
		return w.ruleNeeds(ballot.Rule().WithoutVetoesOf(w.Book.Expelled()), within) + " (members: " + w.FewNames(asked) + ")" + awaits + silence
	case !isOfAll:
		within = " (" + w.FewNames(asked) + ")" + within
	}
	vetoes = slices.DeleteFunc(vetoes, w.Book.IsExpelled)
	veto := terse.Only(len(vetoes) > 0, "; "+text.Join(w.Names(vetoes), "or")+" can veto")
	return fmt.Sprintf("%d of %d", n, len(asked)) + unit + within + veto + awaits + silence
}

// FewNames names some capitals or, if that is much shorter, the others.
func (w Words) FewNames(ids []string) string {
	others := Without(terse.Each(w.Charter.Capitals, func(c terms.Capital) string { return c.ID }), ids)
	if w.NamesOthers(ids) {
		return "all but " + strings.Join(w.Names(others), ", ")
	}
	if len(ids) > maxNames && len(others) == 0 {
		return "all " + w.List(ids)
	}
	return strings.Join(w.Names(ids), ", ")
}

func (w Words) NamesOthers(ids []string) bool {
	others := len(w.Charter.Capitals) - len(ids)
	return len(ids) > 5 && others > 0 && 2*others < len(ids)
}

// ConsentsNeeded returns how many consents win a vote, whoever gives them, and who can veto it. It returns 0 if
// its rule asks for anything else.
func ConsentsNeeded(ballot *terms.Ballot) (n int, vetoes []string) {
	voters := ballot.Voters()
	if needsEach(ballot) {
		return len(voters), nil
	}
	areAllMembers := !slices.ContainsFunc(voters, func(v terms.Voter) bool { return !v.Member })
	for clauses := []terms.Rule{ballot.Rule()}; len(clauses) > 0; clauses = clauses[1:] {
		r := clauses[0]
		switch {
		case len(r.Among) > 0 || !areAllMembers:
			return 0, nil
		case r.Kind == terms.RuleAll:
			clauses = append(clauses, r.Rules...)
		case r.Kind == terms.RuleNoObjectionFrom:
			vetoes = append(vetoes, r.Capitals...)
		case r.Kind == terms.RuleYes, r.Kind == terms.RuleUnanimous, r.Kind == terms.RuleAllBut:
		case r.Kind == terms.RuleShare && r.Of == terms.Members:
		default:
			return 0, nil
		}
	}
	positions := slices.Repeat([]terms.Position{terms.Absent}, len(voters))
	for ; n < len(voters) && !ballot.Wins(positions); n++ {
		positions[n] = terms.Consent
	}
	if !ballot.Wins(positions) {
		return 0, nil
	}
	return n, vetoes
}

// needsEach reports whether a vote is lost without the consent of any one voter.
func needsEach(ballot *terms.Ballot) bool {
	for i := range ballot.Voters() {
		positions := slices.Repeat([]terms.Position{terms.Consent}, len(ballot.Voters()))
		positions[i] = terms.Absent
		if ballot.Wins(positions) {
			return false
		}
	}
	return true
}

// ruleNeeds writes a rule that is more than a count, as the object of "needs".
func (w Words) ruleNeeds(r terms.Rule, within string) string {
	if r.Kind == terms.RuleConsentOf && len(r.Among) == 0 {
		return "consent from " + w.Amid(r.Capitals) + within
	}
	return "a vote" + within + " in which " + w.Rule(r)
}
