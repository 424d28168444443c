// Package standing says where each party stands on a draft, and whether the party said so or Parley
// computed it. It starts from the account of the plan, so it cannot disagree with a run. The briefing,
// the workbench and the class all ask [Book.All].
// It knows nothing of their pages and documents.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package standing

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Book follows the record of a conference, move by move.
type Book struct {
	Scenario *model.Scenario // a copy, whose charter changes when a capital is admitted
	File     *model.Scenario // as it was before the first move
	State    *terms.State
	Record   []terms.Entry
	Words    wording.Words

	Said  feasible.Said // what the said moves have put on the table, accepted and refused
	Moves []Move        // the said moves, also those that the rules refused

	Calls map[string][]feasible.Call // by plan; also those that the rules refused, since they could close the vote on another text

	// Unsaid has, by plan, whether a run without the policies ends otherwise. While it is nil, the
	// book goes by whose answers decided the vote.
	Unsaid map[string]bool

	// RecordOnly says that moves which were made but not recorded are unknown, as in a real conference.
	RecordOnly bool

	computed map[moveKey]bool // the moves of policies and programs; nil: all moves count as said
	votes    map[string]*vote // by plan
	papers   map[string]*Paper
}

// Move is a said move.
type Move struct {
	*terms.Entry
	Version int  // of its plan's text, after the move
	Adopted bool // its plan was adopted before it
}

// IsAnswer reports whether a move gives or lifts an answer in a vote. One that the rules accept after the
// adoption is about joining the agreement, or about extending it.
func (m Move) IsAnswer() bool {
	isOnText := m.Move.IsAnswer() || m.Move.Verb == terms.VerbLift && m.Move.Step+m.Move.Incident == ""
	return isOnText && (!m.Adopted || m.Result.Refused)
}

// ActsOnAgreement reports whether the move is about an adopted plan, and is not a consent that changes nothing.
func (m Move) ActsOnAgreement() bool {
	return m.Adopted && account.ActsOnAgreement(&m.Move, m.Result.Events)
}

var kindsByVerb = map[terms.Verb]Kind{terms.VerbConsent: Accepts, terms.VerbObject: Objects, terms.VerbVeto: Vetoes, terms.VerbAbstain: Abstains}

type moveKey struct {
	capital string
	number  uint64
}

// Paper is a plan as it was tabled, before a policy or a program changed its text.
type Paper struct {
	Text      []terms.Setting
	Standings []Standing
}

// New returns the book of a conference before its first move.
func New(s *model.Scenario) *Book {
	own := *s
	valid := func(*terms.Submission, []byte) bool { return true } // signatures are not checked again
	return &Book{Scenario: &own, File: s, State: terms.New(terms.Options{Verify: valid}), Words: wording.WordsIn(&own),
		Calls: map[string][]feasible.Call{}, votes: map[string]*vote{}, papers: map[string]*Paper{}}
}

// After returns the book at the end of a run.
func After(s *model.Scenario, r *sim.Report) *Book {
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

// Holder returns, for a working text that a party with a vote proposes, that party. The text is
// then what the author of the file assumes its position to be. Else it returns "".
func (b *Book) Holder(plan string) string {
	if v := b.votes[plan]; v != nil {
		return v.holder
	}
	return ""
}

// Take applies the next move of the record, and returns the events that it caused.
func (b *Book) Take(e *terms.Entry) []terms.Event {
	m := &e.Move
	b.Record = append(b.Record, *e)
	if !e.Result.Refused {
		b.keepPaper(m)
	}
	all := b.State.Apply(m).Events
	b.Words.Take(e)
	if charter := b.State.Charter(); charter != nil {
		b.Scenario.Charter = *charter
	}
	deadlines, events := (&terms.Entry{Move: *m, Result: terms.Result{Events: all}}).SplitEvents()
	for i := range deadlines {
		b.takeEvent(&deadlines[i])
	}
	if !e.Result.Refused && (m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend) {
		b.begin(m)
	}
	if v := b.votes[m.Plan]; v != nil && m.Verb == terms.VerbCall {
		start := b.Scenario.Start
		b.Calls[m.Plan] = append(b.Calls[m.Plan], feasible.Call{Capital: m.Capital, Opened: v.opened.Sub(start), At: m.Time.Sub(start)})
	}
	if !m.Verb.HasNoCapital() && m.Verb != terms.VerbClock && !b.IsComputed(m) {
		b.hear(e)
	}
	for i := range events {
		b.takeEvent(&events[i])
	}
	return all
}

// hear notes a said move.
func (b *Book) hear(e *terms.Entry) {
	v := b.votes[e.Move.Plan]
	m := Move{Entry: e, Version: b.State.Version(e.Move.Plan), Adopted: v != nil && v.adopted}
	b.Moves = append(b.Moves, m)
	if m.IsAnswer() || !m.Adopted || e.Move.Verb == terms.VerbConsent {
		b.Said.Take(e, m.Version)
	}
	if v != nil && m.IsAnswer() && (e.Move.Version == 0 || e.Move.Version == v.version) {
		v.said[e.Move.Capital] = m
	}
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
		paper.Text = terms.Amended(paper.Text, m.Set, m.Drop)
		for i, x := range paper.Standings { // nobody was asked about this text
			paper.Standings[i] = b.Expected(x.Party, paper.Text)
		}
	}
}

// begin starts the vote on the version that a move has made.
func (b *Book) begin(m *terms.Move) {
	v := &vote{version: b.State.Version(m.Plan), opened: m.Time, said: map[string]Move{}, assessed: map[string]policy.Assessment{}}
	if m.Verb == terms.VerbPropose && !m.NoConsent && !b.IsComputed(m) {
		v.author = m.Capital
	}
	if m.Verb == terms.VerbPropose && !m.NoConsent && b.IsWorking(m.Plan) && slices.Contains(b.Parties(m.Draft.Procedure, m.Draft.Terms), m.Capital) {
		v.holder = m.Capital
		b.Said.Take(&terms.Entry{Move: *m}, v.version)
		b.Said.Last(m.Plan).Assumed = true
	}
	b.votes[m.Plan] = v
}

func (b *Book) takeEvent(e *terms.Event) {
	if v := b.votes[e.Plan]; v != nil && e.Kind == terms.EventDecided {
		v.adopted = e.Detail == string(terms.Adopted)
	}
}
