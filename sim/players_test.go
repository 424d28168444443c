package sim_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// TestWhatTheAnalystKnowsChangesNoRun plays each file with and without accepts, unsure and working.
func TestWhatTheAnalystKnowsChangesNoRun(t *testing.T) {
	hashes := map[string]bool{}
	for seed := range 60 {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		test := func() string { return fmt.Sprintf("{%c: %d}", 'a'+r.IntN(2), r.IntN(4)) }
		var plain, marked []string
		for range 2 {
			firm, line, need, rest := fmt.Sprintf("{a: %d, b: '> 0'}", r.IntN(4)), test(), []string{"", test()}[r.IntN(2)], fmt.Sprint("replies_in: 1h..9h, bargains: ", seed%3 == 0)
			plain = append(plain, fmt.Sprintf("{red_lines: [%s, %s], needs: [%s], %s}", firm, line, need, rest))
			marked = append(marked, fmt.Sprintf("{unsure: {red_lines: [%s], needs: [%s]}, red_lines: [%s], accepts: [%s], %s}", line, need, firm, test(), rest))
		}
		text := strings.Trim(test(), "{}")
		hash := func(policies []string, third string, working bool) string {
			src := fmt.Sprintf(`scenario: x
capitals: {north: {policy: %s}, south: {policy: %s}, isle: {policy: %s}, envoy: }
terms: {a: {quantity: 0..3, step: 1}, b: {quantity: 0..3, step: 1}}
procedures: {p: {on_amendment: stay, stages: [{members: [north, south, isle], rule: unanimous, window: 5d}]}}
plans: {truce: {working: %v, terms: {%s}}}
script: [{at: 0h, propose: truce, by: envoy}]`, policies[0], policies[1], third, working, text)
			s, err := scenarios.Parse("-", []byte(src))
			if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
			run, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
			if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
			return fmt.Sprint(run.RecordHash)
		}
		want := hash(plain, "consent", false)
		if hashes[want] = true; hash(marked, "{accepts: ["+test()+"]}", true) != want {
			t.Errorf("seed %d: %v gives another record than %v", seed, marked, plain)
		}
	}
	if len(hashes) < 30 {
		t.Errorf("only %d different runs were compared", len(hashes))
	}
}
