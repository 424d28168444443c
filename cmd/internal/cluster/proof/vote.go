package proof

import (
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// vote follows one plan through the record, from its last proposal on.
type vote struct {
	proposed *terms.Draft
	made     *terms.Entry            // the move that made the present version
	text     []terms.Setting         // the present version
	version  int                     // its number, which a new proposal under the same id continues
	answers  map[string]*terms.Entry // by capital: its answer in the present stage, while that stands
	passed   []pass                  // in the order of the stages
	removed  []*terms.Entry          // answers that an expulsion has removed
	moves    []*terms.Entry          // all that are about the plan, and were not refused

	adoptedBy  uint64   // 0 until the plan is adopted
	violations []uint64 // for each violation, the move by which it was counted
	changed    uint64   // the last move with an event about the plan

	extensions []extension
	spent      int // how many of the moves came before the adoption or the last extension
}

// pass is a stage that a version has passed.
type pass struct {
	event   *terms.Event
	move    uint64
	text    []terms.Setting
	answers map[string]*terms.Entry
}

// ballots has the votes on all plans, by the ids of the plans.
type ballots struct {
	all     map[string]*vote
	open    map[string]*vote
	refused map[string][]*terms.Entry // objections and vetoes that the rules have refused, and that no given key has signed

	adopted map[conduct]map[*vote]bool // the adopted plans that have a step, or a move about an incident

	noes     []*no              // in the order of the record
	standing map[answerTo][]*no // since the capital last took one back
	noOf     map[*terms.Entry]*no
	lastVeto map[answerTo]*terms.Entry

	holdsVetoes bool // see [terms.Edition.HoldsVetoes]
}

// followVotes reads the record once, for all plans.
func (p *Proof) followVotes() *ballots {
	b := &ballots{all: map[string]*vote{}, open: map[string]*vote{}, refused: map[string][]*terms.Entry{}, adopted: map[conduct]map[*vote]bool{},
		standing: map[answerTo][]*no{}, noOf: map[*terms.Entry]*no{}, lastVeto: map[answerTo]*terms.Entry{}}
	entries := p.backup.Entries()
	for i := range entries {
		e := &entries[i]
		if c := e.Move.Charter; c != nil && !e.Result.Refused {
			b.holdsVetoes = c.Rules().HoldsVetoes()
		}
		deadlines, events := e.SplitEvents()
		for j := range deadlines {
			b.takeEvent(&deadlines[j], e.Result.Sequence)
		}
		if !e.Result.Refused && !e.Move.Verb.HasNoCapital() {
			if p.givenBy[i] == nil {
				b.noteNo(e)
			}
			b.takeMove(e)
		}
		switch m := &e.Move; {
		case !e.Result.Refused:
		case p.givenBy[i] != nil:
			p.refusedGiven[seat{m.Plan, m.Capital}] = true
		case isNoToPlan(m):
			b.refused[m.Plan] = append(b.refused[m.Plan], e)
		}
		for j := range events {
			b.takeEvent(&events[j], e.Result.Sequence)
		}
	}
	return b
}

func (b *ballots) takeMove(e *terms.Entry) {
	m := &e.Move
	switch m.Verb {
	case terms.VerbPropose:
		v := &vote{proposed: m.Draft, moves: []*terms.Entry{e}}
		if earlier := b.all[m.Plan]; earlier != nil {
			v.version = earlier.version
		}
		b.all[m.Plan], b.open[m.Plan] = v, v
		v.newVersion(e, m.Draft.Terms)
	case terms.VerbLeave:
		for _, v := range b.open {
			v.moves = append(v.moves, e)
			v.clearAnswer(m.Capital)
		}
	case terms.VerbSay, terms.VerbClock, terms.VerbReturn, terms.VerbPledge, terms.VerbUnpledge, terms.VerbAdmit, terms.VerbExpel, terms.VerbRekey:
	default:
		if v := b.open[m.Plan]; v != nil && !isAboutConduct(m) {
			v.moves = append(v.moves, e)
			v.answer(e)
			return
		}
		for v := range b.concerned(m) {
			v.moves = append(v.moves, e)
			b.index(v, conduct{incident: m.Incident})
		}
	}
}

// isAboutConduct reports whether a move is about a step or a report. The rules ignore these fields in an answer with another verb.
func isAboutConduct(m *terms.Move) bool {
	switch m.Verb {
	case terms.VerbDo, terms.VerbConfirm, terms.VerbReport, terms.VerbDenounce, terms.VerbExtend, terms.VerbObject:
		return m.Step != "" || m.Incident != ""
	}
	return false
}

// conduct is a step or an incident.
type conduct struct{ step, incident string }

// concerned returns the adopted plans that a move names, whose step it is about, or in which it can answer a report.
func (b *ballots) concerned(m *terms.Move) map[*vote]bool {
	all := map[*vote]bool{}
	switch {
	case !isAboutConduct(m):
	case m.Step != "":
		maps.Copy(all, b.adopted[conduct{step: m.Step}])
	case m.Plan == "":
		maps.Copy(all, b.adopted[conduct{incident: m.Incident}])
	}
	if v := b.all[m.Plan]; v != nil && v.adoptedBy != 0 {
		all[v] = true
	}
	return all
}

func (b *ballots) adopt(v *vote, move uint64) {
	v.adoptedBy = move
	for _, s := range v.proposed.Steps {
		b.index(v, conduct{step: s.ID})
	}
	for _, e := range v.moves {
		b.index(v, conduct{incident: e.Move.Incident})
	}
}

func (b *ballots) index(v *vote, c conduct) {
	if b.adopted[c] == nil {
		b.adopted[c] = map[*vote]bool{}
	}
	b.adopted[c][v] = true
}

// answer takes a move on an open plan.
func (v *vote) answer(e *terms.Entry) {
	m := &e.Move
	switch m.Verb {
	case terms.VerbAmend:
		v.newVersion(e, terms.Amended(v.text, m.Set, m.Drop))
	case terms.VerbConsent, terms.VerbAbstain, terms.VerbVeto:
		v.answers[m.Capital] = e
	case terms.VerbObject:
		if !isVeto(v.answers[m.Capital]) {
			v.answers[m.Capital] = e
		}
	case terms.VerbLift:
		delete(v.answers, m.Capital)
	}
}

func isVeto(e *terms.Entry) bool { return e != nil && e.Move.Verb == terms.VerbVeto }

// newVersion begins the vote on a text. A veto stays until an event clears it.
func (v *vote) newVersion(e *terms.Entry, text []terms.Setting) {
	v.made, v.text = e, text
	v.version++
	v.keepVetoes()
	if !e.Move.NoConsent && !isVeto(v.answers[e.Move.Capital]) {
		v.answers[e.Move.Capital] = e
	}
}

// keepVetoes forgets all other answers. It makes a new map, since a pass can hold the old one.
func (v *vote) keepVetoes() {
	kept := map[string]*terms.Entry{}
	maps.Copy(kept, v.answers)
	maps.DeleteFunc(kept, func(_ string, e *terms.Entry) bool { return !isVeto(e) })
	v.answers = kept
}

// clearAnswer is for a capital that leaves: its veto stays.
func (v *vote) clearAnswer(id string) {
	if !isVeto(v.answers[id]) {
		delete(v.answers, id)
	}
}

func (b *ballots) takeEvent(e *terms.Event, move uint64) {
	if e.Kind == terms.EventExpelled {
		for _, v := range b.open {
			if no := v.answers[e.Capitals[0]]; !b.holdsVetoes || no == nil || !isNoToPlan(&no.Move) {
				v.expel(e.Capitals[0])
			}
		}
	}
	if v := b.all[e.Plan]; v != nil {
		v.changed = move
		if e.Kind == terms.EventViolation {
			v.violations = append(v.violations, move)
		}
		if e.Kind == terms.EventExtended {
			v.extensions = append(v.extensions, extension{e, move, v.moves[v.spent:]})
		}
		if e.Kind == terms.EventExtended || e.Kind == terms.EventDecided {
			v.spent = len(v.moves)
		}
	}
	v := b.open[e.Plan]
	switch {
	case v == nil:
	case e.Kind == terms.EventVetoKept && e.Facts != nil:
		if veto := b.lastVeto[answerTo{seat{e.Plan, e.Capitals[0]}, e.Facts.Vetoed}]; veto != nil {
			v.answers[e.Capitals[0]] = veto
		}
	case e.Kind == terms.EventVetoCleared:
		v.clearVeto(e.Capitals[0], move)
	case e.Kind == terms.EventStageOpened: // after an amendment, it can be one that an earlier version has passed
		if i := slices.IndexFunc(v.passed, func(x pass) bool { return x.event.Stage == e.Stage }); i >= 0 {
			v.passed = v.passed[:i]
		}
	case e.Kind == terms.EventStagePassed:
		v.passed = append(v.passed, pass{e, move, v.text, v.answers})
		v.keepVetoes()
	case e.Kind == terms.EventDecided:
		delete(b.open, e.Plan)
		if e.Detail == string(terms.Adopted) {
			b.adopt(v, move)
		}
	}
}

// clearVeto forgets a veto that an amendment has ended. Its capital may be the author of that amendment.
func (v *vote) clearVeto(id string, move uint64) {
	if !isVeto(v.answers[id]) || v.made.Result.Sequence != move {
		return
	}
	delete(v.answers, id)
	if m := &v.made.Move; m.Capital == id && !m.NoConsent {
		v.answers[id] = v.made
	}
}

func (v *vote) expel(id string) {
	if answer := v.answers[id]; answer != nil && answer != v.made { // an author need not have had a vote
		v.removed = append(v.removed, answer)
	}
	delete(v.answers, id)
}
