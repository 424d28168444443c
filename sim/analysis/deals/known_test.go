package deals

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

func analyze(t *testing.T, src string, o Options) *Result {
	t.Helper()
	r, err := Analyze(context.Background(), parse(t, src), o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// dealTexts returns the terms of all deals, with one deal in each line.
func dealTexts(list []Deal) string {
	var all []string
	for _, d := range list {
		all = append(all, dealText(d.Terms))
	}
	return strings.Join(all, "\n")
}

// TestNashsExample checks the Nash point of the barter in "The Bargaining Problem" (Econometrica
// 18, 1950, p. 161): Bill gives book, whip, ball and bat, and Jack gives pen, toy and knife.
func TestNashsExample(t *testing.T) {
	goods := []struct {
		name        string
		bill, jack  int  // what the thing is worth to them
		ownedByBill bool // before the barter
	}{{"book", 2, 4, true}, {"whip", 2, 2, true}, {"ball", 2, 1, true}, {"bat", 2, 2, true}, {"box", 4, 1, true},
		{"pen", 10, 1, false}, {"toy", 4, 1, false}, {"knife", 6, 2, false}, {"hat", 2, 2, false}}
	var term, bill, jack []string
	walkBill, walkJack := 0, 0
	for _, g := range goods {
		term = append(term, g.name+": {choice: [bill, jack]}")
		bill = append(bill, fmt.Sprintf("%s: {bill: %d}", g.name, g.bill))
		jack = append(jack, fmt.Sprintf("%s: {jack: %d}", g.name, g.jack))
		if g.ownedByBill {
			walkBill += g.bill
		} else {
			walkJack += g.jack
		}
	}
	r := analyze(t, fmt.Sprintf("scenario: barter\nterms: {%s}\ncapitals:\n  bill: {scores: {%s}, walk_away: %d}\n  jack: {scores: {%s}, walk_away: %d}\n",
		strings.Join(term, ", "), strings.Join(bill, ", "), walkBill, strings.Join(jack, ", "), walkJack), Options{})
	if got, want := dealTexts(r.Nash), "book=jack whip=jack ball=jack bat=jack box=bill pen=bill toy=bill knife=bill hat=jack"; got != want {
		t.Errorf("the Nash point is %s, want %s", got, want)
	}
	if len(r.Nash) != 1 || r.Nash[0].Product.String() != "60" || r.Nash[0].Scores["bill"] != "24" || r.Nash[0].Scores["jack"] != "11" {
		t.Errorf("got the Nash points %+v, want one with the scores 24 and 11 and the product 60", r.Nash)
	}
	if r.Space.String() != "512" || r.Passing != nil {
		t.Errorf("got %s deals, and %v of them pass; want 512, and nil, since there is no rule", r.Space, r.Passing)
	}
}

// dollar returns a scenario in which two capitals with these walk-aways divide a hundred cents.
func dollar(walkA, walkB int) string {
	var a, b []string
	for cents := range 101 {
		a = append(a, fmt.Sprintf(`"%d": %d`, cents, cents))
		b = append(b, fmt.Sprintf(`"%d": %d`, cents, 100-cents))
	}
	return fmt.Sprintf("scenario: dollar\nterms: {a-gets: {quantity: 0..100, step: 1}}\ncapitals:\n  a: {scores: {a-gets: {%s}}, walk_away: %d}\n  b: {scores: {a-gets: {%s}}, walk_away: %d}\n"+
		"procedures: {p: {stages: [{rule: {unanimous: true}}]}}\nplans: {p: {terms: {a-gets: 80}}}\n", strings.Join(a, ", "), walkA, strings.Join(b, ", "), walkB)
}

func TestDividingADollar(t *testing.T) {
	for _, c := range []struct {
		a, b      int
		nash      string
		unanimous string
		product   string
	}{
		{0, 0, "a-gets=50", "101", "2500"},
		{30, 10, "a-gets=60", "61", "900"},
		{31, 10, "a-gets=60\na-gets=61", "60", "870"}, // 59 cents are left above the walk-aways: 29 for one, and 30 for the other
		{60, 40, "a-gets=60", "1", "0"},
		{60, 41, "", "0", ""},
	} {
		r := analyze(t, dollar(c.a, c.b), Options{})
		if got := dealTexts(r.Nash); got != c.nash || r.Unanimous.String() != c.unanimous || r.Passing.String() != c.unanimous {
			t.Errorf("walk-aways %d and %d: Nash points %q, both accept %s deals, %s deals pass; want %q, %s and %s", c.a, c.b, got, r.Unanimous, r.Passing, c.nash, c.unanimous, c.unanimous)
		}
		if len(r.Nash) > 0 && r.Nash[0].Product.String() != c.product {
			t.Errorf("walk-aways %d and %d: the product of surpluses is %s, want %s", c.a, c.b, r.Nash[0].Product, c.product)
		}
		if len(r.Pareto) != 101 || len(r.GreatestSum) != 101 || r.GreatestSum[0].Sum.String() != "100" {
			t.Errorf("walk-aways %d and %d: %d deals are on the Pareto frontier, and %d have the greatest sum of scores; want 101 and 101, with the sum 100. The first with the greatest sum is %+v", c.a, c.b, len(r.Pareto), len(r.GreatestSum), r.GreatestSum[:min(1, len(r.GreatestSum))])
		}
		if c.unanimous == "0" {
			// The walk-aways add up to 101 cents, so one of them must fall by a cent.
			if len(r.OpenedBy) != 2 || r.OpenedBy[0].Lift[0].To.String() != "59" || r.OpenedBy[1].Lift[0].To.String() != "40" {
				t.Errorf("got the openings %+v; want two: in the first, capital a lowers its walk-away to 59; in the second, capital b lowers its walk-away to 40", r.OpenedBy)
			}
		}
	}
}

func TestOpenings(t *testing.T) {
	const base = `scenario: x
terms: {force: {choice: [none, un, nato]}, troops: {quantity: 0..4, step: 1}}
capitals:
  kyiv: {scores: {force: {un: 5, nato: 10}, troops: {">= 2": 3}}, walk_away: 8, policy: {needs: [{force: nato}]}}
  moscow: {scores: {force: {none: 10, un: 6}, troops: {"0": 4}}, walk_away: 2, policy: {red_lines: [{force: nato}]}}
`
	r := analyze(t, base, Options{})
	var got []string
	for _, o := range r.OpenedBy {
		var parts []string
		for _, c := range o.Lift {
			s := strings.Join(c.Capitals, "+") + " " + c.Kind + " " + c.Text
			if c.To != nil {
				s += " to " + c.To.String()
			}
			parts = append(parts, s)
		}
		got = append(got, strings.Join(parts, " & ")+" for "+dealText(o.Deal.Terms))
	}
	// If Kyiv gives up its need, both accept un with 2 troops, for 8 and 6 points. If Moscow gives
	// up its red line, both accept nato without troops, for 10 and 4 points.
	want := "kyiv need force is nato for force=un troops=2\nmoscow red_line force is nato for force=nato troops=0"
	if strings.Join(got, "\n") != want {
		t.Errorf("openings: got\n%s\nwant\n%s", strings.Join(got, "\n"), want)
	}
	if len(r.Pareto) != 0 || r.Admissible.Sign() != 0 || len(r.Egalitarian) != 0 {
		t.Errorf("got %s admissible deals, the Pareto frontier %+v and the egalitarian deals %+v; want none, since no deal respects both the red line and the need", r.Admissible, r.Pareto, r.Egalitarian)
	}
}

// TestManyValuesFewClasses checks that Analyze can count the deals even if a quantity has a million
// million steps. This is possible because most of these values give the same points.
func TestManyValuesFewClasses(t *testing.T) {
	r := analyze(t, `scenario: x
terms: {money: {quantity: 0..1000000000000, step: 1}, men: {quantity: 0..10}, long: {duration: any}, who: {set: any}}
capitals:
  a: {scores: {money: {">= 250000000000": 4, "< 10": -1}, men: {">= 2.5": 1}, long: {">= 30d": 1}, who: {"a, b": 2}}, walk_away: 4}
  b: {}
  c: {}
`, Options{})
	// Analyze compares 5 values of the term men (0, 1.25, 2.5, 6.25 and 10), 5 values of the term
	// long (0, 15d, 30d, 30.5d and 31d), and all 8 sets of capitals for the term who.
	if r.Space.String() != "200000000000200" { // (10^12 + 1) * 5 * 5 * 8
		t.Errorf("got %s deals, want 200000000000200", r.Space)
	}
	if len(r.Notes) != 2 || !r.Exact {
		t.Errorf("got the notes %q (exact: %t), want one about the term men, and one about the term long (exact: true)", r.Notes, r.Exact)
	}
	if r.Counts.Nash.Deals.String() != "13500000000018" { // 750000000001 values of money, 3 of men, 3 of long, 2 of who
		t.Errorf("got %s Nash points, want 13500000000018", r.Counts.Nash.Deals)
	}
}

// TestManyLimits checks that no number of walk-aways, red lines or links is too large.
func TestManyLimits(t *testing.T) {
	src, links := "scenario: x\nterms: {n: {quantity: 0..99, step: 1}, f: {flag: true}}\ncapitals:\n", "deals:\n  require:\n"
	for i := range 70 {
		src += fmt.Sprintf("  c%d: {scores: {f: {true: 1}}, walk_away: 1, policy: {red_lines: [{n: %[1]d}]}}\n", i)
		links += fmt.Sprintf("    - {if: {n: %d}, then: {f: false}}\n", i+1)
	}
	// All accept f with n from 71 to 99. The links forbid 70 of 200 deals.
	if r := analyze(t, src+links, Options{}); r.Unanimous.String() != "29" || r.Space.String() != "130" {
		t.Errorf("all accept %s of %s deals, want 29 of 130", r.Unanimous, r.Space)
	}
}

// TestWithoutVote checks that capitals without a vote are not among those who accept or refuse.
func TestWithoutVote(t *testing.T) {
	r := analyze(t, `scenario: x
capitals: {a: {scores: {f: {true: 1}}, walk_away: 1, policy: consent}, chair: {policy: {red_lines: [{f: true}]}}, guest: {scores: {f: {false: 1}}, walk_away: 1}}
terms: {f: {flag: true}}
procedures: {p: {stages: [{members: a, rule: unanimous}]}}
`, Options{})
	if r.Unanimous.String() != "1" || len(r.AcceptedBy) != 1 {
		t.Errorf("all accept %s deals, by capital %v; want 1, and only the capital a", r.Unanimous, r.AcceptedBy)
	}
}

func TestAnalyzeErrors(t *testing.T) {
	const base = "scenario: x\nterms: {f: {flag: true}}\n"
	for src, want := range map[string]string{
		base + "capitals: {a: {}}\n":                                                                                           "no capital has a score sheet",
		base + "capitals: {a: {scores: {}, walk_away: 1}}\n":                                                                   "no score sheet lists a term",
		base + "capitals: {a: {role: observer, scores: {f: {true: 1}}}, b: {}}\n":                                              "no capital has a score sheet",
		base + "capitals: {a: {scores: {f: {true: 3000000000000.000001, false: 3000000000000}}, walk_away: 1}}\n":              "too large to add up exactly",
		"scenario: x\nterms: {f: {set: any}}\ncapitals:\n" + capitals17() + "  a: {scores: {f: {\"" + names17() + "\": 1}}}\n": "17 capitals are named for this term in score sheets",
	} {
		_, err := Analyze(context.Background(), parse(t, src), Options{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.120s…\ngot the error %v, want %q in it", src, err, want)
		}
	}
	s := parse(t, base+"capitals: {a: {scores: {f: {true: 1}}}}\n")
	if _, err := Analyze(context.Background(), s, Options{Plan: "peace"}); err == nil || !strings.Contains(err.Error(), `unknown plan "peace"`) {
		t.Errorf("an unknown plan: got the error %v, want %q in it", err, `unknown plan "peace"`)
	}
	if _, err := Analyze(context.Background(), parse(t, base+"capitals: {a: {}}\n"), Options{}); !errors.Is(err, ErrNoSheets) {
		t.Errorf("no score sheets: got the error %v, want ErrNoSheets", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	rng := rand.New(rand.NewPCG(1, 1))
	if _, err := Analyze(ctx, parse(t, grid(8, 6, 3, func() int { return rng.IntN(9) })), Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("a cancelled context: got the error %v, want context.Canceled", err)
	}
}

// TestTooManyDeals checks that the error says which terms to leave out.
func TestTooManyDeals(t *testing.T) {
	_, err := Analyze(context.Background(), parse(t, grid(9, 9, 3, func() int { return 1 })), Options{})
	if err != nil {
		t.Errorf("all options have the same points, so only one deal must be compared; got the error %v, want none", err)
	}
	points := 0
	src := strings.Replace(grid(8, 9, 3, func() int { points++; return points }), "t7: {choice: [o0,", "t7: {choice: [more, o0,", 1)
	_, err = Analyze(context.Background(), parse(t, src), Options{})
	want := `there are 47,829,690, and at most 5,000,000 are allowed. Remove t7 (10 values) from "scores:", "red_lines:" and "needs:" of all capitals, and from "deals: require:". That leaves 4,782,969.`
	if !errors.Is(err, ErrTooMany) || !strings.Contains(err.Error(), want) {
		t.Errorf("got  %v\nwant %s", err, want)
	}
}

func capitals17() string {
	s := ""
	for i := range 17 {
		s += fmt.Sprintf("  m%d:\n", i)
	}
	return s
}

func names17() string {
	var all []string
	for i := range 17 {
		all = append(all, fmt.Sprintf("m%d", i))
	}
	return strings.Join(all, ", ")
}

func TestLinksForbidAllDeals(t *testing.T) {
	r := analyze(t, "scenario: x\nterms: {f: {flag: true}}\ncapitals: {a: {scores: {f: {true: 1}}}}\n"+
		"deals: {require: [{if: {f: true}, then: {f: false}}, {if: {f: \"!= true\"}, then: {f: true}}]}\n", Options{})
	if r.Space.Sign() != 0 || !r.Exact {
		t.Errorf("got %s deals (exact: %t), want 0 (exact: true)", r.Space, r.Exact)
	}
	var text bytes.Buffer
	if err := chart.Text(&text, chart.Options{}, "", r.sections(true)...); err != nil || !strings.Contains(text.String(), "forbid every deal") {
		t.Errorf("got the text (error: %v)\n%s\nwant \"forbid every deal\" in it", err, text.String())
	}
}

// TestGolden compares the text and the JSON of some analyses with golden files.
func TestGolden(t *testing.T) {
	files, err := filepath.Glob("testdata/*.yaml")
	if err != nil || len(files) < 2 {
		t.Fatalf("found %d scenarios in testdata, want at least 2 (error: %v)", len(files), err)
	}
	for _, file := range append(files, "the-strait-exercise") {
		name, src, err := scenarios.Open(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse(name, src)
		if err != nil {
			t.Fatal(err)
		}
		r, err := Analyze(context.Background(), s, Options{})
		if err != nil {
			t.Fatal(err)
		}
		var text bytes.Buffer
		if err := chart.Text(&text, chart.Options{}, "", r.sections(true)...); err != nil {
			t.Fatal(err)
		}
		j, err := json.MarshalIndent(r, "", "  ")
		if err != nil {
			t.Fatal(err)
		}
		for ext, got := range map[string][]byte{".txt": text.Bytes(), ".json": append(j, '\n')} {
			path := filepath.Join("testdata", s.ID+ext)
			golden.Check(t, path, got)
		}
	}
}
