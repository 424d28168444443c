package tabled

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// OwnNotes is what the sender of a version must be told if it has the reader's assumed position.
const OwnNotes = "It shows this party’s assumed position, as worded in your own notes. Review it before you send it."

// positionOf returns the position that is assumed of a capital: the working texts that it proposes,
// and on which it has a vote.
func positionOf(s *model.Scenario, capital string) (all []terms.Setting) {
	for _, step := range s.Script {
		m := step.Move
		if m == nil || m.Verb != terms.VerbPropose || m.NoConsent || !isAuthor(step, capital) {
			continue
		}
		if p := s.Plan(m.Plan); p != nil && p.Working && HasVote(&s.Charter, &p.Draft, capital) {
			all = append(all, p.Draft.Terms...)
		}
	}
	return all
}

// HasVote reports whether a capital votes on a draft.
func HasVote(c *terms.Charter, d *terms.Draft, capital string) bool {
	isMember := func(x terms.Stage) bool { return slices.Contains(x.Members, capital) }
	return slices.ContainsFunc(c.Procedure(d.Procedure).Stages, isMember) || slices.Contains(c.Reserved(d.Terms), capital)
}

// showPosition lets the version name the reader's own column: its position, what it needs or accepts,
// and the articles of its red lines. The options that these list can be the positions of others.
func (t *Table) showPosition(p *model.Policy) {
	show := names(t.show).rewriter()
	show.Text(t.position)
	if t.position == nil || p == nil {
		return
	}
	isKeptOut := func(x terms.Test) bool { return t.isKeptOut(x.Term) }
	show.Tests(slices.DeleteFunc(slices.Concat(slices.Concat(p.Needs, p.Accepts)...), isKeptOut))
	for _, line := range p.RedLines {
		if cut := terse.Each(line, t.cutTest); !slices.ContainsFunc(cut, isEmpty) {
			show.Tests(cut)
		}
	}
}

// cutParty returns the reader's limits and points, as far as they concern what the version has. A need
// of something else stays if there are texts, which then miss it. So does a red line on one of its articles,
// but not among positions in words: an import records that only if it repeats the cell of another.
func (t *Table) cutParty(p model.Party, hasTexts bool) model.Party {
	scores := p.Scores
	p.Scores = nil
	for _, x := range scores {
		if x.Test = t.cutTest(x.Test); t.canHold(x.Test) {
			p.Scores = append(p.Scores, x)
		}
	}
	if first := t.firstArticle(); p.Scores == nil && scores != nil && first != "" { // a walk-away counts only with points
		p.Scores = []model.Score{{Term: first, Test: terms.Test{Term: first, Op: terms.OpSet}}}
	}
	if p.Policy == nil {
		return p
	}
	cut := func(limits [][]terms.Test, cutTest func(terms.Test) terms.Test, keepAll, isRedLine bool) (kept [][]terms.Test) {
		for _, limit := range limits {
			limit = terse.Each(limit, cutTest)
			isInWords := t.position != nil || t.own.Written[limit[0].Term] != nil
			isAlone := isRedLine && !isInWords && len(limit) == 1 && t.needed.has(name{term: limit[0].Term})
			if keepAll || isAlone || !slices.ContainsFunc(limit, func(x terms.Test) bool { return !t.canHold(x) }) {
				kept = append(kept, limit)
			}
		}
		return kept
	}
	own := *p.Policy
	singles := terse.Each(slices.Concat(own.Accepts...), func(x terms.Test) []terms.Test { return []terms.Test{x} })
	own.RedLines = cut(own.RedLines, t.keepingAlternatives(terms.OpNot), false, true)
	own.Needs = cut(own.Needs, t.keepingAlternatives(terms.OpIn), hasTexts, false)
	own.Accepts = cut(singles, t.cutTest, false, false)
	p.Policy = &own
	return p
}

// cutTest returns a test without the listed values that the version does not have. A number or a yes
// stays, since it is no option that somebody has thought of.
func (t *Table) cutTest(x terms.Test) terms.Test {
	if x.Op == terms.OpIn || x.Op == terms.OpNot {
		x.Values = slices.DeleteFunc(slices.Clone(x.Values), func(v terms.Value) bool {
			value := nameOf(x.Term, v)
			return value.value != "" && !t.needed.has(value)
		})
	}
	return x
}

// keepingAlternatives returns cutTest for limits in which op lists what would satisfy the reader. If only some
// of those values remain, a placeholder stands for the rest, or the limit would seem stricter than it is.
func (t *Table) keepingAlternatives(op terms.Op) func(terms.Test) terms.Test {
	return func(x terms.Test) terms.Test {
		cut := t.cutTest(x)
		if x.Op != op || len(cut.Values) == 0 || len(cut.Values) == len(x.Values) {
			return cut
		}
		if x.Values[0].Kind != terms.KindChoice { // a duration has no placeholder, and no words of others
			return x
		}
		t.unnamed.put(nameOf(x.Term, otherValue))
		cut.Values = append(cut.Values, otherValue)
		return cut
	}
}

func isEmpty(x terms.Test) bool { return x.Op == terms.OpIn && len(x.Values) == 0 }

// canHold reports whether a test that was cut can hold for a text of the version.
func (t *Table) canHold(x terms.Test) bool {
	return x.Holds(nil) || t.needed.has(name{term: x.Term}) && !isEmpty(x)
}

// firstArticle returns the article that the version met first, or "".
func (t *Table) firstArticle() string {
	for x, n := range t.needed {
		if n == 1 {
			return x.term
		}
	}
	return ""
}

// Notices tells the sender what [Table.Cut] has withheld, and whether the version has the reader's assumed position.
func (t *Table) Notices() []string {
	whole := t.whole
	var rows []string
	for _, x := range whole.Charter.Terms {
		if slices.ContainsFunc(t.position, func(own terms.Setting) bool { return own.Term == x.ID }) {
			rows = append(rows, text.Quoted(text.OneLine(x.Name())))
		}
	}
	notes := slices.Concat(borrowed(whole, t.reader), t.private.keptBack(whole))
	if rows != nil {
		notes = append(notes, OwnNotes+" They are on "+text.Join(rows, "and")+".")
	}
	return notes
}
