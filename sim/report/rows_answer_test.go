package report_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// answerToConsent returns the answer to the second consent of three, after change has altered its entry.
func answerToConsent(t *testing.T, change func(*terms.Entry)) string {
	t.Helper()
	r := reporttest.Play(t, reporttest.Parse(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 5d, decides: at-close}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
`)).Report
	last := slices.IndexFunc(r.Record, func(e terms.Entry) bool { return e.Move.Verb == terms.VerbConsent })
	change(&r.Record[last])
	return report.Answer(wording.WordsIn(r.Scenario), "ANSWER:", r.Record[:last+1], reporttest.WideRows)
}

func TestAnAnswerSaysOnceWhomTheVoteWaitsFor(t *testing.T) {
	got := answerToConsent(t, func(*terms.Entry) {})
	if !strings.Contains(got, "enough consents so far") || strings.Count(got, "waiting for Isle") != 1 {
		t.Errorf("want enough consents, and Isle awaited once:\n%s", got)
	}
}

func TestAnAnswerNamesTheTermThatWasMeant(t *testing.T) {
	// A file cannot cite an unknown term, but a typed move can.
	got := answerToConsent(t, func(e *terms.Entry) {
		e.Move.Verb, e.Move.Citing = terms.VerbObject, []string{"bufer"}
		e.Result.Refused, e.Result.Code, e.Result.Reason = true, terms.RefusedUnknown, `truce has no term "bufer"`
	})
	if want := `no term "bufer"; did you mean "buffer"?`; !strings.Contains(got, want) {
		t.Errorf("%q is missing in\n%s", want, got)
	}
}
