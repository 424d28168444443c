package report

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/core/deadline"
	"github.com/parley-sim/parley/sim/internal/surprise"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/text"
)

// runTeller adds to the rows of a record what only a run knows: its faults, and the fates of its moves.
type runTeller struct {
	*teller
	run   *Run
	taken int   // entries of the record
	hints hints // can be nil

	toldUnsettled bool // a row has said that Raft has not finished its work
}

func newRunTeller(run *Run) *runTeller {
	account.AddFates(run.Report)
	return &runTeller{teller: newTeller(run.words()), run: run}
}

// hasIndexes is false if there was no log, or the reader is not told of it.
func (r *Run) hasIndexes() bool { return !r.NoMachines && r.Report.On != string(sim.Direct) }

// all returns the rows of a finished run.
func (t *runTeller) all() (all []rows.Row) {
	for i := range t.run.Report.Timeline {
		all = append(all, t.item(&t.run.Report.Timeline[i])...)
	}
	return append(all, t.unended()...)
}

// item returns the rows of the next item of the timeline.
func (t *runTeller) item(it *sim.Item) (all []rows.Row) {
	switch {
	case it.Kind == sim.ItemEvents || it.Kind == sim.ItemMove && it.Move != nil:
		all = t.landed(it)
	case t.run.NoMachines:
	case it.Move != nil:
		all = []rows.Row{t.waitingRow(it)}
	default:
		all = []rows.Row{{Kind: rows.Nodes, At: t.at(it.At), What: t.ofNodes(it), Look: lookOfNodes(it)}}
		all[0].Hint = t.hints.take(it.Pos, "")
		if it.Kind == sim.ItemElection {
			all[0].Elected = t.elected(it)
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
		row.Bargain = rows.Draft{Plan: t.handle(m.Plan), Version: len(t.texts[m.Plan])}
	}
	if i := slices.IndexFunc(t.waiting, func(x *sim.Played) bool { return isSameMove(x, m) }); i >= 0 {
		t.waiting, row.Many = slices.Delete(t.waiting, i, i+1), ""
		row.What += only(m.Fate.Due < it.At, " "+t.scheduled(m))
		row.What += only(it.CommittedAt != 0, " (not committed until "+t.since(it.CommittedAt)+")")
	}
	if len(m.Via) > 0 && !t.run.NoMachines {
		row.What, row.Many = row.What+t.forwarded(m), ""
	}
	return all
}

// isSameMove compares the moves of two items. They share no memory if the report was stored or sent.
func isSameMove(a, b *sim.Played) bool {
	isAlike := a.Capital == b.Capital && a.Verb == b.Verb && a.Plan == b.Plan
	return isAlike && a.First == b.First && a.Pos == b.Pos
}

// waitingRow words a move that is due, and has no result for now.
func (t *runTeller) waitingRow(it *sim.Item) rows.Row {
	m := it.Move
	noun := t.noun(&m.Move, t.Plan)
	row := rows.Row{At: t.at(it.At), Mark: "waits", Who: t.Name(m.Capital), Look: text.Unsure}
	row.Short, row.Fate = ShortVerb(&m.Move), fateWaits
	row.IsNoun = it.Kind == sim.ItemDropped || it.Held || isOnlyDue(m)
	switch {
	case it.Kind == sim.ItemDropped:
		row.Mark, row.What = "lost", noun+" is due, but its node is down; its policy will decide again after a restart"
		row.Fate = "lost"
		return row
	case m.Index > 0 && m.Number <= t.state.LastNumber(m.Capital): // it has its row already
		doubt := " got no response, and cannot tell yet whether the move was committed: "
		return rows.Row{Kind: rows.Nodes, At: row.At, What: "Raft: " + row.Who + doubt + it.Text}
	case it.Held:
		row.What, row.IsHeld = noun+" "+t.whyHeld("is waiting", m.Fate.Awaited), true
	case isInDoubt(it, t.run.Report.Timeline):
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
		return t.noun(&m.Move, t.Plan) + " is due"
	}
	bare := terms.Move{Capital: m.Capital, Verb: m.Verb, Plan: m.Plan, Term: m.Term, Step: m.Step, Incident: m.Incident}
	return t.said(&bare, min(m.Version, len(t.texts[m.Plan])), false).What
}

// queued words a move that its capital has made, and that its node will submit when it can.
func (t *teller) queued(m *sim.Played) string {
	version := min(m.Version, len(t.texts[m.Plan]))
	return t.noun(&m.Move, func(string) string { return t.draftIn(&m.Move, version, false) }) + " is queued"
}

// scheduled says when a late move was due.
func (t *teller) scheduled(m *sim.Played) string {
	return text.Unbroken("(scheduled for " + t.since(m.Fate.Due) + ")")
}

var fateMarks = map[sim.FateKind]string{sim.FateLost: "lost", sim.FateNotMade: "never", sim.FateUnknown: "?"}

// unended returns a row for each move that still waits at the end of the run, with its fate.
func (t *runTeller) unended() (all []rows.Row) {
	ends := map[sim.FateKind]string{
		sim.FateLost:    " is lost: its node never committed it",
		sim.FateNotMade: " never happens: the run ended while it was waiting for an earlier event",
		sim.FateUnknown: ": result unknown, since an earlier attempt could still be committed",
	}
	for _, m := range t.waiting {
		row := rows.Row{At: rows.When{Time: "end"}, Mark: fateMarks[m.Fate.Is], Who: t.Name(m.Capital), Look: text.Unsure}
		row.IsNoun = true
		row.What = t.noun(&m.Move, t.Plan) + " " + t.scheduled(m) + ends[m.Fate.Is]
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
			moves = append(moves, t.WhoseAmid(m.Capital)+" "+MoveNoun(&m.Move))
			capitals = append(capitals, without([]string{m.Capital}, capitals)...)
		}
	}
	if len(moves) > mostNamed {
		return fmt.Sprintf("; %d moves from %s are still pending", len(moves), t.listAmid(capitals))
	}
	if len(moves) == 1 {
		return "; " + moves[0] + " is still pending"
	}
	return only(moves != nil, "; "+text.Join(moves, "and")+" are still pending")
}

// Stream words a run like [Text], but while it is under way, and so folds no moves. It serves the parley command.
type Stream struct {
	options Options
	run     *Run
	teller  *runTeller
	printer *rows.Printer
	told    []itemKey
}

// itemKey finds an item again in the finished timeline, which is sorted by time.
type itemKey struct {
	kind    sim.ItemKind
	raftAt  time.Duration
	move    *sim.Played
	capital string
}

func keyOfItem(it *sim.Item) itemKey { return itemKey{it.Kind, it.RaftAt, it.Move, it.Capital} }

// NewStream takes the report of a [sim.Pause].
func NewStream(r *sim.Report, o Options) *Stream {
	run := &Run{Scenario: r.Scenario, Seed: r.Seed, On: r.On, Report: r}
	s := &Stream{options: o, run: run, teller: newRunTeller(run)}
	capitals := r.Scenario.Charter.Capitals
	end := s.teller.timeCell(r.Scenario.End() + 1)
	widest := rows.Row{At: end, Mark: "waits", Yes: fmt.Sprintf("%d/%[1]d", len(capitals))}
	samples := []rows.Row{widest}
	for _, c := range capitals {
		samples = append(samples, rows.Row{Who: s.teller.Name(c.ID)})
	}
	s.printer = rows.Measure(samples)
	return s
}

// Time writes a time as the words of a row have it.
func (s *Stream) Time(at terms.Instant) string { return text.OneLine(s.teller.since(at)) }

func (s *Stream) page() *page {
	s.run.Scenario = s.run.Report.Scenario // it can have got a step
	return newPage(s.options, s.run.words().forRows())
}

// Head returns what stands above the rows. The caller's own lines, which end with an empty one, precede the headings.
func (s *Stream) Head(own string) string {
	above, headings := s.page(), s.page()
	above.rowsHead(s.run, "")
	s.printer.Head(headings.Page)
	return above.String() + own + headings.String()
}

// News returns the rows that it has not returned before.
func (s *Stream) News() string {
	p := s.page()
	var news []rows.Row
	for _, it := range s.run.Report.Timeline[len(s.told):] {
		s.told = append(s.told, keyOfItem(&it))
		news = append(news, s.teller.item(&it)...)
	}
	s.print(p, news)
	return p.String()
}

func (s *Stream) print(p *page, all []rows.Row) {
	all = rows.FoldElections(all)
	for i := range all {
		s.printer.Print(p.Page, &all[i])
	}
}

// End returns the last rows, and the result of a run: the finished one, or a replay with its record.
// The caller's own lines precede the last line.
func (s *Stream) End(run *Run, own string) string {
	last, result, verdict, told := s.page(), s.page(), s.page(), map[itemKey]int{}
	for _, key := range s.told {
		told[key]++
	}
	var news []rows.Row
	for _, it := range s.run.Report.Timeline {
		if key := keyOfItem(&it); told[key] > 0 {
			told[key]--
		} else {
			news = append(news, s.teller.item(&it)...)
		}
	}
	s.print(last, append(news, s.teller.unended()...))
	d := diagnose(run)
	result.rowsResult(d)
	result.Gap()
	verdict.words = result.words
	verdict.verdict(run, d)
	return last.String() + "\n" + result.String() + own + verdict.String()
}

// A row says that its step did nothing, so no warning says it again. The cure stands below the row.

// scripted is a capital's move in a step. A fault has no capital.
type scripted struct {
	pos     scenarios.Position
	capital string
}

// hints has the cures that are not written yet.
type hints map[scripted]string

func (h hints) take(pos scenarios.Position, capital string) string {
	hint := h[scripted{pos, capital}]
	delete(h, scripted{pos, capital})
	return hint
}

// tellsInRows reports whether the text of a run has a row that says what a surprise is about.
func (r *Run) tellsInRows(x *surprise.Surprise) bool {
	if x.Kind == surprise.Preempted { // the row does not name the policy as the cause
		return false
	}
	hasRow := x.Kind == surprise.FaultFailed || x.Fate != nil && x.Fate.Is != sim.FateCounted
	return hasRow && r.Source != "" && !r.Verbose && !r.NoMachines
}

// hintsOf returns each cure of a run once, at the first step that needs it.
func hintsOf(d *diagnosis) hints {
	run, all, given := d.run, hints{}, map[string]bool{}
	if run.Source == "" || run.NoMachines {
		return nil
	}
	w := newWarner(run, []byte(run.Source))
	w.Words = w.forRows()
	for _, x := range surprise.Find(run.Scenario, run.Report, d.accounts) {
		if !run.tellsInRows(&x) || x.Expected && !isHeldInVain(&x) {
			continue
		}
		step := scripted{pos: run.Scenario.Script[x.Step].Pos}
		if x.Move != nil {
			step.capital = x.Move.Capital
		}
		if cure := w.remedy(&x); cure != "" && !given[cure] {
			given[cure], all[step] = true, cmp.Or(w.place(step.pos), "added step")+": "+cure
		}
	}
	return all
}

func (d *diagnosis) accounts() (all []*account.Plan) {
	for i := range d.plans {
		all = append(all, d.plans[i].told)
	}
	return all
}

// This section words the ruled lines of a run.

func lookOfNodes(it *sim.Item) text.Look {
	if it.Kind == sim.ItemElection || it.Fault != nil && it.Fault.Kind.Repairs() {
		return text.Faint
	}
	return text.Unsure
}

func (w Words) ofNodes(it *sim.Item) string {
	switch {
	case it.Kind == sim.ItemElection:
		return "Raft: " + w.elected(it)
	case it.Kind == sim.ItemProgram:
		return w.Whose(it.Capital) + " program failed, so the run ends here: " + it.Text
	case it.Kind == sim.ItemUnsettled:
		return "Raft has not settled: " + it.Text
	case it.Fault == nil:
		return it.Text
	case it.Kind == sim.ItemNotPlayed:
		return "skipped: " + w.happening(it.Fault)
	case it.Failed != "":
		return "could not apply the " + string(it.Fault.Kind) + " step as written: " + it.Failed
	case it.StillFaulty:
		return "repair: " + w.ownEnd(it)
	case it.Ends != nil && it.Ends.Kind == scenarios.FaultPartition && it.Fault.Links == nil:
		return "repair: the partition heals"
	case it.Fault.Kind.Repairs():
		return "repair: " + w.happening(it.Fault)
	}
	return "fault: " + w.happening(it.Fault)
}

func (w Words) elected(it *sim.Item) string {
	return fmt.Sprintf("%s node is leader, term %d", w.WhoseAmid(it.Capital), it.RaftTerm)
}

// What a fault or a repair does: to nodes, and to links.
var (
	nodesDo = map[scenarios.FaultKind]phrase{
		scenarios.FaultCrash:   {one: "crashes", many: "crash"},
		scenarios.FaultWipe:    {one: "crashes and loses its disk", many: "crash and lose their disks"},
		scenarios.FaultRestart: {one: "restarts", many: "restart"},
		scenarios.FaultIsolate: {one: "is isolated", many: "are each isolated"},
		scenarios.FaultHeal:    {one: "is reconnected", many: "are reconnected"},
		scenarios.FaultChair:   {one: "is made leader"},
		scenarios.FaultTimeout: {one: "times out", many: "time out"},
	}
	linksDo = map[scenarios.FaultKind]string{
		scenarios.FaultPartition: "partition",
		scenarios.FaultCut:       "cut links",
		scenarios.FaultSlow:      "slow links",
		scenarios.FaultDrop:      "lossy links",
		scenarios.FaultHold:      "stalled links",
		scenarios.FaultRelease:   "released links",
		scenarios.FaultHeal:      "healed links",
	}
)

// happening writes a fault or a repair: "Hill's node crashes".
func (w Words) happening(f *scenarios.Fault) string {
	switch {
	case len(f.Capitals) == 1:
		return w.WhoseAmid(f.Capitals[0]) + " node " + nodesDo[f.Kind].one
	case len(f.Capitals) > 1:
		return w.nodesOf(f.Capitals) + " " + nodesDo[f.Kind].many
	case len(f.Links)+len(f.Sides) > 0:
		return linksDo[f.Kind] + " " + w.targets(f)
	case f.Kind == scenarios.FaultRestart:
		return "all nodes restart"
	}
	return "all links heal"
}
