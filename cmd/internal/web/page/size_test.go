package page

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestManyViolations checks that a moment lists only the latest violations, and the end all of them.
func TestManyViolations(t *testing.T) {
	const n = 3 * mostViolations
	plans := filmOf(play(t, "grown.yaml", grown.Scenario(grown.Reports, n))).Plans
	listed := func(p *filmPlan) (count int) {
		for _, l := range p.Lines {
			count += strings.Count(l.Text, "“shots ")
		}
		return count
	}
	last, end := &plans[len(plans)-2], &plans[len(plans)-1]
	if listed(last) != mostViolations || listed(end) != n {
		t.Errorf("the last move lists %d violations, and the end %d; want %d and %d", listed(last), listed(end), mostViolations, n)
	}
	for _, want := range []string{fmt.Sprintf("%d violations counted so far", n), fmt.Sprintf("violation %d,", n)} {
		if !slices.ContainsFunc(last.Lines, func(l wording.Line) bool { return strings.Contains(l.Text, want) }) {
			t.Errorf("after the last move: got %v, want %q", last.Lines, want)
		}
	}
}
