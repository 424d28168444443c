package sim

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/internal/core/hold"
)

// finish adds to the report how the run ended, and the results of the expectations. It does not add
// the checks, the hashes and the number of messages: see runner.run and playDirect.
func (r *runner) finish() {
	rep := r.report
	rep.EndedAt = r.now
	r.recorder.collect()
	r.closeFates()
	r.hearing.finish()
	// After a step with "settle: false", a move can be recorded late, when later events are already
	// in the timeline. So the items are sorted by time. For a recorded move, this is the time at
	// which its capital sent it.
	slices.SortStableFunc(rep.Timeline, func(a, b Item) int { return cmp.Compare(a.At, b.At) })
	r.judgeQuorum()
	rep.RaftTime = r.raftTime()
	for _, p := range r.gate.held { // they count like other moves that were never recorded
		c := r.byID[p.played.Capital]
		c.queue = append(c.queue, p)
	}
	for _, c := range r.capitals {
		c.queue = append(c.queue, c.givenUp...)
	}
	r.countMoves()
	rep.Plans = r.plans()
	rep.Pledges = r.state.Pledges()
	for _, c := range r.capitals {
		if c.program != nil {
			rep.Programs = append(rep.Programs, *c.program.report)
		}
	}
	for i := range r.scenario.Expect {
		e, f := &r.scenario.Expect[i], &rep.Findings[i]
		if f.Text == "" { // the expectation has no time, or the run ended before this time
			*f = r.examineAtEnd(e)
		}
		f.Settled = rep.NoQuorum && (f.Settled || needsNoQuorum(e, f))
	}
}

// examineAtEnd is like examine. But if a program has ended the run early, it judges only what could
// not have changed any more.
func (r *runner) examineAtEnd(e *scenarios.Expectation) Finding {
	f := r.evaluator.examine(e)
	if r.players.halted && !isFinal(e, &f) {
		return Finding{Text: e.Text, Found: "nothing, because the run ended early", Pos: e.Pos, Unjudged: true}
	}
	return f
}

// isFinal reports whether no further move could have changed a finding: it is about a vote that was
// decided, or about an agreement that was over.
func isFinal(e *scenarios.Expectation, f *Finding) bool {
	if f.Facts != nil && len(f.Facts.Parts) > 0 {
		canChange := func(p FoundPart) bool { return !isFinal(&e.Parts()[p.Index], &Finding{Facts: &p.FindingFacts}) }
		return !slices.ContainsFunc(f.Facts.Parts, canChange)
	}
	if f.Facts == nil || f.Facts.Plan == nil || f.Facts.Plan.Version == 0 || f.Facts.Plan.Outcome == terms.Open {
		return false
	}
	a := f.Facts.Plan.Agreement
	isOfVote := e.Agreement == "" && (e.Condition == nil || e.Condition.Test != nil)
	return isOfVote || a == nil || a.Status == terms.Expired || a.Status == terms.Collapsed
}

// countMoves adds to the report how many moves were recorded, were refused, or had no result at the
// end. It also adds the list of moves that had to wait.
func (r *runner) countMoves() {
	rep := r.report
	for i := range rep.Timeline {
		if item := &rep.Timeline[i]; item.Kind == ItemMove {
			if item.Move.Code != "" {
				rep.Moves.Refused++
			} else {
				rep.Moves.Recorded++
			}
		}
	}
	for _, c := range r.capitals {
		for _, p := range c.queue {
			switch {
			case !p.inTimeline:
				rep.Moves.Unknown++
				if p.wait == nil { // an earlier move waits, or its only try is still under way
					c.waits = append(c.waits, waitOf(p.played, r.machines.whyNotRecorded(c)))
				}
			case p.wait != nil: // the record has the move, but its capital never received the answer
				p.wait.end(p)
			}
		}
		for _, w := range c.waits {
			if !w.Ended {
				w.Until = r.now
			}
			rep.Waits = append(rep.Waits, *w)
		}
	}
	rep.Raft.Commits = r.machines.journal.lastMove()
	slices.SortStableFunc(rep.Waits, func(a, b Wait) int { return int(a.Since - b.Since) })
}

// plans returns the proposed plans, and then the other plans of the scenario. If moves on an open
// plan could not be recorded, plans adds this to the reasons why the plan is not adopted yet.
func (r *runner) plans() []terms.PlanView {
	views := r.state.Plans()
	for i := range r.scenario.Plans {
		id := r.scenario.Plans[i].ID
		if !slices.ContainsFunc(views, func(v terms.PlanView) bool { return v.ID == id }) {
			views = append(views, r.unproposed(i))
		}
	}
	for i := range views {
		if why, ok := r.unrecorded(views[i].ID); ok && views[i].Outcome == terms.Open {
			views[i].Because = append(views[i].Because, why)
		}
	}
	return views
}

// unproposed describes plan i of the scenario. Call it only if r.state does not have this plan.
func (r *runner) unproposed(i int) terms.PlanView {
	p := &r.scenario.Plans[i]
	none := []string{}
	v := terms.PlanView{ID: p.ID, Title: p.Draft.Title, Outcome: terms.Open, Verdict: terms.Pending.String(),
		Tally: terms.Tally{Consent: none, Object: none, Abstain: none, Absent: none}, Because: []terms.Reason{},
		Terms: p.Draft.Terms, Procedure: p.Draft.Procedure}
	if _, waits := r.unrecorded(p.ID); !waits {
		v.Because = append(v.Because, terms.Reason{Kind: terms.ReasonMissing, Capitals: none, Terms: none, Text: "The " +
			"plan was not proposed."})
	}
	return v
}

// unrecorded returns true if moves on a plan could not be recorded. The returned reason says this,
// and names the capitals that made the moves.
func (r *runner) unrecorded(plan string) (terms.Reason, bool) {
	var ids, names []string
	for _, c := range r.capitals {
		for _, p := range c.queue {
			if p.played.Plan == plan && !p.inTimeline && !p.played.Unreleased {
				ids = append(ids, c.id)
				names = append(names, r.scenario.Charter.Name(c.id))
				break
			}
		}
	}
	if len(ids) == 0 {
		return terms.Reason{}, false
	}
	return terms.Reason{Kind: terms.ReasonNoQuorum, Capitals: ids, Terms: []string{},
		Text: fmt.Sprintf("Moves from %s could not be recorded for technical reasons.",
			strings.Join(names, ", "))}, true
}

// runChecks reads the logs of all machines, and checks the run.
func (r *runner) runChecks() error {
	r.machines.world.Stop()
	for _, c := range r.capitals {
		stores, err := r.machines.world.Disk(c.id)
		if err != nil {
			return fmt.Errorf("cannot open %s's disk to read its log: %w", c.id, err)
		}
		r.machines.journal.checker.Stored(c.id, r.machines.shared.readLog(stores))
		if err := stores.Close(); err != nil {
			return fmt.Errorf("cannot close %s's disk: %w", c.id, err)
		}
	}
	for _, it := range r.report.Timeline {
		if it.Kind == ItemMove {
			r.machines.journal.checker.Told(&it.Move.Move, it.Move.Code != "")
		}
	}
	r.report.Checks = r.machines.journal.checker.Finish(check.End{
		Record: r.report.Record, Plans: r.state.Plans(), NoQuorum: r.report.NoQuorum, How: r.machines.world.AddStats(r.report),
	})
	return nil
}

// hashRecord returns SHA-256 of the political record: the moves of the capitals, their times and
// their results. It leaves out technical data, such as log indexes, Raft terms, keys and
// signatures.
func hashRecord(record []terms.Entry) [32]byte {
	h := sha256.New()
	var b []byte
	for i := range record {
		e := &record[i]
		if e.Move.Verb.HasNoCapital() {
			continue
		}
		digest := e.Move.Digest()
		b = append(b[:0], digest[:]...)
		b = binary.AppendVarint(b, int64(e.Move.Time))
		b = append(b, e.Result.Code...)
		b = append(b, 0)
		_, _ = h.Write(b) // never fails
	}
	return [32]byte(h.Sum(nil))
}

// closeFates gives the last fates at the end of a run.
func (r *runner) closeFates() {
	r.gate.abandonHeld()
	for _, c := range r.capitals {
		for _, p := range slices.Concat(c.queue, c.givenUp) {
			if !p.inTimeline {
				r.abandon(p)
			}
		}
	}
	for i := range r.report.Timeline {
		m := r.report.Timeline[i].Move
		isLateNo := m != nil && m.Fate.AfterVote && m.Verb != terms.VerbConsent
		if isLateNo && !r.canBeExtended(m.Plan) { // it could only count against an extension
			m.Fate.Is = FateVoid
		}
	}
}

// abandon gives its fate to a move that its node still has.
func (r *runner) abandon(p *pending) {
	f := &p.played.Fate
	f.Is, f.Stalled, f.LastTry = FateLost, true, p.triedAt
	if p.result != nil || r.moves.canBeCommitted(p) {
		f.Is = FateUnknown
	}
	if f.Awaited != nil && r.progressOf(p.played.Plan).Phase == hold.Over {
		r.gate.findCause(p)
	}
	r.moves.showWaiting(p, r.machines.whyNotRecorded(r.byID[p.played.Capital]), f.Is == FateUnknown)
}
