package parser_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestMisleadingLinesAreRefusedOrWarnedOf(t *testing.T) {
	const text = "{buffer: 20 km, monitors: UN}"
	limit := func(test string) string { return "[{north: {policy: {red_lines: {buffer: " + test + "}}}}," }
	for _, x := range [][4]string{ // a part of shortFile, what stands in its place, the wrong part of that, and its cure
		{"set: {buffer: 10 km}", "set: {lasts: 7d}", "lasts: 7d", "length: 7d"},
		{"[north,", limit("at most 10 km"), "buffer: at most 10 km", `buffer: "> 10 km"`},
		{"[north,", limit("no less than 15"), "buffer: no less than 15", `buffer: "< 15"`},
		{text, "[Free 1,000,000 men, Open the port]", "Free 1,000,000 men", `"Free 1,000,000 men"`},
		{text, "[Pull back 2,5 km]", "Pull back 2,5 km", `"Pull back 2,5 km"`},
	} {
		file := strings.Replace(testutil.ShortFile, x[0], x[1], 1)
		testutil.ParseAfterHints(t, file+testutil.Format2, x[2], x[3])
		s, err := parser.Parse("-", []byte(file+testutil.Format1))
		if err != nil {
			t.Fatal(err)
		}
		if len(s.Warnings) != 1 || !s.Warnings[0].Misread || !strings.Contains(s.Warnings[0].Hint, x[3]) {
			t.Errorf("%s: got the warnings %v", x[1], s.Warnings)
		}
	}
}

func TestMisreadingsAreErrorsWithCuresThatWork(t *testing.T) {
	const (
		talks   = "script:\n  - {at: day 1, propose: truce, terms: {D+30: withdrawal}, by: a}\n"
		dated   = "  - {at: 2026-03-02, consent: truce, by: b}\n"
		untimed = "script:\n  - {propose: truce, by: a}\n"
		plan    = untimed + "plans:\n  truce:\n"
	)
	for _, x := range [][4]string{ // a file, a part of the hint, the wrong part of the file, and what to paste
		{plan + "    terms:\n      crossing: Checkpoint #3\n", `"Checkpoint #3"`, "Checkpoint #3", `"Checkpoint #3"`},
		{plan + "    title: Draft #2\n", `"Draft #2"`, "Draft #2", `"Draft #2"`},
		{plan + "    title: Draft #2\n", "add a space", "#2", "# 2"},
		{talks + "  - {amend: truce, set: {D-30: notice}, by: a}\n", `"D minus 30"`, "D-30", `"D minus 30"`},
		{talks + "  - {amend: truce, set: {D-30: notice}, by: a}\n", `use "D+30"`, "D-30", `"D+30"`},
		{"script:\n  - {propose: Plan C, by: a}\n  - {propose: Plan C+, by: a}\n", `"Plan C plus"`, "Plan C+", `"Plan C plus"`},
		{talks + "  - {at: day 5, say: Wait, by: b}\n  - {at: +3d, consent: truce, by: b}\n", "at: day 8", "+3d", "day 8"},
		{talks + "  - {at: day 5, say: Wait, by: b}\n  - {at: +3d, consent: truce, by: b}\n", "at: 3d", "+3d", "3d"},
		{untimed + dated, "start: 2026-03-02", "script:", "start: 2026-03-02\nscript:"},
		{talks + dated, "start: 2025-01-01", "script:", "start: 2025-01-01\nscript:"},
		{untimed + "  - {amend: truce, set: {zone: wide}, by: a}\n  - {consent: truce, by: b, if: {zone: ! wide}}\n", `"!= wide"`, "! wide", `"!= wide"`},
		{talks + "  - {at: 2025-01-02 10:00-12:00, say: Wait, by: b}\n", "a single time", "10:00-12:00", "10:00"},
		{talks + "procedure: {rule: {share: 50%, quorum: \">= 1\"}, window: 5d}\n", "quorum: 1", `">= 1"`, "1"},
	} {
		file := "format: 2\ncapitals: [a, b]\n" + x[0]
		if _, err := parser.Parse("-", []byte(file)); err == nil || !strings.Contains(err.Error(), x[1]) {
			t.Errorf("got the error %v, want one with %s, for\n%s", err, x[1], file)
		}
		if _, err := parser.Parse("-", []byte(strings.Replace(file, x[2], x[3], 1))); err != nil {
			t.Errorf("with %s: %v", x[3], err)
		}
		if s, err := parser.ParseFrom(model.StoredUpTo20, "-", []byte(file)); err != nil || len(s.Warnings) == 0 {
			t.Errorf("stored text must open with a warning (error: %v):\n%s", err, file)
		}
	}
}

func TestFormsThatCanBeRightKeepTheirWarning(t *testing.T) {
	for script, want := range map[string]string{
		"  - {at: 1d, say: One, by: a}\n  - {at: +3d, say: Two, by: b}\n":     "despite the plus sign",
		"  - {at: 2026-03-02, say: One, by: a}\n  - {say: Two, by: b}\n":      `has no "start"`,
		"  - by: a\n    propose: x\n    terms:\n      port: open #for now\n":  "starts a comment",
		"  - by: a\n    propose: x\n    terms:\n      port: open\n      #2\n": "starts a comment",
	} {
		s, err := parser.Parse("-", []byte("format: 2\ncapitals: [a, b]\nscript:\n"+script))
		if err != nil || !strings.Contains(fmt.Sprint(s.Warnings), want) {
			t.Errorf("want a warning with %q (error: %v) for\n%s", want, err, script)
		}
	}
}

func TestRepeatsCountTowardsTheLimit(t *testing.T) {
	var all strings.Builder
	for i := range 2000 {
		fmt.Fprintf(&all, "t%d: v, ", i)
	}
	const step = "script: [{at: 0s, propose: aid, by: a, repeat: 1000, every: 1s"
	terms := "terms: {" + all.String() + "last: v}"
	for _, rest := range []string{"plans: {aid: {" + terms + "}}\n" + step + "}]", step + ", " + terms + "}]"} {
		_, err := parser.Parse("-", []byte("format: 2\ncapitals: [a, b]\n"+rest))
		if got := fmt.Sprint(err); !strings.Contains(got, "too complex") {
			t.Errorf("got the error %.200s", got)
		}
	}
}
