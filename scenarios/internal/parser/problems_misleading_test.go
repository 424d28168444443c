package parser_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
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
		s, err := parser.Parse("-", []byte(file))
		if err != nil {
			t.Fatal(err)
		}
		if len(s.Warnings) != 1 || !s.Warnings[0].Misread || !strings.Contains(s.Warnings[0].Hint, x[3]) {
			t.Errorf("%s: got the warnings %v", x[1], s.Warnings)
		}
	}
}
