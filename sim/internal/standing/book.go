// Package standing says where each party stands on a draft, and whether the party said so or Parley
// computed it. It reads the record that a run reports, so the two cannot disagree. The briefing, the
// workbench and the page of a run all ask [Book.All].
package standing

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report"
)

// Book follows the record of a conference, move by move.
type Book struct {
	Scenario *scenarios.Scenario // a copy, whose charter changes when a capital is admitted
	State    *terms.State
	Words    report.Words

	computed map[moveKey]bool // the moves of policies and programs; nil: all moves count as said
	away     map[string]Kind  // who has left the talks, or is expelled
	votes    map[string]*vote // by plan
	papers   map[string]*Paper
	tabled   map[string][][]terms.Setting // by party: the texts that it has put forward itself
}

type moveKey struct {
	capital string
	number  uint64
}

// vote is one version of a plan, in all its stages so far.
type vote struct {
	version int
	author  string // who made this version by a said move
	stage   int    // how many stages it has passed
	decided bool

	simulated bool // a stage was won with a consent that nobody has said

	counted  map[string]count // each party in the last stage that asked it
	answers  map[string]answer
	vetoes   map[string]answer // the last veto of each party, also against earlier versions
	joined   map[string]bool
	assessed map[string]policy.Assessment
}

// count is the position of a party in the tally of a stage.
type count struct {
	terms.Position
	answer  answer // its Move is nil if the party made none in this stage
	stage   int
	silence bool   // the stage takes silence for consent
	passed  bool   // the stage was won before its time was over
	earlier *count // its last position in an earlier stage, if it had one
	away    Kind
}

// answer is the last move of a party on a version.
type answer struct {
	*terms.Move
	stage    int
	computed bool
}

// Paper is a plan as it was tabled, before a policy or a program changed its text.
type Paper struct {
	Text      []terms.Setting
	Standings []Standing
}

// New returns the book of a conference before its first move.
func New(s *scenarios.Scenario) *Book {
	own := *s
	valid := func(*terms.Submission, []byte) bool { return true } // signatures are not checked again
	return &Book{Scenario: &own, State: terms.New(terms.Options{Verify: valid}), Words: report.WordsIn(&own),
		away: map[string]Kind{}, votes: map[string]*vote{}, papers: map[string]*Paper{}, tabled: map[string][][]terms.Setting{}}
}

// After returns the book at the end of a run.
func After(s *scenarios.Scenario, r *sim.Report) *Book {
	b := New(s)
	b.Learn(r.Timeline)
	for i := range r.Record {
		b.Take(&r.Record[i])
	}
	return b
}

// Learn notes which moves of a run policies and programs made. Call it before the first move.
// Without it every move counts as said, as in a class.
func (b *Book) Learn(timeline []sim.Item) {
	b.computed = map[moveKey]bool{}
	for _, x := range timeline {
		if m := x.Move; x.Kind == sim.ItemMove && m != nil && m.Index > 0 && m.Policy {
			b.computed[moveKey{m.Capital, m.Number}] = true
		}
	}
}

// IsComputed reports whether nobody has said a move: a policy made it, or it is about a working text.
func (b *Book) IsComputed(m *terms.Move) bool {
	return b.computed[moveKey{m.Capital, m.Number}] || b.IsWorking(m.Plan)
}

// IsWorking reports whether a plan is a working text, which nobody has tabled.
func (b *Book) IsWorking(plan string) bool {
	p := b.Scenario.Plan(plan)
	return b.computed != nil && p != nil && p.Working
}

// Paper returns a plan as it was tabled, if its present text is a simulated one. Else it returns nil.
func (b *Book) Paper(plan string) *Paper { return b.papers[plan] }

// Author returns the party whose own paper the present text of a plan is, or "".
func (b *Book) Author(plan string) string {
	if v := b.votes[plan]; v != nil {
		return v.author
	}
	return ""
}

// Take applies the next move of the record, and returns the events that it caused.
func (b *Book) Take(e *terms.Entry) []terms.Event {
	m := &e.Move
	if !e.Result.Refused {
		b.keepPaper(m)
	}
	all := b.State.Apply(m).Events
	b.Words.Take(e)
	if charter := b.State.Charter(); charter != nil {
		b.Scenario.Charter = *charter
	}
	events := all
	for ; len(events) > 0 && events[0].Time < m.Time; events = events[1:] { // deadlines before the move
		b.takeEvent(&events[0])
	}
	if !e.Result.Refused {
		b.takeMove(m)
	}
	for i := range events {
		b.takeEvent(&events[i])
	}
	return all
}

// keepPaper sets the tabled text aside before a simulated move changes it.
func (b *Book) keepPaper(m *terms.Move) {
	paper, simulated := b.papers[m.Plan], b.computed[moveKey{m.Capital, m.Number}]
	switch {
	case m.Verb == terms.VerbPropose && !simulated:
		delete(b.papers, m.Plan)
	case m.Verb != terms.VerbAmend && m.Verb != terms.VerbPropose:
	case simulated && paper == nil:
		if v, proposed := b.State.Plan(m.Plan); proposed {
			paper = &Paper{v.Terms, b.All(&v, false)}
			for i, x := range paper.Standings {
				if x.Computed || x.Is == Waiting || x.Is == AskedAgain { // a bargainer's first no says nothing of its limits
					paper.Standings[i] = b.Expected(x.Party, v.Terms)
				}
			}
			b.papers[m.Plan] = paper
		}
	case !simulated && paper != nil:
		paper.Text = append(slices.DeleteFunc(slices.Clone(paper.Text), func(x terms.Setting) bool {
			return slices.Contains(m.Drop, x.Term) || slices.ContainsFunc(m.Set, func(y terms.Setting) bool { return x.Term == y.Term })
		}), m.Set...)
		for i, x := range paper.Standings { // nobody was asked about this text
			paper.Standings[i] = b.Expected(x.Party, paper.Text)
		}
	}
}

func (b *Book) takeMove(m *terms.Move) {
	plan := m.Plan
	switch m.Verb {
	case terms.VerbLeave:
		b.away[m.Capital] = Left
		return
	case terms.VerbReturn:
		delete(b.away, m.Capital)
		return
	case terms.VerbPropose, terms.VerbAmend:
		if b.begin(m); m.NoConsent {
			return
		}
	case terms.VerbSay:
		g := b.Words.Grounds(m)
		if g == nil || b.votes[g.Plan] == nil || b.votes[g.Plan].version != g.Version {
			return
		}
		plan = g.Plan
	case terms.VerbConsent, terms.VerbObject, terms.VerbVeto, terms.VerbAbstain, terms.VerbLift:
	default:
		return
	}
	if v := b.votes[plan]; v != nil && !v.decided && m.Step+m.Incident == "" {
		if v.answers[m.Capital] = (answer{m, v.stage, b.IsComputed(m) || b.IsWorking(plan)}); m.Verb == terms.VerbVeto {
			v.vetoes[m.Capital] = v.answers[m.Capital]
		}
	}
}

// begin starts the vote on the version that a move has made. Only vetoes outlast an amendment.
func (b *Book) begin(m *terms.Move) {
	v := &vote{version: b.State.Version(m.Plan), counted: map[string]count{}, answers: map[string]answer{}, vetoes: map[string]answer{},
		joined: map[string]bool{}, assessed: map[string]policy.Assessment{}}
	if old := b.votes[m.Plan]; old != nil && m.Verb == terms.VerbAmend {
		v.vetoes = old.vetoes
	}
	if b.votes[m.Plan] = v; b.IsComputed(m) || m.NoConsent {
		return
	}
	if m.Verb == terms.VerbPropose && m.Draft != nil {
		v.author, b.tabled[m.Capital] = m.Capital, append(b.tabled[m.Capital], m.Draft.Terms)
	} else {
		b.tabled[m.Capital] = append(b.tabled[m.Capital], m.Set)
	}
}

func (b *Book) takeEvent(e *terms.Event) {
	switch v := b.votes[e.Plan]; {
	case e.Kind == terms.EventExpelled:
		b.away[e.Capitals[0]] = Expelled
	case e.Kind == terms.EventAdmitted:
		delete(b.away, e.Capitals[0])
	case v == nil:
	case e.Kind == terms.EventJoined:
		v.joined[e.Capitals[0]] = true
	case e.Kind == terms.EventStagePassed:
		b.count(e.Plan, e.Stage, e.Tally, true, e.Detail == string(terms.ClosedWon))
		v.stage++
	case e.Kind == terms.EventDecided:
		if e.Detail != string(terms.Adopted) { // else its last stage is counted
			b.count(e.Plan, e.Stage, e.Tally, false, false)
		}
		v.decided = true
	}
}

func (a answer) consents() bool {
	return a.Move != nil && (a.Verb == terms.VerbConsent || a.Verb == terms.VerbPropose || a.Verb == terms.VerbAmend)
}

// isPlayed reports whether a policy plays a party, so that its silence, too, is computed.
func (b *Book) isPlayed(party string) bool {
	return b.computed != nil && matrix.PartyOf(b.Scenario, party).Policy != nil
}

// count stores the tally of the present stage of a plan. passed says that it was won before its
// time was over.
func (b *Book) count(plan, stage string, t *terms.Tally, won, passed bool) {
	v, silence := b.votes[plan], false
	if t == nil {
		return
	}
	for _, x := range b.stages(plan) {
		silence = silence || x.Name == stage && x.Silence == terms.SilenceConsent
	}
	for position, ids := range [...][]string{terms.Consent: t.Consent, terms.Object: t.Object, terms.Abstain: t.Abstain, terms.Absent: t.Absent} {
		for _, id := range ids {
			old, a := v.counted[id], v.answers[id]
			if a.stage != v.stage {
				a = answer{}
			}
			if consented := a.consents(); won && terms.Position(position) == terms.Consent {
				v.simulated = v.simulated || consented && a.computed || !consented && b.isPlayed(id)
			}
			earlier := old.earlier
			if old.stage < v.stage && old.Position != terms.Absent {
				earlier = new(old)
			}
			v.counted[id] = count{terms.Position(position), a, v.stage, silence, passed, earlier, b.away[id]}
		}
	}
}

func (b *Book) stages(plan string) []terms.Stage {
	if p := b.Scenario.Plan(plan); p != nil && b.Scenario.Charter.Procedure(p.Draft.Procedure) != nil {
		return b.Scenario.Charter.Procedure(p.Draft.Procedure).Stages
	}
	if v, proposed := b.State.Plan(plan); proposed { // a plan of a class, which the file does not have
		return b.Scenario.Charter.Procedure(v.Procedure).Stages
	}
	return nil
}

// Positions returns the position of each party that a stage has asked so far, in the last such stage.
func (b *Book) Positions(v *terms.PlanView) map[string]terms.Position {
	all := map[string]terms.Position{}
	if x := b.voteOn(v); x != nil {
		for id, c := range x.counted {
			all[id] = c.Position
		}
	}
	return all
}

// voteOn returns the vote on a plan, counted up to now. It is nil if nobody has proposed the plan.
func (b *Book) voteOn(v *terms.PlanView) *vote {
	x := b.votes[v.ID]
	if x != nil && !x.decided {
		b.count(v.ID, v.Stage, &v.Tally, false, false)
	}
	return x
}

// Assess compares the present text of a proposed plan with the limits of a party, once for each version.
func (b *Book) Assess(v *terms.PlanView, party string) policy.Assessment {
	x := b.votes[v.ID]
	if x == nil {
		return policy.Assess(b.Scenario, party, v.Terms)
	}
	a, known := x.assessed[party]
	if !known {
		a = policy.Assess(b.Scenario, party, v.Terms)
		x.assessed[party] = a
	}
	return a
}
