package editor

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
)

// What a policy can record about one value: the items in the menu of a party's cell.
const (
	unknown = "unknown"
	accepts = "accepts"
	refuses = "refuses"
	needs   = "needs"
	unsure  = "unsure" // refuses or needs, by a limit that the author doubts
)

// limit is an item of a policy's list that tests only one term.
type limit struct {
	terms.Test
	list   string // "red_lines", "needs" or "accepts"
	unsure bool   // the list stands under "unsure"
	at     int    // its index in the list
}

// path returns where a party's list stands in the file.
func (l limit) path(party string) []string {
	if l.unsure {
		return []string{"capitals", party, "policy", "unsure", l.list}
	}
	return []string{"capitals", party, "policy", l.list}
}

// limitAt returns item i of a policy's red lines or needs, with its first test.
func limitAt(p *model.Policy, list string, tests []terms.Test, i int) limit {
	path := p.LimitPath(list, i)
	at, _ := strconv.Atoi(path[len(path)-1])
	return limit{tests[0], list, len(path) > 2, at}
}

// positionOf returns what a policy records about a value of a term, given the rest of a text. It
// also says whether the value is refused.
func positionOf(p *model.Policy, settings []terms.Setting, term string) (position string, refused bool) {
	if p == nil {
		return unknown, false
	}
	about := func(t terms.Test) bool { return t.Term == term }
	fails := func(t terms.Test) bool { return !t.Holds(settings) }
	found := map[string]bool{} // whether a firm limit says so
	for i, line := range p.RedLines {
		if slices.ContainsFunc(line, about) && !slices.ContainsFunc(line, fails) {
			found[refuses] = found[refuses] || !p.IsUnsure("red_lines", i)
		}
	}
	for i, need := range p.Needs {
		for _, t := range need {
			if about(t) {
				kind := map[bool]string{true: refuses, false: needs}[fails(t)]
				found[kind] = found[kind] || !p.IsUnsure("needs", i)
			}
		}
	}
	for _, kind := range []string{refuses, needs} {
		if firm, is := found[kind]; is {
			return map[bool]string{true: kind, false: unsure}[firm], kind == refuses
		}
	}
	if v := feasible.ValueIn(settings, term); v != nil && p.AcceptsValue(terms.Setting{Term: term, Value: *v}) {
		return accepts, false
	}
	return unknown, false
}

// setPosition writes into a party's policy what it makes of one value. Of a term with listed values,
// it refuses the same other values as before. In a range, the bound that is in the way moves.
//
// The choice "unknown" changes only the policy: the party's points and its own proposals still count.
func setPosition(c *recap.Conference, f *sourceFile, change *Change) error {
	s, id, t := c.Scenario, change.Party, c.Scenario.Charter.Term(change.Term)
	if s.Charter.Capital(id) == nil || !slices.Contains([]string{unknown, accepts, refuses, needs, unsure}, change.Position) {
		return fmt.Errorf("invalid party or position; "+
			"expected a party from the scenario and a position (%s, %s, %s, %s or %s)", unknown, accepts, refuses,
			needs, unsure)
	}
	if slices.Contains(scriptedVoters(s), id) {
		return fmt.Errorf("cannot set a position for %s, because its votes are scripted. Edit the votes on the Run tab", c.Wording.Name(id))
	}
	v, err := scenarios.NewWords(&s.Charter, s.Plans).Value("this value", change.Term, change.Value)
	if err != nil {
		return err
	}
	p, settings := cmp.Or(feasible.PartyOf(s, id).Policy, &model.Policy{}), feasible.With(textOf(c, change.Plan), t.ID, &v)
	if now, _ := positionOf(p, settings, t.ID); now == change.Position {
		return nil
	}
	x := &entries{term: t, value: v, old: limitsOf(&model.Party{Policy: p}, "one:"+t.ID)}
	if p.AcceptsAll && change.Position == unknown {
		if err := f.listAccepted(s, id); err != nil {
			return err
		}
		listed, _ := f.parse()
		p = feasible.PartyOf(listed, id).Policy
	}
	for i, tests := range p.Accepts {
		if len(tests) == 1 && tests[0].Term == t.ID {
			x.old = append(x.old, limit{tests[0], "accepts", false, i})
		}
	}
	x.choose(change.Position)
	x.dropRepeated()
	f.removeLimits(id, x.removed())
	for _, l := range x.added() {
		if l.list != "accepts" || !p.AcceptsAll {
			f.addTo(l.path(id), scenarios.WriteTests([]terms.Test{l.Test}))
		}
	}
	after, err := f.parse()
	if err != nil {
		return err
	}
	if now, _ := positionOf(feasible.PartyOf(after, id).Policy, settings, t.ID); now != change.Position {
		return fmt.Errorf("%s's limit on this value is too complex for this menu (for example, it spans several terms). "+
			"Click YAML and edit it under File", wording.WordsIn(s).Name(id))
	}
	return nil
}

// listAccepted replaces "every value suits this party" by an item for each term.
func (f *sourceFile) listAccepted(s *model.Scenario, party string) error {
	var items []string
	for i := range s.Charter.Terms {
		items = append(items, scenarios.WriteTests([]terms.Test{{Term: s.Charter.Terms[i].ID, Op: terms.OpSet}}))
	}
	f.openPolicy(party)
	f.set("[]", "capitals", party, "policy", "accepts")
	f.change(edit.Edit{Path: []string{"capitals", party, "policy", "accepts", "0"}, Values: items})
	_, err := f.parse()
	return err
}

// entries are the items of a policy about one term, before and after a choice for one value.
type entries struct {
	term     *terms.Term
	value    terms.Value
	old, now []limit // a new or changed item has the index -1
}

func (x *entries) removed() []limit {
	return slices.DeleteFunc(slices.Clone(x.old), func(l limit) bool {
		return slices.ContainsFunc(x.now, func(n limit) bool { return n.at == l.at && n.list == l.list && n.unsure == l.unsure })
	})
}

func (x *entries) added() []limit {
	return slices.DeleteFunc(slices.Clone(x.now), func(l limit) bool { return l.at >= 0 })
}

func (x *entries) holds(t terms.Test, v terms.Value) bool {
	return t.Holds([]terms.Setting{{Term: x.term.ID, Value: v}})
}

// add adds an item, unless its test can never hold.
func (x *entries) add(list string, doubted bool, t terms.Test) {
	if t.Op != terms.OpIn || len(t.Values) > 0 {
		x.now = append(x.now, limit{t, list, doubted, -1})
	}
}

// dropRepeated keeps one of equal items: a firm one, if there is one.
func (x *entries) dropRepeated() {
	all := x.now
	x.now = nil
	for _, l := range all {
		i := slices.IndexFunc(x.now, func(n limit) bool {
			return l.list == n.list && l.Op == n.Op && slices.EqualFunc(l.Values, n.Values, terms.Value.Equal)
		})
		if i < 0 {
			x.now = append(x.now, l)
		} else if x.now[i].unsure && !l.unsure {
			x.now[i] = l
		}
	}
}

// where returns a test that lists the values for which a function is true. Of a range, it tries
// only its ends and the values that a test names.
func (x *entries) where(t terms.Test, is func(terms.Value) bool) terms.Test {
	values := feasible.Values(x.term, append(slices.Clone(t.Values), x.value))
	if t.Op == terms.OpIn && feasible.IsRange(x.term) {
		values = append(slices.DeleteFunc(slices.Clone(t.Values), x.value.Equal), x.value)
	}
	return terms.Test{Term: x.term.ID, Op: terms.OpIn, Values: slices.DeleteFunc(values, func(v terms.Value) bool { return !is(v) })}
}

var opposite = map[terms.Op]terms.Op{terms.OpLess: terms.OpAtLeast, terms.OpAtLeast: terms.OpLess, terms.OpMore: terms.OpAtMost, terms.OpAtMost: terms.OpMore}

// isBound reports whether a test is a bound in a range.
func (x *entries) isBound(t terms.Test) bool { return feasible.IsRange(x.term) && opposite[t.Op] != "" }

// with returns a test that holds for the value, or does not, and otherwise changes as little as it can.
func (x *entries) with(t terms.Test, holds bool) terms.Test {
	switch below := t.Op == terms.OpLess || t.Op == terms.OpAtMost; {
	case x.holds(t, x.value) == holds:
		return t
	case x.isBound(t):
		op := map[[2]bool]terms.Op{{true, true}: terms.OpAtMost, {true, false}: terms.OpLess, {false, true}: terms.OpAtLeast, {false, false}: terms.OpMore}
		return terms.Test{Term: t.Term, Op: op[[2]bool{below, holds}], Values: []terms.Value{x.value}}
	case t.Op == terms.OpSet:
		return terms.Test{Term: t.Term, Op: terms.OpNot, Values: []terms.Value{x.value}}
	}
	return x.where(t, func(v terms.Value) bool { return x.holds(t, v) != v.Equal(x.value) })
}

// not returns the red line that refuses what a need refuses.
func (x *entries) not(t terms.Test) terms.Test {
	if x.isBound(t) {
		return terms.Test{Term: t.Term, Op: opposite[t.Op], Values: t.Values}
	}
	return x.where(t, func(v terms.Value) bool { return !x.holds(t, v) })
}

// choose makes the entries after a choice in the menu.
func (x *entries) choose(position string) {
	only := terms.Test{Term: x.term.ID, Op: terms.OpIn, Values: []terms.Value{x.value}}
	doubted, decided := position == unsure, false
	refusal := position == refuses || doubted && (!slices.ContainsFunc(x.old, func(l limit) bool { return l.list == "needs" }) ||
		slices.ContainsFunc(x.old, func(l limit) bool { return l.list != "accepts" && x.holds(l.Test, x.value) == (l.list == "red_lines") }))
	for _, l := range x.old {
		switch holds := x.holds(l.Test, x.value); {
		case l.list != "needs" && !holds, l.list == "accepts" && !refusal && position != unknown, l.list == "needs" && holds && refusal && len(l.Values) != 1:
			x.now = append(x.now, l)
		case l.list == "red_lines" && refusal && (x.isBound(l.Test) || l.unsure == doubted), l.list == "needs" && !holds && refusal:
			x.add(l.list, doubted, l.Test)
			decided = true
		case l.list != "needs":
			x.add(l.list, l.unsure, x.with(l.Test, false))
		case !refusal && (doubted || position == needs): // any of its values will do
			x.add(l.list, doubted, x.with(l.Test, true))
			decided = true
		default: // the need goes, and what it says of the other values stays
			x.add("red_lines", l.unsure, x.with(x.not(l.Test), false))
			x.add("accepts", false, x.with(l.Test, false))
		}
	}
	switch {
	case decided, position == unknown:
	case refusal:
		x.add("red_lines", doubted, only)
	case position == needs:
		x.add("needs", false, only)
	default:
		x.add("accepts", false, only)
	}
}

// openPolicy turns a policy that is one word into a mapping that means the same.
func (f *sourceFile) openPolicy(party string) {
	path := []string{"capitals", party, "policy"}
	switch _, word := f.find(path...); word {
	case "consent":
		f.set("{accepts: any}", path...)
	case "scripted":
		f.set("{}", path...)
	case "object", "abstain", "silence":
		f.set("{otherwise: "+word+"}", path...)
	}
}

// addLimit adds an item to a party's "red_lines" or "needs".
func (f *sourceFile) addLimit(party, list, item string) {
	f.addTo(limit{list: list}.path(party), item)
}

// addTo adds an item at the end of a list in a policy.
func (f *sourceFile) addTo(list []string, item string) {
	f.openPolicy(list[1])
	at, _ := f.find(list...)
	if first, _ := f.find(append(list, "0")...); at != nil && first != nil && *at == *first { // one item can stand without a list
		if s, err := f.parse(); err == nil {
			p := feasible.PartyOf(s, list[1]).Policy
			items := map[string][][]terms.Test{"red_lines": p.RedLines, "needs": p.Needs, "accepts": p.Accepts}
			if len(list) > 4 {
				items = map[string][][]terms.Test{"red_lines": p.Unsure.RedLines, "needs": p.Unsure.Needs}
			}
			if old := items[list[len(list)-1]]; len(old) > 0 {
				f.set("["+scenarios.WriteTests(old[0])+"]", list...)
			}
		}
	}
	f.set(item, append(list, "999999")...)
}

// removeLimits removes items of a party's policy from the file.
func (f *sourceFile) removeLimits(party string, all []limit) {
	slices.SortFunc(all, func(a, b limit) int { return b.at - a.at }) // the last ones first, since a removal changes the indexes of the items after it
	for _, l := range all {
		list := l.path(party)
		if f.has(append(list, "1")...) {
			f.remove(append(list, strconv.Itoa(l.at))...)
			continue
		}
		f.remove(list...) // the list has no other item
		if _, rest := f.find(list[:4]...); l.unsure && rest == "{}" {
			f.remove(list[:4]...)
		}
	}
}
