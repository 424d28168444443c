package sim_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// hasWorkLeft reports whether a run has ended with a move or a deadline that was due, and not committed.
func hasWorkLeft(r *sim.Report) bool {
	v := r.Plans[0]
	isOpenVote := v.Outcome == terms.Open && v.Closes != 0
	isInForce := v.Agreement != nil && v.Agreement.Status == terms.InForce
	return r.Moves.Unknown > 0 || isOpenVote || isInForce
}

func TestBadLinksThatBlockAllCommitsCountAsCut(t *testing.T) {
	badLinks := []string{"slow: everyone, by: 300ms", "slow: everyone, by: 2s", "drop: everyone, rate: 99%", "cut: [everyone, everyone], only: entries"}
	blocked := 0
	for _, seed := range depth.Seeds(120) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		talks := drawTalks(r, []string{"", ", window: 5d"}[r.IntN(2)])
		if r.IntN(4) == 0 {
			talks += fmt.Sprintf("  - {at: day %d, crash: south}\n", 2+r.IntN(4))
		}
		at, expect := fmt.Sprintf("day %d 12:00", 1+r.IntN(6)), ""
		if r.IntN(4) > 0 {
			claim := everyExpectation[r.IntN(len(everyExpectation))]
			expect = fmt.Sprintf("expect: [{%s, not: %t%s}]\n", claim, r.IntN(2) == 0, []string{"", ", at: day 9"}[r.IntN(2)])
		}
		with := func(step string) string { return fmt.Sprintf("%s  - {at: %s, %s}\n%s", talks, at, step, expect) }
		text := with(badLinks[seed%len(badLinks)])
		bad, cut := playText(t, text), playText(t, with("isolate: everyone"))
		if bad.RecordHash != cut.RecordHash {
			t.Fatalf("seed %d: the bad links let a move through in\n%s", seed, text)
		}
		if bad.NoQuorum != hasWorkLeft(bad) {
			t.Errorf("seed %d: NoQuorum is %t in\n%s", seed, bad.NoQuorum, text)
		}
		isOfLeader := len(bad.Findings) > 0 && bad.Findings[0].Held != cut.Findings[0].Held // heartbeats can keep a leader in office
		if !hasWorkLeft(bad) || isOfLeader && bad.Scenario.Expect[0].AboutNodes() {
			continue
		}
		blocked++
		if bad.Status() != cut.Status() {
			t.Errorf("seed %d: the status is %d, and %d with cut links, in\n%s", seed, bad.Status(), cut.Status(), text)
		}
	}
	if blocked == 0 {
		t.Error("no run had anything left to commit")
	}
}

func TestStatusWhenNodesCannotCommit(t *testing.T) {
	const (
		talks = `format: 2
machines: {settle_within: 5s}
capitals: [north, south, isle]
procedures: {timed: {rule: unanimous, window: 5d}, endless: {rule: unanimous}}
plans: {truce: {procedure: timed}, pause: {procedure: endless}}
script:
`
		truce    = "{at: day 1, propose: truce, by: north}"
		pause    = "{at: day 1, propose: pause, by: north}"
		slow     = "{at: day 2, slow: everyone, by: 300ms}"
		entries  = "{at: day 2, cut: [everyone, everyone], only: entries}"
		consents = "{at: day 3, consent: pause, by: [south, isle]}"
		wiped    = "{at: day 2, crash: south}, {at: day 2, wipe: isle, for: 1h}"
	)
	for _, c := range []struct {
		name, script, expect string
		want                 sim.Status
	}{
		{"a deadline", truce + "," + slow, "", sim.StatusUnknown},
		{"a move", pause + "," + slow + "," + consents, "", sim.StatusUnknown},
		{"a move that is tried once", pause + "," + entries + ", {at: day 3, consent: pause, by: south, retry: false}", "", sim.StatusUnknown},
		{"nothing is left", pause + "," + slow, "", sim.StatusHeld},
		{"nothing is left, and an expectation fails", pause + "," + entries, "{plan: pause, is: adopted}", sim.StatusFailed},
		{"a move was given up earlier", "{at: day 1, crash: south, for: 1h}, {at: day 1, say: Hello, by: south, retry: false}, " +
			"{at: day 1 12:00, propose: pause, by: north}," + slow, "", sim.StatusHeld},
		{"a move was given up because of a crash", pause + ", {at: day 1 06:00, crash: south, for: 1h}, " +
			"{at: day 1 06:00, consent: pause, by: south, retry: false}," + slow, "", sim.StatusHeld},
		{"no step waits for the nodes", pause + ", {at: day 2, slow: everyone, by: 1s, settle: false}, " +
			"{at: day 2, consent: pause, by: south, settle: false}", "", sim.StatusUnknown},
		{"heavy loss, and a move of a node that is down", pause + ", {at: day 2, crash: south}, {at: day 2, drop: everyone, rate: 99%}, " +
			"{at: day 3, consent: pause, by: south}", "", sim.StatusUnknown},
		{"loss that defeats a move", pause + ", {at: day 2, drop: everyone, rate: 85%}," + consents, "", sim.StatusUnknown},
		{"mild loss, and one hopeless node", pause + ", {at: day 2, drop: everyone, rate: 20%}, {at: day 2, drop: isle, rate: 99%}," + consents,
			"", sim.StatusHeld},
		{"one part has failed for good", truce + "," + slow, "{all: [{recorded: propose, not: true}, {plan: truce, is: adopted}]}", sim.StatusFailed},
		{"one part may still pass", truce + "," + slow, "{any: [{recorded: propose, not: true}, {plan: truce, is: adopted}]}", sim.StatusUnknown},
		{"only one node is slow", pause + ", {at: day 2, slow: [south, everyone], by: 1h}," + consents, "", sim.StatusHeld},
		{"a wiped node and a deadline", truce + "," + wiped, "", sim.StatusUnknown},
		{"a wiped node and a move", pause + "," + wiped + "," + consents, "", sim.StatusUnknown},
		{"a wiped node and a slow one", pause + ", {at: day 2, slow: [south, everyone], by: 1s}, {at: day 2, wipe: isle, for: 1h}," + consents,
			"", sim.StatusUnknown},
		{"not adopted", truce + "," + slow, "{plan: truce, is: adopted, not: true}", sim.StatusHeld},
		{"adopted", truce + "," + slow, "{plan: truce, is: adopted}", sim.StatusUnknown},
		{"checked after the commits stopped", truce + "," + entries, "{plan: truce, is: lapsed, at: day 8}", sim.StatusUnknown},
		{"checked before", truce + "," + entries, "{plan: truce, is: lapsed, at: day 1 12:00}", sim.StatusFailed},
		{"no leader", truce + "," + slow, "{leader: none}", sim.StatusHeld},
		{"a leader", truce + "," + slow, "{leader: north}", sim.StatusFailed},
		{"a node's copy", truce + "," + slow, "{plan: truce, version: 2, node: south}", sim.StatusFailed},
		{"a move that is committed already", truce + "," + slow, "{recorded: propose, not: true}", sim.StatusFailed},
		{"a move that may be missing", truce + "," + slow, "{recorded: consent}", sim.StatusUnknown},
	} {
		text := talks + "  [" + c.script + "]\nexpect: [" + c.expect + "]\n"
		if got := playText(t, text).Status(); got != c.want {
			t.Errorf("%s: the status is %d, want %d", c.name, got, c.want)
		}
	}
}
