package sim_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

const fiveCapitals = `scenario: five
capitals: [london, paris, kyiv, washington, moscow]
terms: {x: {choice: [a, b]}}
procedures:
  talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 2d}]}
  most: {stages: [{rule: {yes: 3}, window: 2d}]}
  twice: {stages: [{name: one, members: [kyiv, moscow], rule: unanimous, window: 2d}, {name: two, members: [kyiv, paris], rule: unanimous, window: 2d}]}
plans:
  truce: {procedure: talks, terms: {x: a}, steps: {leave: {by: [kyiv, moscow], within: 5d, verified_by: {members: [paris], rule: unanimous}}}}
  motion: {procedure: most}
  treaty: {procedure: twice}
`

// playHeld plays five capitals with a script, and fails the test if an expectation does not hold.
func playHeld(t *testing.T, rest string, seed int64) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("five.yaml", edit.WithEarlierFormat([]byte(fiveCapitals+rest)))
	if err != nil {
		t.Fatal(err)
	}
	r := play(t, s, sim.Options{Seed: &seed})
	for _, f := range r.Findings {
		if !f.Held {
			t.Errorf("seed %d: expected %s, but found %s", seed, f.Text, f.Found)
		}
	}
	if r.Unsettled > 0 {
		t.Errorf("seed %d: the nodes did not become idle", seed)
	}
	return r
}

func TestTimeoutDecidesTheElection(t *testing.T) {
	for name, c := range map[string]struct{ faults, elections string }{
		"after a crash":    {"{at: 1d, crash: leader}", "2"},
		"beside a leader":  {"{at: 1d, say: hello, by: paris}", "2"},
		"of the leader":    {"{at: 0h, chair: kyiv}", "3"},
		"after a draw":     {"{at: 12h, crash: leader}", "3"},
		"of a candidate":   {"{at: 0h, isolate: everyone}, {at: 1h, say: hello, by: paris}, {at: 2h, say: hello, by: moscow}, {at: 1d, heal: everything}", "2..3"},
		"as a fault ends":  {"{at: 0h, crash: [london, paris, moscow], for: 1d}", "2..3"},
		"without settling": {"{at: 1d, isolate: leader, settle: false}", "2"},
	} {
		t.Run(name, func(t *testing.T) {
			for seed := range int64(4) {
				playHeld(t, fmt.Sprintf("script: [%s, {at: 1d, timeout: kyiv}]\nexpect: [{leader: kyiv}, {elections: %s}]", c.faults, c.elections), seed)
			}
		})
	}
}

func TestTimeoutCannotElectAnybody(t *testing.T) {
	playHeld(t, "script: [{at: 1d, isolate: kyiv}, {at: 1d, timeout: kyiv}]\nexpect: [{leader: london}]", 1)
	r := playHeld(t, "script: [{at: 1d, crash: kyiv}, {at: 1d, timeout: kyiv}]\nexpect: [{leader: london}]", 1)
	if got := r.Timeline[len(r.Timeline)-1].Failed; got != "Kyiv's node is down" {
		t.Errorf("the timeout of a crashed node failed with %q", got)
	}
}

// TestFaultEndsOnlyItself has Kyiv speak on day 2, and checks when that is recorded.
func TestFaultEndsOnlyItself(t *testing.T) {
	for faults, recorded := range map[string]string{
		"{at: 0h, crash: kyiv, for: 2d}":                                                  "2d",
		"{at: 0h, crash: kyiv, for: 1d}":                                                  "1d",
		"{at: 0h, crash: kyiv, for: 1mo}":                                                 "31d",
		"{at: 0h, wipe: kyiv, for: 2d}":                                                   "2d",
		"{at: 0h, isolate: kyiv, for: 2d}":                                                "2d",
		"{at: 0h, hold: kyiv, for: 2d}":                                                   "2d",
		"{at: 0h, drop: kyiv, rate: 100%, for: 2d}":                                       "2d",
		"{at: 0h, cut: [kyiv, everyone], for: 2d}":                                        "2d",
		"{at: 0h, chair: kyiv}, {at: 0h, crash: leader, for: 2d}":                         "2d",
		"{at: 0h, partition: [[kyiv, paris], [london, moscow, washington]], for: 2d}":     "2d",
		"{at: 0h, crash: kyiv, for: 2d}, {at: 1h, crash: kyiv, for: 3d}":                  "3d1h",
		"{at: 0h, crash: kyiv, for: 2d}, {at: 1h, crash: kyiv}, {at: 4d, restart: kyiv}":  "4d",
		"{at: 0h, isolate: kyiv}, {at: 1h, isolate: kyiv, for: 2d}, {at: 4d, heal: kyiv}": "4d",
		"{at: 0h, isolate: kyiv, for: 3d}, {at: 1h, slow: kyiv, by: 5ms, for: 2d}":        "3d",
		"{at: 0h, isolate: kyiv, for: 9d}, {at: 2d, heal: everything}":                    "2d",
	} {
		t.Run(faults, func(t *testing.T) {
			r := playHeld(t, "horizon: 40d\nscript: ["+faults+", {at: 1d, say: hello, by: kyiv}]\nexpect: [{recorded: say}]", 1)
			if got := r.Findings[0].Facts.Moves[0].At.Sub(r.Scenario.Start).String(); got != recorded {
				t.Errorf("recorded after %s, want %s", got, recorded)
			}
		})
	}
}

func TestTally(t *testing.T) {
	playHeld(t, `script: [{at: 0h, propose: motion, by: london}, {at: 1h, object: motion, by: kyiv}, {at: 1h, abstain: motion, by: paris}, {at: 2h, consent: motion, by: [moscow, washington]}]
expect:
  - {plan: motion, tally: {consent: 3, object: 1, abstain: 1, absent: 0}}
  - {plan: motion, tally: {consent: 1, absent: 2}, at: 1h}
  - {plan: motion, tally: {consent: 3, object: 0}, not: true}
  - {plan: motion, tally: {abstain: 2}, not: true}
  - {plan: truce, tally: {consent: 0}, not: true}`, 1)
}

func TestRestartRepairsTheNodesThatAreDown(t *testing.T) {
	for _, x := range []struct{ crash, restart, want string }{
		{"kyiv", "all", "[kyiv]"},
		{"[paris, kyiv]", "everyone", "[paris kyiv]"},
		{"[paris, kyiv]", "[kyiv, moscow]", "[kyiv]"},
		{"[paris, kyiv]", "everything", "[paris kyiv]"},
		{"kyiv", "moscow", "[moscow]Moscow's node is already running"},
	} {
		script := fmt.Sprintf("script: [{at: 1h, crash: %s}, {at: 2h, restart: %s}]\n", x.crash, x.restart)
		got := ""
		for _, it := range playText(t, "capitals: [london, paris, kyiv, washington, moscow]\n"+script).Timeline {
			if it.Kind == sim.ItemFault && it.Fault.Kind == model.FaultRestart {
				got += fmt.Sprint(it.Fault.Capitals, it.Failed)
			}
		}
		if got != x.want {
			t.Errorf("%sgot the restart %q, want %q", script, got, x.want)
		}
	}
}

func TestNodeRestartsWithoutTrailingLogs(t *testing.T) {
	r := playText(t, `format: 2
capitals: [north, south, isle]
machines: {snapshot_threshold: 1, snapshot_interval: 10ms, trailing_logs: 0}
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, crash: south, for: 1d}
  - {at: day 4, consent: truce, by: [north, south]}
expect: [{plan: truce, outcome: adopted}]
`)
	if !r.Held() {
		t.Errorf("got the findings %+v and the checks %+v", r.Findings, r.Checks)
	}
}

func TestAWipedNodeRejoinsThroughAnyPeer(t *testing.T) {
	const file = `capitals: [a, b, c, d, {e: {policy: consent}}]
procedure: {members: [d, e], rule: unanimous, window: 3d}
plans: {pact: {}}
script:
  - {at: 1h, chair: d}
  - {at: 2h, cut: %s}
  - {at: 3h, wipe: e, for: 1h}
  - {at: 5h, propose: pact, by: d}
expect: [{plan: pact, outcome: adopted}]
`
	for _, links := range []string{"[a, e]", "{from: a, to: e}", "[[a, e], [b, e], [c, e]]"} {
		if r := playText(t, fmt.Sprintf(file, links)); !r.Held() || r.Unsettled > 0 {
			t.Errorf("cut %s: %s, and the run waited in vain %d times", links, r.Findings[0].Found, r.Unsettled)
		}
	}
}

func TestTheNodesSettleAtTheEndOfEveryFault(t *testing.T) {
	for _, fault := range []string{"crash: isle, for: 1d", "isolate: isle, for: 1d", "crash: isle, until: day 3"} {
		checkExpectations(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 10 km}}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, `+fault+`, settle: false}
  - {at: day 2, consent: truce, by: south}
expect: [{at: day 5, node: isle, plan: truce, tally: {consent: 2}}]`)
	}
}
