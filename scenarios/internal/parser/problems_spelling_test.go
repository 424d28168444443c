package parser_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestSpelledValues(t *testing.T) {
	checkSpellings(t, [][]string{
		{"2025-03-01", "1 March 2025", "01.03.2025", "March 1, 2025"},
		{"2025-03-02T15:00:00Z", "2025-03-02 15:00", "2 March 2025 17:00 +02:00"},
		{"window: 14d", "window: 2 weeks", "window: a fortnight"},
		{"1d..2d", "1-2 days", "24 hours to 2 days"},
		{"troops: 5000", "troops: 5 000", "troops: 5k", "troops: 5000 soldiers", "troops: 5.00E+03"},
		{"0..10000", "0 to 10 000", "0…10000", "0...10000"},
		{`"> 6000"`, "more than 6k", "“> 6000”", "> 6000", "'>6 000'"},
		{"65%", "≥ 65 %", "at least 65 percent", ">= 65%"},
		{"2/3", "two thirds", "⅔"},
		{"flag: true", "flag: yes"},
	})
}

// TestTwoMeaningsWarn checks spellings that older files may have: they keep their meaning, with a warning.
func TestTwoMeaningsWarn(t *testing.T) {
	const file = `scenario: x
start: 2025-03-01
capitals: {north: , isle: , south: {policy: {red_lines: [{troops: 7}, {tax: 1}]}}}
terms: {troops: {quantity: 0..10000}, tax: {quantity: 0..5}}
procedures: {p: {stages: [{rule: {quorum: 3, yes: 1}}]}}
plans: {truce: {terms: {troops: 5000, tax: 2}}}
script: [{at: 0h, propose: truce, by: isle}]
`
	for _, c := range []struct{ old, written, same, warning string }{
		{"at: 0h", `at: "2 March 2025, 10:00–12:00"`, "at: 2025-03-02 22:00", "UTC offset"},
		{"at: 0h", "at: 2025-03-02 9:00 - 11:30", "at: 2025-03-02 20:30", "UTC offset"},
		{"at: 0h", "at: 2025-03-02 10:00 -05:00", "at: 2025-03-02 15:00", ""},
		{"at: 0h", "at: 2025-03-02T03:00-05:00", "at: 2025-03-02 08:00", ""},
		{"at: 0h", "at: 2m", "at: 2min", "2mo for months"},
		{"at: 0h", "at: 30m", "at: 30min", ""},
		{"troops: 7", `troops: "> 12.000"`, `troops: "> 12"`, "or 12000 if not"},
		{"troops: 7", "troops: 12.500 or less", `troops: "<= 12.5"`, "or 12500 if not"},
		{"troops: 5000", "troops: 12.000", "troops: 12", "or 12000 if not"},
		{"tax: 2", "tax: 1.125", "tax: 1.1250", ""},
		{"troops: 7", `troops: "2500,5000"`, "troops: 2500.5", "[2500, 5000]"},
		{"tax: 1", `tax: "2,75"`, "tax: 2.75", ""},
		{"quorum: 3", "quorum: at least 1", "quorum: 100%", `"quorum: 1" for one member`},
		{"quorum: 3", "quorum: 1 or more", "quorum: 100%", `"quorum: 1" for one member`},
		{"quorum: 3", "quorum: at least 2", "quorum: 2", ""},
		{"quorum: 3", "quorum: more than 2", "quorum: 3", ""},
		{"quorum: 3", "quorum: 1.0", "quorum: 100%", ""},
	} {
		src := strings.Replace(file+"format: 1\n", c.old, c.written, 1)
		s, err := parser.Parse("-", []byte(src))
		if err != nil {
			t.Errorf("%s: %v", c.written, err)
			continue
		}
		doubts := slices.DeleteFunc(s.Warnings, func(w model.Problem) bool { return !w.Misread })
		if (len(doubts) == 0) != (c.warning == "") || c.warning != "" && !strings.Contains(doubts[0].Text+doubts[0].Hint, c.warning) {
			t.Errorf("%s: got the warnings %v, want %q", c.written, doubts, c.warning)
		}
		if meaning(t, src) != meaning(t, strings.Replace(file+"format: 1\n", c.old, c.same, 1)) {
			t.Errorf("%s does not mean %s", c.written, c.same)
		}
	}
}

// TestSignsOfYAML checks values that begin with a sign to which YAML gives a meaning of its own.
func TestSignsOfYAML(t *testing.T) {
	with := func(old, new string) string { return strings.Replace(river, old, new, 1) }
	if got := meaning(t, with(`"> 6000"`, "!= 6000")); got != meaning(t, with(`"> 6000"`, `"!= 6000"`)) {
		t.Errorf("!= without quotes: got %.400s", got)
	}
	for src, want := range map[string]string{
		with(`"> 6000"`, "! 6000"):                          `read as "6000"`,
		with("Nobody shoots", "&Co shoots"):                 `read as "shoots"`,
		with("Nobody shoots", "&a x") + "questions: [*a]\n": "",
	} {
		s, err := parser.Parse("-", []byte(src+"format: 1\n"))
		if err != nil {
			t.Fatal(err)
		}
		doubts := slices.DeleteFunc(s.Warnings, func(w model.Problem) bool { return !w.Misread })
		if (len(doubts) == 0) != (want == "") || want != "" && !strings.Contains(doubts[0].Text, want) {
			t.Errorf("got the warnings %v, want %q", doubts, want)
		}
	}
}

func TestSpelledWords(t *testing.T) {
	checkSpellings(t, [][]string{
		{"by: north}", "by: North}", "by: NORTH\u200b}", "by: “north”}", "By: north}"},
		{"role: belligerent", "Role: Belligerent", "role: ｂｅｌｌｉｇｅｒｅｎｔ"},
		{"capitals:\n  north: {role", "Capitals:\n  north\u200e: {ROLE"},
		{"red_lines: [{observers: isle}", "Red lines: [{Observers: Isle}", "red-lines: [{observers: isle}"},
		{"[north, south]", "north, south", "North and South", "[North, South]"},
		{"[14d, 30d, 90d]", "14d, 30d, 90d", "[2 weeks, 30 days, 90 days]"},
		{"{yes: 2}", "{true: 2}"},
		{"of: population", "of: Population"},
		{"consent_of: parties", "consent_of: Parties"},
		{"lasts: length", "lasts: Length"},
		{"consent: truce", "Consent: Truce"},
		{"{plan: truce, is: open}", "{Plan: Truce, is: Open}"},
		{"{plan: truce, outcome: adopted}", "{Plan: Truce, Outcome: Adopted}"},
	})
	many := func(north string) string {
		return meaning(t, strings.Replace(river, "script:\n", "script:\n"+strings.Repeat("  - {at: 0h, say: x, by: "+north+"}\n", 3*syntax.MaxProblems), 1))
	}
	if got := many("North"); got != many("north") {
		t.Errorf("North in many steps: got %.400s", got)
	}
}

func TestIDs(t *testing.T) {
	for written, want := range map[string]string{
		"दिल्ली": "दिल्ली", "กรุงเทพฯ": "กรุงเทพฯ", "နေပြည်တော်": "နေပြည်တော်", "சென்னை": "சென்னை", "دِمَشْق": "دِمَشْق", "می\u200cرود": "می\u200cرود", "bogota\u0301": "bogotá",
		strings.Repeat("ก", syntax.MaxID): strings.Repeat("ก", syntax.MaxID),
	} {
		for _, pair := range [][2]string{{written, want}, {want, written}} {
			s, err := parser.Parse("-", []byte("scenario: x\ncapitals: ["+pair[0]+", b]\nscript: [{at: 0h, say: x, by: "+pair[1]+"}]"))
			if err != nil || s.Charter.Capitals[0].ID != want || s.Script[0].By[0] != want {
				t.Errorf("%q: got %v, want the id %q", pair, err, want)
			}
		}
	}
}

func TestMeant(t *testing.T) {
	_, err := parser.Parse("-", []byte(strings.NewReplacer("horizon", "horizont", "by: isle", "by: ilse").Replace(river)))
	var wrong *model.Errors
	if !errors.As(err, &wrong) || !slices.Equal(syntax.NamesOf(wrong.Problems, func(p *model.Problem) string { return p.Meant }), []string{"horizon", "isle", "isle"}) {
		t.Errorf("got %v, want problems that mean horizon, isle and isle", err)
	}
}

// TestOneMessage checks that a mistake gives one message, and that it has certain words.
func TestOneMessage(t *testing.T) {
	for _, c := range [][3]string{
		{"horizon: 120d", "horizon: 1d", "up to line 37"},
		{"horizon: 120d", "horizon: soon", "invalid duration"},
		{"start: 2025-03-01", "start: 02/03/2025", "is ambiguous"},
		{"start: 2025-03-01", "start: 1 mars 2025", "English"},
		{"2025-03-02T15:00:00Z", "2 février 2025", "English"},
		{"2025-03-02T15:00:00Z", "2 марта 2025 15:00", "English"},
		{"2025-03-02T15:00:00Z", "31 Feb. 2025", "day does not exist"},
		{"2025-03-02T15:00:00Z", "2025-03-02 14:00-16:00", "a single time"},
		{"terms:\n", "trems:\n", `did you mean "terms"?`},
		{"capitals:", "countries:", `did you mean "capitals"?`},
		{"    by: north", "    bye: north", `did you mean "by"?`},
		{"  truce:", "  truce!:", "rename it to truce throughout the file"},
		{"  north:", "  bogotá: \n  bogota\u0301: \n  north:", "duplicate"},
		{"title: Nobody shoots", "title: a\n    Title: b", `did you mean "title"?`},
		{"population: 12", "population: 2,5", "population: 2.5"},
		{"population: 12", "population: 1,400,000,000", "population: 1400000000"},
		{"population: 12", "population: 3 trillion", "add up to more than"},
		{"troops: 5000", "troops: 5,000", "troops: 5000 or, if the comma is a decimal separator, troops: 5"},
		{`"> 6000"`, "> 6,000", "is ambiguous"},
		{"0..10000", "0..10,000", "quantity: 0..10000"},
		{"65%", "66,7%", "share: 66.7%"},
		{"2025-03-02T15:00:00Z", "March 2, 2025", `at: "March 2, 2025"`},
		{"[none, un, isle]", "{none: , isle: , un: The UN, the EU and NATO}", "a comma ends the title"},
		{"horizon: 120d", "horizon: 120d\nquestions:\n  - Who won: North or South?", "quote values that contain a colon"},
		{"[none, un, isle]", `[none, isle, "\e[31m"]`, `\x1b[31m`},
	} {
		src := strings.Replace(river, c[0], c[1], 1)
		if c[1] == "  truce!:" {
			src = strings.ReplaceAll(river, "truce", "truce!")
		}
		_, err := parser.Parse("-", []byte(src))
		if wrong := (*model.Errors)(nil); !errors.As(err, &wrong) || len(wrong.Problems) != 1 || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q: got %v, want one message with %q", c[1], err, c[2])
		}
	}
}

// TestHintsKeepTheMeaning writes random values carelessly. It does what the hint says, and checks
// that the file then means what its author meant. If the hint names two ways, one must be right.
func TestHintsKeepTheMeaning(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it parses many files")
	}
	random := rand.New(rand.NewPCG(3, 4))
	words := func() string {
		all := []string{"Peace", "at last,", "now:", "[draft]", `"we"`, "*all*", "don't", "50%", "1,500", "a\\b", "Zoë"}
		random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		return strings.Join(all[:2+random.IntN(4)], " ") + " end"
	}
	grouped := regexp.MustCompile(`(\d)(\d{3})\b`)
	applied := 0
	for range 300 {
		n, text := strconv.Itoa(10000+random.IntN(1<<random.IntN(30))), words()
		thousands := grouped.ReplaceAllString(grouped.ReplaceAllString(grouped.ReplaceAllString(n, "$1,$2"), "$1,$2"), "$1,$2")
		decimal := fmt.Sprintf("%d.%d", 1+random.IntN(60), 1+random.IntN(999))
		c := [][4]string{ // the key, its value in river, what is written, and what is meant
			{"population", "12", thousands, n},
			{"population", "12", strings.Replace(decimal, ".", ",", 1), decimal},
			{"quantity", "0..10000", "0.." + thousands, "0.." + n},
			{"share", "65%", strings.Replace(decimal, ".", ",", 1) + "%", decimal + "%"},
			{"title", "Nobody shoots", text, strconv.Quote(text)},
			{"title", "Who watches the border", text, strconv.Quote(text)},
		}[random.IntN(6)]
		with := func(value string) string { return strings.Replace(river, c[0]+": "+c[1], c[0]+": "+value, 1) }
		want := meaning(t, with(c[3]))
		var wrong *model.Errors
		if _, err := parser.Parse("-", []byte(with(c[2]))); !errors.As(err, &wrong) {
			if meaning(t, with(c[2])) != want {
				t.Errorf("%s: %s is read as something else, without a message", c[0], c[2])
			}
			continue
		}
		ways := strings.Split(wrong.Problems[0].Hint, c[0]+": ")[1:]
		applied += min(1, len(ways))
		if len(ways) > 0 && !slices.ContainsFunc(ways, func(way string) bool {
			value, _, _ := strings.Cut(way, " or, ")
			return meaning(t, with(value)) == want
		}) {
			t.Errorf("%s: %s gets a hint that leads to another value: %s", c[0], c[2], wrong.Problems[0].Hint)
		}
	}
	if applied < 200 {
		t.Errorf("only %d hints were applied", applied)
	}
}
