package deals

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/chart"
)

// grid returns a scenario with the given numbers of terms, options for each term, and score sheets.
// It calls points() to get the points for each option.
func grid(terms, options, sheets int, points func() int) string {
	var b strings.Builder
	b.WriteString("scenario: grid\nterms:\n")
	var all []string
	for o := range options {
		all = append(all, fmt.Sprintf("o%d", o))
	}
	for t := range terms {
		fmt.Fprintf(&b, "  t%d: {choice: [%s]}\n", t, strings.Join(all, ", "))
	}
	b.WriteString("capitals:\n")
	for c := range sheets {
		var rows []string
		greatest := 0 // the highest score that a deal can have
		for t := range terms {
			var row []string
			best := 0
			for _, o := range all {
				p := points()
				best = max(best, p)
				row = append(row, fmt.Sprintf("%s: %d", o, p))
			}
			greatest += best
			rows = append(rows, fmt.Sprintf("t%d: {%s}", t, strings.Join(row, ", ")))
		}
		fmt.Fprintf(&b, "  c%d: {scores: {%s}, walk_away: %d}\n", c, strings.Join(rows, ", "), greatest/2)
	}
	b.WriteString("procedures: {p: {stages: [{rule: {share: 60%, of: members}}]}}\nplans: {p: {terms: {}}}\n")
	return b.String()
}

// opposed returns a scenario in which a better deal for one capital is usually worse for another:
// the points of all capitals for an option add up to a number from -noise to noise. The points of
// each capital except the last are from -size to size.
func opposed(rng *rand.Rand, terms, options, sheets, size, noise int) string {
	points := make([][][]int, sheets) // by sheet, term and option
	for c := range points {
		points[c] = make([][]int, terms)
		for t := range points[c] {
			points[c][t] = make([]int, options)
		}
	}
	for t := range terms {
		for o := range options {
			sum := 0
			for c := range sheets {
				x := rng.IntN(2*size+1) - size
				if c == sheets-1 {
					x = -sum
					if noise > 0 {
						x += rng.IntN(2*noise+1) - noise
					}
				}
				sum += x
				points[c][t][o] = x
			}
		}
	}
	var b strings.Builder
	b.WriteString("scenario: opposed\nterms:\n")
	var all []string
	for o := range options {
		all = append(all, fmt.Sprintf("o%d", o))
	}
	for t := range terms {
		fmt.Fprintf(&b, "  t%d: {choice: [%s]}\n", t, strings.Join(all, ", "))
	}
	b.WriteString("capitals:\n")
	for c := range sheets {
		var rows []string
		for t := range terms {
			var row []string
			for o := range options {
				row = append(row, fmt.Sprintf("o%d: %d", o, points[c][t][o]))
			}
			rows = append(rows, fmt.Sprintf("t%d: {%s}", t, strings.Join(row, ", ")))
		}
		fmt.Fprintf(&b, "  c%d: {scores: {%s}, walk_away: %d}\n", c, strings.Join(rows, ", "), -size)
	}
	b.WriteString("procedures: {p: {stages: [{rule: {share: 60%, of: members}}]}}\nplans: {p: {terms: {}}}\n")
	return b.String()
}

// TestFrontier checks that a frontier finds the deals that no other deal dominates. To find them in
// a simple way, the test compares each deal with all others.
func TestFrontier(t *testing.T) {
	dominated, efficient := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		sheets, n := rapid.IntRange(1, 16).Draw(t, "sheets"), rapid.SampledFrom([]int{1, 2, 30, 400, 3 * leafRows}).Draw(t, "deals")
		size := rapid.SampledFrom([]int64{1, 3, 50, 1 << 20, 1 << 45}).Draw(t, "size")
		rng := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 1))
		flat := rapid.Bool().Draw(t, "flat") // the scores of most deals have the same sum
		var f frontier
		var all [][]terms.Number
		for i := range n {
			var sum terms.Number
			scores := make([]terms.Number, sheets)
			for j := range scores {
				scores[j] = terms.Number(rng.Int64N(2*size+1) - size)
				if flat && j == sheets-1 && rng.IntN(8) > 0 {
					scores[j] = -sum
				}
				sum += scores[j]
			}
			all = append(all, scores)
			f.add(&deal{index: i, scores: scores}, sum)
		}
		var want []int
		for i, x := range all {
			if !slices.ContainsFunc(all, func(y []terms.Number) bool { return atLeast(y, x) && !slices.Equal(x, y) }) {
				want = append(want, i)
			}
		}
		if got := f.indexes(context.Background(), nil); !slices.Equal(got, want) {
			t.Fatalf("got the deals %v, want %v; the scores of all deals are %v", got, want, all)
		}
		dominated += n - len(want)
		efficient += len(want)
	})
	if !testing.Short() && (dominated < 500 || efficient < 500) { // -short makes fewer attempts
		t.Errorf("%d deals are dominated, and %d are not; want at least 500 of each", dominated, efficient)
	}
}

func atLeast(a, b []terms.Number) bool {
	for j := range a {
		if a[j] < b[j] {
			return false
		}
	}
	return true
}

// TestLongFrontier checks the list and the counts if the Pareto frontier is too long to list.
func TestLongFrontier(t *testing.T) {
	const size = 100_000
	for _, c := range []struct{ terms, options, sheets, noise int }{{5, 6, 3, 0}, {5, 6, 4, 100}, {5, 6, 6, 30_000}} {
		src := opposed(rand.New(rand.NewPCG(3, uint64(c.sheets))), c.terms, c.options, c.sheets, size, c.noise)
		space := int64(math.Pow(float64(c.options+1), float64(c.terms))) // each value costs somebody points, so a deal can leave a term out
		progress := 0.0
		r := analyze(t, src, Options{Progress: func(part float64) { progress = max(progress, part) }})
		n := r.Counts.Pareto.Deals.Int64()
		if r.Space.Int64() != space || len(r.Pareto) != maxListed || r.Counts.Pareto.Listed == nil || *r.Counts.Pareto.Listed != maxListed {
			t.Errorf("%+v: got %s deals, and %d in the list; want %d, and %d in the list and in the field Listed", c, r.Space, len(r.Pareto), space, maxListed)
		}
		if c.noise == 0 && n != space || n <= maxListed || c.noise > size/10 && n == space {
			t.Errorf("%+v: got %d of %d deals on the Pareto frontier; want more than %d, all if noise is 0, and not all if noise is above %d", c, n, space, maxListed, size/10)
		}
		if progress < 0.5 || progress > 1 {
			t.Errorf("%+v: the greatest progress was %v, want 0.5 to 1", c, progress)
		}
		// The list has only some of the deals, but those that all capitals accept have priority.
		accepted := 0
		for _, d := range r.Pareto {
			if len(d.Refused) == 0 {
				accepted++
			}
		}
		if want := min(maxListed, r.Counts.Pareto.Unanimous.Int64()); int64(accepted) != want || want == 0 {
			t.Errorf("%+v: the list has %d deals that all accept; want %d, and at least 1", c, accepted, want)
		}
	}
}

// TestManyOpenings checks that a result lists 32 of 512 openings, and always the same ones: see
// [Opening].
func TestManyOpenings(t *testing.T) {
	var ids, redLines []string
	for i := range 9 {
		ids = append(ids, fmt.Sprintf("f%d: {flag: true}", i))
		redLines = append(redLines, fmt.Sprintf("{f%d: true}, {f%d: '!= true'}", i, i))
	}
	src := fmt.Sprintf("scenario: x\nterms: {%s}\ncapitals:\n  a: {scores: {f0: {true: 1}}, walk_away: 0, policy: {red_lines: [%s], otherwise: consent}}\n", strings.Join(ids, ", "), strings.Join(redLines, ", "))
	var first []byte
	for range 3 {
		r := analyze(t, src, Options{})
		if r.Openings == nil || r.Openings.String() != "512" || !r.MoreOpenings || len(r.OpenedBy) != 32 || len(r.OpenedBy[0].Lift) != 9 || r.OpenedBy[0].Deal == nil {
			t.Fatalf("got %v openings, and %d in the list (MoreOpenings: %t); want 512, and 32 in the list (MoreOpenings: true). The first is %+v, want 9 conditions and a deal", r.Openings, len(r.OpenedBy), r.MoreOpenings, r.OpenedBy[:min(1, len(r.OpenedBy))])
		}
		b, err := json.Marshal(r.OpenedBy)
		if err != nil || first != nil && !bytes.Equal(b, first) {
			t.Fatalf("the openings differ from those of the first analysis (error: %v)", err)
		}
		first = b
		var text bytes.Buffer
		if err := chart.Text(&text, chart.Options{}, "", r.sections(true)...); err != nil || !strings.Contains(text.String(), "and 480 more") {
			t.Errorf("got the text (error: %v)\n%s\nwant \"and 480 more\" in it", err, text.String())
		}
	}
}

// BenchmarkAnalyze analyses four million deals with six score sheets. If the sheets are opposed,
// nearly all deals are on the Pareto frontier, which takes the longest time.
func BenchmarkAnalyze(b *testing.B) {
	rng := rand.New(rand.NewPCG(1, 1))
	for name, src := range map[string]string{
		"random":  grid(11, 4, 6, func() int { return rng.IntN(100) }),
		"opposed": opposed(rng, 11, 4, 6, 100_000, 100),
	} {
		b.Run(name, func(b *testing.B) {
			s := parse(b, src)
			for b.Loop() {
				r, err := Analyze(context.Background(), s, Options{})
				if err != nil {
					b.Fatal(err)
				}
				b.ReportMetric(float64(r.Counts.Pareto.Deals.Int64()), "pareto-deals")
			}
		})
	}
}
