package lint

import (
	"fmt"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// lintNeeds warns if a plan never sets a term that a capital needs. It ignores capitals that
// consent in the script, and needs with {set: true}, which ask for the term on purpose.
func (p *Linter) lintNeeds(f syntax.Value) {
	if p.hasProgram() || p.isForClass() { // programs and students can add terms to a plan
		return
	}
	for i := range p.Scenario.Plans {
		plan := &p.Scenario.Plans[i]
		asked := p.askedCapitals(plan)
		for _, s := range p.Scenario.Script {
			if s.Move != nil && s.Move.Plan == plan.ID && (s.Move.Verb == terms.VerbPropose || s.Move.Verb == terms.VerbConsent) {
				asked = slices.DeleteFunc(asked, func(id string) bool { return slices.Contains(s.By, id) })
			}
		}
		for _, party := range p.Scenario.Parties {
			if party.Policy == nil || party.Policy.Bargains || !slices.Contains(asked, party.Capital) { // a draft can add the term
				continue
			}
			policy := f.At("capitals", party.Capital, "policy")
			for j, v := range append(policy.At("needs").AsList(), policy.At("unsure", "needs").AsList()...) {
				p.AddWork(v.Pos, len(party.Policy.Needs[j])*len(p.settings[plan.ID]))
				k := slices.IndexFunc(party.Policy.Needs[j], func(t terms.Test) bool {
					return t.Op != terms.OpSet && !t.Holds(nil) && !SetsTerm(p.settings[plan.ID], t.Term)
				})
				if k >= 0 {
					problem := fmt.Sprintf("%s needs %q, but plan %q never sets that term, so %[1]s will never consent to it",
						party.Capital, party.Policy.Needs[j][k].Term, plan.ID)
					p.WarnWithFixes(v, problem, "add the term to the plan",
						fmt.Sprintf(`remove the need and list the values %s refuses under "red_lines"`, party.Capital))
				}
			}
		}
	}
}

// lintBargains warns if capitals bargain, but none of them can draft, or if they count points over
// more deals than they can compare.
func (p *Linter) lintBargains(f syntax.Value) {
	s := p.Scenario
	first := slices.IndexFunc(s.Parties, bargains)
	if first < 0 {
		return
	}
	key := f.At("capitals", s.Parties[first].Capital, "policy", "bargains").AtKey()
	p.lintSingleValues(key)
	someone := func(lists ...[]string) bool {
		return slices.ContainsFunc(s.Parties, func(x model.Party) bool {
			return bargains(x) && !slices.ContainsFunc(lists, func(l []string) bool { return len(l) > 0 && !slices.Contains(l, x.Capital) })
		})
	}
	for i := range s.Plans {
		plan := &s.Plans[i]
		proc := s.Charter.Procedure(plan.Draft.Procedure)
		p.AddWork(plan.Pos, len(s.Parties)*(1+len(proc.Amenders)+len(proc.Proposers)))
		closes := slices.ContainsFunc(proc.Stages, func(x terms.Stage) bool {
			return x.Decides == terms.AtClose || x.Decides.WaitsForAll() && x.Window == 0 && x.Closes == 0
		})
		switch {
		case !p.Used[syntax.ChildPath("plans", plan.ID)]:
		case plan == s.OpenedByBargainer() && !someone(proc.Proposers):
			p.Warn(key,
				`plan %q is never proposed; add a "propose" step to the script, or set "bargains: true" in a proposer's policy`,
				plan.ID)
		case !someone(proc.Amenders) && !p.hasProgram():
			p.Warn(key, `the bargaining capitals cannot amend %q, so they will only vote; `+
				`set "bargains: true" in the policy for %s, or change "amenders"`, plan.ID, message.JoinWords(proc.Amenders, "or"))
		case closes && !someone(proc.Amenders, proc.Proposers) && !p.hasProgram():
			p.Warn(key, "bargaining on %q may stall: once all members have voted, it must be proposed again; "+
				`add a bargaining capital that may amend it to "proposers"`, plan.ID)
		}
	}
	deals := big.NewInt(1)
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		p.AddWork(f.Pos, len(s.Parties))
		if slices.ContainsFunc(s.Parties, func(x model.Party) bool {
			return slices.ContainsFunc(x.Scores, func(y model.Score) bool { return y.Term == t.ID })
		}) {
			deals.Mul(deals, big.NewInt(draftValues(t, len(s.Charter.Capitals))))
		}
	}
	if deals.Cmp(big.NewInt(model.MaxDraftDeals)) > 0 {
		p.Warn(key,
			"too many possible deals to compare (%s; limit: %d), so a bargaining capital may not find its best offer; "+
				"score fewer terms, or reduce the number of values", deals, model.MaxDraftDeals)
	}
}

// draftValues returns about how many values of a term a capital that bargains compares. It takes
// samples of long ranges, and of the sets of many capitals.
func draftValues(t *terms.Term, capitals int) int64 {
	const sample, most = 30, 256
	switch {
	case t.Kind == terms.KindFlag:
		return 2
	case t.Kind == terms.KindQuantity && t.Step > 0 && (t.Max-t.Min)/t.Step < most:
		return int64((t.Max-t.Min)/t.Step) + 1
	case t.Kind == terms.KindSet && len(t.Members) > 0:
		return 1 << min(len(t.Members), 8)
	case t.Kind == terms.KindSet:
		return 1 << min(capitals, 8)
	case len(t.Options)+len(t.Durations) > 0:
		return int64(len(t.Options) + len(t.Durations))
	}
	return sample
}

// lintAccepts warns if a capital accepts a value that one of its own firm limits excludes.
func (p *Linter) lintAccepts(f syntax.Value) {
	for _, party := range p.Scenario.Parties {
		if party.Policy == nil || len(party.Policy.Accepts) == 0 {
			continue
		}
		for i, v := range f.At("capitals", party.Capital, "policy", "accepts").AsList() {
			for _, t := range party.Policy.Accepts[i] {
				p.AddWork(v.Pos, len(t.Values)*(len(party.Policy.RedLines)+len(party.Policy.Needs)))
				k := slices.IndexFunc(t.Values, func(x terms.Value) bool { return excludes(party.Policy, terms.Setting{Term: t.Term, Value: x}) })
				if t.Op == terms.OpIn && k >= 0 {
					p.Warn(v, "%s accepts %s %s, but this is overridden by one of its red lines or needs; "+
						"remove one of the conflicting entries",
						party.Capital, t.Term, t.Values[k])
				}
			}
		}
	}
}

// lintOnlyNotes warns if a policy only records what the author knows. Like any policy, it makes its capital vote.
func (p *Linter) lintOnlyNotes(f syntax.Value) {
	voteKeys := slices.DeleteFunc(slices.Clone(syntax.KeysOf["policy"]), func(key string) bool { return key == "accepts" || key == "unsure" })
	for _, party := range p.Scenario.Parties {
		v, policy := f.At("capitals", party.Capital, "policy"), party.Policy
		hasOnlyNotes := (v.Has("accepts") || v.Has("unsure")) && !slices.ContainsFunc(voteKeys, v.Has)
		if policy == nil || !hasOnlyNotes || p.Scenario.Charter.Capital(party.Capital).Role == terms.Observer {
			continue
		}
		canRefuse := len(policy.RedLines)+len(policy.Needs)+len(party.Scores) > 0 // unsure limits count in a run
		if canRefuse || policy.AcceptsAll {
			continue
		}
		p.WarnWithFixes(v.AtKey(), party.Capital+` will consent to any plan, even with values that are not under "accepts"`,
			`list the values that it refuses under "red_lines"`,
			`add "otherwise: silence" if only the script should vote for it`,
			`add "otherwise: consent" if it should consent`)
	}
}

// excludes reports whether a firm limit rules out every text with this value.
func excludes(p *model.Policy, x terms.Setting) bool {
	text := []terms.Setting{x}
	crosses := func(line []terms.Test) bool { return len(line) == 1 && line[0].Term == x.Term && line[0].Holds(text) }
	misses := func(need []terms.Test) bool {
		return slices.ContainsFunc(need, func(t terms.Test) bool { return t.Term == x.Term && !t.Holds(text) })
	}
	return slices.ContainsFunc(p.RedLines[:len(p.RedLines)-len(p.Unsure.RedLines)], crosses) ||
		slices.ContainsFunc(p.Needs[:len(p.Needs)-len(p.Unsure.Needs)], misses)
}

func bargains(party model.Party) bool { return party.Policy != nil && party.Policy.Bargains }
