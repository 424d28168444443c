//go:build !short

package partycopies_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

// stagedStory returns a random story with stages, weights and policies. North proposes three plans at the start.
func stagedStory(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 3))
	one := func(of ...string) string { return of[r.IntN(len(of))] }
	some := func(n int) string {
		ids := []string{"north", "south", "isle", "hill", "lake"}
		r.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
		return strings.Join(ids[:n], ", ")
	}
	src := "format: 2\nterms: {scope: {choice: [narrow, wide]}}\ncapitals:\n  north: {weights: {pop: 30}}\n"
	for _, id := range []string{"south", "isle", "hill", "lake"} {
		policy := one("", "", "", ", policy: consent", ", policy: {red_lines: [{scope: wide}]}")
		src += fmt.Sprintf("  %s: {weights: {pop: %s}%s}\n", id, one("5", "20", "60"), policy)
	}
	src += "procedure:\n  stages:\n"
	for stage := range 1 + r.IntN(3) {
		rule := one("unanimous", "majority", "{share: 65%, of: pop}")
		src += fmt.Sprintf("    - {name: s%d, members: [%s], rule: %s, window: 3d}\n", stage, some(2+r.IntN(4)), rule)
	}
	src += "plans:\n  p1: {terms: {scope: wide}}\n  p2: {terms: {scope: narrow}}\n  p3: {terms: {scope: narrow}}\nscript:\n"
	for plan := 1; plan <= 3; plan++ {
		src += fmt.Sprintf("  - {at: %dh, propose: p%d, by: north}\n", plan, plan)
	}
	for hour := 4; hour < 8; hour++ {
		src += fmt.Sprintf("  - {at: %dh, consent: p%d, by: [%s]}\n", hour, 1+r.IntN(3), some(1+r.IntN(3)))
	}
	return src
}

// withConditions returns a staged story in which the conditions of a row are met, one after the other.
func withConditions(src, plan, remedy string) string {
	for i, condition := range strings.Split(remedy, "; and ") {
		if strings.Contains(condition, "changed to scope: narrow") {
			src = strings.Replace(src, plan+": {terms: {scope: wide}}", plan+": {terms: {scope: narrow}}", 1)
		}
		if parties := capitalName.FindAllString(condition, -1); parties != nil {
			src += fmt.Sprintf("  - {at: %dh, consent: %s, by: [%s]}\n", 10+i, plan, strings.ToLower(strings.Join(parties, ", ")))
		}
	}
	return src
}

func TestAPlanPassesAllStagesIfItsRowIsFollowed(t *testing.T) {
	t.Parallel()
	tried := 0
	for _, seed := range depth.Seeds(uint64(200), 60) {
		src := stagedStory(seed)
		_, rows := analysisOf(t, story(t, src))
		for _, row := range rows {
			plan, remedy := row[0], row[1]
			tried++
			changed := withConditions(src, plan, remedy)
			for _, v := range runWithoutFaults(t, story(t, changed)).Plans {
				if v.ID == plan && v.Agreement == nil {
					t.Fatalf("seed %d: %s is %s although %s\n%s", seed, plan, v.Outcome, remedy, changed)
				}
			}
		}
	}
	if tried < max(depth.Floor(100), 1) {
		t.Errorf("only %d rows were tried", tried)
	}
}

func TestARowNamesTheConsentsThatAreMissing(t *testing.T) {
	t.Parallel()
	const (
		plain  = "capitals: [a, b, c]\n"
		limits = "capitals: {a: {}, b: {policy: {red_lines: [{z: wide}]}}, c: {policy: consent}}\n"
		single = "procedure: {rule: unanimous, window: 3d}\n"
		staged = `procedure:
  stages:
    - {name: draft, members: [a, b], rule: unanimous, window: 3d}
    - {name: ratify, members: [a, c], rule: unanimous, window: 3d}
`
		script = `script:
  - {at: day 1, propose: one, terms: {z: wide}, by: a}
  - {at: day 9, propose: two, terms: {z: narrow}, by: a}
  - {at: day 9, consent: two, by: b}
`
	)
	for _, c := range []struct{ head, plan, want string }{
		{plain + staged, "one", "B consented in the stage “draft”; and A and C consented in the stage “ratify”"},
		{plain + staged, "two", "A and C consented in the stage “ratify”"},
		{limits + single, "one", "it were changed to z: narrow"},
		{limits + staged, "one", "it were changed to z: narrow; and A consented in the stage “ratify”"},
	} {
		_, rows := analysisOf(t, story(t, "format: 2\n"+c.head+script))
		if !slices.ContainsFunc(rows, func(row []string) bool { return row[0] == c.plan && row[1] == c.want }) {
			t.Errorf("the rows are %q, want for %s: %s\n%s", rows, c.plan, c.want, c.head)
		}
	}
}
