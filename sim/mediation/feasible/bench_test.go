package feasible_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// conference writes a scenario in which each party has limits on one article in ten. A fifth of the
// red lines are about two articles.
func conference(articles, parties int, rule string) string {
	r := rand.New(rand.NewPCG(1, 1))
	var b strings.Builder
	b.WriteString("scenario: conference\ncapitals:\n  chair: {role: mediator}\n")
	var members, draft []string
	for p := range parties {
		var lines, needs []string
		for _, t := range r.Perm(articles)[:articles/10] {
			switch test := fmt.Sprintf("t%d: o%d", t, r.IntN(3)); r.IntN(6) {
			case 0, 1:
				needs = append(needs, "{"+test+"}")
			case 2:
				lines = append(lines, fmt.Sprintf("{%s, t%d: o%d}", test, (t+1+r.IntN(articles-1))%articles, r.IntN(3)))
			default:
				lines = append(lines, "{"+test+"}")
			}
		}
		members = append(members, fmt.Sprint("p", p))
		fmt.Fprintf(&b, "  p%d: {policy: {red_lines: [%s], needs: [%s]}}\n", p, strings.Join(lines, ", "), strings.Join(needs, ", "))
	}
	b.WriteString("terms:\n")
	for t := range articles {
		fmt.Fprintf(&b, "  t%d: {choice: [o0, o1, o2]}\n", t)
		draft = append(draft, fmt.Sprintf("t%d: o%d", t, r.IntN(3)))
	}
	fmt.Fprintf(&b, "procedures: {vote: {stages: [{members: [%s], rule: %s, window: 5d}]}}\nplans: {draft: {terms: {%s}}}\n"+
		"script: [{at: 0h, propose: draft, by: chair}]\n", strings.Join(members, ", "), rule, strings.Join(draft, ", "))
	return b.String()
}

// sheet writes a scenario with points, in which each party walks away below some points.
func sheet(articles, parties, drafts, walkAway int) string {
	src := string(grown.Sheet{Articles: articles, Parties: parties, Drafts: drafts}.Scenario())
	return regexp.MustCompile(`walk_away: \d+`).ReplaceAllString(src, fmt.Sprint("walk_away: ", walkAway))
}

var large = []struct {
	name, src      string
	passes, proved bool
}{
	{"200x15-unanimous", conference(200, 15, "unanimous"), false, true},
	{"200x15-two-thirds", conference(200, 15, "{share: 2/3}"), false, true},
	{"200x15-majority", conference(200, 15, "{yes: 8}"), false, true},
	{"200x15-five", conference(200, 15, "{yes: 5}"), true, true},
	{"200x27-two-thirds", conference(200, 27, "{share: 2/3}"), false, false},
	{"points-28x5", sheet(28, 5, 10, 140), true, true},
	{"points-28x5-no-deal", sheet(28, 5, 10, 165), false, true},
	{"points-28x50-no-deal", sheet(28, 50, 10, 125), false, false},
	{"points-280x5", sheet(280, 5, 2, 1450), true, false},
	{"points-280x5-no-deal", sheet(280, 5, 2, 1650), false, true},
}

// BenchmarkFind finds both answers and, without a deal, what must give way.
func BenchmarkFind(b *testing.B) {
	for _, c := range large {
		b.Run(c.name, func(b *testing.B) {
			s := parse(b, c.src)
			for b.Loop() {
				feasible.Find(s, feasible.DraftsOf(s)...)
			}
		})
	}
}

// TestLargeFiles checks that the search answers large files, and which answers it proves.
func TestLargeFiles(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: large files")
	}
	for _, c := range large {
		s := parse(t, c.src)
		p := feasible.Find(s, feasible.DraftsOf(s)...)
		proved := p.Exact && p.Fewest
		if p.CanPass {
			proved = p.Nearest.Fewest
			t.Logf("%s: %d changes", c.name, len(p.Nearest.Changes))
		} else if len(p.Ways) > 0 {
			t.Logf("%s: %d ways, %d clashes, %d limits, %d changes", c.name, len(p.Ways), len(p.Clashes), len(p.Ways[0].Limits), len(p.Ways[0].Changes))
		}
		if p.CanPass != c.passes || c.proved && !proved || !p.CanPass && len(p.Ways) == 0 {
			t.Errorf("%s: can pass %t with %d ways, proved %t; want %t, proved %t", c.name, p.CanPass, len(p.Ways), proved, c.passes, c.proved)
		}
	}
}
