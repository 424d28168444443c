package stress

import (
	"math"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/faultfile"
)

// limits keep the search to a few minutes of processor time. They come from the size of the
// scenario and not from a clock, so that every computer finds the same.
type limits struct {
	capitals        int // how many get faults
	onRaft, without int // how many runs a target may take, on real Raft and without messages
}

// limitsOf estimates the time of a run from its capitals and moves. The factors are fitted to the library.
func limitsOf(base *sim.Report) limits {
	const (
		forFindings, forSearch = 150 * time.Second, 60 * time.Second
		confirmations          = 12 // runs on real Raft for each capital
		targetsOfCapital       = 3
	)
	capitals, moves := time.Duration(len(base.Scenario.Parties)), time.Duration(len(base.Record)+10)
	without := 8*time.Microsecond*moves + 20*time.Nanosecond*capitals*capitals*capitals
	if base.Scenario.Bargains() {
		without *= 8
	}
	onRaft := without + 70*time.Microsecond*capitals*moves*(60+capitals)/60
	tried := min(capitals, max(2, forFindings/(confirmations*onRaft)))
	perTarget := forSearch / (targetsOfCapital*tried + 1)
	return limits{int(tried), int(perTarget / onRaft), int(perTarget / without)}
}

// shape divides the runs of a target into starts, and ends for each start.
func shape(runs, moments int) (starts, ends int) {
	const bisection = 12 // the runs that finding one exact length takes
	starts = min(moments, max(3, int(math.Sqrt(float64(runs)/2))))
	return starts, max(4, runs/max(starts, 1)-bisection)
}

// spread returns at most n of some times, evenly spaced, with the first and the last.
func (s *search) spread(all []terms.Duration, n int) []terms.Duration {
	if len(all) <= n {
		return all
	}
	s.thinned = true
	some := make([]terms.Duration, n)
	for i := range some {
		some[i] = all[i*(len(all)-1)/max(n-1, 1)]
	}
	return some
}

// targets returns a search for each thing that can fail, and the capitals that are left out.
func (t *tester) targets() (all []*search, leftOut []string) {
	leftOut = []string{}
	chosen := t.byImportance()[:t.limit.capitals]
	if len(t.voters()) > 1 { // it has the most starts, so it begins first
		all = append(all, &search{tester: t, kind: Quorum})
	}
	for _, p := range t.file.Scenario.Parties {
		if !slices.Contains(chosen, p.Capital) {
			leftOut = append(leftOut, p.Capital)
			continue
		}
		all = append(all, &search{tester: t, kind: Crash, capital: p.Capital})
		if len(t.file.Scenario.Parties) > 1 {
			all = append(all, &search{tester: t, kind: Isolate, capital: p.Capital}, &search{tester: t, kind: Cut, capital: p.Capital})
		}
	}
	return all, leftOut
}

// byImportance lists the capitals: first those that veto, then those that object, propose or amend.
func (t *tester) byImportance() (ids []string) {
	weights := map[terms.Verb]int{terms.VerbVeto: 4, terms.VerbObject: 3, terms.VerbPropose: 3, terms.VerbAmend: 2}
	weight := map[string]int{}
	for i := range t.base.Record {
		m := &t.base.Record[i].Move
		weight[m.Capital] = max(weight[m.Capital], weights[m.Verb], 1)
	}
	for _, p := range t.file.Scenario.Parties {
		ids = append(ids, p.Capital)
	}
	slices.SortStableFunc(ids, func(a, b string) int { return weight[b] - weight[a] })
	return ids
}

// voters returns the capitals whose machines can lead.
func (t *tester) voters() (ids []string) {
	for _, c := range t.file.Scenario.Charter.Capitals {
		if c.VotesInRaft() {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

// fault returns the target's fault from a start until after the run has ended. It returns false for
// the leader's line to itself.
func (s *search) fault(start terms.Duration) (faultfile.Fault, bool) {
	rest := (s.file.Scenario.Horizon - start) / terms.Minute * terms.Minute
	f := faultfile.Fault{Kind: scenarios.FaultKind(s.kind), Capitals: []string{s.capital}, At: start, For: rest + terms.Minute}
	switch s.kind {
	case Cut:
		leader := s.leaderAt(s.base, start)
		f.Capitals = []string{leader, s.capital}
		return f, leader != s.capital
	case Quorum: // if it never came back, the outcome would be unknown, which is no news
		f.Kind, f.Capitals, f.For = scenarios.FaultIsolate, s.voters(), rest
		return f, rest > 0
	}
	return f, true
}

// starts returns the moments at which the target's fault can begin to matter. The likely ones are those
// at which the capital moves or, if it has a policy, hears something new. If the fault can cost the quorum,
// or meet one of the file, all others can matter, too.
func (s *search) starts() (likely, others []terms.Duration) {
	all := s.moments(s.base, func(*sim.Item) bool { return true })
	if s.kind == Quorum {
		return s.possible(all), nil
	}
	policy := s.policy()
	isNews := func(e terms.Event) bool { return e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion }
	likely = s.moments(s.base, func(it *sim.Item) bool {
		hears := policy != nil && (policy.Bargains || len(policy.Joins) > 0 || slices.ContainsFunc(it.Events, isNews))
		return it.Capital == s.capital || hears
	})
	if len(s.voters()) < 3 || hasFaults(s.file.Scenario) {
		others = slices.DeleteFunc(all, func(at terms.Duration) bool { return slices.Contains(likely, at) })
	}
	return s.possible(likely), s.possible(others)
}

func (s *search) possible(starts []terms.Duration) []terms.Duration {
	return slices.DeleteFunc(starts, func(start terms.Duration) bool {
		_, possible := s.fault(start)
		return !possible
	})
}

// policy returns the policy of the target's capital, which can be nil.
func (s *search) policy() *scenarios.Policy {
	parties := s.file.Scenario.Parties
	return parties[slices.IndexFunc(parties, func(p scenarios.Party) bool { return p.Capital == s.capital })].Policy
}

// moments returns the start, and when the chosen items of a run and their events happen.
func (t *tester) moments(r *sim.Report, chosen func(*sim.Item) bool) []terms.Duration {
	all := []terms.Duration{0}
	for i := range r.Timeline {
		if it := &r.Timeline[i]; chosen(it) {
			all = append(all, t.sinceStart(it.At))
			for _, e := range it.Events {
				all = append(all, t.sinceStart(e.Time))
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
