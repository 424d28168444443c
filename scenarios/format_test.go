package scenarios

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// withValues returns a file whose plan and amendment give x two values. South has some keys.
func withValues(a, b, south string) string {
	return "capitals: {north: , isle: , south: {" + south + "}}\n" + shortProcedure + "plans: {truce: {terms: {x: " + a + "}}}\n" +
		"script:\n  - {at: 0h, propose: truce, by: isle}\n  - {at: 1d, amend: truce, set: {x: " + b + "}, by: isle}\n"
}

const format2 = "format: 2\n"

func TestATermIsWordsUnlessTheFileComputesWithIt(t *testing.T) {
	limit := func(test string) string { return "policy: {red_lines: {x: " + test + "}}" }
	const km = "quantity: 10..20, unit: km"
	for _, x := range []struct{ a, b, south, old, now string }{ // the declaration or the mistake, without and with the line
		{"20 km", "10 km", "", km, "choice: [20 km, 10 km]"},
		{`"20 km"`, "10 km", "", "choice: [20 km, 10 km]", "choice: [20 km, 10 km]"},
		{"0600 hours", "1800 hours", "", "[0600 hours, 1800 hours]", "[0600 hours, 1800 hours]"},
		{"01.03", "01.03", "", "[01.03, None]", "[01.03]"},
		{"0.5", "0", "", "0..0.5", "[0.5, 0]"},
		{`"5,000 Men"`, "5000men", "", `["5,000 Men", 5000men]`, `["5,000 Men"]`},
		{`"1,5"`, "15", "", `["1,5", 15]`, `["1,5", 15]`},
		{"true", "no", "", "flag", "flag"},
		{"on", "off", "", "flag", `["on", "off"]`},
		{"[north, isle]", "[isle]", "", "set:", `["north, isle", isle]`},
		{"[north, isle]", "[isle]", limit("[isle]"), "set:", "set:"},
		{"20 km", "10 km", limit("20 KM"), km, "choice"},
		{`"20 km"`, "10 km", limit("15"), km, km},
		{`"20 km"`, "10 km", limit("more than 15 km"), km, km},
		{"60", `"50"`, limit(`"< 55"`), "50..60", "50..60"},
		{"48 hours", "1w", limit(`"> 3d"`), "duration", "duration"},
		{`"20 km"`, "10 km", "scores: {x: {10 km: 3}}", km, km},
		{"none", "10 km", "scores: {x: {10 km: 3}}", "choice", "choice"},
		{"20", "10", "policy: {joins: {x: {value: 10}}}", "10..20", "10..20"},
		{"under UN command", "up to 5", limit("up to 5"), "choice", "choice"},
		{`"5,000"`, "10", limit("more than 1000"), ":3:28:", "is ambiguous"},
		{"20 km", "none", limit(`"> 5 km"`), ":6:37:", `"none" is not a number`},
		{"500m", "300m", limit(`"> 400"`), "spell it out", "spell it out"},
		{"0600 hours", "1800 hours", limit(`"> 700 hours"`), "duration", "time of day"},
		{"20 km", "10 km", "policy: {needs: {y: more than 7}}", "y: {quantity: 7..7}", "y: {quantity: 7..7}"},
	} {
		for line, want := range map[string]string{"": x.old, format2: x.now} {
			text := withValues(x.a, x.b, x.south) + line
			s, err := Parse("-", []byte(text))
			got := fmt.Sprint(err)
			if err == nil {
				got = declaration(s.Charter.Terms)
				checkDeclared(t, text, s)
			}
			if !strings.Contains(got, want) {
				t.Errorf("%sgot %s, want %s", text, got, want)
			}
		}
	}
}

// checkDeclared checks that a file has the same values once its terms are written out.
func checkDeclared(t *testing.T, text string, s *Scenario) {
	t.Helper()
	long, err := Locate("", []byte(text)).Declared()
	if err != nil {
		t.Fatal(err)
	}
	again, err := Parse("-", []byte(long))
	if err != nil || !reflect.DeepEqual(again.Charter, s.Charter) || !reflect.DeepEqual(again.Script[1].Move, s.Script[1].Move) {
		t.Errorf("this is read otherwise than its source: %v\n%s", err, long)
	}
}

func TestTheFormatChoosesOnlyDefaults(t *testing.T) {
	for _, x := range []struct{ top, stage, want string }{
		{"", "", "3 false false at-close"},
		{"format: 1", "", "3 false false at-close"},
		{format2, "", "4 true true fails-at-deadline"},
		{format2 + "answers_wait: false\nhorizon: 30d", ", decides: at-close", "4 false false at-close"},
		{"answers_wait: true\nhorizon: auto", ", decides: fails-at-deadline", "4 true true fails-at-deadline"},
		{"format: 3\nnew_key: 1", "", "upgrade Parley"},
		{"format: yaml", "", "use \"format: 2\""},
	} {
		s, err := Parse("-", []byte(strings.Replace(shortFile, "5d", "5d, veto: south"+x.stage, 1)+x.top))
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintln(s.Charter.Edition, s.AnswersWait, s.RunsOn, s.Charter.Procedures[0].Stages[0].Decides)
		}
		if !strings.Contains(got, x.want) || strings.Contains(got, "unknown key") {
			t.Errorf("%q: got %s, want %s", x.top, got, x.want)
		}
	}
}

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
		file := strings.Replace(shortFile, x[0], x[1], 1)
		cured(t, file+format2, x[2], x[3])
		s, err := Parse("-", []byte(file))
		if err != nil {
			t.Fatal(err)
		}
		if len(s.Warnings) != 1 || !s.Warnings[0].Misread || !strings.Contains(s.Warnings[0].Hint, x[3]) {
			t.Errorf("%s: got the warnings %v", x[1], s.Warnings)
		}
	}
}

func TestAHashThatCutsAValueIsWarnedOf(t *testing.T) {
	for _, written := range []string{"x:\n      - Gate #4", "x: The road\n        to gate #4", "- Open gate  #4", "x: The road to gate\n        #4"} {
		for _, line := range []string{"", format2} {
			file := strings.Replace(shortFile, "{terms: {buffer: 20 km, monitors: UN}}", "\n    terms:\n      "+written, 1) + line
			if s := cured(t, file); len(s.Warnings) != 1 || !strings.Contains(s.Warnings[0].Text, ` #4"`) {
				t.Errorf("%q: got the warnings %v", written, s.Warnings)
			}
		}
	}
}

func TestFailedStandsInAConditionUnlessAStageHasThatName(t *testing.T) {
	file := shortFile + "  - {when: {plan: truce, is: [failed, expired]}, say: Over, by: isle}\n"
	if c := cured(t, file).Script[2].When; len(c.Any) != 5 || c.Any[2].Is != string(terms.Lapsed) {
		t.Errorf("got %v", c)
	}
	if c := cured(t, strings.Replace(file, "5d", "5d, name: failed", 1)).Script[2].When; len(c.Any) != 2 {
		t.Errorf("with such a stage: got %v", c)
	}
}

func TestAGuessIsShownOnlyIfItCanBeRead(t *testing.T) {
	for _, x := range [][4]string{ // a part of shortFile, the mistake in its place, what the message has, and what not
		{"propose: truce", "violate: truce", "scenario cookbook", "mean"},
		{"plans:", "plans:\n  peace: {after: truce}", "scenario cookbook", "based_on:"},
		{"window: 5d", "deadline: soon", "scenario cookbook", "mean"},
		{"at: 0h, propose", "at: soon, propse", `did you mean "propose"?`, "write: "},
		{"propose", "propse", "write: - {at: 0h, propose: truce, by: isle}", "scenario cookbook"},
		{"[north,", `[{north: {policy: {needs: {monitors: [UN, "> 5"]}}}},`, "must be one of", "choice:"},
	} {
		for _, line := range []string{"", format2} {
			_, err := Parse("-", []byte(strings.Replace(shortFile, x[0], x[1], 1)+line))
			if got := fmt.Sprint(err); !strings.Contains(got, x[2]) || strings.Contains(got, x[3]) {
				t.Errorf("%s: want %q and not %q, got %s", x[1], x[2], x[3], got)
			}
		}
	}
}

func TestAStoredCharterKeepsTheEarlierReading(t *testing.T) {
	text := withValues("0600 hours", `"48 hours"`, "")
	s := cured(t, text)
	stored := &terms.Charter{Terms: []terms.Term{{ID: "x", Kind: terms.KindDuration}}}
	if got := s.Under(stored, []byte(text)).Plans[0].Draft.Terms[0].Value; !got.Equal(terms.Span(25 * terms.Day)) {
		t.Errorf("got %v, want the 25 days of that conference", got)
	}
	if s.Under(&s.Charter, []byte(text)) != s {
		t.Error("a conference of today got the earlier reading")
	}
}
