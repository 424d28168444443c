package matrix

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
)

// model is the table in a form that a search can try quickly: each article that matters is a
// variable, and each limit is a combination of options that must not occur.
type model struct {
	vars    []*variable
	clauses []clause
	index   map[string]int  // of a variable, by its term
	scored  []*terms.Number // by party: its walk-away; nil if points do not count for it
}

// variable is an article. Its first option stands for the value in the draft.
type variable struct {
	*Article
	options []option
}

// option is a set of choices that no limit and no score sheet tells apart.
type option struct {
	choices []Choice       // none: the article is left out
	points  []terms.Number // by party
	meets   []int          // the clauses whose test of this article it meets
}

func (o *option) value() *terms.Value {
	if len(o.choices) == 0 {
		return nil
	}
	return &o.choices[0].Low
}

// clause is broken by a text that meets all its tests.
type clause struct {
	party int   // index in Table.Parties; nobody for a link between terms
	need  bool  // the party then holds back; otherwise it objects
	vars  []int // one for each test
}

const nobody = -1

func alike(tests []terms.Test, a, b terms.Value) bool {
	return !slices.ContainsFunc(tests, func(t terms.Test) bool { return holds(t, &a) != holds(t, &b) })
}

func holds(t terms.Test, v *terms.Value) bool { return t.Holds(With(nil, t.Term, v)) }

// newModel prepares a search that starts from a draft. If leaveOut is true, every article can also
// be left out.
func (t *Table) newModel(draft []terms.Setting, leaveOut bool) *model {
	m := &model{index: map[string]int{}, scored: make([]*terms.Number, len(t.Parties))}
	for _, a := range t.Articles {
		if len(a.tests) > 0 || len(a.ReservedTo) > 0 {
			m.index[a.ID] = len(m.vars)
			m.vars = append(m.vars, newVariable(a, ValueIn(draft, a.ID), leaveOut, len(t.Parties)))
		}
	}
	for i, id := range t.Parties {
		p := PartyOf(t.s, id)
		if a := policy.Assess(t.s, id, nil); a.Scored {
			m.scored[i] = &a.WalkAway
			for _, score := range p.Scores {
				m.addPoints(i, score.Test, score.Points)
			}
		}
		if p.Policy == nil {
			continue
		}
		for _, line := range p.Policy.RedLines {
			m.add(clause{party: i}, line, nil)
		}
		for _, test := range slices.Concat(p.Policy.Needs...) {
			m.add(clause{party: i, need: true}, nil, &test)
		}
	}
	for _, r := range t.s.Requirements {
		for _, test := range r.Then {
			m.add(clause{party: nobody}, r.If, &test)
		}
	}
	return m
}

func newVariable(a *Article, now *terms.Value, leaveOut bool, parties int) *variable {
	v, choices := &variable{Article: a, options: []option{{}}}, a.Choices
	if now != nil {
		v.options[0].choices = []Choice{{Low: *now, High: *now}}
	}
	if IsRange(a.Term) {
		choices = Stretches(a.Term, a.tests)
	}
	for _, c := range choices {
		if i := slices.IndexFunc(v.options, func(o option) bool { return o.value() != nil && alike(a.tests, *o.value(), c.Low) }); i >= 0 {
			v.options[i].choices = append(v.options[i].choices, c)
		} else {
			v.options = append(v.options, option{choices: []Choice{c}})
		}
	}
	if leaveOut && now != nil {
		v.options = append(v.options, option{})
	}
	for i := range v.options {
		v.options[i].points = make([]terms.Number, parties)
	}
	return v
}

// addPoints adds one line of a party's score sheet.
func (m *model) addPoints(party int, test terms.Test, points terms.Number) {
	i, varies := m.index[test.Term]
	if !varies {
		if holds(test, nil) {
			*m.scored[party] -= points
		}
		return
	}
	for _, o := range m.vars[i].options {
		if holds(test, o.value()) {
			o.points[party] += points
		}
	}
}

// add adds a clause that is broken if all tests hold and, unless it is nil, the last one fails. A
// term that is no article is in no text.
func (m *model) add(c clause, tests []terms.Test, failing *terms.Test) {
	n := len(tests)
	if failing != nil {
		tests = append(slices.Clip(tests), *failing)
	}
	for k, test := range tests {
		if _, varies := m.index[test.Term]; !varies && holds(test, nil) != (k < n) {
			return
		}
	}
	for k, test := range tests {
		i, varies := m.index[test.Term]
		if !varies {
			continue
		}
		c.vars = append(c.vars, i)
		for j := range m.vars[i].options {
			if o := &m.vars[i].options[j]; holds(test, o.value()) == (k < n) {
				o.meets = append(o.meets, len(m.clauses))
			}
		}
	}
	m.clauses = append(m.clauses, c)
}

// Clash is a set of articles on which no values suit some parties together.
type Clash struct {
	Articles []*Article
	Parties  []string
}

// Clashes returns each article on which no value suits all, and then the limits that clash across
// articles.
func (t *Table) Clashes() (all []Clash) {
	stuck := map[*Article]bool{}
	for _, a := range t.Articles {
		if !a.ListsAll() || len(a.Free(nil)) > 0 {
			continue
		}
		var parties []string
		for _, c := range a.Choices {
			refuse, _ := a.Judge(nil, &c.Low)
			parties = append(parties, refuse...)
		}
		all, stuck[a] = append(all, Clash{[]*Article{a}, slices.Compact(Alphabetical(&t.s.Charter, parties))}), true
	}
	if len(t.s.Requirements) == 0 && !slices.ContainsFunc(t.Articles, (*Article).IsLinked) {
		return all
	}
	m := t.newModel(t.drafts[0], false)
	for _, tied := range m.tiedClauses(stuck) {
		if m.canKeep(tied) {
			continue
		}
		for i := len(tied) - 1; i >= 0; i-- { // keep only the limits without which there is no clash
			if fewer := slices.Delete(slices.Clone(tied), i, i+1); !m.canKeep(fewer) {
				tied = fewer
			}
		}
		var c Clash
		for _, v := range m.varsOf(tied) {
			c.Articles = append(c.Articles, m.vars[v].Article)
		}
		for i, id := range t.Parties {
			if slices.ContainsFunc(tied, func(k int) bool { return m.clauses[k].party == i }) {
				c.Parties = append(c.Parties, id)
			}
		}
		all = append(all, c)
	}
	return all
}

// tiedClauses divides the clauses into sets that share no article, and returns those on several
// articles. It skips what is about articles that are stuck anyway, or that have unlisted values.
func (m *model) tiedClauses(stuck map[*Article]bool) (sets [][]int) {
	for k, c := range m.clauses {
		if slices.ContainsFunc(c.vars, func(v int) bool { return stuck[m.vars[v].Article] || !m.vars[v].ListsAll() }) {
			continue
		}
		joined := []int{k}
		sets = slices.DeleteFunc(sets, func(set []int) bool {
			shares := slices.ContainsFunc(set, func(other int) bool {
				return slices.ContainsFunc(m.clauses[other].vars, func(v int) bool { return slices.Contains(c.vars, v) })
			})
			if shares {
				joined = append(joined, set...)
			}
			return shares
		})
		sets = append(sets, joined)
	}
	return slices.DeleteFunc(sets, func(set []int) bool { return len(m.varsOf(set)) < 2 })
}

func (m *model) varsOf(clauses []int) (vars []int) {
	for _, k := range clauses {
		vars = append(vars, m.clauses[k].vars...)
	}
	slices.Sort(vars)
	return slices.Compact(vars)
}

// canKeep reports whether some values break none of the clauses. If that takes too long to find
// out, it says yes, so that no clash is claimed without proof.
func (m *model) canKeep(clauses []int) bool {
	vars, left, steps := m.varsOf(clauses), map[int]int{}, 0
	for _, k := range clauses {
		left[k] = len(m.clauses[k].vars)
	}
	var try func(n int) bool
	try = func(n int) bool {
		if steps++; n == len(vars) || steps > maxSteps/10 {
			return true
		}
		return slices.ContainsFunc(m.vars[vars[n]].options, func(o option) bool {
			broken := false
			for _, k := range o.meets { // a clause that is not among them goes below 0
				left[k]--
				broken = broken || left[k] == 0
			}
			kept := !broken && try(n+1)
			for _, k := range o.meets {
				left[k]++
			}
			return kept
		})
	}
	return try(0)
}
