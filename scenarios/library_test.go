package scenarios_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// openScenario returns a scenario of the library, and the text of its file.
func openScenario(t *testing.T, id string) (*model.Scenario, string) {
	t.Helper()
	file, src, err := scenarios.Open(id)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(file, src)
	if err != nil {
		t.Fatal(err)
	}
	return s, string(src)
}

// firstExample is a short form of one-month-truce, which has the background and the sources. The README prints all of it.
const firstExample = "march-truce"

func TestTheFirstExampleIsBuiltIn(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{firstExample, "scenarios/examples/march-truce.yaml"} {
		if s, _ := openScenario(t, name); s.ID != scenarios.All()[0] {
			t.Errorf("%s opens %s, which is not the first scenario", name, s.ID)
		}
	}
}

func TestLibrary(t *testing.T) {
	ids := strings.Join(scenarios.Library(), " ")
	for _, id := range []string{"one-month-truce", "lancaster-house", "coalition-of-the-willing", "moscow-red-line",
		"minerals-and-backstop", "oval-office-rift", "washington-august", "temporary-pause", "security-council-vote",
		"eu-council-vote"} {
		if !strings.Contains(" "+ids+" ", " "+id+" ") {
			t.Errorf("the library has no %s; it has %s", id, ids)
		}
	}
}

// TestShelves checks that each scenario is on one shelf, and that the title of a real case names
// its conflict and year.
func TestShelves(t *testing.T) {
	var shelved []string
	namesConflict := regexp.MustCompile(`^[A-Z][A-Za-z ]+ \d{4}: `)
	for _, shelf := range scenarios.Shelves() {
		isInvented := shelf.Name == "invented" || shelf.Name == "raft"
		shelved = append(shelved, shelf.IDs...)
		for _, id := range shelf.IDs {
			if id == firstExample {
				continue
			}
			if s, _ := openScenario(t, id); namesConflict.MatchString(s.Title) == isInvented {
				t.Errorf("%s is %s, and has the title %q", id, shelf.Name, s.Title)
			}
		}
	}
	if got, want := slices.Sorted(slices.Values(shelved)), slices.Sorted(slices.Values(scenarios.All())); !slices.Equal(got, want) {
		t.Errorf("the shelves have %v, want %v", got, want)
	}
}

// persons matches names of persons. The scenarios must name only capitals.
var persons = regexp.MustCompile(`(?i)\b(badenoch|costa|fidan|healey|hegseth|kuenssberg|lavrov|leyen|macron|mandelson|` +
	`meloni|merz|putin|reeves|rubio|rutte|scholz|starmer|trudeau|trump|tusk|vance|zaluzhnyi|zelensky+|charles|keir)\b`)

func TestLibraryFiles(t *testing.T) {
	for _, id := range scenarios.All() {
		t.Run(id, func(t *testing.T) {
			s, src := openScenario(t, id)
			for _, w := range s.Warnings {
				t.Errorf("unexpected warning: %s:%d: %s: %s", w.File, w.Pos.Line, w.Path, w.Text)
			}
			if s.ID != id {
				t.Errorf("the file %s.yaml has the scenario %s, want the same name", id, s.ID)
			}
			if s.Title == "" || s.About == "" && id != firstExample {
				t.Error("the scenario has no title, or no text under \"about\"")
			}
			if len(s.Sources) == 0 && id != firstExample {
				t.Error("the scenario has no sources")
			}
			if len(s.Expect) == 0 {
				t.Error("the scenario has no expectations")
			}
			if name := persons.FindString(src); name != "" {
				t.Errorf("the scenario names the person %q, want only capitals", name)
			}
		})
	}
}

func TestLibraryExpectations(t *testing.T) {
	for _, id := range scenarios.All() {
		s, _ := openScenario(t, id)
		hasResult := map[string]bool{}
		var note func(all []model.Expectation)
		note = func(all []model.Expectation) {
			for _, e := range all {
				if e.At != nil {
					continue
				}
				hasResult[e.Plan] = hasResult[e.Plan] || e.Outcome != "" || e.Agreement != ""
				note(e.All) // a part for each plan or node
			}
		}
		note(s.Expect)
		for i := range s.Plans {
			if !hasResult[s.Plans[i].ID] {
				t.Errorf("%s: no expectation about the final state of the plan %s", id, s.Plans[i].ID)
			}
		}
	}
}

// TestInstitutions checks the members and the voting rules of two institutions.
func TestInstitutions(t *testing.T) {
	for _, test := range []struct {
		id, weight string // weight: the name of the weight to check, such as "population"
		members    int
		sum        string // the weights of all members, added up
		group      string
		size       int               // the number of capitals in the group
		rules      map[string]string // the rule of each plan's only stage, in words
	}{
		{
			id: "security-council-vote", members: 15, group: "permanent", size: 5,
			rules: map[string]string{
				"surface": "9 or more consent, and no objection from beijing, london, moscow, paris, washington",
				"agenda":  "9 or more consent",
			},
		},
		{
			id: "eu-council-vote", members: 27, weight: "population", sum: "100.01", group: "large", size: 3,
			rules: map[string]string{
				"tone": "(at least 55% of the members consent, and consents hold at least 65% of population), " +
					"or all but at most 3 consent",
				"colour": "one or more consent and no member objects",
			},
		},
	} {
		t.Run(test.id, func(t *testing.T) {
			s, _ := openScenario(t, test.id)
			if n := len(s.Charter.Capitals); n != test.members {
				t.Errorf("got %d members, want %d", n, test.members)
			}
			size := 0
			for _, g := range s.Charter.Groups {
				if g.Name == test.group {
					size = len(g.Capitals)
				}
			}
			if size != test.size {
				t.Errorf("the group %s has %d capitals, want %d", test.group, size, test.size)
			}
			if test.weight != "" {
				var sum terms.Number
				for i := range s.Charter.Capitals {
					for _, w := range s.Charter.Capitals[i].Weights {
						if w.Name == test.weight {
							sum += w.Value
						}
					}
				}
				if sum.String() != test.sum {
					t.Errorf("the weights %q add up to %s, want %s", test.weight, sum, test.sum)
				}
			}
			for plan, want := range test.rules {
				stages := s.Charter.Procedure(s.Plan(plan).Draft.Procedure).Stages
				if len(stages) != 1 || len(stages[0].Members) != test.members || stages[0].Decides != terms.AtClose {
					t.Errorf("the plan %s: got the stages %+v, want one stage, which has all members and decides at its close", plan, stages)
				}
				if got := stages[0].Rule.String(); got != want {
					t.Errorf("the plan %s: got the rule %q, want %q", plan, got, want)
				}
			}
		})
	}
}

// TestEveryTermHasATitle keeps ids such as truce.duration out of the library's briefings.
func TestEveryTermHasATitle(t *testing.T) {
	for _, id := range scenarios.All() {
		s, _ := openScenario(t, id)
		for _, term := range s.Charter.Terms {
			if term.Title == "" && id != firstExample {
				t.Errorf("%s: the term %s has no title", id, term.ID)
			}
		}
	}
}
