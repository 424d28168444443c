package parser_test

import (
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

// TestParse checks the scenario that Parse returns for testdata/one-month-truce.yaml.
func TestParse(t *testing.T) {
	src, err := os.ReadFile("testdata/one-month-truce.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s, err := parser.Parse("testdata/one-month-truce.yaml", src)
	if err != nil {
		t.Fatal(err)
	}
	c := &s.Charter
	testutil.CheckEqual(t, "id, conference and title", []string{s.ID, c.Conference, s.Title}, []string{"one-month-truce", "one-month-truce",
		"A one-month truce in the air, at sea and on energy infrastructure"})
	testutil.CheckEqual(t, "start, start of the charter, horizon and end", []string{s.Start.String(), c.Start.String(), s.Horizon.String(), s.End().String()},
		[]string{"2025-03-02T15:00:00Z", "2025-03-02T15:00:00Z", "30d", "2025-04-01T15:00:00Z"})
	testutil.CheckEqual(t, "seed", s.Seed, int64(1))
	testutil.CheckEqual(t, "kyiv", *c.Capital("kyiv"), terms.Capital{ID: "kyiv", Name: "Kyiv", Role: terms.Belligerent,
		Weights: []terms.Weight{{Name: "population", Value: terms.Int(38)}}})
	testutil.CheckEqual(t, "groups", c.Groups, []terms.Group{{Name: "belligerents", Capitals: []string{"kyiv", "moscow"}}})
	testutil.CheckEqual(t, "terms", c.Terms, []terms.Term{
		{ID: "truce.air", Kind: terms.KindFlag, Title: "No attacks from the air"},
		{ID: "truce.duration", Kind: terms.KindDuration, Durations: []terms.Duration{14 * terms.Day, 30 * terms.Day, 60 * terms.Day}},
		{ID: "force", Kind: terms.KindChoice, Options: []string{"none", "un", "coalition", "nato"}},
		{ID: "troops", Kind: terms.KindQuantity, Max: terms.Int(30000), Step: terms.Int(1000), Unit: "people"},
		{ID: "line", Kind: terms.KindChoice, Options: []string{"current", "pre-2022"}, ReservedTo: []string{"kyiv", "moscow"}},
	})
	testutil.CheckEqual(t, "procedure", *c.Procedure("plan"), terms.Procedure{Name: "plan", OnAmendment: terms.Restart, Stages: []terms.Stage{
		{Name: "drafting", Members: []string{"london", "paris", "kyiv"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}, Window: 5 * terms.Day},
		{Name: "parties", Members: []string{"kyiv", "moscow", "washington"}, Window: 20 * terms.Day, Decides: terms.WhenWon,
			Rule: terms.Rule{Kind: terms.RuleAll, Rules: []terms.Rule{
				{Kind: terms.RuleConsentOf, Capitals: []string{"kyiv", "moscow"}},
				{Kind: terms.RuleNoObjectionFrom, Capitals: []string{"washington"}},
			}}},
	}})
	testutil.CheckEqual(t, "plan", s.Plan("truce").Draft, terms.Draft{Title: "The Paris text", Procedure: "plan", Terms: []terms.Setting{
		{Term: "force", Value: terms.Choice("coalition")},
		{Term: "troops", Value: terms.Quantity(terms.Int(10000))},
		{Term: "truce.air", Value: terms.Flag(true)},
		{Term: "truce.duration", Value: terms.Span(30 * terms.Day)},
	}, LastsTerm: "truce.duration"})
	testutil.CheckEqual(t, "moscow and its policy", s.Parties[3], model.Party{Capital: "moscow", Policy: &model.Policy{
		RepliesIn: model.Span{Min: 12 * terms.Hour, Max: 36 * terms.Hour},
		RedLines: [][]terms.Test{{{Term: "force", Op: terms.OpIn,
			Values: []terms.Value{terms.Choice("coalition"), terms.Choice("nato")}}}},
		Needs:     [][]terms.Test{{{Term: "truce.duration", Op: terms.OpAtLeast, Values: []terms.Value{terms.Span(30 * terms.Day)}}}},
		Otherwise: model.AnswerConsent,
	}})
	var lines []string
	for _, x := range s.Script {
		lines = append(lines, x.Text)
	}
	for _, x := range s.Expect {
		lines = append(lines, x.Text)
	}
	testutil.CheckEqual(t, "texts of the script and the expectations", lines, []string{
		"at 0h: propose truce by paris",
		"at 6h: consent truce by london and kyiv",
		"at 2d: veto truce by moscow, citing [force]",
		"at 3d: amend truce by london, set {force: un}, drop [troops]",
		"at 4d: consent truce by washington, if {pledged: {force: {by_at_least: 5}}}",
		"at 5d: cut [kyiv, washington]",
		"when truce is adopted, after 1h: heal [kyiv, washington]",
		"truce is adopted within 10d",
	})
}

func TestDefaults(t *testing.T) {
	s, err := parser.Parse("-", []byte("scenario: x\ncapitals:\n  tel-aviv:\n  paris: {name: Paris, voter: false}\n"))
	if err != nil {
		t.Fatal(err)
	}
	testutil.CheckEqual(t, "start", s.Start.String(), "2025-01-01T00:00:00Z")
	testutil.CheckEqual(t, "horizon", s.Horizon, 30*terms.Day)
	testutil.CheckEqual(t, "seed", s.Seed, int64(1))
	testutil.CheckEqual(t, "capitals", s.Charter.Capitals, []terms.Capital{
		{ID: "tel-aviv", Name: "Tel Aviv", Role: terms.Mediator},
		{ID: "paris", Name: "Paris", Role: terms.Mediator, NonVoter: true},
	})
	testutil.CheckEqual(t, "parties", s.Parties, []model.Party{{Capital: "tel-aviv"}, {Capital: "paris"}})
	testutil.CheckEqual(t, "warnings", s.Warnings, []model.Problem(nil))

	s = mustParse(t, "start: 2025-03-02\nhorizon: 1w2d\nseed: -7\nsources: [a, b]\nabout: |\n  x\n  y\n")
	testutil.CheckEqual(t, "start", s.Start.String(), "2025-03-02T00:00:00Z")
	testutil.CheckEqual(t, "horizon", s.Horizon, 9*terms.Day)
	testutil.CheckEqual(t, "seed", s.Seed, int64(-7))
	testutil.CheckEqual(t, "sources", s.Sources, []string{"a", "b"})
	testutil.CheckEqual(t, "about", s.About, "x\ny")
	testutil.CheckEqual(t, "stage", s.Charter.Procedures[0].Stages[0].Name, "drafting")
}

func TestNotAScenario(t *testing.T) {
	for src, want := range map[string]string{
		"":                                    "the file is empty",
		"# nothing\n":                         "the file is empty",
		"---\n---\n":                          "the file is empty",
		"~":                                   "the file is empty. ",
		"hello":                               "a scenario must be a mapping",
		"[a]":                                 "a scenario must be a mapping",
		"a: b\n---\nc: d\n":                   "-:3:1: unexpected second YAML document",
		"a: [\n":                              "invalid YAML",
		"a: b: c":                             "invalid YAML",
		"é: \xff":                             "-:1:4: the file is not UTF-8",
		"a: \ufffd":                           "-:1:4: a character was lost",
		"{\\rtf1 a: b}":                       "rich text",
		"a: \x00":                             "-:1:4: the file is not UTF-8",
		"\x1b[31m":                            "-:1:1: unexpected control character 0x1b",
		strings.Repeat("#", syntax.MaxSize+1): "the file is too large (limit: 1048576 bytes)",
		"a: &a [*a]":                          "unknown alias *a",
		"groups: {a: {<<: {<<: {}}}}":         `"capitals" is missing`,
	} {
		s, err := parser.Parse("-", []byte(src))
		if err == nil || s != nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the file %.40q: got the scenario %v and the error %v, want no scenario, and an error that contains %q", src, s, err, want)
		}
	}
}

// TestClass checks the keys that are only for a class of students, and the titles of a term's
// options.
func TestClass(t *testing.T) {
	s := mustParse(t, classFile)
	force := s.Charter.Term("force")
	testutil.CheckEqual(t, "options", [][]string{force.Options, force.Titles}, [][]string{{"none", "un", "3"}, {"", "The UN", "Three states"}})
	testutil.CheckEqual(t, "labels", []string{force.Label(terms.Choice("none")), force.Label(terms.Choice("un"))}, []string{"none", "The UN"})
	testutil.CheckEqual(t, "briefs", []string{s.Brief, s.Parties[0].Brief, s.Parties[1].Brief}, []string{"Two states share a strait.", "You need the grain.", ""})
	testutil.CheckEqual(t, "news", s.News, []model.News{{Text: "A storm sinks two boats.", Left: 10 * terms.Minute, To: []string{"kyiv", "moscow"}}, {Text: "The harvest was good."}})
	testutil.CheckEqual(t, "talk", s.Talk, 40*terms.Minute)
	testutil.CheckEqual(t, "questions", s.Questions, []string{"Who gave more?", "Was there a better text?"})
	testutil.CheckEqual(t, "citing", s.Script[0].Move.Citing, []string{"force", "truce"})
	testutil.CheckEqual(t, "default brief", mustParse(t, "about: A strait.").Brief, "A strait.")
}
