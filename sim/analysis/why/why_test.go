package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report"
)

// flipsOf returns a text for each [why.Flip] of an answer: its changes, joined by " + ".
func flipsOf(a *why.Answer) []string {
	var all []string
	for _, f := range a.Flips {
		var texts []string
		for _, c := range f.Changes {
			texts = append(texts, c.Text)
		}
		all = append(all, strings.Join(texts, " + "))
	}
	return all
}

// wantLeftOut checks a change that works only by getting a later move refused.
func wantLeftOut(t *testing.T, a *why.Answer, flip string) {
	t.Helper()
	if slices.Contains(flipsOf(a), flip) || a.Tried.Void == 0 {
		t.Errorf("got %q, and %d changes that do not count; want %q among those", flipsOf(a), a.Tried.Void, flip)
	}
}

// council is the beginning of a scenario with fifteen capitals. A plan needs nine consents, and no
// objection of the five permanent members. Each test adds the answers of the capitals.
const council = `scenario: made-up
horizon: 5d
capitals: {p1: , p2: , p3: , p4: , p5: , e1: , e2: , e3: , e4: , e5: , e6: , e7: , e8: , e9: , e10: }
groups: {permanent: [p1, p2, p3, p4, p5]}
terms: {ships: {quantity: 1..6}}
rules: {substance: {yes: 9, no_objection_from: permanent}}
procedures: {vote: {stages: [{name: vote, rule: substance, decides: at-close, window: 2d}]}}
plans: {survey: {terms: {ships: 6}}}
script:
  - {at: 0h, propose: survey, by: e1}
`

const tenConsentsOneVeto = council + `  - {at: 1h, consent: survey, by: [p1, p2, p3, p4, e2, e3, e4, e5, e6]}
  - {at: 1h, abstain: survey, by: [e7, e8, e9, e10]}
  - {at: 1h, veto: survey, by: p5, citing: ships}
`

// TestVeto checks a vote with enough consents and the veto of P5. No other capital could have
// changed the outcome by another answer.
func TestVeto(t *testing.T) {
	a := explain(t, testPlayer{t: t}, tenConsentsOneVeto, why.Options{Limit: 50})
	if a.Outcome != terms.Vetoed || a.Goal.Name != "adopted" || !a.Exhaustive {
		t.Fatalf("got the outcome %s, the goal %s and exhaustive = %t, want vetoed, adopted and true", a.Outcome, a.Goal.Name, a.Exhaustive)
	}
	for _, f := range a.Flips {
		if f.Size > 1 {
			continue
		}
		for _, c := range f.Changes {
			if c.Kind == why.KindPosition || c.Kind == why.KindVeto {
				if c.Capitals[0] != "p5" {
					t.Errorf("got %q as a change that leads to another outcome, but only the answer of P5 can do this", c.Text)
				}
			}
		}
		if len(f.Crosses) != 1 || f.Crosses[0].Capital != "p5" || f.Crosses[0].Own {
			t.Errorf("%s: the new agreement crosses %+v, want only the veto of P5", f.Changes[0].Text, f.Crosses)
		}
	}
	if flips := flipsOf(a); len(flips) == 0 || flips[0] != "P5 had not vetoed it (day 1)" {
		t.Fatalf("changes that lead to another outcome: got %q, want first the one without the veto", flips)
	}
	if w := a.Flips[0].Changes[0].Where; w.Line != 13 || w.How != "remove" || !strings.Contains(w.Write, "veto survey") {
		t.Errorf("the change “P5 had not vetoed it”: got the edit %+v, want one that removes the veto in line 13", w)
	}
}

// TestMissingConsents checks two votes that failed. In the second vote, only one consent was
// missing, so each capital that did not consent could have changed the outcome alone.
func TestMissingConsents(t *testing.T) {
	a := explain(t, testPlayer{t: t}, council+`  - {at: 1h, consent: survey, by: [p1, p2, p3, e2, e3, e4]}
  - {at: 1h, abstain: survey, by: [p4, e5, e6, e7, e8, e9, e10]}
  - {at: 1h, object: survey, by: p5}
`, why.Options{Singles: true, Limit: 50})
	if a.Outcome != terms.Rejected || slices.ContainsFunc(a.Flips, func(f why.Flip) bool { return f.Changes[0].Kind != why.KindRule }) {
		t.Fatalf("7 consents and an objection of a permanent member: got the outcome %s and the changes %q, want rejected, and only changes of the rule", a.Outcome, flipsOf(a))
	}
	a = explain(t, testPlayer{t: t}, council+`  - {at: 1h, consent: survey, by: [p1, p2, p3, e2, e3, e4, e5]}
  - {at: 1h, abstain: survey, by: [p4, p5, e6, e7, e8]}
  - {at: 1h, object: survey, by: [e9, e10]}
`, why.Options{Singles: true, Limit: 50})
	capitals := map[string]bool{}
	for _, f := range a.Flips {
		if c := f.Changes[0]; c.Kind == why.KindPosition {
			capitals[c.Capitals[0]] = true
		} else if c.Kind == why.KindRule && !strings.Contains(c.Text, "8 or more consent") {
			t.Errorf("got the change %q, want a rule that asks for 8 consents", c.Text)
		}
	}
	if len(capitals) != 7 {
		t.Errorf("got %d capitals that could have changed the outcome alone, %v, want the 7 that did not consent", len(capitals), capitals)
	}
}

// twoVoters is a scenario without a script. A and B vote on the plan "deal", and both must consent.
const twoVoters = `scenario: made-up
horizon: 20d
capitals: {a: , b: , c: {role: guarantor}}
terms: {truce: {flag: true}, backstop: {flag: true}}
procedures: {p: {stages: [{name: s, members: [a, b], rule: {unanimous: true}, window: 3d}]}}
plans: {deal: {terms: {truce: true}}}
`

func TestShortVote(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script: [{at: 0h, propose: deal, by: a}, {at: 4d, consent: deal, by: b}]`, why.Options{})
	wantFlips(t, a, "the vote had lasted 1 day longer", "B had consented to it earlier (day 1)", "B had consented to it 1 day earlier (day 4)")
	for _, f := range a.Flips {
		if c := f.Changes[0]; c.Text == "B had consented to it 1 day earlier (day 4)" && (c.Where.How != "replace" ||
			c.Where.Write != "at: 3d") {
			t.Errorf("B had consented 1 day earlier: got the edit %+v, want to replace the time with “at: 3d”", c.Where)
		}
	}
}

// TestLateReply checks which changes help if a policy answers too late. For example, the policy
// could have answered earlier, or the vote could have lasted longer.
func TestLateReply(t *testing.T) {
	text := strings.Replace(twoVoters, "b: ,", "b: {policy: {replies_in: 4d}},", 1)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}]`, why.Options{Singles: true, Limit: 50})
	wantFlips(t, a, "B had voted after 2d instead of 4d", "the vote had lasted 1 day longer", "B had consented to it (day 1)")
	a = explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}, {at: 1d, call: deal, by: a}]`, why.Options{Singles: true, Limit: 50})
	wantFlips(t, a, "B had voted after 6h instead of 4d") // an answer after 1d comes too late: A ends the vote at that time
}

// TestReplyBeforeAmendment has a policy that would accept the plan only by being quicker than an amendment.
func TestReplyBeforeAmendment(t *testing.T) {
	text := strings.Replace(twoVoters, "b: ,", "b: {policy: {replies_in: 1d, red_lines: [{backstop: true}]}},", 1)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 12h, amend: deal, set: {backstop: true}, by: a}
`, why.Options{Singles: true, Limit: 50})
	wantLeftOut(t, a, "B had voted after 6h instead of 1d")
	for _, flip := range flipsOf(a) {
		if strings.Contains(flip, "A had amended it") {
			t.Errorf("got the change %q, but at that time the plan is already adopted, and the amendment is refused", flip)
		}
	}
}

func hasFlip(a *why.Answer, flip string) bool { return slices.Contains(flipsOf(a), flip) }

func wantFlips(t *testing.T, a *why.Answer, want ...string) {
	t.Helper()
	for _, flip := range want {
		if !hasFlip(a, flip) {
			t.Errorf("changes that lead to another outcome: got %q, want also %q", flipsOf(a), flip)
		}
	}
}

func TestIsolatedCapital(t *testing.T) {
	text := twoVoters + `script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, isolate: b}
  - {at: 1d, consent: deal, by: b}
  - {at: 5d, heal: b}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Limit: 50})
	checkFlips(t, testPlayer{t: t}, text, a)
	if a.Outcome != terms.Lapsed || !hasFlip(a, "the fault “isolate b” had not happened (day 1)") {
		t.Fatalf("got the outcome %s and the changes %q, want lapsed, and a change without the fault “isolate b”", a.Outcome, flipsOf(a))
	}
	technical := 0
	for _, c := range a.Causes {
		if c.Kind == why.Technical {
			technical++
		}
		if c.Kind == why.Political && strings.Contains(c.Text, "is isolated") {
			t.Errorf("a technical cause is marked as political: %s", c.Text)
		}
	}
	if technical < 3 { // the cut lines, the consent that waits, and the restored lines
		t.Errorf("got %d technical causes, want at least 3; all causes: %+v", technical, a.Causes)
	}
	if !hasFact(a, "A fault changed the outcome") {
		t.Errorf("facts = %+v, want one which says that the outcome has a technical reason", a.Facts)
	}
}

// TestCutLines checks the change in which no lines are cut. Its list of capitals must be empty but
// not nil, since JSON would write nil as null.
func TestCutLines(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, cut: [[a, b], [b, c]]}
  - {at: 1d, consent: deal, by: b}
`, why.Options{Limit: 50})
	for _, f := range a.Flips {
		if c := f.Changes[0]; c.Text == "the fault “cut [[a, b], [b, c]]” had not happened (day 1)" {
			if c.Capitals == nil || len(c.Capitals) > 0 {
				t.Errorf("%s: got the capitals %#v, want an empty list that is not nil", c.Text, c.Capitals)
			}
			return
		}
	}
	t.Errorf("changes that lead to another outcome: got %q, want also one without the cut links", flipsOf(a))
}

// TestVoteDuringCrash checks a consent that B gives while its machine is down. It arrives when the
// machine has restarted, so the plan is adopted only if the vote lasts until then.
func TestVoteDuringCrash(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 12h, crash: b}
  - {at: 1d, consent: deal, by: b}
  - {at: 5d, restart: b}
`, why.Options{Singles: true, Limit: 50})
	wantFlips(t, a, "the vote had lasted 2 days longer")
}

func hasCause(a *why.Answer, part string) bool {
	return slices.ContainsFunc(a.Causes, func(c why.Cause) bool { return strings.Contains(c.Text, part) })
}

func hasFact(a *why.Answer, part string) bool {
	return slices.ContainsFunc(a.Facts, func(f why.Fact) bool { return strings.Contains(f.Text, part) })
}

func TestNoMajority(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, crash: [b, c]}
  - {at: 1d, consent: deal, by: b}
`, why.Options{Limit: 50, Singles: true})
	if !a.Unknown || a.Outcome != terms.Open || a.DecidedAt != nil {
		t.Fatalf("got unknown = %t, the outcome %s and the time of the decision %v, want true, open and <nil>", a.Unknown, a.Outcome, a.DecidedAt)
	}
	wantFlips(t, a, "the fault “crash [b, c]” had not affected B (day 1)")
}

func TestSilence(t *testing.T) {
	text := strings.Replace(twoVoters, "window: 3d", "window: 3d, silence: consent", 1)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}, {at: 2d, object: deal, by: b}]`, why.Options{Limit: 50})
	if a.Outcome != terms.Rejected {
		t.Fatalf("B objected: outcome = %s, want rejected", a.Outcome)
	}
	wantFlips(t, a, "B had not objected to it (day 3)")
	wantLeftOut(t, a, "the vote had ended 2 days earlier")
}

func TestMissingPledge(t *testing.T) {
	text := strings.Replace(twoVoters, "terms: {truce: true}}", "terms: {truce: true}, requires: [{pledged: backstop, by: c}]}", 1)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}, {at: 1d, consent: deal, by: b}]`, why.Options{Limit: 50})
	if a.Agreement != terms.Awaiting || a.Goal.Name != "in-force" {
		t.Fatalf("agreement = %s, goal = %s, want awaiting and in-force", a.Agreement, a.Goal.Name)
	}
	if got := flipsOf(a); len(got) != 2 || got[0] != "C had pledged backstop on day 1" || got[1] != "it had not required that backstop is pledged by C" {
		t.Errorf("changes that lead to another outcome: got %q, want the pledge of C, then the plan without this requirement", got)
	}
}

func TestTwoObjections(t *testing.T) {
	text := strings.Replace(twoVoters, "members: [a, b]", "members: [a, b, c]", 1)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}, {at: 1d, object: deal, by: [b, c]}]`, why.Options{Limit: 50})
	wantFlips(t, a, "B had consented to it instead of objecting (day 2) + C had consented to it instead of objecting (day 2)")
	for _, f := range a.Flips {
		if f.Size == 1 && f.Changes[0].Kind == why.KindPosition {
			t.Errorf("got %q as a change that is enough alone, but both B and C had objected", f.Changes[0].Text)
		}
	}
	if !hasFact(a, "No single capital could have changed the outcome") {
		t.Errorf("facts = %+v, want one which says that no capital alone could have changed the outcome", a.Facts)
	}
}

// TestNoFlips checks that the changes that were tried are counted, even if none leads to the goal.
func TestNoFlips(t *testing.T) {
	a := explain(t, testPlayer{t: t}, strings.Replace(twoVoters, "rule: {unanimous: true}", "rule: {consent_of: b}", 1)+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 0h, leave: b}
`, why.Options{Singles: true})
	if len(a.Flips) > 0 || a.Tried.Singles == 0 {
		t.Errorf("changes that lead to another outcome: got %q, want none; single changes that were tried: got %d, want at least 1", flipsOf(a), a.Tried.Singles)
	}
}

// TestLeaveTogether checks that B could have stayed, if one step says that B and C leave.
func TestLeaveTogether(t *testing.T) {
	text := strings.Replace(twoVoters, "b: ,", "b: {policy: {replies_in: 1d}},", 1)
	for _, step := range []string{"leave: [b, c]", "leave: , by: [b, c]"} {
		text := text + "script:\n  - {at: 0h, propose: deal, by: a}\n  - {at: 1h, " + step + "}\n"
		a := explain(t, testPlayer{t: t}, text, why.Options{Singles: true})
		wantFlips(t, a, "B had not left the talks (day 1)")
		checkFlips(t, testPlayer{t: t}, text, a)
	}
}

// TestShareNotReached checks a plan that passes with two of three consents. With a higher share, it
// would have failed.
func TestShareNotReached(t *testing.T) {
	text := strings.NewReplacer("a: , b: , c: {", "a: {weights: {people: 20000000}}, b: {weights: {people: 20000000}}, c: {weights: {people: 20000000}, ",
		"members: [a, b]", "members: [a, b, c]", "unanimous: true", "share: 50%, of: people").Replace(twoVoters)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}, {at: 0h, consent: deal, by: b}]`, why.Options{Singles: true, Limit: 50})
	wantFlips(t, a, "the rule had required “the consenting members hold more than 66.67% of the people” instead of “the consenting members hold at least 50% of the people”")
}

// TestConsentBeforeAmendment has a consent that, made earlier, would only get the amendment refused.
func TestConsentBeforeAmendment(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 12h, amend: deal, set: {backstop: true}, by: c}
  - {at: 13h, consent: deal, by: b}
`, why.Options{Singles: true, Limit: 50})
	wantLeftOut(t, a, "B had consented to it 6 hours earlier (day 1)")
}

// TestProposalAfterObjection checks that a later proposal is not listed if it only helps because
// the objection of B then comes before the proposal, and is refused.
func TestProposalAfterObjection(t *testing.T) {
	text := strings.Replace(twoVoters, "unanimous: true}", "yes: 1, no_objection_from: b}, decides: at-close", 1)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}, {at: 2h, object: deal, by: b}]`, why.Options{Singles: true, Limit: 50})
	wantFlips(t, a, "B had not objected to it (day 1)")
	if strings.Contains(strings.Join(flipsOf(a), "\n"), "later") {
		t.Errorf("got the changes %q, want none with a later proposal", flipsOf(a))
	}
}

func TestUndone(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script: [{at: 0h, propose: deal, by: a}, {at: 1d, consent: deal, by: b}]`, why.Options{Limit: 50})
	if a.Goal.Name != "undone" {
		t.Fatalf("A and B consented: goal = %s, want undone", a.Goal.Name)
	}
	wantFlips(t, a, "B had not consented to it (day 2)")
}

// TestProposerAbstains checks that the proposer could have abstained. To propose a plan is also to
// consent to it.
func TestProposerAbstains(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script: [{at: 0h, propose: deal, by: a}, {at: 1d, consent: deal, by: b}]`, why.Options{Limit: 50, Singles: true})
	if !hasFlip(a, "A had abstained on it, changing its position (day 1)") || hasFact(a, "No single capital could have changed the outcome") {
		t.Errorf("got the changes %q and the facts %+v, want a change in which A abstains, and no fact that contradicts it", flipsOf(a), a.Facts)
	}
}

// TestConditionalConsent checks that the causes include the condition of a consent, and say that
// this condition was met.
func TestConditionalConsent(t *testing.T) {
	text := strings.Replace(twoVoters, "plans: {", "plans: {other: {procedure: p, terms: {truce: true}}, ", 1)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, consent: deal, by: b, if: {plan: other, is: adopted}}
  - {at: 1d, propose: other, by: a}
  - {at: 2d, consent: other, by: b}
`, why.Options{Plan: "deal", Singles: true})
	if a.Outcome != terms.Adopted {
		t.Fatalf("B consented on a condition that was met: outcome = %s, want adopted", a.Outcome)
	}
	if !hasCause(a, "B consents to v1, if other is adopted") || !hasCause(a, "B's consent to deal counts") {
		t.Errorf("causes = %+v, want B's condition, and that it is met", a.Causes)
	}
}

// TestPolicyAnswersInstead checks a veto in the script. Without this veto, the policy of B answers.
func TestPolicyAnswersInstead(t *testing.T) {
	text := strings.Replace(twoVoters, "b: ,", "b: {policy: {replies_in: 1d}},", 1)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, abstain: deal, by: a}
  - {at: 2h, veto: deal, by: b}
  - {at: 5h, consent: deal, by: a}
`, why.Options{Limit: 50, Singles: true})
	if a.Outcome != terms.Rejected || !hasFlip(a, "B had not vetoed it (day 1), and had voted automatically instead") {
		t.Errorf("got the outcome %s and the changes %q, want rejected, and a change in which B's policy answers instead of the veto", a.Outcome, flipsOf(a))
	}
}

// TestAmendmentWithoutEffect checks that no change turns an amendment into one that sets a term to
// the value that the term already had.
func TestAmendmentWithoutEffect(t *testing.T) {
	text := strings.Replace(twoVoters, "b: ,", "b: {policy: {red_lines: [{backstop: true}], replies_in: 1h}},", 1)
	a := explain(t, testPlayer{t: t}, strings.Replace(text, "terms: {truce: true}}", "terms: {truce: true, backstop: false}}", 1)+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 0h, amend: deal, set: {backstop: true}, by: a}
`, why.Options{Limit: 50, Singles: true})
	if !hasFlip(a, "A had not amended it (day 1)") || hasFlip(a, "A's amendment (day 1) had set backstop to no instead of yes") {
		t.Errorf("changes that lead to another outcome: got %q, want one without the amendment, and none in which the amendment has no effect", flipsOf(a))
	}
}

// TestEitherConsent checks a plan that needed one more consent, from B or from another capital. No
// fact may say that it needed the consent of B.
func TestEitherConsent(t *testing.T) {
	text := strings.NewReplacer("c: {role: guarantor}", "c: , d: ", "members: [a, b]", "members: [a, b, c, d]", "unanimous: true", "all_but: 1").Replace(twoVoters)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, object: deal, by: b}
  - {at: 1h, consent: deal, by: d}
  - {at: 1d, amend: deal, set: {backstop: true}, by: a}
  - {at: 25h, object: deal, by: b}
  - {at: 25h, consent: deal, by: c}
`, why.Options{Limit: 50, Singles: true})
	if a.Outcome == terms.Adopted || hasFact(a, "No version got all the consents") {
		t.Errorf("got the outcome %s and the facts %+v, want any outcome but adopted, and no fact about missing consents", a.Outcome, a.Facts)
	}
}

// TestEarlierAnswer checks that B is not called powerless, although its first answer could have changed
// the outcome only by closing the vote before A's objection.
func TestEarlierAnswer(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, object: deal, by: b}
  - {at: 2h, object: deal, by: a}
  - {at: 1d, abstain: deal, by: b}
`, why.Options{Singles: true, Limit: 50})
	if len(a.Flips) > 0 {
		t.Errorf("got %+v, but B's consent works only because A's objection then misses the vote", a.Flips[0].Changes[0].Text)
	}
	if hasFact(a, "No single capital could have changed the outcome") {
		t.Errorf("facts = %+v, but B alone could have changed the outcome", a.Facts)
	}
}

func TestOptionTo(t *testing.T) {
	a := explain(t, testPlayer{t: t}, twoVoters+`script: [{at: 0h, propose: deal, by: a}]`, why.Options{To: "rejected", Singles: true})
	wantFlips(t, a, "B had objected to it (day 1)")
	for _, f := range a.Flips {
		if f.After.Outcome != terms.Rejected {
			t.Errorf("%s: outcome = %s, want rejected", f.Changes[0].Text, f.After.Outcome)
		}
	}
}

// TestStageOpenedByDeadline checks that an answer is tried after a deadline has opened the second
// stage. At the time of the deadline itself, the answer would still belong to the first stage.
func TestStageOpenedByDeadline(t *testing.T) {
	a := explain(t, testPlayer{t: t}, `scenario: made-up
horizon: 10d
capitals: {a: , b: , c: }
terms: {truce: {flag: true}}
procedures: {talks: {stages: [{name: one, members: [a, c], rule: {yes: 1}, window: 2d, decides: at-close},
  {name: two, members: [a, b], rule: unanimous, window: 3d}]}}
plans: {deal: {terms: {truce: true}}}
script:
  - {at: 0h, propose: deal, by: a}
  - {at: 3d, consent: deal, by: a}
`, why.Options{Singles: true, Limit: 50})
	wantFlips(t, a, "B had consented to it in the stage “two” (day 3)")
}

// TestOneWordPolicy checks that a later answer is tried even if the capital's policy is only one
// word in the file.
func TestOneWordPolicy(t *testing.T) {
	text := strings.Replace(twoVoters, "b: ,", "b: {policy: consent},", 1) + `script: [{at: 0h, propose: deal, by: a}]
`
	wantFlips(t, explain(t, testPlayer{t: t}, text, why.Options{Limit: 50}), "B had voted after 7d instead of immediately")
}

// TestLostMessages checks a scenario in which a line loses messages. Only real Raft can show its
// outcome, and the option RaftRuns limits these runs.
func TestLostMessages(t *testing.T) {
	text := twoVoters + `script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, drop: {link: [a, b], rate: 0.4}}
  - {at: 4d, consent: deal, by: b}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Singles: true, Limit: 50})
	if a.Tried.LeftOut != 0 || a.Tried.RealRuns < a.Tried.Singles/2 || !hasFlip(a, "B had consented to it earlier (day 1)") ||
		!hasFlip(a, "the vote had lasted 1 day longer") {
		t.Errorf("tried = %+v, want RealRuns to be at least half of Singles, and LeftOut 0; got the changes %q, want also B's consent on day 1, and a longer vote", a.Tried, flipsOf(a))
	}
	b := explain(t, testPlayer{t: t}, text, why.Options{Limit: 50, RaftRuns: 3})
	if b.Tried.LeftOut == 0 || b.Exhaustive || b.Tried.RealRuns >= a.Tried.RealRuns {
		t.Errorf("with RaftRuns = 3: tried = %+v, exhaustive = %t, want RealRuns below %d, LeftOut above 0, and exhaustive = false", b.Tried, b.Exhaustive, a.Tried.RealRuns)
	}
	if hasFact(b, "More time would not have helped") {
		t.Errorf("with RaftRuns = 3: facts = %+v, want none about more time, since no run showed its effect", b.Facts)
	}
	c := explain(t, testPlayer{t: t}, text, why.Options{Singles: true, RaftRuns: 3}).Tried
	if want := 2 + c.Singles - c.LeftOut; c.LeftOut == 0 || c.Plays != want {
		t.Errorf("with RaftRuns = 3 and only single changes: tried = %+v, want LeftOut above 0, and Plays %d: one run for each change that was not left out, one run without changes, and one run without faults", c, want)
	}
}

// TestRequiredPlan checks a plan that requires another plan, which nobody proposed.
func TestRequiredPlan(t *testing.T) {
	text := `scenario: made-up
capitals: {a: }
terms: {air: {flag: true}}
procedures: {p: {stages: [{members: a, rule: unanimous}]}}
plans: {x: {terms: {air: true}}, y: {terms: {air: true}, requires: [x]}}
script:
  - {at: 0h, propose: y, by: a}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Plan: "y"})
	wantFlips(t, a, "A had proposed x (day 1)", "it had not required that x is adopted")
	checkFlips(t, testPlayer{t: t}, text, a)
}

// TestSharedStep checks the edits if one of two capitals in a step gives another answer. The other
// capital stays in the step, and the script gets a new step.
func TestSharedStep(t *testing.T) {
	text := `scenario: made-up
capitals: {a: , d: , e: }
terms: {air: {flag: true}}
procedures: {p: {stages: [{name: s, members: [a, d, e], rule: {yes: 2}}]}}
plans: {z: {terms: {air: true}}}
script:
  - {at: 0d, propose: z, by: e}
  - {at: 2d, object: z, by: [a, d]}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{})
	if c := a.Flips[0].Changes[0]; c.Where.Write != "by: d" || len(c.Also) != 1 || c.Also[0].Write != "- {at: 2d, consent: z, by: a}" {
		t.Errorf("A gives another answer: got the edits %+v and %+v, want “by: d” in the old step, and a new step for A", c.Where, c.Also)
	}
	checkFlips(t, testPlayer{t: t}, text, a)
}

// TestCausesAndFacts checks that the causes include the outcome of another plan on which the plan
// depends. It also checks that no fact says that A refused a version.
func TestCausesAndFacts(t *testing.T) {
	text := strings.Replace(twoVoters, "plans: {", "plans: {first: {procedure: p, terms: {truce: true}}, ", 1)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: first, by: a}
  - {when: {plan: first, is: lapsed}, propose: deal, by: a}
  - {at: 5d, consent: deal, by: b}
`, why.Options{Plan: "deal", Singles: true})
	if !hasCause(a, "first: LAPSED on day 4. deal depends on this outcome.") {
		t.Errorf("causes = %+v, want also the outcome of the plan “first”", a.Causes)
	}
	a = explain(t, testPlayer{t: t}, twoVoters+`script:
  - {at: 0h, propose: deal, by: c}
  - {at: 1h, consent: deal, by: a}
  - {at: 2h, object: deal, by: b}
  - {at: 1d, amend: deal, set: {backstop: true}, by: c}
  - {at: 2d, consent: deal, by: b}
`, why.Options{Singles: true})
	if hasFact(a, "refused version") { // A gave no answer after the amendment, so it refused no version
		t.Errorf("facts = %+v, want none about a missing consent", a.Facts)
	}
}

// TestSimilarFlips checks that values with the same outcome are printed as a range.
func TestSimilarFlips(t *testing.T) {
	text := `scenario: made-up
capitals: {a: , b: {policy: {red_lines: [{troops: ">= 8"}, {share: "< 40"}]}}}
terms: {troops: {quantity: 0..10}, share: {quantity: 0..100, step: 10, unit: "%"}}
procedures: {p: {stages: [{members: [a, b], rule: unanimous, window: 5d}]}}
plans: {z: {terms: {troops: 10, share: 10}}}
script:
  - {at: 0h, propose: z, by: a}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Limit: 100})
	var b strings.Builder
	if err := why.WriteVerbose(&b, parse(t, text), []*why.Answer{a}, report.Options{Width: 200}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"  1. it had set troops to any value from 0 to 7 instead of 10\n", "and it had set share to any value from 40 to 100 %", "within every capital's limits"} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("the text does not contain %q:\n%s", want, b.String())
		}
	}
}

// TestUntriedValues checks that the text also names values that were not tried.
func TestUntriedValues(t *testing.T) {
	for _, c := range []struct{ redLines, value, want string }{
		{`{troops: "< 40"}`, "10", "at least 40 instead of 10"},
		{`{troops: "> 40"}`, "50", "at most 40 instead of 50"},
		{`{troops: "<= 10"}, {troops: ">= 20"}`, "10", "any value from 11 to 19 instead of 10"},
		{`{troops: "< 10"}, {troops: "> 20"}`, "15", "at most 9 or at least 21 instead of 15"},
	} {
		text := strings.NewReplacer("b: ,", "b: {policy: {red_lines: ["+c.redLines+"]}},", "backstop: {flag: true}", "troops: {quantity: 0..100}",
			"{truce: true}}", "{troops: "+c.value+"}}").Replace(twoVoters) + "script: [{at: 0h, propose: deal, by: a}]"
		var b strings.Builder
		if err := why.WriteVerbose(&b, parse(t, text), []*why.Answer{explain(t, testPlayer{t: t}, text, why.Options{Singles: true})}, report.Options{}); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(b.String(), "it had set troops to "+c.want) {
			t.Errorf("the text does not contain %q:\n%s", c.want, b.String())
		}
	}
}

// TestThreeValues checks a plan in which three terms cross red lines or needs. The first flip
// changes all three terms, and the numbers as little as possible.
func TestThreeValues(t *testing.T) {
	text := `scenario: made-up
capitals:
  north: {policy: {needs: [{territory: ">= 28.5"}, {returns: "<= 60"}], replies_in: 1d}}
  south: {policy: {needs: [{territory: "<= 37"}, {returns: ">= 40"}], red_lines: [{watch: nato}]}}
  un:
terms: {territory: {quantity: 0..100}, returns: {quantity: 0..100, step: 5}, watch: {choice: [none, un, nato]}}
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 10d}]}}
plans: {peace: {terms: {territory: 20, returns: 80, watch: nato}}}
script:
  - {at: 0h, propose: peace, by: un}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{})
	want := "it had set territory to 28.5 instead of 20 + it had set returns to 60 instead of 80 + it had set watch to none instead of nato"
	if flips := flipsOf(a); flips[0] != want || len(a.Flips[0].Crosses) > 0 || hasFact(a, "other combinations of terms") {
		t.Errorf("changes that lead to another outcome: got %q, want first %q; the first one crosses the limits %+v, want none; facts = %+v, want none about other texts", flips, want, a.Flips[0].Crosses, a.Facts)
	}
	checkFlips(t, testPlayer{t: t}, text, a)
}

// TestNeededConsents checks that objections count as missing consents if the rule needs the consent
// of the capitals that objected.
func TestNeededConsents(t *testing.T) {
	text := strings.Replace(twoVoters, "members: [a, b]", "members: [a, b, c]", 1)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}, {at: 1d, object: deal, by: [b, c]}]`, why.Options{Singles: true})
	if want := "B and C voted no. Abstaining would not have been enough, because the plan needed their consent."; !hasFact(a, want) {
		t.Errorf("facts = %+v, want also %q", a.Facts, want)
	}
}

// TestEarlyEnd checks runs that end before B answers the plan. Answer.Details must say this if B's
// policy would have answered later, but not if B never answers.
func TestEarlyEnd(t *testing.T) {
	text := strings.Replace(twoVoters, "horizon: 20d", "horizon: 2d", 1) + `script: [{at: 0h, propose: deal, by: a}]`
	if a := explain(t, testPlayer{t: t}, text, why.Options{Singles: true}); a.Details != "" {
		t.Errorf("B never answers: got the details %q, want none", a.Details)
	}
	a := explain(t, testPlayer{t: t}, strings.Replace(text, "b: ,", "b: {policy: {replies_in: 60h}},", 1), why.Options{Singles: true})
	if want := "The run ended on day 2, before B voted. To see more, set a longer horizon in the scenario file."; a.Details != want {
		t.Errorf("B answers after 60 hours: got the details %q, want %q", a.Details, want)
	}
}

// TestNeedInLaterStage checks a plan that fails in the first stage. If a change gets it adopted,
// the unmet need of C in the second stage counts as a crossed limit.
func TestNeedInLaterStage(t *testing.T) {
	text := strings.NewReplacer("c: {role: guarantor}", "c: {policy: {red_lines: [{truce: false}], needs: [{backstop: true}]}}, d: {policy: consent}",
		"window: 3d}", "window: 3d}, {members: [c, d], rule: {yes: 1}}").Replace(twoVoters)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}]`, why.Options{Singles: true})
	wantFlips(t, a, "B had consented to it (day 1)")
	for _, f := range a.Flips {
		if len(f.Crosses) != 1 || f.Crosses[0].Capital != "c" || len(f.Respects) > 0 {
			t.Errorf("%s: the new agreement crosses %+v and respects the limits of %q, want only the need of C crossed", f.Changes[0].Text, f.Crosses, f.Respects)
		}
	}
}

// TestSharedPolicy checks two capitals that share a policy. Each has its own walk-away, and only
// the one of B is too high for the plan.
func TestSharedPolicy(t *testing.T) {
	text := strings.Replace(twoVoters, "{a: , b: ,", `{
  a: {scores: {truce: {true: 5}}, walk_away: 3, policy: &calm {replies_in: 1h}},
  b: {scores: {truce: {true: 5}}, walk_away: 7, policy: *calm},
 `, 1) + `script: [{at: 0h, propose: deal, by: c}]`
	a := explain(t, testPlayer{t: t}, text, why.Options{Singles: true})
	wantFlips(t, a, "B had accepted a plan regardless of its score")
}

// TestFaultInPair checks the text of a pair of changes in which the second change is a fault.
func TestFaultInPair(t *testing.T) {
	text := strings.Replace(twoVoters, "members: [a, b]", "members: [a, b, c]", 1) + `script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, isolate: b}
  - {at: 1d, consent: deal, by: b}
`
	var b strings.Builder
	if err := why.WriteVerbose(&b, parse(t, text), []*why.Answer{explain(t, testPlayer{t: t}, text, why.Options{})}, report.Options{}); err != nil {
		t.Fatal(err)
	}
	if want := "\n      and the fault “isolate b” had not happened"; !strings.Contains(b.String(), want) {
		t.Errorf("the text does not contain %q:\n%s", want, b.String())
	}
}

// TestFaultOfAScriptedCapital checks that faults are not cleared of blame by a replay in which the
// capital that they cut off cannot answer either.
func TestFaultOfAScriptedCapital(t *testing.T) {
	for _, fault := range []string{"isolate: b", "crash: b", "partition: [[a, c], [b]]"} {
		text := twoVoters + "script:\n  - {at: 0h, " + fault + "}\n  - {at: 1h, propose: deal, by: a}\n"
		var b strings.Builder
		if err := why.WriteVerbose(&b, parse(t, text), []*why.Answer{explain(t, testPlayer{t: t}, text, why.Options{})}, report.Options{Width: 400}); err != nil {
			t.Fatal(err)
		}
		if got := b.String(); !strings.Contains(got, "B had no chance to vote") {
			t.Errorf("with %q, the answer hides the fault:\n%s", fault, got)
		}
	}
}

// Without the pause, Fell is admitted in time, and "everyone" includes it.
func TestAGroupIsWrittenOutAsInTheChangedRun(t *testing.T) {
	const text = `format: 2
capitals: [arda, brel, cova, {fell: {founder: false}}]
procedure: {rule: majority, window: 5d}
script:
  - {at: day 1, pause: cova, for: 3d}
  - {at: day 1, admit: fell, by: everyone}
  - {at: day 2, propose: pact, terms: {zone: wide}, by: everyone}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Limit: 50})
	wantFlips(t, a, "Brel had not consented to it (day 2) + Cova had not consented to it (day 2)")
	for _, f := range a.Flips {
		if len(f.Changes) == 2 && slices.ContainsFunc(f.Changes, func(c why.Change) bool { return c.Kind == why.KindFault }) {
			t.Errorf("without the pause, three of four consents are enough, but %q has %q and %q", flipsOf(a), f.Changes[0].Text, f.Changes[1].Text)
		}
	}
}

// TestStepsWithCondition checks two conditional objections of B. To change the second one, its own
// step must be removed, and not the earlier step.
func TestStepsWithCondition(t *testing.T) {
	text := twoVoters + `script:
  - {at: 0h, propose: deal, by: a}
  - {when: {plan: deal, is: open}, object: deal, by: b}
  - {at: 1d, amend: deal, set: {backstop: true}, by: a}
  - {at: 1d, when: {pledged: backstop}, object: deal, by: b}
  - {at: 2d, pledge: backstop, by: c}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Singles: true})
	wantFlips(t, a, "B had consented to version 2 instead of objecting (day 3)")
	for _, f := range a.Flips {
		if c := f.Changes[0]; strings.Contains(c.Text, "version 2") && c.Where.Line != 11 {
			t.Errorf("%s: got the edit %+v, want to remove the objection in line 11", c.Text, c.Where)
		}
	}
}

// TestDayOfCondition checks an amendment that has a time and also waits for a condition. The file
// does not say on which day the condition is met, so the text of the change names no day.
func TestDayOfCondition(t *testing.T) {
	text := strings.Replace(twoVoters, "b: ,", "b: {policy: {replies_in: 60h, red_lines: [{backstop: true}]}},", 1)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, when: {pledged: backstop}, amend: deal, set: {backstop: true}, by: a}
  - {at: 2d, pledge: backstop, by: c}
`, why.Options{Singles: true})
	wantFlips(t, a, "A's amendment had set backstop to no instead of yes")
}

// TestCauses checks the term of a pledge, and a capital that makes the same move twice.
func TestCauses(t *testing.T) {
	text := strings.NewReplacer("members: [a, b]", "members: [a, b, c]", "{truce: true}}", "{truce: true}, requires: {pledged: backstop}}").Replace(twoVoters)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: deal, by: c, consents: false}
  - {at: 1h, pledge: backstop, by: c}
  - {at: 2h, consent: deal, by: [a, b]}
  - {at: 3h, consent: deal, by: a}
`, why.Options{Singles: true})
	if len(a.Causes) < 5 || !strings.HasPrefix(a.Causes[3].Text, "B consents") || !strings.HasPrefix(a.Causes[4].Text, "A consents") {
		t.Errorf("causes = %+v, want the consents of A and B, and then the second one of A", a.Causes)
	}
	if pledge := a.Causes[1]; !slices.Equal(pledge.Terms, []string{"backstop"}) {
		t.Errorf("got the cause %+v, want the pledge of C with the term backstop", pledge)
	}
}

// TestSameIncident checks a violation whose words are also in two earlier steps: a report about
// another plan, and a confirmation, which stands above its report in the file.
func TestSameIncident(t *testing.T) {
	text := strings.Replace(twoVoters, "plans: {deal: {", "plans: {other: {verified_by: c}, deal: {verified_by: c, collapses_after: 1, ", 1) + `script:
  - {at: 0h, propose: other, by: a}
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, consent: other, by: b}
  - {at: 1h, consent: deal, by: b}
  - {at: 1d, report: shots, of: other, against: b, by: a}
  - {at: 3d, confirm: shots, of: deal, by: c}
  - {at: 2d, report: shots, of: deal, against: b, by: a}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Plan: "deal", Singles: true})
	wantFlips(t, a, "B had not violated it (day 3): “shots”")
	for _, f := range a.Flips {
		if c := f.Changes[0]; strings.Contains(c.Text, "not violated") && (c.Where.Line != 13 || len(c.Also) != 1 || c.Also[0].Line != 14) {
			t.Errorf("%s: got the edits %+v and %+v, want to remove lines 13 and 14", c.Text, c.Where, c.Also)
		}
	}
}

// TestLimitsOfOtherPlan checks changes that get another plan adopted. If this plan crosses a red
// line, the changes cross it, too.
func TestLimitsOfOtherPlan(t *testing.T) {
	text := strings.NewReplacer("b: ,", "b: {policy: {red_lines: [{backstop: true}]}},", "{truce: true}}", "{truce: true}, requires: other}, other: {terms: {backstop: true}}").Replace(twoVoters)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}, {at: 0h, propose: other, by: a}]`, why.Options{Singles: true})
	wantFlips(t, a, "B had dropped the red line “backstop: yes”", "it had not required that other is adopted")
	for _, f := range a.Flips {
		c := f.Changes[0]
		if crosses := c.Kind == why.KindPolicy || c.Kind == why.KindPosition; crosses != (len(f.Crosses) > 0) {
			t.Errorf("%s: the new agreements cross %+v, want a red line only if B accepts the backstop", c.Text, f.Crosses)
		}
	}
}

// TestChance checks a plan that fails since B is cut off before it answers. If A had proposed it an
// hour later, B's policy would draw a shorter delay. This is chance, and no explanation.
func TestChance(t *testing.T) {
	text := strings.Replace(twoVoters, "b: ,", "b: {policy: {replies_in: 1d..4d}},", 1) + `script:
  - {at: 0h, propose: deal, by: a}
  - {at: 2d, isolate: b}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Singles: true, Limit: 50})
	wantFlips(t, a, "the fault “isolate b” had not happened (day 3)")
	if hasFlip(a, "A had proposed it 1 hour later (day 1)") {
		t.Errorf("got the changes %q, want none with a later proposal", flipsOf(a))
	}
}
