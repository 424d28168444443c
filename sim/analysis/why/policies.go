package why

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// policyFinder collects the changes to one policy. Several capitals can share this policy.
type policyFinder struct {
	*changeFinder
	*model.Party          // the first capital with this policy
	capitals     []string // the ids of all capitals with this policy
}

// addPolicies adds changes of the capitals' policies, such as a policy with one red line less.
func (f *changeFinder) addPolicies() {
	var all []*policyFinder
	places := map[model.Position]*policyFinder{} // capitals that share a policy have it at the same place in the file
	for i := range f.scenario.Parties {
		p := &f.scenario.Parties[i]
		if p.Policy == nil || len(p.Policy.Program) > 0 {
			continue
		}
		place, found := f.options.Places.At("capitals", p.Capital, "policy")
		if b := places[place]; found && b != nil {
			b.capitals = append(b.capitals, p.Capital)
			continue
		}
		places[place] = &policyFinder{f, p, []string{p.Capital}}
		all = append(all, places[place])
	}
	for _, b := range all {
		asked := slices.ContainsFunc(f.rounds, func(r *round) bool {
			return slices.Contains(f.votePlans, r.plan) && slices.ContainsFunc(r.voters(), func(id string) bool { return slices.Contains(b.capitals, id) })
		})
		if asked {
			b.addLimits()
		}
		if joins := b.addPledgeChanges(); joins || asked {
			b.addReplyTimes()
		}
	}
}

// addPolicyChange adds a change to the policy. The parameter "text" follows the names of the
// capitals, such as "had not pledged force" after "Kyiv". The function apply makes the edit in a
// parsed policy.
func (b *policyFinder) addPolicyChange(text string, e fileEdit, apply func(*model.Policy)) *Change {
	return b.addChangeBy(KindPolicy, b.capitals, text, e.as(func(v *variant) {
		for _, id := range b.capitals {
			apply(v.party(id).Policy)
		}
	}))
}

// keyPath returns the path of a key of the policy in the scenario file.
func (b *policyFinder) keyPath(path ...string) []string {
	return append([]string{"capitals", b.Capital, "policy"}, path...)
}

// addLimits adds changes that remove a limit: one for each red line, one for each need, and one for
// each walk-away, which is the lowest score that a capital accepts.
func (b *policyFinder) addLimits() {
	for _, l := range []struct {
		key, text string
		in        func(*model.Policy) *[][]terms.Test
	}{
		{"red_lines", "had dropped the red line ", func(p *model.Policy) *[][]terms.Test { return &p.RedLines }},
		{"needs", "had dropped the need ", func(p *model.Policy) *[][]terms.Test { return &p.Needs }},
	} {
		all := *l.in(b.Policy)
		for i, tests := range all {
			remove := func(p *model.Policy) { *l.in(p) = slices.Concat(all[:i], all[i+1:]) }
			b.addPolicyChange(l.text+b.words.Limit(tests), removeKey(b.limitPath(l.key, i, len(all))...), remove).Terms = []string{tests[0].Term}
		}
	}
	for _, p := range b.scenario.Parties { // capitals that share a policy can have different walk-aways
		if p.WalkAway != nil && slices.Contains(b.capitals, p.Capital) {
			e := removeKey("capitals", p.Capital, "walk_away").as(func(v *variant) { v.party(p.Capital).WalkAway = nil })
			b.addChangeBy(KindPolicy, []string{p.Capital}, "had accepted a plan regardless of its score", e)
		}
	}
}

// limitPath returns what to remove from the file so that it lacks the i-th of n red lines or needs.
// The only item of a list goes with its list, which the file can write without brackets.
func (b *policyFinder) limitPath(key string, i, n int) []string {
	path := b.Policy.LimitPath(key, i)
	list := path[:len(path)-1]
	for other := range n {
		if other != i && b.Policy.IsUnsure(key, other) == b.Policy.IsUnsure(key, i) {
			list = path
		}
	}
	return b.keyPath(list...)
}

// addPledgeChanges returns true if the plan depends on a pledge that the policy makes (its key
// "joins"). If objections can lead to the goal, it also adds a change for each such pledge, which
// removes the pledge from the policy.
func (b *policyFinder) addPledgeChanges() (found bool) {
	for i, j := range b.Policy.Joins {
		if !slices.Contains(b.pledges, j.Term) {
			continue
		}
		if found = true; b.goal.moreObjections {
			remove := func(p *model.Policy) { p.Joins = slices.Concat(p.Joins[:i], p.Joins[i+1:]) }
			b.addPolicyChange("had not pledged "+b.words.termName(j.Term), removeKey(b.keyPath("joins", j.Term)...), remove).Terms = []string{j.Term}
		}
	}
	return found
}

// addReplyTimes adds changes with which the policy answers earlier or later.
func (b *policyFinder) addReplyTimes() {
	p := b.Policy
	oneWord := len(p.RedLines)+len(p.Needs)+len(p.Joins)+len(p.Accepts) == 0 && !p.Bargains && p.Concession == nil && p.RepliesIn == (model.Span{}) // such as "policy: consent"
	if oneWord && p.Otherwise == model.AnswerSilence {
		return // it never answers
	}
	was, before := p.RepliesIn, p.RepliesIn.Min.String()
	if was.Max == 0 {
		before = "immediately"
	} else if was.Max > was.Min {
		before += " to " + was.Max.String()
	}
	for i, d := range shifts {
		if d >= was.Min && d <= was.Max {
			continue
		}
		e := setKey(d.String(), b.keyPath("replies_in")...)
		if oneWord {
			e = setKey(fmt.Sprintf("{otherwise: %s, replies_in: %s}", p.Otherwise, d), b.keyPath()...)
		}
		c := b.addPolicyChange(fmt.Sprintf("had voted after %s instead of %s", d, before), e,
			func(p *model.Policy) { p.RepliesIn = model.Span{Min: d, Max: d} })
		if c.extent, c.onlySingle = i, true; d < was.Min {
			c.extent = len(shifts) - i
		}
	}
}
