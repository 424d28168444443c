package scenarios

import (
	"errors"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// readDraft returns one of twenty model-written first drafts. Its first line says what it means.
func readDraft(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile("testdata/drafts/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// cures has, for each draft that is refused, pairs of a part of it and what the messages put there.
var cures = map[string][]string{
	"d04": {"veto_holders: [arden, belmar]", "veto: [arden, belmar]"},
	"d05": {"duration: 45d\n    buffer_km: 5\n    monitors: freeport", "terms: {duration: 45d, buffer_km: 5, monitors: freeport}"},
	"d09": {"silence: reject", "silence: absent"},
	"d12": {"length: 7d, buffer: 3km", "terms: {length: 7d, buffer: 3km}"},
	"d15": {"description: Stops", "# description: Stops", "reject: strait", "object: strait", "changes:", "set:"},
	"d16": {"vetoes: [ironhold], window", "veto: [ironhold], window"},
	"d17": {"deadline: 6d", "window: 6d", "events:", "script:",
		"plans:\n  - id: border-truce\n    title: Border truce\n    terms:\n      length: 30d\n      buffer_km: 12",
		"plans: {border-truce: {title: Border truce, terms: {length: 30d, buffer_km: 12}}}"},
	"d18": {"silence: veto", "silence: absent", "amends", "based_on", "down: haven", "crash: haven"},
	"d19": {"recover: larch", "restart: larch",
		"terms:\n      length: 6 months\n      buffer_km: 7.5\n      monitors:\n        count: 60\n        armed: false",
		"terms: {length: 6 months, buffer_km: 7.5, monitors_count: 60, monitors_armed: false}"},
}

// cured follows the messages about a text once, and returns the result.
func cured(t *testing.T, text string, pairs ...string) *Scenario {
	t.Helper()
	_, err := Parse("-", []byte(text))
	if wrong, _ := errors.AsType[*Errors](err); wrong != nil && len(wrong.Problems) != len(pairs)/2 {
		t.Errorf("want %d messages, got:\n%v", len(pairs)/2, err)
	}
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(fmt.Sprint(err), strings.TrimSpace(pairs[i+1])) {
			t.Errorf("no message has %q:\n%v", pairs[i+1], err)
		}
		text = strings.Replace(text, pairs[i], pairs[i+1], 1)
	}
	s, err := Parse("-", []byte(text))
	if err != nil {
		t.Fatalf("after one round:\n%v", err)
	}
	return s
}

// CuredDraft is for the test that plays the drafts.
func CuredDraft(t *testing.T, name string) (s *Scenario, means []string) {
	text := readDraft(t, name)
	return cured(t, text, cures[name]...), strings.Fields(text)[2:4]
}

const (
	shortProcedure = "procedure: {rule: majority, window: 5d}\n"
	shortFile      = "capitals: [north, south, isle]\n" + shortProcedure + `plans:
  truce: {terms: {buffer: 20 km, monitors: UN}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 9d, amend: truce, set: {buffer: 10 km}, by: isle}
`
)

func TestEachHintLeadsOut(t *testing.T) {
	const text, limit = "terms: {buffer: 20 km, monitors: UN}", "[{north: {policy: {needs: %s}}},"
	for _, x := range [][]string{ // a part of shortFile, the mistake in its place, and the cures
		{shortProcedure, "#\n", "#", "procedure: {rule: unanimous, window: 10d}"},
		{shortProcedure, "procedure: 2/3\n", "procedure: 2/3", "procedure: {rule: 2/3, window: 10d}"},
		{"procedure:", "procedures:", "procedures: {rule", "procedure: {rule"},
		{shortProcedure, "procedure: {a: {rule: 2/3}}\n", "procedure: {a", "procedures: {a"},
		{shortProcedure, "procedure: [{rule: 2/3}]\n", "[{rule: 2/3}]", "{stages: [{rule: 2/3}]}"},
		{"majority", "3", "rule: 3", "rule: {yes: 3}"},
		{"majority", "1", "rule: 1", "rule: {yes: 1}"},
		{"majority", "majorty", "rule: majorty", "rule: majority"},
		{"majority", "qualified majority", "rule: qualified majority", "rule: 2/3"},
		{"majority", "majority, quorum: 2", "rule: majority, quorum: 2", "rule: {all: [majority, {quorum: 2}]}"},
		{"majority", "majority, veto: true", "veto: true", "veto: [north, south, isle]"},
		{"majority", "{yes: 1, quorum: 2}, silence: abstain", "silence: abstain", "silence: absent"},
		{"majority", "{share: 50%, of: present}, silence: abstain", "silence: abstain", "silence: absent"},
		{"majority", "majority, members: [north, south], veto: isle", "members: [north, south]", "members: [north, south, isle]"},
		{"window: 5d", "deadline: 5d", "deadline", "window"},
		{text, "terms: [buffer: 20 km]", "terms: [buffer: 20 km]", "terms: {buffer: 20 km}"},
		{text, "terms: Stop firing", "terms: Stop firing", "terms: [Stop firing]"},
		{text, "terms: {swap: }", "swap: ", "swap: true"},
		{text, "description: Peace", "description: Peace", "title: Peace"},
		{text, text + ", duration: 5d", "duration: 5d", "lasts: 5d"},
		{"set: {buffer: 10 km}", "set: [No drones]", "set: [No drones]", "set: {No drones: true}"},
		{"propose: truce", "action: propose, plan: truce", "action: propose, plan: truce", "propose: truce"},
		{"script:", "script:\n  - {at: 1d, crash: isle, through: 4d}", "through: 4d", "until: 4d"},
		{"at: 9d", "at: 40d", "", "horizon: 71d\n"},
		{"script:\n  - {at: 0h, propose: truce, by: isle}", "events:\n  - {at: 0h, propse: truce, by: ilse}",
			"events:", "script:", "propse: truce, by: ilse", "propose: truce, by: isle", "", ""},
		{"[north,", fmt.Sprintf(limit, "{monitors: OSCE, buffer: 30, aid: yes}"), "", "", "", "", "",
			"terms: {buffer: {quantity: 10..30, unit: km}, monitors: {choice: [UN, None, OSCE]}, aid: {flag: true}}\n"},
	} {
		t.Run(x[1], func(t *testing.T) { cured(t, strings.Replace(shortFile, x[0], x[1], 1), x[2:]...) })
	}
}

// withTexts returns a short file with a plan for each text.
func withTexts(texts ...string) string {
	file := "capitals: [north, south, isle]\n" + shortProcedure + "plans:\n"
	for i, text := range texts {
		file += fmt.Sprintf("  p%d: {terms: %s}\n", i, text)
	}
	return file
}

func TestValuesGiveTheKind(t *testing.T) {
	for values, want := range map[string]string{
		"yes|false":                  "flag: true",
		"1|0":                        "quantity: 0..1",
		"1 ship|5 ships|3":           "quantity: 1..5, unit: ships",
		"7.5%|-2%":                   `quantity: -2..7.5, unit: "%"`,
		"6 months|0|2w|14 days":      "duration: [0h, 14d, 6mo]",
		"500m|800m":                  "choice: [500m, 800m]",
		"500 m":                      "choice: [500 m, None]",
		"5.000":                      "choice: [5.000, None]",
		"10 km|5 miles":              "choice: [10 km, 5 miles]",
		"38th parallel":              "choice: [38th parallel, None]",
		"yes|partly":                 `choice: ["yes", partly]`,
		`"1.10"|1.1`:                 "choice: [1.10, 1.1]",
		`"NO"`:                       `choice: ["NO", None]`,
		"0600":                       "choice: [0600, None]",
		"none":                       "choice: [none, Some]",
		"isle":                       "choice: [isle, None]",
		"[South, north]|isle|[]":     "set: [south, north, isle]",
		"[UN, OSCE]|[UN]|[north]|[]": `choice: ["UN, OSCE", UN, north, None]`,
	} {
		var texts []string
		for v := range strings.SplitSeq(values, "|") {
			texts = append(texts, "{x: "+v+"}")
		}
		file := withTexts(texts...)
		s := cured(t, file)
		if got := declaration(s.Charter.Terms); got != "{x: {"+want+"}}" {
			t.Errorf("%s: got %s, want %s", values, got, want)
		}
		declared, err := Locate("", []byte(file)).editedAfterDeclaration(nil)
		if long := cured(t, declared); err != nil || !reflect.DeepEqual([]any{long.Charter, long.Plans}, []any{s.Charter, s.Plans}) {
			t.Errorf("%s: the declaration has another meaning (%v):\n%s", values, err, declared)
		}
	}
}

func TestShortFormsRefuse(t *testing.T) {
	for file, want := range map[string]string{
		withTexts("{x: [north, soth]}"):                       `did you mean "south"?`,
		withTexts("{x: 1, X: 2}"):                             "duplicate",
		withTexts("{x: [[a]]}"):                               "only plain values",
		withTexts("{x: 5,000}"):                               "a comma ends the value",
		withTexts("{x: " + strings.Repeat("a", 70_000) + "}"): "bytes",
		withTexts("{x: 1}") + "terms:\n":                      "unknown term",
		withTexts("[A b]") + "Terms: {a-b: {flag: true}}\n":   "expected a mapping",
		shortFile + "name: a\ntitle: b\n":                     `"name" is an alias for "title"`,
		shortFile + "procedures: {a: {rule: 2/3}}\n":          "cannot be used together",
		manyTerms(maxTerms + 1):                               "at most 2000",
	} {
		if _, err := Parse("-", []byte(file)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%.300s: got %.300v, want %q", file, err, want)
		}
	}
}

func TestAProcedureInAPlanMovesUpInOneRound(t *testing.T) {
	_, err := Parse("-", []byte(withTexts("[A]", "[B], procedure: {rule: 2/3}")))
	const top = "procedures: {talks: {rule: majority, window: 5d}, for-p1: {rule: 2/3, window: 5d}}"
	if !containsInOrder(fmt.Sprint(err), "procedure: talks in p0 and procedure: for-p1 in p1 … "+top) {
		t.Errorf("got %v", err)
	}
	cured(t, strings.Replace(withTexts("[A], procedure: talks", "[B], procedure: for-p1"), shortProcedure, top+"\n", 1))
}

func TestAnOwnRuleComesFirst(t *testing.T) {
	for _, own := range []string{"rules: {majority: {yes: 1}}", "Rules: {Majority: {yes: 1}}"} {
		if r := cured(t, shortFile+own).Charter.Procedures[0].Stages[0].Rule; r.Kind != terms.RuleYes {
			t.Errorf("%s: got the rule %s", own, r)
		}
	}
}

func TestSlipsInInferredNames(t *testing.T) {
	for texts, want := range map[string]bool{
		"{buffer: 1}|{bufer: 2}": true, "{buffer: 1}|{bufefr: 2}": true, "{zone: 1}|{zine: 2}": true,
		"{phase1: 1}|{phase2: 2}": false, "{zone_a: 1, zone_b: 2}": false, "{aid: 1}|{air: 2}": false, "{east: 1}|{seat: 2}": false,
	} {
		warned := false
		for _, w := range cured(t, withTexts(strings.Split(texts, "|")...)).Warnings {
			warned = warned || w.Misread
		}
		if warned != want {
			t.Errorf("%s: warned is %v", texts, warned)
		}
	}
}

func TestAValueThatLosesItsEnd(t *testing.T) {
	for term, want := range map[string]int{"annex: 1.10": 1, "annex: 10": 0, "annex: 1.1": 0,
		"gate: Gate #4": 1, "- Open gate #4": 1, "gate: Gate # the 4th": 0, `gate: "Gate #4"`: 0} {
		s := cured(t, withTexts()+"  p:\n    terms:\n      "+term+"\nscript: [{at: 0h, propose: p, by: isle}]")
		if len(s.Warnings) != want {
			t.Errorf("%s: got %v", term, s.Warnings)
		}
	}
}

func TestIDOfAFileWithoutOne(t *testing.T) {
	for file, want := range map[string]string{
		"a/My talks (2).yaml": "my-talks-2", "Río.yml": "Río", "-": "untitled", "": "untitled", "!.yaml": "untitled",
		strings.Repeat("ab ", 40): strings.Repeat("ab-", 19) + "ab",
	} {
		s, err := Parse(file, []byte(shortFile))
		if err != nil || s.ID != want || cured(t, string(WithID([]byte(shortFile), s.ID))).ID != want {
			t.Errorf("%q: got %v, %v, want %s", file, s, err, want)
		}
	}
}

func TestAnEditWritesNoMoreThanItMust(t *testing.T) {
	withVeto := strings.Replace(shortFile, "majority", "majority, veto: [north, south]", 1)
	withLimit := strings.Replace(shortFile, "[north,", "[{north: {policy: {red_lines: {monitors: UN}}}},", 1)
	const rule = "procedures talks stages 0 rule"
	for _, x := range [][4]string{
		{shortFile, "plans truce terms buffer", "15", "{buffer: 15 km, monitors: UN}"},
		{shortFile, "procedures second", "{rule: 2/3}", "procedures: {talks: {rule: majority, window: 5d}, second: {rule: 2/3}}"},
		{withVeto, rule, `{all: [{share: "> 50%"}, {no_objection_from: north}]}`, "rule: majority, veto: [north], window"},
		{withVeto, rule, "{all: [{share: 40%}, {no_objection_from: [north, south]}]}", "rule: {share: 40%}, veto: [north, south]"},
		{shortFile, "capitals lake", "{}", "capitals: [north, south, isle, lake]"},
		{withLimit, "capitals south name", "S", "{monitors: UN}}}, south: {name: S}, isle: {}}"},
		{withVeto, rule, "{yes: 2}", "rule: {yes: 2}, decides: at-close, window"},
		{withLimit, "plans truce terms monitors", "None", "\nterms: {buffer: {quantity: 10..20, unit: km}, monitors: {choice: [UN, None]}}"},
		{withTexts("[A b, A b!]", "[C d]"), "plans p1 terms a-b-2", "true", `[C d, "A b!"]`},
		{withTexts("[A b]", "{x: 1 km}"), "plans p0 terms x", "1", "{A b: true, x: 1 km}"},
	} {
		got, err := Locate("", []byte(x[0])).Edited(Edit{Path: strings.Fields(x[1]), Values: []string{x[2]}})
		if err != nil || !strings.Contains(got, x[3]) {
			t.Errorf("%s: want %s, got %v:\n%s", x[1], x[3], err, got)
		}
	}
}

func TestAnInheritedEndGetsNoWarning(t *testing.T) {
	file := withTexts("{length: 14d}, lasts: length", "{length: 7d}, based_on: p0") + "script: [{at: 0h, propose: p1, by: isle}]"
	if warnings := cured(t, file).Warnings; len(warnings) > 0 {
		t.Error(warnings)
	}
}

func manyTerms(n int) string {
	var b strings.Builder
	b.WriteString(withTexts() + "  truce:\n    terms:\n")
	for i := range n {
		fmt.Fprintf(&b, "      article%d: %s\n", i, []string{"yes", "30d", "10 km", "UN", "[isle]"}[i%5])
	}
	return b.String()
}

func BenchmarkParse(b *testing.B) {
	_, truce, _ := Open("one-month-truce")
	for _, x := range [][2]string{{"one-month-truce", string(truce)}, {"infer-200", manyTerms(200)}, {"infer-2000", manyTerms(2000)}} {
		b.Run(x[0], func(b *testing.B) {
			for b.Loop() {
				if _, err := Parse("-", []byte(x[1])); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

func TestWordsSayHowToDeclareAValue(t *testing.T) {
	file := withTexts("{length: 14d, guards: [isle]}", "[No drones!]")
	s := cured(t, file)
	words := NewWords(&s.Charter, s.Plans)
	words.File = func() []byte { return []byte(file) }
	_, err := words.Move("amend", "isle", "{amend: p0, set: {length: 9d, guards: [north]}}")
	const want = `terms: {length: {duration: [14d, 9d]}, guards: {set: [isle, north]}, no-drones: {flag: true, title: "No drones!"}}, ` +
		"and under plans.p1: terms: {no-drones: true}"
	if !errors.Is(err, ErrUndeclared) || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %v", err)
	}
	if m, err := words.Move("veto", "isle", "{veto: p1, citing: No drones!}"); err != nil || m.Citing[0] != "no-drones" {
		t.Errorf("got %v, %v", m, err)
	}
}

func TestAHintFitsWhatIsWritten(t *testing.T) {
	withRule := func(rule string) string { return strings.Replace(shortFile, "majority", rule, 1) }
	withNeeds := func(file, needs string) string {
		return strings.Replace(file, "[north,", "[{north: {policy: {needs: "+needs+"}}},", 1)
	}
	const outsider = ", members: [north, south], veto: isle"
	for _, x := range [][2]string{
		{withRule("majorty"), `did you mean "majority"?`},
		{withRule("4"), `use "rule: majority" for more than half`},
		{withRule("0"), `use "rule: majority" for more than half`},
		{withRule("unanimous" + outsider), "also use rule: {consent_of: [north, south]}"},
		{withRule("2/3" + outsider), "also use rule: {share: 2/3, among: [north, south]}"},
		{withTexts("{x: {}}"), "missing value"},
		{withTexts("{x: {a: 1, b: 2}}"), "for each part: terms: {x_a: 1, x_b: 2}"},
		{withNeeds(withTexts("[A b]"), "{aid: yes}"), "add to the scenario: terms: … and under plans.p0: terms: {a-b: true}"},
	} {
		if _, err := Parse("-", []byte(x[0])); !containsInOrder(fmt.Sprint(err), x[1]) {
			t.Errorf("%s: got %v, want %q", x[0], err, x[1])
		}
	}
}

func TestALongPathLeadsToTheShortForm(t *testing.T) {
	places := Locate("", []byte(strings.Replace(shortFile, "set: {buffer", "reason: Why, terms: {Buffer", 1)+"name: A\ndescription: B\n"))
	for long, want := range map[string]string{
		"title": "name", "about": "description", "script 1": "script 1", "script 1 saying": "script 1 reason",
		"script 1 set buffer": "script 1 terms Buffer", "capitals": "capitals", "procedures": "procedures",
		"procedures talks stages": "procedure stages", "procedures talks stages 0 window": "procedure window",
	} {
		if got := strings.Join(places.writtenPath(strings.Fields(long)), " "); got != want {
			t.Errorf("%s: got %s, want %s", long, got, want)
		}
	}
}

func TestWhatAPersonMustChange(t *testing.T) {
	for _, x := range [][4]string{ // a file, a path, its new value, and the edits
		{shortFile, "plans truce terms buffer", "15", "[plans truce terms buffer] [15 km]"},
		{shortFile, "terms", "{}", "[terms] [{}]"},
		{withTexts("{x: yes}"), "terms x title", "X", "[terms] [{x: {flag: true}}][terms x title] [X]"},
		{withTexts("[A b, C d]"), "plans p0 terms a-b", "false", "[plans p0 terms] [{A b: false, C d: true}]"},
	} {
		got := ""
		for _, e := range Locate("", []byte(x[0])).AsWritten(Edit{Path: strings.Fields(x[1]), Values: []string{x[2]}}) {
			got += fmt.Sprint(e.Path, e.Values)
		}
		if got != x[3] {
			t.Errorf("%s: got %s, want %s", x[1], got, x[3])
		}
	}
}

func TestWhichOutcomesAnExpectationAllows(t *testing.T) {
	for expected, want := range map[terms.Outcome]bool{"": true, Failed: true, terms.Vetoed: true, terms.Lapsed: false} {
		if got := (&Expectation{Outcome: expected}).Allows(terms.Vetoed); got != want {
			t.Errorf("%q allows a veto: %v", expected, got)
		}
	}
}

func TestSentencesWithOneIDAreNumbered(t *testing.T) {
	all := cured(t, withTexts("[A b, A b!, A b!!]")).Charter.Terms
	if got := fmt.Sprint(namesOf(all, func(x *terms.Term) string { return x.ID })); got != "[a-b a-b-2 a-b-3]" {
		t.Errorf("got %s", got)
	}
}

func TestAVetoIsOneMoreKeyOfItsRule(t *testing.T) {
	for rule, want := range map[string]int{"{yes: 1, quorum: 2}": 3, "{all: [{yes: 1}, {quorum: 2}]}": 2} {
		s := cured(t, strings.Replace(shortFile, "majority", rule+", veto: north", 1))
		if got := s.Charter.Procedures[0].Stages[0].Rule; len(got.Rules) != want {
			t.Errorf("%s: got %s, want %d clauses", rule, got, want)
		}
	}
}
