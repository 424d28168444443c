package briefing

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/simtest/golden"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// load reads a file of testdata or a scenario of the library, with some of its text replaced.
func load(t testing.TB, name string, oldNew ...string) *model.Scenario {
	t.Helper()
	src, err := os.ReadFile("testdata/" + name + ".yaml")
	if err != nil {
		if _, src, err = scenarios.Open(name); err != nil {
			t.Fatal(err)
		}
	}
	return parse(t, strings.NewReplacer(oldNew...).Replace(string(src)))
}

func parse(t testing.TB, src string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(src)))
	if err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	return s
}

func markdown(t testing.TB, s *model.Scenario, o Options) string {
	t.Helper()
	b, err := Write(t.Context(), s, o)
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(b.Markdown(), "\u00a0", " ")
}

// check looks for phrases in a text. One that begins with ! must not be there.
func check(t *testing.T, name, got string, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		if unwanted, not := strings.CutPrefix(phrase, "!"); strings.Contains(got, unwanted) == not {
			t.Errorf("%s: want %q, got\n%s", name, phrase, got)
		}
	}
}

func TestWholeBriefings(t *testing.T) {
	for _, c := range [][2]string{{"istanbul"}, {"drc-rwanda-2025"}, {"points-28"}, {"points-28", "kyiv"}, {"minsk-2015"}} {
		got, file := markdown(t, load(t, c[0]), Options{Reader: c[1]}), "testdata/"+strings.Join(filled(c[:]...), "-")+".md"
		golden.Check(t, file, got)
	}
}

func TestCases(t *testing.T) {
	for name, phrases := range map[string][]string{
		"accusation-as-fact":         {"“mines”", "An accusation · South denied it. Nobody verifies it.", "!confirmed violation"},
		"bargained-draft-keeps-name": {"| The island | belongs to North | A |", "B **Simulated version of “North's memorandum”** · No forecast"},
		"briefing-hides-violation":   {"# In force, with a confirmed violation.", "“offensive on the city”"},
		"condition-is-no-answer":     {"# “The truce” has lapsed.", "Isle consented on day 1, if South consents."},
		"deal-that-never-starts":     {"cannot enter into force", "!They have a deal"},
		"late-steps-not-in-head":     {"as of 31 December 2025", "“The agreement” has a late obligation."},
		"moved-by-consent-of-one":    {"first 25 September 2025, 02:00; moved by consent of North and South"},
		"not-needed-and-blamed":      {"# “The truce” has lapsed.", "No vote from Washington has been recorded.", "The vote closed with no vote recorded from"},
		"notice-is-quit":             {"South gave notice, bound until day 182.", "!no longer bound"},
		"plain-but-hopeless":         {`\[old\]`, "!line: old."},
		"silence-accepts":            {"!They have a deal", "!✓ accepts"},
		"silence-is-consent":         {"# A deal exists", "| North's paper | nothing | South |", "!They have a deal", "!would be adopted"},
		"suits-all-but-no-deal":      {"|  | Left to later talks |", "|  | Stored |", `\[A board\]`, "!margin"},
		"trade":                      {"| only with 2: yes |", "!✕ refuses | only"},
	} {
		check(t, name, markdown(t, load(t, name), Options{}), phrases...)
	}
}

func TestWhatMustGiveWay(t *testing.T) {
	const gap = `scenario: gap
capitals: {a: {policy: {red_lines: [{army: "> 600"}]}}, b: {policy: {needs: [{army: ">= 800"}]}}}
terms: {army: {title: 1. Army, quantity: 0..1000, step: 1, unit: soldiers}}
procedures: {p: {stages: [{rule: unanimous, window: 2d}]}}
plans: {x: {terms: {army: 500}}}
script: [{at: 0h, propose: x, by: a}]
`
	check(t, "a number", markdown(t, parse(t, gap), Options{}), "The gap: 600 to 800 soldiers")
	check(t, "points", markdown(t, load(t, "untabled-option-leaks", "walk_away: 2", "walk_away: 3"), Options{}),
		"North's walk-away would have to fall from 3 to 2", "South's walk-away would have to fall from 5 to 0")
	scripted := strings.NewReplacer(`b: {policy: {needs: [{army: ">= 800"}]}}`, "b: {}", "army: 500", "army: 700", "by: a}]", "by: b}, {at: 1h, object: x, by: b}]").Replace(gap)
	check(t, "a no in the script", markdown(t, parse(t, scripted), Options{}), "B objected on day 1.", "It is not known what must change.", "!No deal exists")
}

// TestNothingIsSaidTooSimply has answers that are true only with a further sentence.
func TestNothingIsSaidTooSimply(t *testing.T) {
	const file = `scenario: s
capitals: {chair: {role: mediator}, %s}
terms: {line: {title: Line, choice: [river, front, old]}, watch: {title: Watch, choice: [none, un]}, zone: {title: Zone, quantity: 0..30, step: 1}}
procedures:
  all: {stages: [{members: [north, south], rule: unanimous, window: 2d}]}
  one: {stages: [{members: [north, south], rule: {yes: 1}, window: 2d}]}
%s
`
	const draft = "plans: {x: {procedure: all, terms: {line: river, watch: un, zone: 15}}}\nscript: [{at: 0h, propose: x, by: %s}]"
	chair, opposed := fmt.Sprintf(draft, "chair"), "north: {policy: {needs: [{line: river}]}}, south: {policy: {needs: [{line: front}]}}"
	for name, c := range map[string][]string{
		"points decide": {"north: {policy: {}, scores: {line: {river: 0, front: 10}}, walk_away: 8}, south: {policy: {}, scores: {line: {river: 10}}, walk_away: 8}", chair,
			`\[river\]`, `\[front\]`, "| 10 points | 0 points |"},
		"a broken link": {"north: {policy: {}}, south: {policy: {}}", "deals: {require: [{if: {watch: un}, then: {line: old}}]}\n" + chair,
			"it breaks a constraint", "!No known limit"},
		"against its own limit": {"north: {policy: {red_lines: [{watch: un}]}}, south: {policy: {}}", fmt.Sprintf(draft, "north"),
			"North consented to x with “Watch: un”, although the assumed red line is “Watch: un”.", "!would refuse"},
		"an unsure need":        {"north: {policy: {unsure: {needs: [{line: front}]}}}, south: {policy: {}}", chair, "? may need this", "!needs this"},
		"outvoted":              {opposed, "plans: {x: {procedure: one, terms: {line: old}}}\nscript: [{at: 0h, propose: x, by: chair}]", "It is outside the limits of one party, whose consent it does not need.", "!no objection is recorded"},
		"two questions":         {opposed, "plans: {x: {title: Treaty, procedure: all, terms: {line: river}}, y: {procedure: one, terms: {watch: un}}}", "What could pass · Treaty\n\n**No deal exists", "!# No deal"},
		"the middle of a range": {`north: {policy: {red_lines: [{zone: ">= 10", term: {zone: "<= 19"}}]}}, south: {policy: {red_lines: [{zone: "< 10"}, {zone: "> 19"}]}}`, chair, "Who must concede", "!The gap"},
	} {
		check(t, name, markdown(t, parse(t, fmt.Sprintf(file, c[0], c[1])), Options{}), c[2:]...)
	}
}

func TestWorkingText(t *testing.T) {
	s := load(t, "trade", "script:", "  second: {title: Second, based_on: paper, working: true, terms: {guarantees: true}}\nscript:\n  - {at: 0h, propose: second, by: mediator}")
	check(t, "the mediator", markdown(t, s, Options{}), "# A deal is one change away.", "“Second”, a private draft, would be adopted.", "Private draft, not proposed", "| 2 Security guarantees | no | yes |")
}

func TestVersions(t *testing.T) {
	s := load(t, "fallback-leaks")
	check(t, "what was said", markdown(t, s, Options{Reader: "south"}), "| no vote recorded |", "Refuses “Never”", "!15 years", "!no known objection", "!rejected")
	check(t, "simulated", markdown(t, s, Options{Reader: "south", Simulated: true}), "| no known objection |", "would refuse", "!15 years")
	check(t, "a need of its own", markdown(t, s, Options{Reader: "north"}), "Needs “Never or Withheld value 1”", "!15 years")
	check(t, "points", fmt.Sprint(everythingFor(t, load(t, "untabled-option-leaks"), "south")), "Stays with North", "!Leased")
	check(t, "silence", markdown(t, load(t, "silence-accepts"), Options{Reader: "north"}), "No objection is recorded", "!They have a deal")
}

func TestRoleSheet(t *testing.T) {
	for _, id := range scenarios.ForClass() {
		s := load(t, id)
		got := markdown(t, s, Options{Reader: s.Parties[0].Capital, RoleSheet: true})
		check(t, id, got, "# Role sheet", "!Proposed by")
		words := func(brief string) string { return regexp.MustCompile(`[a-z][a-z ]{30,}`).FindString(brief) }
		if own, other := words(s.Parties[0].Brief), words(s.Parties[1].Brief); own != other && other != "" {
			check(t, id, got, own, "!"+other)
		}
		for _, term := range s.Charter.Terms {
			check(t, id, got, term.Titles...)
		}
	}
}

func TestSince(t *testing.T) {
	old := load(t, "trade", "{alliance: free}", "{alliance: [free, moratorium]}")
	now := load(t, "trade", "{red_lines: [{alliance: free}]}", "{unsure: {red_lines: [{alliance: free}]}}, scores: {guarantees: {true: 3}}, walk_away: 0", "Free choice", "Free, later: Later",
		"south: {policy: {", "south: {name: The coast, policy: {needs: [{guarantees: true}], ", "moratorium, guarantees: false}}", "moratorium, guarantees: true}}\n  other: {terms: {alliance: free}}")
	changes, err := Since(t.Context(), old, now)
	if err != nil {
		t.Fatal(err)
	}
	want := []string{
		"North: the red line “1. Alliances: Free” is now unsure.",
		"North: the red line “1. Alliances: Not for 15 years” is dropped.",
		"North: a walk-away of 0 is added.",
		"North: the points for “yes” in term 2 (Security guarantees) go from 0 to 3.",
		"The coast: the need “2. Security guarantees: yes” is added.",
		"“Draft” changed in term 2 (Security guarantees): from “no” to “yes”.",
		"“other” is a new plan.",
		"Term 1 (Alliances) no longer blocks.",
		"South is now called “The coast”.",
		"Term 1 (Alliances): the value “Free choice” is now called “Free”.",
		"Term 1 (Alliances) has the new value “Later”.",
		"The answer then: No deal exists within these limits. Now: A deal exists within these limits.",
	}
	if got := terse.Each(changes, func(c Change) string { return c.Text }); !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	check(t, "the briefing", markdown(t, now, Options{Since: old}), "# What moved", "The answer then: **No deal exists within these limits.**", "is dropped.")
	for _, id := range []string{"points-28", "minsk-2015", "one-month-truce"} {
		if changes, err := Since(t.Context(), load(t, id), load(t, id)); changes != nil || err != nil {
			t.Errorf("%s has moved since itself: %v, %v", id, changes, err)
		}
	}
}

// TestNextText checks that a later plan does not reopen the articles of an adopted one.
func TestNextText(t *testing.T) {
	check(t, "yemen-2022", markdown(t, load(t, "yemen-2022"), Options{}), "Hudaydah | 18 ships |", "Hudaydah | 54 ships |", "all times in UTC+03:00", "| every week |")
}

func TestPageOneOfALongText(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a long text")
	}
	b, err := Write(t.Context(), parse(t, string(grown.Sheet{Articles: 120, Parties: 9, Drafts: 30}.Scenario())), Options{})
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(b.Parts[0], func(x doc.Block) bool { _, is := x.(*doc.Table); return is })
	if rows := len(b.Parts[0][i].(*doc.Table).Groups); rows != 30 {
		t.Errorf("page 1 has the rows of %d papers, want all", rows)
	}
	check(t, "30 drafts", b.Markdown(), "!Overleaf", "!continued", "| Against it | Meets a need of |")
}

// BenchmarkExport shows how the time of a briefing grows with the drafts.
func BenchmarkExport(b *testing.B) {
	for _, drafts := range []int{10, 100} {
		src := string(grown.Sheet{Articles: 28, Parties: 5, Drafts: drafts}.Scenario())
		b.Run(fmt.Sprint(drafts, "-drafts"), func(b *testing.B) {
			for b.Loop() {
				markdown(b, parse(b, src), Options{})
			}
		})
	}
}

func TestABriefingTellsOfAReplacement(t *testing.T) {
	const proposed = `format: 2
capitals: [north, south]
procedure: {rule: unanimous}
plans:
  truce: {title: Pause, terms: {buffer: 10 km}}
  peace: {title: Treaty, terms: {buffer: 30 km}, replaces: truce}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
  - {at: day 3, propose: peace, by: north}
`
	const adopted = proposed + "  - {at: day 4, consent: peace, by: south}\n"
	for _, o := range []Options{{}, {Reader: "south"}} {
		check(t, "proposed", markdown(t, parse(t, proposed), o), "replaces “Pause”")
		check(t, "adopted", markdown(t, parse(t, adopted), o), "Replaced by “Treaty”", "!expired")
	}
}
