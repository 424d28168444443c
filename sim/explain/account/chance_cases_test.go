package account_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/explain/account"
)

func TestWhoHadNoChanceToVote(t *testing.T) {
	const (
		propose = "at: 1d, propose: truce, terms: {buffer: 20 km}, by: a"
		call    = "at: 1d, call: truce, by: a"
		crash   = "at: 1d, crash: e"
	)
	for name, c := range map[string]struct {
		steps []string
		want  string
	}{
		"healthy nodes beside a crash":   {[]string{"at: 1h, crash: e", propose, call}, "e v1 down"},
		"a crash just before a call":     {[]string{propose, crash, call}, "e v1 down"},
		"a crash just after a call":      {[]string{propose, call, crash}, ""},
		"a restart before the proposal":  {[]string{"at: 1h, crash: e", "at: 1d, restart: e", propose, call}, ""},
		"a pause":                        {[]string{propose, "at: 2d, pause: e"}, "e v1 paused"},
		"isolated before the text":       {[]string{"at: 1d, isolate: e", propose, call, "at: 1d, heal: everything"}, "e v1 unheard"},
		"isolated after the text":        {[]string{propose, "at: 1d, isolate: e", call}, "e v1 no-quorum"},
		"cut off from the leader":        {[]string{"at: 1h, cut: [a, e], only: entries", propose, call}, "e v1 unheard"},
		"a cut between two followers":    {[]string{"at: 1h, cut: [d, e]", propose, call}, ""},
		"a crash at the deadline":        {[]string{propose, "at: 4d, crash: e"}, ""},
		"back only at the deadline":      {[]string{propose, crash + ", for: 3d"}, "e v1 down"},
		"back before the deadline":       {[]string{propose, crash + ", for: 2d"}, ""},
		"a vote before the crash":        {[]string{propose, "at: 1d, abstain: truce, by: e", crash}, ""},
		"a vote that passes":             {[]string{propose, crash, "at: 2d, consent: truce, by: d"}, ""},
		"an earlier proposal":            {[]string{propose, crash + ", for: 4d", "at: 8d, propose: truce, by: [a, d]"}, "e v1 down"},
		"no quorum to close the vote":    {[]string{propose, "at: 2d, crash: [b, c, d], for: 5d"}, "b v1 down, c v1 down, d v1 down, e v1 no-quorum"},
		"a quorum is lost after the end": {[]string{propose, "at: 5d, crash: [b, c, d]"}, ""},
	} {
		text := fmt.Sprintf(`format: 2
capitals: [a, b, c, d, e]
procedure: {rule: {consent_of: [a, d]}, window: 3d, decides: at-close}
script:
  - {%s}
`, strings.Join(c.steps, "}\n  - {"))
		var got []string
		for _, x := range account.Of(playText(t, text))[0].NoChance {
			got = append(got, fmt.Sprintf("%s v%d %s", x.Capital, x.Version, x.Why))
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestSilenceThatExtendsAnAgreement(t *testing.T) {
	p := account.Of(playText(t, `format: 2
capitals: [a, b, c]
horizon: 8d
procedure: {rule: unanimous, window: 1d}
plans: {truce: {lasts: 5d, extended_by: {members: everyone, silence: consent}}}
script:
  - {at: 0h, propose: truce, by: everyone}
  - {at: 2d, crash: c}
  - {at: 3d, extend: truce, for: 5d, by: a}
`))[0]
	if len(p.NoChance) != 1 || p.NoChance[0].Capital != "c" || !p.NoChance[0].IsExtension {
		t.Errorf("got %+v", p.NoChance)
	}
}

func TestAStoredRunWithoutTheNodesAnswersStillNamesWhoWasDown(t *testing.T) {
	r := playText(t, `format: 2
capitals: [a, b, c]
script: [{at: 1d, propose: truce, by: [a, b]}, {at: 2d, crash: c}]
`)
	r.Unable = nil
	if got := account.Of(r)[0].WithoutChance(); len(got) != 1 || got[0] != "c" {
		t.Errorf("%q had no chance to vote", got)
	}
}
