package parser

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// A file without the key "terms" has the terms that its plans and amendments set and, in format 2, those
// that are pledged. Limits and conditions add nothing, because they are private, and all parties read the charter.

// Inference has the terms of such a file.
type Inference struct {
	Terms    []*InferredTerm          // in the order in which they are first set
	byName   map[string]*InferredTerm // by the [spelling.Key] of the id, and of the title
	texts    []text
	ownWords bool

	wider   []terms.Term // the terms with the values that were refused; nil if none was
	refused []int        // the indexes of the problems of these values
}

// InferredTerm is a term with all the values that the file gives it.
type InferredTerm struct {
	terms.Term
	name    syntax.Value // where it is first set
	values  []syntax.Value
	pledges []syntax.Value // the values that are pledged
	texts   []int          // the indexes of the texts that set it, in rising order
}

// text is a plan's terms, or what an amendment sets.
type text struct {
	syntax.Value
	keys []string // its path, as the file writes it
}

// Find returns the term with an id or a title. It returns nil if there is none, or if x is nil.
func (x *Inference) Find(name string) *InferredTerm {
	if x == nil {
		return nil
	}
	if t := x.byName[name]; t != nil {
		return t
	}
	return x.byName[spelling.Key(name)]
}

// inferTerms adds the terms that the plans and the script set to the charter.
func (p *Parser) inferTerms(plans, script syntax.Value) {
	x := &Inference{ownWords: p.Defaults.OwnWords, byName: map[string]*InferredTerm{}}
	p.Inference, p.Scenario.InfersTerms = x, true
	for _, e := range plans.Entries {
		x.texts = append(x.texts, text{plans.ValueOf(e).At("terms"), []string{"plans", e.Key, "terms"}})
	}
	for _, e := range script.Entries {
		if !(syntax.Value{Node: e.Value}).Has("amend") {
			continue
		}
		step := script.ValueOf(e)
		if key := step.WrittenKey("set"); step.At(key).Kind == syntax.Mapping {
			x.texts = append(x.texts, text{step.At(key), []string{"script", e.Key, key}})
		}
	}
	for i, t := range x.texts {
		if t.Kind == syntax.List {
			for _, sentence := range t.AsList() {
				p.WarnOfHash(sentence)
			}
		}
		p.collect(asSettings(t.Value), i)
	}
	if p.Defaults.OwnWords {
		p.collectPledges(script)
	}
	for _, t := range x.Terms {
		if t.texts == nil {
			p.inferPledged(t)
		} else {
			p.inferKind(&t.Term, t.values, p.uses[t.ID])
			p.allowPledges(t)
		}
		p.warnOfLostZeros(t)
		p.Scenario.Charter.Terms = append(p.Scenario.Charter.Terms, t.Term)
	}
	p.warnOfSlips(x.Terms)
}

// asSettings returns a list of sentences as a mapping that says yes to each. An item with a colon
// gives its own keys, so that the rest of the file can be checked: see [Parser.planTerms].
func asSettings(v syntax.Value) syntax.Value {
	if v.Kind != syntax.List {
		return v
	}
	var all []syntax.Entry
	for _, e := range v.Entries {
		if e.Value.Kind == syntax.Mapping {
			all = append(all, e.Value.Entries...)
			continue
		}
		yes := &syntax.Node{Kind: syntax.Scalar, Text: "true", Pos: e.Pos}
		all = append(all, syntax.Entry{Key: strings.TrimSpace(e.Value.Text), Pos: e.Pos, Value: yes})
	}
	return v.WithEntries(all)
}

// collect notes the terms and the values of the text with some index.
func (p *Parser) collect(v syntax.Value, index int) {
	for i, e := range v.Entries {
		if e.Bare && p.EndsAtComma(v, i) {
			p.Broken[spelling.Key(e.Key)] = true
			continue
		}
		t := p.Inference.Find(e.Key)
		if t == nil {
			t = p.newTerm(v.KeyOf(e))
		} else if isRepeat := t.texts[len(t.texts)-1] == index; isRepeat && DiffersInSign(e.Key, t.name.Text) {
			p.Problem(e.Pos, v.KeyOf(e).Path, renamingCure(e.Key, t.name.Text), mergedNames, message.Quote(e.Key), message.Quote(t.name.Text))
		} else if isRepeat {
			p.Reject(v.KeyOf(e), "duplicate term %s; list it only once", message.Quote(e.Key))
		}
		p.checkSign(v.KeyOf(e), t)
		t.texts = append(t.texts, index)
		if x := v.ValueOf(e); p.checkInferable(v, e.Key, x) {
			t.values = append(t.values, x)
		}
	}
}

// newTerm adds a term. A name that is no id becomes its title.
func (p *Parser) newTerm(name syntax.Value) *InferredTerm {
	x := p.Inference
	if len(x.Terms) == MaxTerms {
		p.Stop(name.Pos, "", "too many terms; at most %d are allowed. "+
			"Remove some, or split the scenario into several files", MaxTerms)
	}
	if name.Text == "" {
		p.Reject(name, "expected a term name or a sentence")
	}
	t := &InferredTerm{name: name}
	stem := cmp.Or(syntax.IDFromName(name.Text), "term")
	t.ID = stem
	for n := 2; x.Find(t.ID) != nil; n++ {
		p.AddWork(name.Pos, syntax.NodeWork)
		t.ID = stem + "-" + strconv.Itoa(n)
	}
	if t.ID != name.Text {
		t.Title = p.Text(name)
		x.byName[spelling.Key(name.Text)] = t
	}
	x.byName[spelling.Key(t.ID)] = t
	x.Terms = append(x.Terms, t)
	return t
}

// checkInferable reports whether the value of a text can tell the kind of its term. If not, that is a problem.
func (p *Parser) checkInferable(of syntax.Value, name string, v syntax.Value) bool {
	hasParts := func(e syntax.Entry) bool { return e.Value.Kind != syntax.Scalar }
	switch {
	case v.Kind == syntax.Mapping && len(v.Entries) > 0:
		p.AddWork(v.Pos, syntax.NodeWork*len(of.Entries))
		hint := "use a separate term for each part: terms: " + flatText(of.Entries)
		p.Problem(v.KeyPos, v.Path, hint, "a term must have a single value, not nested keys")
	case v.Kind != syntax.List && v.Text == "":
		hint := cmp.Or(p.SpaceHint(v.KeyPos.Line), fmt.Sprintf("add one, such as %s: true or %[1]s: none", spelling.WriteText(name)))
		p.Problem(v.KeyPos, v.Path, hint, "missing value")
	case slices.ContainsFunc(v.Entries, hasParts):
		p.Reject(v, "each item in a term's list must be a single value, not another list, nested keys or null")
	case len(v.Text) > terms.MaxText:
		p.Text(v)
	default:
		for _, item := range v.AsList() {
			p.WarnOfHash(item)
		}
		return true
	}
	return false
}

// flatText writes the terms of a text, each with one value.
func flatText(entries []syntax.Entry) string {
	var pairs []string
	for _, e := range entries {
		pairs = append(pairs, flattened(e.Key, e.Value)...)
	}
	return "{" + strings.Join(pairs, ", ") + "}"
}

// flattened writes monitors: {count: 60} as "monitors_count: 60".
func flattened(name string, n *syntax.Node) (pairs []string) {
	if n.Kind != syntax.Mapping {
		return []string{spelling.WriteText(name) + ": " + n.YAML()}
	}
	for _, e := range n.Entries {
		pairs = append(pairs, flattened(name+"_"+e.Key, e.Value)...)
	}
	return pairs
}

// longText returns a text as a file that declares the terms has it: a mapping, by their ids.
func (x *Inference) longText(v syntax.Value) syntax.Value {
	if x == nil || v.Kind < syntax.List {
		return v
	}
	entries := slices.Clone(asSettings(v).Entries)
	for i, e := range entries {
		t := x.Find(e.Key)
		if t == nil {
			continue
		}
		entries[i].Key = t.ID
		if t.Kind == terms.KindChoice && e.Value.Kind == syntax.List {
			entries[i].Value = &syntax.Node{Kind: syntax.Scalar, Text: optionOf(e.Value, x.ownWords), Pos: e.Value.Pos}
		}
	}
	return v.WithEntries(entries)
}

// planTerms returns a plan with its terms in the long form.
func (p *Parser) planTerms(plan syntax.Value) syntax.Value {
	i := slices.IndexFunc(plan.Entries, func(e syntax.Entry) bool { return e.Key == "terms" })
	if p.Inference == nil || i < 0 {
		return plan
	}
	v := plan.ValueOf(plan.Entries[i])
	hasColon := func(e syntax.Entry) bool { return e.Value.Kind == syntax.Mapping }
	switch {
	case v.Kind == syntax.List && slices.ContainsFunc(v.Entries, hasColon):
		p.Problem(v.KeyPos, "", "use terms: "+asSettings(v).YAML(), "terms with values must be a mapping, not a list")
	case v.Kind == syntax.Scalar:
		p.Problem(v.Pos, v.Path, "use terms: ["+v.YAML()+"]", "the terms must be a mapping or a list of sentences")
	}
	plan = plan.WithEntries(slices.Clone(plan.Entries))
	plan.Entries[i].Value = p.Inference.longText(v).Node
	return plan
}

// amendedTerms reads what an amendment sets. A list would not say which sentences go.
func (p *Parser) amendedTerms(v syntax.Value) []terms.Setting {
	if p.Inference != nil && v.Kind == syntax.List {
		hint := "use set: " + asSettings(v).YAML() + ", and set any term that no longer applies to false"
		p.Problem(v.Pos, v.Path, hint, "an amendment needs a mapping of terms to values, not a list")
	}
	return p.termValues(p.Inference.longText(v))
}

// collectPledges notes the terms that the script pledges, with their values.
func (p *Parser) collectPledges(script syntax.Value) {
	for _, e := range script.Entries {
		if !(syntax.Value{Node: e.Value}).Has("pledge") {
			continue
		}
		step := script.ValueOf(e)
		name, v := step.At("pledge"), step.At("value")
		if name.Kind == syntax.Mapping && len(name.Entries) == 1 {
			name, v = name.KeyOf(name.Entries[0]), name.ValueOf(name.Entries[0])
		}
		if name.Kind != syntax.Scalar {
			continue
		}
		t := p.Inference.Find(name.Text)
		if t == nil {
			t = p.newTerm(name)
		}
		if v.Kind != syntax.Null && (t.texts != nil || p.checkInferable(step, name.Text, v)) {
			t.pledges = append(t.pledges, v)
		}
	}
}

// inferPledged gives its kind to a term that no text sets. As on an open agenda, it is words unless it is computed with.
func (p *Parser) inferPledged(t *InferredTerm) {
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
func (p *Parser) allowPledges(t *InferredTerm) {
	for _, v := range t.pledges {
		switch t.Kind {
		case terms.KindChoice:
			_, isOption := p.sameOption(&t.Term, v)
			if !isOption && v.Text != "" && len(syntax.SameWords(v.Text, t.Options)) == 0 {
				allow(&t.Term, terms.Choice(p.Text(v)))
			}
		case terms.KindQuantity:
			if n, err := syntax.ReadNumber(v.Text, t.Unit); err == nil {
				allow(&t.Term, terms.Quantity(n))
			}
		case terms.KindDuration:
			if d, err := spelling.Length(v.Text); err == nil && t.Fault(terms.Span(d)) != "" {
				allow(&t.Term, terms.Span(d))
			}
		}
	}
}
