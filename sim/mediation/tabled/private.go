package tabled

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/text"
)

// This file finds the words of a scenario that may be private although a paper has them. It looks at the words
// themselves, since a file does not say which release has imported it, or what that release has overlooked.

// private is what a version keeps back.
type private struct {
	rows   []string                 // by id
	values map[string][]terms.Value // by article
	gaps   map[string][]string      // by article: the papers of which not even a value without a name can go out
	units  []string                 // the articles whose units are kept back
	plans  []string                 // the papers whose titles are kept back, in the order in which they were proposed
	notes  []string                 // for the sender, on all but the rows

	named, namedByOthers set // by the moves of the version
}

// touches reports whether some value of an article is kept back.
func (p *private) touches(term string) bool {
	return slices.Contains(p.rows, term) || p.values[term] != nil || p.gaps[term] != nil
}

// Withheld returns the ids of the articles that no party's version names. It must not depend on any party's limits.
// A row from which a move computes a date or a condition, such as "How long", is no row of remarks.
func Withheld(s *model.Scenario) (ids []string) {
	computed := set{}
	for _, m := range scripted(s) {
		computed.addComputed(m)
	}
	for _, x := range s.Charter.Terms {
		mayBeRemarks := remarks.MayBe(x.Title) && !computed.has(name{term: x.ID})
		looksPrivate := mayBeRemarks || remarks.MentionsLimit(x.Name())
		if slices.Contains(s.Withheld, x.ID) || looksPrivate && !slices.Contains(s.NotWithheld, x.ID) {
			ids = append(ids, x.ID)
		}
	}
	return ids
}

// keptBack tells the sender of a version what it lacks because it may be private.
func (p *private) keptBack(whole *model.Scenario) (notes []string) {
	for _, id := range p.rows {
		note := leftOut(whole, id)
		if x := whole.Charter.Term(id); remarks.MayBe(x.Title) {
			note += " It may contain your private notes. If it is an issue, " + toSend
		} else if remarks.MentionsLimit(x.Name()) {
			note += " Its title mentions a limit. Keep only the public wording, or " + toSend
		}
		notes = append(notes, note)
	}
	return append(notes, p.notes...)
}

// leftOut tells the sender that a version does not name an article.
func leftOut(s *model.Scenario, id string) string {
	note := quoted(s.Charter.Term(id).Name()) + " is left out"
	if slices.ContainsFunc(s.Plans, func(p model.Plan) bool { return !p.Working && settingOf(&p, id) != nil }) {
		return note + ", and is shown as withheld in the proposed plans."
	}
	return note + "."
}

const toSend = "set “withheld: false” on the term."

func quoted(words string) string { return text.Quoted(text.OneLine(words)) }

func privateIn(s *model.Scenario, reader string, moves []takenMove) *private {
	p := &private{rows: Withheld(s), values: map[string][]terms.Value{}, gaps: map[string][]string{}}
	p.named, p.namedByOthers = set{}, set{}
	for _, m := range moves {
		names(p.named.add).move(m.Move)
		p.addTitle(m.Move)
		if m.Capital != reader && m.Verb != terms.VerbPropose { // a plan can have several proposers: see addValue
			names(p.namedByOthers.add).move(m.Move)
		}
	}
	for i := range s.Plans {
		if !s.Plans[i].Working {
			p.addPaper(s, &s.Plans[i])
		}
	}
	for i := range s.Charter.Terms {
		x := &s.Charter.Terms[i]
		if slices.Contains(p.rows, x.ID) || slices.Contains(s.NotWithheld, x.ID) {
			continue
		}
		for _, option := range x.Options {
			p.addValue(s, x, terms.Choice(option), reader)
		}
		if x.Kind == terms.KindQuantity {
			p.addRange(s, x, reader)
		}
	}
	for _, w := range s.Wordings {
		if isPrivateOn(s, w.Test.Term, w.Text) {
			p.noteWords(w.Text, s.Charter.Term(w.Test.Term))
		}
	}
	return p
}

// WithheldWords returns the titles, values and units of some plans that a redacted copy would withhold.
// It has nothing of the articles that [Withheld] returns.
func WithheldWords(s *model.Scenario, plans []model.Plan) (words []string) {
	var moves []takenMove
	for _, plan := range plans {
		moves = append(moves, takenMove{Move: terms.Move{Verb: terms.VerbPropose, Plan: plan.ID, Draft: &plan.Draft}})
	}
	p := privateIn(s, "", moves)
	for _, id := range p.plans {
		words = append(words, s.Plan(id).Draft.Title)
	}
	for _, x := range s.Charter.Terms {
		for _, v := range p.values[x.ID] {
			if p.named.has(nameOf(x.ID, v)) {
				words = append(words, labelOf(&x, v))
			}
		}
		if slices.Contains(p.units, x.ID) && remarks.MentionsLimit(x.Unit) {
			words = append(words, x.Unit)
		}
	}
	return words
}

// addTitle keeps back the title of a proposal, if it mentions a limit.
func (p *private) addTitle(m terms.Move) {
	if m.Draft == nil || !remarks.MentionsLimit(m.Draft.Title) || slices.Contains(p.plans, m.Plan) {
		return
	}
	p.plans = append(p.plans, m.Plan)
	p.notes = append(p.notes, fmt.Sprintf("The title of the plan %s is withheld because it mentions a limit. To disclose it, change the title.",
		quoted(m.Draft.Title)))
}

// isPrivateOn reports whether a wording of an article must be kept back.
func isPrivateOn(s *model.Scenario, term, words string) bool {
	return remarks.MentionsLimit(words) && !slices.Contains(s.NotWithheld, term)
}

func (p *private) noteWords(words string, x *terms.Term) {
	p.notes = append(p.notes, fmt.Sprintf("%s on %s is withheld because its cell mentions a limit. Keep only the public wording, or %s",
		quoted(words), quoted(x.Name()), toSend))
}

// PrivateHeading returns the heading, such as "North red line", because of which all values of a plan are withheld, or "".
func PrivateHeading(s *model.Scenario, plan *model.Plan) (culprit string) {
	if remarks.MentionsRedLine(plan.Draft.Title) {
		culprit = plan.Draft.Title
	}
	for _, c := range s.Charter.Capitals {
		if (remarks.Are(c.Name) || remarks.NamesLimit(c.Name)) && sponsors(s, c.ID, plan) {
			culprit = c.Name
		}
	}
	return culprit
}

// addPaper finds the gaps of a paper: the cells that were not read, and all its values if an import has made it
// of a column such as "North red line".
func (p *private) addPaper(s *model.Scenario, plan *model.Plan) {
	culprit := PrivateHeading(s, plan)
	for _, x := range s.Charter.Terms {
		isPrivate := culprit != "" && settingOf(plan, x.ID) != nil
		if isPrivate || isUnread(s, plan, x.ID) && len(x.ReservedTo) == 0 { // a gap must give nobody a veto
			p.gaps[x.ID] = append(p.gaps[x.ID], plan.ID)
		}
	}
	if culprit != "" {
		p.notes = append(p.notes, fmt.Sprintf("The values of the plan %s are withheld because %s could be a column of "+
			"remarks or limits. "+
			"Import the sheet again, or change that name.", plan.ID, quoted(culprit)))
	}
}

// addRange keeps back the number and the unit that a cell in doubt has given a range.
func (p *private) addRange(s *model.Scenario, x *terms.Term, reader string) {
	isPrivate := remarks.MentionsLimit(x.Unit)
	for i := range s.Plans {
		if isInDoubt(s, &s.Plans[i], x) {
			p.addValue(s, x, settingOf(&s.Plans[i], x.ID).Value, reader)
			isPrivate = isPrivate || !hasUnit(partyOf(s, reader), x)
		}
	}
	if isPrivate {
		p.units = append(p.units, x.ID)
		p.noteWords(x.Unit, x)
	}
}

// addValue keeps back a value whose cell is in doubt, unless that cell is the reader's.
func (p *private) addValue(s *model.Scenario, x *terms.Term, v terms.Value, reader string) {
	var ofReader, ofOthers, isTabled, inDoubt bool
	if v.Kind == terms.KindChoice {
		isTabled, ofOthers = p.named.has(nameOf(x.ID, v)), p.namedByOthers.has(nameOf(x.ID, v))
	}
	for i := range s.Plans {
		plan := &s.Plans[i]
		if its := settingOf(plan, x.ID); its == nil || !its.Value.Equal(v) {
			continue
		}
		isOwn := proposes(s, reader, plan)
		ofReader, ofOthers, isTabled = ofReader || isOwn, ofOthers || !isOwn, isTabled || !plan.Working
		inDoubt = inDoubt || isInDoubt(s, plan, x)
	}
	title := x.Label(v)
	namesLimit := remarks.MentionsRedLine(title) || isTabled && remarks.MentionsLimit(title)
	isPrivate := inDoubt || namesLimit
	givesIt := func(cell string) bool { return canGive(cell, x, v) && (ofReader || v.Kind == terms.KindChoice) }
	if !isPrivate || slices.ContainsFunc(partyOf(s, reader).Written[x.ID], givesIt) || ofReader && !ofOthers {
		return
	}
	p.values[x.ID] = append(p.values[x.ID], v)
	if isTabled || ofReader {
		p.noteWords(labelOf(x, v), x)
	}
}

func settingOf(p *model.Plan, term string) *terms.Setting {
	if i := slices.IndexFunc(p.Draft.Terms, func(x terms.Setting) bool { return x.Term == term }); i >= 0 {
		return &p.Draft.Terms[i]
	}
	return nil
}

// isAuthor reports whether a capital makes the proposal of a step. The capitals after the first only consent.
func isAuthor(proposal model.Step, capital string) bool {
	return len(proposal.By) > 0 && proposal.By[0] == capital
}

// proposes reports whether a capital is an author of a plan, and so may read the remarks in it.
func proposes(s *model.Scenario, capital string, p *model.Plan) bool {
	return slices.ContainsFunc(s.Script, func(x model.Step) bool {
		return x.Move != nil && x.Move.Verb == terms.VerbPropose && x.Move.Plan == p.ID && isAuthor(x, capital)
	})
}

// sponsors reports whether the proposal of a plan lists a capital, whose cells the plan may then contain.
// That can be a reason to withhold a text, but never to disclose one.
func sponsors(s *model.Scenario, capital string, p *model.Plan) bool {
	return slices.ContainsFunc(s.Script, func(x model.Step) bool {
		return x.Move != nil && x.Move.Verb == terms.VerbPropose && x.Move.Plan == p.ID && slices.Contains(x.By, capital)
	})
}
