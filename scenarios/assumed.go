package scenarios

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
)

// Unsure marks what the author of a scenario doubts about a capital. A run ignores the marks.
type Unsure struct {
	RedLines [][]terms.Test // these are also the last items of Policy.RedLines
	Needs    [][]terms.Test // these are also the last items of Policy.Needs
	WalkAway bool
	Scores   []string // the terms whose points are unsure
}

// AcceptsValue reports whether the policy records a value as one that suits the capital. It does
// not look at limits or points. The policy can be nil.
func (p *Policy) AcceptsValue(x terms.Setting) bool {
	lists := func(t terms.Test) bool { return t.Term == x.Term && t.Holds([]terms.Setting{x}) }
	return p != nil && (p.AcceptsAll || slices.ContainsFunc(p.Accepts, func(item []terms.Test) bool { return slices.ContainsFunc(item, lists) }))
}

// limits returns all limits under a key of the file, "red_lines" or "needs", and the unsure ones.
func (p *Policy) limits(key string) (all, unsure [][]terms.Test) {
	if key == "needs" {
		return p.Needs, p.Unsure.Needs
	}
	return p.RedLines, p.Unsure.RedLines
}

// IsUnsure reports whether item i of RedLines or Needs is unsure: key is "red_lines" or "needs".
// It compares the tests, so it also holds for a copy of the policy that lacks some limits.
func (p *Policy) IsUnsure(key string, i int) bool {
	all, unsure := p.limits(key)
	return hasLimit(unsure, all[i])
}

// LimitPath returns where the file has item i of RedLines or Needs: key is "red_lines" or "needs".
// The path begins below the key "policy": see [Places.At]. The policy must be as it was read.
func (p *Policy) LimitPath(key string, i int) []string {
	all, unsure := p.limits(key)
	if firm := len(all) - len(unsure); i >= firm {
		return []string{"unsure", key, strconv.Itoa(i - firm)}
	}
	return []string{key, strconv.Itoa(i)}
}

func hasLimit(all [][]terms.Test, limit []terms.Test) bool {
	same := func(a, b terms.Test) bool {
		return a.Term == b.Term && a.Op == b.Op && slices.EqualFunc(a.Values, b.Values, terms.Value.Equal)
	}
	return slices.ContainsFunc(all, func(x []terms.Test) bool { return slices.EqualFunc(x, limit, same) })
}

// accepts reads the values that are known to suit a capital: [{line: river}], or the word "any".
func (p *parser) accepts(policy *Policy, v value) {
	if policy.AcceptsAll = v.is(anything); !policy.AcceptsAll {
		policy.Accepts = p.testLists(v)
	}
}

// unsure reads what the author doubts about a capital, and adds these limits to its policy. The
// parameter "capital" is the capital as the file has it.
func (p *parser) unsure(party *Party, capital value) {
	v, policy := capital.at("policy", "unsure"), party.Policy
	p.checkMapping(v, "unsure", keysOf["unsure"])
	read := func(key string, firm *[][]terms.Test) (unsure [][]terms.Test) {
		for _, x := range v.at(key).asList() {
			limit := p.tests(x)
			p.addWork(x.pos, len(*firm))
			if len(p.problems) == 0 && hasLimit(*firm, limit) {
				p.reject(x, "this limit is marked unsure, but is also listed as firm under %q; remove one of the two", key)
			}
			unsure = append(unsure, limit)
		}
		*firm = append(*firm, unsure...)
		return unsure
	}
	policy.Unsure = Unsure{RedLines: read("red_lines", &policy.RedLines), Needs: read("needs", &policy.Needs)}
	if x, given := v.get("walk_away"); given {
		if _, err := ReadFlag(x.text); err != nil {
			p.reject(x, `expected true to mark the walk-away as unsure; set its value in the capital's "walk_away" key`)
		} else if policy.Unsure.WalkAway = p.bool(x); policy.Unsure.WalkAway && !capital.has("walk_away") {
			p.reject(x.atKey(), `%s has no "walk_away" to mark as unsure; add one, or remove this key`, party.Capital)
		}
	}
	if x, given := v.get("scores"); given {
		policy.Unsure.Scores = p.unsureScores(party, x)
	}
}

// unsureScores reads the terms whose points are unsure. The word true stands for all that have points.
func (p *parser) unsureScores(party *Party, v value) []string {
	scored := slices.Compact(namesOf(party.Scores, func(s *Score) string { return s.Term }))
	switch {
	case v.kind == mapping:
		p.reject(v, `expected true or a list of terms to mark as unsure; set the points in the capital's "scores" key`)
	case len(scored) == 0 && len(p.problems) == 0:
		p.reject(v.atKey(), `%s has no "scores" to mark as unsure; add them, or remove this key`, party.Capital)
	case (v.is("true") || v.is("yes")) && p.scenario.Charter.Term(v.text) == nil:
		return scored
	}
	ids := p.termIDs(v)
	if i := slices.IndexFunc(ids, func(id string) bool { return !slices.Contains(scored, id) }); i >= 0 && len(p.problems) == 0 {
		p.reject(v, `%s has no points for %q; add them under "scores", or remove the term from this list`, party.Capital, ids[i])
	}
	return ids
}

// lintAccepts warns if a capital accepts a value that one of its own firm limits excludes.
func (p *linter) lintAccepts(f value) {
	for _, party := range p.scenario.Parties {
		if party.Policy == nil || len(party.Policy.Accepts) == 0 {
			continue
		}
		for i, v := range f.at("capitals", party.Capital, "policy", "accepts").asList() {
			for _, t := range party.Policy.Accepts[i] {
				p.addWork(v.pos, len(t.Values)*(len(party.Policy.RedLines)+len(party.Policy.Needs)))
				k := slices.IndexFunc(t.Values, func(x terms.Value) bool { return party.Policy.excludes(terms.Setting{Term: t.Term, Value: x}) })
				if t.Op == terms.OpIn && k >= 0 {
					p.warn(v, "%s accepts %s %s, but this is overridden by one of its red lines or needs; "+
						"remove one of the conflicting entries",
						party.Capital, t.Term, t.Values[k])
				}
			}
		}
	}
}

// excludes reports whether a firm limit rules out every text with this value.
func (p *Policy) excludes(x terms.Setting) bool {
	text := []terms.Setting{x}
	crosses := func(line []terms.Test) bool { return len(line) == 1 && line[0].Term == x.Term && line[0].Holds(text) }
	misses := func(need []terms.Test) bool {
		return slices.ContainsFunc(need, func(t terms.Test) bool { return t.Term == x.Term && !t.Holds(text) })
	}
	return slices.ContainsFunc(p.RedLines[:len(p.RedLines)-len(p.Unsure.RedLines)], crosses) ||
		slices.ContainsFunc(p.Needs[:len(p.Needs)-len(p.Unsure.Needs)], misses)
}
