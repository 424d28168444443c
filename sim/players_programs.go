package sim

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/agent"
	"github.com/parley-sim/parley/sim/policy"
)

// A program can play a capital, if the scenario says policy: {program: [...]}. The program gets
// lines of JSON on its standard input and answers each with one line on its standard output.
// players_protocol.go defines the lines. When its capital has applied moves of others, the program is asked
// after a delay in scenario time, which the scenario sets with replies_in. If the program exceeds
// no time limit, its speed does not change the outcome. If a program fails, the run ends.

// ErrPrograms is returned by Play if programs play capitals in the scenario, and Options.Programs
// does not allow this.
var ErrPrograms = errors.New("this scenario runs external programs. If you trust them, " +
	`pass --allow-programs to "parley run" or "parley lesson report"`)

// The limits for a program in a run.
const (
	maxProgramMoves = 16           // how many moves one answer can have
	maxProgramAsks  = 10_000       // how often one program can be asked in a run
	minProgramWake  = terms.Minute // the shortest "wake" that a program can send: see players_protocol.go
)

// MaxPatience is the greatest value of Options.Patience that has an effect.
const MaxPatience = 24 * time.Hour

// limits returns the limits for the programs of a run.
func (o *Options) limits() agent.Limits {
	l := agent.DefaultLimits()
	if p := min(o.Patience, MaxPatience); p > 0 {
		l.Hello, l.Answer, l.Total = p, p, (maxProgramAsks+2)*p
	}
	return l
}

// Programs returns the commands of the programs that play capitals, such as [python3, capital.py].
// The keys of the map are the ids of the capitals.
func Programs(s *scenarios.Scenario) map[string][]string {
	all := map[string][]string{}
	for i := range s.Parties {
		if p := s.Parties[i].Policy; p != nil && len(p.Program) > 0 {
			all[s.Parties[i].Capital] = p.Program
		}
	}
	return all
}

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
	party          *scenarios.Party // what the scenario says about its capital
	words          *scenarios.Words // reads the program's moves
	report         *ProgramRun      // what the program has done so far
	state          *terms.State     // what it is told: see publicState
	sent           uint64           // it knows the record up to the move with this number; 0: it knows nothing yet
	ownMoves       uint64           // how many moves of its capital are in the record, without moves that only say what time it is
	movesWhenAsked uint64           // how many moves its capital had applied, without ownMoves, when a question was last scheduled, plus 1; 0: schedule a question again
	protocol       int              // the version with which it has greeted; 0 until then
	wakes          int              // how many of its answers had a "wake"
	correcting     bool             // it is asked only to hear of its refusals
	refusals       []refusal        // its moves with a wrong value, of which it has not heard yet
	woken          bool             // the time that it set with "wake" has come, so it is asked even if nothing has happened
}

// refusal is a move with a value that its term cannot have. It is in no record, so only its program hears of it.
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

// startPrograms starts the programs that play capitals in a scenario. The caller must close them.
// Do not call startPrograms in virtual time, because the programs have limits in real time.
func startPrograms(s *scenarios.Scenario, o Options) (map[string]*agent.Agent, error) {
	commands := Programs(s)
	if len(commands) > 0 && !o.Programs {
		return nil, ErrPrograms
	}
	if len(commands) == 0 {
		return nil, nil
	}
	dir, err := filepath.Abs(filepath.Dir(s.File))
	if err != nil {
		return nil, err
	}
	all := map[string]*agent.Agent{}
	for id, command := range commands {
		all[id] = agent.Start(command, dir, o.limits())
	}
	return all, nil
}

// addLogs ends the programs, so that their last words have arrived, and adds their logs to the report.
func addLogs(report *Report, agents map[string]*agent.Agent) {
	for i := range report.Programs {
		p := &report.Programs[i]
		agents[p.Capital].Close()
		p.Log = agents[p.Capital].Log()
	}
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
	for _, m := range reply.moves {
		p.report.Moves++
		if m.wrong != "" {
			pl.refuseValue(c, &m)
			continue
		}
		pl.submitter.submitChosen(c, pl.moves.fill(&m.move, c), m.written)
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
func (pl *players) refuseValue(c *capital, m *programMove) {
	c.program.tellRefusal(c, &m.move, m.wrong)
	played := &Played{Move: m.move, Outcome: "refused", Code: terms.RefusedMalformed, Reason: m.wrong, First: pl.now, Policy: true, Written: m.written, Unsent: true}
	played.Fate = Fate{Is: FateVoid, Code: played.Code, Due: pl.now, Made: pl.now, Ended: pl.now}
	pl.report.Timeline = append(pl.report.Timeline, Item{Kind: ItemMove, At: pl.now, RaftAt: pl.raftTime(), Capital: c.id, Move: played})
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
	pl.report.Timeline = append(pl.report.Timeline, Item{Kind: ItemProgram, At: pl.now, RaftAt: pl.raftTime(), Capital: c.id,
		Text: why.Error()})
}

// programReply is a program's answer to a line with "type": "view".
type programReply struct {
	moves []programMove
	wake  terms.Duration // time until the program is asked again, even if nothing happens; 0: not set
}

// programMove is one move of an answer.
type programMove struct {
	move    terms.Move
	written string // as the program wrote it
	wrong   string // which value its term cannot have; "" if the move can be sent
}

// readHello returns the version of the protocol with which a program greets.
func readHello(line []byte) (int, error) {
	var h struct {
		Type     string `json:"type"`
		Protocol int    `json:"protocol"`
	}
	if err := json.Unmarshal(line, &h); err != nil || h.Type != "hello" || h.Protocol != protocol1 && h.Protocol != protocol2 {
		return 0, fmt.Errorf(`the program's first line must be {"type": "hello", "protocol": 2}, or the same with 1, but it is %#q`, clipped(string(line), quotedLength))
	}
	return h.Protocol, nil
}

// How many characters of a program's text, and of a message that quotes it, go into a report.
const (
	quotedLength  = 80
	messageLength = 400
)

// clipped returns valid UTF-8 of at most the given number of characters, and "…" if s has more.
func clipped(s string, most int) string {
	s = strings.ToValidUTF8(s, "?")
	if r := []rune(s); len(r) > most {
		return string(r[:most]) + "…"
	}
	return s
}

// read parses a program's answer to a view, such as {"moves": [], "wake": "6h"}.
func (p *program) read(line []byte) (*programReply, error) {
	var a struct {
		Moves []json.RawMessage `json:"moves"`
		Wake  string            `json:"wake"`
	}
	d := json.NewDecoder(bytes.NewReader(line))
	// Other keys are ignored only beside "moves": {"error": "rate limit"} must not count as silence.
	if p.protocol == protocol1 || json.Unmarshal(line, &a) != nil || a.Moves == nil {
		d.DisallowUnknownFields()
	}
	if err := d.Decode(&a); err != nil || d.InputOffset() < int64(len(bytes.TrimRight(line, " \t\r\n"))) {
		return nil, fmt.Errorf(`expected {"moves": [...]} or {"moves": [...], "wake": "6h"}, got %#q`,
			clipped(string(line), quotedLength))
	}
	if len(a.Moves) > maxProgramMoves {
		return nil, fmt.Errorf("it has %d moves, but at most %d are allowed", len(a.Moves), maxProgramMoves)
	}
	reply := &programReply{}
	for i, raw := range a.Moves {
		m, err := p.readMove(string(raw))
		if err != nil {
			return nil, fmt.Errorf("move %d: %s", i+1, clipped(err.Error(), messageLength))
		}
		reply.moves = append(reply.moves, m)
	}
	if a.Wake != "" {
		wake, err := scenarios.ReadDuration(a.Wake)
		if err != nil || wake < minProgramWake {
			return nil, fmt.Errorf("\"wake\" must be a duration of a minute or more, such as 6h, not %q", clipped(a.Wake, quotedLength))
		}
		reply.wake = wake
	}
	return reply, nil
}

// readMove parses one move of an answer.
func (p *program) readMove(written string) (programMove, error) {
	m, err := p.words.Move("", p.party.Capital, written)
	if err == nil || p.protocol == protocol1 {
		return programMove{move: m, written: written}, err
	}
	if m, ok := p.words.WrongValue(p.party.Capital, written); ok {
		return programMove{move: m, written: written, wrong: "invalid value for the term: " + clipped(err.Error(), messageLength)}, nil
	}
	return programMove{}, err
}

// The comment of a policy names its red lines, needs, points or walk-away. It is part of the
// record's hash, so it stays there, but a program must not learn these limits from it.

// comment is the text of a move, with its capital.
type comment struct{ capital, text string }

// keepPrivate notes what programs are told in place of the comment of a policy's move about a plan.
func (pl *players) keepPrivate(c *capital, m *terms.Move, plan string, version int) {
	if m.Text == "" {
		return
	}
	if pl.publicComments == nil {
		pl.publicComments = map[comment]string{}
	}
	public := ""
	if m.Verb == terms.VerbSay { // that it holds back is an answer; what it needs is secret
		public = policy.Grounds{Plan: plan, Version: version}.Comment()
	}
	pl.publicComments[comment{c.id, m.Text}] = public
}

// publicMove returns a move as a program may know it.
func (pl *players) publicMove(m terms.Move) *terms.Move {
	if public, ok := pl.publicComments[comment{m.Capital, m.Text}]; ok {
		m.Text, m.Signature = public, nil
	}
	return &m
}

// publicState returns the state after the first n moves of the record, as a program may know it.
// The moves are applied anew, since vetoes and reasons repeat their comments.
func (pl *players) publicState(p *program, n uint64) *terms.State {
	if p.state == nil || p.state.Sequence() > n { // a machine that has restarted can know less than before
		p.state = terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }})
	}
	for i := range pl.report.Record {
		if e := &pl.report.Record[i]; e.Result.Sequence > p.state.Sequence() && e.Result.Sequence <= n {
			p.state.Apply(pl.publicMove(e.Move))
		}
	}
	return p.state
}
