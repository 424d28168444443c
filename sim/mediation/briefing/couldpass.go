package briefing

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// question asks what could pass, of some rival drafts.
type question struct {
	*Talks
	Answer
	family *family
	drafts []*paper // the papers that the answer is about
	shown  *paper   // in the workbench, the paper that offers change; else nil

	supposed  []string // the parties whose consent the search supposes
	unwilling []string // those of them whose policy consents to no text
}

// couldPass returns the answer for a family of drafts.
func (t *Talks) couldPass(f *family) Answer {
	q := &question{Talks: t, family: f, drafts: f.drafts()}
	q.answer(t.prospectOf(f))
	for _, p := range f.papers {
		if !slices.Contains(q.drafts, p) && t.wouldBeAdopted(p) && !t.inWords(f) {
			q.say(text.UpperFirst(t.named(p)) + terse.Only(p.from == nil, ", a private draft,") + " would be adopted." +
				terse.Only(p.from != nil, " That is not a forecast."))
		}
	}
	return q.Answer
}

// about returns the question of what could pass of one paper, and what the search finds. It is that of
// its family, unless the paper is a text that the analyst tries, and the family has a deal.
func (t *Talks) about(p *paper) (*question, *feasible.Prospect) {
	f := t.familyOf(p)
	q := &question{Talks: t, family: f, drafts: f.drafts()}
	if t.isOpen(f) && (!p.isTried() || p.unwritten || t.inWords(f) || !t.draft(p).Adopted && t.outlook(f).Ways != nil) {
		return q, t.prospectOf(f)
	}
	q.drafts = []*paper{p}
	return q, t.prospectFrom(p)
}

// answer words what the search has found.
func (q *question) answer(found *feasible.Prospect) {
	p, first, several := found.Supposed(), q.drafts[0], len(q.drafts) > 1
	q.supposed = blocked(found)
	q.unwilling = terse.Each(terse.Filter(found.Blocked, func(x feasible.Stand) bool { return !x.Scripted }), func(x feasible.Stand) string { return x.Capital })
	switch {
	case q.inWords(q.family):
		q.compareWords()
	case !several && q.wouldBeAdopted(first):
		q.wouldPass(first)
	case q.onlyDiffer(q.family) && (q.shown == nil || !q.shown.isTried()):
		q.differ(count(q.matrixOf(q.family).Articles, q.matrixOf(q.family).Differs))
	case !p.CanPass:
		q.noDeal(p)
	case first.unwritten, len(first.text) == 0 && first.view == nil:
		q.withoutDraft(p)
	case !several && p.AsIs != nil:
		q.passes(p.AsIs[0])
	case several || q.isPosition(first):
		q.eachPaper()
	default:
		q.nearest(p.Nearest)
	}
	q.noteDeadlock(p)
	q.say(q.unreadWarning())
	for _, d := range q.drafts {
		q.say(q.brokenConstraint(d))
	}
}

// blocked returns the parties whose consent a search supposes.
func blocked(found *feasible.Prospect) []string {
	return terse.Each(found.Blocked, func(x feasible.Stand) string { return x.Capital })
}

// isPosition reports whether a party with a vote stands behind a paper, or wrote its last version.
func (q *question) isPosition(p *paper) bool {
	author := p.holder
	if last := q.said.Last(p.plan.ID); last != nil && !p.isTried() {
		author = last.Author
	}
	return slices.Contains(q.matrixOf(q.family).Parties, author)
}

// onlyDiffer reports whether all that is known of a family is that its papers differ.
func (t *Talks) onlyDiffer(f *family) bool {
	m := t.matrixOf(f)
	return !t.hasLimits(f) && slices.ContainsFunc(m.Articles, m.Differs) && t.settled(f) == nil
}

// differ answers if no limit is recorded, and the papers differ on n articles.
func (q *question) differ(n int) {
	of := len(q.matrixOf(q.family).Articles)
	words := fmt.Sprintf("The plans differ on %d of %s.", n, text.Count(of, "term"))
	q.headline(onlyDiffer, text.Unsure, words+terse.Only(!q.hasUnread(), " No limit is recorded."), n, of)
	q.say("A plan says what a party asks for, not what it would refuse.")
}

// wouldPass answers for the only paper, if the run adopts it. While there is a party to ask, it only could pass.
func (q *question) wouldPass(p *paper) {
	d, name := q.search().Adopted(q.draft(p)), text.UpperFirst(q.named(p))
	isKnown := d.Grounds().Ask == nil
	if isKnown {
		q.headline(wouldBeAdopted, text.Good, name+" would be adopted.")
	} else {
		q.notRuledOut(d)
	}
	q.say(terse.Only(p.from != nil, "It is not a forecast."))
	if failed := wording.FailedRequirement(p.view, q.book.State.Plans()); failed != nil {
		q.Headline = name + terse.Only(isKnown, " would be adopted, but") + " could not enter into force."
		q.say("It requires " + q.w.Plan(failed.ID) + ".")
	}
	q.restsOnParties(d, nil)
}

// notRuledOut heads the answer for the only paper, if no limit blocks it.
func (q *question) notRuledOut(d *feasible.Deal) {
	if name := q.named(q.drafts[0]); d.Refusing == nil {
		q.headline(passes, text.Unsure, "No known limit rules out "+name+".")
	} else {
		q.headline(outvotes, text.Unsure, text.UpperFirst(name)+" could pass, but not unanimously.")
	}
}

// passes answers for the only paper, if it could pass as it is.
func (q *question) passes(d *feasible.Deal) {
	name, supposed, unwilling := q.named(q.drafts[0]), q.supposed, countedOn(d, q.unwilling)
	if len(unwilling) > 0 {
		q.headline(needsConsent, text.Unsure, text.UpperFirst(name)+" would not pass.")
		q.say("With the consent of " + q.parties(unwilling) + ", it could.")
		supposed = terse.Filter(supposed, func(id string) bool { return !slices.Contains(unwilling, id) })
	} else {
		q.notRuledOut(d)
	}
	q.restsOnParties(d, supposed)
}

// restsOnParties says who would refuse a deal, whom to ask, and what it leaves out.
func (q *question) restsOnParties(d *feasible.Deal, supposed []string) {
	q.say(terse.Only(d.Refusing != nil, "It is "+q.opposition(d)+", whose consent it does not need."))
	g, notKnown := d.Grounds(), ": this deal is not known to suit "
	if q.drafts[0].unwritten {
		notKnown = ": no such deal is known to suit "
	}
	q.say(terse.Only(g.Ask != nil, "Ask "+q.parties(g.Ask)+notKnown+terse.Plural(len(g.Ask), "it.", "them.")))
	q.say(terse.Only(g.IfOnly != nil, "The consent of "+q.parties(g.IfOnly)+" has a condition."))
	q.suppose(terse.Filter(countedOn(d, supposed), func(id string) bool { return !slices.Contains(g.Ask, id) && !slices.Contains(g.IfOnly, id) }), g.Blank)
	var missing []string
	for _, a := range q.matrixOf(q.family).Articles {
		inDraft := slices.ContainsFunc(q.family.drafts(), func(p *paper) bool { return feasible.ValueIn(p.text, a.ID) != nil })
		if inDraft && feasible.ValueIn(d.Text, a.ID) == nil && d.Tied == nil {
			missing = append(missing, a.ID)
		}
	}
	q.say(terse.Only(missing != nil, "It leaves out "+q.articles(missing...)+"."))
}

// countedOn returns those of some parties that a deal does not pass against.
func countedOn(d *feasible.Deal, parties []string) []string {
	return terse.Filter(parties, func(id string) bool { return d.Tied != nil || !slices.Contains(d.Refusing, id) })
}

// opposition says who refuses a deal. A party without a policy has no limits, so its objection is not called one.
func (q *question) opposition(d *feasible.Deal) string {
	hasNoPolicy := func(id string) bool { return feasible.PartyOf(q.s, id).Policy == nil }
	switch count(d.Refusing, hasNoPolicy) {
	case 0:
		return "outside the limits of " + q.outvoted(d)
	case len(d.Refusing):
		return "against an objection by " + q.outvoted(d)
	}
	return "against the limits or objections of " + q.outvoted(d)
}

// outvoted names the parties that refuse a deal. If that depends on the text, it counts them.
func (q *question) outvoted(d *feasible.Deal) string {
	if d.Tied != nil {
		return standing.Number(len(d.Refusing)) + terse.Plural(len(d.Refusing), " party", " parties")
	}
	return q.parties(d.Refusing)
}

// suppose names the parties whose consent an answer supposes, and those of which nothing is recorded.
func (q *question) suppose(supposed, blank []string) {
	q.say(terse.Only(supposed != nil, "This assumes consent from "+q.parties(supposed)+"."),
		terse.Only(blank != nil, "Nothing is recorded about what "+q.parties(blank)+" would take."))
}

// parties names parties inside a sentence, and counts them if they are very many.
func (t *Talks) parties(ids []string) string {
	if len(ids) > 8*mostColumns {
		return fmt.Sprint(len(ids), " parties")
	}
	return t.amid(ids...)
}

func (q *question) article(term string) *matrix.Article { return q.matrixOf(q.family).Article(term) }
