package text_test

import (
	"encoding/json"
	"fmt"
	"math/big"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/text"
)

// Example shows a page of 40 columns.
func Example() {
	p := text.NewPage(text.Options{Width: 40})
	p.Para(text.Bold, "", "", "One-month truce")
	p.Gap()
	p.Gap()
	p.Para(text.Plain, "- ", "  ", "London proposes a truce of one month, and "+text.Unbroken("Kyiv consents")+" on the first day.")
	fmt.Print(p)
	// Output:
	// One-month truce
	//
	// - London proposes a truce of one month,
	//   and Kyiv consents on the first day.
}

func TestWords(t *testing.T) {
	number := func(s string) string {
		n, _ := new(big.Int).SetString(s, 10)
		return text.Number(n)
	}
	for _, c := range []struct{ call, got, want string }{
		{"Join with no words", text.Join(nil, "and"), ""},
		{"Join with one word", text.Join([]string{"a"}, "and"), "a"},
		{"Join with two words", text.Join([]string{"a", "b"}, "or"), "a or b"},
		{"Join with three words", text.Join([]string{"a", "b", "c"}, "and"), "a, b and c"},
		{"Count of 1", text.Count(1, "vote"), "1 vote"},
		{"Count of 0", text.Count(0, "vote"), "0 votes"},
		{"Points of 1", text.Points(json.Number("1")), "1 point"},
		{"Points of 1.5", text.Points(json.Number("1.5")), "1.5 points"},
		{"Number of two digits", number("12"), "12"},
		{"Number of seven digits", number("1234567"), "1,234,567"},
		{"Number below 0", number("-123456"), "-123,456"},
		{"Number of 20 digits", number("12345678901234567890"), "1.235·10^19"},
		{"Quoted with two lines", text.Quoted("  no\n way "), "“no way”"},
		{"OneLine with control characters", text.OneLine("a\x1b[31m\u202eb\tc\nd \xff"), "a[31mb c d �"},
		{"Pad of a long word", text.Pad("Washington", 5, false), "Wash…"},
		{"Pad on the left, and then on the right", text.Pad("Oslo", 6, true) + text.Pad("", 1, false), "  Oslo "},
	} {
		if c.got != c.want {
			t.Errorf("%s: got %q, want %q", c.call, c.got, c.want)
		}
	}
}

// TestColour checks that a page has escape codes only if Options.Colour is set.
func TestColour(t *testing.T) {
	for _, colour := range []bool{false, true} {
		p := text.NewPage(text.Options{Colour: colour})
		p.Para(text.Bad, "", "", "vetoed")
		p.Line(p.Styled(text.Plain, "plain") + p.Styled(text.Good, "held"))
		if got := strings.Count(p.String(), "\x1b[") > 0; got != colour {
			t.Errorf("Colour is %t, but the page has escape codes: %t. The page: %q", colour, got, p)
		}
	}
}

// TestNarrowPage checks that a table fits into 40 columns, and that no line ends inside a flag.
func TestNarrowPage(t *testing.T) {
	p := text.NewPage(text.Options{Width: 40})
	p.Table("    ", nil, [][]string{{"republican-weapons", "Republican parties", "22 May 2000", "done 26 September 2005"}})
	p.Para(text.Plain, "", "", "To leave out the nodes, add --no-machines.")
	for line := range strings.Lines(p.String()) {
		if text.Columns(line) > 40 || strings.HasSuffix(line, "--no-\n") {
			t.Errorf("the line %q is too wide, or ends inside a flag", line)
		}
	}
}

func TestALoneHyphenFitsTheWidth(t *testing.T) {
	for n := 35; n <= 40; n++ {
		p := text.NewPage(text.Options{Width: 40})
		p.Para(text.Plain, "", "", strings.Repeat("x", n)+" - Kyiv")
		for line := range strings.Lines(p.String()) {
			if text.Columns(line) > 40 {
				t.Errorf("the line %q is too wide", line)
			}
		}
	}
}

func TestUpperFirst(t *testing.T) {
	for in, want := range map[string]string{"": "", "its log": "Its log", "été": "Été", "київ": "Київ", "停火": "停火"} {
		if got := text.UpperFirst(in); got != want {
			t.Errorf("UpperFirst(%q) = %q, want %q", in, got, want)
		}
	}
}
