package sim

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/agent"
	"github.com/parley-sim/parley/sim/policy"
)

// A program can play a capital, if the scenario says policy: {program: [...]}. The program gets
// lines of JSON on its standard input and answers each with one line on its standard output.
// players_protocol.go defines the lines. When its capital has applied moves of others, the program is asked
// after a delay in scenario time, which the scenario sets with replies_in. If the program exceeds
// no time limit, its speed does not change the outcome. If a program fails, the run ends.

// The limits for a program in a run.
const (
	maxProgramMoves = 16           // how many moves one answer can have
	maxProgramAsks  = 10_000       // how often one program can be asked in a run
	minProgramWake  = terms.Minute // the shortest "wake" that a program can send: see players_protocol.go
)

// ProgramRun says what the program of a capital did in a run.
type ProgramRun struct {
	Capital string
	Asked   int    // how often the program was asked for moves
	Moves   int    // how many moves it made, also refused ones
	Fault   string // why it failed; "" if it did not fail
	Log     string `json:",omitempty"` // what it wrote to standard error: see [agent.Agent.Log]
}

// program is the running program that decides for a capital.
type program struct {
	*agent.Agent
	party          *model.Party     // what the scenario says about its capital
	words          *scenarios.Words // reads the program's moves
	report         *ProgramRun      // what the program has done so far
	state          *terms.State     // what it is told: see publicState
	sent           uint64           // it knows the record up to the move with this number; 0: it knows nothing yet
	ownMoves       uint64           // how many moves of its capital are in the record, without moves that only say what time it is
	movesWhenAsked uint64           // how many moves its capital had applied, without ownMoves, when a question was last scheduled, plus 1; 0: schedule a question again
	protocol       int              // the version with which it has greeted; 0 until then
	wakes          int              // how many of its answers had a "wake"
	correcting     bool             // it is asked only to hear of its refusals
	refusals       []refusal        // its unsent moves, of which it has not heard yet
	woken          bool             // the time that it set with "wake" has come, so it is asked even if nothing has happened
}

// refusal is a move that was refused before it was sent. It is in no record, so only its program hears of it.
type refusal struct {
	heard viewMove
	after uint64 // the number of the last move that its capital had applied
}

// takeRefusals removes and returns the refusals that came before the move with this number.
func (p *program) takeRefusals(before uint64) (heard []viewMove) {
	for len(p.refusals) > 0 && p.refusals[0].after < before {
		heard = append(heard, p.refusals[0].heard)
		p.refusals = p.refusals[1:]
	}
	return heard
}

// assignPrograms assigns each program to its capital.
func (pl *players) assignPrograms(agents map[string]*agent.Agent) {
	for i := range pl.scenario.Parties {
		party := &pl.scenario.Parties[i]
		a := agents[party.Capital]
		if a == nil {
			continue
		}
		pl.byID[party.Capital].program = &program{Agent: a, party: party, report: &ProgramRun{Capital: party.Capital},
			words: scenarios.NewWords(&pl.scenario.Charter, pl.scenario.Plans)}
	}
}

// consultProgram schedules a question to a capital's program, if there is something new for it.
func (pl *players) consultProgram(c *capital) {
	p := c.program
	if p.report.Fault != "" || c.machine == nil {
		return
	}
	var sequence uint64
	c.view(func(s *terms.State) { sequence = s.Sequence() })
	if sequence == 0 || sequence-p.ownMoves+1 == p.movesWhenAsked {
		return
	}
	p.movesWhenAsked = sequence - p.ownMoves + 1
	after := policy.Draw(pl.seed, p.party.Policy.RepliesIn, c.id, "program", strconv.FormatUint(sequence, 10))
	pl.agenda.add(pl.now.Add(after), priorityReply, func() { pl.askProgram(c) })
}

// askProgram asks a capital's program, and makes the moves in its answer. If the machine is down,
// the program is asked after the restart.
func (pl *players) askProgram(c *capital) {
	p := c.program
	if p.report.Fault != "" {
		return
	}
	if c.machine == nil {
		p.movesWhenAsked = 0
		return
	}
	var view *programView
	c.view(func(s *terms.State) {
		if p.woken || p.correcting || s.Sequence() > p.sent || p.protocol == 0 {
			view = pl.viewFor(c, s)
		}
	})
	if view == nil {
		return // it has already received everything
	}
	corrected := p.correcting
	p.woken, p.correcting = false, false
	reply, err := pl.exchange(c, view)
	if err != nil {
		pl.programFailed(c, err)
		return
	}
	if reply.wake > 0 {
		pl.wakeProgram(c, reply.wake)
	}
	amendments := map[string][]*Played{} // by plan
	for _, m := range reply.moves {
		p.report.Moves++
		var played *Played
		if m.wrong != "" {
			played = pl.refuseValue(c, &m)
		} else {
			played = pl.submitter.submitChosen(c, pl.moves.fill(&m.move, c), m.written, amendments[m.move.Plan]...)
		}
		if m.move.Verb == terms.VerbAmend {
			amendments[m.move.Plan] = append(amendments[m.move.Plan], played)
		}
	}
	// Only one more view: a program that repeats its mistake would otherwise be asked without end.
	if len(p.refusals) > 0 && !corrected {
		after := policy.Draw(pl.seed, p.party.Policy.RepliesIn, c.id, "refused", strconv.Itoa(view.Number))
		number := view.Number
		pl.agenda.add(pl.now.Add(after), priorityReply, func() {
			if p.report.Asked == number { // else another view has told it
				p.correcting = true
				pl.askProgram(c)
			}
		})
	}
}

// wakeProgram schedules a view that the program gets even if nothing happens.
func (pl *players) wakeProgram(c *capital, after terms.Duration) {
	p := c.program
	p.wakes++
	number := p.wakes
	pl.agenda.add(pl.now.Add(after), priorityReply, func() {
		if p.protocol == protocol1 || p.wakes == number {
			p.woken = true
			pl.askProgram(c)
		}
	})
}

// refuseValue refuses a move with a wrong value before it is sent. So the record has only moves
// that a script can make, too, and the run can be kept as a scenario.
func (pl *players) refuseValue(c *capital, m *programMove) *Played {
	c.program.tellRefusal(c, &m.move, m.wrong)
	played := &Played{Move: m.move, Outcome: "refused", Code: terms.RefusedMalformed, Reason: m.wrong, First: pl.now, Policy: true, Written: m.written, Unsent: true}
	played.Fate = Fate{Is: FateVoid, Code: played.Code, Due: pl.now, Made: pl.now, Ended: pl.now}
	pl.report.Timeline = append(pl.report.Timeline, Item{Kind: ItemMove, At: pl.now, Fraction: pl.fraction, RaftAt: pl.raftTime(), Capital: c.id, Move: played})
	return played
}

// tellRefusal adds to the next view of the program that a move was refused, which the record does not have.
func (p *program) tellRefusal(c *capital, m *terms.Move, why string) {
	x := refusal{heard: viewMove{By: c.id, Verb: m.Verb, Plan: m.Plan, Term: m.Term, Saying: m.Text, Refused: why}}
	c.view(func(s *terms.State) { x.after = s.Sequence() })
	p.refusals = append(p.refusals, x)
}

// exchange sends a view to the program and returns its answer. Before the first view, it sends a
// programHello, which says who takes part and what they negotiate about.
func (pl *players) exchange(c *capital, view *programView) (*programReply, error) {
	p := c.program
	if p.protocol == 0 {
		line, err := p.send(pl.helloFor(c))
		if err != nil {
			return nil, err
		}
		p.protocol, err = readHello(line)
		if err != nil {
			return nil, err
		}
		pl.progressed()
	}
	if p.report.Asked == maxProgramAsks {
		return nil, fmt.Errorf(`the program reached the limit of %d requests per run; the "wake" in its responses may be too short`,
			maxProgramAsks)
	}
	p.report.Asked++
	view.Number = p.report.Asked
	line, err := p.send(view)
	if err != nil {
		return nil, err
	}
	reply, err := p.read(line)
	if err != nil {
		return nil, fmt.Errorf("the program's response to view %d is not valid: %w", view.Number, err)
	}
	return reply, nil
}

// send sends a message to the program and returns its answer, which is one line.
func (p *program) send(message any) ([]byte, error) {
	line, err := json.Marshal(message)
	if err != nil {
		return nil, err
	}
	return p.Ask(line)
}

// finishPrograms looks for spare lines that the run has not noticed. Protocol 1 ignores them.
func (pl *players) finishPrograms() {
	if pl.halted {
		return
	}
	for _, c := range pl.capitals {
		if c.program == nil || c.program.protocol <= protocol1 {
			continue
		}
		if err := c.program.Finish(); err != nil {
			pl.programFailed(c, err)
		}
	}
}

// ProgramFailed reports whether the run ended early, because a program that plays a capital failed.
func (r *Report) ProgramFailed() bool {
	return slices.ContainsFunc(r.Programs, func(p ProgramRun) bool { return p.Fault != "" })
}

// programFailed adds to the report that a program failed, and ends the run. If the run went on, the
// rules would read the capital's silence as a consent, a missing consent or a broken promise.
func (pl *players) programFailed(c *capital, why error) {
	c.program.report.Fault, pl.halted = why.Error(), true
	pl.report.Timeline = append(pl.report.Timeline, Item{Kind: ItemProgram, At: pl.now, Fraction: pl.fraction, RaftAt: pl.raftTime(), Capital: c.id,
		Text: why.Error()})
}
