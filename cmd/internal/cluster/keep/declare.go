package keep

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// declarations are the terms of an open agenda as a file declares them: with an id, and with the values that it uses.
// Inferred terms would not do, since they take "UN" and "un" for one value.
type declarations struct {
	open   *terms.Charter
	all    []*terms.Term // in the order of their first use
	byName map[string]*terms.Term
	taken  map[string]bool // ids, as idKey returns them
}

// declare rewrites the plans and the moves of an open agenda for a file, and gives its charter their terms.
// The result rewrites a text of the cluster in the same way.
func declare(file *model.Scenario, acts []act) terms.Rewriter {
	if !file.Charter.Rules().HasOpenAgenda() {
		return terms.Rewriter{}
	}
	d := &declarations{open: new(file.Charter), byName: map[string]*terms.Term{}, taken: map[string]bool{}}
	for _, p := range file.Plans {
		d.taken[idKey(p.ID)] = true
		for _, step := range p.Draft.Steps {
			d.taken[idKey(step.ID)] = true
		}
	}
	r := terms.Rewriter{Term: func(name string) string { return d.term(name).ID }, Value: d.allow}
	for i, a := range acts {
		if a.move != nil && !a.isLeftOut {
			acts[i].move = r.Move(*a.move)
		}
	}
	for i, p := range file.Plans {
		file.Plans[i].Draft = r.Draft(p.Draft)
	}
	file.Charter.Edition, file.Charter.Terms = terms.NewestEdition(), nil
	for _, t := range d.all {
		if t.Kind == terms.KindChoice && len(t.Options) == 0 { // it was only named
			t.Kind = terms.KindFlag
		}
		file.Charter.Terms = append(file.Charter.Terms, *t)
	}
	return terms.Rewriter{Term: r.Term}
}

func idKey(id string) string { return strings.ReplaceAll(strings.ToLower(id), "_", "-") }

// freeID returns an id for a name that is not taken yet, and takes it.
func freeID(name string, taken map[string]bool) string {
	stem := cmp.Or(scenarios.IDFrom(name), "unnamed")
	id := stem
	for n := 2; taken[idKey(id)]; n++ {
		id = stem + "-" + strconv.Itoa(n)
	}
	taken[idKey(id)] = true
	return id
}

func (d *declarations) term(name string) *terms.Term {
	if t := d.byName[name]; t != nil {
		return t
	}
	t := &terms.Term{ID: freeID(name, d.taken), Kind: terms.KindChoice}
	if founded := d.open.Term(name); founded != nil {
		t.Kind, t.Unit, t.ReservedTo = founded.Kind, founded.Unit, founded.ReservedTo
	}
	if t.ID != name || strings.Contains(name, ".") { // an id is shown without its dots
		t.Title = name
	}
	d.all, d.byName[name] = append(d.all, t), t
	return t
}

func (d *declarations) allow(name string, v terms.Value) terms.Value {
	t := d.term(name)
	t.Min, t.Max = min(t.Min, v.Quantity), max(t.Max, v.Quantity)
	if v.Kind == terms.KindChoice && !slices.Contains(t.Options, v.Choice) {
		t.Options = append(t.Options, v.Choice)
	}
	return v
}

// isRefusedByAgenda reports whether a move on an open agenda can have been refused for a term that was not tabled yet,
// or for a limit. A file that declares the terms would let it through.
func (a *act) isRefusedByAgenda() bool {
	if a.entry == nil {
		return false
	}
	namesTerms := len(a.move.Citing) > 0 || a.move.If != nil || a.move.Draft != nil
	code := a.entry.Result.Code
	return code == terms.RefusedMalformed || code == terms.RefusedFull || code == terms.RefusedUnknown && namesTerms
}
