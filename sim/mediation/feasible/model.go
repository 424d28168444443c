package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Kind is the kind of a limit, as JSON writes it.
type Kind string

// The kinds.
const (
	RedLine  Kind = "red_line"  // broken if all its tests hold
	Need     Kind = "need"      // broken unless all its tests hold
	WalkAway Kind = "walk_away" // broken by too few points
	Link     Kind = "link"      // between terms, and of no party: broken if all Tests hold, but not all of Then
)

// Limit is something that a text can break.
type Limit struct {
	Capital     string
	Kind        Kind
	Index       int  // in the policy's red lines or needs, or among the links
	Unsure      bool // the analyst doubts it
	Tests, Then []terms.Test
	From, To    terms.Number // a walk-away, and in a [Way] what it would have to fall to
}

// LimitsOf returns the red lines and needs of the capitals that count, and then the links.
func LimitsOf(s *model.Scenario, counts func(capital string) bool) (all []Limit) {
	for _, party := range s.Parties {
		if p := party.Policy; p != nil && counts(party.Capital) {
			for i, tests := range p.RedLines {
				all = append(all, Limit{Capital: party.Capital, Kind: RedLine, Index: i, Unsure: p.IsUnsure("red_lines", i), Tests: tests})
			}
			for i, tests := range p.Needs {
				all = append(all, Limit{Capital: party.Capital, Kind: Need, Index: i, Unsure: p.IsUnsure("needs", i), Tests: tests})
			}
		}
	}
	for i, r := range s.Requirements {
		all = append(all, Limit{Kind: Link, Index: i, Tests: r.If, Then: r.Then})
	}
	return all
}

// problem has the terms and limits in a form that a search can try quickly. A text is a list with
// the number of one option for each variable.
type problem struct {
	vars     []variable
	index    map[string]int // of a variable, by its term
	clauses  []clause
	of       [][]int // by party, in the order of the file: its clauses
	reserved []int   // the variables that are reserved to a capital
	partial  bool    // some values are missing, so a search proves nothing
	quick    bool    // see [Finder.Quick]
}

// variable is a term that matters. Its last option leaves it out.
type variable struct {
	*terms.Term
	tests   []terms.Test
	options [][]Choice     // each has the choices that no test tells apart
	class   map[string]int // the options with a value, by their outcomes
	clauses []int
}

func (v *variable) absent() int { return len(v.options) - 1 }

// value returns a value that stands for an option.
func (v *variable) value(option int) *terms.Value {
	if option == v.absent() {
		return nil
	}
	return &v.options[option][0].Low
}

func (v *variable) optionOf(value *terms.Value) int {
	if value == nil {
		return v.absent()
	}
	return v.class[outcomes(v.tests, value)]
}

// clause is a limit on variables.
type clause struct {
	Limit
	party      int // nobody for a link
	vars       []int
	when, then [][]bool         // by place in vars, and option: its Tests on this term hold; those of Then hold
	points     [][]terms.Number // the same for a walk-away: what the option is worth
}

const nobody = -1

// broken reports whether a text breaks a clause that is no walk-away.
func (c *clause) broken(text []int) bool {
	then := true
	for i, v := range c.vars {
		if !c.when[i][text[v]] {
			return c.Kind == Need
		}
		then = then && c.then[i][text[v]]
	}
	return c.Kind == RedLine || !then
}

// canBreak reports whether some combination of options breaks a clause that is no walk-away.
func (c *clause) canBreak(options [][]int) bool {
	fails := false
	for i, v := range c.vars {
		meets := slices.ContainsFunc(options[v], func(o int) bool { return c.when[i][o] })
		if c.Kind != Need && !meets {
			return false
		}
		fails = fails || slices.ContainsFunc(options[v], func(o int) bool {
			return c.Kind == Need && !c.when[i][o] || c.when[i][o] && !c.then[i][o]
		})
	}
	return c.Kind == RedLine || fails
}

// score returns what a text is worth to the party of a walk-away.
func (c *clause) score(text []int) (sum terms.Number) {
	for i, v := range c.vars {
		sum += c.points[i][text[v]]
	}
	return sum
}

// newModel returns the model of some limits. The options of a term cover its values in the drafts.
func newModel(s *model.Scenario, limits []Limit, drafts ...[]terms.Setting) *problem {
	m, tests, inDrafts := &problem{index: map[string]int{}, of: make([][]int, len(s.Parties))}, TestsByTerm(s), map[string][]terms.Value{}
	for _, d := range drafts {
		for _, x := range d {
			if x.Value.Kind == terms.KindSet || x.Value.Kind == terms.KindDuration {
				inDrafts[x.Term] = append(inDrafts[x.Term], x.Value)
			}
		}
	}
	for i := range s.Charter.Terms {
		if t := &s.Charter.Terms[i]; len(tests[t.ID])+len(t.ReservedTo) > 0 {
			m.addVariable(t, tests[t.ID], inDrafts[t.ID])
		}
	}
	for _, l := range limits {
		m.addClause(s, l)
	}
	return m
}

// withWalkAways returns the limits of all capitals, their walk-aways included, and the links.
func withWalkAways(s *model.Scenario) []Limit {
	all := LimitsOf(s, func(string) bool { return true })
	for _, p := range s.Parties {
		if a := policy.Assess(s, p.Capital, nil); a.Scored {
			all = append(all, Limit{Capital: p.Capital, Kind: WalkAway, From: a.WalkAway, To: a.WalkAway, Unsure: p.Policy != nil && p.Policy.Unsure.WalkAway})
		}
	}
	return all
}

func (m *problem) addVariable(t *terms.Term, tests []terms.Test, inDrafts []terms.Value) {
	v := variable{Term: t, tests: tests, class: map[string]int{}}
	choices, complete := choicesOf(t, tests, inDrafts)
	for _, c := range choices {
		key := outcomes(tests, &c.Low)
		if _, known := v.class[key]; !known {
			v.class[key], v.options = len(v.options), append(v.options, nil)
		}
		v.options[v.class[key]] = append(v.options[v.class[key]], c)
	}
	if v.options = append(v.options, nil); len(t.ReservedTo) > 0 {
		m.reserved = append(m.reserved, len(m.vars))
	}
	m.index[t.ID], m.vars, m.partial = len(m.vars), append(m.vars, v), m.partial || !complete
}

func (m *problem) addClause(s *model.Scenario, l Limit) {
	c := clause{Limit: l, party: slices.IndexFunc(s.Parties, func(p model.Party) bool { return p.Capital == l.Capital })}
	places := map[string]int{}
	place := func(term string) (int, *variable) {
		v := &m.vars[m.index[term]]
		if _, known := places[term]; !known {
			places[term], c.vars, v.clauses = len(c.vars), append(c.vars, m.index[term]), append(v.clauses, len(m.clauses))
			if n := len(v.options); l.Kind == WalkAway {
				c.points = append(c.points, make([]terms.Number, n))
			} else {
				c.when, c.then = append(c.when, slices.Repeat([]bool{true}, n)), append(c.then, slices.Repeat([]bool{true}, n))
			}
		}
		return places[term], v
	}
	for n, test := range slices.Concat(l.Tests, l.Then) {
		i, v := place(test.Term)
		meets := c.when[i]
		if n >= len(l.Tests) {
			meets = c.then[i]
		}
		for o := range meets {
			meets[o] = meets[o] && holds(test, v.value(o))
		}
	}
	if l.Kind == WalkAway {
		for _, score := range s.Parties[c.party].Scores {
			i, v := place(score.Term)
			for o := range v.options {
				if holds(score.Test, v.value(o)) {
					c.points[i][o] += score.Points
				}
			}
		}
	}
	if c.party != nobody {
		m.of[c.party] = append(m.of[c.party], len(m.clauses))
	}
	m.clauses = append(m.clauses, c)
}

// optionsOf returns the options that a text has.
func (m *problem) optionsOf(text []terms.Setting) []int {
	options := make([]int, len(m.vars))
	for v := range options {
		options[v] = m.vars[v].absent()
	}
	for i := range text {
		if v, matters := m.index[text[i].Term]; matters {
			options[v] = m.vars[v].optionOf(&text[i].Value)
		}
	}
	return options
}
