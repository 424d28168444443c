package page

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// wordsOfVote returns the labels of a vote that opens, the longest first.
func wordsOfVote(e *terms.Event, procedure *terms.Procedure, isAgain bool) []string {
	switch {
	case isAgain:
		return []string{"reopened", "open"}
	case procedure == nil || len(procedure.Stages) == 1:
		return []string{"open"}
	}
	stage := fmt.Sprintf("stage %d of %d", stageNumber(procedure, e.Stage), len(procedure.Stages))
	if strings.Trim(e.Stage, "0123456789") == "" { // a stage without a name has its number
		return []string{stage, "open"}
	}
	return []string{stage + ": " + wording.Clean(e.Stage), stage, "open"}
}

// countViolation returns a label such as "violation 1 of 2", if so many end the agreement whenever they happen.
func (p *plotter) countViolation(e *terms.Event, state *terms.State) []string {
	if state.Version(e.Plan) == 0 {
		return nil
	}
	p.violations[e.Plan]++
	n, d := p.violations[e.Plan], state.Draft(e.Plan)
	if n > d.CollapsesAfter || d.CollapsesWithin != 0 {
		return nil
	}
	label := fmt.Sprintf("violation %d of %d", n, d.CollapsesAfter)
	if e.Facts != nil && e.Facts.Accuser != "" {
		label += ", unverified"
	}
	return []string{label}
}
