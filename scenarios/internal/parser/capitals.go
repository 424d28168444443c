package parser

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// checkName rejects the name of a new capital or group if a capital has this name already, or if
// the name has a meaning of its own in scenarios, such as "everyone". The parameter v is the value
// that the file gives under this name.
func (p *Parser) checkName(v syntax.Value, name string) {
	if slices.Contains([]string{model.Everyone, "everything", "all", scripted}, name) || p.Scenario.Charter.Capital(name) != nil {
		p.Reject(v.AtKey(), "the name %q is reserved or already used by a capital; choose a different name", name)
	}
}

// capitals reads the key "capitals", which says who takes part: {moscow: {role: belligerent}}.
func (p *Parser) capitals(f syntax.Value) {
	v := p.Need(f, "capitals", "the parties, such as {kyiv: {role: belligerent}, paris: {}}")
	if items := v.AsItems(); v.Kind != syntax.Mapping && len(items) > 0 && (v.Kind == syntax.List || len(items) > 1) {
		*v.Node = *p.capitalsInList(items, v.Pos) // the later parts look each capital up by its id
	}
	if len(v.Entries) > maxCapitals {
		p.Reject(v.AtKey(), "too many capitals (%d); at most %d are allowed", len(v.Entries), maxCapitals)
		return
	}
	p.deriveIDs(v)
	c := &p.Scenario.Charter
	strayWeights := p.rejectStrayWeights(v)
	for _, e := range p.Named(v, "{kyiv: {role: belligerent}}", syntax.KeysOf["capital"]) {
		p.checkName(v.ValueOf(e), e.Key)
		capital := p.capital(e.Key, e.Name, v.ValueOf(e))
		capital.Weights = append(capital.Weights, strayWeights[e.Key]...)
		c.Capitals = append(c.Capitals, capital)
		if founder, given := v.ValueOf(e).Get("founder"); given && !p.Bool(founder) {
			p.Scenario.Newcomers = append(p.Scenario.Newcomers, e.Key)
		}
	}
	p.checkWeights(v)
	if len(p.Broken) == 0 && !slices.ContainsFunc(c.Capitals, func(c terms.Capital) bool { return c.VotesInRaft() }) {
		p.Reject(v, `no Raft voters; add a capital that is not an observer and does not have "voter: false"`)
	}
}

// capitalsInList turns a list of capitals into a mapping. An item is an id, or an id with its keys:
// [north, {south: {role: belligerent}}].
func (p *Parser) capitalsInList(items []syntax.Value, pos model.Position) *syntax.Node {
	all, seen := &syntax.Node{Kind: syntax.Mapping, Pos: pos}, map[string]bool{}
	for _, x := range items {
		e := syntax.Entry{Key: x.Text, Pos: x.Pos, Value: &syntax.Node{Pos: x.Pos}}
		if x.Kind == syntax.Mapping && len(x.Entries) == 1 && !slices.Contains(syntax.KeysOf["capital"], x.Entries[0].Key) {
			e = x.Entries[0]
		} else if x.Kind != syntax.Scalar {
			p.Stop(x.Pos, "",
				"expected a capital id; to configure capitals, use a mapping such as {kyiv: {role: belligerent}, paris: {}}")
		}
		if seen[e.Key] {
			p.Stop(e.Pos, "", "duplicate capital %s; list it only once", message.Quote(e.Key))
		}
		all.Entries, seen[e.Key] = append(all.Entries, e), true
	}
	return all
}

// checkWeights checks that a rule can add up each weight.
func (p *Parser) checkWeights(capitals syntax.Value) {
	sums := map[string]terms.Number{}
	for _, c := range p.Scenario.Charter.Capitals {
		for _, w := range c.Weights {
			if sums[w.Name] += max(w.Value, 0); sums[w.Name] > terms.MaxWeightSum {
				p.Reject(capitals.At(c.ID, "weights", w.Name),
					"the %q weights add up to more than %s; use larger units, such as millions", w.Name, terms.MaxWeightSum)
				return
			}
		}
	}
}

// capital reads one entry of the key "capitals". A capital without a role is a mediator.
func (p *Parser) capital(id, name string, v syntax.Value) terms.Capital {
	p.checkMapping(v, "a capital", syntax.KeysOf["capital"])
	c := terms.Capital{ID: id, Name: cmp.Or(syntax.ReadKey(v, "name", p.Text), name, displayName(id))}
	c.Role = cmp.Or(readOneOf(p, v, "role", "role", terms.Belligerent, terms.Guarantor, terms.Mediator, terms.Observer), terms.Mediator)
	weights := v.At("weights")
	for _, e := range p.Named(weights, "{votes: 10}", nil) {
		if e.Key == terms.Members || e.Key == terms.Cast || e.Key == terms.Present {
			p.Reject(weights.KeyOf(e), "%q is a reserved word in rules; rename the weight", e.Key)
		}
		w := terms.Weight{Name: e.Key, Value: p.Number(weights.ValueOf(e))}
		if w.Value < 0 {
			p.Reject(weights.ValueOf(e), "a weight must not be negative")
		}
		c.Weights = append(c.Weights, w)
	}
	slices.SortFunc(c.Weights, func(a, b terms.Weight) int { return strings.Compare(a.Name, b.Name) })
	if w, ok := v.Get("voter"); ok {
		if c.NonVoter = !p.Bool(w); !c.NonVoter && c.Role == terms.Observer {
			p.Reject(w, `an observer cannot be a Raft voter; change its role, or remove "voter"`)
		}
	}
	return c
}

// CapitalName returns the name of a capital that is given only as a word: "Tel Aviv" for tel-aviv.
func CapitalName(word string) string {
	if !syntax.IsID(word) {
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
func (p *Parser) namedGroups(f syntax.Value) {
	v := f.At("groups")
	p.groups.add(p, v, "{belligerents: [kyiv, moscow]}")
	for _, e := range v.Entries {
		p.checkName(v.ValueOf(e), e.Key)
		p.Scenario.Charter.Groups = append(p.Scenario.Charter.Groups, terms.Group{Name: e.Key, Capitals: p.groups.done[e.Key]})
	}
}

// capitalList reads a capital, a group or a list of them. It returns each capital once, in the
// order of the file.
func (p *Parser) capitalList(v syntax.Value) []string { return p.listOf(v, p.findCapitals) }

// listOf reads a word or a list of words, and returns each capital that find gives for them once.
func (p *Parser) listOf(v syntax.Value, find func(syntax.Value) []string) []string {
	if v.Kind == syntax.Scalar {
		return find(v)
	}
	if v.Kind != syntax.List {
		p.Reject(v, "expected a capital, a group or a list of them, got %s", v.Describe())
	}
	var all []string
	seen := map[string]bool{}
	for _, x := range v.AsList() {
		for _, id := range find(x) {
			if !seen[id] {
				seen[id] = true
				all = append(all, id)
			}
		}
	}
	return all
}

// someCapitals reads one capital or more, as [Parser.capitalList] does. It reports an empty list as
// a problem.
func (p *Parser) someCapitals(v syntax.Value) []string { return p.someOf(v, p.findCapitals) }

// someOf is like [Parser.listOf], but the list must not be empty.
func (p *Parser) someOf(v syntax.Value, find func(syntax.Value) []string) []string {
	if len(v.AsList()) == 0 {
		p.Reject(v, "expected at least one capital")
		return nil
	}
	return p.listOf(v, find)
}

// someVoters reads capitals that can vote on plans. It reports an observer as a problem.
func (p *Parser) someVoters(v syntax.Value) []string {
	all := p.someCapitals(v)
	if i := slices.IndexFunc(all, p.isObserver); i >= 0 {
		p.Reject(v, "%s is an observer and does not vote on plans, so it cannot be listed here", all[i])
	}
	return all
}

// findCapitals returns the capital that a word names, or all members if the word names a group.
func (p *Parser) findCapitals(v syntax.Value) []string {
	p.putCapitalID(v)
	t := p.Word(v)
	members, known := p.groups.find(p, v)
	switch {
	case known:
	case p.Scenario.Charter.Capital(t) != nil:
		members = []string{t}
	case t == model.Everyone || t == "all" || p.isKeyword(v, "all") && len(syntax.SameWords(t, p.capitalWords())) == 0:
		members = p.everyone()
	default:
		p.rejectUnknown(v, "capital or group", slices.AppendSeq(append(p.capitalWords(), model.Everyone), p.groups.names()))
	}
	p.AddWork(v.Pos, syntax.NodeWork*len(members))
	return members
}

// everyone lists all capitals except observers.
func (p *Parser) everyone() (all []string) {
	for _, c := range p.Scenario.Charter.Capitals {
		if c.Role != terms.Observer {
			all = append(all, c.ID)
		}
	}
	return all
}

// isObserver reports whether a capital is an observer.
func (p *Parser) isObserver(id string) bool {
	c := p.Scenario.Charter.Capital(id)
	return c != nil && c.Role == terms.Observer
}

// oneCapital reads the id of a capital. The name of a group with only one member is accepted too.
func (p *Parser) oneCapital(v syntax.Value) string {
	t := p.Word(v)
	members := p.groups.done[t]
	switch {
	case p.Scenario.Charter.Capital(t) != nil:
		return t
	case len(members) == 1:
		return members[0]
	case len(members) > 1:
		p.Reject(v, "%q is a group; expected a single capital", t)
	}
	if len(syntax.SameWords(t, p.capitalWords())) == 0 {
		p.suggest(v, slices.Collect(maps.Keys(p.groups.done)))
	}
	p.rejectUnknown(v, "capital", p.capitalWords())
	return ""
}

// capitalWords lists the ids of all capitals.
func (p *Parser) capitalWords() []string {
	return syntax.NamesOf(p.Scenario.Charter.Capitals, func(c *terms.Capital) string { return c.ID })
}
