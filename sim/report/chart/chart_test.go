package chart_test

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"math"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// cases returns reports with all kinds of charts and a table, by the names of their golden files.
func cases() map[string][]chart.Section {
	return map[string][]chart.Section{
		"bars": {{Heading: "Power", Blocks: []chart.Block{
			chart.Para{Text: "Who could turn a lost vote into a won one, of all votes that could be cast."},
			chart.Para{Mark: "-", Text: "a long remark that is certain to need more than the one line that a terminal of eighty columns has room for"},
			chart.Bars{Title: "Banzhaf", About: "Shares of all swings.", Rows: []chart.Bar{
				{Label: "Washington", Value: 0.5, Text: "1/2", Note: "veto", Look: chart.Bad},
				{Label: "Kyiv", Value: 0.25}, {Label: "Oslo", Value: 0.0001}, {Label: "Ankara", Value: 0, Note: "dummy"}}},
		}}},
		"intervals": {{Blocks: []chart.Block{chart.Bars{Title: "Adopted", Max: 1, Interval: "95 % Wilson interval", Rows: []chart.Bar{
			{Label: "as written", Value: 0.62, Low: 0.5, High: 0.73, Text: "62.0 %"}, {Label: "without the veto", Value: 1, Low: 0.93, High: 1}}}}}},
		"scatter": {{Heading: "Deals", Blocks: []chart.Block{chart.Scatter{Title: "What the deals are worth",
			X: chart.Axis{"Kyiv's points", 40, "Kyiv's walk-away"}, Y: chart.Axis{"Moscow's points", 30, "Moscow's walk-away"},
			About: "Each mark is a deal.", Area: "acceptable to both",
			Series: []chart.Series{{"all deals", []chart.Point{{X: 10, Y: 20}, {X: 30, Y: 35}, {X: 60, Y: 60}, {X: 80, Y: 10}}},
				{"Nash point", []chart.Point{{60, 60, "force: un"}}}}}}}},
		"table": {{Blocks: []chart.Block{chart.Table{Title: "Indices", Head: []string{"capital", "swings", "share"}, Right: []bool{false, true, true},
			Rows: [][]string{{"washington", "2", "1/2"}, {"kyiv", "10", "1/4"}}}}}},
	}
}

func TestGolden(t *testing.T) {
	for name, sections := range cases() {
		var text, page bytes.Buffer
		if err := errors.Join(chart.Text(&text, chart.Options{}, "A report", sections...), chart.Page(&page, "A report", sections...)); err != nil {
			t.Fatal(err)
		}
		for ext, got := range map[string][]byte{".txt": text.Bytes(), ".html": page.Bytes()} {
			path := filepath.Join("testdata", name+ext)
			if ext == ".html" { // all pages have the same style
				got = regexp.MustCompile(`(?s)<style>.*</style>`).ReplaceAll(got, nil)
			}
			golden.Check(t, path, got)
		}
	}
}

// TestRandomReports checks reports with random numbers and texts. No line may be too wide, no text
// may become markup, and the charts must be valid.
func TestRandomReports(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		word := rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{"<script>alert(1)</script>", "\x1b[31mred", "\"onload=x", "wide 停戦 wide", "\u202eback"}))
		number := rapid.OneOf(rapid.Float64(), rapid.SampledFrom([]float64{0, 1, -1, math.NaN(), math.Inf(1), math.Inf(-1), 1e300, 1e-300}))
		numbers := rapid.SliceOfN(number, 0, 9)
		var bars []chart.Bar
		for _, v := range numbers.Draw(t, "bars") {
			bars = append(bars, chart.Bar{Label: word.Draw(t, "label"), Value: v, Low: number.Draw(t, "low"), High: number.Draw(t, "high"), Note: word.Draw(t, "note")})
		}
		var points []chart.Point
		for _, v := range numbers.Draw(t, "points") {
			points = append(points, chart.Point{X: v, Y: number.Draw(t, "y"), Label: word.Draw(t, "label")})
		}
		sections := []chart.Section{{Heading: word.Draw(t, "heading"), Blocks: []chart.Block{
			chart.Para{Text: word.Draw(t, "text"), Mark: word.Draw(t, "mark")[:0]},
			chart.Bars{Title: word.Draw(t, "title"), Rows: bars, Max: number.Draw(t, "max"), Interval: rapid.SampledFrom([]string{"", "interval"}).Draw(t, "interval")},
			chart.Scatter{X: chart.Axis{word.Draw(t, "x"), number.Draw(t, "limit x"), word.Draw(t, "name x")},
				Y:      chart.Axis{word.Draw(t, "y"), number.Draw(t, "limit y"), word.Draw(t, "name y")},
				Series: []chart.Series{{word.Draw(t, "series"), points}}, Area: word.Draw(t, "area")},
			chart.Table{Head: []string{word.Draw(t, "head"), ""}, Rows: [][]string{{word.Draw(t, "cell"), word.Draw(t, "cell"), "one more"}, {}}},
		}}}
		width := rapid.IntRange(1, 120).Draw(t, "width")
		var text, page bytes.Buffer
		if err := errors.Join(chart.Text(&text, chart.Options{Width: width}, word.Draw(t, "title"), sections...), chart.Page(&page, word.Draw(t, "title"), sections...)); err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(text.String()) {
			if n := ansi.StringWidth(line); n > max(width, 40) {
				t.Fatalf("a line has %d columns, want at most %d: %q", n, max(width, 40), line)
			}
			if strings.Contains(line, "\x1b") {
				t.Fatalf("a line has an escape code: %q", line)
			}
		}
		if strings.Contains(page.String(), "<script") || strings.Contains(page.String(), "ZgotmplZ") {
			t.Fatal("the page has a script, or an unsafe text that html/template has replaced by ZgotmplZ")
		}
		checkCharts(t, page.String())
	})
}

// checkCharts checks that the page has 2 charts of valid XML, with numbers as coordinates.
func checkCharts(t interface{ Fatalf(string, ...any) }, page string) {
	charts := regexp.MustCompile(`(?s)<figure>.*?</figure>`).FindAllString(page, -1)
	if len(charts) != 2 {
		t.Fatalf("the page has %d charts, want 2", len(charts))
	}
	number := regexp.MustCompile(`^-?[0-9.e+-]+$`)
	for _, p := range charts {
		d := xml.NewDecoder(strings.NewReader(p))
		d.Entity = xml.HTMLEntity
		for {
			tok, err := d.Token()
			if errors.Is(err, io.EOF) {
				break
			}
			if err != nil {
				t.Fatalf("got the error %v in the chart %s", err, p)
			}
			if start, ok := tok.(xml.StartElement); ok {
				for _, a := range start.Attr {
					switch a.Name.Local {
					case "x", "y", "width", "height", "x1", "x2", "y1", "y2", "cx", "cy":
						if !number.MatchString(a.Value) {
							t.Fatalf("the attribute %s is %q, want a number", a.Name.Local, a.Value)
						}
					}
				}
			}
		}
	}
}

// TestWilson compares intervals with published ones (R. G. Newcombe, "Two-sided confidence
// intervals for the single proportion", Statistics in Medicine 17, 1998, table I, method 3). The
// ends of random intervals must solve Wilson's equation: (x - k/n)^2 = z^2 x(1-x)/n. Here x is an
// end, and z is about 1.96, as for all 95 % intervals.
func TestWilson(t *testing.T) {
	for _, c := range []struct {
		k, n      int
		low, high float64
	}{{81, 263, 0.2553, 0.3662}, {15, 148, 0.0624, 0.1605}, {0, 20, 0, 0.1611}, {1, 29, 0.0061, 0.1718}} {
		if low, high := chart.Wilson(c.k, c.n); math.Abs(low-c.low) > 5e-5 || math.Abs(high-c.high) > 5e-5 {
			t.Errorf("Wilson(%d, %d) = %.4f, %.4f, want %.4f, %.4f", c.k, c.n, low, high, c.low, c.high)
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 100_000).Draw(t, "n")
		k := rapid.IntRange(0, n).Draw(t, "k")
		low, high := chart.Wilson(k, n)
		p := float64(k) / float64(n)
		if low < 0 || high > 1 || low > p || high < p {
			t.Fatalf("Wilson(%d, %d) = %g, %g, want an interval within 0 and 1 that has k/n in it", k, n, low, high)
		}
		for _, x := range []float64{low, high} {
			if got := (x - p) * (x - p) * float64(n); math.Abs(got-1.959963984540054*1.959963984540054*x*(1-x)) > 1e-6 {
				t.Fatalf("Wilson(%d, %d) returns %g, which does not solve Wilson's equation", k, n, x)
			}
		}
	})
	if low, high := chart.Wilson(0, 0); low != 0 || high != 1 {
		t.Errorf("Wilson(0, 0) = %g, %g, want 0, 1", low, high)
	}
}
