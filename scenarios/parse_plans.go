package scenarios

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// plans reads the plans that the capitals can propose, as in plans: {truce: {terms: {...}}}.
func (p *parser) plans(v value) {
	entries := p.named(v, "{truce: {terms: {...}}}", keysOf["plan"])
	for _, e := range entries {
		p.checkPlanKeys(v, v.valueOf(e))
		of := p.withBase(v, e.key)
		p.wholePlans = append(p.wholePlans, of)
		p.scenario.Plans = append(p.scenario.Plans, Plan{ID: e.key, Pos: e.pos, Working: readKey(of, "working", p.bool), Draft: terms.Draft{
			Title:     cmp.Or(readKey(of, "title", p.text), e.name),
			Procedure: p.procedureOf(of), Terms: readKey(of, "terms", p.termValues)}})
		if hasSign(e.name) {
			p.scenario.Plans[len(p.scenario.Plans)-1].name = e.name
		}
	}
	for _, e := range entries { // first the steps of all plans, because the conditions of a plan can name any step
		p.nameSteps(e.key, v.valueOf(e))
	}
	chains := newReplacements(p.scenario.Plans)
	for i, e := range entries {
		draft := &p.scenario.Plans[i].Draft
		p.agreement(draft, p.wholePlans[i])
		draft.Replaces = p.replacedPlans(e.key, p.wholePlans[i].at("replaces"), chains)
		proposal := terms.Move{Verb: terms.VerbPropose, Plan: e.key, Draft: draft}
		if why := proposal.Malformed(); why != nil && len(p.problems) == 0 { // after a problem, the draft can be incomplete
			p.reject(v.keyOf(e), "this plan cannot be proposed: %s", why.Reason)
		}
	}
}

// replacedPlans reads the key "replaces" of a plan. It reports a cycle at the last of its plans in the file.
func (p *parser) replacedPlans(successor string, v value, chains replacements) (ids []string) {
	for _, x := range v.asList() {
		switch old := p.findPlan(x); {
		case old == nil:
		case old.ID == successor:
			p.reject(x, `plan %q cannot replace itself; name an earlier plan, or give it "replaces: []"`, successor)
		case slices.Contains(ids, old.ID):
			p.reject(x, "plan %q is listed twice; remove one", old.ID)
		case chains.succeeds(old.ID, successor):
			p.reject(x, `plans %q and %q would replace each other; remove "replaces" from the one that is adopted first`,
				old.ID, successor)
		default:
			ids = append(ids, old.ID)
		}
	}
	chains.add(successor, ids)
	return ids
}

// replacements knows which plans each plan replaces, directly or through others.
type replacements struct {
	index    map[string]int // of each plan, by id
	replaced []big.Int      // for each plan, a bit set of indexes
}

func newReplacements(plans []Plan) replacements {
	r := replacements{map[string]int{}, make([]big.Int, len(plans))}
	for i := range plans {
		r.index[plans[i].ID] = i
	}
	return r
}

// succeeds reports whether a plan replaces another.
func (r replacements) succeeds(plan, other string) bool {
	return r.replaced[r.index[plan]].Bit(r.index[other]) == 1
}

// add notes the plans that a plan replaces directly.
func (r replacements) add(successor string, ids []string) {
	if len(ids) == 0 {
		return
	}
	place := r.index[successor]
	own := &r.replaced[place]
	for _, id := range ids {
		own.SetBit(own, r.index[id], 1)
		own.Or(own, &r.replaced[r.index[id]])
	}
	for i := range r.replaced {
		if later := &r.replaced[i]; later.Bit(place) == 1 {
			later.Or(later, own)
		}
	}
}

// procedureOf returns the name of a plan's procedure. If the file has only one procedure, the plan
// need not name it.
func (p *parser) procedureOf(plan value) string {
	names := namesOf(p.scenario.Charter.Procedures, func(x *terms.Procedure) string { return x.Name })
	v, given := plan.get("procedure")
	name := v.text
	switch {
	case v.kind == mapping:
		hint := p.hintAtProcedures()
		p.problem(v.pos, v.path, hint, "expected a procedure name, got a mapping")
	case given:
		if name = p.word(v); !slices.Contains(names, name) {
			p.rejectUnknown(v, "procedure", names)
		}
	case len(names) == 1:
		name = names[0]
	case len(names) == 0:
		keys := value{node: filledFrom(plan.node, p.whole.node)}.only([]string{"members", "rule", "window", "silence", "veto"})
		hint := "add one at the top level: procedure: " + p.suggestProcedure(keys) + p.formatHintIfAdded("procedure")
		p.problem(v.pos, v.path, hint, "the plan needs a procedure, but none is defined")
	default:
		p.reject(v, "missing procedure for this plan; choose %s", joinWords(names, "or"))
	}
	p.used[child("procedures", name)] = true
	return name
}

// findPlan reads the id of a plan, and returns the plan. It returns nil if the file has no such
// plan.
func (p *parser) findPlan(v value) *Plan {
	plan := p.scenario.Plan(p.word(v))
	if plan == nil {
		p.rejectUnknown(v, "plan", p.planWords())
	}
	return plan
}

// planID reads the id of a plan. If the file has no plan with this id, planID reports a problem.
func (p *parser) planID(v value) string {
	p.findPlan(v)
	return v.text
}

// planWords lists the ids of all plans.
func (p *parser) planWords() []string {
	return namesOf(p.scenario.Plans, func(x *Plan) string { return x.ID })
}

// nameSteps stores the names of a plan's steps. If a name is in use already, nameSteps reports a
// problem.
func (p *parser) nameSteps(plan string, v value) {
	steps := v.at("steps")
	for _, e := range steps.entries {
		if p.steps[e.key] != "" || p.scenario.Plan(e.key) != nil || p.scenario.Charter.Term(e.key) != nil {
			p.reject(steps.keyOf(e), "the name %q is already used by a plan, a term or another obligation; rename this obligation",
				e.key)
		} else {
			p.steps[e.key] = plan
		}
	}
}

// stepWords lists the names of the steps of all plans. The steps of the script have no names.
func (p *parser) stepWords() []string { return slices.Sorted(maps.Keys(p.steps)) }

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
