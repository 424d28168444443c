package parser_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func manyTerms(n int) string {
	var b strings.Builder
	b.WriteString(testutil.FileWithPlans() + "  truce:\n    terms:\n")
	for i := range n {
		fmt.Fprintf(&b, "      article%d: %s\n", i, []string{"yes", "30d", "10 km", "UN", "[isle]"}[i%5])
	}
	return b.String()
}

func BenchmarkParse(b *testing.B) {
	_, truce, _ := scenarios.Open("one-month-truce")
	for _, x := range [][2]string{{"one-month-truce", string(truce)}, {"infer-200", manyTerms(200)}, {"infer-2000", manyTerms(2000)}} {
		b.Run(x[0], func(b *testing.B) {
			for b.Loop() {
				if _, err := parser.Parse("-", []byte(x[1])); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

// BenchmarkNames reads 1,000 capitals with ids, and with spaces in their names, in turn.
func BenchmarkNames(b *testing.B) {
	const file = "format: 2\ncapitals: [%s]\nprocedure: {members: [%[1]s], rule: unanimous, window: 5d}\nplans: {p: {terms: {a: b}}}\n" +
		"script: [{at: 0h, propose: p, by: %[2]s}, {at: 1h, consent: p, by: [%[1]s]}]\n"
	var took [2]time.Duration
	for b.Loop() {
		for i, stem := range []string{"port-", "Port "} {
			var names []string
			for n := range 1000 {
				names = append(names, fmt.Sprint(stem, n))
			}
			began := time.Now()
			if _, err := parser.Parse("-", fmt.Appendf(nil, file, strings.Join(names, ", "), names[0])); err != nil {
				b.Fatal(err)
			}
			took[i] += time.Since(began)
		}
	}
	b.ReportMetric(float64(took[1])/float64(took[0]), "names/ids")
}

// BenchmarkUntimedSteps reads 2,000 and 20,000 steps without a time, in turn. The ratio should be at most 12.
func BenchmarkUntimedSteps(b *testing.B) {
	const head = "capitals: [a, b, c]\nprocedure: {window: 20d}\nscript:\n- {propose: p, set: {x: 1}, by: a}\n"
	var took [2]time.Duration
	for b.Loop() {
		for i, steps := range []int{2_000, 20_000} {
			file := []byte(head + strings.Repeat("- {consent: p, by: b}\n", steps-1))
			began := time.Now()
			if _, err := parser.Parse("-", file); err != nil {
				b.Fatal(err)
			}
			took[i] += time.Since(began)
		}
	}
	b.ReportMetric(float64(took[1])/float64(took[0]), "long/short")
}
