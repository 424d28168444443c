package sim_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// talksWithoutFormat returns a random file, and whether 0.20.0 read it as format 1.
func talksWithoutFormat(seed uint64) (file string, wasFormat1 bool) {
	r := rand.New(rand.NewPCG(seed, 1))
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	file = "scenario: talks\ncapitals: [a, b, c]\nplans: {p: {terms: {zone: 20 km}}, q: {terms: {zone: 5 km}}}\n"
	if wasFormat1 = r.IntN(5) > 0; wasFormat1 {
		file += "procedure: {" + pick("rule: unanimous", "rule: majority, veto: b") + ", window: " + pick("5d", "5d", "45d") + "}\n"
	}
	file += "script:\n"
	hour := 0
	step := func(text string) {
		file += fmt.Sprintf("  - {at: %dh, %s}\n", hour, text)
		hour += 1 + r.IntN(12)
	}
	for _, plan := range []string{"p", "q"} {
		step("propose: " + plan + ", by: " + pick("a", "a", "a", "[a, c]"))
		for version := range 1 + r.IntN(3) {
			if r.IntN(8) == 0 {
				step("isolate: " + pick("a", "b") + ", for: 1d")
			}
			if version > 0 {
				step(fmt.Sprintf("amend: %s, set: {zone: %d km}, by: a", plan, 30+version))
			}
			step(pick("consent", "consent", "veto") + ": " + plan + ", by: b")
			step(pick("consent", "consent", "object") + ": " + plan + ", by: c")
		}
	}
	return file + pick("", "expect: {plan: q, outcome: adopted}\n"), wasFormat1
}

// endingOfFile plays a file, and describes its end without times.
func endingOfFile(t *testing.T, file string) (string, error) {
	s, err := scenarios.Parse("talks.yaml", []byte(file))
	if err != nil {
		t.Fatalf("%v\nin\n%s", err, file)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		return "", err
	}
	ending := ""
	for _, written := range s.Plans {
		for _, v := range r.Plans {
			if v.ID != written.ID {
				continue
			}
			ending += fmt.Sprintln(v.ID, v.Outcome, v.Version)
			for _, x := range v.Terms {
				ending += strings.TrimSuffix(x.Value.String(), " km") + "\n"
			}
			if v.Agreement != nil {
				ending += fmt.Sprintln(v.Agreement.Status, v.Agreement.Bound)
			}
		}
	}
	for _, f := range r.Findings {
		ending += fmt.Sprintln(f.Held)
	}
	return ending, nil
}

func TestAFileWithoutFormatEndsAsFormat2AndAsItDidOrIsRefused(t *testing.T) {
	refused, alike := 0, 0
	for seed := range uint64(max(20, depth.Cases(200))) {
		file, wasFormat1 := talksWithoutFormat(seed)
		old, err1 := endingOfFile(t, file+"format: 1\n")
		now, err2 := endingOfFile(t, file+"format: 2\n")
		if err := errors.Join(err1, err2); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		got, err := endingOfFile(t, file)
		if wasFormat1 && old != now {
			refused++
			wrong, ok := errors.AsType[*model.Errors](err)
			if !ok || !strings.Contains(wrong.Error(), `"format: 1"`) || !strings.Contains(wrong.Error(), `"format: 2"`) {
				t.Fatalf("seed %d: got the error %v, want both lines, since\n%s\nhas become\n%s\nin\n%s", seed, err, old, now, file)
			}
		} else if alike++; err != nil || got != now {
			t.Fatalf("seed %d: got %v and\n%s\nwant\n%s\nfor\n%s", seed, err, got, now, file)
		}
	}
	if refused < 3 || alike < 3 {
		t.Errorf("%d files were refused and %d were not; want several of each", refused, alike)
	}
}

func TestStoredTextKeepsItsReading(t *testing.T) {
	const file = "capitals: [a, b]\nprocedure: {rule: unanimous, window: 5d}\nplans: {truce: {title: Truce}}\n" +
		"script: [{at: day 1, propose: truce, by: [a, b]}]\n"
	for origin, want := range map[model.Origin]string{
		model.OwnFile:      "truce was lapsed in Parley 0.20, and would now be adopted",
		model.Stored:       "[adopted]",
		model.StoredUpTo20: "[lapsed]",
		model.StoredUpTo9:  "[lapsed]",
	} {
		s, err := scenarios.ParseFrom(origin, "talks.yaml", []byte(file))
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintf("[%s]", r.Plans[0].Outcome)
		}
		if !strings.Contains(got, want) {
			t.Errorf("origin %d: got %s, want %s", origin, got, want)
		}
	}
}
