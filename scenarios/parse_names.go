package scenarios

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// Capitals and plans can be named as people write them: New Delhi, Sana'a, Minsk II.

// nameSigns may stand in such a name, beside spaces and what an id can have.
const nameSigns = "',()&+/–·"

// derivedID returns the id of such a name. It returns "" for an id, and for what looks like a slip in YAML or a path.
func derivedID(name string) string {
	if isID(name) || utf8.RuneCountInString(name) > maxID || printable(name) != name {
		return ""
	}
	name = spelling.Word(name)
	first, _ := utf8.DecodeRuneInString(name)
	beginsWell := unicode.IsLetter(first) || unicode.IsDigit(first)
	isForeign := func(r rune) bool { return !idRune(r) && !strings.ContainsRune(" ’‘"+nameSigns, r) }
	if isID(name) || !beginsWell || strings.ContainsFunc(name, isForeign) || strings.Contains(name, "..") {
		return ""
	}
	return idFrom(name)
}

// deriveIDs replaces the names among the keys of a mapping by their ids, also for later passes.
func (p *parser) deriveIDs(v value) {
	if v.kind != mapping {
		return
	}
	taken := map[string]string{} // by the key of an id: its name
	for _, e := range slices.Backward(v.entries) {
		if isID(e.key) {
			taken[spelling.Key(e.key)] = cmp.Or(e.name, e.key)
		}
	}
	for i := range v.entries {
		e := &v.entries[i]
		if id := derivedID(e.key); id != "" {
			if other := taken[spelling.Key(id)]; other != "" {
				p.stop(e.pos, "", "%s and %s would both have the id %q; rename one of them",
					quote(other), quote(e.key), id)
			}
			taken[spelling.Key(id)] = spelling.Word(e.key)
			e.key, e.name = id, spelling.Word(e.key)
		}
		if e.name != "" {
			p.derived[nameKey(e.name)] = e.key
		}
	}
}

// nameKey is the same for all spellings of a name. Keyboards differ in their apostrophes.
func nameKey(name string) string { return apostrophes.Replace(spelling.Key(name)) }

var apostrophes = strings.NewReplacer("’", "'", "‘", "'")

// idsNamed returns those of some known ids whose capital or plan a report shows under a name.
func (p *parser) idsNamed(name value, known []string) (ids []string) {
	key, s := nameKey(name.text), p.scenario
	if id, has := p.derived[key]; has && slices.Contains(known, id) {
		return []string{id}
	}
	p.addWork(name.pos, len(s.Charter.Capitals)+len(s.Plans))
	add := func(id, shown string) {
		isMeant := shown != "" && nameKey(shown) == key || id == derivedID(name.text)
		if isMeant && slices.Contains(known, id) {
			ids = union(ids, id)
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
func (p *parser) putCapitalID(v value) {
	if len(p.derived) == 0 || v.kind != scalar || isID(v.text) {
		return
	}
	if id := p.derived[nameKey(v.text)]; p.scenario.Charter.Capital(id) != nil {
		v.text = id
	}
}

// withPlanID turns the name of a plan into its id, where free words can stand too and so none is unknown.
func (p *parser) withPlanID(v value) value {
	if len(p.derived) == 0 || v.kind != scalar {
		return v
	}
	if plan := p.scenario.Plan(p.derived[nameKey(v.text)]); plan != nil {
		return v.withText(plan.ID, v.pos)
	}
	return v
}

// MatchKey is the same for a word and for each id that [MatchID] could take it for, but not for one that is
// derived from a name with punctuation. Use it to index many ids.
func MatchKey(word string) string { return asInYAML11(word) }
