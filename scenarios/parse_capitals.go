package scenarios

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
)

// Everyone is the name of a group that every scenario has: all capitals except observers.
const Everyone = "everyone"

// checkName rejects the name of a new capital or group if a capital has this name already, or if
// the name has a meaning of its own in scenarios, such as "everyone". The parameter v is the value
// that the file gives under this name.
func (p *parser) checkName(v value, name string) {
	if slices.Contains([]string{Everyone, "everything", "all", scripted}, name) || p.scenario.Charter.Capital(name) != nil {
		p.reject(v.atKey(), "the name %q is reserved or already used by a capital; choose a different name", name)
	}
}

// capitals reads the key "capitals", which says who takes part: {moscow: {role: belligerent}}.
func (p *parser) capitals(f value) {
	v := p.need(f, "capitals", "the parties, such as {kyiv: {role: belligerent}, paris: {}}")
	if items := v.asItems(); v.kind != mapping && len(items) > 0 && (v.kind == list || len(items) > 1) {
		*v.node = *p.capitalsInList(items, v.pos) // the later parts look each capital up by its id
	}
	if len(v.entries) > maxCapitals {
		p.reject(v.atKey(), "too many capitals (%d); at most %d are allowed", len(v.entries), maxCapitals)
		return
	}
	p.deriveIDs(v)
	c := &p.scenario.Charter
	for _, e := range p.named(v, "{kyiv: {role: belligerent}}", keysOf["capital"]) {
		p.checkName(v.valueOf(e), e.key)
		c.Capitals = append(c.Capitals, p.capital(e.key, e.name, v.valueOf(e)))
	}
	p.checkWeights(v)
	if len(p.broken) == 0 && !slices.ContainsFunc(c.Capitals, func(c terms.Capital) bool { return c.VotesInRaft() }) {
		p.reject(v, `no Raft voters; add a capital that is not an observer and does not have "voter: false"`)
	}
}

// capitalsInList turns a list of capitals into a mapping. An item is an id, or an id with its keys:
// [north, {south: {role: belligerent}}].
func (p *parser) capitalsInList(items []value, pos Position) *node {
	all, seen := &node{kind: mapping, pos: pos}, map[string]bool{}
	for _, x := range items {
		e := entry{key: x.text, pos: x.pos, value: &node{pos: x.pos}}
		if x.kind == mapping && len(x.entries) == 1 && !slices.Contains(keysOf["capital"], x.entries[0].key) {
			e = x.entries[0]
		} else if x.kind != scalar {
			p.stop(x.pos, "",
				"expected a capital id; to configure capitals, use a mapping such as {kyiv: {role: belligerent}, paris: {}}")
		}
		if seen[e.key] {
			p.stop(e.pos, "", "duplicate capital %s; list it only once", quote(e.key))
		}
		all.entries, seen[e.key] = append(all.entries, e), true
	}
	return all
}

// checkWeights checks that a rule can add up each weight.
func (p *parser) checkWeights(capitals value) {
	sums := map[string]terms.Number{}
	for _, c := range p.scenario.Charter.Capitals {
		for _, w := range c.Weights {
			if sums[w.Name] += max(w.Value, 0); sums[w.Name] > terms.MaxWeightSum {
				p.reject(capitals.at(c.ID, "weights", w.Name),
					"the %q weights add up to more than %s; use larger units, such as millions", w.Name, terms.MaxWeightSum)
				return
			}
		}
	}
}

// capital reads one entry of the key "capitals". A capital without a role is a mediator.
func (p *parser) capital(id, name string, v value) terms.Capital {
	p.checkMapping(v, "a capital", keysOf["capital"])
	c := terms.Capital{ID: id, Name: cmp.Or(readKey(v, "name", p.text), name, displayName(id))}
	c.Role = cmp.Or(readOneOf(p, v, "role", "role", terms.Belligerent, terms.Guarantor, terms.Mediator, terms.Observer), terms.Mediator)
	weights := v.at("weights")
	for _, e := range p.named(weights, "{votes: 10}", nil) {
		if e.key == terms.Members || e.key == terms.Cast || e.key == terms.Present {
			p.reject(weights.keyOf(e), "%q is a reserved word in rules; rename the weight", e.key)
		}
		w := terms.Weight{Name: e.key, Value: p.number(weights.valueOf(e))}
		if w.Value < 0 {
			p.reject(weights.valueOf(e), "a weight must not be negative")
		}
		c.Weights = append(c.Weights, w)
	}
	slices.SortFunc(c.Weights, func(a, b terms.Weight) int { return strings.Compare(a.Name, b.Name) })
	if w, ok := v.get("voter"); ok {
		if c.NonVoter = !p.bool(w); !c.NonVoter && c.Role == terms.Observer {
			p.reject(w, `an observer cannot be a Raft voter; change its role, or remove "voter"`)
		}
	}
	return c
}

// CapitalName returns the name of a capital that is given only as a word: "Tel Aviv" for tel-aviv.
func CapitalName(word string) string {
	if !isID(word) {
		return word
	}
	return displayName(word)
}

// displayName turns an id into a name: "tel-aviv" into "Tel Aviv".
func displayName(id string) string {
	words := strings.FieldsFunc(id, func(r rune) bool { return r == '-' || r == '_' || r == '.' })
	for i, w := range words {
		r := []rune(w)
		words[i] = string(unicode.ToUpper(r[0])) + string(r[1:])
	}
	return strings.Join(words, " ")
}

// namedGroups reads the key "groups", such as groups: {belligerents: [kyiv, moscow]}.
func (p *parser) namedGroups(f value) {
	v := f.at("groups")
	p.groups.add(p, v, "{belligerents: [kyiv, moscow]}")
	for _, e := range v.entries {
		p.checkName(v.valueOf(e), e.key)
		p.scenario.Charter.Groups = append(p.scenario.Charter.Groups, terms.Group{Name: e.key, Capitals: p.groups.done[e.key]})
	}
}

// capitalList reads a capital, a group or a list of them. It returns each capital once, in the
// order of the file.
func (p *parser) capitalList(v value) []string { return p.listOf(v, p.findCapitals) }

// listOf reads a word or a list of words, and returns each capital that find gives for them once.
func (p *parser) listOf(v value, find func(value) []string) []string {
	if v.kind == scalar {
		return find(v)
	}
	if v.kind != list {
		p.reject(v, "expected a capital, a group or a list of them, got %s", v.describe())
	}
	var all []string
	seen := map[string]bool{}
	for _, x := range v.asList() {
		for _, id := range find(x) {
			if !seen[id] {
				seen[id] = true
				all = append(all, id)
			}
		}
	}
	return all
}

// someCapitals reads one capital or more, as [parser.capitalList] does. It reports an empty list as
// a problem.
func (p *parser) someCapitals(v value) []string { return p.someOf(v, p.findCapitals) }

// someOf is like [parser.listOf], but the list must not be empty.
func (p *parser) someOf(v value, find func(value) []string) []string {
	if len(v.asList()) == 0 {
		p.reject(v, "expected at least one capital")
		return nil
	}
	return p.listOf(v, find)
}

// someVoters reads capitals that can vote on plans. It reports an observer as a problem.
func (p *parser) someVoters(v value) []string {
	all := p.someCapitals(v)
	if i := slices.IndexFunc(all, p.isObserver); i >= 0 {
		p.reject(v, "%s is an observer and does not vote on plans, so it cannot be listed here", all[i])
	}
	return all
}

// findCapitals returns the capital that a word names, or all members if the word names a group.
func (p *parser) findCapitals(v value) []string {
	p.putCapitalID(v)
	t := p.word(v)
	members, known := p.groups.find(p, v)
	switch {
	case known:
	case p.scenario.Charter.Capital(t) != nil:
		members = []string{t}
	case t == Everyone || t == "all" || p.isKeyword(v, "all") && len(sameWords(t, p.capitalWords())) == 0:
		members = p.everyone()
	default:
		p.rejectUnknown(v, "capital or group", slices.AppendSeq(append(p.capitalWords(), Everyone), p.groups.names()))
	}
	p.addWork(v.pos, nodeWork*len(members))
	return members
}

// everyone lists all capitals except observers.
func (p *parser) everyone() (all []string) {
	for _, c := range p.scenario.Charter.Capitals {
		if c.Role != terms.Observer {
			all = append(all, c.ID)
		}
	}
	return all
}

// isObserver reports whether a capital is an observer.
func (p *parser) isObserver(id string) bool {
	c := p.scenario.Charter.Capital(id)
	return c != nil && c.Role == terms.Observer
}

// oneCapital reads the id of a capital. The name of a group with only one member is accepted too.
func (p *parser) oneCapital(v value) string {
	t := p.word(v)
	members := p.groups.done[t]
	switch {
	case p.scenario.Charter.Capital(t) != nil:
		return t
	case len(members) == 1:
		return members[0]
	case len(members) > 1:
		p.reject(v, "%q is a group; expected a single capital", t)
	}
	if len(sameWords(t, p.capitalWords())) == 0 {
		p.suggest(v, slices.Collect(maps.Keys(p.groups.done)))
	}
	p.rejectUnknown(v, "capital", p.capitalWords())
	return ""
}

// capitalWords lists the ids of all capitals.
func (p *parser) capitalWords() []string {
	return namesOf(p.scenario.Charter.Capitals, func(c *terms.Capital) string { return c.ID })
}
