package scenarios

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// lintScores warns about a capital that has scores, but never answers. It also warns about values
// without points.
func (p *linter) lintScores(f value) {
	// The capitals that are asked about a used plan, and those that make a move in the script.
	asked, moves := map[string]bool{}, map[string]bool{}
	for i := range p.scenario.Plans {
		if plan := &p.scenario.Plans[i]; p.used[child("plans", plan.ID)] {
			for _, id := range p.askedCapitals(plan) {
				asked[id] = true
			}
		}
	}
	for _, s := range p.scenario.Script {
		for _, id := range s.By {
			moves[id] = true
		}
	}
	for _, party := range p.scenario.Parties {
		id := party.Capital
		if v := f.at("capitals", id); len(party.Scores) > 0 && !v.has("policy") && asked[id] && !moves[id] && !p.isForClass() {
			p.warn(v.at("scores").atKey(),
				`%s has scores but no policy or scripted moves, so it never votes; add "policy: {replies_in: 1d}"`, id)
		}
	}
	if p.isForClass() {
		p.lintGaps(f)
	}
	for i := range p.scenario.Plans {
		p.lintPoints(p.scenario.Plans[i].Draft.Terms, f.at("plans", p.scenario.Plans[i].ID, "terms"))
	}
	values := f.at("script").asList()
	for i, s := range p.scenario.Script {
		if s.Move != nil && s.Move.Verb == terms.VerbAmend {
			p.lintPoints(s.Move.Set, values[i].at("set"))
		}
	}
}

// lintOtherwise warns if a policy names a vote that its capital's points overrule.
func (p *linter) lintOtherwise(f value) {
	for _, party := range p.scenario.Parties {
		policy := party.Policy
		if policy == nil || policy.Otherwise == AnswerConsent || len(policy.Program) > 0 || !party.CountsPoints() {
			continue
		}
		v, key, fix := f.at("capitals", party.Capital, "policy"), "policy", `write "policy: {}" to vote by points`
		if v.has("otherwise") {
			v, key, fix = v.at("otherwise"), "otherwise", `remove "otherwise" to vote by points`
		}
		problem := fmt.Sprintf(`"%s: %s" is ignored: %s counts points, so it consents to a plan that is worth enough`,
			key, policy.Otherwise, party.Capital)
		p.warnWithFixes(v.atKey(), problem, fix, "remove the capital's points")
	}
}

// lintGaps warns if students can choose a number for which a capital has no points. It warns only
// if the capital has points for two or more single numbers, and none for a range of numbers.
func (p *linter) lintGaps(f value) {
	for _, t := range p.scenario.Charter.Terms {
		if t.Kind != terms.KindQuantity {
			continue
		}
		allowed := int64((t.Max-t.Min)/max(t.Step, 1)) + 1
		for _, party := range p.scenario.Parties {
			p.addWork(f.pos, len(party.Scores))
			single, ranges := 0, false
			for _, x := range party.Scores {
				if x.Term == t.ID && x.Test.Op == terms.OpIn {
					single += len(x.Test.Values)
				} else if x.Term == t.ID {
					ranges = true
				}
			}
			if single > 1 && !ranges && allowed > int64(single) {
				p.warn(f.at("capitals", party.Capital, "scores", t.ID),
					"students can choose other values of %q, which are worth 0 points to %s; "+
						`restrict the values with the term's "step", or score a range such as ">= 20"`, t.ID, party.Capital)
			}
		}
	}
}

// isForClass reports whether people play the capitals: the file has a key that only a class uses.
func (p *linter) isForClass() bool {
	s := p.scenario
	return s.Talk > 0 || len(s.News) > 0 || len(s.Questions) > 0 || slices.ContainsFunc(s.Parties, func(x Party) bool { return x.Brief != "" })
}

// lintPoints warns if a text sets a quantity or a duration to a value that the scores of a capital
// do not mention. It warns only if the capital has points for two or more single values of this
// term. The parameter v is the text as the file has it.
func (p *linter) lintPoints(text []terms.Setting, v value) {
	for _, s := range text {
		if s.Value.Kind != terms.KindQuantity && s.Value.Kind != terms.KindDuration {
			continue
		}
		for _, party := range p.scenario.Parties {
			p.addWork(v.pos, len(party.Scores))
			single, scored := 0, false
			for _, x := range party.Scores {
				if x.Term == s.Term && x.Test.Op == terms.OpIn {
					single++
				}
				scored = scored || x.Term == s.Term && x.Test.Holds(text)
			}
			if single > 1 && !scored {
				p.warn(v.at(s.Term), "%s's scores do not mention %s %s, so this value is worth 0 points", party.Capital, s.Term, s.Value)
			}
		}
	}
}
