package sim_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// withoutFaults returns a copy of the scenario without faults and without "settle: false" in its
// script, and without expectations about machines.
func withoutFaults(s *model.Scenario) *model.Scenario {
	copied := *s
	copied.Script = slices.DeleteFunc(slices.Clone(s.Script), func(step model.Step) bool { return step.Fault != nil })
	for i := range copied.Script {
		copied.Script[i].NoSettle = false
	}
	copied.Expect = slices.DeleteFunc(slices.Clone(s.Expect), func(e model.Expectation) bool {
		return e.Leader != "" || e.Elections != nil
	})
	return &copied
}

// testingT is a *testing.T or a *rapid.T.
type testingT interface {
	Helper()
	Errorf(format string, args ...any)
	Fatalf(format string, args ...any)
}

// compareWithFaults plays a scenario with its faults twice: with PlayFaults, and with real Raft in
// virtual time. It compares the political results. If only real Raft can play the scenario, it
// compares nothing and returns false.
func compareWithFaults(t testingT, s *model.Scenario, seed int64) (virtual *sim.Report, compared bool) {
	t.Helper()
	program, err := sim.Compile(s)
	if err != nil {
		t.Fatalf("%s: %v", s.ID, err)
	}
	direct, err := program.PlayFaults(seed)
	if errors.Is(err, sim.ErrNeedsRaft) {
		return nil, false
	}
	if err != nil {
		t.Fatalf("%s: PlayFaults returned the error %v", s.ID, err)
	}
	if virtual, err = sim.PlayVariant(context.Background(), s, sim.Options{Seed: &seed}); err != nil {
		t.Fatalf("%s: in virtual time, Play returned the error %v", s.ID, err)
	}
	compareReports(t, "PlayFaults", virtual, direct)
	if a, b := waitLines(virtual), waitLines(direct); !slices.Equal(a, b) {
		t.Errorf("%s, seed %d: the moves that had to wait differ. In virtual time:\n%sWith PlayFaults:\n%s", s.ID, seed, strings.Join(a, ""), strings.Join(b, ""))
	}
	return virtual, true
}

// compareWithoutFaults plays a scenario in virtual time and in the three ways that send no
// messages: with PlayFaults, with the back end Direct, and with Program.Play. It compares the
// reports. The scenario must have no faults.
func compareWithoutFaults(t testingT, s *model.Scenario, seed int64) *sim.Report {
	t.Helper()
	virtual, compared := compareWithFaults(t, s, seed)
	if s.ChangesMembers() { // PlayFaults has a fixed quorum, and refuses the file
		virtual = play(t.(*testing.T), s, sim.Options{Seed: &seed})
	} else if !compared {
		t.Fatalf("%s has no faults, but PlayFaults returned ErrNeedsRaft", s.ID)
	}
	direct, err := sim.PlayVariant(context.Background(), s, sim.Options{Seed: &seed, On: sim.Direct})
	if err != nil {
		t.Fatalf("%s: without nodes, Play returned the error %v", s.ID, err)
	}
	compareReports(t, "Play without nodes", virtual, direct)
	needsNodes := slices.ContainsFunc(direct.Findings, func(f sim.Finding) bool { return f.Unjudged })
	hasOtherStatus := direct.Status() != virtual.Status() && !needsNodes
	if direct.RecordHash != virtual.RecordHash || direct.NotPlayed > 0 || !direct.ChecksHeld() || len(direct.Checks) != 1 || hasOtherStatus {
		t.Errorf("%s, seed %d, without nodes: got the record hash %x, %d faults that were not played, the exit status %d and the checks %+v; want %x, 0, %d and one check that held",
			s.ID, seed, direct.RecordHash, direct.NotPlayed, direct.Status(), direct.Checks, virtual.RecordHash, virtual.Status())
	}
	program, err := sim.Compile(s)
	if err != nil {
		t.Fatalf("%s: %v", s.ID, err)
	}
	compareReports(t, "Program.Play", virtual, program.Play(seed))
	return virtual
}

// compareReports compares the political results of a run in virtual time (want) with those of the
// same run by another function (got).
func compareReports(t testingT, function string, want, got *sim.Report) {
	t.Helper()
	id := fmt.Sprintf("%s, seed %d, played by %s", want.Scenario.ID, want.Seed, function)
	a, b := append(politicalItems(want), "(the end)\n"), append(politicalItems(got), "(the end)\n")
	for i := range min(len(a), len(b)) {
		if a[i] != b[i] {
			t.Errorf("%s: the timeline has\n%swant, as in virtual time,\n%s", id, b[i], a[i])
			break
		}
	}
	if !reflect.DeepEqual(got.Plans, want.Plans) || !reflect.DeepEqual(got.Pledges, want.Pledges) {
		a, _ := json.Marshal([]any{want.Plans, want.Pledges}) // fmt would print the pointers in them as addresses
		b, _ := json.Marshal([]any{got.Plans, got.Pledges})
		t.Errorf("%s: the plans and pledges are\n%s\nwant, as in virtual time,\n%s", id, b, a)
	}
	if got.Moves != want.Moves || got.EndedAt != want.EndedAt || got.NoQuorum != want.NoQuorum {
		t.Errorf("%s: got the moves %+v, the end %s and NoQuorum %t; want %+v, %s and %t", id, got.Moves, got.EndedAt, got.NoQuorum, want.Moves, want.EndedAt, want.NoQuorum)
	}
}

// politicalItems returns the moves and political events of the timeline as text. It leaves out
// technical items, such as faults and elections.
func politicalItems(r *sim.Report) []string {
	var lines []string
	for _, it := range r.Timeline {
		events, _ := json.Marshal(it.Events) // fmt would print the pointers in them as addresses
		switch it.Kind {
		case sim.ItemMove:
			lines = append(lines, fmt.Sprintln(it.At, it.Capital, it.Move.Number, it.Move.Verb, it.Move.Plan, it.Move.Version, it.Move.Outcome,
				it.Move.Reason, it.Move.Policy, it.Move.First, string(events)))
		case sim.ItemEvents:
			lines = append(lines, fmt.Sprintln(it.At, string(events)))
		}
	}
	return lines
}

// waitLines returns a line of text for each move that had to wait.
func waitLines(r *sim.Report) []string {
	var all []string
	for _, w := range r.Waits {
		all = append(all, fmt.Sprintln(w.Capital, w.Verb, w.Plan, w.Term, w.Since, w.Until, w.Ended, w.Why))
	}
	return all
}

// TestDirectEqualsVirtual checks that runs without messages have the same political results as runs
// in virtual time. It plays the scenarios of the library and of the folder testdata without faults,
// and those of the library also with their faults.
func TestDirectEqualsVirtual(t *testing.T) {
	library, err := filepath.Glob("../scenarios/[tv]*/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	more, err := filepath.Glob("testdata/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	moves, plans, faults, directSeeds := 0, 0, 0, 3
	if testing.Short() {
		directSeeds = 1
	}
	for i, file := range append(library, more...) {
		s := readScenario(t, file)
		noFaults := withoutFaults(s)
		hasFaults := len(noFaults.Script) < len(s.Script)
		for seed := s.Seed; seed < s.Seed+int64(directSeeds); seed++ {
			r := compareWithoutFaults(t, noFaults, seed)
			moves, plans = moves+r.Moves.Recorded+r.Moves.Refused, plans+len(r.Plans)
			if !hasFaults || i >= len(library) {
				continue
			}
			if _, compared := compareWithFaults(t, s, seed); !compared {
				t.Errorf("%s: PlayFaults returned ErrNeedsRaft, want a report", s.ID)
			}
			faults++
		}
	}
	if moves < 200*directSeeds || plans < 20*directSeeds || faults < 5*directSeeds {
		t.Errorf("compared %d moves, %d plans and %d runs with faults; want at least %d, %d and %d", moves, plans, faults, 200*directSeeds, 20*directSeeds, 5*directSeeds)
	}
}

// TestDirectRandomScenarios is like TestDirectEqualsVirtual, but with random scenarios and faults.
func TestDirectRandomScenarios(t *testing.T) {
	moves, faults := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		src, withFaults := drawScenario(t), rapid.Bool().Draw(t, "with faults")
		if withFaults {
			src = drawFaults(t, src)
		}
		s, err := scenarios.Parse("random.yaml", edit.WithEarlierFormat([]byte(src)))
		if err != nil {
			t.Fatalf("the random scenario has an error: %v\n%s", err, src)
		}
		seed := rapid.Int64Range(1, 1000).Draw(t, "seed")
		if !withFaults {
			r := compareWithoutFaults(t, s, seed)
			moves += r.Moves.Recorded + r.Moves.Refused
		} else if _, compared := compareWithFaults(t, s, seed); compared {
			faults++
		}
	})
	if !testing.Short() && (moves < 50 || faults < 5) { // -short makes fewer attempts
		t.Errorf("compared %d moves and %d runs with faults, want at least 50 and 5", moves, faults)
	}
}

// Who wins an election can matter only beside a cut link, so these scripts always have both.
func TestDirectWithAnUnknownLeader(t *testing.T) {
	const scripts = 150
	compared := 0
	for seed := range scripts {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		pick := func(words ...string) string { return words[random.IntN(len(words))] }
		anyone := func() string { return pick("a", "b", "c", "d", "e") }
		script := "\nscript:\n  - {at: 9h, propose: deal, by: " + anyone() + "}\n"
		for _, fault := range []string{"crash: a", "cut: [" + pick("a", "b") + ", " + pick("c", "d") + "]",
			pick("isolate: "+anyone(), "crash: "+anyone(), "cut: [b, e]", "partition: [[a, b], [c, d, e]]")} {
			script += fmt.Sprintf("  - {at: %dh, %s, for: %dh}\n", random.IntN(12), fault, 1+random.IntN(20))
		}
		for range 4 {
			version := pick("", "version: 1, ")
			script += fmt.Sprintf("  - {at: %dh, consent: deal, %sby: %s}\n", 10+random.IntN(20), version, anyone())
		}
		if _, ok := compareWithFaults(t, parseScript(t, script), int64(seed)); ok {
			compared++
		}
	}
	if t.Logf("the model has played %d scripts", compared); compared < scripts/2 {
		t.Error("these are too few")
	}
}

// drawScenario returns the text of a random scenario. It can have policies, conditions, deadlines,
// pledges and steps that wait for an event.
func drawScenario(t *rapid.T) string {
	pick := func(label string, words ...string) string { return rapid.SampledFrom(words).Draw(t, label) }
	capital := func() string { return pick("capital", "a", "b", "c", "d") }
	var b strings.Builder
	b.WriteString("scenario: random\nstart: 2025-03-02T15:00:00Z\nhorizon: 20d\ncapitals:\n")
	for _, id := range []string{"a", "b", "c", "d"} {
		fmt.Fprintf(&b, "  %s:\n    role: mediator\n", id)
		if pick("policy", "yes", "no") == "no" {
			continue
		}
		b.WriteString("    scores: {force: {none: 1, un: 4, coalition: 9}, length: {14d: 3, 30d: 1}}\n    walk_away: " +
			pick("walk away", "2", "5", "9") + "\n    policy:\n      replies_in: " + pick("replies", "0h", "2h..9h", "1d..4d") + "\n")
		switch pick("kind", "concession", "line", "need", "otherwise", "joins") {
		case "concession":
			fmt.Fprintf(&b, "      concession: {exponent: %s, over: 10d}\n", pick("exponent", "0.3", "1", "3"))
		case "line":
			b.WriteString("      red_lines: [{force: [coalition]}]\n")
		case "need":
			b.WriteString("      needs: [{length: \">= 30d\"}]\n")
		case "otherwise":
			b.WriteString("      otherwise: " + pick("answer", "consent", "object", "abstain", "silence") + "\n")
		case "joins":
			b.WriteString("      joins: {force: {when: 1}}\n")
		}
	}
	b.WriteString("terms:\n  force: {choice: [none, un, coalition]}\n  length: {duration: [14d, 30d]}\n  line: {choice: [x, y], reserved_to: [d]}\nprocedures:\n")
	for _, name := range []string{"one", "two"} {
		fmt.Fprintf(&b, "  %s:\n    on_amendment: %s\n    stages:\n", name, pick("amendment", "restart", "stay"))
		for i := range rapid.IntRange(1, 2).Draw(t, "stages") {
			fmt.Fprintf(&b, "      - {name: s%d, members: [a, b, c], rule: %s, window: %s, silence: %s, decides: %s}\n", i,
				pick("rule", "{yes: 2}", "{unanimous: true}", "{consensus: true}", "{all: [{yes: 2}, {no_objection_from: [c]}]}", "{all_but: 1}"),
				pick("window", "2d", "5d", "9d"), pick("silence", "absent", "consent"), pick("decides", "when-won", "at-close"))
		}
	}
	b.WriteString("plans:\n  p: {procedure: one, terms: {force: coalition, length: 14d}}\n  q: {procedure: two, terms: {line: x, length: 30d}, requires: [{plan: p, is: adopted}]}\nscript:\n  - {at: 0h, propose: p, by: " + capital() + "}\n")
	for range rapid.IntRange(3, 14).Draw(t, "steps") {
		at := fmt.Sprintf("at: %dh", rapid.IntRange(0, 24*19).Draw(t, "hour"))
		switch pick("timing", "at", "at", "span", "when") {
		case "span":
			at = "at: 1d..9d"
		case "when":
			at = "when: {plan: " + pick("plan", "p", "q") + ", is: " + pick("is", "adopted", "s0", "lapsed", "vetoed") + "}, after: " +
				pick("after", "0h", "3h", "1d..2d")
		}
		plan := pick("plan", "p", "q")
		move := map[string]string{
			"propose": "propose: " + plan, "consent": "consent: " + plan, "object": "object: " + plan, "veto": "veto: " + plan + ", citing: [length]",
			"abstain": "abstain: " + plan, "lift": "lift: " + plan, "call": "call: " + plan, "withdraw": "withdraw: " + plan,
			"amend":      "amend: " + plan + ", set: {force: " + pick("force", "none", "un", "coalition") + "}",
			"consent if": "consent: " + plan + ", if: {consented: [" + capital() + "]}",
			"pledge":     "pledge: force", "pledge if": "pledge: force, if: {pledged: {force: {by_at_least: 2}}}",
			"leave": "leave: true", "report": "report: " + plan + ", against: " + capital(), "extend": "extend: " + plan + ", for: 3d",
			"denounce": "denounce: " + plan, "say": "say: We are here",
		}
		fmt.Fprintf(&b, "  - {%s, %s, by: %s}\n", at, move[pick("move", "propose", "propose", "consent", "consent", "object", "veto", "abstain",
			"lift", "call", "withdraw", "amend", "consent if", "pledge", "pledge if", "leave", "report", "extend", "denounce", "say")], capital())
	}
	b.WriteString("expect:\n  - {plan: p, outcome: adopted}\n  - {recorded: consent, plan: p}\n  - {plan: q, blocked_by: [a]}\n  - {at: 5d, plan: p, outcome: open}\n")
	return b.String()
}

// drawFaults adds two capitals and random faults to the text of a scenario.
func drawFaults(t *rapid.T, src string) string {
	src = strings.Replace(src, "\nterms:\n", "\n  e: {role: guarantor}\n  f: {role: observer}\nterms:\n", 1)
	pick := func(label string, words ...string) string { return rapid.SampledFrom(words).Draw(t, label) }
	capital := func() string { return pick("machine", "a", "b", "c", "d", "e", "f") }
	var b strings.Builder
	for range rapid.IntRange(1, 6).Draw(t, "faults") {
		x, y := capital(), capital()
		for y == x {
			y = capital()
		}
		fault := map[string]string{"crash": "crash: " + x, "two": "crash: [" + x + ", " + y + "]", "restart": "restart: " + x, "both": "restart: [" + x + ", " + y + "]",
			"isolate": "isolate: " + x, "cut": "cut: [" + x + ", " + y + "]", "mend": "heal: [" + x + ", " + y + "]", "heal": "heal: " + x, "all": "heal: everything",
			"part": "partition: [[a, b, c], [d, e, f]]", "parts": "partition: [[a, b], [c, d], [e, f]]", "chair": "chair: " + pick("voter", "a", "b", "c", "d", "e")}
		kind := pick("fault", "crash", "two", "restart", "restart", "both", "isolate", "cut", "mend", "heal", "all", "part", "parts", "chair")
		at := fmt.Sprintf("at: %dh", rapid.IntRange(0, 24*15).Draw(t, "when"))
		if rapid.IntRange(0, 4).Draw(t, "waits") == 0 {
			at = "when: {plan: p, is: " + pick("is", "adopted", "s0", "lapsed") + "}, after: " + pick("after", "0h", "3h")
		}
		fmt.Fprintf(&b, "  - {%s, %s}\n", at, fault[kind])
	}
	return strings.Replace(src, "\nexpect:\n", "\n"+b.String()+"expect:\n", 1)
}

// TestDirectWithoutMachines checks that a run without machines reports the faults that it did not
// play, and the expectations that it could not check.
func TestDirectWithoutMachines(t *testing.T) {
	s := parseScript(t, `
script:
  - {at: 0h, crash: [c, d, e]}
  - {at: 1h, propose: deal, by: a}
  - {at: 2h, consent: deal, by: [b, c]}
expect:
  - {plan: deal, outcome: adopted}
  - {leader: a}
  - {elections: 1..3, not: true}
`)
	r := play(t, s, sim.Options{On: sim.Direct})
	if r.Plans[0].Outcome != "adopted" || r.NotPlayed != 1 || r.Raft.Elections != 0 || r.NoQuorum {
		t.Errorf("got the outcome %s, %d faults that were not played, %d elections and NoQuorum %t; want adopted, 1, 0 and false", r.Plans[0].Outcome, r.NotPlayed, r.Raft.Elections, r.NoQuorum)
	}
	if !r.Findings[0].Held || r.Findings[1].Held || !r.Findings[1].Unjudged || r.Findings[2].Held || !r.Findings[2].Unjudged {
		t.Errorf("got the findings %+v; want that the first held, and that the others could not be checked", r.Findings)
	}
	if r.Status() != sim.StatusUnknown {
		t.Errorf("the exit status is %d, want %d: one expectation held, and the others could not be checked", r.Status(), sim.StatusUnknown)
	}
	if r.Timeline[0].Kind != sim.ItemNotPlayed || r.Timeline[0].Text != "at 0h: crash [c, d, e]" {
		t.Errorf("the timeline begins with the item %s %q, want not-played \"at 0h: crash [c, d, e]\"", r.Timeline[0].Kind, r.Timeline[0].Text)
	}
	s.Expect = append(s.Expect, s.Expect[0])
	s.Expect[3].Not = true
	if r := play(t, s, sim.Options{On: sim.Direct}); r.Status() != sim.StatusFailed {
		t.Errorf("the exit status is %d after a failed expectation, want %d", r.Status(), sim.StatusFailed)
	}
}

func BenchmarkDirect(b *testing.B) {
	s := monthScenario(b, 5)
	b.Run("Play", func(b *testing.B) {
		for b.Loop() {
			if _, err := sim.PlayVariant(context.Background(), s, sim.Options{On: sim.Direct}); err != nil {
				b.Fatal(err)
			}
		}
		b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "runs/s")
	})
	b.Run("Program.Play", func(b *testing.B) {
		p, err := sim.Compile(s)
		if err != nil {
			b.Fatal(err)
		}
		b.ReportAllocs()
		seed := int64(0)
		for b.Loop() {
			seed++
			if r := p.Play(seed); r.Plans[0].Version != 3 {
				b.Fatalf("seed %d: the plan has the version %d at the end, want 3", seed, r.Plans[0].Version)
			}
		}
		b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "runs/s")
	})
}

func BenchmarkDirectFaults(b *testing.B) {
	p, err := sim.Compile(readScenario(b, "../scenarios/talks/coalition-of-the-willing.yaml"))
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	for b.Loop() {
		if _, err := p.PlayFaults(1); err != nil {
			b.Fatal(err)
		}
	}
}
