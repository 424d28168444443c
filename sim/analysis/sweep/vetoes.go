package sweep

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// RefusedVetoes sums up [PlanResult.RefusedVetoes]. A plan can pass only because such a no is not counted.
type RefusedVetoes struct {
	Runs     int      `json:"runs"`     // number of runs with a refused veto
	Adopted  int      `json:"adopted"`  // how many of these adopted the plan
	Capitals []string `json:"capitals"` // ids of all capitals with a refused veto, sorted
}

// addRefusedVetoes reads the run without nodes, so that a veto which a fault has delayed is not blamed on the rules.
func (r *Result) addRefusedVetoes(direct *sim.Report) {
	for i := range direct.Timeline {
		m := direct.Timeline[i].Move
		if !isRefusedVeto(m) {
			continue
		}
		p := r.Plans[m.Plan]
		if p == nil || p.WithoutFaults != "" || p.Change != "" {
			continue
		}
		endsAlike := planResult(direct, viewOf(direct, m.Plan)).Outcome == p.Outcome // a race can end otherwise without nodes
		if endsAlike && !slices.Contains(p.RefusedVetoes, m.Capital) {
			p.RefusedVetoes = append(p.RefusedVetoes, m.Capital)
		}
	}
}

func isRefusedVeto(m *sim.Played) bool {
	return m != nil && m.Verb == terms.VerbVeto && m.Code != "" && !m.Policy
}

// maxVetoReplays is how many runs with a refused veto are replayed to find out why it was refused.
const maxVetoReplays = 100

// lackingVeto returns the voters whose veto on a plan was refused because the rule gave them none.
// A result does not store the reason, so the first such runs are played again without nodes.
func (s *Summary) lackingVeto(plan *PlanSummary) (ids []string) {
	m := s.sum
	if m == nil {
		return nil
	}
	place := slices.IndexFunc(m.sweep.Base.Plans, func(p model.Plan) bool { return p.ID == plan.ID })
	for _, run := range m.plans[place].refusedIn {
		m.sweep.readDirect(run, func(direct *sim.Report) {
			for i := range direct.Timeline {
				move := direct.Timeline[i].Move
				if isRefusedVeto(move) && move.Plan == plan.ID && move.Code == terms.RefusedNotAllowed && votesOn(direct, move) {
					ids = append(ids, move.Capital)
				}
			}
		})
	}
	return slices.DeleteFunc(slices.Clone(plan.RefusedVetoes.Capitals), func(id string) bool { return !slices.Contains(ids, id) })
}

// votesOn reports whether the capital of a move votes in every stage of its plan, and so could have objected.
func votesOn(r *sim.Report, m *sim.Played) bool {
	procedure := r.Scenario.Founding().ProcedureOf(viewOf(r, m.Plan))
	isLeftOut := func(s terms.Stage) bool { return !slices.Contains(s.Members, m.Capital) }
	return procedure != nil && !slices.ContainsFunc(procedure.Stages, isLeftOut)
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

// warning takes the number of runs in words, " on PLAN" or "", and the capitals that had no veto.
func (v *RefusedVetoes) warning(runs, onPlan string, lacking []string) string {
	words := fmt.Sprintf("In %s, a veto by %s%s was refused and did not count as a no. The plan was adopted in %s of them. "+
		"A veto needs an open vote and a rule that gives the capital a veto.",
		runs, text.Join(v.Capitals, "or"), onPlan, withCommas(v.Adopted))
	if len(lacking) > 0 {
		words += fmt.Sprintf(` Where %s has no veto, use "object" for a no that counts.`, text.Join(lacking, "or"))
	}
	return words
}
