package page

import (
	"strings"
	"testing"
)

func TestAStoredProposalIsNotMissing(t *testing.T) {
	const head = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 9d}
plans: {truce: {terms: {zone: wide}}}
script:
  - {at: day 2, propose: truce, by: north}
`
	const missing, stored = "missing this plan", "stored, not applied"
	const isolated = "  - {at: day 3, isolate: isle}\n"
	for _, c := range []struct{ steps, want, not string }{
		{isolated + "  - {at: day 4, crash: isle, for: 1d}", "v1 " + stored + " since the restart", missing},
		{isolated + "  - {at: day 4, wipe: isle}\n  - {at: day 5, restart: isle}", missing, stored},
		{"  - {at: day 1, isolate: isle}", missing, stored},
	} {
		page := string(renderPage(t, "", play(t, "copies.yaml", []byte(head+c.steps))))
		_, bands, _ := strings.Cut(page, `"bands":[{`)
		bands, _, _ = strings.Cut(bands, "}]")
		if !strings.Contains(bands, c.want) || strings.Contains(bands, c.not) {
			t.Errorf("with\n%s\nthe bands are %s, want %q and not %q", c.steps, bands, c.want, c.not)
		}
	}
}
