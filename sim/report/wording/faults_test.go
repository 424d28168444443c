package wording_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// sevenCapitals writes talks in which Isle proposes a truce at the start.
func sevenCapitals(top, stages, plan string, script ...string) string {
	return fmt.Sprintf(`scenario: talks
horizon: 20d
%s
capitals: [isle, lake, hill, north, south, east, west]
terms: {observers: {choice: [none, un]}}
procedures: {talks: {stages: [%s]}}
plans: {truce: {terms: {observers: un}%s}, pause: {}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {%s}
`, top, stages, plan, strings.Join(script, "}\n  - {"))
}

func TestWhatAFaultDoesToAMove(t *testing.T) {
	const (
		both     = "{members: [north, south], rule: unanimous, window: 3d}"
		silence  = "{members: [north, south], rule: unanimous, window: 3d, silence: consent}"
		renews   = ", lasts: 10d, extended_by: {members: [north, south], rule: unanimous, silence: consent}"
		noQuorum = "at: 1d, partition: [[isle, lake, north], [hill, south], [east, west]]"
		consents = "at: 2d, consent: truce, by: [north, south]"
		veto     = "at: 2d, veto: truce, by: south"
		amend    = "at: 30h, amend: truce, set: {observers: none}, by: north"
		adopt    = "at: 1h, consent: truce, by: [north, south]"
		twice    = "{name: a, members: south, rule: unanimous, window: 3d, silence: consent}, " +
			"{name: b, members: [south], rule: unanimous, window: 3d}"
		fallback = "when: {plan: truce, is: rejected}, propose: pause, by: isle"
	)
	for name, c := range map[string]struct {
		top, stages, plan string
		script            []string
		has, lacks        string // patterns
	}{
		"a consent from a crashed node keeps its version": {stages: both,
			script: []string{"at: 1h, crash: south, for: 2d", "at: 1d, consent: truce, by: [north, south]", amend},
			has:    "truce lapsed, because the crash of South's node kept its consent to version 1 from counting"},
		"so does one from a node that has not heard of the plan": {stages: both,
			script: []string{"at: 1h, isolate: south, for: 2d", "at: 2h, propose: pause, by: isle",
				"at: 1d, consent: pause, by: south", "at: 30h, amend: pause, set: {observers: none}, by: north"},
			has: "pause lapsed"},
		"a late veto stops no renewal": {stages: silence, plan: renews,
			script: []string{"at: 1d, isolate: south, for: 4d", veto},
			has:    "(?s)REFUSED: the vote has closed.*truce in force", lacks: "against an extension"},
		"nor does one that arrives before its deadline is recorded": {stages: silence, plan: renews,
			script: []string{noQuorum + ", for: 4d", veto},
			has:    "(?s)ADOPTED.*REFUSED: the vote has closed.*truce in force"},
		"behind a slow link, it arrives when that heals": {stages: silence, plan: renews,
			script: []string{"at: 1d, slow: south, by: 5s, for: 4d", veto},
			has:    "(?s)day 6.*REFUSED: the vote has closed.*truce in force"},
		"a veto after the adoption stops the renewal": {stages: silence, plan: renews,
			script: []string{noQuorum + ", for: 4d", "at: 4d, veto: truce, by: south"},
			has:    "(?s)the vote has closed, and .* stays adopted; only counts as a vote against an extension.*then expired"},
		"a fallback is not blamed on an answer that waits": {top: "answers_wait: true", stages: silence,
			script: []string{"at: 1d, isolate: south, for: 3d", veto, fallback, "at: 5d, consent: pause, by: north"},
			has:    "pause never proposed, because a partition delayed South's veto \\(truce\\)$"},
		"an answer to what never comes is not early": {stages: silence,
			script: []string{"at: 1d, isolate: south, for: 3d", veto, fallback, "at: 5d, consent: pause, by: north"},
			has:    "North +consents to pause.*REFUSED", lacks: "too early"},
		"a late step is not early": {stages: both, plan: ", collapses_after: 1, steps: {guns: {by: south, within: 2d}}",
			script: []string{"at: 1h, consent: truce, by: [north, south]", noQuorum + ", for: 3d", "at: 30h, do: guns, by: south"},
			has:    "collapsed, because a partition held up South's completion report", lacks: "too early"},
		"a consent counts for no later stage": {stages: twice,
			script: []string{"at: 1h, crash: south, for: 4d", "at: 1d, consent: truce, by: south"},
			has:    "(?s)has closed in the stage that this move was meant for.*truce lapsed"},
		"nor if the close of its stage is not recorded yet": {stages: twice,
			script: []string{noQuorum + ", for: 4d", "at: 2d, consent: truce, by: south"},
			has:    "(?s)has closed in the stage that this move was meant for.*truce lapsed"},
		"two consents that wait keep their two stages": {stages: twice,
			script: []string{"at: 1h, crash: south, for: 2d", "at: 2h, consent: truce, by: south",
				"at: 3h, consent: truce, by: south"},
			has: "truce in force", lacks: "REFUSED"},
		"a yes to one extension grants no other": {stages: both, plan: ", lasts: 10d",
			script: []string{adopt, "at: 1d, extend: truce, for: 2d, by: north", "at: 2d, crash: south, for: 3d",
				"at: 3d, extend: truce, by: south", "at: 4d, extend: truce, for: 30d, by: north"},
			has: "(?s)that extension .*has closed.*expired.*because the crash of South's node .* its request"},
		"but it grants the same": {stages: both, plan: ", lasts: 15d",
			script: []string{adopt, "at: 2d, crash: south, for: 3d", "at: 3d, extend: truce, by: south",
				"at: 4d, extend: truce, by: north"},
			has: "truce in force", lacks: "REFUSED"},
		"a no to one extension is none to the next": {stages: both, plan: ", lasts: 10d",
			script: []string{adopt, "at: 2h, extend: truce, for: 2d, by: south", "at: 1d, crash: south, for: 3d",
				veto, "at: 3d, extend: truce, by: north"},
			has: "(?s)that extension .*has closed.*because the crash of South's node .* its veto"},
		"a no after an adoption that is held up counts": {stages: both, plan: ", lasts: 10d",
			script: []string{noQuorum + ", for: 36h", consents, "at: 49h, extend: truce, by: south",
				"at: 50h, veto: truce, by: south", "at: 5d, extend: truce, by: north"},
			has: "then expired", lacks: "REFUSED"},
		"who amends and then answers means its own text": {stages: silence,
			script: []string{"at: 1h, crash: north, for: 2d", amend, "at: 31h, veto: truce, by: north"},
			has:    "truce rejected", lacks: "REFUSED"},
		"also behind a partition": {stages: silence,
			script: []string{"at: 1h, isolate: north, for: 2d", amend, "at: 31h, veto: truce, by: north"},
			has:    "truce rejected", lacks: "REFUSED"},
		"an answer that came before its text is not kept out": {stages: both,
			script: []string{"at: 1h, crash: south, for: 60h", "at: 1h, crash: north, for: 2d", amend,
				"at: 31h, consent: truce, by: south"},
			has: "truce lapsed, because the crash of North's node", lacks: "North's node kept .* from counting"},
		"a veto after the vote is not in the vote": {stages: "{rule: {yes: 2}}",
			script: []string{"at: 1h, consent: truce, by: north", veto},
			has:    "South voted after the vote", lacks: "In the vote.*tried to"},
		"a move after the end does not explain it": {stages: both, plan: ", lasts: 10d",
			script: []string{adopt, "at: 5d, isolate: south, for: 7d", "at: 6d, extend: truce, for: 8d, by: [north, south]",
				"at: 14d, crash: north, for: 2d", "at: 15d, denounce: truce, by: north"},
			has: "then expired, because a partition", lacks: "(?i)because.*denunciation"},
		"no later fault holds up an answer to a plan that never comes": {top: "answers_wait: true", stages: silence,
			script: []string{"at: 1h, isolate: south, for: 4d", veto, fallback, "at: 5d, consent: pause, by: north",
				"at: 6d, crash: west, for: 1d"},
			has: "but never happened", lacks: "delayed it further"},
		"a lost amendment": {stages: silence,
			script: []string{"at: 1h, crash: north, for: 4d", amend},
			has:    "with a different text, because the crash of North's node held up its amendment"},
		"all consents that the vote counts are named, and wait alike": {
			stages: "{name: a, members: [isle, north], rule: unanimous}, {name: b, rule: {yes: 6}, window: 3d}",
			script: []string{"at: 1d, consent: truce, by: north",
				"at: 2d, partition: [[north, south, east], [isle, lake, hill, west]], for: 4d",
				"at: 3d, consent: truce, by: [isle, lake, hill, north, south, west, east]"},
			has: "kept North's consent, South's consent and East's consent from counting", lacks: "cannot tell"},
		"a consent that silence replaces is not named": {stages: silence,
			script: []string{"at: 1h, isolate: [north, south]", "at: 1d, consent: truce, by: north", veto},
			has:    "because a partition isolated South and kept its veto from counting"},
		"many are counted": {stages: "{rule: unanimous, window: 3d}",
			script: []string{noQuorum + ", for: 4d", "at: 2d, consent: truce, by: [lake, hill, north, south, east, west]"},
			has:    "kept 6 consents from counting"},
		"each fault is enough": {stages: both,
			script: []string{"at: 1h, crash: north, for: 4d", "at: 2h, isolate: south, for: 4d", consents},
			has:    "each fault alone", lacks: "together"},
		"both are needed, and all sentences name them": {stages: both,
			script: []string{"at: 1h, crash: south, for: 60h", "at: 50h, isolate: south", "at: 3h, crash: west", consents},
			has: "(?s)OUTCOME: the crash of South's node and a partition together.*" +
				"because the crash of South's node and a partition together kept South's consent from counting"},
		"a fault after the adoption does not explain the text": {stages: silence, plan: ", lasts: 10d",
			script: []string{"at: 1h, isolate: north, for: 4d", amend, "at: 6d, crash: south, for: 9d",
				"at: 7d, denounce: truce, by: south"},
			has: "with a different text because a partition isolated North and held up its amendment, then"},
		"a fault that only brings a vote about keeps nothing out of it": {stages: silence,
			script: []string{"at: 1h, isolate: north, for: 4d", "at: 1d, veto: truce, by: north",
				"when: {plan: truce, is: adopted}, after: 2d, propose: pause, by: isle",
				"at: 6d, crash: south, for: 4d", "at: 7d, veto: pause, by: south"},
			has: "(?s)OUTCOME: the crash of South's node .*" +
				"a partition contributed, and the crash of South's node kept its veto from counting"},
		"a lost veto is told beside the move that decided": {stages: "{rule: {yes: 2, no_objection_from: [south]}, decides: when-won, window: 3d}",
			script: []string{"at: 1h, isolate: [north, south], for: 4d", amend, veto, "at: 60h, consent: truce, by: lake"},
			has:    "kept its veto from counting"},
		"no fault is suspected if the replay has the party's answer": {stages: twice,
			script: []string{"at: 1h, crash: south, for: 4d", "at: 1d, consent: truce, by: south"},
			has:    "(?s)the crash(es)? did not change the outcome.*truce lapsed", lacks: "not known"},
		"a deadline is told where it was recorded": {stages: both,
			script: []string{noQuorum + ", for: 5d", consents},
			has:    "(?s)day 7.*deadline of day 4, not committed until now.*LAPSED", lacks: "(?m)^day 4"},
		"a vote is not open after its deadline": {top: "expect: [{plan: truce, outcome: adopted}]", stages: both,
			script: []string{noQuorum, consents},
			has:    "truce undecided", lacks: "(?i)open"},
	} {
		t.Run(name, func(t *testing.T) {
			got, _ := reporttest.Printed(t, reporttest.RunOfText(t, sevenCapitals(c.top, c.stages, c.plan, c.script...), sim.Virtual))
			if !regexp.MustCompile(c.has).MatchString(got) {
				t.Errorf("the report lacks %q:\n%s", c.has, got)
			}
			if c.lacks != "" && regexp.MustCompile(c.lacks).MatchString(got) {
				t.Errorf("the report has %q:\n%s", c.lacks, got)
			}
		})
	}
}

// The hash of a record covers the version that a move names.
func TestADelayedAnswerThatIsReadRightlyNamesNoVersion(t *testing.T) {
	file := sevenCapitals("", "{members: south, rule: unanimous}", "",
		"at: 1h, crash: south, for: 2d", "at: 1d, consent: truce, by: south")
	if all := countedAnswers(reporttest.RunOfText(t, file, sim.Virtual).Report); len(all) != 1 || all[0].Version != 0 {
		t.Errorf("got the answers %+v, want one without a version", all)
	}
}

func TestAPartysVersionDoesNotTakeALateVetoForSilence(t *testing.T) {
	file := sevenCapitals("", "{members: south, rule: unanimous, window: 3d, silence: consent}", ", lasts: 30d",
		"at: 1h, isolate: south, for: 4d", "at: 1d, veto: truce, by: south")
	version, err := reporttest.RunOfText(t, file, sim.Virtual).For("south")
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := reporttest.Printed(t, version); !strings.Contains(got, "kept its veto from counting") {
		t.Error(got)
	}
}

func TestAnAddedStepKeepsItsTimeBesideAnother(t *testing.T) {
	file := []byte(sevenCapitals("", "{members: south, rule: unanimous}", "", "at: 1d, consent: truce, by: south"))
	const drawn = "{when: {plan: truce, is: adopted}, after: 1h..190h, propose: pause, by: south}"
	proposed := func(steps ...string) terms.Instant {
		s, _, err := edit.ParseWith("talks.yaml", file, "--with", steps...)
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
		if err != nil {
			t.Fatal(err)
		}
		return r.Plans[1].Opened
	}
	alone, beside := proposed(drawn), proposed(drawn, "{at: 1d, crash: hill, for: 1h}")
	if alone == 0 || alone != beside {
		t.Errorf("the step is played at %v, but beside another at %v", alone, beside)
	}
}
