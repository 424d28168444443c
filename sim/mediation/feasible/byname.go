package feasible

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// A search takes the first of equally good texts. So that neither the order of a file nor a name favours
// anybody, it gets articles and values by their ids, and parties and drafts by what they hold.

// ByName returns a copy of a scenario in which each list of capitals in the charter is alphabetical.
func ByName(file *model.Scenario) *model.Scenario {
	s := *file
	s.Charter = CharterByName(&file.Charter)
	s.Parties = nil
	for _, c := range s.Charter.Capitals {
		s.Parties = append(s.Parties, *PartyOf(file, c.ID))
	}
	return &s
}

// CharterByName is [ByName] for a charter.
func CharterByName(file *terms.Charter) terms.Charter {
	c := *file
	c.Capitals = slices.SortedFunc(slices.Values(c.Capitals), func(a, b terms.Capital) int {
		return cmp.Or(compareNames(file.Name(a.ID), file.Name(b.ID)), cmp.Compare(a.ID, b.ID))
	})
	c.Procedures = slices.Clone(c.Procedures)
	for i := range c.Procedures {
		stages := slices.Clone(c.Procedures[i].Stages)
		for j := range stages {
			stages[j].Members, stages[j].Rule = Alphabetical(file, stages[j].Members), ruleByName(file, stages[j].Rule)
		}
		c.Procedures[i].Stages = stages
	}
	return c
}

func ruleByName(c *terms.Charter, r terms.Rule) terms.Rule {
	r.Capitals, r.Among, r.Rules = Alphabetical(c, r.Capitals), Alphabetical(c, r.Among), slices.Clone(r.Rules)
	for i := range r.Rules {
		r.Rules[i] = ruleByName(c, r.Rules[i])
	}
	return r
}

func compareNames(a, b string) int { return cmp.Compare(strings.ToLower(a), strings.ToLower(b)) }

// forSearch returns a copy of a scenario with its parties in some order, and with its terms, their
// options and the score sheets sorted.
func forSearch(file *model.Scenario, rank map[string]int) *model.Scenario {
	s := ByName(file)
	byRank := func(a, b string) int { return rank[a] - rank[b] }
	slices.SortFunc(s.Parties, func(a, b model.Party) int { return byRank(a.Capital, b.Capital) })
	slices.SortFunc(s.Charter.Capitals, func(a, b terms.Capital) int { return byRank(a.ID, b.ID) })
	for _, p := range s.Charter.Procedures {
		for _, stage := range p.Stages {
			slices.SortFunc(stage.Members, byRank)
		}
	}
	s.Charter.Terms = slices.SortedFunc(slices.Values(s.Charter.Terms), func(a, b terms.Term) int { return cmp.Compare(a.ID, b.ID) })
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		t.Options, t.Titles = slices.Sorted(slices.Values(t.Options)), nil
	}
	for i := range s.Parties {
		p := &s.Parties[i]
		p.Scores = slices.SortedStableFunc(slices.Values(p.Scores), func(a, b model.Score) int { return cmp.Compare(a.Term, b.Term) })
	}
	return s
}

// ranksOf numbers the capitals from 1, by their limits and points. Names decide only between those
// that have the same.
func ranksOf(s *model.Scenario) map[string]int {
	holds := map[string][]string{}
	for _, l := range withWalkAways(s) {
		holds[l.Capital] = append(holds[l.Capital], fmt.Sprint(sortedTests(l.Tests), l.Kind, l.Unsure, l.From))
	}
	var ids []string
	for _, p := range s.Parties {
		for _, x := range p.Scores {
			holds[p.Capital] = append(holds[p.Capital], fmt.Sprint(x.Test, x.Points))
		}
		slices.Sort(holds[p.Capital])
		ids = append(ids, p.Capital)
	}
	ids = Alphabetical(&s.Charter, ids)
	slices.SortStableFunc(ids, func(a, b string) int { return slices.Compare(holds[a], holds[b]) })
	rank := map[string]int{}
	for i, id := range ids {
		rank[id] = i + 1
	}
	return rank
}

// sortedLimits sorts limits, and the tests in each. A walk-away stays the last limit of its party.
func (k *Knowledge) sortedLimits(all []Limit) []Limit {
	for i := range all {
		all[i].Tests, all[i].Then = sortedTests(all[i].Tests), sortedTests(all[i].Then)
	}
	slices.SortStableFunc(all, k.compareLimit)
	return all
}

func sortedTests(tests []terms.Test) []terms.Test {
	return slices.SortedStableFunc(slices.Values(tests), func(a, b terms.Test) int { return cmp.Compare(a.Term, b.Term) })
}

// compareLimit orders limits by party and articles, so that those of one concession are neighbours.
func (k *Knowledge) compareLimit(a, b Limit) int {
	if c := cmp.Or(k.rank[a.Capital]-k.rank[b.Capital], compareArticles(a, b)); c != 0 {
		return c
	}
	return cmp.Or(cmp.Compare(a.Kind, b.Kind), compareTests(a.Tests, b.Tests), compareTests(a.Then, b.Then))
}

// compareArticles compares the articles of two limits whose tests are sorted. A walk-away has none,
// and comes last.
func compareArticles(a, b Limit) int {
	x, y := a.Tests, b.Tests
	if len(x) == 0 || len(y) == 0 {
		return len(y) - len(x)
	}
	for len(x) > 0 && len(y) > 0 {
		if c := cmp.Compare(x[0].Term, y[0].Term); c != 0 {
			return c
		}
		x, y = afterFirstTerm(x), afterFirstTerm(y)
	}
	return len(x) - len(y)
}

func afterFirstTerm(tests []terms.Test) []terms.Test {
	term := tests[0].Term
	for len(tests) > 0 && tests[0].Term == term {
		tests = tests[1:]
	}
	return tests
}

func compareTests(a, b []terms.Test) int {
	return slices.CompareFunc(a, b, func(x, y terms.Test) int {
		byValue := func(v, w terms.Value) int { return cmp.Compare(v.String(), w.String()) }
		return cmp.Or(cmp.Compare(x.Term, y.Term), cmp.Compare(x.Op, y.Op), slices.CompareFunc(x.Values, y.Values, byValue))
	})
}

// sortedDrafts returns drafts in the order of their texts.
func sortedDrafts(drafts []Draft) []Draft {
	bySetting := func(x, y terms.Setting) int {
		return cmp.Or(cmp.Compare(x.Term, y.Term), cmp.Compare(x.Value.String(), y.Value.String()))
	}
	return slices.SortedStableFunc(slices.Values(drafts), func(a, b Draft) int {
		return cmp.Or(slices.CompareFunc(a.Text, b.Text, bySetting), cmp.Compare(a.Plan, b.Plan))
	})
}
