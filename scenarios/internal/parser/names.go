package parser

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// deriveIDs replaces the names among the keys of a mapping by their ids, also for later passes.
func (p *Parser) deriveIDs(v syntax.Value) {
	if v.Kind != syntax.Mapping {
		return
	}
	taken := map[string]string{} // by the key of an id: its name
	for _, e := range slices.Backward(v.Entries) {
		if syntax.IsID(e.Key) {
			taken[spelling.Key(e.Key)] = cmp.Or(e.Name, e.Key)
		}
	}
	for i := range v.Entries {
		e := &v.Entries[i]
		if id := syntax.DerivedID(e.Key); id != "" {
			if other := taken[spelling.Key(id)]; other != "" {
				p.Stop(e.Pos, "", "%s and %s would both have the id %q; rename one of them",
					message.Quote(other), message.Quote(e.Key), id)
			}
			taken[spelling.Key(id)] = spelling.Word(e.Key)
			e.Key, e.Name = id, spelling.Word(e.Key)
		}
		if e.Name != "" {
			p.derived[nameKey(e.Name)] = e.Key
		}
	}
}

// nameKey is the same for all spellings of a name. Keyboards differ in their apostrophes.
func nameKey(name string) string { return apostrophes.Replace(spelling.Key(name)) }

var apostrophes = strings.NewReplacer("’", "'", "‘", "'")

// idsNamed returns those of some known ids whose capital or plan a report shows under a name.
func (p *Parser) idsNamed(name syntax.Value, known []string) (ids []string) {
	key, s := nameKey(name.Text), p.Scenario
	if id, has := p.derived[key]; has && slices.Contains(known, id) {
		return []string{id}
	}
	p.AddWork(name.Pos, len(s.Charter.Capitals)+len(s.Plans))
	add := func(id, shown string) {
		isMeant := shown != "" && nameKey(shown) == key || id == syntax.DerivedID(name.Text)
		if isMeant && slices.Contains(known, id) {
			ids = syntax.Union(ids, id)
		}
	}
	for _, c := range s.Charter.Capitals {
		add(c.ID, c.Name)
	}
	for i := range s.Plans {
		add(s.Plans[i].ID, s.Plans[i].Draft.Title)
	}
	return ids
}

// putCapitalID replaces a capital's name in the tree by the id that was derived from it. A respelling would do the
// same, but compares the name with all capitals, and needs another pass.
func (p *Parser) putCapitalID(v syntax.Value) {
	if len(p.derived) == 0 || v.Kind != syntax.Scalar || syntax.IsID(v.Text) {
		return
	}
	if id := p.derived[nameKey(v.Text)]; p.Scenario.Charter.Capital(id) != nil {
		v.Text = id
	}
}

// withPlanID turns the name of a plan into its id, where free words can stand too and so none is unknown.
func (p *Parser) withPlanID(v syntax.Value) syntax.Value {
	if len(p.derived) == 0 || v.Kind != syntax.Scalar {
		return v
	}
	if plan := p.Scenario.Plan(p.derived[nameKey(v.Text)]); plan != nil {
		return v.WithText(plan.ID, v.Pos)
	}
	return v
}

// MatchKey is the same for a word and for each id that [MatchID] could take it for, but not for one that is
// derived from a name with punctuation. Use it to index many ids.
func MatchKey(word string) string { return syntax.AsInYAML11(word) }
