package wording

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/contrast"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

// Memory is what [Words] have learnt from the record.
type Memory struct {
	Book    *account.Book
	Texts   map[string][][]terms.Setting // by plan: the text of each version, the newest last
	accused map[accusation]bool

	proposals map[proposalKey]*terms.Draft

	Extended map[string]bool // by plan: its agreement was extended

	contrasts map[*sim.Report]func(plan string) *contrast.Contrast // by the other run

	deadlines map[Duty]firstDue
	delays    map[string]request // by step: the last request for more time, and who has joined it
}

type request struct {
	terms.Delay
	granted bool
}

// firstDue is the first deadline of a duty, and who consented when it was last moved.
type firstDue struct {
	first   terms.Instant
	movedBy []string
}

// accusation is the incident of a report, and the capital that it is against.
type accusation struct{ incident, against string }

func NewMemory(charter *terms.Charter) Memory {
	return Memory{Book: account.New(charter), Texts: map[string][][]terms.Setting{}, accused: map[accusation]bool{}, Extended: map[string]bool{},
		deadlines: map[Duty]firstDue{}, delays: map[string]request{}, proposals: map[proposalKey]*terms.Draft{},
		contrasts: map[*sim.Report]func(string) *contrast.Contrast{}}
}

// Take learns from the next entry of the record: the titles and texts of plans, and the answers of
// the capitals. Words that have taken the record can give all reasons of a capital.
func (w Words) Take(e *terms.Entry) {
	w.Book.Take(e)
	deadlines, events := e.SplitEvents()
	for i := range deadlines {
		w.TakeEvent(&deadlines[i])
	}
	if !e.Result.Refused {
		w.TakeMove(&e.Move)
	}
	for i := range events {
		w.TakeEvent(&events[i])
	}
}

// Follow gives the book what an item of a timeline has added to the record.
func (w Words) Follow(it *sim.Item) {
	e := terms.Entry{Move: terms.Move{Verb: terms.VerbClock, Time: it.At}, Result: terms.Result{Events: it.Events}}
	if m := it.Move; it.Kind == sim.ItemMove && m != nil {
		e.Move, e.Result.Refused = m.Move, m.Outcome != "recorded"
		e.Move.Time = it.At
	}
	w.Book.Take(&e)
}

// TakeMove learns from a move that was not refused.
func (w Words) TakeMove(m *terms.Move) {
	w.learn(m)
	switch m.Verb {
	case terms.VerbPropose:
		if m.Draft != nil {
			w.Texts[m.Plan] = append(w.Texts[m.Plan], m.Draft.Terms)
			w.proposals[proposalKey{m.Plan, len(w.Texts[m.Plan])}] = m.Draft
		}
	case terms.VerbAmend:
		w.Texts[m.Plan] = append(w.Texts[m.Plan], terms.Amended(w.TextOf(m.Plan), m.Set, m.Drop))
	case terms.VerbExtend:
		d, asked := w.delays[m.Step], terms.Moment{After: m.For, At: m.Until}
		if d.granted || asked != (terms.Moment{}) && asked != d.For {
			d = request{Delay: terms.Delay{For: asked}}
		}
		d.Consent = append(Without(d.Consent, []string{m.Capital}), m.Capital)
		w.delays[m.Step] = d
	case terms.VerbReport:
		if m.Incident != "" {
			w.accused[accusation{m.Incident, m.Against}] = true
		}
	case terms.VerbSay:
		if g := w.Grounds(m); g != nil {
			w.Book.HoldBack(g.Plan, g.Version, m)
		}
	}
}

func (w Words) TakeEvent(e *terms.Event) {
	switch {
	case e.Kind == terms.EventExtended:
		w.Extended[e.Plan] = true
	case e.Kind == terms.EventDeadlineMoved:
		key := Duty{e.Detail, e.Capitals[0]}
		w.deadlines[key] = firstDue{w.deadlines[key].first, w.delays[e.Detail].Consent}
		w.delays[e.Detail] = request{w.delays[e.Detail].Delay, true}
	case e.Kind == terms.EventStep && e.Facts != nil:
		if key := (Duty{e.Facts.Step, e.Capitals[0]}); e.Facts.Is == terms.StepDue && w.deadlines[key].movedBy == nil {
			w.deadlines[key] = firstDue{first: e.Until}
		}
	}
}

// Moved returns the deadline that a step had before it was moved, and who consented to the present
// one. Both are zero unless the Words have taken the moves that did it.
func (w Words) Moved(x *terms.StepView) (first terms.Instant, by []string) {
	if d := w.deadlines[Duty{x.ID, x.By}]; x.Moved != 0 && d.movedBy != nil {
		return d.first, d.movedBy
	}
	return 0, nil
}

// byConsent writes who moved a deadline, if that is known.
func (w Words) byConsent(by []string) string {
	return "by consent" + terse.Only(by != nil, " of "+w.ListAmid(by))
}

// TextOf returns the newest text of a plan that the Words have learnt.
func (w Words) TextOf(plan string) []terms.Setting {
	if all := w.Texts[plan]; len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

func settingOf(text []terms.Setting, term string) *terms.Setting {
	if i := slices.IndexFunc(text, func(s terms.Setting) bool { return s.Term == term }); i >= 0 {
		return &text[i]
	}
	return nil
}

// Grounds returns why a capital's policy made a move: all that the capital has against the text. It
// returns nil if the move has no comment, or one that somebody wrote. It needs the scenario, and
// the record up to the move: see [Words.Take].
func (w Words) Grounds(m *terms.Move) *policy.Grounds {
	if w.Scenario == nil || m.Text == "" || bargain.IsReason(m.Text) || m.Verb != terms.VerbSay && m.Verb != terms.VerbObject && m.Verb != terms.VerbVeto {
		return nil
	}
	g := policy.Grounds{Plan: m.Plan, Version: m.Version}
	if m.Verb == terms.VerbSay { // it names its plan only in the stored comment
		if _, err := fmt.Sscanf(m.Text, "No consent to version %d of %s", &g.Version, &g.Plan); err != nil {
			return nil
		}
	}
	texts := w.Texts[g.Plan]
	if d := w.Plans[g.Plan]; len(texts) == 0 && d != nil {
		texts = [][]terms.Setting{d.Terms}
	}
	g.Version = cmp.Or(g.Version, len(texts))
	if g.Version < 1 || g.Version > len(texts) {
		return nil
	}
	g.Assessment = policy.Assess(w.Scenario, m.Capital, texts[g.Version-1])
	if g.Comment() != m.Text {
		return nil
	}
	return &g
}
