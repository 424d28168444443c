package sim_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/check"
)

// readScenario parses the file of a scenario.
func readScenario(t testing.TB, file string) *model.Scenario {
	t.Helper()
	src, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(file, edit.WithEarlierFormat(src))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// play plays a scenario. It fails the test if a check finds a fault or compares nothing.
func play(t *testing.T, s *model.Scenario, o sim.Options) *sim.Report {
	t.Helper()
	r, err := sim.PlayVariant(context.Background(), s, o)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range r.Checks {
		if !c.Held || c.Compared == 0 {
			t.Errorf("check %s: held is %t after %d comparisons, want true after at least 1: %s", c.Name, c.Held, c.Compared, c.Detail)
		}
	}
	return r
}

// TestScenarios checks that the expectations in the scenarios of testdata hold. Most scenarios say
// in the key "title" or "about" what they test.
func TestScenarios(t *testing.T) {
	files, err := filepath.Glob("testdata/*.yaml")
	if err != nil || len(files) < 10 {
		t.Fatalf("found %d scenarios in testdata (error: %v), want at least 10", len(files), err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".yaml"), func(t *testing.T) {
			r := play(t, readScenario(t, file), sim.Options{})
			if len(r.Findings) == 0 {
				t.Error("the scenario has no expectations")
			}
			for _, f := range r.Findings {
				if !f.Held {
					t.Errorf("line %d: the expectation %q failed: %s", f.Pos.Line, f.Text, f.Found)
				}
			}
			if r.Unsettled > 0 {
				t.Errorf("the nodes did not become idle in time: %d times, want 0", r.Unsettled)
			}
		})
	}
}

// TestCeasefires checks that the expectations hold in the scenarios about ceasefires of the past,
// and in those for a class.
func TestCeasefires(t *testing.T) {
	for _, id := range append(scenarios.Ceasefires(), scenarios.ForClass()...) {
		t.Run(id, func(t *testing.T) {
			file, src, err := scenarios.Open(id)
			if err != nil {
				t.Fatal(err)
			}
			s, err := scenarios.Parse(file, src)
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range play(t, s, sim.Options{}).Findings {
				if !f.Held {
					t.Errorf("line %d: the expectation %q failed: %s", f.Pos.Line, f.Text, f.Found)
				}
			}
		})
	}
}

// parseScript parses a script for the capitals a to e. Three consents adopt the plan.
func parseScript(t *testing.T, script string) *model.Scenario {
	t.Helper()
	src := `scenario: inline
start: 2025-03-02T15:00:00Z
horizon: 10d
capitals: {a: , b: , c: , d: , e: }
terms: {x: {flag: true}, y: {choice: [red, blue]}}
procedures:
  vote: {stages: [{name: vote, rule: {yes: 3}, window: 3d}]}
plans: {deal: {title: The deal, terms: {x: true, y: red}}}
` + script
	s, err := scenarios.Parse("inline.yaml", edit.WithEarlierFormat([]byte(src)))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestNoQuorum(t *testing.T) {
	r := play(t, parseScript(t, `
script:
  - {at: 0h, crash: [c, d, e]}
  - {at: 1h, propose: deal, by: a}
  - {at: 2h, consent: deal, by: b}
expect: [{plan: deal, outcome: adopted}]
`), sim.Options{})
	if !r.NoQuorum || r.Status() != sim.StatusUnknown {
		t.Errorf("NoQuorum is %t and the exit status is %d; want true and %d", r.NoQuorum, r.Status(), sim.StatusUnknown)
	}
	if r.Moves != (sim.MoveCounts{Unknown: 2}) {
		t.Errorf("got the moves %+v, want 2 unknown ones and no others", r.Moves)
	}
	if len(r.Plans) != 1 || r.Plans[0].Outcome != terms.Open || len(r.Plans[0].Because) != 1 ||
		r.Plans[0].Because[0].Kind != terms.ReasonNoQuorum || !slices.Equal(r.Plans[0].Because[0].Capitals, []string{"a", "b"}) {
		t.Errorf("got the plans %+v, want one open plan with one reason: moves of a and b could not be recorded", r.Plans)
	}
	if len(r.Waits) != 2 || r.Waits[0].Ended || r.Waits[0].Capital != "a" || r.Waits[0].Since != r.Scenario.Start.Add(terms.Hour) {
		t.Errorf("got the waits %+v, want 2; the first by a, since %s and not ended", r.Waits, r.Scenario.Start.Add(terms.Hour))
	}
}

// TestNoQuorumAfterLostDisks checks that machines which run without their records are no quorum.
func TestNoQuorumAfterLostDisks(t *testing.T) {
	for _, c := range []struct {
		lost, lines string
		want        []string
	}{{"c, d, e", "heal: all", []string{"c", "d", "e"}}, {"d, e", "heal: all", nil}, {"d, e", "partition: [[a, b], [c, d, e]]", []string{"d", "e"}}} {
		lost, want := c.lost, c.want
		r := play(t, parseScript(t, `
machines: {settle_within: 5s}
script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, `+c.lines+`}
  - {at: 1h, wipe: [`+lost+`]}
  - {at: 2h, restart: [`+lost+`]}
`), sim.Options{})
		if unknown := r.Status() == sim.StatusUnknown; !slices.Equal(r.Voteless, want) || r.NoQuorum != (want != nil) || unknown != r.NoQuorum {
			t.Errorf("%s, and %s lose their disks: got NoQuorum %t, the status %d, and no vote for %q; want no vote for %q", c.lines, lost, r.NoQuorum, r.Status(), r.Voteless, want)
		}
	}
}

// TestWipeLastLeader checks that no check fails if there was only one election, and the elected
// leader loses its disk. Then the check of leader completeness has nothing to compare.
func TestWipeLastLeader(t *testing.T) {
	r, err := sim.Play(context.Background(), parseScript(t, `
script:
  - {at: 0h, chair: a}
  - {at: 1h, propose: deal, by: a}
  - {at: 2h, crash: [b, c]}
  - {at: 2h, wipe: a}
  - {at: 3h, consent: deal, by: d}
expect: [{plan: deal, outcome: adopted}]
`), sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if !r.NoQuorum || r.Raft.Elections != 1 || r.Status() != sim.StatusUnknown {
		t.Errorf("NoQuorum is %t after %d elections, and the exit status is %d; want true, 1 and %d", r.NoQuorum, r.Raft.Elections, r.Status(), sim.StatusUnknown)
	}
	for _, c := range r.Checks {
		if !c.Held || c.Compared == 0 && c.Name != check.LeaderCompleteness {
			t.Errorf("check %s: held is %t after %d comparisons, want true (and 0 comparisons only in leader-completeness): %s", c.Name, c.Held, c.Compared, c.Detail)
		}
	}
}

// TestSlowLineAtEnd checks that a run can end while messages are still on their way.
func TestSlowLineAtEnd(t *testing.T) {
	for _, by := range []string{"20s", "1h"} {
		t.Run("slow by "+by, func(t *testing.T) {
			play(t, parseScript(t, "script:\n  - {at: 1h, propose: deal, by: a}\n  - {at: 2h, slow: [[a, b], [c, d]], by: "+by+"}\n"), sim.Options{})
		})
	}
}

func TestStatus(t *testing.T) {
	const noQuorum = "script:\n  - {at: 0h, propose: deal, by: a}\n  - {at: 1h, crash: [c, d, e]}\n  - {at: 2h, consent: deal, by: b}\n"
	const fine = "script:\n  - {at: 1h, propose: deal, by: a}\n"
	for _, c := range []struct {
		name, script string
		want         sim.Status
	}{
		{"nothing expected", fine, sim.StatusHeld},
		{"held", fine + "expect: [{plan: deal, outcome: lapsed}]", sim.StatusHeld},
		{"not held", fine + "expect: [{plan: deal, outcome: adopted}]", sim.StatusFailed},
		{"no quorum, nothing expected", noQuorum, sim.StatusUnknown},
		{"no quorum, not held", noQuorum + "expect: [{plan: deal, outcome: adopted}]", sim.StatusUnknown},
		{"no quorum, as expected", noQuorum + "expect: [{plan: deal, outcome: open}]", sim.StatusHeld},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := play(t, parseScript(t, c.script), sim.Options{}).Status(); got != c.want {
				t.Errorf("the exit status is %d, want %d", got, c.want)
			}
		})
	}
}

func TestMoveDuringCrash(t *testing.T) {
	r := play(t, parseScript(t, `
script:
  - {at: 1h, propose: deal, by: a}
  - {at: 1d, crash: b}
  - {at: 1d12h, consent: deal, by: b}
  - {at: 2d, say: Where is b, by: c}
  - {at: 2d12h, restart: b}
`), sim.Options{})
	if len(r.Waits) != 1 {
		t.Fatalf("got the waits %+v, want one by b", r.Waits)
	}
	w := r.Waits[0]
	if w.Capital != "b" || !w.Ended || w.Until.Sub(w.Since) != terms.Day || w.Why != "its node crashed" {
		t.Errorf("got the wait %+v; want one day for b, because its node crashed", w)
	}
	if !slices.Contains(r.Plans[0].Tally.Consent, "b") {
		t.Errorf("got the tally %+v, want the consent of b", r.Plans[0].Tally)
	}
}

// TestLongMoveDuringCrash checks how long a move waits that the capital itself refuses after the
// restart, because its text is too long for the record.
func TestLongMoveDuringCrash(t *testing.T) {
	r := play(t, parseScript(t, `
script:
  - {at: 1h, propose: deal, by: a}
  - {at: 1d, crash: b}
  - {at: 1d12h, report: "`+strings.Repeat("shots ", 4000)+`", of: deal, against: a, by: b}
  - {at: 2d12h, restart: b}
`), sim.Options{})
	if len(r.Waits) != 1 || r.Waits[0].Until.Sub(r.Waits[0].Since) != terms.Day {
		t.Errorf("got the waits %+v, want one that lasts a day", r.Waits)
	}
}

// TestRestartTwoCapitals checks that a step restarts the capital b, although the step also names
// the capital a, which still runs.
func TestRestartTwoCapitals(t *testing.T) {
	r := play(t, parseScript(t, `
script:
  - {at: 1h, crash: b}
  - {at: 2h, restart: [a, b]}
  - {at: 3h, say: Here I am, by: b}
`), sim.Options{})
	if len(r.Waits) != 0 {
		t.Errorf("got the waits %+v, want none: b must run again", r.Waits)
	}
}

func TestRelayedMove(t *testing.T) {
	r := play(t, parseScript(t, `
script:
  - {at: 0h, chair: e}
  - {at: 1h, cut: [a, e]}
  - {at: 2h, propose: deal, by: a}
  - {at: 3h, heal: [a, e]}
  - {at: 4h, consent: deal, by: a}
`), sim.Options{})
	var via [][]string
	for _, item := range r.Timeline {
		if item.Kind == sim.ItemMove {
			via = append(via, item.Move.Via)
			if item.Move.Leader != "e" {
				t.Errorf("the move %q was recorded by the leader %q, want e", item.Move.Verb, item.Move.Leader)
			}
		}
	}
	if len(via) != 2 || len(via[0]) != 1 || via[0][0] == "e" || len(via[1]) != 0 {
		t.Errorf("the moves went through the capitals %v; want one other than e for the first move, and none for the second", via)
	}
	if r.RelayedMoves != 1 || len(r.Waits) != 0 {
		t.Errorf("got %d relayed moves and the waits %+v, want 1 and none", r.RelayedMoves, r.Waits)
	}
}

func TestLeaderCrashBeforeCommit(t *testing.T) {
	// The leader, the capital a, has its consent only in its own log, because its lines to the
	// others are held. Then the leader crashes. In the end, the record must have the consent
	// exactly once.
	r := play(t, parseScript(t, `
script:
  - {at: 1h, propose: deal, by: b}
  - {at: 2h, hold: [[a, b], [a, c], [a, d], [a, e]], settle: false}
  - {at: 2h, consent: deal, by: a, settle: false}
  - {at: 2h, crash: a}
  - {at: 4h, consent: deal, by: c}
  - {at: 5h, release: [[a, b], [a, c], [a, d], [a, e]]}
  - {at: 6h, restart: a}
expect:
  - {plan: deal, outcome: adopted}
  - {elections: 2..5}
`), sim.Options{})
	if !r.Held() {
		t.Errorf("an expectation or a check failed: %+v", r.Findings)
	}
	n := 0
	for _, e := range r.Record {
		if e.Move.Capital == "a" && e.Move.Verb == terms.VerbConsent {
			n++
		}
	}
	if n != 1 {
		t.Errorf("the record has the consent of a %d times, want once", n)
	}
}

func TestScriptOverridesPolicy(t *testing.T) {
	s := parseScript(t, "script:\n  - {at: 1h, propose: deal, by: a}\n  - {at: 2h, object: deal, by: b}\n")
	for i := range s.Parties {
		if s.Parties[i].Capital == "b" {
			s.Parties[i].Policy = &model.Policy{RepliesIn: model.Span{Min: 5 * terms.Hour, Max: 5 * terms.Hour}}
		}
	}
	r := play(t, s, sim.Options{})
	if !slices.Equal(r.Plans[0].Tally.Object, []string{"b"}) {
		t.Errorf("got the tally %+v, want the objection of b from the script", r.Plans[0].Tally)
	}
}

// TestLateMove checks that a finding says whether a move was recorded too late or never.
func TestLateMove(t *testing.T) {
	r := play(t, parseScript(t, `
script: [{at: 1h, propose: deal, by: a}, {at: 2d, consent: deal, by: b}]
expect: [{recorded: consent, by: b, within: 1d}, {recorded: consent, by: c, within: 1d}]
`), sim.Options{On: sim.Direct})
	for i, want := range []string{"no such move was recorded within 1d, only later", "no such move was recorded"} {
		if r.Findings[i].Held || r.Findings[i].Found != want {
			t.Errorf("got the finding %+v, want one that did not hold, with %q", r.Findings[i], want)
		}
	}
}

// TestPledgesFound checks that a finding names each term of the expectation only once, with the
// capitals that pledge it.
func TestPledgesFound(t *testing.T) {
	r := play(t, parseScript(t, `
script: [{at: 1h, pledge: x, by: [a, b]}, {at: 2h, pledge: y, by: a}]
expect: [{pledged: {x: {by_at_least: 2, by: a}, y: 2}}]
`), sim.Options{On: sim.Direct})
	if f, want := r.Findings[0], "x is pledged by 2 capitals: a, b; y is pledged by 1 capital: a"; f.Held || f.Found != want {
		t.Errorf("got the finding %+v, want one that did not hold, with %q", f, want)
	}
}

func TestAnswerToOldVersion(t *testing.T) {
	s := parseScript(t, `
script:
  - {at: 0h, chair: a}
  - {at: 1h, propose: deal, by: a}
  - {at: 2h, isolate: e}
  - {at: 3h, amend: deal, by: b, set: {y: blue}}
  - {at: 1d, heal: e}
expect:
  - {refused: consent, by: e, plan: deal}
  - {plan: deal, version: 2}
`)
	s.Parties[4].Policy = &model.Policy{RepliesIn: model.Span{Min: 6 * terms.Hour, Max: 6 * terms.Hour}}
	r := play(t, s, sim.Options{})
	if !r.Held() {
		t.Errorf("an expectation or a check failed: %+v", r.Findings)
	}
	for _, item := range r.Timeline {
		if item.Kind == sim.ItemMove && item.Move.Capital == "e" && item.Move.Number == 1 {
			if item.Move.Version != 1 || item.Move.Code != terms.RefusedVersion || !item.Move.Policy {
				t.Errorf("e answered version %d (by its policy: %t), and got the refusal %q; want version 1, true and %q",
					item.Move.Version, item.Move.Policy, item.Move.Code, terms.RefusedVersion)
			}
			return
		}
	}
	t.Error("the timeline has no answer of e")
}

func TestReplaysAgree(t *testing.T) {
	s := monthScenario(t, 5)
	seed := int64(7)
	first := play(t, s, sim.Options{Seed: &seed})
	for range 10 {
		again := play(t, s, sim.Options{Seed: &seed})
		if again.RecordHash != first.RecordHash || again.TraceHash != first.TraceHash {
			t.Fatal("two runs with the same seed have different records or messages")
		}
	}
	var hashes []string
	for i := int64(1); i <= 5; i++ {
		r := play(t, s, sim.Options{Seed: &i})
		hashes = append(hashes, fmt.Sprintf("%x", r.TraceHash))
	}
	slices.Sort(hashes)
	if len(slices.Compact(hashes)) < 5 {
		t.Error("two runs with different seeds have the same messages")
	}
}

func TestPlayStopsWithContext(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := sim.Play(ctx, monthScenario(t, 5), sim.Options{}); err == nil {
		t.Error("Play returned no error, although its context was cancelled")
	}
}

// TestRealTimeOutcomes checks that scenarios with crashes, cut lines, relayed moves and deadlines
// have the same outcomes in real time as in virtual time.
func TestRealTimeOutcomes(t *testing.T) {
	compared := 0
	for _, name := range []string{"one-month-truce", "oval-office-rift", "minerals-and-backstop", "temporary-pause"} {
		file, src, err := scenarios.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse(file, src)
		if err != nil {
			t.Fatal(err)
		}
		virtual, wall := play(t, s, sim.Options{}), play(t, s, sim.Options{On: sim.Wall})
		for i := range virtual.Plans {
			a, b := virtual.Plans[i], wall.Plans[i]
			if a.ID != b.ID || a.Outcome != b.Outcome || a.Version != b.Version || a.DecidedAt != b.DecidedAt {
				t.Errorf("%s: %s is %s (version %d, %s) in virtual time and %s (version %d, %s) in real time", name, a.ID,
					a.Outcome, a.Version, a.DecidedAt, b.Outcome, b.Version, b.DecidedAt)
			}
			compared++
		}
		if !wall.Held() {
			t.Errorf("%s: an expectation or a check failed in real time: %+v", name, wall.Findings)
		}
	}
	if compared < 5 {
		t.Errorf("compared %d plans, want at least 5", compared)
	}
}

// TestSendOverOneLine checks that a proposal of the capital a is recorded, although this capital
// can send only to b and receives nothing. The capital b passes the proposal on to the leader.
func TestSendOverOneLine(t *testing.T) {
	r := play(t, parseScript(t, `
script:
  - {at: 0h, chair: c}
  - {at: 1h, say: The line works, by: a}
  - {at: 2h, isolate: a, settle: false}
  - {at: 2h, heal: {from: a, to: b}, settle: false}
  - {at: 2h, propose: deal, by: a}
  - {at: 1d, heal: everything}
`), sim.Options{})
	if len(r.Waits) != 1 || r.Waits[0].Until != r.Waits[0].Since || r.Waits[0].Answered != r.Scenario.Start.Add(terms.Day) {
		t.Errorf("got the waits %+v; want one move, recorded at once and answered on the next day", r.Waits)
	}
}

func TestLostAnswer(t *testing.T) {
	r := play(t, readScenario(t, "testdata/lost-answer.yaml"), sim.Options{})
	n := 0
	for _, e := range r.Record {
		if e.Move.Verb == terms.VerbPropose {
			n++
		}
	}
	if n != 1 || r.Moves.Recorded != 3 || len(r.Waits) != 1 || r.Waits[0].Tries < 2 || r.Waits[0].Until != r.Waits[0].Since {
		t.Errorf("the record has the proposal %d times, %d moves were recorded, and the waits are %+v; want 1, 3 and one wait with several tries, recorded at once", n, r.Moves.Recorded, r.Waits)
	}
}

func TestTimelineOrder(t *testing.T) {
	// The proposal is committed only when its entry gets through, at 1d. Even so, the items of the
	// timeline must be in the order of their times.
	r := play(t, parseScript(t, `
script:
  - {at: 0h, chair: c}
  - {at: 1h, say: The line works, by: a}
  - {at: 2h, cut: {from: c, to: [a, b, d, e]}, only: entries, settle: false}
  - {at: 2h, propose: deal, by: a}
  - {at: 1d, heal: everything}
  - {at: 2d, say: Good morning, by: b}
`), sim.Options{})
	moves := 0
	for i := range r.Timeline {
		if r.Timeline[i].Kind == sim.ItemMove {
			moves++
		}
		if i > 0 && r.Timeline[i].At < r.Timeline[i-1].At {
			t.Errorf("item %d (%s) of the timeline has the time %s, but the item before it has the later time %s", i, r.Timeline[i].Kind, r.Timeline[i].At, r.Timeline[i-1].At)
		}
	}
	if moves != 3 {
		t.Errorf("the timeline has %d moves, want 3", moves)
	}
}

func TestAutomaticHorizonDoesNotWaitForAnAgreedStart(t *testing.T) {
	r := playText(t, `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 9d}
plans: {truce: {starts: 60d}}
script: [{at: day 1, propose: truce, by: north}, {at: day 3, consent: truce, by: south}]
expect: [{plan: truce, is: awaiting}]
`)
	if f := r.Findings[0]; !f.Held {
		t.Errorf("want a plan that awaits its start, got %s", f.Found)
	}
}
