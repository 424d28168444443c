package schedules

import (
	"cmp"
	"context"
	"fmt"
	"math/rand"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// talks has what the capitals did while they negotiated. They propose, read, amend and answer at
// random, without versions and times, so that amendments race with answers. The invariant: a capital
// that reaches a quorum, also through another node, gets each move recorded once and in time; and no
// consent counts for a text that was written after it was given.
type talks struct {
	mu       sync.Mutex
	plan     string // the plan that was proposed last
	made     map[string]*madeMove
	finished int // how many capitals have made the objection of the last round
}

// madeMove is a move as its capital has seen it. Its text is its key in talks.made.
type madeMove struct {
	given, ended time.Time
	read         int // the version that the running node had shown last; 0 if none
	answer       api.MoveAnswer
}

// lastRoundTime is how long a capital that needs a relay, or has a wrong clock, may take to end its
// move and make one more, once all other faults have ended. Raft can need half of it to find a
// follower that was away.
const lastRoundTime = 20 * time.Second

// addTalks gives a charter a term or an open agenda, and a member that never answers, so that plans stay open.
func addTalks(charter *terms.Charter, isOpen bool) {
	if isOpen {
		charter.Edition = terms.EditionOpenAgenda
	}
	charter.Capitals = append(charter.Capitals, terms.Capital{ID: "absent", Role: terms.Belligerent, NonVoter: true})
	charter.Terms = []terms.Term{{ID: "troops", Kind: terms.KindQuantity, Max: 1_000_000 * terms.One}}
	stage := &charter.Procedures[0].Stages[0]
	stage.Members, stage.Rule = append(stage.Members, "absent"), terms.Rule{Kind: terms.RuleUnanimous}
}

// reading is what a node has shown to its capital.
type reading struct {
	node    *node.Node
	plan    string
	version int
}

// negotiate makes a capital's moves until the last round, in which it objects.
func (w *world) negotiate(c *capital, random *rand.Rand, lastRound chan struct{}) {
	var last reading
	for i, isLast := 0, false; !isLast; i++ {
		select {
		case <-time.After(50*ms + randomTime(random, 700*ms) + timerOffset):
		case <-lastRound:
			isLast = true
		}
		w.talks.mu.Lock()
		move := terms.Move{Plan: w.talks.plan, Text: fmt.Sprintf("%s move %d", c.id, i)}
		w.talks.mu.Unlock()
		troops := []terms.Setting{{Term: "troops", Value: terms.Quantity(terms.Number(random.Intn(1_000_000)) * terms.One)}}
		if w.charter.Edition.HasOpenAgenda() {
			troops = append(troops, terms.Setting{Term: fmt.Sprintf("point %d", i/3), Value: terms.Choice(move.Text)})
		}
		switch n := random.Intn(12); {
		case isLast:
			move.Verb, move.Plan = terms.VerbObject, cmp.Or(move.Plan, "none")
		case move.Plan == "" || n == 0:
			move.Verb, move.Plan = terms.VerbPropose, fmt.Sprintf("%s-%d", c.id, i)
			move.Draft = &terms.Draft{Procedure: "plain", Terms: troops}
		case n < 3:
			last = c.read(move.Plan, last)
			continue
		case n < 6:
			move.Verb, move.Set = terms.VerbAmend, troops
		default:
			move.Verb = pick(random, terms.VerbConsent, terms.VerbConsent, terms.VerbConsent, terms.VerbObject, terms.VerbAbstain)
		}
		submit := c.client().SubmitUntilKnown
		if !isLast && random.Intn(2) == 0 {
			submit = c.retryAsDocumented
			if w.count("stall-commits") > 0 {
				submit = c.retryUnchanged
			}
		}
		if a := w.makeMove(c, move, last, submit); a.NumberSpent {
			last = c.read(move.Plan, last)
			move.Number = a.Number
			w.reuseNumber(c, move, last)
		}
	}
	w.talks.mu.Lock()
	defer w.talks.mu.Unlock()
	w.talks.finished++
}

// read reads a plan at the capital's own node. If that fails, what the node has shown is not known.
func (c *capital) read(plan string, last reading) reading {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	n, _ := c.current()
	a, err := c.client().Plan(ctx, plan, node.Linearizable)
	if err != nil {
		return reading{}
	}
	return reading{n, plan, a.Plan.Version}
}

func (w *world) makeMove(c *capital, move terms.Move, last reading, submit submitter) api.MoveAnswer {
	made := &madeMove{given: time.Now()}
	if n, _ := c.current(); n == last.node && move.Plan == last.plan {
		made.read = last.version
	}
	ctx, cancel := context.WithTimeout(context.Background(), 2*recoveryTimeout)
	defer cancel()
	made.answer, _ = submit(ctx, move)
	made.ended = time.Now()
	if ctx.Err() != nil {
		w.ledger.fail("no end: %s %q got no final answer: %s", move.Verb, move.Text, made.answer.Reason)
	}
	if a := made.answer; a.Sequence > 0 {
		w.ledger.addAcknowledged(move.Text)
	}
	isNo := move.Verb == terms.VerbObject
	if code := made.answer.Code; made.answer.Outcome == node.Refused && (code == terms.RefusedTime || isNo && (code == terms.RefusedVersion || code == terms.RefusedUnseen)) {
		w.ledger.fail("refused: %s %q: %s", move.Verb, move.Text, made.answer.Reason)
	}
	w.talks.mu.Lock()
	defer w.talks.mu.Unlock()
	if w.talks.made == nil {
		w.talks.made = map[string]*madeMove{}
	}
	w.talks.made[move.Text] = made
	if move.Verb == terms.VerbPropose && made.answer.Outcome == node.Recorded {
		w.talks.plan = move.Plan
	}
	return made.answer
}

type submitter func(context.Context, terms.Move) (api.MoveAnswer, error)

// reuseNumber answers with the number of a refused move, and repeats that as if the answer was lost.
func (w *world) reuseNumber(c *capital, refused terms.Move, last reading) {
	move := refused
	move.Version, move.Text = last.version, move.Text+", again"
	if move.Version == 0 { // the plan could not be read
		return
	}
	w.makeMove(c, move, last, func(ctx context.Context, move terms.Move) (api.MoveAnswer, error) {
		first, _ := c.sendUntilKnown(ctx, move)
		_, _ = c.sendUntilKnown(ctx, refused) // a late copy: checkTalks finds it if it counts
		second, err := c.sendUntilKnown(ctx, move)
		if first.Sequence != second.Sequence {
			w.ledger.fail("reused: %q is move %d, and its retry move %d", move.Text, first.Sequence, second.Sequence)
		}
		if first.Sequence == 0 && c.endsWithStandIn(move.Number) {
			w.ledger.fail("reused: %q did not get the next number: %s", move.Text, first.Reason)
		}
		return second, err
	})
}

// endsWithStandIn reports whether the capital's last move only holds a number.
func (c *capital) endsWithStandIn(number uint64) bool {
	if n, _ := c.current(); n != nil {
		for _, e := range slices.Backward(n.Record()) {
			if e.Move.Capital == c.id {
				return e.Move.Number == number && e.Move.Verb == terms.VerbClock && e.Move.Text != ""
			}
		}
	}
	return false
}

// awaitLastRound checks that each capital can object while only confine and wrong-clock last. A
// capital that has lost its vote may have to reach the leader itself, before there is a quorum.
func (w *world) awaitLastRound() {
	if w.confined != nil {
		if slices.ContainsFunc(w.capitals, func(c *capital) bool { return c.wasWiped || c.wasRemoved }) {
			return
		}
		w.confined() // the end of another step may have repaired a link
	}
	for end := time.Now().Add(lastRoundTime); ; time.Sleep(50*ms + timerOffset) {
		w.talks.mu.Lock()
		finished := w.talks.finished
		w.talks.mu.Unlock()
		if finished == len(w.capitals) {
			return
		}
		if time.Now().After(end) {
			w.ledger.fail("not in time: only %d of %d capitals could object within %v%s", finished, len(w.capitals), lastRoundTime, w.describe())
			return
		}
	}
}

// describe returns a line for each capital, with its state in Raft.
func (w *world) describe() (lines string) {
	for _, c := range w.capitals {
		if n, _ := c.current(); n != nil {
			s := n.Stats()
			lines += fmt.Sprintf("\n%s: %s in Raft term %d, leader %q, log %d, applied %d, voters %v. %s", c.id, s.State, s.RaftTerm, s.Leader, s.LastIndex, s.AppliedIndex, s.Voters, s.NoVoteReason)
		}
	}
	return lines
}

// checkTalks compares the longest record with what the capitals did.
func (w *world) checkTalks() {
	var entries []terms.Entry
	for _, r := range w.records() {
		if len(r) > len(entries) {
			entries = r
		}
	}
	for i := range entries {
		m, made := &entries[i].Move, w.talks.made[entries[i].Move.Text]
		if made == nil {
			continue
		}
		if a := made.answer; a.Sequence == 0 && !a.MayBeRecorded {
			w.ledger.fail("recorded after all: %q is in the record, but its answer was %s: %s", m.Text, a.Outcome, a.Reason)
		}
		w.checkTime(m, made)
		isOffer := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend
		if r := entries[i].Result; isOffer && (r.Code == terms.RefusedMalformed || r.Code == terms.RefusedUnknown) {
			w.ledger.fail("refused: the offer %q: %s", m.Text, r.Reason)
		}
		if m.Verb == terms.VerbPropose || m.Verb == terms.VerbObject || entries[i].Result.Refused {
			continue
		}
		text := record.MovesOf(entries[:i]).TextOf(m.Plan)
		author := text.Made.Move
		if written := w.talks.made[author.Text].given; written.After(made.given) {
			w.ledger.fail("unseen: %s %q counts for %q, which was written %v later", m.Verb, m.Text, author.Text, written.Sub(made.given))
		}
		if made.read != 0 && made.read != text.Version && author.Capital != m.Capital {
			w.ledger.fail("unseen: %s %q counts for version %d, but its capital has read version %d", m.Verb, m.Text, text.Version, made.read)
		}
		if m.Vouch == nil || m.Vouch.Length < text.Made.Result.Sequence {
			w.ledger.fail("unproven: %s %q does not vouch for its text", m.Verb, m.Text)
		}
	}
}

// mayLackThirdClock reports whether two clocks can differ with none to decide between them: a
// capital has lost its vote, or all that have heard the third have restarted.
func (w *world) mayLackThirdClock() bool {
	return w.count("wrong-clock") > 0 && (w.count("wipe")+w.count("remove") > 0 || w.count("crash") > 1)
}

// count returns how many steps have a fault.
func (w *world) count(fault string) (steps int) {
	for _, s := range w.schedule.steps {
		if s.fault == fault {
			steps++
		}
	}
	return steps
}

// checkTime checks that a move which opens a window is not dated back, and that none is dated ahead.
// Times are whole seconds, and a clock is read with the delay of its link.
func (w *world) checkTime(m *terms.Move, made *madeMove) {
	opensWindow := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend
	if back := made.given.Sub(m.Time.Time()); opensWindow && back > 2*time.Second && !w.mayLackThirdClock() {
		w.ledger.fail("dated back: %s %q, by %v", m.Verb, m.Text, back)
	}
	if ahead := m.Time.Time().Sub(made.ended); made.answer.Sequence > 0 && ahead > 0 && w.count("remove") < 2 { // two removals can leave one voter, whose clock decides
		w.ledger.fail("dated ahead: %s %q, by %v", m.Verb, m.Text, ahead)
	}
}
