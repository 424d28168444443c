package tabled

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// Nothing tells a remark from a title. So the sender of a version is shown its free text.

// versionID stands for a scenario's id, which is the name of its file.
const versionID = "talks"

// HideFile takes the file's name out of a copy that [model.Scenario.For] has made.
func HideFile(s *model.Scenario) {
	s.Title = titleOf(s)
	s.ID, s.Charter.Conference = versionID, versionID
}

// titleOf returns no title that is the file's name, as an import writes it for a sheet without one.
func titleOf(s *model.Scenario) string {
	if !strings.Contains(s.Title, " ") && slices.Equal(wordsOf(s.Title), wordsOf(s.ID)) {
		return ""
	}
	return s.Title
}

// Texts is a list for the sender, with lines such as "Title: Lake talks".
type Texts []string

// Add adds a line, unless it has no words or is there already.
func (all *Texts) Add(what, words string) {
	words = text.OneLine(words)
	if line := what + ": " + words; words != "" && !slices.Contains(*all, line) {
		*all = append(*all, line)
	}
}

// FreeText lists the free text of a finished version and of its moves, besides the articles and values.
// Anything without a title or a name goes out under its id, so that is listed instead.
func FreeText(version *model.Scenario, reader string, moves []terms.Move) (all Texts) {
	all.Add("Title", version.Title)
	all.Add("As of", version.AsOf)
	for _, c := range version.Charter.Capitals {
		all.Add("Party", cmp.Or(c.Name, c.ID))
	}
	for _, m := range moves {
		if m.Admit != nil {
			all.Add("Party", cmp.Or(m.Admit.Name, m.Admit.ID))
		}
		if m.Draft != nil {
			all.Add("Plan", cmp.Or(m.Draft.Title, m.Plan))
		}
	}
	all.Add("Brief", version.Brief)
	own := partyOf(version, reader)
	all.Add("Brief", own.Brief)
	for _, x := range version.Charter.Terms {
		all.Add("Position on "+quoted(x.Name()), strings.Join(own.Written[x.ID], "; "))
	}
	for _, c := range version.Charter.Capitals {
		for _, w := range c.Weights {
			all.Add("Weight", w.Name)
		}
	}
	for _, g := range version.Charter.Groups {
		all.Add("Group", g.Name)
	}
	for _, p := range version.Charter.Procedures {
		for i, stage := range p.Stages {
			if stage.Name != strconv.Itoa(i+1) {
				all.Add("Stage", stage.Name)
			}
		}
	}
	for _, m := range moves {
		if m.Draft != nil {
			for _, step := range m.Draft.Steps {
				all.Add("Obligation", cmp.Or(step.Title, step.ID))
			}
		}
		all.Add("Accusation", m.Incident)
		all.Add("Comment on a move", m.Text)
	}
	all.Add("Basis", version.Basis)
	return all
}

// scripted returns the moves of the script, but none on a working text. A proposal has its draft.
func scripted(s *model.Scenario) (all []terms.Move) {
	for _, step := range s.Script {
		if step.Move == nil {
			continue
		}
		m, plan := *step.Move, s.Plan(step.Move.Plan)
		if plan != nil && plan.Working {
			continue
		}
		if plan != nil && m.Verb == terms.VerbPropose {
			m.Draft = &plan.Draft
		}
		all = append(all, m)
	}
	return all
}

var notHistory = regexp.MustCompile(`(?i)hypothe|invent|made.up|fiction|suppos|assum`)

// Caveat says that a scenario is not all history, if its author says so. Otherwise it is "".
func Caveat(file *model.Scenario) string {
	if !notHistory.MatchString(file.Title + " " + file.About) {
		return ""
	}
	return "Its author says that some or all of this scenario is assumed or invented."
}
