package launch

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/cmd/internal/cluster/keep"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// fileOfNames is the file of a conference that is founded from names.
const fileOfNames = "format: 2\nscenario: %s\ncapitals: [%s]\nprocedure: {members: [%[2]s], %[3]s}\n"

// SourceOfNames returns the scenario for parley up north south isle, with the values of its flags.
// Commas can stand between the names.
func SourceOfNames(arguments []string, rule, window string, veto, callers []string) (*inputs.Source, error) {
	names := console.Those(arguments, func(argument string) bool { return argument != "," })
	names = console.NamesOf(names, func(name string) string { return strings.Trim(name, ", ") })
	for i, name := range names {
		file, _, err := scenarios.Open(name)
		switch id := scenarios.IDFrom(name); {
		case err == nil && file != name, slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name)):
			return nil, console.Usagef("up: expected one scenario, got %d arguments.\n"+
				`Specify either a scenario or capital names, as in "parley up north south isle"`, len(names))
		case id == "":
			return nil, console.Usagef(`up: invalid capital name %q; use letters and digits, such as "north"`, name)
		case slices.Contains(names[:i], scenarios.MatchID(name, names[:i])):
			return nil, console.Usagef("up: duplicate capital %q", name)
		}
	}
	id := conferenceOfNames(names)
	procedure := "rule: " + scenarios.WriteText(rule) + ", window: " + scenarios.WriteText(window)
	if len(veto) > 0 && !meansNobody(veto, names) {
		procedure += ", veto: " + inputs.WriteVeto(veto)
	}
	if len(callers) > 0 {
		procedure += ", callers: " + inputs.WriteVeto(callers)
	}
	file := fmt.Appendf(nil, fileOfNames, scenarios.WriteText(id), writeNames(names), procedure)
	s, err := scenarios.Parse("", file)
	if wrong, isWrong := errors.AsType[*model.Errors](err); isWrong {
		return nil, console.Usagef("up: %s", wrong.Problems[0].Text)
	}
	return &inputs.Source{Scenario: s, Text: file}, err
}

// meansNobody reports whether --veto is "none", and no capital has that name.
func meansNobody(veto, names []string) bool {
	isNone := func(word string) bool { return strings.EqualFold(strings.TrimSpace(word), "none") }
	return len(veto) == 1 && isNone(veto[0]) && !slices.ContainsFunc(names, isNone)
}

func writeNames(names []string) string {
	return strings.Join(console.NamesOf(names, scenarios.WriteText), ", ")
}

// conferenceOfNames returns an id that certificates can hold, where it is a host name: it has only ASCII.
func conferenceOfNames(names []string) string {
	ascii := strings.Map(func(r rune) rune {
		if r > unicode.MaxASCII {
			return -1
		}
		return r
	}, norm.NFD.String(scenarios.IDFrom(strings.Join(names, " "))))
	words := strings.FieldsFunc(ascii, func(r rune) bool { return r == '-' })
	return cmp.Or(strings.Join(words, "-"), "talks")
}

// WithNeutralID returns a scenario whose id is made of its capitals' ids, unless its file sets one. The name of
// a file is its author's own note, which other capitals should not get.
func WithNeutralID(s *inputs.Source) *inputs.Source {
	if _, hasID := scenarios.Locate("", s.Text).At("scenario"); hasID {
		return s
	}
	neutral := *s
	neutral.Scenario = new(*s.Scenario)
	neutral.ID = conferenceOfNames(console.CapitalIDs(&s.Charter))
	neutral.Charter.Conference = neutral.ID
	return &neutral
}

// Found writes the folder of a new conference, and returns the ids of the plans that all capitals can read.
func Found(s *inputs.Source, folder string, places map[string]host.Location, chaos bool) (*host.Conference, []string, error) {
	if err := CheckSource(s); err != nil {
		return nil, nil, err
	}
	founded := agenda.Found(s.Scenario, s.Text)
	public, plans := keep.Public(founded)
	made, err := host.CreateConference(folder, &founded.Charter, []byte(public), places, chaos)
	if err != nil {
		return nil, nil, err
	}
	return made, plans, saveWhole(s, folder)
}

// WarnOfPrivateDrafts names the plans of a file that a new cluster will refuse, because private drafts give no term a type.
func WarnOfPrivateDrafts(e *console.Env, s *inputs.Source) {
	const warning = "parley: warning: private draft %q cannot be proposed in this cluster, which treats %q as free text.\n" +
		"The draft uses that term as a duration or a number, but a private draft gives no term a type.\n" +
		"Write durations directly, as in \"lasts: 90d\", and remove conditions that need the term as a number.\n" +
		"Or remove \"working: true\", which lets all capitals read the draft, and create a new cluster"
	founded := agenda.Found(s.Scenario, s.Text)
	for _, p := range founded.Plans {
		if term := agenda.Untyped(&founded.Charter, p.Draft); p.Working && term != "" {
			e.PrintErr(warning, p.ID, term)
		}
	}
}

// RulesNote returns a sentence if a veto does not hold under the rules of a cluster, and otherwise "".
func RulesNote(c *terms.Charter) string {
	if c.Rules().HearsVetoers() {
		return ""
	}
	return fmt.Sprintf(`This cluster has rules version %d, in which others can get round a veto. `+
		`Files with "format: 1" and existing clusters keep their rules version; a new cluster with "format: 2" has the latest.`, c.Rules())
}

// saveWhole puts the file as it is beside the folders of the capitals, for its author.
func saveWhole(s *inputs.Source, folder string) error {
	_, file, _ := host.Scenario(folder)
	return identity.WriteFile(file, s.Named(), 0o600)
}

// CheckSource returns an error if no cluster can be created from a scenario.
func CheckSource(s *inputs.Source) error {
	if len(s.Newcomers) > 0 { // the script does not matter, since it is not played
		return console.Usagef(`%s: a new cluster has only founders, but %s has "founder: false". `+
			`Use a copy without that capital, and add it with "parley admit"`, s.File, s.Newcomers[0])
	}
	if err := agenda.Found(s.Scenario, s.Text).Charter.Validate(); err != nil {
		return console.Usagef("%s: %v", s.File, err)
	}
	return nil
}

// UnderCharter returns an edited file as a cluster reads it, or an error if the file has another charter.
func UnderCharter(conference *host.Conference, given *inputs.Source) (*model.Scenario, error) {
	now := scenarios.UnderCharter(given.Scenario, conference.Charter, given.Text)
	if conference.Charter.Rules().HasOpenAgenda() {
		now = agenda.Found(given.Scenario, given.Text)
		if conference.CheckCharter(&now.Charter) != nil {
			now = agenda.FoundOnAllPlans(given.Scenario, given.Text)
		}
	}
	charter := now.Charter
	// A charter of edition 3 is also valid under the later edition that format 2 chooses.
	if conference.Charter.Rules() == 3 && charter.Rules().Latest() == terms.NewestEdition() && !now.InfersTerms {
		charter.Edition = 3
	}
	if agenda.SameProcedures(charter.Procedures, conference.Charter.Procedures) {
		charter.Procedures = conference.Charter.Procedures
	}
	return now, conference.CheckCharter(&charter)
}

// ReadingFor returns a file as it was read when a cluster was created from it: as format 1 although it has no
// "format" line, or with the id that parley init gives it.
func ReadingFor(conference *host.Conference, given *inputs.Source) *inputs.Source {
	if given.Earlier != nil {
		if _, err := UnderCharter(conference, given.Earlier); err == nil {
			return given.Earlier
		}
	}
	if neutral := WithNeutralID(given); neutral.ID == conference.Charter.Conference {
		return neutral
	}
	return given
}

// TakeOver gives a conference the plans of an edited file, if that has the same charter.
func TakeOver(e *console.Env, conference *host.Conference, given *inputs.Source) error {
	now, err := UnderCharter(conference, given)
	if err != nil {
		return err
	}
	stored, file, _ := host.Scenario(conference.Folder) // without it, all plans are new
	if bytes.Equal(stored, given.Named()) {
		return nil
	}
	before, oldPublic := &model.Scenario{}, ""
	if old, err := scenarios.ParseFrom(model.StoredUpTo20, file, stored); err == nil {
		before = agenda.Under(conference.Charter, old, stored)
		oldPublic, _ = keep.Public(agenda.Found(old, stored))
	}
	if err := claimScenarios(e, conference, oldPublic); err != nil {
		return err
	}
	public, _ := keep.Public(now)
	if err := errors.Join(host.SaveScenario(conference.Folder, []byte(public)), saveWhole(given, conference.Folder)); err != nil {
		return fmt.Errorf("up: cannot update the cluster's plans from %s: %w", given.File, err)
	}
	if changed := changedPlans(before, now); len(changed) > 0 {
		const told = "Updated %s from the file: %s.\nPlans that were already proposed keep their terms.\n\n"
		return e.Print(told, text.Count(len(changed), "plan"), console.And(changed))
	}
	return nil
}

// claimScenarios claims the scenario in a cluster's folder, and each capital's scenario that differs from the text
// that was generated for it.
func claimScenarios(e *console.Env, conference *host.Conference, generated string) error {
	_, whole, _ := host.Scenario(conference.Folder)
	err := e.Claim(whole, console.Scenario)
	for _, config := range conference.Configs {
		if stored, file, _ := host.Scenario(config.Folder()); string(stored) != generated {
			err = errors.Join(err, e.Claim(file, console.Scenario))
		}
	}
	return err
}

// changedPlans lists the plans that were edited, added or removed.
func changedPlans(before, now *model.Scenario) []string {
	all := slices.Compact(slices.Sorted(slices.Values(append(console.PlanIDs(before), console.PlanIDs(now)...))))
	return console.Those(all, func(id string) bool {
		a, b := before.Plan(id), now.Plan(id)
		return a == nil || b == nil || !reflect.DeepEqual(a.Draft, b.Draft)
	})
}
