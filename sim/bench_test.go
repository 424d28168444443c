package sim_test

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// monthScenario returns a scenario of 30 days with n capitals. Among its 30 steps are a crash and a
// cut line.
func monthScenario(tb testing.TB, n int) *model.Scenario {
	tb.Helper()
	var b strings.Builder
	fmt.Fprintf(&b, "scenario: bench\ntitle: A month among %d capitals\nstart: 2025-03-02T15:00:00Z\nhorizon: 30d\ncapitals:\n", n)
	for i := range n {
		fmt.Fprintf(&b, "  c%d: {role: mediator}\n", i)
	}
	b.WriteString(`terms:
  truce: {flag: true}
  force: {choice: [none, un, coalition]}
  length: {duration: [14d, 30d, 60d]}
procedures:
  plan:
    stages:
      - {name: drafting, members: [c0, c1, c2], rule: {unanimous: true}, window: 25d}
      - {name: parties, rule: {all: [{consent_of: [c0, c4]}, {no_objection_from: [c3]}]}, window: 25d, decides: at-close}
plans:
  peace: {terms: {truce: true, force: coalition, length: 30d}}
script:
  - {at: 1h, propose: peace, by: c0}
  - {at: 1d, consent: peace, by: c1}
  - {at: 2d, say: We need more time, by: c4}
  - {at: 3d, amend: peace, by: c2, set: {force: un}}
  - {at: 4d, consent: peace, by: c0}
  - {at: 5d, pledge: force, by: c1}
  - {at: 5d6h, pledge: force, by: c2}
  - {at: 6d, crash: c0}
  - {at: 7d, say: Nobody hears from c0, by: c1}
  - {at: 8d, pledge: force, by: c3}
  - {at: 9d, restart: c0}
  - {at: 10d, consent: peace, by: c1, if: {pledged: {force: {by_at_least: 3}}}}
  - {at: 11d, veto: peace, by: c4, citing: [force]}
  - {at: 12d, say: We see no room, by: c4}
  - {at: 13d, object: peace, by: c3}
  - {at: 14d, cut: [c0, c4]}
  - {at: 15d, say: The line is dead, by: c4}
  - {at: 16d, abstain: peace, by: c2}
  - {at: 17d, lift: peace, by: c3}
  - {at: 18d, heal: everything}
  - {at: 19d, amend: peace, by: c1, set: {force: none}}
  - {at: 20d, consent: peace, by: c0}
  - {at: 20d1h, consent: peace, by: c2}
  - {at: 21d, consent: peace, by: c4}
  - {at: 22d, consent: peace, by: c3}
  - {at: 23d, abstain: peace, by: c1}
  - {at: 24d, unpledge: force, by: c3}
  - {at: 25d, say: It is done, by: c0}
  - {at: 26d, consent: peace, by: c0}
  - {at: 27d, call: peace, by: c0}
expect:
  - {plan: peace, outcome: adopted}
`)
	s, err := scenarios.Parse("bench.yaml", []byte("format: 2\n"+b.String())) // without a format, the file is played twice
	if err != nil {
		tb.Fatal(err)
	}
	return s
}

// BenchmarkElections plays 50 elections. Each has to find its place in the stream of random numbers.
func BenchmarkElections(b *testing.B) {
	for _, n := range []int{5, 200} {
		b.Run(fmt.Sprintf("capitals=%d", n), func(b *testing.B) {
			text := "format: 1\nscenario: elections\nhorizon: 60d\ncapitals:\n"
			for i := range n {
				text += fmt.Sprintf("  c%d: {}\n", i)
			}
			text += "script:\n"
			for day := range 50 {
				text += fmt.Sprintf("  - {at: %dd, crash: leader, for: 6h}\n", day+1)
			}
			s, err := scenarios.Parse("elections.yaml", []byte(text))
			if err != nil {
				b.Fatal(err)
			}
			for b.Loop() {
				if _, err := sim.Play(context.Background(), s, sim.Options{}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

func BenchmarkPlay(b *testing.B) {
	for _, n := range []int{5, 21, 193} {
		b.Run(fmt.Sprintf("capitals=%d", n), func(b *testing.B) {
			s := monthScenario(b, n)
			for b.Loop() {
				r, err := sim.Play(context.Background(), s, sim.Options{})
				if err != nil {
					b.Fatal(err)
				}
				if !r.Held() {
					b.Fatalf("an expectation or a check failed: findings %+v, checks %+v", r.Findings, r.Checks)
				}
			}
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "runs/s")
		})
	}
}

// BenchmarkRaftExpectations compares 2,000 moves, each with a dated expectation about Raft, to 200.
// The goal is at most 12 times the memory and 15 times the time.
func BenchmarkRaftExpectations(b *testing.B) {
	measure := func(b *testing.B, moves int, claim string) (bytes, seconds float64) {
		var script, expect strings.Builder
		for i := range moves {
			fmt.Fprintf(&script, "  - {at: %dh, say: Hello, by: a}\n", i)
			fmt.Fprintf(&expect, "  - {at: %dh, %s}\n", i, claim)
		}
		file := fmt.Appendf(nil, "format: 2\ncapitals: [a, b, c]\nscript:\n%sexpect:\n%s", &script, &expect)
		s, err := scenarios.Parse("many.yaml", file)
		if err != nil {
			b.Fatal(err)
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		began := b.Elapsed()
		for range b.N {
			if _, err := sim.Play(b.Context(), s, sim.Options{}); err != nil {
				b.Fatal(err)
			}
		}
		runtime.ReadMemStats(&after)
		return float64(after.TotalAlloc - before.TotalAlloc), (b.Elapsed() - began).Seconds()
	}
	for _, c := range []struct{ name, claim string }{
		{"logs", "logs: equal"}, {"node", "node: b, uncommitted: 0"}, {"failing", "node: b, role: leader"},
	} {
		b.Run(c.name, func(b *testing.B) {
			fewBytes, fewSeconds := measure(b, 200, c.claim)
			bytes, seconds := measure(b, 2000, c.claim)
			b.ReportMetric(bytes/fewBytes, "memory-ratio")
			b.ReportMetric(seconds/fewSeconds, "time-ratio")
		})
	}
}
