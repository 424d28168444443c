package stress

import (
	"math"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/policy"
)

// limits keep the search to a few minutes of processor time. They come from the size of the
// scenario and not from a clock, so that every computer finds the same.
type limits struct {
	capitals        int // how many get faults
	onRaft, without int // how many runs a target may take, on real Raft and without messages
	ofModel         int // the cost of a run without messages, in the unit of workOf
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
	return limits{int(tried), int(perTarget / onRaft), int(perTarget / without), int(without/timeOfWork) + 1}
}

// shape divides the runs of a target into starts, and ends for each start.
func (t *tester) shape(runs, moments int) (starts, ends int) {
	const (
		bisection = 12 // the runs that finding one exact length takes
		fewEnds   = 6  // about as many as a short fault has
	)
	starts = int(math.Sqrt(float64(runs) / 2))
	if t.longest != 0 {
		starts = max(starts, runs/fewEnds)
	}
	starts = min(moments, max(3, starts))
	if ends = runs / max(starts, 1); t.longest == 0 {
		ends -= bisection
	}
	return starts, max(4, ends)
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
	if t.Survives != 0 {
		chosen = append(chosen, namedByRules(t.file.Scenario)...)
	}
	if len(t.voters()) > 1 {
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
	return append(all, t.blocTargets()...), leftOut
}

// byUrgency returns the targets in the order in which they are searched, so that an interrupted search
// has the likely findings. The quorum has the most starts, so it begins first, unless a budget may end before the crashes.
func (t *tester) byUrgency(targets []*search) []*search {
	order := t.byImportance()
	return slices.SortedStableFunc(slices.Values(targets), func(a, b *search) int {
		if t.budget.isSet() && a.kind != b.kind {
			return slices.Index(kinds, a.kind) - slices.Index(kinds, b.kind)
		}
		return slices.Index(order, a.capital) - slices.Index(order, b.capital)
	})
}

// namedByRules returns the capitals that a rule, a duty or a list of some members names. One can occur twice.
func namedByRules(s *model.Scenario) (ids []string) {
	var addRule func(terms.Rule)
	addRule = func(rule terms.Rule) {
		ids = slices.Concat(ids, rule.Capitals, rule.Among)
		for _, part := range rule.Rules {
			addRule(part)
		}
	}
	parties := 0
	for _, c := range s.Charter.Capitals {
		if c.Role != terms.Observer {
			parties++
		}
	}
	addBody := func(body *terms.Body) {
		if body == nil {
			return
		}
		if addRule(body.Rule); len(body.Members) < parties {
			ids = append(ids, body.Members...)
		}
	}
	for _, p := range s.Charter.Procedures {
		for _, stage := range p.Stages {
			addBody(&terms.Body{Members: stage.Members, Rule: stage.Rule})
		}
	}
	for _, term := range s.Charter.Terms {
		ids = append(ids, term.ReservedTo...)
	}
	for _, p := range s.Plans {
		addBody(p.Draft.ExtendedBy)
		addBody(p.Draft.VerifiedBy)
		for _, step := range p.Draft.Steps {
			ids = append(ids, step.By)
			addBody(step.VerifiedBy)
		}
	}
	return ids
}

// byImportance lists the capitals: first those that veto, then those that object, propose or amend, then
// those that a rule names.
func (t *tester) byImportance() (ids []string) {
	weights := map[terms.Verb]int{terms.VerbVeto: 5, terms.VerbObject: 4, terms.VerbPropose: 4, terms.VerbAmend: 3}
	weight := map[string]int{}
	for _, id := range namedByRules(t.file.Scenario) {
		weight[id] = 2
	}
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

// voters returns the capitals whose nodes can lead while they are members.
func (t *tester) voters() (ids []string) {
	for _, c := range t.file.Scenario.Charter.Capitals {
		if c.VotesInRaft() {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

// fault returns the target's longest fault from a start: until after the run has ended, unless the search
// stops sooner. It returns false for the leader's link to itself, and for a partition that would then cost the quorum.
func (s *search) fault(start terms.Duration) (f faultfile.Fault, possible bool) {
	unit := s.brief(s.longest)
	rest := (reachOf(s.file.Scenario, s.base) - start) / unit * unit
	f = faultfile.Fault{Kind: model.FaultKind(s.kind), Capitals: []string{s.capital}, At: start, For: rest + unit}
	possible = true
	switch s.kind {
	case Cut:
		leader := s.leaderAt(s.base, start)
		f.Capitals, possible = []string{leader, s.capital}, leader != s.capital
	case Partition:
		f.Capitals, f.Sides = nil, [][]string{s.side, s.allBut(s.side)}
		possible = hasQuorum(s.allBut(s.side), s.votersAt(start))
	case Quorum: // if it never came back, the outcome would be unknown, which is no news
		f.Kind, f.Capitals, f.For, possible = model.FaultIsolate, s.voters(), rest, rest > 0
	}
	if s.longest != 0 {
		f.For = min(f.For, s.longest)
	}
	return f, possible
}

// starts returns the moments at which the target's fault can begin to matter. The likely ones are those
// at which the capital moves, or hears something new that it must answer. If the fault can hinder other
// capitals, all other moments can matter, too.
func (s *search) starts() (likely, others []terms.Duration) {
	all := s.withLastMinutes(s.moments(s.base, func(*sim.Item) bool { return true }), func(*model.Fault) bool { return true })
	if s.kind == Quorum {
		return s.possible(all), nil
	}
	hasPolicy := s.hasPolicy(anyPolicy)
	needsNews := hasPolicy || s.kind != Crash && !s.file.Scenario.AnswersWait // the script answers the text that its node has
	hearsAll := s.hasPolicy(func(p *model.Policy) bool { return p.Bargains })
	likely = s.moments(s.base, func(it *sim.Item) bool {
		hears := hearsAll || needsNews && slices.ContainsFunc(it.Events, isNews)
		missesEnd := hasPolicy && s.kind != Crash && s.closesWithoutTarget(it)
		return it.Capital != "" && s.hits(it.Capital) || hears || missesEnd
	})
	likely = s.withLastMinutes(append(likely, s.pledgeNews()...), isRepair)
	if s.canHinderOthers() || hasPolicy && s.meetsScriptedFault() {
		others = slices.DeleteFunc(all, func(at terms.Duration) bool { return slices.Contains(likely, at) })
	}
	return s.possible(likely), s.possible(others)
}

// pledgeNews returns the moments at which a policy of the target gets or loses a reason to pledge.
func (s *search) pledgeNews() (all []terms.Duration) {
	file := s.file.Scenario
	isAnswer := func(t policy.Task) bool { return t.Matter.Pledge == "" }
	for i := range file.Parties {
		party := &file.Parties[i]
		if !s.hits(party.Capital) || party.Policy == nil || len(party.Policy.Joins) == 0 {
			continue
		}
		state := terms.New(terms.Options{NoHashes: true, NoReasonTexts: true})
		var before []policy.Task
		for _, e := range s.base.Record {
			state.Apply(&e.Move)
			now := slices.DeleteFunc(policy.New(file, party, s.Seed).Tasks(state), isAnswer)
			if !slices.Equal(now, before) {
				all, before = append(all, s.sinceStart(e.Move.Time)), now
			}
		}
	}
	return all
}

// closesWithoutTarget reports whether an item ends a vote that the target has not answered. If it does
// not hear of that, its policy still answers, and a late consent can bind it.
func (s *search) closesWithoutTarget(it *sim.Item) bool {
	return slices.ContainsFunc(it.Events, func(e terms.Event) bool { return e.Tally != nil && slices.ContainsFunc(e.Tally.Absent, s.hits) })
}

// isNews reports whether an event asks a policy for an answer.
func isNews(e terms.Event) bool {
	return e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion
}

// withLastMinutes adds to some moments the minute before each chosen fault of the file. What has waited
// for a repair, or for another leader, is recorded at once, so only a fault that begins sooner can prolong the wait.
func (s *search) withLastMinutes(moments []terms.Duration, chosen func(*model.Fault) bool) []terms.Duration {
	all := slices.Clone(moments)
	for _, at := range s.moments(s.base, func(it *sim.Item) bool { return it.Kind == sim.ItemFault && chosen(it.Fault) }) {
		if sooner := at - s.brief(s.longest); sooner >= 0 {
			all = append(all, sooner)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// canHinderOthers reports whether the target's fault, together with those of the file, can hinder another
// capital: by costing the quorum, or a link that the other needs, or by changing whom a step hits.
func (s *search) canHinderOthers() bool {
	if s.file.Scenario.ChangesMembers() { // any member can hold up an admission or an expulsion
		return true
	}
	if s.file.Scenario.UsesSeconds && s.hitsALeader() { // the others can miss a deadline during the election
		return true
	}
	out := map[string]bool{}
	for _, p := range s.file.Scenario.Parties {
		if s.hits(p.Capital) {
			out[p.Capital] = true
		}
	}
	for _, step := range s.file.Scenario.Script {
		if !step.IsFault() || isRepair(step.Fault) || step.Fault.Kind == model.FaultSlow && s.replays.IgnoresDelays() {
			continue
		}
		takesOutNodes := step.Fault.Kind == model.FaultCrash || step.Fault.Kind == model.FaultIsolate
		if !takesOutNodes || step.Fault.NamesLeader(&s.file.Scenario.Charter) {
			return true
		}
		for _, id := range step.Fault.Capitals {
			out[id] = true
		}
	}
	voters := s.voters()
	return len(voters)-len(out) <= len(voters)/2
}

// hitsALeader reports whether a node of the target leads at some time of the run without an added fault.
func (s *search) hitsALeader() bool {
	return slices.ContainsFunc(s.base.Timeline, func(it sim.Item) bool { return it.Kind == sim.ItemElection && s.hits(it.Capital) })
}

func (s *search) possible(starts []terms.Duration) []terms.Duration {
	return slices.DeleteFunc(starts, func(start terms.Duration) bool {
		_, possible := s.fault(start)
		return !possible
	})
}

// meetsScriptedFault reports whether a fault of the file can hinder a capital of the target.
func (s *search) meetsScriptedFault() bool {
	hits := func(x model.Step) bool { return x.IsFault() && slices.ContainsFunc(x.Fault.Capitals, s.hits) }
	file := s.file.Scenario
	return file.HasFaults() && (s.canHinderOthers() || slices.ContainsFunc(file.Script, hits))
}

// hasPolicy reports whether a capital of the target has a policy that passes a test.
func (s *search) hasPolicy(test func(*model.Policy) bool) bool {
	return slices.ContainsFunc(s.file.Scenario.Parties, func(p model.Party) bool {
		return s.hits(p.Capital) && p.Policy != nil && test(p.Policy)
	})
}

func anyPolicy(*model.Policy) bool { return true }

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
