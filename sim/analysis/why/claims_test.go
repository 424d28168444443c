package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report"
)

const (
	nobodyAlone = "No single capital could have changed the outcome"
	noMoreTime  = "More time would not have helped"
)

// checkClaims checks that no listed change contradicts a fact.
func checkClaims(t *testing.T, a *why.Answer) {
	t.Helper()
	for i, f := range a.Flips {
		alone, time := true, true
		for _, c := range f.Changes {
			alone = alone && slices.Contains([]why.Kind{why.KindPosition, why.KindVeto}, c.Kind) && slices.Equal(c.Capitals, f.Changes[0].Capitals)
			time = time && c.Kind == why.KindWindow
		}
		if alone && hasFact(a, nobodyAlone) || time && hasFact(a, noMoreTime) {
			t.Errorf("the change %q contradicts one of the facts %+v", flipsOf(a)[i], a.Facts)
		}
	}
}

// explained explains the first plan without machines, and checks the flips by hand.
func explained(t *testing.T, text string, o why.Options) *why.Answer {
	t.Helper()
	o.Limit = 50
	a := explain(t, testPlayer{t, sim.Direct}, text, o)
	checkFlips(t, testPlayer{t, sim.Direct}, text, a)
	checkClaims(t, a)
	return a
}

const twoStages = `scenario: made-up
capitals: {north: , south: {policy: {replies_in: 3d}}, senate: {policy: {replies_in: 3d}}}
procedures:
  p:
    stages:
      - {name: signing, members: [north, south], rule: unanimous, window: 2d}
      - {name: ratifying, members: senate, rule: unanimous, window: 2d}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: north}
`

func TestAllWindowsTogether(t *testing.T) {
	wantFlips(t, explained(t, twoStages, why.Options{}),
		`the vote in the stage “signing” had lasted 1 day longer + the vote in the stage “ratifying” had lasted 1 day longer`,
		`South had consented to it (day 1) + Senate had then consented to it in the stage “ratifying”`)
	for name, c := range map[string]struct {
		old, new string
		helps    bool
	}{
		"two stages":                  {"", "", true},
		"an answer after the horizon": {"3d", "45d", true},
		"a call":                      {"by: north}\n", "by: north}\n  - {at: 1d, call: truce, by: north}\n", true},
		"a capital that is silent":    {"senate: {policy: {replies_in: 3d}}", "senate: ", false},
	} {
		for _, singles := range []bool{false, true} {
			a := explained(t, strings.ReplaceAll(twoStages, c.old, c.new), why.Options{Singles: singles})
			if hasFact(a, noMoreTime) == c.helps {
				t.Errorf("%s: facts = %+v, but that more time helps is %t", name, a.Facts, c.helps)
			}
		}
	}
}

func TestAllAnswersOfOneCapital(t *testing.T) {
	const text = `scenario: made-up
capitals: {north: , south: , isle: }
terms: {jets: {flag: true}}
procedures:
  p:
    stages:
      - {name: draft, members: [north, south], rule: unanimous, window: 2d}
      - {name: last reading, members: south, rule: unanimous, window: 2d}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1d, object: truce, by: south}
`
	threeStages := strings.Replace(text, "plans:", "      - {name: seal, members: south, rule: unanimous}\nplans:", 1)
	amended := text + "  - {when: {plan: truce, is: last reading}, amend: truce, set: {jets: true}, by: north}\n"
	for name, c := range map[string]struct {
		text string
		size int // of the first flip; 0 if only a probe shows that South decides
	}{"two stages": {text, 2}, "three stages": {threeStages, 3}, "a version that the run does not have": {amended, 0}} {
		for _, singles := range []bool{false, true} {
			a := explained(t, c.text, why.Options{Singles: singles})
			if hasFact(a, nobodyAlone) || !hasFact(a, "South alone could have changed the outcome") {
				t.Errorf("%s: facts = %+v, want that South alone decides", name, a.Facts)
			}
			if !singles && c.size > 0 && (len(a.Flips) == 0 || a.Flips[0].Size != c.size) {
				t.Errorf("%s: got the changes %q, want first %d answers of South", name, flipsOf(a), c.size)
			}
		}
	}
}

// TestAnswerAtTheInstantOfACall checks that a new answer stands before the call.
func TestAnswerAtTheInstantOfACall(t *testing.T) {
	for _, c := range []struct{ objection, change, how string }{
		{"  - {at: 1d, object: deal, by: b}\n", "B had consented to it instead of objecting (day 2)", "replace"},
		{"  - {at: 1d, object: deal, by: [c, b]}\n", "B had consented to it instead of objecting (day 2)", "replace"},
		{"", "B had consented to it (day 2)", "add"},
	} {
		text := twoVoters + "script:\n  - {at: 1d, propose: deal, by: a}\n" + c.objection + "  - {at: 1d, call: deal, by: a}\n"
		a := explained(t, text, why.Options{})
		if len(a.Flips) == 0 || flipsOf(a)[0] != c.change || a.Flips[0].Changes[0].Where.How != c.how || a.Flips[0].Changes[0].Where.Line != 9 {
			t.Errorf("got the changes %+v, want first %q, with the edit %q in line 9", a.Flips, c.change, c.how)
		}
	}
}

// TestEditsThatTouch checks two new terms of a plan that has none. Both edits add the key "terms".
func TestEditsThatTouch(t *testing.T) {
	text := strings.NewReplacer("b: ,", "b: {policy: {needs: [{truce: true}, {backstop: true}]}},", "{terms: {truce: true}}}", "{}}").Replace(twoVoters) +
		"script: [{at: 0h, propose: deal, by: a}]"
	a := explain(t, testPlayer{t, sim.Direct}, text, why.Options{})
	wantFlips(t, a, "it had set truce to yes + it had set backstop to yes")
	if got := parse(t, a.Flips[0].File).Plans[0].Draft.Terms; len(got) != 2 || a.Tried.Unwritten > 0 {
		t.Errorf("the changed file has the terms %v, want both; tried = %+v, want none unwritten", got, a.Tried)
	}
}

func printed(t *testing.T, text string, a *why.Answer) string {
	t.Helper()
	var b strings.Builder
	if err := why.WriteVerbose(&b, parse(t, text), []*why.Answer{a}, report.Options{Width: 300}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// TestNoDeal checks that an answer begins with the reason why no text can be accepted by all.
func TestNoDeal(t *testing.T) {
	for capitals, want := range map[string]string{
		"a: {policy: {needs: [{backstop: true}, {truce: true}]}}, b: {policy: {red_lines: [{backstop: true}, {truce: true}]}},":               "No deal exists within these limits. A deal needs two concessions.\nOn “truce”, one",
		"a: {scores: {truce: {true: 5}}, walk_away: 5}, b: {scores: {truce: {false: 5}}, walk_away: 5, policy: {replies_in: 1h}},":            "No deal exists within these limits. A deal needs one concession. This assumes consent from A.",
		"a: {policy: {red_lines: [{truce: false}]}}, b: {policy: {red_lines: [{truce: true}]}, scores: {backstop: {true: 1}}, walk_away: 1},": "No deal exists within these limits. A deal needs one concession.",
		"a: {policy: consent}, b: {policy: {red_lines: [{truce: true}]}},":                                                                    "A deal is one change away.",
	} {
		text := strings.Replace(twoVoters, "a: , b: ,", capitals, 1) + "script: [{at: 0h, propose: deal, by: c}]"
		got := printed(t, text, explain(t, testPlayer{t, sim.Direct}, text, why.Options{Singles: true}))
		if _, rest, _ := strings.Cut(got, "\n\n"); !strings.HasPrefix(strings.TrimSpace(rest), want) {
			t.Errorf("want %q after the heading:\n%s", want, got)
		}
	}
}

// TestAllCrossedLimits checks that a change names every limit that it crosses, and that a title
// with a percent sign stays as it is.
func TestAllCrossedLimits(t *testing.T) {
	text := strings.NewReplacer("b: ,", "b: {policy: {red_lines: [{truce: true}], needs: [{backstop: true}]}},", "truce: {flag: true}", `truce: {flag: true, title: "5%s"}`).Replace(twoVoters) +
		"script: [{at: 0h, propose: deal, by: a}]"
	a := explain(t, testPlayer{t, sim.Direct}, text, why.Options{})
	wantFlips(t, a, "it had set “5%s” to no instead of yes + it had set backstop to yes")
	if got := printed(t, text, a); !strings.Contains(got, "crosses limits set by B (its red line “5%s: yes”") || !strings.Contains(got, "; its need “backstop: yes”") {
		t.Errorf("want the red line and the need of B:\n%s", got)
	}
}

// TestHiddenTrials checks that an answer without machines still says that changes were not tried.
func TestHiddenTrials(t *testing.T) {
	text := twoVoters + "script: [{at: 0h, propose: deal, by: a}, {at: 1h, drop: {link: [a, b], rate: 0.4}}]"
	a := explain(t, testPlayer{t: t}, text, why.Options{RaftRuns: 1, NoMachines: true, Singles: true})
	got := strings.Join(strings.Fields(printed(t, text, a)), " ")
	if !strings.Contains(got, "skipped for technical reasons") || hasFact(a, nobodyAlone) || hasFact(a, noMoreTime) {
		t.Errorf("want the number of changes that were not tried, and no claim:\n%s", got)
	}
}

// TestArticlesInOrder checks that a proposal has one line for each article, in the order of the file.
func TestArticlesInOrder(t *testing.T) {
	text := strings.Replace(twoVoters, "{truce: true}}", "{backstop: false, truce: true}}", 1) + "script: [{at: 0h, propose: deal, by: a}]"
	got := printed(t, text, explain(t, testPlayer{t, sim.Direct}, text, why.Options{Singles: true}))
	if want := "A proposes deal v1, and consents.\n          truce: yes\n          backstop: no\n"; !strings.Contains(got, want) {
		t.Errorf("want %q in:\n%s", want, got)
	}
}

// TestProbeOfBargainers checks an outcome that only probes change: a capital that bargains comes
// back after any single answer.
func TestProbeOfBargainers(t *testing.T) {
	_, src := openScenario(t, "the-strait-exercise")
	text, _, _ := strings.Cut(strings.ReplaceAll(string(src), "policy: {", "policy: {bargains: true, "), "\nscript:")
	a := explained(t, text, why.Options{Singles: true})
	if want := "Each of North, South and Harbour alone could have changed the outcome by objecting to every version, instead of bargaining."; !hasFact(a, want) {
		t.Errorf("facts = %+v, want %q", a.Facts, want)
	}
	var b strings.Builder
	if err := why.WriteVerbose(&b, parse(t, text), []*why.Answer{a}, report.Options{Width: 200}); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(b.String(), "changes tried") || !strings.Contains(b.String(), "a larger one") {
		t.Errorf("the answer contradicts its facts:\n%s", &b)
	}
}

// TestStartingText checks that the answer is the same whether or not a text that nobody wrote is adopted.
func TestStartingText(t *testing.T) {
	for _, refused := range []string{"drones", "patrols"} {
		text := `scenario: made-up
capitals: {a: {policy: consent}, b: {policy: {red_lines: [{watch: ` + refused + `}]}}, c: {role: mediator}}
terms: {watch: {choice: [patrols, drones]}}
procedures: {p: {stages: [{members: [a, b], rule: unanimous, window: 2d}]}}
plans: {draft: {title: Draft, working: true, terms: {watch: drones}}}
script: [{at: 0h, propose: draft, by: c}]
`
		got := printed(t, text, explain(t, testPlayer{t, sim.Direct}, text, why.Options{Singles: true}))
		if !strings.Contains(got, "A deal exists within these limits.") || !strings.Contains(got, "“Draft” is only a starting point") {
			t.Errorf("b refuses %s:\n%s", refused, got)
		}
	}
}

// A partition keeps out B's veto and the amendment that would have met its red line.
func TestNoClaimOverlooksTheTextThatAFaultLetPass(t *testing.T) {
	const text = `scenario: made-up
capitals: {a: , b: {policy: {replies_in: 1d, red_lines: [{monitors: un}]}}, c: {policy: {replies_in: 2h, red_lines: [{monitors: eu}]}}}
terms: {monitors: {choice: [none, un, au, eu]}}
procedure: {stages: [{rule: majority, veto: [b], window: 3d}]}
plans:
  deal: {terms: {monitors: un}, lasts: 20d}
  aid: {terms: {monitors: none}, lasts: 5d}
script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, isolate: b, for: 4d}
  - {at: 3h, amend: deal, set: {monitors: au}, by: b}
  - {when: {plan: deal, is: vetoed}, propose: aid, by: a}
`
	for plan, claim := range map[string]string{"deal": "within every capital's limits", "aid": "“deal”: nothing"} {
		a := explain(t, testPlayer{t: t}, text, why.Options{Plan: plan, Singles: true})
		got := printed(t, text, a)
		if plan == "deal" { // the removal of the fault comes before this list, and does meet B's red line
			got = got[max(0, strings.Index(got, a.Goal.Text)):]
		}
		if len(a.Flips) == 0 || strings.Contains(got, claim) {
			t.Errorf("%s: want changes, and not %q:\n%s", plan, claim, got)
		}
	}
}

func TestAVetoWhoseLiftIsHeldUpIsNoLimit(t *testing.T) {
	const text = `scenario: made-up
capitals: [a, b, c]
procedure: {rule: majority, veto: [b], window: 3d}
plans: {deal: {title: Deal}}
script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, veto: deal, by: b}
  - {at: 2h, consent: deal, by: c}
  - {at: 1d, crash: b, for: 4d}
  - {at: 2d, lift: deal, by: b}
`
	a := explain(t, testPlayer{t: t}, text, why.Options{Plan: "deal", Singles: true})
	if got := printed(t, text, a); len(a.Flips) == 0 || strings.Contains(got, "crosses a limit") {
		t.Errorf("want changes that cross no limit:\n%s", got)
	}
}
