package proof

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// inner indents what is said about one agreement.
const inner = "  "

// spokenFor reports whether a given key has made a move about a plan in a capital's name. A refused answer is told, too.
func (p *Proof) spokenFor(t *Text, id string) bool {
	return p.refusedGiven[seat{t.Plan, id}] || slices.ContainsFunc(t.ByGivenKey, func(a Act) bool { return a.Capital == id })
}

// describeText tells an agreement in the words of parley plans, and then what is signed of it. atEnd is from wordsAtEnd.
func (p *Proof) describeText(g *page, atEnd wording.Words, t *Text) {
	// The title is left out: its author could fill it with lines that look like those below.
	g.add("", "Agreed: %s, version %d, at move %d. Status at the end of this record, according to the rules:",
		exactPlanLabel(t.Plan), t.Version, t.AdoptedBy)
	charter := p.markedCharter(func(c *Capital) bool { return p.spokenFor(t, c.ID) })
	atEnd.Charter = charter // it differs only in names, which the account does not use
	view := p.provedView(t)
	view.ID, view.Terms = planLabel(view.ID), nil // a mark must not get into an article that names a capital
	view.Agreement = withExcerpts(*view.Agreement)
	var b strings.Builder
	_ = report.WritePlans(atEnd, &b, []terms.PlanView{view}, nil, g.style) // a Builder does not fail
	g.Line(strings.TrimSuffix(b.String(), "\n"))
	for _, s := range p.conductText(wording.WordsOf(charter).WithISODates(), t) {
		g.add(inner+inner, "%s", s)
	}
	if len(t.Terms) > 0 {
		g.add(inner+inner, "Terms:")
	}
	for _, article := range p.articles(t.Terms) {
		g.add(inner+inner+inner, "%s", article)
	}
	g.describeProvisions(t.Proposed)
	p.describeStages(g, t)
	p.describeConsents(g, t)
	p.describeActs(g, t)
	t.describeGiven(g)
	p.describeVouches(g, t)
}

// conductText returns sentences about who has signed what became of an agreement, and what is not proved of it.
func (p *Proof) conductText(w wording.Words, t *Text) []string {
	return slices.Concat(p.absenceText(w, t), findingText(w, t), p.extensionText(w, t), p.replacementText(w, t))
}

// findingText names who is behind each verified report that counts: the accuser alone can be enough for the rule.
func findingText(w wording.Words, t *Text) (sentences []string) {
	for _, r := range t.view.Agreement.Reports {
		if r.Is != terms.ReportFound || t.Proposed.VerifiedBy == nil {
			continue
		}
		sentences = append(sentences, fmt.Sprintf("The accusation %s against %s, under %s, was made by %s. "+
			"Verifiers that confirmed it: %s.",
			quoted(r.Text), w.Amid([]string{r.Against}), planLabel(t.Plan), w.Amid(r.By), cmp.Or(w.Amid(r.Confirmed), "none")))
	}
	return sentences
}

// provedView returns the plan without what only the absence of a move supports.
func (p *Proof) provedView(t *Text) terms.PlanView {
	view := *t.view
	view.Agreement, _ = p.provedAgreement(t)
	view.Title = ""
	return view
}

// wordsAtEnd returns Words that have the account of the whole record, with each plan under the id
// that label gives it. They know no comment of a move, and name no consent that is not proved.
// It reads the whole record, so do not call it for each plan.
func (p *Proof) wordsAtEnd(charter *terms.Charter, label func(string) string) wording.Words {
	omitted := map[seat]bool{}
	for i := range p.Agreed {
		t := &p.Agreed[i]
		for _, c := range p.Capitals {
			if !slices.Contains(t.Signed, c.ID) {
				omitted[seat{label(t.Plan), c.ID}] = true
			}
		}
	}
	w := wording.WordsForCommands(charter).Omitting(func(plan, capital string) bool { return omitted[seat{plan, capital}] })
	for _, e := range p.backup.Entries() {
		e.Move.Plan, e.Move.Text, e.Result.Events = label(e.Move.Plan), "", slices.Clone(e.Result.Events)
		for i := range e.Result.Events {
			e.Result.Events[i].Plan = label(e.Result.Events[i].Plan)
		}
		if e.Move.Draft != nil {
			e.Move.Draft = new(*e.Move.Draft)
			e.Move.Draft.Replaces = labels(e.Move.Draft.Replaces, label)
		}
		w.Book.Take(&e)
	}
	return w
}

func asItIs(id string) string { return id }

func (p *Proof) describeStages(g *page, t *Text) {
	procedure := p.backup.State.Charter().ProcedureOf(t.view)
	for i, s := range t.Stages {
		version := fmt.Sprintf("version %d", s.Version)
		if s.Version != t.Version {
			version += ", NOT THE ADOPTED VERSION,"
		}
		passed := *t.view
		passed.Version, passed.Terms = s.Version, t.vote.passed[i].text
		rule := ""
		if ballot := p.backup.State.BallotOf(&passed, s.Name); ballot != nil {
			rule = g.words.Rule(ballot.Rule())
		}
		if procedure.Stages[i].Silence == terms.SilenceConsent {
			rule += "; silence counts as consent"
		}
		g.add(inner, "%s passed %s at move %d. Members: %s. Rule: %s.",
			g.words.Stage(procedure.Name, s.Name), version, s.PassedBy, g.words.Amid(s.Members), rule)
	}
}

func (p *Proof) describeConsents(g *page, t *Text) {
	w := g.words
	if len(t.Signed) > 0 {
		g.add(inner, "Signed consent to these terms, under this rule: %s.", w.Amid(t.Signed))
	}
	for _, a := range t.Conditions {
		unmet := ""
		if a.Unmet {
			unmet = " That consent did not count."
		}
		g.add(inner, "%s consented only if %s (move %d).%s", w.Name(a.Capital), condition(w, *a.If), a.Move, unmet)
	}
	for _, a := range t.Comments {
		g.add(inner, "%s consent (move %d) has a comment: %s.", w.Whose(a.Capital), a.Move, quoted(a.Comment))
	}
	if len(t.Conditions)+len(t.Proposed.Requires) > 0 && p.GivenAfter(0) != nil {
		g.add(inner, "Whether a condition was met may depend on moves signed with a key that other capitals supplied.")
	}
	for _, id := range t.Signed {
		if c := p.byID[id]; c.since > 1 {
			g.add(inner, "The first key for %s was supplied by the capitals that admitted it, in move %d.",
				w.Amid([]string{id}), c.since)
		}
	}
	t.describeUnproven(g, inner, t.Unproven)
	if len(t.Silent) > 0 {
		g.add(inner, "Silence counted as consent, with no signed consent: %s.", w.Amid(t.Silent))
	}
	for _, id := range t.Silent {
		if by := p.byID[id].givenAt(t.AdoptedBy); by != nil {
			g.add(inner, "When the plan was adopted, only %s could sign that capital's vote.", givenKey(w, id, by))
		}
	}
}

func (t *Text) describeUnproven(g *page, indent string, ids []string) {
	if len(ids) > 0 {
		g.add(indent, "NOT PROVED: that the consent from %s to %s was for these terms and this rule.",
			g.words.Amid(ids), planLabel(t.Plan))
	}
}

// nouns names the answers that an expulsion can remove.
var nouns = map[terms.Verb]string{terms.VerbConsent: "consent", terms.VerbObject: "objection", terms.VerbVeto: "veto", terms.VerbAbstain: "abstention"}

// describeActs writes the signed moves that the words of parley plans leave out.
func (p *Proof) describeActs(g *page, t *Text) {
	w := g.words
	for _, a := range t.Objected {
		if !slices.Contains(t.view.Tally.Object, a.Capital) {
			g.add(inner, "%s objected in an earlier stage (move %d).", w.Name(a.Capital), a.Move)
		}
	}
	for _, x := range t.EarlierNoes {
		g.add(inner, "%s", x.words(w))
	}
	for _, a := range t.RefusedNoes {
		g.add(inner, "%s", p.refusedWords(w, t, a))
	}
	for _, a := range t.Removed {
		g.add(inner, "%s %s (move %d) was canceled by its expulsion.", w.Whose(a.Capital), nouns[a.Verb], a.Move)
	}
	for _, e := range t.denials {
		g.add(inner, "%s denied %s in move %d, but the rules did not count that move as a response to the accusation.",
			w.Name(e.Move.Capital), quoted(e.Move.Incident), e.Result.Sequence)
	}
	var unproven []string
	for _, a := range slices.SortedFunc(slices.Values(slices.Concat(t.Joined, t.Denounced)), func(a, b Act) int { return int(a.Move) - int(b.Move) }) {
		if a.Verb == terms.VerbDenounce {
			g.add(inner, "%s denounced the agreement (move %d).", w.Name(a.Capital), a.Move)
			continue
		}
		g.add(inner, "%s joined the agreement after its adoption (move %d).", w.Name(a.Capital), a.Move)
		if !p.byID[a.Capital].covers(t.vote.made) && !slices.Contains(slices.Concat(unproven, t.Unproven), a.Capital) {
			unproven = append(unproven, a.Capital)
		}
	}
	t.describeUnproven(g, inner, unproven)
}

// describeGiven writes a sentence for each given key that has acted.
func (t *Text) describeGiven(g *page) {
	for rest := t.ByGivenKey; len(rest) > 0; {
		first := rest[0]
		var moves []string
		var others []Act
		for _, a := range rest {
			if a.GivenBy != first.GivenBy {
				others = append(others, a)
			} else if a.If != nil {
				moves = append(moves, fmt.Sprintf("%s (move %d, only if %s)", a.Verb, a.Move, condition(g.words, *a.If)))
			} else {
				moves = append(moves, fmt.Sprintf("%s (move %d)", a.Verb, a.Move))
			}
		}
		g.add(inner, "NOT PROVED to be the capital's own (signed with %s): %s.",
			givenKey(g.words, first.Capital, first.GivenBy), text.Join(moves, "and"))
		rest = others
	}
}

func (p *Proof) describeVouches(g *page, t *Text) {
	w := g.words
	if len(t.Vouching) > 0 {
		g.add(inner, "The record up to the adoption is vouched for by %s.", w.Amid(t.Vouching))
	}
	for _, id := range t.GivenVouching {
		keys := p.byID[id].Keys
		key := keys[slices.IndexFunc(keys, func(k Key) bool { return k.VouchesUpTo >= t.AdoptedBy })]
		g.add(inner, "%s vouches for the record up to the adoption, which proves nothing about that capital.", text.UpperFirst(givenKey(w, id, key.GivenBy)))
	}
	if len(t.Vouching) == 0 {
		g.add(inner, "No capital vouches for the record up to move %d, so an earlier vote could be missing.", t.AdoptedBy)
		return
	}
	unheard := slices.DeleteFunc(slices.Clone(t.unanswered), func(id string) bool { return slices.Contains(t.Vouching, id) })
	if len(unheard) > 0 {
		g.add(inner, "A vote from %s could be missing: only a later move signed by the same capital can rule this out.",
			w.Amid(slices.Compact(slices.Sorted(slices.Values(unheard)))))
	}
}
