package sweep

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// Blocker is a capital that blocked a plan: by a veto, an objection or a missing consent. A missing
// consent counts only if the plan could have passed with it. Runs in which faults changed the
// outcome are not counted, and neither is a capital whose vote a fault kept from counting.
type Blocker struct {
	Capital   string         `json:"capital"` // id of the capital
	Share                    // the runs in which it blocked the plan, as a share of all counted runs that did not adopt the plan
	Veto      int            `json:"veto"`      // number of runs in which it blocked the plan by a veto, or by an objection with the effect of a veto
	Objection int            `json:"objection"` // number of runs in which it blocked the plan by another objection
	Missing   int            `json:"missing"`   // number of runs in which its missing consent blocked the plan
	Terms     map[string]int `json:"terms"`     // by term id: how often its vetoes and objections cite the term
}

// Together says in how many runs exactly these capitals blocked a plan.
type Together struct {
	Capitals []string `json:"capitals"` // their ids, sorted
	Runs     int      `json:"runs"`
}

// maxTogether limits how many different groups of blockers are counted, since each needs memory.
const maxTogether = 100_000

// blocksOf returns blockers as a results file stores them.
func blocksOf(blockers veto.Blocks) []Block {
	var all []Block
	for _, b := range blockers {
		all = append(all, Block(b))
	}
	return all
}

// addBlockers counts who blocked the plan in one run.
func (p *planCounts) addBlockers(blocks []Block) {
	var who []string
	for _, x := range blocks {
		for _, id := range x.Capitals {
			b := p.blockers[id]
			if b == nil {
				b = &Blocker{Capital: id, Terms: map[string]int{}}
				p.blockers[id] = b
			}
			if !slices.Contains(who, id) {
				who = append(who, id)
				b.Runs++
			}
			switch x.Kind {
			case terms.ReasonVeto:
				b.Veto++
			case terms.ReasonObjection:
				b.Objection++
			default:
				b.Missing++
			}
			for _, t := range x.Terms {
				b.Terms[t]++
			}
		}
	}
	slices.Sort(who)
	if key := strings.Join(who, " "); key != "" && (p.together[key] > 0 || len(p.together) < maxTogether) {
		p.together[key]++
	}
}

// summarizeBlockers returns the blockers and the ten most frequent groups of them. blocked is the
// number of runs in which the capitals kept the plan from being adopted.
func (p *planCounts) summarizeBlockers(blocked int) ([]Blocker, []Together) {
	single, groups := []Blocker{}, []Together{}
	for _, b := range p.blockers {
		b.Share = shareOf(b.Runs, blocked)
		single = append(single, *b)
	}
	slices.SortFunc(single, func(a, b Blocker) int { return cmp.Or(b.Runs-a.Runs, strings.Compare(a.Capital, b.Capital)) })
	for _, key := range mostFrequentFirst(p.together)[:min(10, len(p.together))] {
		groups = append(groups, Together{strings.Split(key, " "), p.together[key]})
	}
	return single, groups
}
