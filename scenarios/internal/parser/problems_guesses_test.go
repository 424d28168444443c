package parser_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestAGuessIsShownOnlyIfItCanBeRead(t *testing.T) {
	for _, x := range [][4]string{ // a part of shortFile, the mistake in its place, what the message has, and what not
		{"propose: truce", "violate: truce", "how-do-i-say.md", "mean"},
		{"plans:", "plans:\n  peace: {after: truce}", "scenario cookbook", "based_on:"},
		{"window: 5d", "deadline: soon", "scenario cookbook", "mean"},
		{"at: 0h, propose", "at: soon, propse", `did you mean "propose"?`, "write: "},
		{"propose", "propse", "write: - {at: 0h, propose: truce, by: isle}", "how-do-i-say.md"},
		{"[north,", `[{north: {policy: {needs: {monitors: [UN, "> 5"]}}}},`, "must be one of", "choice:"},
	} {
		for _, line := range []string{"", testutil.Format2} {
			_, err := parser.Parse("-", []byte(strings.Replace(testutil.ShortFile, x[0], x[1], 1)+line))
			if got := fmt.Sprint(err); !strings.Contains(got, x[2]) || strings.Contains(got, x[3]) {
				t.Errorf("%s: want %q and not %q, got %s", x[1], x[2], x[3], got)
			}
		}
	}
}

func TestAHintKeepsTheMeaningOfADuration(t *testing.T) {
	for step, want := range map[string]string{
		"slow: cusk, delay: 3s":           `use "by: 3s"`,
		"slow: cusk, latency: 300ms":      `use "by: 300ms"`,
		"slow: cusk, delay_ms: 300":       `use "by" to`,
		"slow: cusk, by: 10ms, delay: 3s": `"by" already sets`,
		"slow: cusk, rtt: 30ms":           `"by" sets the delay`,
		"slow: cusk, by: 1ms, jitter: 3s": "a range of delays",
		"slow: cusk, duration: 3s":        `use "for: 3s"`,
		"slow: cusk, every: 3s":           `"repeat" and "every"`,
		"crash: cusk, for: 1s, every: 3s": `"repeat" and "every"`,
		"crash: cusk, repeat_every: 3s":   `"repeat" and "every"`,
		"crash: cusk, every: day 3":       `"repeat" and "every"`,
		"say: hi, by: cusk, every: 3s":    `"repeat" and "every"`,
		"crash: cusk, delay: 3s":          "to run the step later",
		"crash: cusk, offset: 3s":         `"at" sets when`,
	} {
		_, err := parser.Parse("-", []byte("format: 2\ncapitals: [arna, belo, cusk]\nscript: [{at: day 2, "+step+"}]"))
		got := fmt.Sprint(err)
		if !strings.Contains(got, want) || strings.Contains(got, "for: 3s") != strings.Contains(want, "for: 3s") {
			t.Errorf("%s: want only the hint %s, got %s", step, want, got)
		}
	}
}

func TestAHintIsTrueOfTheFile(t *testing.T) {
	const file = "capitals: [a, b]\nscript:\n- {propose: Long truce, terms: {buffer: 20 km, monitors: UN}, by: a}\n"
	for _, x := range [][3]string{ // one more line, what the message has, and what not
		{"- {time: day 3, crash: a}", "write: - {at: day 3, crash: a}", "already"},
		{"- time: day 3\n  crash: a", "write: - at: day 3", "already"},
		{"- {time: day 3, at: day 2, crash: a}", "already set", "write:"},
		{"procedur: {rule: majority}", "write: procedure:", "already"},
		{"seeds: 100", "parley help sweep", "mean"},
		{"- {propose: Long truce, terms: {monitors: UN, buffer: 20km}, by: b}", `remove "terms"`, "amend"},
		{"- {propose: Long truce, terms: {monitors: UN, buffer: 10 km}, by: b}", "amend", "remove"},
		{"- {leave: talks, by: a}", `use "leave: true"`, "nothing"},
		{"- {return: talks, by: a}", `use "return: true"`, "nothing"},
		{"- {leave: b, by: a}", "conflicts", "true"},
	} {
		_, err := parser.Parse("-", []byte(file+x[0]))
		if got := fmt.Sprint(err); !strings.Contains(got, x[1]) || strings.Contains(got, x[2]) {
			t.Errorf("%s: want %q and not %q, got %s", x[0], x[1], x[2], got)
		}
	}
}
