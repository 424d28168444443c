package why_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestALostConsentIsNotBlamed(t *testing.T) {
	text := strings.NewReplacer("c: {role: guarantor}", "c: , d: , e: ", "members: [a, b]", "members: [a, b, c]", "window: 3d", "window: 3d, decides: at-close").Replace(twoVoters)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: deal, by: d}
  - {at: 1h, isolate: c}
  - {at: 2h, object: deal, by: [a, b]}
  - {at: 4h, consent: deal, by: c}
`, why.Options{Singles: true, RaftRuns: 1})
	if !hasFact(a, "A and B voted no.") || hasCause(a, "C has not consented") {
		t.Errorf("got the facts %+v and the causes %+v, want only A and B blamed", a.Facts, a.Causes)
	}
}

func TestAMoveThatWasMadeIsSupposedEarlier(t *testing.T) {
	text := strings.Replace(twoVoters, "{unanimous: true}", "consensus", 1)
	a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, crash: b, for: 5d}
  - {at: 7h, object: deal, by: b}
`, why.Options{Singles: true, RaftRuns: 5})
	if !hasFlip(a, "B had objected to it earlier (day 1)") || hasFlip(a, "B had objected to it (day 1)") {
		t.Errorf("B objected during a crash: got the changes %q", flipsOf(a))
	}
}

func TestAMoveThatWasGivenUpIsSupposedRetried(t *testing.T) {
	text := strings.Replace(twoVoters, "{unanimous: true}", "consensus", 1)
	for _, verb := range []string{"object", "veto"} {
		a := explain(t, testPlayer{t: t}, text+`script:
  - {at: 0h, isolate: b, for: 1d}
  - {at: 0h, propose: deal, by: a}
  - {at: 7h, `+verb+`: deal, by: b, retry: false}
`, why.Options{Singles: true, RaftRuns: 5})
		got := strings.Join(flipsOf(a), "\n")
		if !strings.Contains(got, "B had objected to it in another attempt") || strings.Contains(got, "it earlier") {
			t.Errorf("%s was given up: got the changes\n%s", verb, got)
		}
	}
}

func TestSilenceIsNoConsentToReplace(t *testing.T) {
	text := strings.Replace(twoVoters, "window: 3d", "window: 3d, silence: consent", 1)
	a := explain(t, testPlayer{t: t}, text+`script: [{at: 0h, propose: deal, by: a}]`, why.Options{Singles: true})
	if !hasCause(a, "silence counts as consent") {
		t.Errorf("causes = %+v, want that silence adopted the plan", a.Causes)
	}
	wantFlips(t, a, "B had abstained on it (day 1)", "A had abstained on it, changing its position (day 1)")
}
