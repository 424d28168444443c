package stress_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/simtest/golden"
	"github.com/parley-sim/parley/sim/text"
)

const procedure = "procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 2d}]}}\n"

const talks = "scenario: talks\ncapitals: [london, paris, kyiv, washington, moscow]\n" + procedure + `plans: {truce: {title: Truce}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, consent: truce, by: kyiv}
  - {at: 1d12h, consent: truce, by: moscow}
`

// stressed returns the result for a file, and its verbose text on one line for each paragraph. It checks each finding.
func stressed(t *testing.T, file string, play stress.Player) (*stress.Result, string) {
	t.Helper()
	r, err := stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), stress.Options{Seed: 1, Play: play})
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range r.Findings {
		checkFinding(t, f, play)
	}
	var b strings.Builder
	if err := r.WriteVerbose(&b, text.Options{Width: 1000}, ""); err != nil {
		t.Fatal(err)
	}
	return r, b.String()
}

func wantText(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("%q is missing in:\n%s", part, got)
		}
	}
}

func TestAProposerThatIsDownOnlyDelays(t *testing.T) {
	_, got := stressed(t, talks+waiting, onRaft)
	golden.Check(t, "testdata/verbose.txt", got)
}

func TestALostVetoComesFirst(t *testing.T) {
	if testing.Short() {
		t.Skip("tries 15 capitals")
	}
	_, file, _ := scenarios.Open("security-council-vote")
	r, got := stressed(t, string(file), quickly)
	wantText(t, got, "to be adopted\n- Paris down or isolated for more than 1 day and 23 hours from 3 June 2025, 11:00: “A survey of the seabed” is adopted (Paris's veto misses the deadline).\n\n")
	if f := r.Findings[0]; f.Effect != stress.Adopts || f.Capital != "paris" {
		t.Errorf("the first finding is %+v", f)
	}
}

func TestWhatPoliciesMiss(t *testing.T) {
	_, got := stressed(t, `scenario: slow
capitals: {london: , kyiv: {policy: consent}, moscow: {policy: {otherwise: object, replies_in: 60h}}}
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 3d, silence: consent}]}}
plans: {truce: {}}
script: [{at: 0h, propose: truce, by: london}]
`, quickly)
	wantText(t, got, "- Moscow down for a minute or more from day 3, 12:00: truce is adopted (Moscow's objection is not made).", // its time to answer begins again
		"Moscow isolated, or the link from Moscow to the leader (London) cut, for more than 12 hours from day 1, 00:00: truce is adopted")
}

func TestALostExtensionAndALostAmendment(t *testing.T) {
	_, got := stressed(t, strings.Replace(talks, "Truce}", "Truce, lasts: 5d, extended_by: {members: [kyiv, moscow], rule: unanimous}}", 1)+
		"  - {at: 6d, extend: truce, for: 5d, by: [kyiv, moscow]}\n", quickly)
	wantText(t, got, "Kyiv down or isolated for more than 12 hours from day 7, 00:00: “Truce” expires before day 12, 12:00 (Kyiv's request")
	_, got = stressed(t, "scenario: amended\ncapitals: {london: , kyiv: {policy: {replies_in: 1d}}, moscow: {policy: {replies_in: 1d}}}\nterms: {x: {choice: [a, b]}}\n"+procedure+
		"plans: {truce: {terms: {x: a}}}\nscript: [{at: 0h, propose: truce, by: london}, {at: 20h, amend: truce, set: {x: b}, by: london}]\n", quickly)
	wantText(t, got, "London down or isolated for more than 4 hours from day 1, 20:00: truce is adopted with different terms (London's amendment comes after")
}

func TestALongerFaultCanBeHarmless(t *testing.T) {
	_, got := stressed(t, `scenario: call
capitals: [oslo, bern, north, south]
procedures: {talks: {stages: [{rule: {yes: 1, no_objection_from: south}, window: 9d, decides: at-close}]}}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: oslo}
  - {at: 2d, call: truce, by: oslo}
  - {at: 1d, consent: truce, by: north}
  - {at: 2d3h, object: truce, by: south}
  - {at: 2d5h, abstain: truce, by: south}
`, quickly)
	wantText(t, got, "Oslo down or isolated for more than 3 hours (but at most 5 hours) from day 3, 00:00: truce is vetoed")
}

func TestADelayShiftsTheWeeksOfADuty(t *testing.T) {
	r, got := stressed(t, `scenario: weekly
answers_wait: true
horizon: 30d
capitals: [oslo, north, south]
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans: {truce: {title: Truce, lasts: 21d, collapses_after: 1, steps: {convoy: {by: north, every: 7d}}}}
script:
  - {at: 0h, propose: truce, by: oslo}
  - {at: 1d, consent: truce, by: [north, south]}
  - {at: 2d, do: convoy, by: north}
  - {at: 8d2h, do: convoy, by: north}
  - {at: 15d6h, do: convoy, by: north}
  - {at: 21d, do: convoy, by: north}
`, quickly)
	i := slices.IndexFunc(r.Findings, func(f *stress.Finding) bool { return f.Kind == stress.Crash && f.Capital == "oslo" })
	if i < 0 || r.Findings[i].For.String() != "1d2h" || r.Findings[i].UpTo == 0 {
		t.Errorf("want Oslo down for 1 day and 2 hours, but not for all longer times:\n%s", got)
	}
}

// deaf has a policy that hears nothing if Kyiv leads.
const deaf = `scenario: deaf
horizon: 3d
capitals: {london: , paris: , kyiv: , moscow: {policy: consent}, rome: }
procedures: {talks: {stages: [{members: moscow, rule: unanimous, window: 1d}]}}
plans: {truce: {}}
script:
  - {at: 0h, cut: [kyiv, moscow]}
  - {at: 1h, crash: london}
%s  - {at: 2h, propose: truce, by: paris}
`

func TestAnElectionThatDecidesHasACure(t *testing.T) {
	if testing.Short() {
		t.Skip("plays all faults on real Raft")
	}
	isDraw := func(f *stress.Finding) bool { return f.Kind == stress.Draw }
	r := must(stress.Test(t.Context(), fmt.Appendf(nil, deaf, ""), stress.Options{Seed: 1, Play: onRaft}))
	i := slices.IndexFunc(r.Findings, isDraw)
	if i < 0 {
		t.Fatal("no finding is about the election")
	}
	checkFinding(t, r.Findings[i], onRaft)
	cured := parse(t, fmt.Sprintf(deaf, "  - "+r.Findings[i].Cure+"\n"))
	for cured.Seed = range 10 {
		if got := must(onRaft(t.Context(), cured)).Plans[0].Outcome; got != r.Plans[0].Vote {
			t.Errorf("with %s and seed %d, the plan is %s, want %s", r.Findings[i].Cure, cured.Seed, got, r.Plans[0].Vote)
		}
	}
}

func TestNobodyIsDownThroughoutWhomTheFileRestarts(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a search on real Raft")
	}
	r, got := stressed(t, talks+"  - {at: 3d, crash: paris}\n  - {at: 4d, restart: paris}\n", quickly)
	if !slices.Equal(r.CanBeDown, []string{"washington"}) {
		t.Errorf("can be down: %v, want only washington", r.CanBeDown)
	}
	wantText(t, got, "such as Paris being down for the whole run")
}

func TestItSaysIfWaitingChangesTheFile(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a search on real Raft")
	}
	r, got := stressed(t, strings.Replace(talks, "script:\n", "script:\n  - {at: 0h, isolate: london, for: 2d}\n", 1), quickly)
	wantText(t, got, "“Truce” is adopted")
	if c := r.WithoutWaiting; len(c) != 1 || c[0].Vote != terms.Lapsed || c[0].Was.Vote != terms.Adopted {
		t.Errorf("got %+v, want a lapse in the place of an adoption", c)
	}
}

func TestManyCapitalsGetFewerFaults(t *testing.T) {
	if testing.Short() {
		t.Skip("tries 80 capitals")
	}
	var ids []string
	for i := range 80 {
		ids = append(ids, fmt.Sprint("c", i))
	}
	r, got := stressed(t, strings.Replace(talks, "paris, ", strings.Join(ids, ", ")+", ", 1), quickly)
	if n := r.NotTried.Capitals; len(n) == 0 || slices.Contains(n, "moscow") || slices.Contains(r.CanBeDown, n[0]) {
		t.Errorf("left out: %v; can be down: %v", n, r.CanBeDown)
	}
	wantText(t, got, fmt.Sprintf("To save time, the search tried no faults on %d capitals", len(r.NotTried.Capitals)), "Moscow down or isolated")
}

func TestWhatCannotBePutUnderStress(t *testing.T) {
	for file, want := range map[string]error{
		"scenario: a\ncapitals: [a, b]\n":                                            stress.ErrNoPlan,
		strings.Replace(talks, "paris,", "{paris: {policy: {program: [play]}}},", 1): stress.ErrPrograms,
	} {
		if _, err := stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), stress.Options{Play: onRaft}); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}

// Without Delta, its silence adopts the first text. With it, the two bargain for another.
func TestTheTextOfBargainersIsAnOutcome(t *testing.T) {
	r, got := stressed(t, `scenario: river
horizon: 6d
capitals:
  geneva:
  upland: {scores: {water: {low: 60, mid: 45, high: 0}}, walk_away: 45, policy: {bargains: true, replies_in: 12h}}
  delta: {scores: {water: {low: 0, mid: 45, high: 70}}, walk_away: 42, policy: {bargains: true, replies_in: 12h}}
terms: {water: {choice: [low, mid, high]}}
procedures: {talks: {on_amendment: stay, stages: [{members: [upland, delta], rule: unanimous, window: 4d, silence: consent}]}}
plans: {treaty: {terms: {water: low}}}
script:
  - {at: 0h, propose: treaty, by: upland}
`, quickly)
	if !slices.Equal(r.CanBeDown, []string{"geneva"}) {
		t.Errorf("can be down: %v, want only geneva", r.CanBeDown)
	}
	i := slices.IndexFunc(r.Findings, func(f *stress.Finding) bool {
		return f.Kind == stress.Crash && f.Capital == "delta" && f.Changes[0].OtherText
	})
	if i < 0 {
		t.Fatalf("no crash of Delta changes the text:\n%s", got)
	}
	wantText(t, r.Findings[i].Text, "terms: {water: low}")
}

// South's crash delays the amendment, which lets the veto in. That its own consent waits decides nothing.
func TestNoLateMoveIsGuessedBesideOneThatIsSaved(t *testing.T) {
	_, got := stressed(t, `format: 2
capitals: [north, south, isle, hill, lake]
procedure: {rule: majority, veto: north, window: 4d}
plans: {truce: {terms: {buffer: 20 km, monitors: UN}}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 36h, partition: [[north, hill], [isle, south, lake]], for: 2d}
  - {at: 36h, veto: truce, citing: monitors, by: north}
  - {at: 2d, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: 3d, consent: truce, by: [south, lake, hill]}
`, onRaft)
	wantText(t, got, "truce is vetoed (North's veto counts)")
	if strings.Contains(got, "vetoed (South's consent") {
		t.Errorf("a consent is named as the cause in:\n%s", got)
	}
}

func TestALostReplacementAltersUnlessTheAgreementCollapses(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {members: [north, south, isle], rule: majority, window: 2d}
horizon: 12d
plans: {truce: {%s}, peace: {replaces: truce}}
script:
  - {at: day 1, propose: truce, by: [north, south]}
  - {at: day 4, propose: peace, by: [north, isle]}
  - {at: day 5, consent: peace, by: south}
`
	for keys, want := range map[string]stress.Effect{
		"":          stress.Alters,
		"lasts: 8d": stress.Alters,
		"steps: {go: {by: north, within: 8d}}, collapses_after: 1": stress.Loses,
	} {
		r, printed := stressed(t, fmt.Sprintf(file, keys), quickly)
		says := map[stress.Effect]string{stress.Alters: "truce is not replaced by peace", stress.Loses: "truce collapses"}
		wantText(t, printed, says[want], "South's consent (peace)")
		found := false
		for _, f := range r.Findings {
			c := f.Changes[0]
			if f.Capital != "south" || c.ID != "truce" || c.Vote != terms.Adopted {
				continue
			}
			found = true
			if c.ReplacedBy != "" || c.Was.ReplacedBy != "peace" || f.Effect != want {
				t.Errorf("%q: got the effect %q of %+v, want %q", keys, f.Effect, f.Changes, want)
			}
		}
		if !found {
			t.Errorf("%q: no fault of South prevents the replacement:\n%s", keys, printed)
		}
	}
}

// Alder's only move is long committed, but the election after its crash outlasts the vote.
func TestAShortCrashOfTheLeaderIsTriedAtTheMovesOfOthers(t *testing.T) {
	r, told := stressed(t, `format: 2
capitals: [alder, birch, cedar]
procedure: {members: [cedar], rule: unanimous, window: 3s}
script:
  - {at: 0s, propose: truce, terms: {buffer: 20 km}, by: alder}
  - {at: 2s, consent: truce, by: cedar}
`, quickly)
	isOfElection := func(f *stress.Finding) bool { return f.Kind == stress.Crash && f.Capital == "alder" && f.For == 1 }
	if !slices.ContainsFunc(r.Findings, isOfElection) || !strings.Contains(told, "fraction of a second") {
		t.Errorf("want a crash of Alder for a second, and that shorter ones were not tried, in\n%s", told)
	}
}
