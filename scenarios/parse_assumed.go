package scenarios

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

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
			p.rejectWithFixes(x, "expected true to mark the walk-away as unsure", `set its value in the capital's "walk_away" key`)
		} else if policy.Unsure.WalkAway = p.bool(x); policy.Unsure.WalkAway && !capital.has("walk_away") {
			p.rejectWithFixes(x.atKey(), party.Capital+` has no "walk_away" to mark as unsure`, "add one", "remove this key")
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
		p.rejectWithFixes(v, "expected true or a list of terms to mark as unsure", `set the points in the capital's "scores" key`)
	case len(scored) == 0 && len(p.problems) == 0:
		p.rejectWithFixes(v.atKey(), party.Capital+` has no "scores" to mark as unsure`, "add them", "remove this key")
	case (v.is("true") || v.is("yes")) && p.scenario.Charter.Term(v.text) == nil:
		return scored
	}
	ids := p.termIDs(v)
	if i := slices.IndexFunc(ids, func(id string) bool { return !slices.Contains(scored, id) }); i >= 0 && len(p.problems) == 0 {
		p.rejectWithFixes(v, fmt.Sprintf("%s has no points for %q", party.Capital, ids[i]),
			`add them under "scores"`, "remove the term from this list")
	}
	return ids
}
