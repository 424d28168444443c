//go:build !short

package account_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/explain/account"
)

func TestWhichAnswersSayWhatACapitalWithoutAChanceWouldDo(t *testing.T) {
	const (
		veto     = "at: 1h, veto: truce, citing: buffer, by: south"
		crash    = "at: 1d, crash: south"
		amend    = "at: 1d, amend: truce, set: {buffer: 19 km}, by: north"
		consent  = "at: 1d, consent: truce, by: isle"
		call     = "at: 1d, call: truce, by: north"
		isolate  = "at: 1d, isolate: south"
		lateVote = "at: 9d, consent: truce, by: south"
	)
	for name, c := range map[string]struct {
		steps []string
		want  account.Cause
	}{
		"a cleared veto":             {[]string{veto, crash, amend, consent}, account.MaybeFault},
		"a veto that stands":         {[]string{"at: 1h, veto: truce, citing: guards, by: south", crash, amend, consent}, account.Parties},
		"a lost vote on version 1":   {[]string{"at: 30min, crash: south", veto, amend, consent}, account.MaybeFault},
		"a late vote on version 2":   {[]string{veto, crash + ", for: 5d", amend, consent, lateVote}, account.Parties},
		"a crash just before a call": {[]string{veto, crash, amend, consent, call}, account.MaybeFault},
		"a crash just after a call":  {[]string{veto, amend, consent, call, crash}, account.Parties},
		"isolated before version 2":  {[]string{veto, isolate, amend, consent, call}, account.MaybeFault},
		"isolated after version 2":   {[]string{veto, amend, isolate, consent, call}, account.Parties},
	} {
		text := fmt.Sprintf(`format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [south], window: 2d, callers: [north]}
script:
  - {at: 0h, propose: truce, terms: {buffer: 20 km, guards: 5}, by: north}
  - {%s}
`, strings.Join(c.steps, "}\n  - {"))
		if got := account.Of(playText(t, text))[0].Cause; got != c.want {
			t.Errorf("%s: decided by %s, want %s", name, got, c.want)
		}
	}
}
