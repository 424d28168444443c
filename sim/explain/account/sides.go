package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// OtherSide returns who consents to a version that others refuse, after refusing an earlier one. A report
// that left them out would blame whichever side the last amendment went against.
func (p *Plan) OtherSide(record []terms.Entry) []string {
	refuses := func(a Answer) bool { return a.SaysNo() || a.HeldBack != nil }
	if p.View.Outcome == terms.Open || !slices.ContainsFunc(p.Answers, refuses) {
		return nil
	}
	var noes, earlier []string
	for i := range record {
		switch m := &record[i].Move; {
		case m.Plan != p.View.ID || record[i].Result.Refused:
		case m.Verb == terms.VerbVeto || m.Verb == terms.VerbObject:
			noes = append(noes, m.Capital)
		case m.Verb == terms.VerbAmend || m.Verb == terms.VerbPropose:
			earlier = noes
		}
	}
	return Who(p.Answers, func(a Answer) bool { return a.Is == Consented && slices.Contains(earlier, a.Capital) })
}
