// Package matrix lays a text out as articles by parties: who refuses which value, and on which
// articles no value suits all. It also words values. A limit is a red line or a need.
// It knows nothing of time or of the script.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package matrix

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
)

// Table has the articles of some rival drafts, and the parties that decide on them.
type Table struct {
	Articles []*Article // in the order of the file
	Parties  []string   // in the alphabetical order of their names

	// Known says which values are in a draft, and which suit a party. If it is nil, only the drafts
	// of the table and the file count.
	Known *feasible.Knowledge

	s      *model.Scenario
	drafts [][]terms.Setting
}

// New returns the table for drafts that are decided by a procedure. Its articles are the terms that
// a draft sets or a party needs, and those with limits or points that belong to no other plan.
func New(s *model.Scenario, procedure string, drafts ...[]terms.Setting) *Table {
	return ForProcedures(s, []string{procedure}, drafts...)
}

// ForProcedures is like [New], for drafts that are not all decided alike.
func ForProcedures(s *model.Scenario, procedures []string, drafts ...[]terms.Setting) *Table {
	t := &Table{s: s, drafts: drafts}
	t.Parties = s.Charter.Reserved(slices.Concat(drafts...))
	for _, name := range procedures {
		for _, stage := range s.Charter.Procedure(name).Stages {
			t.Parties = append(t.Parties, stage.Members...)
		}
	}
	t.Parties = slices.Compact(feasible.Alphabetical(&s.Charter, t.Parties))
	inPlan, tests := map[string]bool{}, feasible.TestsByTerm(s)
	for i := range s.Plans {
		for _, x := range s.Plans[i].Draft.Terms {
			inPlan[x.Term] = true
		}
	}
	for i := range s.Charter.Terms {
		term := &s.Charter.Terms[i]
		a := &Article{Term: term, tests: tests[term.ID]}
		limits, needed := t.findJudges(a)
		var values []terms.Value
		for _, d := range drafts {
			if v := feasible.ValueIn(d, a.ID); v != nil {
				values = append(values, *v)
			}
		}
		if len(values) == 0 && !needed && (inPlan[a.ID] || len(a.tests) == 0) {
			continue
		}
		a.describe(append(limits, t.scored(a)...), values)
		t.Articles = append(t.Articles, a)
	}
	return t
}

// Article returns the article of a term of the file. A deal can add one that the table does not have.
func (t *Table) Article(term string) *Article {
	if i := slices.IndexFunc(t.Articles, func(a *Article) bool { return a.ID == term }); i >= 0 {
		return t.Articles[i]
	}
	a := &Article{Term: t.s.Charter.Term(term), tests: feasible.TestsByTerm(t.s)[term]}
	limits, _ := t.findJudges(a)
	a.describe(limits, nil)
	return a
}

// scored returns the tests of an article for which the parties have points.
func (t *Table) scored(a *Article) (tests []terms.Test) {
	for _, id := range t.Parties {
		for _, x := range feasible.PartyOf(t.s, id).Scores {
			if x.Term == a.ID {
				tests = append(tests, x.Test)
			}
		}
	}
	return tests
}

// AreAlternatives reports whether two texts are drafts of the same thing: of the articles that either
// has, both have at least half.
func AreAlternatives(a, b []terms.Setting) bool {
	shared := 0
	for _, x := range a {
		if feasible.ValueIn(b, x.Term) != nil {
			shared++
		}
	}
	return shared > 0 && 2*shared >= len(a)+len(b)-shared
}

// findJudges collects the limits on an article, so that a value is not assessed against all limits
// of a long text. It returns their tests of this article, and whether a party needs something of it.
func (t *Table) findJudges(a *Article) (tests []terms.Test, needed bool) {
	about := func(limits [][]terms.Test) (found [][]terms.Test) {
		for _, limit := range limits {
			before := len(tests)
			for _, x := range limit {
				if x.Term == a.ID {
					tests = append(tests, x)
				}
			}
			if len(tests) > before {
				found = append(found, limit)
			}
		}
		return found
	}
	a.judges = &model.Scenario{}
	for _, id := range t.Parties {
		p := feasible.PartyOf(t.s, id).Policy
		if p == nil {
			continue
		}
		if own := (model.Policy{RedLines: about(p.RedLines), Needs: about(p.Needs)}); len(own.RedLines)+len(own.Needs) > 0 {
			a.judges.Parties = append(a.judges.Parties, model.Party{Capital: id, Policy: &own})
			needed = needed || len(own.Needs) > 0
		}
	}
	return tests, needed
}

// Judge returns the parties whose limits rule out a value of the article, given the rest of a text,
// and the parties that need this value. A value of nil leaves the article out. With no rest, a red
// line on several articles does not count.
func (a *Article) Judge(rest []terms.Setting, v *terms.Value) (refuse, need []string) {
	if len(a.judges.Parties) == 0 {
		return nil, nil
	}
	text := feasible.With(nil, a.ID, v)
	if a.IsLinked() {
		text = feasible.With(rest, a.ID, v)
	}
	for _, p := range a.judges.Parties {
		verdict := policy.Assess(a.judges, p.Capital, text)
		if rest == nil {
			verdict.RedLines = slices.DeleteFunc(verdict.RedLines, SpansArticles)
		}
		switch {
		case slices.Contains(verdict.Terms(text), a.ID):
			refuse = append(refuse, p.Capital)
		case len(p.Policy.Needs) > 0:
			need = append(need, p.Capital)
		}
	}
	return refuse, need
}

// Free returns the choices that nobody refuses, given the rest of a text.
func (a *Article) Free(rest []terms.Setting) (free []feasible.Choice) {
	for _, c := range a.Choices {
		if refuse, _ := a.Judge(rest, &c.Low); len(refuse) == 0 {
			free = append(free, c)
		}
	}
	return free
}

// IsLinked reports whether a red line is about this article together with others.
func (a *Article) IsLinked() bool {
	return slices.ContainsFunc(a.judges.Parties, func(p model.Party) bool {
		return slices.ContainsFunc(p.Policy.RedLines, SpansArticles)
	})
}

// SpansArticles reports whether a limit is about several articles.
func SpansArticles(limit []terms.Test) bool {
	return slices.ContainsFunc(limit, func(t terms.Test) bool { return t.Term != limit[0].Term })
}

// Group says how far the parties are apart on an article.
type Group int

// The groups, the hardest first.
const (
	Stuck     Group = iota // no value suits all, or its limits clash with those on other articles
	Disputed               // see Table.PartiesDiffer
	Different              // the parties are not known to differ, but the drafts do
	Same                   // all drafts have the same value, and nobody refuses it
)

// Groups returns the articles of each group, indexed by [Group].
func (t *Table) Groups() (groups [Same + 1][]*Article) {
	stuck := t.stuck()
	for _, a := range t.Articles {
		g := Same
		switch {
		case stuck[a.ID]:
			g = Stuck
		case t.PartiesDiffer(a):
			g = Disputed
		case t.Differs(a):
			g = Different
		}
		groups[g] = append(groups[g], a)
	}
	return groups
}

// stuck returns the terms on which no value suits all, and those whose limits clash across articles.
func (t *Table) stuck() map[string]bool {
	limits := feasible.LimitsOf(t.s, func(id string) bool { return slices.Contains(t.Parties, id) })
	stuck, left := map[string]bool{}, []int(nil)
	for _, a := range t.Articles {
		stuck[a.ID] = a.ListsAll() && len(a.Free(nil)) == 0
	}
	if len(t.s.Requirements) == 0 && !slices.ContainsFunc(t.Articles, func(a *Article) bool { return a.IsLinked() || !a.ListsAll() }) {
		return stuck
	}
	for k := range limits {
		left = append(left, k)
	}
	tests := func(k int) []terms.Test { return slices.Concat(limits[k].Tests, limits[k].Then) }
	for clauses := feasible.NewClauses(t.s, limits, t.drafts[0]); ; {
		left = slices.DeleteFunc(left, func(k int) bool {
			return slices.ContainsFunc(tests(k), func(x terms.Test) bool { return stuck[x.Term] })
		})
		if clauses.CanKeep(left...) {
			return stuck
		}
		for _, k := range clauses.Core(left) {
			for _, x := range tests(k) {
				stuck[x.Term] = true
			}
		}
	}
}

// Differs reports whether the drafts differ on an article.
func (t *Table) Differs(a *Article) bool {
	return slices.ContainsFunc(t.drafts, func(d []terms.Setting) bool {
		return !feasible.SameValue(feasible.ValueIn(d, a.ID), feasible.ValueIn(t.drafts[0], a.ID))
	})
}

// HasLimits reports whether the file says of any party what it refuses.
func (t *Table) HasLimits() bool {
	return slices.ContainsFunc(t.Articles, func(a *Article) bool { return len(a.judges.Parties) > 0 }) ||
		slices.ContainsFunc(t.Parties, func(id string) bool { return policy.Assess(t.s, id, nil).Scored })
}
