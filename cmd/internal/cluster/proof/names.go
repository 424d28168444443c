package proof

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// plain matches an id or a name that cannot be read as a list, a sentence or another alphabet's copy of a word.
var plain = regexp.MustCompile(`^[A-Za-z0-9._-]+$`)

// Label writes an id, which can be any text in a file that somebody else has written.
func Label(id string) string {
	if plain.MatchString(id) {
		return id
	}
	return strings.ReplaceAll(strconv.QuoteToASCII(id), " ", `\x20`) // so it cannot be wrapped into lines of its own
}

// readable matches words in any alphabet, without a mark that ends a quotation or a sentence.
var readable = regexp.MustCompile(`^[\pL\pN]([\pL\pM\pN_'’,()&/-]|[ .][\pL\pN(&])*$`)

// planLabel writes the id of a plan. Quotation marks tell a name from a plain id that looks the same.
func planLabel(id string) string {
	if plain.MatchString(id) || !readable.MatchString(id) || utf8.RuneCountInString(id) > maxName {
		return Label(id)
	}
	return text.Quoted(id)
}

// exactPlanLabel adds the code points of a name, since letters of different alphabets can look the same.
func exactPlanLabel(id string) string {
	label, isASCII := planLabel(id), len(id) == utf8.RuneCountInString(id)
	if isASCII || label == Label(id) {
		return label
	}
	return label + " (" + Label(id) + ")"
}

// maxExcerpt is how many columns of a party's own words a sentence has. They then cannot fill a line of
// a terminal, where they would pass for a sentence of the summary.
const maxExcerpt = 60

// maxName is the same for the name of an admitted capital, which stands in many sentences.
const maxName = 32

// unquoted returns a party's words on one line, without a mark that would end a quotation.
func unquoted(s string) string {
	return text.OneLine(strings.NewReplacer("“", `"`, "”", `"`).Replace(s))
}

func excerpt(s string) string { return ansi.Truncate(unquoted(s), maxExcerpt, "…") }

func quoted(s string) string { return text.Quoted(excerpt(s)) }

// withExcerpts returns a copy of an agreement that has only excerpts of reports. It has no titles
// of steps, which the table would show without quotation marks: the provisions have them.
func withExcerpts(a terms.Agreement) *terms.Agreement {
	a.Steps, a.Violations, a.Reports = slices.Clone(a.Steps), slices.Clone(a.Violations), slices.Clone(a.Reports)
	for i := range a.Steps {
		x := &a.Steps[i]
		x.ID, x.Title, x.WaitsFor = Label(x.ID), "", labeller.Conditions(x.WaitsFor)
	}
	a.WaitsFor, a.While = labeller.Conditions(a.WaitsFor), labeller.Conditions(a.While)
	for i := range a.Violations {
		a.Violations[i].Text = excerpt(a.Violations[i].Text)
	}
	for i := range a.Reports {
		a.Reports[i].Text = excerpt(a.Reports[i].Text)
	}
	if end := a.Facts.Ending; end != nil && end.ReplacedBy != "" {
		a.Facts.Ending = new(*end)
		a.Facts.Ending.ReplacedBy = planLabel(end.ReplacedBy)
	}
	return &a
}

// labels returns the label of each id.
func labels(ids []string, label func(string) string) (all []string) {
	for _, id := range ids {
		all = append(all, label(id))
	}
	return all
}

// labeller replaces the ids of plans with labels, since a proposer chooses them.
var labeller = terms.Rewriter{Plan: planLabel, Visit: func(c *terms.Condition) { c.Is = excerpt(c.Is) }}

// condition writes as a clause that all of some conditions hold.
func condition(w wording.Words, all ...terms.Condition) string {
	return w.Condition(terms.Condition{All: labeller.Conditions(all)})
}

// charter returns a copy of p.named whose capitals the caller may change.
func (p *Proof) charter() *terms.Charter {
	charter := *p.named
	charter.Capitals = slices.Clone(charter.Capitals)
	return &charter
}

// namedCharter returns a copy of the charter in which no two capitals have the same name. Those who admit a capital choose
// its name, so an admitted one gets its id, unless the two are the same word.
func (p *Proof) namedCharter() *terms.Charter {
	charter := *p.backup.State.Charter()
	charter.Capitals = slices.Clone(charter.Capitals)
	fold := func(name string) string { return strings.ToLower(text.OneLine(name)) }
	uses := map[string]int{}
	for _, c := range p.Capitals {
		uses[fold(c.name)]++
	}
	for i, c := range p.Capitals {
		name, shared := c.name, uses[fold(c.name)] > 1
		switch {
		case c.since > 1 && (shared || !plain.MatchString(name) || !plain.MatchString(c.ID) || !strings.EqualFold(name, c.ID)):
			name = text.Quoted(ansi.Truncate(unquoted(name), maxName, "…")) + " (" + Label(c.ID) + ")"
		case shared:
			name += " (" + Label(c.ID) + ")"
		}
		charter.Capitals[i].Name = name
	}
	charter.Terms = slices.Clone(charter.Terms)
	for i, t := range charter.Terms {
		if charter.Rules().HasOpenAgenda() && !plain.MatchString(t.ID) { // a party has chosen it, and sentences quote a title
			charter.Terms[i].Title = excerpt(t.ID)
		}
	}
	return &charter
}

// articles writes a text word for word.
func (p *Proof) articles(text []terms.Setting) []string {
	charter := p.charter()
	charter.Terms = p.backup.State.Charter().Terms
	return wording.WordsOf(charter).Articles(text)
}

// markedCharter is for sentences that the rules write, which know nothing of keys. Its names say where
// the capital may not have acted itself: it has no key, or a given key has acted in its name.
func (p *Proof) markedCharter(given func(*Capital) bool) *terms.Charter {
	charter := p.charter()
	for i := range p.Capitals {
		switch c := &p.Capitals[i]; {
		case given(c):
			charter.Capitals[i].Name += " (or a key that others gave it)"
		case len(c.Keys) == 0:
			charter.Capitals[i].Name += " (unsigned)"
		}
	}
	return charter
}

// signers names those who have signed for an admission or an expulsion.
func signers(w wording.Words, s *Signers) string {
	var all []string
	for _, id := range s.Capitals {
		all = append(all, w.Amid([]string{id}))
	}
	for _, id := range s.GivenKeys {
		all = append(all, "the key given to "+w.Amid([]string{id}))
	}
	return text.Join(all, "and")
}

// givenKey names a given key: "a key that North gave to South".
func givenKey(w wording.Words, id string, by *Signers) string {
	return "a key that " + signers(w, by) + " gave to " + w.Amid([]string{id})
}
