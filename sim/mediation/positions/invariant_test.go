package positions_test

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// These names look like what they are not, or have a word that is also a heading.
var (
	oddParties = []string{"Trade ministry", "Border guards", "Aldria", "Security forces", "South", "EU"}
	oddIssues  = []string{"Kosovo", "Economic Policy", "North", "Land question", "NATO", "Monitors", "Golan area"}
)

// view is what one party has on one issue, and what that means.
type view struct {
	party, issue                string
	position, fallback, redLine string
	takes                       func(n int) bool // nil: no number is known to be refused
	accepted                    int              // or 0
	quoted                      string           // the words that must be kept
}

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

func randomView(r *rand.Rand, unit string, withColumns bool) (v view) {
	asked := 20 + r.IntN(60)
	write := func(n int) string { return fmt.Sprint(n, unit) }
	edge, words := asked+r.IntN(15), pick(r, "at most ", "No more than ", "not above ", "max ", "≤ ")
	takes := func(n int) bool { return n <= edge }
	if r.IntN(2) == 0 {
		edge, words = asked-r.IntN(15), pick(r, "At least ", "no less than ", "never below ", "min ", "≥ ")
		takes = func(n int) bool { return n >= edge }
	}
	v.position = write(asked)
	switch n := r.IntN(6); {
	case n == 0:
	case n == 1:
		v.position += " (red line)"
		v.quoted = v.position
	case n == 2 || !withColumns:
		v.position, v.takes = words+write(edge)+" (red line)", takes
	case n == 3:
		v.redLine = pick(r, write(edge), "over "+write(edge), "Nothing that looks like defeat")
		v.quoted = v.redLine
	default:
		v.redLine, v.takes = words+write(edge), takes
		v.accepted = (asked + edge) / 2
		v.fallback = write(v.accepted)
	}
	return v
}

func tableOf(r *rand.Rand, layout string, views []view, withColumns bool) string {
	rows, rowOf := [][]string{{pick(r, "Issue", "Topic", "Key issue")}}, map[string]int{}
	if layout != "issues" {
		rows[0] = []string{pick(r, "Party", "Country")}
	}
	if layout == "long" {
		rows[0] = append(rows[0], "Issue")
	}
	for _, v := range views {
		names, owner := []string{v.party, v.issue}, ""
		if layout == "issues" {
			names, owner = []string{v.issue}, v.party
		} else if layout == "parties" {
			names, owner = []string{v.party}, v.issue
		}
		name := strings.Join(names, "\n")
		if rowOf[name] == 0 {
			rowOf[name], rows = len(rows), append(rows, append(names, make([]string, 20)...))
		}
		cells := [][2]string{{"position", v.position}, {"fallback", v.fallback}, {"red line", v.redLine}}
		if !withColumns && owner != "" {
			cells = [][2]string{{"", v.position}}
		}
		for _, c := range cells {
			heading := strings.TrimSpace(owner + " " + c[0])
			if !slices.Contains(rows[0], heading) {
				rows[0] = append(rows[0], heading)
			}
			rows[rowOf[name]][slices.Index(rows[0], heading)] = c[1]
		}
	}
	var b strings.Builder
	w := csv.NewWriter(&b)
	for _, row := range rows {
		_ = w.Write(row[:len(rows[0])]) // a strings.Builder does not fail
	}
	w.Flush()
	return b.String()
}

// TestHeadingsWinAndNoLimitIsLost writes random limits under plain headings, in each layout that has words. The
// parties must be those that the headings say, and each must refuse what she wrote and nothing else.
func TestHeadingsWinAndNoLimitIsLost(t *testing.T) {
	t.Parallel()
	seeds := depth.Cases(uint64(300))
	if testing.Short() {
		seeds = 25
	}
	for seed := range seeds {
		r := rand.New(rand.NewPCG(seed, 66))
		withColumns := r.IntN(3) > 0
		parties, issues := r.Perm(len(oddParties))[:2+r.IntN(2)], r.Perm(len(oddIssues))[:2+r.IntN(3)]
		var views []view
		for _, i := range issues {
			unit := pick(r, "%", " bcm", " km", "")
			for _, p := range parties {
				v := randomView(r, unit, withColumns)
				v.party, v.issue = oddParties[p], oddIssues[i]
				views = append(views, v)
			}
		}
		for _, layout := range []string{"issues", "parties", "long"} {
			src := tableOf(r, layout, views, withColumns)
			s := read(t, src)
			if len(s.Parties) != 1+len(parties) || len(s.Charter.Terms) != len(issues) {
				t.Fatalf("seed %d: got %+v\n%s", seed, s.Charter, src)
			}
			for _, v := range views {
				if wrong := v.check(s); wrong != "" {
					t.Fatalf("seed %d: %s on %s: %s\n%s", seed, v.party, v.issue, wrong, src)
				}
			}
		}
	}
}

func (v view) check(s *model.Scenario) string {
	p := slices.IndexFunc(s.Charter.Capitals, func(c terms.Capital) bool { return c.Name == v.party })
	i := slices.IndexFunc(s.Charter.Terms, func(x terms.Term) bool { return x.Title == v.issue })
	if p < 0 || i < 0 {
		return "the party or the issue is missing"
	}
	party, term := s.Parties[p], s.Charter.Terms[i]
	isQuoted := slices.ContainsFunc(s.Unread, func(u model.Unread) bool {
		return u.Party == party.Capital && u.Term == term.ID && (u.Words == v.quoted || v.quoted == "")
	})
	if isQuoted != (v.quoted != "") {
		return fmt.Sprintf("the unread words are %+v", s.Unread)
	}
	values := map[int]terms.Value{}
	for n := 0; n <= 100 && term.Kind == terms.KindQuantity; n++ {
		values[n] = terms.Quantity(terms.Int(int64(n)))
	}
	for k, option := range term.Options {
		var n int
		if _, err := fmt.Sscanf(term.Titles[k], "%d", &n); err == nil {
			values[n] = terms.Choice(option)
		}
	}
	for n, value := range values {
		text := []terms.Setting{{Term: term.ID, Value: value}}
		crosses := func(line []terms.Test) bool { return policy.AllHold(line, text) }
		misses := func(need []terms.Test) bool { return need[0].Term == term.ID && !crosses(need) }
		refuses := slices.ContainsFunc(party.Policy.RedLines, crosses) || slices.ContainsFunc(party.Policy.Needs, misses)
		if refuses != (v.takes != nil && !v.takes(n)) {
			return fmt.Sprintf("it refuses %d: %v", n, refuses)
		}
		if accepts := party.Policy.AcceptsValue(text[0]); accepts != (n == v.accepted && n != 0) {
			return fmt.Sprintf("it accepts %d: %v", n, accepts)
		}
	}
	if v.takes != nil && term.Kind != terms.KindQuantity {
		return "it is not a range"
	}
	return ""
}

// TestARowOfYesAndNoMeansTheSameBesideAnyRows compares a party's stance on such a row alone and among random others.
func TestARowOfYesAndNoMeansTheSameBesideAnyRows(t *testing.T) {
	t.Parallel()
	stances := func(src string) (all []policy.Stance) {
		sheet, err := sheetOf(src)
		if err != nil {
			t.Fatalf("%v\n%s", err, src)
		}
		text, _ := sheet.Scenario("positions")
		s, err := scenarios.Parse("-", []byte(text))
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		for _, p := range s.Parties {
			for _, answer := range []bool{true, false} {
				text := []terms.Setting{{Term: "elections", Value: terms.Flag(answer)}}
				all = append(all, policy.Assess(s, p.Capital, text).Stance())
			}
		}
		return all
	}
	for seed := range depth.Cases(uint64(300)) {
		r := rand.New(rand.NewPCG(seed, 67))
		answer := func() string { return pick(r, "yes", "no", "Yes (red line)", "No", "no (red line)") }
		alone := "Issue,North,South\nElections," + answer() + "," + pick(r, answer(), answer(), "abstains", "") + "\n"
		among := alone
		for i := range 1 + r.IntN(4) {
			among += fmt.Sprintf("Topic %c,%s\n", 'p'+i, pick(r, "A joint centre,The UN", "10 km,20 km", "for,against", "yes,Later", "1,2"))
		}
		if got, want := stances(among), stances(alone); !slices.Equal(got, want) {
			t.Fatalf("seed %d: the stances are %v, but %v without the other rows:\n%s", seed, got, want, among)
		}
	}
}
