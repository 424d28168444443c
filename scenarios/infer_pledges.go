package scenarios

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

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
