package workbook

import "testing"

func TestShow(t *testing.T) {
	for _, c := range []struct {
		code string
		n    float64
		want string
	}{
		{`0.00`, 1.1, "1.10"},
		{`00`, 7, "07"},
		{`#,##0 "km";[Red]\-0`, 12, "12 km"},
		{`General" days"`, 30, "30 days"},
		{`[$€-407] #,##0`, 250000, "€ 250000"},
		{`_("$"* #,##0_);_("$"* \(#,##0\)`, -5, "$(5)"},
		{`#,##0,,"M"`, 2e6, "2M"},
		{`# ?/?`, 2.0 / 3, "2/3"},
		{`# ?/4`, 1.25, "1 1/4"},
		{`0.00E+00`, 1500, ""},
		{`[>999]0,"k";0`, 1500, ""},
		{`[h]:mm`, 1.5, "36:00"},
		{`d\ mmmm\ yyyy`, 45749, "2 April 2025"},
		{`[$-40C]d mmmm yyyy`, 45749, ""},
		{`"open`, 1, ""},
		{`[`, 1, ""},
	} {
		if got := parseFormat(c.code).show(c.n); got != c.want {
			t.Errorf("%s shows %v as %q, want %q", c.code, c.n, got, c.want)
		}
	}
}

func FuzzShow(f *testing.F) {
	f.Add(`#,##0.0,"k";[Red]\(0\);"-"`, -1500.0)
	f.Add(`[$-409]d mmm yyyy`, 45749.0)
	f.Fuzz(func(_ *testing.T, code string, n float64) { parseFormat(code).show(n) })
}
