package sweep

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
)

// Sum adds up the results of runs.
type Sum struct {
	Played    int // number of runs in the sum
	sweep     *Sweep
	shard     Shard
	seen      map[uint64]bool    // hashes of the combinations of inputs so far
	technical map[string]int     // number of runs by their technical outcome
	expected  map[string]int     // number of runs by Result.Expected, such as "held"
	plans     []planCounts       // one for each plan, in the scenario's order
	machines  []contingencyTable // for each input: the runs by the class of the value and by the technical outcome
	classes   [][maxClasses]int  // for each input and each class of its values: the number of runs

	failed []FailedRun           // see Summary.FailedRuns
	unmet  map[Expectation]int   // number of runs in which each expectation failed
	times  map[string][]timedRun // by the keys of Result.Slowest

	lost     *LostVetoes
	warnings map[warningKey]FaultWarning

	layout layout
	once   *Sum // has one run of each case; nil if the runs of a case can differ, or with more than maxDistinct cases
}

// planCounts counts the runs of one plan by their results.
type planCounts struct {
	outcomes map[terms.Outcome]int  // number of runs by outcome
	times    map[terms.Duration]int // number of runs by the time from the start to the adoption
	changed  map[string]int         // how often faults changed the outcome, by the outcome with faults and the one without, such as "lapsed adopted"
	blockers map[string]*Blocker    // by the id of the capital
	together map[string]int         // number of runs by the sorted ids of all blockers, with spaces between them
	tables   []contingencyTable     // for each input: the runs with a known outcome, by the class of the value and by the outcome
	waiting  int                    // number of runs that adopted the plan, but in which it did not enter into force
	rows     rowCounts
	verdicts verdicts // only if two or more conditions vary

	examples map[string][]int // by the keys of changed: the numbers of the first such runs

	eitherWay int // runs in which faults changed only how it fails

	doubtful   int      // runs with PlanResult.MaybeFault
	unscripted []string // of all those runs, sorted

	refusedVetoes RefusedVetoes
	refusedIn     []int // the first runs with a refused veto
	earlyVotes    int   // runs with PlanResult.EarlyVotes
}

// maxDistinct limits how many different combinations of inputs are counted, since each one that is
// counted needs memory.
const maxDistinct = 1_000_000

// NewSum returns the sum for a part of the sweep: see [Shard]. The sum has no runs yet. Call Add
// with the result of each run.
func (w *Sweep) NewSum(s Shard) *Sum {
	m := w.newSum(s)
	if !m.sweep.hasChance {
		m.once = w.newSum(s)
	}
	return m
}

func (w *Sweep) newSum(s Shard) *Sum {
	m := &Sum{sweep: w, shard: s, seen: map[uint64]bool{}, technical: map[string]int{}, expected: map[string]int{}, classes: make([][maxClasses]int, len(w.inputs)),
		machines: make([]contingencyTable, len(w.inputs)), times: map[string][]timedRun{}, unmet: map[Expectation]int{}, layout: w.layout(),
		warnings: map[warningKey]FaultWarning{}}
	for range w.Base.Plans {
		m.plans = append(m.plans, planCounts{outcomes: map[terms.Outcome]int{}, changed: map[string]int{},
			blockers: map[string]*Blocker{}, together: map[string]int{}, tables: make([]contingencyTable, len(w.inputs)),
			rows: rowCounts{}, times: map[terms.Duration]int{}, examples: map[string][]int{}})
	}
	return m
}

// Add adds the result of a run to the sum.
func (m *Sum) Add(r *Result) {
	if len(m.seen) < maxDistinct {
		m.seen[hashOf(m.sweep.inputs, r.Run)] = true
	}
	m.count(r)
	m.addOnce(r)
}

func (m *Sum) count(r *Result) {
	m.Played++
	m.technical[r.Technical]++
	m.expected[r.Expected]++
	m.addFailed(r)
	m.addTimes(r)
	m.addWarnings(r)
	m.lost = m.lost.joined(r.LostVetoes)
	classes := make([]int, len(m.classes))
	for i, in := range m.sweep.inputs {
		x := in.draw(r.Run)
		if in.faults != nil {
			x = storedFaults(r, in)
		}
		classes[i] = in.classOf(x)
		m.machines[i][classes[i]][max(0, slices.Index(technicalOutcomes, r.Technical))]++
		m.classes[i][classes[i]]++
	}
	for i := range m.plans {
		counts, id := &m.plans[i], m.sweep.Base.Plans[i].ID
		counts.rows.add(&m.layout, r.Run, m.endingOf(r, id))
		p := r.Plans[id]
		if p == nil {
			continue
		}
		counts.add(r.Run, p, classes)
		if len(m.layout.all) > 1 {
			counts.verdicts.set((r.Run-1)/m.shard.parts(), p.Outcome)
		}
	}
}

// add counts the result of the plan in one run. The parameter "classes" has, for each input, the
// class to which its value in this run belongs.
func (p *planCounts) add(run int, r *PlanResult, classes []int) {
	p.outcomes[r.Outcome]++
	p.refusedVetoes.add(r)
	if len(r.RefusedVetoes) > 0 {
		p.refusedIn = keepFirst(p.refusedIn, run, maxVetoReplays)
	}
	if r.Outcome == terms.Adopted {
		p.times[*r.After]++
	}
	if r.EarlyVotes {
		p.earlyVotes++
	}
	if r.NotInForce {
		p.waiting++
	}
	if column := slices.Index(outcomes[:], r.Outcome); column >= 0 { // the outcome is known
		for i, class := range classes {
			p.tables[i][class][column]++
		}
	}
	if r.MaybeFault {
		p.addDoubt(r)
		return
	}
	if r.failsEitherWay() { // a consent can be missing only because of a fault, but a no was said
		p.eitherWay++
		p.addBlockers(slices.DeleteFunc(slices.Clone(r.Blocked), func(b Block) bool { return b.Kind == terms.ReasonMissing }))
		return
	}
	if r.WithoutFaults != "" || r.Change != "" { // the faults decided the outcome, so nobody counts as a blocker
		changed := ChangedOutcome{Outcome: string(r.Outcome), WithoutFaults: string(r.WithoutFaults)}
		if r.WithoutFaults == "" {
			changed.WithoutFaults, changed.Change = changed.Outcome, r.Change
		}
		key := changed.key()
		p.changed[key]++
		p.examples[key] = keepFirst(p.examples[key], run, maxCandidates)
		return
	}
	p.addBlockers(r.Blocked)
}

// keepFirst adds a run to a sorted list, and keeps at most the first n runs.
func keepFirst(runs []int, run, n int) []int {
	place, _ := slices.BinarySearch(runs, run)
	runs = slices.Insert(runs, place, run)
	return runs[:min(len(runs), n)]
}

// addOnce adds a run to m.once, unless the run repeats a case.
func (m *Sum) addOnce(r *Result) {
	if m.once == nil {
		return
	}
	hash := hashOf(m.layout.all, r.Run)
	// Equal runs can differ if a worker dies, and a successful run must not hide that.
	hash = policy.Mix(hash + uint64(slices.Index(technicalOutcomes, r.Technical)))
	switch {
	case m.once.seen[hash]:
	case len(m.once.seen) == maxDistinct:
		m.once = nil
	default:
		m.once.seen[hash] = true
		m.once.count(r)
	}
}

// allTimes returns the time to agreement of each run that adopted the plan, in any order.
func (p *planCounts) allTimes() []terms.Duration {
	all := make([]terms.Duration, 0, p.outcomes[terms.Adopted])
	for took, runs := range p.times {
		for range runs {
			all = append(all, took)
		}
	}
	return all
}
