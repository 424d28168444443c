package parser

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// accepts reads the values that are known to suit a capital: [{line: river}], or the word "any".
func (p *Parser) accepts(policy *model.Policy, v syntax.Value) {
	if policy.AcceptsAll = v.Is(spelling.AnyValue); !policy.AcceptsAll {
		policy.Accepts = p.testLists(v)
	}
}

// unsure reads what the author doubts about a capital, and adds these limits to its policy. The
// parameter "capital" is the capital as the file has it.
func (p *Parser) unsure(party *model.Party, capital syntax.Value) {
	v, policy := capital.At("policy", "unsure"), party.Policy
	p.checkMapping(v, "unsure", syntax.KeysOf["unsure"])
	read := func(key string, firm *[][]terms.Test) (unsure [][]terms.Test) {
		for _, x := range v.At(key).AsList() {
			limit := p.tests(x)
			p.AddWork(x.Pos, len(*firm))
			if len(p.Problems) == 0 && model.HasLimit(*firm, limit) {
				p.Reject(x, "this limit is marked unsure, but is also listed as firm under %q; remove one of the two", key)
			}
			unsure = append(unsure, limit)
		}
		*firm = append(*firm, unsure...)
		return unsure
	}
	policy.Unsure = model.Unsure{RedLines: read("red_lines", &policy.RedLines), Needs: read("needs", &policy.Needs)}
	if x, given := v.Get("walk_away"); given {
		if _, err := syntax.ReadFlag(x.Text); err != nil {
			p.RejectWithFixes(x, "expected true to mark the walk-away as unsure", `set its value in the capital's "walk_away" key`)
		} else if policy.Unsure.WalkAway = p.Bool(x); policy.Unsure.WalkAway && !capital.Has("walk_away") {
			p.RejectWithFixes(x.AtKey(), party.Capital+` has no "walk_away" to mark as unsure`, "add one", "remove this key")
		}
	}
	if x, given := v.Get("scores"); given {
		policy.Unsure.Scores = p.unsureScores(party, x)
	}
}

// unsureScores reads the terms whose points are unsure. The word true stands for all that have points.
func (p *Parser) unsureScores(party *model.Party, v syntax.Value) []string {
	scored := slices.Compact(syntax.NamesOf(party.Scores, func(s *model.Score) string { return s.Term }))
	switch {
	case v.Kind == syntax.Mapping:
		p.RejectWithFixes(v, "expected true or a list of terms to mark as unsure", `set the points in the capital's "scores" key`)
	case len(scored) == 0 && len(p.Problems) == 0:
		p.RejectWithFixes(v.AtKey(), party.Capital+` has no "scores" to mark as unsure`, "add them", "remove this key")
	case (v.Is("true") || v.Is("yes")) && p.Scenario.Charter.Term(v.Text) == nil:
		return scored
	}
	ids := p.termIDs(v)
	if i := slices.IndexFunc(ids, func(id string) bool { return !slices.Contains(scored, id) }); i >= 0 && len(p.Problems) == 0 {
		p.RejectWithFixes(v, fmt.Sprintf("%s has no points for %q", party.Capital, ids[i]),
			`add them under "scores"`, "remove the term from this list")
	}
	return ids
}
