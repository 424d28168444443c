package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// A file without the key "terms" has the terms that its plans and amendments set and, in format 2, those
// that are pledged. Limits and conditions add nothing, because they are private, and all parties read the charter.

// inference has the terms of such a file.
type inference struct {
	terms   []*inferred          // in the order in which they are first set
	byName  map[string]*inferred // by the [spelling.Key] of the id, and of the title
	texts   []text
	format2 bool

	wider   []terms.Term // the terms with the values that were refused; nil if none was
	refused []int        // the indexes of the problems of these values
}

// inferred is a term with all the values that the file gives it.
type inferred struct {
	terms.Term
	name    value // where it is first set
	values  []value
	pledges []value // the values that are pledged
	texts   []int   // the indexes of the texts that set it, in rising order
}

// text is a plan's terms, or what an amendment sets.
type text struct {
	value
	keys []string // its path, as the file writes it
}

// find returns the term with an id or a title. It returns nil if there is none, or if x is nil.
func (x *inference) find(name string) *inferred {
	if x == nil {
		return nil
	}
	if t := x.byName[name]; t != nil {
		return t
	}
	return x.byName[spelling.Key(name)]
}

// inferTerms adds the terms that the plans and the script set to the charter.
func (p *parser) inferTerms(plans, script value) {
	x := &inference{format2: p.format2, byName: map[string]*inferred{}}
	p.inference, p.scenario.InfersTerms = x, true
	for _, e := range plans.entries {
		x.texts = append(x.texts, text{plans.valueOf(e).at("terms"), []string{"plans", e.key, "terms"}})
	}
	for _, e := range script.entries {
		if !(value{node: e.value}).has("amend") {
			continue
		}
		step := script.valueOf(e)
		if key := step.writtenKey("set"); step.at(key).kind == mapping {
			x.texts = append(x.texts, text{step.at(key), []string{"script", e.key, key}})
		}
	}
	for i, t := range x.texts {
		if t.kind == list {
			for _, sentence := range t.asList() {
				p.warnOfHash(sentence)
			}
		}
		p.collect(asSettings(t.value), i)
	}
	if p.format2 {
		p.collectPledges(script)
	}
	for _, t := range x.terms {
		if t.texts == nil {
			p.inferPledged(t)
		} else {
			p.inferKind(&t.Term, t.values, p.uses[t.ID])
			p.allowPledges(t)
		}
		p.warnOfLostZeros(t)
		p.scenario.Charter.Terms = append(p.scenario.Charter.Terms, t.Term)
	}
	p.warnOfSlips(x.terms)
}

// asSettings returns a list of sentences as a mapping that says yes to each. An item with a colon
// gives its own keys, so that the rest of the file can be checked: see [parser.planTerms].
func asSettings(v value) value {
	if v.kind != list {
		return v
	}
	var all []entry
	for _, e := range v.entries {
		if e.value.kind == mapping {
			all = append(all, e.value.entries...)
			continue
		}
		yes := &node{kind: scalar, text: "true", pos: e.pos}
		all = append(all, entry{key: strings.TrimSpace(e.value.text), pos: e.pos, value: yes})
	}
	return v.withEntries(all)
}

// collect notes the terms and the values of the text with some index.
func (p *parser) collect(v value, index int) {
	for i, e := range v.entries {
		if e.bare && p.endsAtComma(v, i) {
			p.broken[spelling.Key(e.key)] = true
			continue
		}
		t := p.inference.find(e.key)
		if t == nil {
			t = p.newTerm(v.keyOf(e))
		} else if isRepeat := t.texts[len(t.texts)-1] == index; isRepeat && DiffersInSign(e.key, t.name.text) {
			p.reject(v.keyOf(e), mergedNames, quote(e.key), quote(t.name.text))
		} else if isRepeat {
			p.reject(v.keyOf(e), "duplicate term %s; list it only once", quote(e.key))
		}
		p.warnOfOtherSign(v.keyOf(e), t)
		t.texts = append(t.texts, index)
		if x := v.valueOf(e); p.checkInferable(v, e.key, x) {
			t.values = append(t.values, x)
		}
	}
}

// newTerm adds a term. A name that is no id becomes its title.
func (p *parser) newTerm(name value) *inferred {
	x := p.inference
	if len(x.terms) == maxTerms {
		p.stop(name.pos, "", "too many terms; at most %d are allowed. "+
			"Remove some, or split the scenario into several files", maxTerms)
	}
	if name.text == "" {
		p.reject(name, "expected a term name or a sentence")
	}
	t := &inferred{name: name}
	stem := cmp.Or(idFrom(name.text), "term")
	t.ID = stem
	for n := 2; x.find(t.ID) != nil; n++ {
		p.addWork(name.pos, nodeWork)
		t.ID = stem + "-" + strconv.Itoa(n)
	}
	if t.ID != name.text {
		t.Title = p.text(name)
		x.byName[spelling.Key(name.text)] = t
	}
	x.byName[spelling.Key(t.ID)] = t
	x.terms = append(x.terms, t)
	return t
}

// checkInferable reports whether the value of a text can tell the kind of its term. If not, that is a problem.
func (p *parser) checkInferable(of value, name string, v value) bool {
	hasParts := func(e entry) bool { return e.value.kind != scalar }
	switch {
	case v.kind == mapping && len(v.entries) > 0:
		p.addWork(v.pos, nodeWork*len(of.entries))
		hint := "use a separate term for each part: terms: " + flatText(of.entries)
		p.problem(v.key, v.path, hint, "a term must have a single value, not nested keys")
	case v.kind != list && v.text == "":
		hint := cmp.Or(p.spaceHint(v.key.Line), fmt.Sprintf("add one, such as %s: true or %[1]s: none", WriteText(name)))
		p.problem(v.key, v.path, hint, "missing value")
	case slices.ContainsFunc(v.entries, hasParts):
		p.reject(v, "each item in a term's list must be a single value, not another list, nested keys or null")
	case len(v.text) > terms.MaxText:
		p.text(v)
	default:
		for _, item := range v.asList() {
			p.warnOfHash(item)
		}
		return true
	}
	return false
}

// flatText writes the terms of a text, each with one value.
func flatText(entries []entry) string {
	var pairs []string
	for _, e := range entries {
		pairs = append(pairs, flattened(e.key, e.value)...)
	}
	return "{" + strings.Join(pairs, ", ") + "}"
}

// flattened writes monitors: {count: 60} as "monitors_count: 60".
func flattened(name string, n *node) (pairs []string) {
	if n.kind != mapping {
		return []string{WriteText(name) + ": " + n.yaml()}
	}
	for _, e := range n.entries {
		pairs = append(pairs, flattened(name+"_"+e.key, e.value)...)
	}
	return pairs
}

// longText returns a text as a file that declares the terms has it: a mapping, by their ids.
func (x *inference) longText(v value) value {
	if x == nil || v.kind < list {
		return v
	}
	entries := slices.Clone(asSettings(v).entries)
	for i, e := range entries {
		t := x.find(e.key)
		if t == nil {
			continue
		}
		entries[i].key = t.ID
		if t.Kind == terms.KindChoice && e.value.kind == list {
			entries[i].value = &node{kind: scalar, text: optionOf(e.value, x.format2), pos: e.value.pos}
		}
	}
	return v.withEntries(entries)
}

// planTerms returns a plan with its terms in the long form.
func (p *parser) planTerms(plan value) value {
	i := slices.IndexFunc(plan.entries, func(e entry) bool { return e.key == "terms" })
	if p.inference == nil || i < 0 {
		return plan
	}
	v := plan.valueOf(plan.entries[i])
	hasColon := func(e entry) bool { return e.value.kind == mapping }
	switch {
	case v.kind == list && slices.ContainsFunc(v.entries, hasColon):
		p.problem(v.key, "", "use terms: "+asSettings(v).yaml(), "terms with values must be a mapping, not a list")
	case v.kind == scalar:
		p.problem(v.pos, v.path, "use terms: ["+v.yaml()+"]", "the terms must be a mapping or a list of sentences")
	}
	plan = plan.withEntries(slices.Clone(plan.entries))
	plan.entries[i].value = p.inference.longText(v).node
	return plan
}

// amendedTerms reads what an amendment sets. A list would not say which sentences go.
func (p *parser) amendedTerms(v value) []terms.Setting {
	if p.inference != nil && v.kind == list {
		hint := "use set: " + asSettings(v).yaml() + ", and set any term that no longer applies to false"
		p.problem(v.pos, v.path, hint, "an amendment needs a mapping of terms to values, not a list")
	}
	return p.termValues(p.inference.longText(v))
}

// collectPledges notes the terms that the script pledges, with their values.
func (p *parser) collectPledges(script value) {
	for _, e := range script.entries {
		if !(value{node: e.value}).has("pledge") {
			continue
		}
		step := script.valueOf(e)
		name, v := step.at("pledge"), step.at("value")
		if name.kind == mapping && len(name.entries) == 1 {
			name, v = name.keyOf(name.entries[0]), name.valueOf(name.entries[0])
		}
		if name.kind != scalar {
			continue
		}
		t := p.inference.find(name.text)
		if t == nil {
			t = p.newTerm(name)
		}
		if v.kind != null && (t.texts != nil || p.checkInferable(step, name.text, v)) {
			t.pledges = append(t.pledges, v)
		}
	}
}

// inferPledged gives its kind to a term that no text sets. As on an open agenda, it is words unless it is computed with.
func (p *parser) inferPledged(t *inferred) {
	t.values = t.pledges
	switch u := p.uses[t.ID]; {
	case t.values == nil:
		t.Kind = terms.KindFlag
	case u >= asNumber:
		p.inferComputed(&t.Term, t.values, u)
	default:
		p.inferChoice(&t.Term, t.values)
	}
}

// allowPledges adds the pledged values that fit the kind which the texts have given a term.
func (p *parser) allowPledges(t *inferred) {
	for _, v := range t.pledges {
		switch t.Kind {
		case terms.KindChoice:
			_, isOption := p.sameOption(&t.Term, v)
			if !isOption && v.text != "" && len(sameWords(v.text, t.Options)) == 0 {
				allow(&t.Term, terms.Choice(p.text(v)))
			}
		case terms.KindQuantity:
			if n, err := ReadNumber(v.text, t.Unit); err == nil {
				allow(&t.Term, terms.Quantity(n))
			}
		case terms.KindDuration:
			if d, err := spelling.Length(v.text); err == nil && t.Fault(terms.Span(d)) != "" {
				allow(&t.Term, terms.Span(d))
			}
		}
	}
}
