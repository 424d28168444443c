package reports

import (
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands"
)

func TestEveryReportShowsTheSecondsOfAFile(t *testing.T) {
	const calm = `format: 2
capitals: [arna, belo, cusk]
procedure: {rule: unanimous, window: 30s}
plans: {truce: {terms: {line: river}}}
script:
  - {at: 5s, propose: truce, by: arna}
  - {at: 21s, consent: truce, by: [belo, cusk]}
`
	const crashed = calm + "  - {at: 20s, crash: belo, for: 27s}\n"
	withoutSeconds := regexp.MustCompile(` \d\d:\d\d[^:]`)
	for _, x := range []struct{ command, file, want string }{
		{"run -", crashed, "from day 1 00:00:21 to day 1 00:00:47"},
		{"run - --verbose", crashed, "00:00:47"},
		{"log - --when 25s", crashed, "00:00:21"},
		{"why - --verbose", crashed, "had not happened (day 1 00:00:20)"},
		{"stress -", calm, "starting on day 1, 00:00:21"},
	} {
		var out, errs strings.Builder
		commands.Run(t.Context(), strings.Fields("parley "+x.command), strings.NewReader(x.file), &out, &errs)
		got := strings.Join(strings.Fields(out.String()), " ")
		if !strings.Contains(got, x.want) || withoutSeconds.MatchString(got) {
			t.Errorf("%s: want %q, and seconds in every time, got\n%s%s", x.command, x.want, &out, &errs)
		}
	}
}
