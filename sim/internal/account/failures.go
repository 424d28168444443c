package account

import (
	"slices"
	"sync"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// Failure is a fault of the script as it was played, until it was repaired. A crash or an isolation
// of several capitals is one failure for each.
type Failure struct {
	Fault       *scenarios.Fault
	Pos         scenarios.Position // of its step; zero in a trace of 0.7.0 or earlier
	From, Until terms.Instant      // Until is 0 if it lasts, and From for a change of leader

	links map[scenarios.Link]terms.Instant // until when each is affected; 0 if that lasts
}

// Failures returns the failures of a run, in the order of their beginnings. The version for a party has none.
func (r *Run) Failures() []*Failure { return r.failures() }

// Unnamed returns the same run for a reader who is told nothing about nodes. It knows no [Failure].
func (r *Run) Unnamed() *Run {
	unnamed := *r
	unnamed.deciding = new(sync.Map)
	unnamed.failures = func() []*Failure { return nil }
	return &unnamed
}

// Failures returns those of the run that the book knows.
func (b *Book) Failures() []*Failure {
	if r := b.machines.run; r != nil && r.report != nil {
		return r.Failures()
	}
	return nil
}

// Begun returns the failures that have begun so far.
func (b *Book) Begun() []*Failure {
	return slices.DeleteFunc(slices.Clone(b.Failures()), func(f *Failure) bool { return f.From > b.now })
}

// Struck returns the failures of nodes and links that have begun so far.
func (b *Book) Struck() []*Failure { return slices.DeleteFunc(b.Begun(), (*Failure).IsElection) }

// IsElection reports whether a failure only changes the leader.
func (f *Failure) IsElection() bool { return isElection(f.Fault) }

func isElection(f *scenarios.Fault) bool {
	return f.Kind == scenarios.FaultChair || f.Kind == scenarios.FaultTimeout
}

func (f *Failure) lastsAt(at terms.Instant) bool { return span{f.From, f.Until}.lastsAt(at) }

func (f *Failure) stopsNode(capital string) bool {
	isCrash := f.Fault.Kind == scenarios.FaultCrash || f.Fault.Kind == scenarios.FaultWipe
	return isCrash && f.Fault.Capitals[0] == capital
}

// onlyImpairs reports whether messages can still pass the links of a failure.
func (f *Failure) onlyImpairs() bool {
	return f.Fault.Kind == scenarios.FaultSlow || f.Fault.Kind == scenarios.FaultDrop
}

// touches reports whether a failure acts on a link of a capital.
func (f *Failure) touches(capital string) bool {
	for l := range f.links {
		if l.From == capital || l.To == capital {
			return true
		}
	}
	return false
}

// affects reports whether a failure acts on a link, in either direction, at an instant.
func (f *Failure) affects(a, b string, at terms.Instant) bool {
	return slices.ContainsFunc([]scenarios.Link{{From: a, To: b}, {From: b, To: a}}, func(l scenarios.Link) bool {
		until, has := f.links[l]
		return has && span{f.From, until}.lastsAt(at)
	})
}

// readFailures finds the beginning and the end of each failure in the timeline.
func (r *Run) readFailures() (all []*Failure) {
	if r.report.On == "" {
		return nil
	}
	var capitals []string
	for _, c := range r.scenario.Charter.Capitals {
		capitals = append(capitals, c.ID)
	}
	for i := range r.report.Timeline {
		it := &r.report.Timeline[i]
		if it.Kind != sim.ItemFault || it.Fault == nil {
			continue
		}
		switch it.Fault.Kind {
		case scenarios.FaultRestart, scenarios.FaultHeal, scenarios.FaultRelease:
			repair(all, it, it.Fault.AffectedLinks(capitals))
		default:
			all = append(all, r.begin(it, capitals)...)
		}
	}
	return all
}

// begin returns the failures that begin with an item of the timeline.
func (r *Run) begin(it *sim.Item, capitals []string) (all []*Failure) {
	if it.Failed != "" {
		return nil
	}
	parts := []*scenarios.Fault{it.Fault}
	if len(it.Fault.Capitals) > 1 {
		parts = nil
		for _, id := range it.Fault.Capitals {
			parts = append(parts, &scenarios.Fault{Kind: it.Fault.Kind, Capitals: []string{id}})
		}
	}
	until := r.plannedEnd(it)
	for _, part := range parts {
		f := &Failure{Fault: part, Pos: it.Pos, From: it.At, Until: until, links: map[scenarios.Link]terms.Instant{}}
		for _, l := range part.AffectedLinks(capitals) {
			f.links[l] = until
		}
		all = append(all, f)
	}
	return all
}

// plannedEnd returns when a fault ends by itself within the run, or 0. The timeline lacks that end if
// another fault keeps the same links or nodes down.
func (r *Run) plannedEnd(it *sim.Item) terms.Instant {
	if isElection(it.Fault) {
		return it.At
	}
	i := slices.IndexFunc(r.scenario.Script, func(s scenarios.Step) bool { return s.Fault != nil && s.Text == it.Text })
	if i < 0 || r.scenario.Script[i].For == nil {
		return 0
	}
	isAmbiguous := slices.ContainsFunc(r.scenario.Script[i+1:], func(s scenarios.Step) bool { return s.Text == it.Text })
	end := r.scenario.Charter.Zone.Add(it.At, *r.scenario.Script[i].For)
	if isAmbiguous || end > r.report.EndedAt {
		return 0
	}
	return end
}

// repair ends what a restart, a heal or a release of some links ends.
func repair(all []*Failure, it *sim.Item, links []scenarios.Link) {
	for _, f := range all {
		switch kind := it.Fault.Kind; {
		case !f.lastsAt(it.At):
		case kind == scenarios.FaultRestart:
			if slices.ContainsFunc(it.Fault.Capitals, f.stopsNode) {
				f.Until = it.At
			}
		case len(f.links) > 0 && (kind == scenarios.FaultHeal || f.Fault.Kind == scenarios.FaultHold):
			f.heal(links, it.At)
		}
	}
}

func (f *Failure) heal(links []scenarios.Link, at terms.Instant) {
	for _, l := range links {
		if until, has := f.links[l]; has && (span{f.From, until}).lastsAt(at) {
			f.links[l] = at
		}
	}
	for _, until := range f.links {
		if (span{f.From, until}).lastsAt(at) {
			return
		}
	}
	f.Until = at
}

// blame is a capital between two faults or repairs of a run.
type blame struct {
	capital string
	period  int
}

// failuresBehind returns the failures that kept a capital from a quorum at an instant. A page asks after
// every move, so the answer is kept.
func (m *machines) failuresBehind(capital string, at terms.Instant) []*Failure {
	if m.run == nil || m.run.report == nil {
		return nil
	}
	key := blame{capital: capital}
	key.period, _ = slices.BinarySearch(m.run.faultTimes, at+1)
	found, has := m.blamed[key]
	if !has || slices.ContainsFunc(found, func(f *Failure) bool { return !f.lastsAt(at) }) {
		found = m.run.fewestThatStop(capital, at)
		m.blamed[key] = found
	}
	return found
}

// fewestThatStop returns failures that together stop a capital at an instant, and of which none is
// needless. Slow and lossy links count only if the other failures do not explain it.
func (r *Run) fewestThatStop(capital string, at terms.Instant) []*Failure {
	standing := slices.DeleteFunc(slices.Clone(r.Failures()), func(f *Failure) bool { return !f.lastsAt(at) })
	if i := slices.IndexFunc(standing, func(f *Failure) bool { return f.stopsNode(capital) }); i >= 0 {
		return standing[i : i+1]
	}
	needed := slices.DeleteFunc(slices.Clone(standing), (*Failure).onlyImpairs)
	if r.hasQuorum(capital, needed, at) {
		needed = standing
	}
	if len(needed) > 1 && r.hasQuorum(capital, needed, at) { // it has a path, so only its own links are known to matter
		return slices.DeleteFunc(needed, func(f *Failure) bool { return !f.touches(capital) })
	}
	for i := len(needed) - 1; i >= 0; i-- {
		if fewer := slices.Delete(slices.Clone(needed), i, i+1); !r.hasQuorum(capital, fewer, at) {
			needed = fewer
		}
	}
	return needed
}

// hasQuorum reports whether some failures leave a capital paths to a majority of the voters.
func (r *Run) hasQuorum(capital string, failures []*Failure, at terms.Instant) bool {
	charter, reached, votes := &r.scenario.Charter, map[string]bool{capital: true}, 0
	if c := charter.Capital(capital); c != nil && c.VotesInRaft() {
		votes++
	}
	for queue := []string{capital}; len(queue) > 0 && votes <= r.report.Raft.Voters/2; queue = queue[1:] {
		for i := range charter.Capitals {
			c := &charter.Capitals[i]
			isInTheWay := func(f *Failure) bool { return f.stopsNode(c.ID) || f.affects(queue[0], c.ID, at) }
			if reached[c.ID] || slices.ContainsFunc(failures, isInTheWay) {
				continue
			}
			reached[c.ID], queue = true, append(queue, c.ID)
			if c.VotesInRaft() {
				votes++
			}
		}
	}
	return votes > r.report.Raft.Voters/2
}
