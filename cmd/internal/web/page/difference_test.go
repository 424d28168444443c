package page

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

const twoThirds = `format: 2
capitals: [athens, berlin, cairo, delhi, lima]
procedure: {rule: 2/3, window: 3d}
script:
  - {at: day 1, propose: truce, terms: {buffer: 10 km}, by: athens}
  - {at: day 2, consent: truce, by: [berlin, cairo]}
`

const corridorPackage = `format: 2
capitals: [ash, birch, cedar, dale, elm]
procedure: {rule: 2/3, veto: [ash], window: 3d}
plans: {aid: {terms: {food: wheat}}, corridor: {terms: {road: coast}}, border: {terms: {maps: old}, requires: corridor}}
script:
  - {at: day 1, propose: aid, by: ash}
  - {at: day 1 06:00, consent: aid, by: [birch, cedar, dale, elm]}
  - {at: day 2, propose: corridor, by: ash}
  - {at: day 3, consent: corridor, by: [birch, cedar]}
  - {at: day 3, object: corridor, by: [dale, elm]}
  - {at: day 8, propose: border, by: birch}
  - {at: day 9, consent: border, by: [ash, cedar, dale, elm]}
`

func TestComparisons(t *testing.T) {
	majority := strings.Replace(corridorPackage, "rule: 2/3", "rule: majority", 1)
	vetoed := majority + "  - {at: day 8 12:00, veto: border, by: ash}\n"
	vetoed = strings.Replace(vetoed, "by: [ash, cedar, dale, elm]", "by: [cedar, dale, elm]", 1)
	for name, c := range map[string]struct {
		a, b string
		want []string
	}{
		"another rule": {twoThirds, strings.Replace(twoThirds, "2/3", "majority", 1), []string{
			"truce lapses on day 4 in a, but is adopted on day 2 in b.",
			"The capitals make the same moves. The runs part on day 2, when truce is adopted in b, after Cairo's consent."}},
		"a plan that requires another": {corridorPackage, majority, []string{
			"2 of 3 plans end differently.", "Plan | a | b",
			"corridor | rejected on day 5 | adopted on day 3", "border | adopted, but cannot start | in force from day 9",
			"The capitals make the same moves. The runs part on day 3, when corridor is adopted in b, after Elm's objection."}},
		"a fault, and a difference that does not matter": {vetoed,
			strings.Replace(vetoed, "day 1 06:00", "day 1 07:00", 1) + "  - {at: day 8 10:00, isolate: ash}\n", []string{
				"1 of 3 plans ends differently: border is vetoed on day 11 in a, but is adopted on day 11 in b.",
				"The runs part on day 8, 10:00, with a fault that happens then only in b. Fault: Ash's node is isolated."}},
		"a later deadline": {twoThirds + "  - {at: day 5, consent: truce, by: delhi}\n",
			strings.Replace(twoThirds, "3d", "5d", 1) + "  - {at: day 5, consent: truce, by: delhi}\n", []string{
				"truce lapses on day 4 in a, but is adopted on day 5 in b.",
				"The capitals make the same moves. The runs part on day 1, when the vote on truce opens with the deadline day 4 in a, and the deadline day 6 in b."}},
		"other terms": {majority, strings.Replace(majority, "road: coast", "road: hills", 1), []string{
			"1 of 3 plans ends differently: corridor is in force from day 3 (road: coast) in a, but is in force from day 3 (road: hills) in b.",
			"The runs part on day 2, with Ash's proposal of corridor, which has other content in b."}},
		"a longer agreement": {strings.Replace(majority, "wheat}", "wheat}, lasts: 40d", 1), strings.Replace(majority, "wheat}", "wheat}, lasts: 400d", 1), []string{
			"1 of 3 plans ends differently: aid is in force from day 1, 06:00 until day 41, 06:00 in a, but is in force from day 1, 06:00 until day 401, 06:00 in b.",
			"The runs part on day 1, with Ash's proposal of aid, which has other content in b."}},
		"a later move": {corridorPackage, strings.Replace(corridorPackage, "day 1 06:00", "day 1 07:00", 1), []string{
			"All 3 plans end the same way in both runs.",
			"The runs part on day 1, 06:00, when Birch's consent to aid is recorded in a. In b, that happens on day 1, 07:00."}},
		"another order": {corridorPackage, strings.Replace(corridorPackage, "object: corridor, by: [dale, elm]", "object: corridor, by: [elm, dale]", 1), []string{
			"All 3 plans end the same way in both runs.", "The order of the moves on corridor on day 3 differs."}},
		"no change": {twoThirds, twoThirds, []string{
			"The plan ends the same way in both runs.", "Both runs record the same moves, at the same times, with the same results."}},
	} {
		d := compared(play(t, "a.yaml", []byte(c.a)), play(t, "b.yaml", []byte(c.b)))
		got := []string{d.Text}
		for _, row := range d.Table {
			got = append(got, strings.Join(row, " | "))
		}
		got = append(got, d.Parting)
		for i := range got {
			got[i] = strings.ReplaceAll(got[i], "\u00a0", " ")
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got\n%s\nwant\n%s", name, strings.Join(got, "\n"), strings.Join(c.want, "\n"))
		}
		if namesFault := d.Steps != [2]int{}; namesFault != (d.Political != nil) {
			t.Errorf("%s: a page without machines needs a parting without faults: %+v", name, d)
		}
	}
}

func TestALongerRunIsNoOtherEnding(t *testing.T) {
	const truce = "format: 2\ncapitals: [a, b, c]\nscript:\n  - {at: day 1, propose: truce, lasts: 40d, by: everyone}\n"
	const later = "  - {at: day 50, say: hello, by: a}\n"
	for name, c := range map[string]struct {
		other   string
		differs bool
	}{
		"the same truce":  {truce, false},
		"a delayed truce": {strings.Replace(truce, "day 1", "day 3", 1), false},
		"a shorter truce": {strings.Replace(truce, "40d", "30d", 1), true},
		"a longer truce":  {strings.Replace(truce, "40d", "45d", 1), true},
		"a denunciation":  {truce + "  - {at: day 9, denounce: truce, by: [a, b]}\n", true},
	} {
		short, long := play(t, "a.yaml", []byte(truce)), play(t, "b.yaml", []byte(c.other+later))
		for _, d := range []*difference{compared(short, long), compared(long, short)} {
			if (d.Plan != "") != c.differs || strings.Contains(d.Text, "One run stops") == c.differs {
				t.Errorf("%s: %s", name, d.Text)
			}
		}
	}
}

// variantOf returns a story without its faults, under another rule, or without one of its votes.
func variantOf(seed uint64) string {
	story, random := grown.Several(seed), rand.New(rand.NewPCG(seed, 1))
	switch random.IntN(3) {
	case 0:
		return grown.SeveralWithoutFaults(seed)
	case 1:
		rule := []string{"{rule: majority, window: 4d}", "{rule: unanimous, window: 1d}"}[random.IntN(2)]
		return regexp.MustCompile(`(?m)^procedure: .*`).ReplaceAllString(story, "procedure: "+rule)
	}
	votes := regexp.MustCompile(`(?m)^.* (consent|veto): p\d.*\n`).FindAllString(story, -1)
	return strings.Replace(story, votes[random.IntN(len(votes))], "", 1)
}

func TestAComparisonNamesThePlansThatEndDifferently(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it plays many runs")
	}
	for _, seed := range depth.Seeds[uint64](80, 15) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			a, b := play(t, "a.yaml", []byte(grown.Several(seed))), play(t, "b.yaml", []byte(variantOf(seed)))
			first, second := jsonPlans(t, a), jsonPlans(t, b)
			var differ, same []string // a plan is in neither list if only its dates or its parties differ
			for _, x := range first {
				y := second[slices.IndexFunc(second, func(y jsonPlan) bool { return y.ID == x.ID })]
				switch isAdopted := x.Agreement != nil && y.Agreement != nil; {
				case x.label() != y.label(), isAdopted && fmt.Sprint(x.Terms) != fmt.Sprint(y.Terms):
					differ = append(differ, x.ID)
				case !isAdopted, x.Agreement.Status != "awaiting" && fmt.Sprint(x.Agreement) == fmt.Sprint(y.Agreement):
					same = append(same, x.ID)
				}
			}
			d := compared(a, b)
			named := planID.FindAllString(d.Text, 1)
			for i, row := range d.Table {
				if i > 0 {
					named = append(named, row[0])
				}
				if row[1] == row[2] {
					t.Errorf("the row %q shows no difference", row)
				}
			}
			var more int
			fmt.Sscan(d.More, &more)
			isNamed := func(id string) bool { return slices.Contains(named, id) }
			missing := slices.DeleteFunc(slices.Clone(differ), isNamed)
			if slices.ContainsFunc(same, isNamed) || len(missing) > more || more > 0 && len(named) != 6 {
				t.Errorf("%v differ, and %v do not: %+v", differ, same, d)
			}
			if len(named)+more > len(first)-len(same) || named != nil && d.Same {
				t.Errorf("%v end the same way: %+v", same, d)
			}
		})
	}
}

func compared(a, b *Run) *difference {
	runs := []*Run{a, b}
	return differenceOf(runs, []filmRun{filmOf(a), filmOf(b)})
}
