package briefing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Rule says who must accept a text, without a full stop.
func Rule(w wording.Words, c *terms.Charter, procedure string, settings []terms.Setting) string {
	p := c.Procedure(procedure)
	stage := &p.Stages[0]
	onlyMembers := !slices.ContainsFunc(c.Reserved(settings), func(id string) bool { return !slices.Contains(stage.Members, id) })
	switch n := len(stage.Members); {
	case len(p.Stages) > 1:
		return "It must pass " + standing.Number(len(p.Stages)) + " stages"
	case n > 1 && onlyMembers && stage.Silence != terms.SilenceConsent && (stage.Rule.Kind == terms.RuleUnanimous || stage.Rule.Kind == terms.RuleConsentOf && len(stage.Rule.Capitals) == n):
		return text.UpperFirst(standing.AllOf(n)) + " must accept"
	case stage.Silence == terms.SilenceConsent:
		return "It passes if " + w.StageRule(p, stage.Name, settings) + ". Silence counts as consent"
	}
	return "It passes if " + w.StageRule(p, stage.Name, settings)
}

func (t *Talks) rule(p *paper) string {
	return Rule(t.w, &t.s.Charter, p.plan.Draft.Procedure, p.text) + "."
}

func (t *Talks) title() string { return cmp.Or(text.OneLine(t.s.Title), t.s.ID) }

// hasDates reports whether the scenario has a start. Without one, its days mean nothing to a reader.
func (t *Talks) hasDates() bool { return t.s.Dating != model.DayNumbers }

func (t *Talks) alphabetical(ids []string) []string {
	return slices.Compact(feasible.Alphabetical(&t.s.Charter, ids))
}

// names writes parties at the beginning of a sentence or a cell, and amid writes them inside one.
func (t *Talks) names(ids ...string) string { return t.w.ListAll(t.alphabetical(ids)) }
func (t *Talks) amid(ids ...string) string  { return t.w.Amid(t.alphabetical(ids)) }

// articles names terms: "articles 1, 3 to 7 and 9".
func (t *Talks) articles(ids ...string) string { return standing.Articles(&t.s.Charter, ids) }

// scoresOf returns the lines of a party's score sheet that are about a term.
func scoresOf(s *model.Scenario, party, term string) []model.Score {
	return terse.Filter(feasible.PartyOf(s, party).Scores, func(x model.Score) bool { return x.Term == term })
}

func count[T any](all []T, is func(T) bool) int { return len(terse.Filter(all, is)) }

func byKey[T any](all []T, key func(T) string) map[string]T {
	m := map[string]T{}
	for _, x := range all {
		m[key(x)] = x
	}
	return m
}

// counted writes "one change" or "two changes".
func counted(n int, one string) string {
	return standing.Number(n) + " " + terse.Plural(n, one, one+"s")
}

// filled returns the texts that are not empty.
func filled(all ...string) []string { return terse.Filter(all, func(s string) bool { return s != "" }) }

// mostItems is how many items a sentence lists. The others are counted.
const mostItems = 8

// some joins the first items of a list, and counts the others.
func some(items []string, conjunction string) string {
	if len(items) > mostItems+1 {
		items = append(items[:mostItems:mostItems], fmt.Sprint(len(items)-mostItems, " more"))
	}
	return text.Join(items, conjunction)
}

// widths divides what the first column leaves among n others.
func widths(first, n int) []int {
	return append([]int{first}, slices.Repeat([]int{(100 - first) / max(n, 1)}, n)...)
}

// sentence ends some words with a full stop, unless they end with a quotation that has its own.
func sentence(words string) string {
	words = text.OneLine(words)
	if slices.ContainsFunc([]string{".”", "!”", "?”"}, func(end string) bool { return strings.HasSuffix(words, end) }) {
		return words
	}
	return words + "."
}
