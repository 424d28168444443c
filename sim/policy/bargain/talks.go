package bargain

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Stance is what an answer tells the others about a text.
type Stance string

// The stances. The first four are also the whole comment of a bargainer's objection. They are codes
// in the record, so they must not change. A script or a program can give the same reasons, with
// "saying: not yet".
const (
	NotYet    Stance = "not yet"    // it could live with the text, but demands more now
	TooLittle Stance = "too little" // it never accepts this text
	RedLine   Stance = "red line"   // it never accepts a text with all the cited values
	RedLines  Stance = "red lines"  // it never accepts a text with any of the cited values

	Consents Stance = "consents"
	Abstains Stance = "abstains"
	Objects  Stance = "objects" // for a reason of its own, so it may change its mind
	Vetoes   Stance = "vetoes"  // with cited terms, this counts as a red line until it is lifted
	Doubts   Stance = "doubts"  // it made a statement in place of an answer

	HoldsBack Stance = "holds back" // it takes no position, since it needs other values of the cited terms: see [CiteLimits]
)

// IsReason reports whether the comment of a move is one of those that a bargainer objects with.
func IsReason(comment string) bool {
	return slices.Contains([]Stance{NotYet, TooLittle, RedLine, RedLines}, Stance(comment))
}

// couldLive reports whether the capital would sign the text in the end.
func (s Stance) couldLive() bool { return s == Consents || s == NotYet }

// Against reports whether the stance is some kind of no.
func (s Stance) Against() bool { return s != Consents && s != Abstains && s != "" }

// Answer is what a capital said about one version.
type Answer struct {
	By     string
	At     terms.Instant
	Stance Stance
	Citing []string // ids of terms
	lifted bool     // the capital took this no back
}

// Version is one text of a plan, with the answers to it in all stages.
type Version struct {
	Number  int
	By      string
	At      terms.Instant
	Text    []terms.Setting
	Answers []Answer // in the record's order; the first is the author's, if it consented by offering the text
}

// StanceOf returns the last stance of a capital, or "" if it has none.
func (v *Version) StanceOf(capital string) Stance {
	for i := len(v.Answers) - 1; i >= 0; i-- {
		if a := &v.Answers[i]; a.By == capital && !a.lifted {
			return a.Stance
		}
	}
	return ""
}

// Impasse is a bargainer's statement that it has no more texts to offer.
type Impasse struct {
	By string
	At terms.Instant

	// Terms are the terms on which the limits clash. If there are some, no deal exists. If there
	// are none, the capital only found no further text.
	Terms []string
}

// Talks is the course of one plan, as every capital can read it in the record.
type Talks struct {
	Plan     string
	Versions []Version // at least one
	Outcome  terms.Outcome
	Impasses []Impasse // those since the last version

	draft   *terms.Draft
	stage   string            // the present stage, or the one in which the plan was decided
	asked   terms.Instant     // since when this stage has been asked about the present text
	closes  terms.Instant     // the deadline of this stage; 0: none
	periods []period          // for each stage, its first opening and the deadline that it had then
	spoken  bool              // the plan failed only because all had answered, so it can be proposed anew
	refused [][]terms.Setting // texts that the rules of the conference did not allow
	vetoes  [][2]int          // the answers that are vetoes: the index of the version, and that of the answer
}

// period is a stretch of scenario time in which a stage is open. The end is 0 if there is none.
type period struct {
	stage    string
	from, to terms.Instant
}

// Last returns the present version.
func (t *Talks) Last() *Version { return &t.Versions[len(t.Versions)-1] }

// Read returns the talks on each plan of a record, in the order of the first proposals.
func Read(record []terms.Entry) []*Talks {
	var m minutes
	for i := range record {
		m.add(&record[i])
	}
	return m
}

// minutes has the talks on all plans.
type minutes []*Talks

func (all minutes) find(plan string) *Talks {
	for _, t := range all {
		if t.Plan == plan {
			return t
		}
	}
	return nil
}

// add reads the next entry of the record. Deadlines before the move come first, as in the state.
func (all *minutes) add(e *terms.Entry) {
	m, events := &e.Move, e.Result.Events
	for ; len(events) > 0 && events[0].Time < m.Time; events = events[1:] {
		all.find(events[0].Plan).follow(&events[0], false)
	}
	t := all.find(m.Plan)
	switch {
	case e.Result.Refused:
		t.noteRefused(m, e.Result.Code)
	case m.Verb == terms.VerbPropose && m.Draft == nil: // only in a trace that somebody has edited
	case m.Verb == terms.VerbPropose && t == nil:
		t = &Talks{Plan: m.Plan}
		*all = append(*all, t)
		t.noteMove(m)
	case m.Verb == terms.VerbSay && t == nil:
		for _, t := range *all {
			if t.Outcome == terms.Open && t.Last().StanceOf(m.Capital) == "" {
				t.noteAnswer(m, Doubts)
			}
		}
	case t != nil:
		t.noteMove(m)
	}
	for i := range events {
		byAnswer := events[i].Plan == m.Plan && !e.Result.Refused && !isProcedural(m.Verb)
		all.find(events[i].Plan).follow(&events[i], byAnswer)
	}
}

// isProcedural reports whether a move with this verb can end a vote without being an answer to its text.
func isProcedural(verb terms.Verb) bool {
	//exhaustive:enforce
	switch verb {
	case terms.VerbCall, terms.VerbWithdraw:
		return true
	case terms.VerbCharter, terms.VerbPropose, terms.VerbAmend, terms.VerbConsent, terms.VerbObject,
		terms.VerbAbstain, terms.VerbVeto, terms.VerbLift, terms.VerbPledge, terms.VerbUnpledge, terms.VerbLeave,
		terms.VerbReturn, terms.VerbReport, terms.VerbDenounce, terms.VerbExtend, terms.VerbDo, terms.VerbConfirm,
		terms.VerbSay, terms.VerbAdmit, terms.VerbExpel, terms.VerbRekey, terms.VerbClock, terms.VerbHistory:
	}
	return false
}

// follow notes an event of the plan, if t is not nil. byAnswer says whether an answer caused it.
func (t *Talks) follow(e *terms.Event, byAnswer bool) {
	switch {
	case t == nil:
	case e.Kind == terms.EventStageOpened:
		t.stage, t.asked, t.closes = e.Stage, e.Time, e.Until
		if !slices.ContainsFunc(t.periods, func(p period) bool { return p.stage == e.Stage }) {
			t.periods = append(t.periods, period{e.Stage, e.Time, e.Until})
		}
	case e.Kind == terms.EventDecided:
		t.Outcome = terms.Outcome(e.Detail)
		t.spoken = byAnswer && t.Outcome != terms.Adopted
	}
}

// noteMove notes a move on the plan that was not refused.
func (t *Talks) noteMove(m *terms.Move) {
	switch {
	case m.Verb == terms.VerbPropose:
		if !t.spoken { // after a deadline or a withdrawal, new talks have their own time
			t.periods = nil
		}
		t.draft, t.Outcome, t.spoken = m.Draft, terms.Open, false
		t.noteVersion(m, terms.Amended(nil, m.Draft.Terms, nil))
	case IsImpasse(m):
		t.Impasses = append(t.Impasses, Impasse{m.Capital, m.Time, m.Citing})
	case t.Outcome != terms.Open: // a move on the agreement
	case m.Verb == terms.VerbSay && m.Version == t.Last().Number:
		t.noteAnswer(m, HoldsBack)
	case m.Verb == terms.VerbAmend:
		t.noteVersion(m, terms.Amended(t.Last().Text, m.Set, m.Drop))
	case m.Verb == terms.VerbConsent:
		t.lift(m.Capital)
		t.noteAnswer(m, Consents)
	case m.Verb == terms.VerbLift:
		t.lift(m.Capital)
		for i := range t.Last().Answers {
			if a := &t.Last().Answers[i]; a.By == m.Capital {
				a.lifted = true
			}
		}
	case m.Verb == terms.VerbAbstain:
		t.lift(m.Capital)
		t.noteAnswer(m, Abstains)
	case m.Verb == terms.VerbVeto:
		t.noteAnswer(m, Vetoes)
	case m.Verb == terms.VerbObject && IsReason(m.Text):
		t.noteAnswer(m, Stance(m.Text))
	case m.Verb == terms.VerbObject:
		t.noteAnswer(m, Objects)
	}
}

func (t *Talks) noteVersion(m *terms.Move, text []terms.Setting) {
	t.Versions = append(t.Versions, Version{Number: len(t.Versions) + 1, By: m.Capital, At: m.Time, Text: text})
	t.asked, t.Impasses = m.Time, nil
	if !m.NoConsent {
		t.noteAnswer(m, Consents)
	}
}

func (t *Talks) noteAnswer(m *terms.Move, s Stance) {
	v := t.Last()
	if s == Vetoes {
		t.vetoes = append(t.vetoes, [2]int{len(t.Versions) - 1, len(v.Answers)})
	}
	v.Answers = append(v.Answers, Answer{By: m.Capital, At: m.Time, Stance: s, Citing: m.Citing})
}

// noteRefused notes a text that must not be offered again, if t is not nil. An offer that only came
// too late, or from the wrong capital, says nothing about its text.
func (t *Talks) noteRefused(m *terms.Move, why terms.Refusal) {
	switch {
	case t == nil || why == terms.RefusedVersion || why == terms.RefusedNotAllowed || why == terms.RefusedNoChange:
	case m.Verb == terms.VerbAmend && t.Outcome == terms.Open:
		t.refused = append(t.refused, terms.Amended(t.Last().Text, m.Set, m.Drop))
	case m.Verb == terms.VerbPropose && t.spoken && m.Draft != nil:
		t.refused = append(t.refused, terms.Amended(nil, m.Draft.Terms, nil))
	}
}

// lift forgets the vetoes of a capital against values that the present text has.
func (t *Talks) lift(capital string) {
	for _, at := range t.vetoes {
		v := &t.Versions[at[0]]
		if a := &v.Answers[at[1]]; a.By == capital && len(a.Citing) > 0 {
			changed := Changed(v.Text, t.Last().Text)
			a.lifted = a.lifted || !slices.ContainsFunc(a.Citing, func(id string) bool { return slices.Contains(changed, id) })
		}
	}
}
