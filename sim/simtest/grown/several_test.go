package grown

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
)

func TestSeveralHasTwoToTwelvePlans(t *testing.T) {
	sizes := map[int]bool{}
	for seed := range uint64(100) {
		story := Several(seed)
		s, err := scenarios.Parse("several.yaml", []byte(story))
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, story)
		}
		if !strings.HasPrefix(story, SeveralWithoutFaults(seed)) {
			t.Errorf("seed %d: the story without faults has other moves", seed)
		}
		sizes[len(s.Plans)] = true
	}
	if len(sizes) != 11 || !sizes[2] || !sizes[12] {
		t.Errorf("the numbers of plans are %v, want 2 to 12", sizes)
	}
}
