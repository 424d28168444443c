package briefing

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// papersTable returns some papers, with the standing of each party.
func (t *Talks) papersTable(papers []*paper) *doc.Table {
	var ids []string
	for _, p := range papers {
		ids = append(ids, terse.Each(t.standings(p), func(x standing.Standing) string { return x.Party })...)
	}
	slices.Sort(ids)
	ids = t.alphabetical(slices.Compact(ids))
	table := &doc.Table{Head: []string{"Plan", "Who does not consent", "The others"}, Widths: []int{28, 47, 25}}
	if len(ids) <= mostColumns {
		table = &doc.Table{Head: append([]string{"Plan"}, terse.Each(ids, t.w.Name)...), Widths: widths(32-len(ids), len(ids)),
			Names: len(ids)}
	}
	for _, p := range papers {
		row := make([]doc.Text, len(table.Head)-1)
		origin := t.origin(p)
		if old := t.w.Replaced(&p.plan.Draft); old != "" {
			origin += "; replaces " + old
		}
		switch {
		case p.holder != "" && slices.ContainsFunc(p.text, func(x terms.Setting) bool { return t.unreadIn(p, x.Term) != "" }):
			origin += "; only partly read, so no vote is computed"
		case len(ids) > mostColumns:
			row = t.tally(p)
		default:
			for _, x := range t.standings(p) {
				style, word, detail := t.words(p, x)
				if detail != "" && !x.Refuses() && x.If == nil && x.Met == nil { // it does not continue the word
					detail = "(" + detail + ")"
				}
				row[slices.Index(ids, x.Party)] = doc.In(style, word).And(doc.Plain, terse.Only(detail != "", " "+detail)).And(doc.Below, t.points(x))
			}
		}
		table.Groups = append(table.Groups, doc.Group{Number: p.letter, Title: doc.In(doc.Bold, p.title).And(doc.Below, origin), Rows: [][]doc.Text{row}})
	}
	return table
}

var styles = map[standing.Kind]doc.Style{standing.Accepts: doc.Yes, standing.Objects: doc.No, standing.Vetoes: doc.No, standing.HoldsBack: doc.No,
	standing.Notice: doc.No, standing.Quit: doc.No, standing.Excluded: doc.No}

// words writes a standing for a cell.
func (t *Talks) words(p *paper, x standing.Standing) (style doc.Style, word, detail string) {
	unanswered := x.Is >= standing.NoAnswer && x.Is <= standing.AskedAgain
	switch {
	case t.saidOnly && unanswered && x.Fate == "":
		x.Is, word = 0, "no vote recorded"
	case t.reader != "" && x.Is == standing.NoKnownObjection: // what is known of a party is the author's secret
		return doc.Plain, x.Word(), ""
	case x.Met != nil:
		return doc.Plain, x.WordBeforeCondition(), t.w.Condition(*x.Met)
	case x.Is == standing.AcceptsIf, x.Answer == standing.AcceptsIf && !x.Late && !x.Void:
		return doc.Plain, x.WordBeforeCondition(), t.book.Detail(x)
	default:
		word, detail = x.Word(), t.book.Detail(x)
	}
	// Who consented to a text does not refuse it, whatever is assumed of it.
	if unanswered || x.Is == standing.SilentConsent && p.agreement() == nil {
		if limits := t.expected(x.Party, p.text); limits.Refuses() {
			refusal := strings.Join(filled(limits.Word(), t.book.Detail(limits)), " ")
			detail = strings.Join(filled(detail, refusal), "; ")
		}
	}
	if x.Unsure {
		return doc.Ask, word, detail
	} else if x.Refuses() {
		return doc.No, word, detail
	}
	return styles[x.Is], word, detail
}

func (t *Talks) points(x standing.Standing) string {
	return terse.Only(x.Limits.Scored, text.Points(x.Limits.Points)+terse.Only(x.Limits.WalkAway != 0, ", walks away below "+x.Limits.WalkAway.String()))
}

// tally returns two cells for many parties: it names those who do not consent, and counts the others.
func (t *Talks) tally(p *paper) []doc.Text {
	var order []string
	named, style, counts := map[string][]string{}, map[string]doc.Style{}, map[string]int{}
	for _, x := range t.standings(p) {
		s, word, detail := t.words(p, x)
		detail = strings.Join(filled(detail, terse.Only(x.Limits.TooFewPoints(), t.points(x))), "; ")
		counts[word]++
		if counts[word] == 1 {
			order, style[word] = append(order, word), s
		}
		if !x.Consents() && x.Is != standing.NotAsked {
			named[word] = append(named[word], t.amid(x.Party)+terse.Only(detail != "", " ("+detail+")"))
		}
	}
	var against doc.Text
	var others []string
	for _, word := range order {
		if named[word] == nil {
			others = append(others, word+": "+strconv.Itoa(counts[word]))
		} else {
			against = against.And(doc.Plain, terse.Only(against != nil, " ")).And(cmp.Or(style[word], doc.Bold), word).And(doc.Plain, ": "+strings.Join(named[word], ", ")+".")
		}
	}
	return []doc.Text{against, doc.In(doc.Plain, strings.Join(others, " · "))}
}

// standings returns where the parties stand on a paper, in alphabetical order. For the mediator, a
// computed answer is what the limits give: a run does not ask those who come after the deciding vote.
func (t *Talks) standings(p *paper) []standing.Standing {
	if p.standings != nil {
		return p.standings
	}
	if p.view == nil || p.amendedLater {
		for _, id := range t.alphabetical(t.book.Parties(p.plan.Draft.Procedure, p.text)) {
			p.standings = append(p.standings, t.expected(id, p.text))
		}
		return p.standings
	}
	p.standings = t.book.Alphabetical(t.book.All(p.view, true))
	for i, x := range p.standings {
		silent := x.Is == standing.NotAsked || x.Is == standing.NoAnswer
		unsaid := x.Computed && x.Is != standing.Own || silent && (!t.hasHistory() || feasible.PartyOf(t.s, x.Party).Policy != nil)
		if unsaid && t.reader == "" {
			p.standings[i] = t.expected(x.Party, p.text)
		} else if x.Is == standing.Accepts && t.said.Against(x.Party, p.text) != nil && !t.isSigned(p) {
			p.standings[i] = t.laterNo(p, x)
		}
	}
	return p.standings
}

// laterNo returns the no that a party said after its consent x. In the run with the policies, the vote was over by then.
func (t *Talks) laterNo(p *paper, x standing.Standing) standing.Standing {
	alone := viewIn(t.alone, p.plan.ID)
	for _, said := range t.alone.All(&alone, true) {
		if said.Party == x.Party && said.Refuses() {
			said.Limits = x.Limits
			return said
		}
	}
	return x
}

// expected returns what follows for a party from its limits, without the stale ones.
func (t *Talks) expected(party string, text []terms.Setting) standing.Standing {
	book := *t.book
	book.Scenario = t.assumed
	return book.Expected(party, text)
}

// origin says who tabled a paper.
func (t *Talks) origin(p *paper) string {
	switch {
	case p.from != nil:
		return "No forecast"
	case p.holder != "":
		return "Assumed, not proposed"
	case p.plan.Working:
		return "Private draft, not proposed"
	case p.by != "":
		return "Proposed by " + t.amid(p.by) + terse.Only(p.amendedLater || p.view != nil && t.wasAmended(p), ", and amended")
	}
	return "Not proposed"
}

// letters names papers in a narrow column.
func letters(papers []*paper) string {
	if len(papers) > 2*mostColumns {
		return text.Count(len(papers), "plan")
	}
	return strings.Join(terse.Each(papers, func(p *paper) string { return p.letter }), ", ")
}

// wasAmended reports whether a said move has changed a paper since it was last proposed.
func (t *Talks) wasAmended(p *paper) bool {
	for _, e := range slices.Backward(t.book.Record) {
		if m := &e.Move; m.Plan == p.plan.ID && !e.Result.Refused && (m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend) {
			return m.Verb == terms.VerbAmend
		}
	}
	return false
}
