package stress

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/replay"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// cause is why a finding's fault makes its worst change. It is where the runs with and without that fault differ.
type cause struct {
	held     []account.Hindrance // what is hindered only with the added fault
	saved    []account.Hindrance // what the script's faults hinder only without it
	scripted []*account.Failure  // the script's faults that help to hinder
	hit      *hit                // nil unless that is part of the cause

	runEnds, noQuorum bool // the plan is undecided only because the run ends; it has no quorum then
}

// hit is a fault of the script that names the leader, and the capital that it hits.
type hit struct {
	step    *scenarios.Step
	capital string
}

// addReasons gives each finding its cause.
func (r *Result) addReasons(work *share) {
	defer work.finish()
	r.accounts = account.WithoutReplays(r.base)
	for i, f := range r.Findings {
		f.cause = r.causeOf(f)
		f.Reason = text.OneLine(r.reason(f.cause, ""))
		work.first(len(r.Findings) - i).finish()
	}
}

func accountOf(all []*account.Plan, id string) *account.Plan {
	return all[slices.IndexFunc(all, func(p *account.Plan) bool { return p.View.ID == id })]
}

func (r *Result) causeOf(f *Finding) (c cause) {
	plan := f.origin().ID
	now, was := accountOf(account.WithoutReplays(f.run.Report), plan), accountOf(r.accounts, plan)
	waits := slices.DeleteFunc(slices.Clone(f.run.Waits), func(w sim.Wait) bool {
		return slices.ContainsFunc(r.base.Waits, func(usual sim.Wait) bool { return sameWait(w, usual) })
	})
	if f.OnlyHorizon && f.worst().isCutShort() {
		return cause{held: firstDelay(f, waits), runEnds: true, noQuorum: f.run.NoQuorum}
	}
	deciding := now.Deciding
	if replay.HasFaults(r.scenario) { // what matters is the difference from the file's own run
		deciding = account.KeptFrom(f.run.Report, r.base, plan)
	}
	c.held = slices.DeleteFunc(slices.Clone(deciding), func(h account.Hindrance) bool {
		isInTime := h.IsOnlyDelay() || h.OldVersion != 0 && !h.IsStale() // for its deadline
		waitsAsUsual := isInTime && waitOf(f.run.Waits, &h.Move) != nil && waitOf(waits, &h.Move) == nil
		onlyFollows := isOfMove(h) && len(h.By) == 0 && !f.hits(h.Move.Capital)        // it waits for what it answers
		decidesNoVote := h.Move.Incident != "" && f.worst().Vote != f.worst().Was.Vote // it is about a reported violation
		return waitsAsUsual || onlyFollows || decidesNoVote
	})
	c.held = preferring(c.held, func(h account.Hindrance) bool { return isOfMove(h) || h.IsStale() })
	if f.Kind != Quorum { // other capitals only wait for this one, unless its fault has cost them the quorum
		c.held = preferring(c.held, func(h account.Hindrance) bool {
			return f.hits(h.Move.Capital) || slices.ContainsFunc(h.By, f.isAdded)
		})
	}
	// No shorter fault has the effect, so it begins with the move that matters.
	// That is not known of the quorum, which holds up all capitals, if only some of its starts were tried.
	// A bloc is found only where one member's move is not enough.
	isStartExact := f.Kind != Quorum || !slices.Contains(r.NotTried.SomeMoments, Quorum)
	if isStartExact && f.Kind != Partition {
		c.held = preferring(c.held, func(h account.Hindrance) bool {
			_, length := r.delayOf(f, h)
			return length != 0 || h.Is == account.Dropped && h.Move.Time == f.From
		})
	}
	if was.Cause == account.Fault {
		c.saved = slices.DeleteFunc(account.KeptFrom(r.base, f.run.Report, plan), func(h account.Hindrance) bool {
			return h.IsOnlyDelay() || hasHindrance(now.Hindrances, h)
		})
	}
	for _, h := range c.held {
		for _, by := range h.By {
			if !f.isAdded(by) && !by.IsElection() && !slices.Contains(c.scripted, by) && !h.IsOnlyDelay() {
				c.scripted = append(c.scripted, by)
			}
		}
	}
	c.hit = r.hitOf(f, c.scripted)
	needsWinner := f.isElection() || f.needsOnlyElection || len(f.Elected) > 0
	if needsWinner && slices.ContainsFunc(r.scenario.Script, waitsForLeader) { // that step can be why, and no delay
		c.held = slices.DeleteFunc(c.held, func(h account.Hindrance) bool { return h.IsOnlyDelay() })
		return c
	}
	isOneOfMany := f.Kind == Quorum && len(waits) > 1 // the first of those moves need not be the one that matters
	isExplained := len(c.held)+len(c.saved) > 0 || c.hit != nil || f.isElection()
	if !isExplained && !isOneOfMany {
		c.held = firstDelay(f, waits)
	}
	return c
}

// origin returns the change whose moves explain the worst one. A fallback plan comes and goes with another plan's fate.
func (f *Finding) origin() Change {
	isProposed := func(c Change) bool { return c.Vote != NeverProposed && c.Was.Vote != NeverProposed }
	if isProposed(f.worst()) {
		return f.worst()
	}
	if i := slices.IndexFunc(f.Changes, isProposed); i >= 0 {
		return f.Changes[i]
	}
	return f.worst()
}

// preferring returns the hindrances that pass a test, or all if none does.
func preferring(all []account.Hindrance, test func(account.Hindrance) bool) []account.Hindrance {
	if !slices.ContainsFunc(all, test) {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(h account.Hindrance) bool { return !test(h) })
}

// isOfMove reports whether a move was made or due. Otherwise a fault has only kept a capital from making one.
func isOfMove(h account.Hindrance) bool {
	return h.Is == account.Lost || h.Is == account.Delayed || h.Is == account.Dropped
}

func isStale(h account.Hindrance) bool { return h.IsStale() }

func hasHindrance(all []account.Hindrance, h account.Hindrance) bool {
	return slices.ContainsFunc(all, func(x account.Hindrance) bool {
		return x.Is == h.Is && x.Move.Capital == h.Move.Capital && x.Move.Verb == h.Move.Verb && x.Move.Step == h.Move.Step
	})
}

// waitOf returns the first of some waits that can be that of a move, or nil.
func waitOf(waits []sim.Wait, m *terms.Move) *sim.Wait {
	i := slices.IndexFunc(waits, func(w sim.Wait) bool {
		return w.Capital == m.Capital && w.Verb == m.Verb && w.Plan == m.Plan && w.Step == m.Step
	})
	if i < 0 {
		return nil
	}
	return &waits[i]
}

// delayOf returns when a hindered move was made, and by how much the fault of a finding delays it. The
// delay is 0 unless the fault begins just before the move would be recorded.
func (r *Result) delayOf(f *Finding, h account.Hindrance) (made terms.Instant, delay terms.Duration) {
	prolonged := slices.DeleteFunc(slices.Clone(r.base.Waits), func(w sim.Wait) bool { return w.Until != f.From.Add(terms.Minute) })
	if w := waitOf(prolonged, &h.Move); w != nil {
		return w.Since, f.For - terms.Minute
	}
	first := slices.DeleteFunc(slices.Clone(f.run.Waits), func(w sim.Wait) bool { return w.Since != f.From })
	if waitOf(first, &h.Move) != nil {
		return f.From, f.For
	}
	return 0, 0
}

// isAdded reports whether a failure is the fault of the finding.
func (f *Finding) isAdded(x *account.Failure) bool {
	return x.From == f.From && x.Fault.Kind == f.faults[0].Kind && (len(x.Fault.Capitals) == 0 || slices.Contains(f.faults[0].Capitals, x.Fault.Capitals[0]))
}

// firstDelay returns the first move that the fault of a finding delays, if there is one. Of the fault of
// one capital, that is a move of this capital: those of others may only wait for what they answer.
func firstDelay(f *Finding, waits []sim.Wait) []account.Hindrance {
	for _, it := range f.run.Timeline {
		isDelay := it.Kind == sim.ItemDropped || it.Kind == sim.ItemWaiting && waitOf(waits, &it.Move.Move) != nil
		isDuring := it.At >= f.From && it.At <= f.From.Add(f.For)
		if isDelay && isDuring && (f.Kind == Quorum || f.hits(it.Move.Capital)) {
			return []account.Hindrance{{Is: account.Delayed, Move: it.Move.Move}}
		}
	}
	return nil
}

// hitOf returns the step that hits another leader in the run of a finding, if the finding needs that.
func (r *Result) hitOf(f *Finding, scripted []*account.Failure) *hit {
	script := f.run.file.Scenario.Script
	for i := range script {
		step := &script[i]
		if step.Fault == nil || !step.Fault.NamesLeader(&r.scenario.Charter) {
			continue
		}
		now, at := leaderBefore(f.run.Report, step)
		if was, _ := leaderBefore(r.base, step); now == was || now == "" {
			continue
		}
		hinders := slices.ContainsFunc(scripted, func(x *account.Failure) bool { return x.From == at && x.Fault.Kind == step.Fault.Kind })
		if hinders || f.isElection() || f.needsOnlyElection {
			return &hit{step, now}
		}
	}
	return nil
}

// leaderBefore returns who leads when a fault of the script is played, and when that is. It returns "" if it is not played.
func leaderBefore(r *sim.Report, step *scenarios.Step) (leader string, at terms.Instant) {
	for _, it := range r.Timeline {
		switch {
		case it.Kind == sim.ItemElection:
			leader = it.Capital
		case it.Kind == sim.ItemFault && it.Text == step.Text:
			return leader, it.At
		}
	}
	return "", 0
}

// reason words a cause as a clause. It calls the capital self "it".
func (r *Result) reason(c cause, self string) string {
	w := r.words()
	var reason string
	then := func(link, clause string) {
		if clause != "" {
			reason += only(reason != "", link) + clause
		}
	}
	if c.hit != nil {
		step := "the script's " + string(c.hit.step.Fault.Kind) + " of the leader"
		if slices.Equal(c.hit.step.Fault.Capitals, []string{scenarios.Leader}) {
			step = "the script's " + "“" + string(c.hit.step.Fault.Kind) + ": leader”"
		}
		reason, self = step+" then hits "+w.Amid([]string{c.hit.capital}), c.hit.capital
	}
	if c.noQuorum {
		return "the run ends without a quorum"
	}
	then(", so ", r.hindered(c.held, self, true))
	then(", and ", only(c.runEnds, "the run ends too soon"))
	if c.hit == nil && len(c.scripted) > 0 {
		then(", ", "given "+w.Failures(c.scripted)+" in the script")
	}
	then(", so ", r.hindered(c.saved, self, false))
	if reason == "" {
		return "the talks take another course"
	}
	return reason
}

// hindered writes that the moves of some hindrances are late, or in time.
func (r *Result) hindered(all []account.Hindrance, self string, areLate bool) string {
	const mostNamed = 2
	w := r.words()
	if all = preferring(all, isOfMove); len(all) > 0 && !isOfMove(all[0]) {
		return r.silenced(all, self, areLate)
	}
	var moves []string
	for _, h := range all {
		whose, noun := w.WhoseAmid(h.Move.Capital), report.MoveNoun(&h.Move)
		if h.Move.Capital == self {
			whose = "its"
		}
		if h.Move.Verb == "" {
			noun = "answer"
		}
		if move := whose + " " + noun; !slices.Contains(moves, move) {
			moves = append(moves, move)
		}
	}
	when := "in time"
	if areLate {
		when = "late"
	}
	switch n := len(moves); {
	case n == 0:
		return ""
	case n == 1:
		return moves[0] + " is " + when
	case n <= mostNamed:
		return text.Join(moves, "and") + " are " + when
	}
	return text.Count(len(moves), "move") + " are " + when
}

// silenced writes what a fault keeps capitals from doing or, if they are not hindered, that it no longer does.
func (r *Result) silenced(all []account.Hindrance, self string, areHindered bool) string {
	var capitals []string
	what := " hear of the vote in time"
	for _, h := range all {
		if !slices.Contains(capitals, h.Move.Capital) {
			capitals = append(capitals, h.Move.Capital)
		}
		if h.Is != account.Unheard && h.Is != account.HeardLate {
			what = " answer in time"
		}
	}
	if !slices.ContainsFunc(all, func(h account.Hindrance) bool { return !h.IsStale() }) {
		what = " get the new text in time"
	}
	who := r.words().List(capitals)
	if slices.Equal(capitals, []string{self}) {
		who = "it"
	}
	return who + " can" + only(areHindered, "not") + what
}
