package report

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/internal/deadline"
	"github.com/parley-sim/parley/sim/observe/outages"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// runTeller adds to the rows of a record what only a run knows: its faults, and the fates of its moves.
type runTeller struct {
	*teller
	run   *Run
	taken int   // entries of the record
	hints hints // can be nil

	marksAutomatic bool // a row says if a policy or a program has made its move
	toldUnsettled  bool // a row has said that Raft has not finished its work
}

func newRunTeller(run *Run) *runTeller {
	account.AddFates(run.Report)
	return &runTeller{teller: newTeller(run.words()), run: run}
}

// hasIndexes is false if there was no log, or the reader is not told of it.
func (r *Run) hasIndexes() bool { return !r.NoMachines && r.Report.On != string(sim.Direct) }

// bargained returns the last version of each plan of which a policy has offered a text, by the plan's name in rows.
func (t *runTeller) bargained() map[string]int {
	last := map[string]int{}
	for _, v := range t.run.Report.Plans {
		if t.run.drafted(v.ID) {
			last[t.Handle(v.ID)] = v.Version
		}
	}
	return last
}

// all returns the rows of a finished run.
func (t *runTeller) all() (all []rows.Row) {
	for i := range t.run.Report.Timeline {
		all = append(all, t.item(&t.run.Report.Timeline[i])...)
	}
	return append(all, t.unended()...)
}

// item returns the rows of the next item of the timeline.
func (t *runTeller) item(it *sim.Item) (all []rows.Row) {
	t.fraction = it.Fraction
	switch {
	case it.Kind == sim.ItemEvents || it.Kind == sim.ItemMove && it.Move != nil:
		all = t.landed(it)
	case t.run.NoMachines:
	case it.Move != nil:
		all = []rows.Row{t.waitingRow(it)}
	default:
		all = []rows.Row{{Kind: rows.Nodes, At: t.at(it.At), What: ofNodes(t.teller.Timeline.Words, it), Look: lookOfNodes(it)}}
		if t.endsWithoutRepair(it) {
			all[0].What += " (until " + t.Plus(it.UntilFraction).Since(it.Until) + ")"
		}
		all[0].Hint = t.hints.take(it.Pos, "")
		if it.Kind == sim.ItemElection {
			all[0].Elected = elected(t.teller.Timeline.Words, it)
		}
		if it.Kind == sim.ItemUnsettled {
			if t.toldUnsettled {
				all[0].What = "Raft: " + it.Text
			}
			t.toldUnsettled = true
		}
	}
	if !t.run.hasIndexes() {
		for i := range all {
			all[i].First, all[i].Last = 0, 0
		}
	}
	return all
}

// endsWithoutRepair reports whether a fault runs out while another still covers it, so that no row shows its end.
func (t *runTeller) endsWithoutRepair(fault *sim.Item) bool {
	timeline := t.run.Report.Timeline
	isItsEnd := func(it sim.Item) bool { return it.Ends != nil && it.Pos == fault.Pos }
	if fault.Kind != sim.ItemFault || fault.Until == 0 || slices.ContainsFunc(timeline, isItsEnd) {
		return false
	}
	var ledger outages.Ledger
	for i := range timeline {
		account.Follow(&ledger, &t.run.Scenario.Charter, &timeline[i])
	}
	runsOut := func(o *outages.Outage) bool { return o.Fault == fault.Fault && o.Until() == fault.Until }
	return slices.ContainsFunc(ledger, runsOut)
}

// entryOf takes the record up to the entry of an item, and returns that. A move that has none gets a stand-in.
func (t *runTeller) entryOf(it *sim.Item) (e *terms.Entry, isRecorded bool) {
	m, rest := it.Move, t.run.Report.Record[t.taken:]
	isIt := func(e terms.Entry) bool {
		if m == nil {
			return len(e.Result.Events) > 0
		}
		return e.Index == m.Index && e.Move.Capital == m.Capital && e.Move.Number == m.Number
	}
	if i := slices.IndexFunc(rest, isIt); i >= 0 {
		for j := range rest[:i] {
			t.entry(&rest[j], &sim.Fate{})
		}
		t.taken += i + 1
		return &rest[i], true
	}
	e = &terms.Entry{Move: terms.Move{Verb: terms.VerbClock}, Result: terms.Result{Events: it.Events}}
	if m != nil {
		e.Move, e.Index = m.Move, m.Index
		e.Result = terms.Result{Refused: m.Code != "", Code: m.Code, Reason: m.Reason, Facts: m.Facts, Events: it.Events}
	}
	e.Move.Time = it.At
	return e, false
}

// landed returns the rows of a deadline, or of a move with its result.
func (t *runTeller) landed(it *sim.Item) (all []rows.Row) {
	e, isRecorded := t.entryOf(it)
	m := it.Move
	switch {
	case m == nil:
		return t.entry(e, &sim.Fate{})
	case !isRecorded && e.Result.Refused:
		all = []rows.Row{t.refusedRow(e, &m.Fate)}
	default:
		all = t.entry(e, &m.Fate)
	}
	if len(all) == 0 { // an edited trace can have anything
		return nil
	}
	row := &all[len(all)-1]
	row.Plain = row.What
	row.Hint = t.hints.take(m.Pos, m.Capital)
	if t.run.byPolicy(it) && !m.Fate.Stalled {
		row.Bargain = rows.Draft{Plan: t.Handle(m.Plan), Version: len(t.Texts[m.Plan])}
	}
	if i := slices.IndexFunc(t.waiting, func(x *sim.Played) bool { return isSameMove(x, m) }); i >= 0 {
		t.waiting, row.Many = slices.Delete(t.waiting, i, i+1), ""
		row.What += terse.Only(m.Fate.Due < it.At, " "+t.scheduled(m))
	}
	if it.CommittedAt != 0 && !t.run.NoMachines {
		row.What, row.Many = row.What+" (not committed until "+t.Plus(it.CommittedFraction).Since(it.CommittedAt)+")", ""
	}
	if len(m.Via) > 0 && !t.run.NoMachines {
		row.What, row.Many = row.What+t.Forwarded(m), ""
	}
	if m.Policy && t.marksAutomatic {
		origin := t.origin(m.Capital)
		row.What, row.Plain = row.What+origin, row.Plain+origin
	}
	return all
}

// origin marks a move that the script did not make.
func (t *runTeller) origin(capital string) string {
	if t.run.hasProgram(capital) {
		return " (by " + t.Its([]string{capital}) + " program)"
	}
	return " (automatic)"
}

// isSameMove compares the moves of two items. They share no memory if the report was stored or sent.
func isSameMove(a, b *sim.Played) bool {
	isAlike := a.Capital == b.Capital && a.Verb == b.Verb && a.Plan == b.Plan
	return isAlike && a.First == b.First && a.Pos == b.Pos
}

// waitingRow words a move that is due, and has no result for now.
func (t *runTeller) waitingRow(it *sim.Item) rows.Row {
	m := it.Move
	noun := t.Noun(&m.Move, t.Plan)
	row := rows.Row{At: t.at(it.At), Mark: "waits", Who: t.Name(m.Capital), Look: text.Unsure}
	row.Short, row.Fate = ShortVerb(&m.Move), fateWaits
	row.IsNoun = it.Kind == sim.ItemDropped || it.Held || isOnlyDue(m)
	switch {
	case it.Kind == sim.ItemDropped:
		row.Mark, row.Fate = "lost", "lost"
		row.What = noun + " is due, but its node is down; its policy will decide again after a restart"
		if it.Paused {
			row.What = noun + " is due, but its node is paused; its policy will decide again after the pause"
		}
		return row
	case m.Index > 0 && m.Number <= t.state.LastNumber(m.Capital): // it has its row already
		doubt := " got no response, and cannot tell yet whether the move was committed: "
		return rows.Row{Kind: rows.Nodes, At: row.At, What: "Raft: " + row.Who + doubt + it.Text}
	case it.Held:
		row.What, row.IsHeld = noun+" "+t.WhyHeld("is waiting", m.Fate.Awaited), true
	case wording.IsInDoubt(it, t.run.Report.Timeline):
		row.What = t.attempted(m) + ", but " + it.Text
		row.Effects = []rows.Effect{{Text: row.Who + " cannot tell yet whether it was committed", Look: text.Unsure}}
	case m.GivenUp || isOnlyDue(m):
		row.What = t.attempted(m) + ", but " + it.Text
	default:
		row.What, row.IsNoun = t.queued(m)+": "+it.Text, true
	}
	if m.GivenUp && m.Index == 0 {
		row.Mark, row.What = fateMarks[m.Fate.Is], row.What+", and the move is not retried"
		row.Fate = shortFates[m.Fate.Is]
		return row
	}
	t.waiting = append(t.waiting, m)
	return row
}

func isOnlyDue(m *sim.Played) bool { return m.Verb == terms.VerbSay || m.Unseen }

// attempted words a move that is on its way. The row with its result has the rest.
func (t *teller) attempted(m *sim.Played) string {
	if isOnlyDue(m) {
		return t.Noun(&m.Move, t.Plan) + " is due"
	}
	bare := terms.Move{Capital: m.Capital, Verb: m.Verb, Plan: m.Plan, Term: m.Term, Step: m.Step, Incident: m.Incident}
	if m.Subject() != "" {
		bare.Admit, bare.Against, bare.Seating = m.Admit, m.Against, m.Seating
	}
	return t.said(&bare, min(m.Version, len(t.Texts[m.Plan])), false, false).What
}

// queued words a move that its capital has made, and that its node will submit when it can.
func (t *teller) queued(m *sim.Played) string {
	version := min(m.Version, len(t.Texts[m.Plan]))
	return t.Noun(&m.Move, func(string) string { return t.draftIn(&m.Move, version, false) }) + " is queued"
}

// scheduled says when a late move was due.
func (t *teller) scheduled(m *sim.Played) string {
	return text.Unbroken("(scheduled for " + t.Plus(m.Fate.DueFraction).Since(m.Fate.Due) + ")")
}

var fateMarks = map[sim.FateKind]string{sim.FateLost: "lost", sim.FateNotMade: "never", sim.FateUnknown: "?"}

// unended returns a row for each move that still waits at the end of the run, with its fate.
func (t *runTeller) unended() (all []rows.Row) {
	ends := map[sim.FateKind]string{
		sim.FateLost:    " is lost: its node never committed it",
		sim.FateNotMade: " never happens: the run ended while it was waiting for an earlier event",
		sim.FateUnknown: ": result unknown, since its node sent it and got no answer",
	}
	for _, m := range t.waiting {
		row := rows.Row{At: rows.When{Time: "end"}, Mark: fateMarks[m.Fate.Is], Who: t.Name(m.Capital), Look: text.Unsure}
		row.IsNoun = true
		row.What = t.Noun(&m.Move, t.Plan) + " " + t.scheduled(m) + ends[m.Fate.Is]
		row.Details = t.tabled(&terms.Entry{Move: m.Move, Result: terms.Result{Refused: true}}, nil)
		row.Hint = t.hints.take(m.Pos, m.Capital)
		all = append(all, row)
	}
	return all
}

// stillWaiting continues the row of a deadline with the moves that were due for it, and have no result.
func (t *teller) stillWaiting(events []terms.Event) string {
	var moves, capitals []string
	for _, m := range t.waiting {
		if deadline.Missed(&m.Move, m.Fate.Due, events) != nil {
			moves = append(moves, t.WhoseAmid(m.Capital)+" "+wording.MoveNoun(&m.Move))
			capitals = append(capitals, wording.Without([]string{m.Capital}, capitals)...)
		}
	}
	hasTwins := len(slices.Compact(slices.Sorted(slices.Values(moves)))) < len(moves)
	if len(moves) > wording.MostNamed || hasTwins {
		return fmt.Sprintf("; %d moves from %s are still pending", len(moves), t.ListAmid(capitals))
	}
	if len(moves) == 1 {
		return "; " + moves[0] + " is still pending"
	}
	return terse.Only(moves != nil, "; "+text.Join(moves, "and")+" are still pending")
}
