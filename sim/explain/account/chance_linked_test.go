//go:build !short

package account_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// withFollowingPlan adds the plan aid. All capitals vote on it, and the vote of c depends on truce.
func (x amendedTalks) withFollowingPlan(seed uint64) amendedTalks {
	r := rand.New(rand.NewPCG(seed, 2))
	conditions := []string{
		"{plan: truce, is: adopted}",
		"{consented: [e], to: truce}",
		fmt.Sprintf("{recorded: consent, plan: truce, times: %d}", 3+r.IntN(6)),
	}
	x.text += "  - {at: 0h, propose: aid, by: [a, b, d, e]}\n"
	x.text += fmt.Sprintf("  - {when: %s, consent: aid, by: c}\n", conditions[r.IntN(len(conditions))])
	x.text = strings.NewReplacer(
		"procedure: ", "procedures:\n  all: {rule: unanimous, window: 11d}\n  talks: ",
		"script:", "plans: {aid: {procedure: all, terms: {convoys: 2}}}\nscript:",
		"guards: 5}", "guards: 5}, procedure: talks",
	).Replace(x.text)
	return x
}

func indexOf(r *sim.Report, plan string) int {
	return slices.IndexFunc(r.Plans, func(v terms.PlanView) bool { return v.ID == plan })
}

func TestPerhapsExactlyIfAMissedAnswerToAnotherPlanCouldHaveMattered(t *testing.T) {
	counts := map[bool]int{}
	for _, seed := range depth.Seeds(uint64(300)) {
		x := newAmendedTalks(seed).withFollowingPlan(seed)
		played, faultless := playText(t, x.withFaults()), playDirect(t, x.text)
		aid := account.Of(played)[indexOf(played, "aid")]
		if aid.Cause == account.Fault {
			continue
		}
		want := x.someAnswers(t, played, faultless, indexOf(played, "truce"), func(r *sim.Report, _ *closedVote) bool {
			return r.Plans[indexOf(r, "aid")].Outcome != aid.View.Outcome
		})
		counts[want]++
		if got := aid.Cause == account.MaybeFault; got != want {
			t.Errorf("seed %d: aid is decided by %s, but the oracle says perhaps = %t:\n%s", seed, aid.Cause, want, x.withFaults())
		}
	}
	if min(counts[true], counts[false]) < depth.Floor(30) {
		t.Errorf("too few cases of one kind: %v", counts)
	}
}

// In each story, e has no chance to vote on truce, which lacks one consent. The oracle gives e that consent.
func TestWhatAMissedAnswerToAnotherPlanLeavesInDoubt(t *testing.T) {
	const talks = `format: 2
capitals: [a, b, c, d, e]
horizon: 12d
procedure: {rule: {yes: 4}, window: 40h, decides: when-won}
plans: {truce: {terms: {zone: 20}%s}, aid: {terms: {convoys: 2}%s}}
script:
  - {at: 2h, propose: truce, by: [a, b]}
  - {at: 12h, consent: truce, by: c}
  - {propose: aid, %s}
`
	for name, x := range map[string]struct {
		truce, aid, proposed string
		want                 account.Cause
		isHarmUnknown        bool
	}{
		"no link":             {"", "", "by: [a, b, c, e], at: 1h", account.Parties, false},
		"a sequel":            {"", "", "by: [a, b, c, d], when: {plan: truce, is: adopted}", account.MaybeFault, false},
		"a fallback":          {"", "", "by: [a, b, c, d], when: {plan: truce, is: lapsed}", account.MaybeFault, false},
		"a link that is moot": {"", "", "by: [a, b, c, d], when: {consented: [c], to: truce}", account.Parties, false},
		"a rival":             {", rival_of: aid", "", "by: [a, b, c, d], at: 20h", account.MaybeFault, false},
		"a replacement":       {", replaces: aid", "", "by: [a, b, c, e], at: 1h", account.Parties, true},
		"a requirement":       {"", ", requires: truce", "by: [a, b, c, e], at: 1h", account.Parties, true},
	} {
		text := fmt.Sprintf(talks, x.truce, x.aid, x.proposed)
		played := playText(t, text+"  - {at: 5h, crash: e, for: 200h}\n")
		withConsent := playDirect(t, text+"  - {at: 3h, consent: truce, by: e}\n")
		aid := account.Of(played)[indexOf(played, "aid")]
		other := account.OutcomeOf(&withConsent.Plans[indexOf(withConsent, "aid")])
		if differs := other != account.OutcomeOf(aid.View); differs != (x.want == account.MaybeFault || x.isHarmUnknown) {
			t.Fatalf("%s: with the consent, aid is %v", name, other)
		}
		if aid.Cause != x.want || account.HarmIsUnknown(aid) != x.isHarmUnknown {
			t.Errorf("%s: decided by %s, harm unknown = %t", name, aid.Cause, account.HarmIsUnknown(aid))
		}
		if asked := aid.Unscripted(played.Scenario); slices.Equal(asked, []string{"e"}) != (x.want == account.MaybeFault) {
			t.Errorf("%s: the votes of %v are asked for", name, asked)
		}
	}
}

func TestWhichMissedVotesPutAPlanInDoubt(t *testing.T) {
	const (
		talks = `format: 2
capitals: [a, b, c, d, e]
horizon: 12d
procedure: {rule: {yes: 4}, window: 40h, decides: when-won}
script:
  - {at: 0h, propose: truce, by: [a, b, c], terms: {zone: 20}}
  - {at: 5h, crash: e, for: 200h}
`
		aid     = "{at: 1h, propose: aid, by: [a, b, e], terms: {convoys: 2}}"
		follows = "{when: {plan: truce, is: adopted}, consent: aid, by: d}"
	)
	unrelated := func(n int) (steps []string) {
		for i := range n {
			steps = append(steps, fmt.Sprintf("{at: 2h, propose: p%d, by: a, terms: {men: 2}}", i))
		}
		return steps
	}
	for name, x := range map[string]struct {
		steps []string
		want  string
	}{
		"a condition on a term": {[]string{aid, "{when: {zone: 20}, consent: aid, by: d}"}, " on truce"},
		"an unrelated vote":     {append(unrelated(1), aid, follows), " on truce"},
		"many votes":            {append(unrelated(8), aid, follows), " on other plans"},
		"both votes are needed": {[]string{"{at: 1h, propose: aid, by: [a, b], terms: {convoys: 2}}", follows}, ""},
		"a sequel that lapses":  {[]string{"{when: {plan: truce, is: adopted}, propose: aid, by: a, terms: {convoys: 2}}"}, " on truce"},
		"only a late answer":    {[]string{"{at: 30h, propose: aid, by: [a, b, c], terms: {convoys: 2}}", "{at: 41h, restart: e}", follows}, " on truce"},
		"the second rival": {[]string{aid, "{at: 1h, propose: cede, rival_of: truce, by: [a, b, c], terms: {zone: 2}}",
			"{when: {plan: cede, is: adopted}, consent: aid, by: d}"}, " on cede"},
	} {
		played := playText(t, talks+"  - "+strings.Join(x.steps, "\n  - ")+"\n")
		run := account.RunOf(played.Scenario, played)
		for subject, known := range map[string]*account.Run{"the crash of E's node kept it": run, "a fault kept E": run.Unnamed()} {
			words := wording.WordsIn(played.Scenario).AtEnd(played, known)
			p := words.Book.Plan(&played.Plans[indexOf(played, "aid")])
			if p.Cause != account.MaybeFault {
				t.Errorf("%s: decided by %s", name, p.Cause)
			} else if got, want := words.Cause(p), subject+" from voting"+x.want; got != want {
				t.Errorf("%s: the cause is %q, want %q", name, got, want)
			}
		}
	}
}

func TestALaterCrashLeavesTheDoubtAboutAnEarlierOne(t *testing.T) {
	played := playText(t, `format: 2
capitals: [a, b, c, d, e]
procedure: {rule: {yes: 4}, window: 40h, decides: when-won}
script:
  - {at: 0h, propose: truce, by: [a, b], terms: {zone: 20}}
  - {at: 5h, crash: e, for: 200h}
  - {when: {consented: [e], to: truce}, consent: truce, by: c}
  - {at: 20h, object: truce, by: [a, b]}
  - {at: 39h, crash: d, for: 2h}
`)
	if got := account.Of(played)[0].Cause; got != account.MaybeFault {
		t.Errorf("decided by %s", got)
	}
}
