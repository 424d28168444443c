package keep

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// withCallers returns the procedures for a file. If a call has passed over a veto holder, the rules
// of a file allow that only to listed callers. So the procedure then lists all that have called its votes.
func withCallers(charter *terms.Charter, record []terms.Entry) []terms.Procedure {
	procedures := slices.Clone(charter.Procedures)
	if rules := charter.Rules(); rules.HoldsVetoes() || rules.Latest() == rules { // the file has the same rules for calls
		return procedures
	}
	for i := range procedures {
		if callers, passedOver := callsUnder(&procedures[i], charter, record); passedOver && len(procedures[i].Callers) == 0 {
			procedures[i].Callers = callers
		}
	}
	return procedures
}

// callsUnder returns the founders that have called a vote of a procedure, and whether one has passed over a veto holder.
func callsUnder(p *terms.Procedure, charter *terms.Charter, record []terms.Entry) (callers []string, passedOver bool) {
	isUnder := map[string]bool{} // by plan
	for i := range record {
		m, result := &record[i].Move, &record[i].Result
		switch {
		case result.Refused:
		case m.Verb == terms.VerbPropose:
			isUnder[m.Plan] = m.Draft.Procedure == p.Name
		case m.Verb == terms.VerbCall && isUnder[m.Plan] && charter.Capital(m.Capital) != nil:
			callers = append(callers, m.Capital)
			passesOver := func(e terms.Event) bool { return passesOverHolder(&e, m.Capital, p, charter) }
			passedOver = passedOver || slices.ContainsFunc(result.Events, passesOver)
		}
	}
	slices.Sort(callers)
	return slices.Compact(callers), passedOver
}

// passesOverHolder reports whether an event is a stage that a call has passed without the vote of another veto holder.
func passesOverHolder(e *terms.Event, caller string, p *terms.Procedure, charter *terms.Charter) bool {
	if e.Kind != terms.EventStagePassed || e.Detail != string(terms.ClosedByCall) {
		return false
	}
	stage := slices.IndexFunc(p.Stages, func(s terms.Stage) bool { return s.Name == e.Stage })
	ballot, err := charter.StageBallot(p, stage, nil)
	if err != nil {
		return false
	}
	for i, voter := range ballot.Voters() {
		if voter.ID != caller && slices.Contains(e.Tally.Absent, voter.ID) && ballot.Vetoes(i) {
			return true
		}
	}
	return false
}
