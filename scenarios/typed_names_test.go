package scenarios

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestAPledgeGivesATerm(t *testing.T) {
	const file = "capitals: [a, b]\nprocedure: {rule: unanimous, window: 5d}\nplans: {p: {terms: {buffer: 20 km}}}\nscript: [{at: 0h, by: a, pledge: %s}]\n"
	for pledge, want := range map[string]string{
		"troops, value: 500":  "troops choice",
		"{troops: 500}":       "troops choice",
		"troops":              "troops flag",
		"buffer, value: 5 km": "buffer quantity",
		"bufer, value: 5 km":  `is read as a new term, separate from "buffer"`,
	} {
		s, err := Parse("-", fmt.Appendf(nil, "format: 2\n"+file, pledge))
		if err != nil {
			t.Fatal(err)
		}
		term := s.Charter.Term(s.Script[0].Move.Term)
		if got := fmt.Sprintln(term.ID, term.Kind, s.Warnings); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", pledge, got, want)
		}
		if _, err := Parse("-", fmt.Appendf(nil, file, pledge)); err == nil {
			t.Errorf("format 1 takes %s", pledge)
		}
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
			if _, err := Parse("-", fmt.Appendf(nil, file, strings.Join(names, ", "), names[0])); err != nil {
				b.Fatal(err)
			}
			took[i] += time.Since(began)
		}
	}
	b.ReportMetric(float64(took[1])/float64(took[0]), "names/ids")
}
