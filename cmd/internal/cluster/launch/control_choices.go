package launch

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// maxListedQuantities is the largest number of a quantity's values that is still offered as a list.
const maxListedQuantities = 50

// choices is what the control panel offers. A scenario's plans can be private, so no other page may have them.
// Values are written as --set accepts them.
type choices struct {
	Plans  []planChoice        `json:"plans"`
	Values map[string][]string `json:"values"` // by term
}

type planChoice struct {
	ID    string            `json:"id"`
	Title string            `json:"title"`
	Terms map[string]string `json:"terms"`

	Replaces []string `json:"replaces,omitempty"`
	RivalOf  []string `json:"rivalOf,omitempty"`
}

// choices reads the scenario as "parley propose" does. If it cannot be read, that command says why.
func (k *controlledCluster) choices() choices {
	s := &model.Scenario{}
	if text, file, err := host.Scenario(k.folder); err == nil {
		if parsed, err := scenarios.ParseFrom(model.StoredUpTo20, file, text); err == nil {
			s = agenda.Under(k.charter, parsed, text)
		}
	}
	return choicesOf(k.charter, s.Plans)
}

// choicesOf offers the values that a term declares, and then any others that the plans give it.
func choicesOf(charter *terms.Charter, plans []model.Plan) choices {
	all := choices{Plans: []planChoice{}, Values: map[string][]string{}}
	offer := func(term string, v terms.Value) {
		if text := writeForSet(v); !slices.Contains(all.Values[term], text) {
			all.Values[term] = append(all.Values[term], text)
		}
	}
	for _, t := range charter.Terms {
		for _, v := range declaredValues(&t) {
			offer(t.ID, v)
		}
	}
	for _, p := range plans {
		plan := planChoice{ID: p.ID, Title: cmp.Or(p.Draft.Title, p.ID), Terms: map[string]string{}}
		plan.Replaces, plan.RivalOf = p.Draft.Replaces, p.Draft.RivalOf
		for _, s := range p.Draft.Terms {
			plan.Terms[s.Term] = writeForSet(s.Value)
			offer(s.Term, s.Value)
		}
		all.Plans = append(all.Plans, plan)
	}
	return all
}

func declaredValues(t *terms.Term) (values []terms.Value) {
	if t.Kind == terms.KindFlag {
		return []terms.Value{terms.Flag(true), terms.Flag(false)}
	}
	for _, option := range t.Options {
		values = append(values, terms.Choice(option))
	}
	for _, d := range t.Durations {
		values = append(values, terms.Span(d))
	}
	if t.Step > 0 && (t.Max-t.Min)/t.Step < maxListedQuantities {
		for i := range maxListedQuantities {
			if v := terms.Quantity(t.Min + terms.Number(i)*t.Step); t.Fault(v) == "" {
				values = append(values, v)
			}
		}
	}
	return values
}

func writeForSet(v terms.Value) string {
	switch {
	case v.Kind == terms.KindChoice:
		return v.Choice
	case v.Kind == terms.KindFlag && v.Flag:
		return "yes"
	case v.Kind == terms.KindFlag:
		return "no"
	}
	return scenarios.WriteValue(v)
}
