package page

import (
	"cmp"
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
)

// course is what the timeline draws. Each span and mark is a fact of the run, so the page's JavaScript
// only places them. Times are scenario times, in seconds since 1970. A lane is an index in filmRun.Capitals.
type course struct {
	Spans     []span     `json:"spans"`
	Marks     []mark     `json:"marks"`
	Deadlines []deadline `json:"deadlines"` // of all votes, also of those that ended sooner
	Texts     []planText `json:"texts,omitempty"`
	Bands     []band     `json:"bands,omitempty"`
	Stakes    []stake    `json:"stakes,omitempty"`
}

// span is a time in which a plan or some nodes were in one state.
type span struct {
	// Kind is a [terms.Outcome] or a [terms.Status] for a plan, a [model.FaultKind] for a fault,
	// and otherwise spanLeader, spanStalled or spanExpelled.
	Kind  string   `json:"kind"`
	From  float64  `json:"from"`
	To    float64  `json:"to"`
	Open  bool     `json:"open,omitempty"` // it still lasts at To, which is the end of the run
	Lanes []int    `json:"lanes,omitempty"`
	Plan  string   `json:"plan,omitempty"`
	Words []string `json:"words"` // a label, and shorter forms of it

	Step    *scriptStep `json:"step,omitempty"`    // that began it
	EndStep *scriptStep `json:"endStep,omitempty"` // the heal, restart or release that ended a fault
	Told    []int       `json:"told,omitempty"`    // the IDs of the filmSteps that begin and end a fault
	SeenBy  float64     `json:"seenBy,omitempty"`  // when a live page had observed the effect of a fault

	Arrows     [][2]int `json:"arrows,omitempty"`     // sender and receiver of each link that has the fault in one direction only
	AtDeadline bool     `json:"atDeadline,omitempty"` // it is the outcome of a vote whose time was over
	Stage      string   `json:"stage,omitempty"`      // of an open vote
	Version    int      `json:"version,omitempty"`    // of the plan

	// These order its ends among the events of the same time: see [orderOfStep]. They are 0 if the run does not say.
	FromOrder int `json:"fromOrder,omitempty"`
	ToOrder   int `json:"toOrder,omitempty"`
}

func (s *span) endAt(at float64, order int) { s.To, s.ToOrder, s.Open = at, order, false }

const (
	spanLeader  = "leader"
	spanStalled = "stalled" // the node runs, but cannot record a move

	spanExpelled = "expelled" // or not admitted yet: a decision of the others, and no fault
	spanInForce  = "in-force"
)

// mark is something that happened at one time.
type mark struct {
	Kind string  `json:"kind"`
	Verb string  `json:"verb,omitempty"` // of the move, or the kind of the fault
	At   float64 `json:"at"`
	Lane int     `json:"lane"` // -1 for the bar of the plan
	Plan string  `json:"plan,omitempty"`

	Order int `json:"order"` // among the events of the same time: see [orderOfStep]

	To   float64 `json:"to,omitempty"`   // until when the move waited
	Open bool    `json:"open,omitempty"` // it still waits at To, which is the end of the run

	Wait int `json:"wait,omitempty"` // a number that the two marks of a delayed move share

	Version int `json:"version,omitempty"` // of the plan, if a move that was given up names one

	GivenUp     bool `json:"givenUp,omitempty"` // the move does not wait
	Unseen      bool `json:"unseen,omitempty"`  // its node lacked the text when it was due
	Refused     bool `json:"refused,omitempty"`
	Conditional bool `json:"conditional,omitempty"`
	Policy      bool `json:"policy,omitempty"` // a policy or a program made the move
	Decides     bool `json:"decides,omitempty"`

	Step *scriptStep `json:"step,omitempty"`
	Told int         `json:"told,omitempty"` // the ID of the filmStep that tells it; 0 if Text does
	Text string      `json:"text,omitempty"` // what happened

	Words     []string `json:"words"`               // its labels, the longest first
	HoldsBack bool     `json:"holdsBack,omitempty"` // by this statement, a policy gives no answer

	SetsOff []int `json:"setsOff,omitempty"` // see [sim.Played.SetsOff]
}

// The kinds of mark.
const (
	markMove      = "move"
	markWaiting   = "waiting" // a move is made, and cannot be recorded yet
	markArrival   = "arrival" // that move is recorded or refused
	markDropped   = "dropped"
	markFault     = "fault" // one that takes no time, or a read or a snapshot
	markViolation = "violation"
	markExtension = "extension"
)

type deadline struct {
	Plan string  `json:"plan"`
	At   float64 `json:"at"`

	Stage      string  `json:"stage"`
	Opened     float64 `json:"opened"`
	Superseded bool    `json:"superseded,omitempty"` // another vote on the plan began before it
}

// scriptStep is a step of the scenario's script.
type scriptStep struct {
	Index int `json:"index"` // from 0
	Line  int `json:"line"`
}

// plotter computes the course of a run.
type plotter struct {
	course
	run    *filmRun
	live   bool
	times  []float64 // on a live page: of each move of the record
	script map[model.Position]*scriptStep

	violations  map[string]int // so far, by plan
	entryOrders []int          // see ordersOfEntries
	entryTimes  []float64      // see timesOfEntries
}

// newPlotter begins the course of a film. A running conference has no script.
func newPlotter(run *filmRun, script []model.Step) *plotter {
	p := &plotter{course: course{Spans: []span{}, Marks: []mark{}, Deadlines: []deadline{}}, run: run, script: map[model.Position]*scriptStep{}}
	p.violations = map[string]int{}
	for i := range script {
		if pos := script[i].Pos; pos.Line > 0 {
			p.script[pos] = &scriptStep{i, pos.Line}
		}
	}
	return p
}

// courseOf returns the course of a film that has its steps and what its nodes did.
func courseOf(run *filmRun, played *Run, told *politics) *course {
	s, record, w := played.Scenario, played.Report.Record, told.words
	p := newPlotter(run, s.Script)
	p.addPlans(record, told.conference.State, w)
	p.addMarks(w)
	p.addTexts(told.history, w)
	p.addStakes(told.stakes)
	p.addOutsiders(record, s.Newcomers, w)
	if !run.Still {
		p.addBands(p.hideOutsiders(p.holdingsOf(&s.Charter, record, played.Events)), told.history)
		p.addFaults(s)
		p.addLeaders()
		p.addStalls()
	}
	return &p.course
}

// moveID names a move of the record.
type moveID struct {
	capital string
	number  uint64
}

// addPlans adds each vote on a plan, and each state that follows.
func (p *plotter) addPlans(record []terms.Entry, state *terms.State, w wording.Words) {
	made := map[moveID]*scriptStep{}
	for i := range p.run.Steps {
		if m := p.run.Steps[i].item.Move; m != nil && m.Index != 0 {
			made[moveID{m.Capital, m.Number}] = p.script[m.Pos]
		}
	}
	p.entryOrders, p.entryTimes = ordersOfEntries(record, p.run.Steps), timesOfEntries(record, p.run.Steps)
	bars := map[string]*bar{}
	var order []*bar
	for i := range record {
		move := &record[i].Move
		atDeadlines, _ := record[i].SplitEvents()
		for n, e := range record[i].Result.Events {
			if e.Plan == "" {
				continue
			}
			if bars[e.Plan] == nil {
				v, _ := state.Plan(e.Plan)
				bars[e.Plan] = &bar{plan: e.Plan, end: p.run.EndsAt, procedure: state.Charter().ProcedureOf(&v)}
				order = append(order, bars[e.Plan])
			}
			var step *scriptStep
			if e.Time == move.Time { // an earlier event is that of a deadline
				step = made[moveID{move.Capital, move.Number}]
			}
			at := float64(e.Time)
			if n >= len(atDeadlines) {
				at = p.exactly(at, i)
			}
			bars[e.Plan].take(&e, at, step, p.entryOrders[i], w)
			p.noteEvent(&e, at, p.entryOrders[i], state, w)
		}
	}
	for _, b := range order {
		p.Spans = append(p.Spans, b.spans...)
	}
}

// exactly gives a time of the record the fraction of the entry with an index, if it is the second of that entry.
func (p *plotter) exactly(at float64, entry int) float64 {
	if math.Floor(p.entryTimes[entry]) == at {
		return p.entryTimes[entry]
	}
	return at
}

// noteEvent adds the deadline, the violation or the extension that an event tells of.
func (p *plotter) noteEvent(e *terms.Event, at float64, order int, state *terms.State, w wording.Words) {
	switch e.Kind {
	case terms.EventStageOpened, terms.EventVoteExtended:
		for i := range p.Deadlines {
			if d := &p.Deadlines[i]; d.Plan == e.Plan && (d.At > float64(e.Time) || d.At == float64(e.Time) && e.Kind == terms.EventVoteExtended) {
				d.Superseded = true
			}
		}
		if e.Until != 0 {
			p.Deadlines = append(p.Deadlines, deadline{Plan: e.Plan, At: float64(e.Until), Stage: e.Stage, Opened: float64(e.Time)})
		}
	case terms.EventViolation, terms.EventExtended:
		next := mark{Kind: markViolation, At: at, Order: order, Lane: -1, Plan: e.Plan}
		if e.Kind == terms.EventExtended {
			next.Kind = markExtension
		}
		next.Text, next.Words = report.OnBar(w, e)
		if e.Kind == terms.EventViolation {
			next.Words = append(p.countViolation(e, state), next.Words...)
		}
		p.Marks = append(p.Marks, next)
	}
}

// bar collects the spans of one plan.
type bar struct {
	plan   string
	end    float64 // of the run
	spans  []span
	closes terms.Instant // the deadline of its latest vote

	procedure *terms.Procedure
	isAmended bool // no stage has opened since the last amendment
}

// take takes an event of the plan, with its exact time, the step that caused it and the order of its entry.
func (b *bar) take(e *terms.Event, at float64, step *scriptStep, order int, w wording.Words) {
	next := span{From: at, To: max(b.end, at), Open: true, Plan: b.plan, Step: step, Version: e.Version}
	next.FromOrder = order
	var last *span
	if len(b.spans) > 0 {
		last = &b.spans[len(b.spans)-1]
		next.From = max(at, last.From) // within a second, a move can overtake another
	}
	isOpen := last != nil && last.Kind == string(terms.Open)
	switch e.Kind {
	case terms.EventVersion: // the stage need not open again
		if !isOpen || last.Version == e.Version {
			return
		}
		next.Kind, next.Stage, next.Words, b.isAmended = last.Kind, last.Stage, last.Words, true
	case terms.EventStageOpened:
		b.closes = e.Until
		next.Kind, next.Stage, next.Words = string(terms.Open), e.Stage, wordsOfVote(e, b.procedure, last != nil && !isOpen)
		wasAmended := b.isAmended
		if b.isAmended = false; wasAmended && last.From == next.From && last.Version == next.Version {
			*last = next
			return
		}
	case terms.EventVoteExtended:
		b.closes = e.Until
		return
	case terms.EventDecided:
		next.Kind, next.Words, next.AtDeadline = e.Detail, []string{wording.Clean(e.Detail)}, e.Time == b.closes
		if e.Detail == string(terms.Adopted) {
			next.Words = []string{"adopted, not in force", "adopted"}
		}
	case terms.EventInForce:
		next.Kind, next.Words = spanInForce, []string{"in force"}
		if last != nil && last.Kind == string(terms.Adopted) && last.From == next.From {
			last.Kind, last.Words = spanInForce, []string{"adopted, in force", "in force"}
			return
		}
	case terms.EventExpired, terms.EventCollapsed:
		next.Kind, next.Words = string(e.Kind), []string{string(e.Kind)}
		if by := account.SuccessorIn(e); by != "" {
			next.Words = []string{"replaced by " + wording.Clean(w.Plan(by)), account.Replaced}
		}
	default:
		return
	}
	if last != nil {
		last.endAt(next.From, order)
	}
	b.spans = append(b.spans, next)
}

// attempt tells the items about one move from those about others. It is the same while the move waits and when it arrives.
type attempt struct {
	capital, plan string
	verb          terms.Verb
	made          terms.Instant
	index         uint64
	pos           model.Position
}

// addMarks adds the moves. One that had to wait has two marks.
func (p *plotter) addMarks(w wording.Words) {
	waiting := map[attempt][]int{} // indexes in p.Marks
	for _, i := range p.stepsOfMoves() {
		step := &p.run.Steps[i]
		item, m := step.item, step.item.Move
		key := attempt{m.Capital, m.Plan, m.Verb, m.First, m.Index, m.Pos}
		next := mark{Kind: markMove, Verb: step.Verb, At: step.At, Lane: step.Who[0], Plan: m.Plan, Conditional: step.Conditional,
			Policy: m.Policy, Unseen: m.Unseen, Step: p.script[m.Pos], Told: step.ID, Words: step.labels, Order: orderOfStep(i)}
		if m.Verb == terms.VerbSay && m.Policy {
			if grounds := w.Grounds(&m.Move); grounds != nil {
				next.Plan, next.HoldsBack = grounds.Plan, true
			}
		}
		switch item.Kind {
		case sim.ItemDropped:
			next.Kind = markDropped
		case sim.ItemWaiting:
			if step.labels == nil { // only the answer is missing
				continue
			}
			next.Kind, next.To, next.Open = markWaiting, p.run.EndsAt, true
			if m.First != 0 && m.First != item.At {
				next.At = float64(m.First)
			}
			if m.GivenUp && m.Index == 0 {
				next.GivenUp, next.To, next.Open = true, 0, false
				next.Version = m.Version
				break
			}
			waiting[key] = append(waiting[key], len(p.Marks))
		default:
			next.Refused, next.Decides = step.Refused, step.Decided != ""
			next.SetsOff = m.SetsOff
			if waits := waiting[key]; len(waits) > 0 {
				wait := &p.Marks[waits[0]]
				waiting[key] = waits[1:]
				next.At = max(seconds(item.At, item.Fraction), seconds(item.CommittedAt, item.CommittedFraction))
				if next.At == wait.At { // on this axis, it has not waited
					*wait = next
					continue
				}
				next.Kind, wait.To, wait.Open = markArrival, next.At, false
				wait.Wait, next.Wait = wait.Told, wait.Told
			}
		}
		p.Marks = append(p.Marks, next)
	}
}

// stepsOfMoves returns the index of the one step that tells each item with a move, in the order of the items.
func (p *plotter) stepsOfMoves() (all []int) {
	steps, seen := p.run.Steps, map[*sim.Item]bool{}
	for i := range steps {
		if s := &steps[i]; s.item.Move != nil && len(s.Who) > 0 && !seen[s.item] {
			seen[s.item], all = true, append(all, i)
		}
	}
	slices.SortStableFunc(all, func(a, b int) int { return cmp.Compare(steps[a].Item, steps[b].Item) })
	return all
}
