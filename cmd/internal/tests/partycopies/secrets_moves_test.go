package partycopies_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// remarkedFile has a variable in each place that can hold a remark. North is the reader.
const remarkedFile = `format: 2
title: Lake talks$title
capitals: {north: {}, south: {}, chair: {}, isle: {policy: {red_lines: [{zone: a}]}}}
terms:
  zone:
    title: Zone$term
    choice: {a: 1 km$proposal, b: 2 km$amendment, c: 3 km$condition, d: 4 km$requirement, e: 5 km$unused}
  aid: {title: Aid, choice: {f: Food$pledge, g: Fuel}}
  force: {title: Force, quantity: 0..900, unit: troops$unit}
procedure: {rule: unanimous, members: [north, south, isle], window: 9d}
plans: {truce: {title: Truce$plan, terms: {zone: a}, requires: [{term: {zone: [a, b, d]}}]}}
script:
  - {at: day 1, propose: truce, by: chair}
  - {at: day 4, amend: truce, set: {zone: b}, by: $party}
  - {at: day 5, consent: truce, if: {zone: [b, c]}, by: $party}
  - {at: day 6, pledge: {aid: f}, by: $party}
  - {at: day 7, pledge: {force: 50}, by: $party}
`

func TestEveryRemarkIsWithheldOrListed(t *testing.T) {
	t.Parallel()
	for seed := range max(6, depth.Cases(uint64(40))) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 3))
			isPrivate := map[string]bool{}
			s := scenarioOf(t, os.Expand(remarkedFile, func(place string) string {
				if place == "party" {
					return oneOf(r, "north", "south")
				}
				remark := oneOf(r, "fallback", "bottom line", "perhaps", "perhaps")
				if place == "term" { // a limit in its title would withhold all its values, and leave nothing to test
					remark = "perhaps"
				}
				isPrivate["zzq"+place] = remark != "perhaps" && place != "title"
				return " (" + remark + " zzq" + place + ")"
			}))
			outputs, _ := everyOutput(t, s, "north")
			note := noteOfRun(t, s)
			for remark, private := range isPrivate {
				for way, output := range outputs {
					if private && strings.Contains(output, remark) {
						t.Errorf("%s discloses %s", way, remark)
					}
				}
				if remark != "zzqunused" && !strings.Contains(note, remark) {
					t.Errorf("the sender is not told of %s", remark)
				}
			}
			wantAll(t, fmt.Sprint(outputs), "!zzqunused")
			wantAll(t, note, "Isle: would refuse && !zzqunused")
			for _, o := range []editor.ExportOptions{{Format: "md"}, {Format: "md", Simulated: true}} {
				o.Reader = "north"
				x, err := editor.ExportWithout(t.Context(), s, o)
				if err != nil {
					t.Fatal(err)
				}
				wantAll(t, note, strings.Join(slices.Concat(x.Texts, x.Rows, x.Words), " && "))
				list := fmt.Sprint(x.Texts, x.Rows, x.Words, x.Notes)
				wantAll(t, list, only(!o.Simulated, "!")+"Isle: would refuse")
				for remark := range isPrivate {
					wantAll(t, list, only(remark == "zzqunused", "!")+remark)
				}
			}
		})
	}
}

// untitledFile has a variable in each place where a value can be written directly. North is the reader.
const untitledFile = `format: 2
capitals: {north: {policy: {red_lines: [{zone: $proposal}]}}, south: {}, chair: {}}
procedure: {rule: unanimous, members: [north, south], window: 9d}
plans:
  truce: {terms: {zone: $proposal, $term: open}, requires: [{term: {zone: [$proposal, $amendment, $requirement]}}]}
  second: {based_on: truce, terms: {zone: $variant}}
  spare: {terms: {zone: $requirement}} # an undeclared term has only the values of its plans
  other: {terms: {zone: $condition}}
script:
  - {at: day 1, propose: truce, by: chair}
  - {at: day 1, propose: second, by: south}
  - {at: day 2, propose: third, terms: {zone: $inline}, by: chair}
  - {at: day 4, amend: truce, set: {zone: $amendment}, by: south}
  - {at: day 5, consent: truce, if: {zone: [$amendment, $condition]}, by: south}
  - {at: day 6, pledge: {aid: $pledge}, by: south}
`

const untitledTerms = `terms:
  zone: {choice: [$proposal, $amendment, $requirement, $variant, $inline, $condition]}
  aid: {choice: [$pledge, fuel]}
  $term: {choice: [open, shut]}
`

func TestALimitIsWithheldWithoutATitle(t *testing.T) {
	t.Parallel()
	for seed := range max(6, depth.Cases(uint64(20))) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 4))
			written, isPrivate := map[string]string{}, map[string]bool{}
			s := scenarioOf(t, os.Expand(untitledFile+oneOf(r, "", untitledTerms), func(place string) string {
				if written[place] == "" {
					word := oneOf(r, "fallback", "Bottom line", "red line", "walk-away", "BATNA", "perhaps", "perhaps")
					remark := word + oneOf(r, "", "17") + " zzq" + place
					id := strings.ReplaceAll(remark, " ", oneOf(r, "-", "_"))
					written[place], isPrivate["zzq"+place] = oneOf(r, "10 km ("+remark+")", remark, id), word != "perhaps"
					if place == "term" { // any other spelling would be a title
						written[place] = id
					}
				}
				return written[place]
			}))
			outputs, _ := everyOutput(t, s, oneOf(r, "north", "everyone"))
			note := noteOfRun(t, s)
			for remark, private := range isPrivate {
				for way, output := range outputs {
					if private && strings.Contains(output, remark) {
						t.Errorf("%s discloses %s of %v", way, remark, written)
					}
				}
				wantAll(t, note, remark)
			}
			if !isPrivate["zzqinline"] {
				wantAll(t, outputs["md"], "zzqinline")
			}
		})
	}
}
