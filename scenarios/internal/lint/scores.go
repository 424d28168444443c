package lint

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// lintScores warns about a capital that has scores, but never answers. It also warns about values
// without points.
func (p *Linter) lintScores(f syntax.Value) {
	// The capitals that are asked about a used plan, and those that make a move in the script.
	asked, moves := map[string]bool{}, map[string]bool{}
	for i := range p.Scenario.Plans {
		if plan := &p.Scenario.Plans[i]; p.Used[syntax.ChildPath("plans", plan.ID)] {
			for _, id := range p.askedCapitals(plan) {
				asked[id] = true
			}
		}
	}
	for _, s := range p.Scenario.Script {
		for _, id := range s.By {
			moves[id] = true
		}
	}
	for _, party := range p.Scenario.Parties {
		id := party.Capital
		if v := f.At("capitals", id); len(party.Scores) > 0 && !v.Has("policy") && asked[id] && !moves[id] && !p.isForClass() {
			p.Warn(v.At("scores").AtKey(),
				`%s has scores but no policy or scripted moves, so it never votes; add "policy: {replies_in: 1d}"`, id)
		}
	}
	if p.isForClass() {
		p.lintGaps(f)
	}
	for i := range p.Scenario.Plans {
		p.lintPoints(p.Scenario.Plans[i].Draft.Terms, f.At("plans", p.Scenario.Plans[i].ID, "terms"))
	}
	values := f.At("script").AsList()
	for i, s := range p.Scenario.Script {
		if s.Move != nil && s.Move.Verb == terms.VerbAmend {
			p.lintPoints(s.Move.Set, values[i].At("set"))
		}
	}
}

// lintOtherwise warns if a policy names a vote that its capital's points overrule.
func (p *Linter) lintOtherwise(f syntax.Value) {
	for _, party := range p.Scenario.Parties {
		policy := party.Policy
		if policy == nil || policy.Otherwise == model.AnswerConsent || len(policy.Program) > 0 || !party.CountsPoints() {
			continue
		}
		v, key, fix := f.At("capitals", party.Capital, "policy"), "policy", `write "policy: {}" to vote by points`
		if v.Has("otherwise") {
			v, key, fix = v.At("otherwise"), "otherwise", `remove "otherwise" to vote by points`
		}
		problem := fmt.Sprintf(`"%s: %s" is ignored: %s counts points, so it consents to a plan that is worth enough`,
			key, policy.Otherwise, party.Capital)
		p.WarnWithFixes(v.AtKey(), problem, fix, "remove the capital's points")
	}
}

// lintGaps warns if students can choose a number for which a capital has no points. It warns only
// if the capital has points for two or more single numbers, and none for a range of numbers.
func (p *Linter) lintGaps(f syntax.Value) {
	for _, t := range p.Scenario.Charter.Terms {
		if t.Kind != terms.KindQuantity {
			continue
		}
		allowed := int64((t.Max-t.Min)/max(t.Step, 1)) + 1
		for _, party := range p.Scenario.Parties {
			p.AddWork(f.Pos, len(party.Scores))
			single, ranges := 0, false
			for _, x := range party.Scores {
				if x.Term == t.ID && x.Test.Op == terms.OpIn {
					single += len(x.Test.Values)
				} else if x.Term == t.ID {
					ranges = true
				}
			}
			if single > 1 && !ranges && allowed > int64(single) {
				p.Warn(f.At("capitals", party.Capital, "scores", t.ID),
					"students can choose other values of %q, which are worth 0 points to %s; "+
						`restrict the values with the term's "step", or score a range such as ">= 20"`, t.ID, party.Capital)
			}
		}
	}
}

// isForClass reports whether people play the capitals: the file has a key that only a class uses.
func (p *Linter) isForClass() bool {
	s := p.Scenario
	return s.Talk > 0 || len(s.News) > 0 || len(s.Questions) > 0 || slices.ContainsFunc(s.Parties, func(x model.Party) bool { return x.Brief != "" })
}

// lintPoints warns if a text sets a quantity or a duration to a value that the scores of a capital
// do not mention. It warns only if the capital has points for two or more single values of this
// term. The parameter v is the text as the file has it.
func (p *Linter) lintPoints(text []terms.Setting, v syntax.Value) {
	for _, s := range text {
		if s.Value.Kind != terms.KindQuantity && s.Value.Kind != terms.KindDuration {
			continue
		}
		for _, party := range p.Scenario.Parties {
			p.AddWork(v.Pos, len(party.Scores))
			single, scored := 0, false
			for _, x := range party.Scores {
				if x.Term == s.Term && x.Test.Op == terms.OpIn {
					single++
				}
				scored = scored || x.Term == s.Term && x.Test.Holds(text)
			}
			if single > 1 && !scored {
				p.Warn(v.At(s.Term), "%s's scores do not mention %s %s, so this value is worth 0 points", party.Capital, s.Term, s.Value)
			}
		}
	}
}
