package scenarios

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// withBase returns a plan together with all that it takes from the plan under its key "based_on":
// the terms that it neither sets nor lists under "without", and the other keys that it does not
// have. The title, the mark "working" and the steps are not taken: a step's name belongs to one
// plan. chain has the plans that led here.
func (p *parser) withBase(plans value, id string, chain ...string) value {
	own := p.planTerms(plans.at(id))
	name, given := own.get("based_on")
	if !given {
		if x, has := own.get("without"); has && len(chain) == 0 && len(p.termIDs(x)) > 0 {
			p.warn(x.atKey(), `"without" has no effect unless the plan has "based_on"; remove it`)
		}
		return own
	}
	chain = append(chain, id)
	switch word := p.word(name); {
	case !plans.has(word):
		p.rejectUnknown(name, "plan", namesOf(plans.entries, func(e *entry) string { return e.key }))
		return own
	case slices.Contains(chain, word):
		p.reject(name, `plan %q would be based on itself; remove "based_on" from one of the plans and list its terms in full`, id)
		return own
	}
	base := p.withBase(plans, name.text, chain...)
	p.used[child("plans", name.text)] = true
	if base.has("steps") && !own.has("steps") {
		p.warn(name, `obligations are not inherited from %q; if %q needs them, add them to its "steps" under different names`,
			name.text, id)
	}
	p.addWork(name.pos, nodeWork*len(base.at("terms").entries))
	without, ownTerms := p.termIDs(own.at("without")), own.at("terms").node
	own.node = filledFrom(own.node, base.node, "title", "steps", "working", "without")
	for i, e := range own.entries {
		if e.key == "terms" && (ownTerms.kind == mapping || ownTerms.kind == null) {
			own.entries[i].value = filledFrom(ownTerms, base.at("terms").node, without...)
		}
	}
	return own
}

// filledFrom returns a mapping with the entries of own, and those of base whose keys own lacks.
func filledFrom(own, base *node, except ...string) *node {
	n, taken := &node{kind: mapping, pos: own.pos, entries: slices.Clone(own.entries)}, map[string]bool{}
	for _, e := range own.entries {
		taken[e.key] = true
	}
	for _, e := range base.entries {
		if !taken[e.key] && !slices.Contains(except, e.key) {
			n.entries = append(n.entries, e)
		}
	}
	return n
}

// Wording is the language of an article, which documents print. A run ignores it.
type Wording struct {
	Test terms.Test // the term, and the values for which the wording stands
	Text string     // "{value}" in it stands for the value
}

// wording reads the key "wording" of a term: one text, or a text for each value. The one text of a
// flag is what the article says if the flag is true.
func (p *parser) wording(t *terms.Term, v value) {
	add := func(test terms.Test, x value) {
		p.scenario.Wordings = append(p.scenario.Wordings, Wording{test, p.text(x)})
	}
	switch {
	case v.kind == null || t.Kind == "":
	case v.kind == mapping:
		for _, e := range v.entries {
			add(p.scoreTest(t, v.keyOf(e)), v.valueOf(e))
		}
	case t.Kind == terms.KindFlag:
		add(terms.Test{Term: t.ID, Op: terms.OpIn, Values: []terms.Value{terms.Flag(true)}}, v)
	default:
		add(terms.Test{Term: t.ID, Op: terms.OpSet}, v)
	}
}

// WordingOf returns the language of an article with one value, or "" if the file gives none. label
// is the value in words.
func (s *Scenario) WordingOf(x terms.Setting, label string) string {
	for _, w := range s.Wordings {
		if w.Test.Term == x.Term && w.Test.Holds([]terms.Setting{x}) {
			return strings.ReplaceAll(w.Text, "{value}", label)
		}
	}
	return ""
}
