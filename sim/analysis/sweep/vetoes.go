package sweep

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/text"
)

// RefusedVetoes sums up [PlanResult.RefusedVetoes]. A varied rule can take a veto away, and the plan can then pass
// only because that no is not counted.
type RefusedVetoes struct {
	Runs     int      `json:"runs"`     // number of runs with a refused veto
	Adopted  int      `json:"adopted"`  // how many of these adopted the plan
	Capitals []string `json:"capitals"` // ids of all capitals with a refused veto, sorted
}

// addRefusedVetoes reads the run without nodes, so that a veto which a fault has delayed is not blamed on the rules.
func (r *Result) addRefusedVetoes(direct *sim.Report) {
	for i := range direct.Timeline {
		m := direct.Timeline[i].Move
		if m == nil || m.Verb != terms.VerbVeto || m.Code == "" || m.Policy {
			continue
		}
		p := r.Plans[m.Plan]
		endsAlike := p != nil && p.WithoutFaults == "" && p.Change == ""
		if endsAlike && !slices.Contains(p.RefusedVetoes, m.Capital) {
			p.RefusedVetoes = append(p.RefusedVetoes, m.Capital)
		}
	}
}

func (v *RefusedVetoes) add(r *PlanResult) {
	if len(r.RefusedVetoes) == 0 {
		return
	}
	v.Runs++
	if r.Outcome == terms.Adopted {
		v.Adopted++
	}
	all := slices.Concat(v.Capitals, r.RefusedVetoes)
	slices.Sort(all)
	v.Capitals = slices.Compact(all)
}

func (v *RefusedVetoes) summary() *RefusedVetoes {
	if v.Runs == 0 {
		return nil
	}
	return new(*v)
}

// warning takes the number of runs in words, and " on PLAN" or "".
func (v *RefusedVetoes) warning(runs, onPlan string) string {
	return fmt.Sprintf("In %s, a veto by %s%s was refused and did not count as a no. The plan was adopted in %s of them. "+
		"A veto needs an open vote and a rule that gives the capital a veto. For a no that counts under any rule, use \"object\".",
		runs, text.Join(v.Capitals, "or"), onPlan, withCommas(v.Adopted))
}
