package positions_test

import (
	"fmt"
	"strings"
	"testing"
)

// times writes a format n times, with the numbers from 1.
func times(n int, format string) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, format, i+1)
	}
	return b.String()
}

// TestLimits reads sheets that are just within a limit, and just beyond it.
func TestLimits(t *testing.T) {
	t.Parallel()
	if testing.Short() {
		t.Skip("these sheets are large")
	}
	const values, tooMany = "Article,Value,North\n", "A sheet can have at most 1000 drafts and 999 parties. Split the sheet."
	const tooLong = "A term can have at most 5000 values, and this one exceeds the limit."
	columns := func(drafts, parties int) string {
		return "Article,Value" + times(drafts, ",Draft %d") + times(parties, ",P%d") + "\nA,yes" + strings.Repeat(",x", drafts) + "\n"
	}
	for _, c := range [][2]string{
		{values + times(2000, "A%d,yes,\n"), "<nil>"},
		{values + times(2002, "A%d,yes,\n"), "A2002: A sheet can have at most 2000 terms, and this one exceeds the limit. Split the sheet."},
		{values + times(5000, "A,v%d,\n"), "<nil>"},
		{values + times(5001, "A,v%d,\n"), "B5002: " + tooLong},
		{values + times(4999, "A,v%d,\n") + "B,yes,\nA,w,\n", "<nil>"},
		{values + times(5000, "A,v%d,\n") + "B,yes,\nA,w,\n", "B5003: " + tooLong},
		{columns(1000, 999), "<nil>"},
		{columns(1001, 1), "ALP1: " + tooMany},
		{columns(0, 1000), "ALN1: " + tooMany},
		{columns(1000, 1001), "BXZ1: " + tooMany},
		{"Party,Border,Tax\n" + times(999, "Party %d,a,b\n"), "<nil>"},
		{"Party,Issue,Position\n" + times(1000, "P%[1]d,I%[1]d,a\n"), "The sheet is too large: the limit is one million positions (parties × issues)."},
	} {
		if got := mistakesOf(c[0]); !strings.HasPrefix(got, c[1]) {
			t.Errorf("%.80s… (%d bytes)\ngot  %.200s\nwant %s", c[0], len(c[0]), got, c[1])
		}
	}
}

// TestLongTexts wants long lists and cells cut short, each at its own length.
func TestLongTexts(t *testing.T) {
	const gap = "Article,Value,Draft,North\nA,yes,x,\n"
	const stretch = "Article,Value,North\nA,0,\n,1 to %d,accepts\n,%d to 999,\n"
	unread := func(letters int) string {
		return "Issue,North,South,Red lines\nA,Wide,Narrow," + strings.Repeat("é", letters) + "\n"
	}
	for _, c := range [][2]string{
		{gap + times(40, "B%d,yes,,\n"), "“B39” and “B40”."},
		{gap + times(42, "B%d,yes,,\n"), "“B39”, “B40” and 2 more."},
		{fmt.Sprintf(stretch, 501, 502), "{a: [" + times(500, "%d, ") + "501]}"},
		{fmt.Sprintf(stretch, 502, 503), "{a: [1, 502]}"},
		{unread(2000), " " + strings.Repeat("é", 2000) + "}"},
		{unread(2001), `"` + strings.Repeat("é", 2000) + "…"},
	} {
		if got, _ := (sheetCase{sheet: c[0]}).run(t); !strings.Contains(got, c[1]) {
			t.Errorf("%.80s…\ngot  %s\nwant %s", c[0], got, c[1])
		}
	}
}
