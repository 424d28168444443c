package report_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// typings has ways to type a value, no two of which are the same words.
var typings = strings.Split(`0600 hours|"1800 hrs"|0600|01.03|007|1.10|"2.50"|5.000|"7,000"|12000|1 500 000|1_250|5k|12 million|5e3|0x1F|0o17|`+
	`-5|+3|.5|0|0.25|1/2|1 1/2|11/2|75%|80 %|two|twenty km|20 km|35km|500m|6m|300 m|1 ships|200 trucks a day|38th parallel|`+
	`1967 borders|"1960 Constitution"|2254|Resolution 1701|48 hours|72h|30d|1d12h|2 weeks|18 months|1y|90min|1.5 days|a week|`+
	`forever|2025-03-01|1 March 2025|02/03/2025|06:00|"12:30:45"|10-20|1..5|3 to 6|yes|No|on|OFF|y|n|"true"|none|Some|"null"|`+
	`UN|north|everyone|all for all|all-for-all|at most 10 km|"> 5"|up to 900|$40|€2bn|"Gate #4"|"Land, sea and air"|'it: holds'|`+
	`٣٠|３０ km|Київ|.inf|NaN`, "|")

// writtenScript is a file of format 2, and what its author means.
type writtenScript struct {
	lines []string
	meant map[int]string // by line: the value that the step sets or answers, without quotes
}

func (w *writtenScript) step(value, format string, args ...any) {
	w.lines = append(w.lines, "  - {"+fmt.Sprintf(format, args...)+"}")
	w.meant[len(w.lines)] = strings.Trim(value, `"'`)
}

// randomWritten writes rounds in which South vetoes all texts but the last. The first value is the n-th of the table.
func randomWritten(n int) *writtenScript {
	rng := rand.New(rand.NewPCG(uint64(n), 109))
	pick := func(all ...string) string { return all[rng.IntN(len(all))] }
	stride, rounds := 1+rng.IntN(20), 2+rng.IntN(3)
	value := func(round int) string { return typings[(n+round*stride)%len(typings)] }
	w := &writtenScript{meant: map[int]string{}, lines: []string{
		"format: 2",
		"capitals: [north, south, isle, lake, hill]",
		"procedure: {rule: majority, veto: [south], window: 4d, silence: " + pick("absent", "consent") + "}",
		"plans: {truce: {terms: {point: " + value(0) + "}, lasts: " + pick("60d", "forever") + "}}",
		"script:",
	}}
	w.step(value(0), "at: 0h, propose: truce, by: %s", pick("isle", "[isle, lake]"))
	for round := range rounds {
		day := 3 * round
		if round > 0 {
			w.step(value(round), "at: %dd, amend: truce, set: {point: %s}, by: %s", day, value(round), pick("isle", "lake", "[hill, isle]"))
		}
		for _, id := range []string{"north", "lake", "hill"} {
			w.step(value(round), "at: %dd, %s: truce, by: %s", day+1, pick("consent", "consent", "object", "abstain"), id)
		}
		last := "veto"
		if round == rounds-1 {
			last = "consent"
		}
		w.step(value(round), "at: %dd, %s: truce, by: south", day+2, last)
	}
	for range 1 + rng.IntN(3) {
		nodes := pick("north", "south", "isle", "lake", "hill", "[south, isle]", "[south, lake]")
		w.step("", "at: %dh, %s: %s, for: %dh", rng.IntN(72*rounds), pick("crash", "isolate"), nodes, 12+rng.IntN(200))
	}
	return w
}

// TestAFileMeansWhatItSays checks that each value is printed as it was typed, and that each answer counts only for its own text.
func TestAFileMeansWhatItSays(t *testing.T) {
	if len(typings) < 80 {
		t.Fatalf("the table has only %d values", len(typings))
	}
	waited := 0
	for seed := range depth.Cases(500) {
		w := randomWritten(seed)
		file := strings.Join(w.lines, "\n")
		r := reporttest.PlayWritten(t, file, seed%25 == 0)
		words, present := wording.WordsIn(r.Scenario), ""
		for _, item := range r.Timeline {
			m := item.Move
			if item.Kind != sim.ItemMove || m.Code != "" {
				continue
			}
			set := m.Set
			if m.Verb == terms.VerbPropose {
				set = m.Draft.Terms
			}
			if len(set) > 0 {
				present = words.Value("point", set[0].Value)
			}
			if meant := w.meant[m.Pos.Line]; present != meant {
				t.Fatalf("seed %d, line %d: %s by %s is about %q, want %q\n%s", seed, m.Pos.Line, m.Verb, m.Capital, present, meant, file)
			}
		}
		if slices.ContainsFunc(r.Timeline, func(item sim.Item) bool { return item.Move != nil && item.Move.Released != 0 }) {
			waited++
		}
	}
	if waited < depth.Floor(50) {
		t.Errorf("a move waited for its text in only %d scripts", waited)
	}
}
