package sweep

import (
	"fmt"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// addEarlyVotes reads the run without nodes. A varied input can delay a proposal past the fixed time of a vote,
// and the capital then seems not to have voted.
func (r *Result) addEarlyVotes(direct *sim.Report) {
	isProposed := map[string]bool{}
	for i := range direct.Timeline {
		m := direct.Timeline[i].Move
		if m == nil {
			continue
		}
		if m.Verb == terms.VerbPropose && m.Code == "" {
			isProposed[m.Plan] = true
		}
		isEarly := m.IsAnswer() && m.Code != "" && !isProposed[m.Plan]
		if p := r.Plans[m.Plan]; isEarly && p != nil && p.Version > 0 {
			p.EarlyVotes = true
		}
	}
}

// earlyVotesWarning takes the number of runs in words, and " on PLAN" or "".
func earlyVotesWarning(runs, onPlan string) string {
	return fmt.Sprintf(`In %s, scripted votes%s came before the proposal, and were refused. `+
		`To let a vote follow the proposal, give it "when" instead of "at".`, runs, onPlan)
}
