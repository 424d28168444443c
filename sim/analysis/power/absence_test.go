package power

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestQuorum checks who can block by staying away.
func TestQuorum(t *testing.T) {
	for stage, want := range map[string]string{
		`rule: {quorum: 3, share: "> 1/2", of: cast}`:             "- Who can block alone by staying away, leaving the vote without a quorum: A, B and C.\n\nWho can",
		`rule: {quorum: 3, yes: 1}, window: 1d, silence: consent`: "- Who can block alone by leaving the talks, leaving the vote without a quorum: A, B and C.",
		`rule: {quorum: 3, consent_of: a}`:                        "- Who can block alone: A.\n- Who can block alone by staying away, leaving the vote without a quorum: B and C.",
		`rule: {quorum: 2, yes: 1}`:                               "- Nobody can block alone.\n- Any 2 members can block by staying away",
		`rule: {any: [{all: [{quorum: 3}, {yes: 1}]}, {yes: 2}]}`: "- Nobody can block alone.\n\nWho can",
	} {
		s, err := scenarios.Parse("-", []byte("scenario: x\ncapitals: {a: , b: , c: }\nprocedures: {p: {stages: [{"+stage+"}]}}\n"))
		if err != nil {
			t.Fatal(err)
		}
		r, err := Scenario(t.Context(), s, Choice{}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		var b bytes.Buffer
		answers, _ := r.Sections()
		if err := chart.Text(&b, chart.Options{Width: 200}, "", answers...); err != nil || !strings.Contains(b.String(), want) {
			t.Errorf("%s: got the error %v and the text\n%s\nwant in it:\n%s", stage, err, &b, want)
		}
	}
}

func TestProgress(t *testing.T) {
	s, err := scenarios.Parse("-", grown.Scenario(grown.Weighted, 19))
	if err != nil {
		t.Fatal(err)
	}
	var parts []float64
	if _, err := ScenarioWithProgress(t.Context(), s, Choice{}, Options{}, func(part float64) { parts = append(parts, part) }); err != nil {
		t.Fatal(err)
	}
	if len(parts) < 10 || !slices.IsSorted(parts) || parts[len(parts)-1] < 0.8 || parts[len(parts)-1] > 1 {
		t.Errorf("got the progress %v, want many steps that rise to nearly 1", parts)
	}
}
