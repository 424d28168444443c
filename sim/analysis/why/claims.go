package why

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// claim is what trials have shown about a sentence such as "More time would not have helped." If it
// neither holds nor is refuted, the answer says nothing.
type claim struct {
	holds    bool     // all trials were played, and none has led to the goal
	refuted  bool     // no single change has led to the goal, but several together have
	capitals []string // for a claim about answers: the capitals that refute it
	flips    []*trial // the changes that refute it, if edits of the file can make them

	probed map[string]string // for those of the capitals that refute it only in a probe: what they did there
}

// singlesLeaveOpen reports whether all single changes of some kinds are known to miss the goal.
func (x *changeSearch) singlesLeaveOpen(kinds ...Kind) bool {
	return !slices.ContainsFunc(x.singles, func(t *trial) bool { return t.hasOnly(kinds...) && (t.succeeds() || t.isUnknown()) })
}

// test plays trials, and updates the claim. It reports whether one of them leads to the goal. The
// first one that does so with changes becomes a flip.
func (x *changeSearch) test(c *claim, trials []*trial) bool {
	x.playUntilOneSucceeds(trials)
	first := slices.IndexFunc(trials, (*trial).succeeds)
	if first >= 0 && trials[first].probe == nil {
		c.flips = append(c.flips, x.withoutNeedless(trials[first]))
	}
	c.refuted = c.refuted || first >= 0
	c.holds = c.holds && first < 0 && !slices.ContainsFunc(trials, func(t *trial) bool { return t.result != missed })
	return first >= 0
}

// answerKinds are the kinds of the changes in which a capital answers in another way.
var answerKinds = []Kind{KindPosition, KindVeto, KindCondition}

// tryEachCapital tests whether no capital alone could have reached the goal by other answers. The
// parameter "found" has the flips so far.
func (x *changeSearch) tryEachCapital(found []*trial) claim {
	rounds := x.roundsOf(x.view.ID)
	if len(rounds) == 0 || x.goal.afterAdoption || !x.singlesLeaveOpen(answerKinds...) {
		return claim{}
	}
	var voters []string
	for _, plan := range x.votePlans {
		voters = union(voters, x.votersOn(plan)...)
	}
	// The trials give the same answer to every plan, so they show nothing about a capital that takes sides between rivals.
	c := claim{holds: len(voters) > 1 && len(x.rivals) == 0, probed: map[string]string{}}
	for _, capital := range x.scenario.Charter.Capitals {
		id := capital.ID
		isOwn := func(t *trial) bool {
			return t.hasOnly(answerKinds...) && !slices.ContainsFunc(t.changes, func(c *Change) bool { return !slices.Equal(c.Capitals, []string{id}) })
		}
		if slices.ContainsFunc(found, isOwn) {
			c.holds, c.capitals = false, append(c.capitals, id)
		} else if all := x.allAnswersOf(id); slices.Contains(voters, id) && x.test(&c, all) {
			c.capitals, c.probed[id] = append(c.capitals, id), all[slices.IndexFunc(all, (*trial).succeeds)].does
		}
	}
	return c
}

// allAnswersOf returns trials in which a capital always gives the same answer. Changes of its
// answers reach only the votes that took place, and one vote in each later stage. So probes follow,
// in which it answers every text at once, also the versions that only such a run has.
func (x *changeSearch) allAnswersOf(capital string) (all []*trial) {
	for _, verb := range []terms.Verb{terms.VerbAbstain, terms.VerbConsent, terms.VerbObject} {
		changes := slices.DeleteFunc(slices.Clone(x.changes), func(c *Change) bool { return c.answer != verb || c.Capitals[0] != capital })
		if len(changes) > 1 {
			all = append(all, &trial{changes: changes})
		}
	}
	var answers []model.Answer
	if x.goal.moreConsent {
		answers = append(answers, model.AnswerConsent)
	}
	if x.goal.moreObjections {
		answers = append(answers, model.AnswerObject, model.AnswerAbstain, model.AnswerSilence)
	}
	for _, answer := range answers {
		does := probeTexts[answer]
		if p := x.policyOf(capital); p != nil && p.Bargains {
			does += ", instead of bargaining" // so it drafts nothing either
		}
		if answer == model.AnswerObject && x.blocksAllTalks(capital) {
			all = append(all, &trial{does: does, probe: func(v *variant) {
				v.alwaysAnswer(capital, answer)
				v.stopBargaining()
			}})
		}
		all = append(all, &trial{does: does, probe: func(v *variant) { v.alwaysAnswer(capital, answer) }})
	}
	return all
}

var probeTexts = map[model.Answer]string{model.AnswerConsent: "immediately consenting to every version",
	model.AnswerObject:  "objecting to every version",
	model.AnswerAbstain: "abstaining on every version", model.AnswerSilence: "never voting"}

// alwaysAnswer replaces the answers of a capital, in the script and by its policy.
func (v *variant) alwaysAnswer(capital string, answer model.Answer) {
	p, policy := v.party(capital), &model.Policy{Otherwise: answer}
	if p.Policy != nil {
		policy.Joins = p.Policy.Joins
	}
	p.Policy, p.Scores, p.WalkAway = policy, nil, nil
	for i := range v.Script {
		if m := v.Script[i].Move; m != nil && m.IsAnswer() {
			v.Script[i].By = without(v.Script[i].By, capital)
		}
	}
}

// tryMoreTime tests whether a plan that was not adopted would also have failed with more time for
// all votes. The claim can hold only if the plan has lapsed.
func (x *changeSearch) tryMoreTime() claim {
	if x.goal.Name != "adopted" || x.view.Version == 0 || len(x.windows[0]) == 0 || !x.singlesLeaveOpen(KindWindow) {
		return claim{}
	}
	var all []*trial
	for _, changes := range x.windows {
		if len(changes) > 1 {
			all = append(all, &trial{changes: changes})
		}
	}
	c := claim{holds: x.view.Outcome == terms.Lapsed}
	if c.holds {
		all = append(all, &trial{probe: x.giveAllTime}, &trial{probe: func(v *variant) {
			x.giveAllTime(v)
			v.Script = slices.DeleteFunc(v.Script, func(s model.Step) bool { return s.Move != nil && s.Move.Verb == terms.VerbCall })
		}})
	}
	x.test(&c, all)
	return c
}

// giveAllTime lets each vote that matters last until every capital has done all that it ever does,
// and lets the run last until all these votes have ended.
func (x *changeSearch) giveAllTime(v *variant) {
	var slowest, total terms.Duration
	for _, p := range v.Parties {
		if p.Policy != nil {
			if slowest = max(slowest, p.Policy.RepliesIn.Max); p.Policy.Concession != nil {
				slowest = max(slowest, p.Policy.Concession.Over)
			}
		}
	}
	for _, s := range v.Script {
		if slowest = max(slowest, s.After.Max); s.At != nil {
			slowest = max(slowest, s.At.Max)
		}
	}
	more := v.Horizon + slowest
	for _, plan := range x.votePlans {
		proc := x.procedureOf(plan)
		for i, old := range proc.Stages {
			total += more + old.Window.Nominal()
			switch s := v.stage(proc.Name, i); {
			case old.Closes != 0:
				s.Closes = old.Closes.Add(total)
				total = max(total, s.Closes.Sub(v.Start))
			case old.Window > 0:
				s.Window = old.Window.Nominal() + more
			}
		}
	}
	v.extendHorizon(total)
}
