package reports

import (
	"context"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands"
)

// impatient is a reader who presses Ctrl-C at the first output.
type impatient struct {
	strings.Builder
	cancel func()
}

func (w *impatient) Write(b []byte) (int, error) {
	w.cancel()
	return w.Builder.Write(b)
}

func (w *impatient) WriteString(s string) (int, error) { return w.Write([]byte(s)) }

func TestAnalyzeAnswersBeforeItCounts(t *testing.T) {
	const file = `scenario: trade
capitals:
  a: {policy: consent, walk_away: 1, scores: {x: {true: 2}}}
  b: {policy: consent, walk_away: 1, scores: {y: {true: 2}}}
terms: {x: {flag: true}, y: {flag: true}}
procedures: {vote: {stages: [{rule: unanimous}]}}
plans: {text: {terms: {x: false, y: false}}}
script: [{at: 0h, propose: text, by: a}]
`
	args := []string{"parley", "analyze", "-"}
	var whole, errs strings.Builder
	if status := commands.Run(t.Context(), args, strings.NewReader(file), &whole, &errs); status != 0 {
		t.Fatalf("status %d: %s", status, &errs)
	}
	ctx, cancel := context.WithCancel(t.Context())
	first := &impatient{cancel: cancel}
	status := commands.Run(ctx, args, strings.NewReader(file), first, &errs)
	const answer, counts = "Is there a deal?", "Who accepts what"
	if got := first.String(); status == 0 || !strings.Contains(got, answer) || strings.Contains(got, counts) {
		t.Errorf("after Ctrl-C: status %d, and the output\n%s\nwant the answer alone", status, got)
	}
	if got := whole.String(); !strings.HasPrefix(got, first.String()) || strings.Count(got, answer) != 1 || !strings.Contains(got, counts) {
		t.Errorf("the whole output is\n%s\nwant the answer once, and then the counts", got)
	}
}
