package wording

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// Name returns the name of a capital.
func (w Words) Name(id string) string { return text.OneLine(w.Charter.Name(id)) }

func (w Words) Names(ids []string) []string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = w.Name(id)
	}
	return names
}

// maxNames is how many capitals [Words.List] names at most. If there are more, it writes only their
// number.
const maxNames = 12

// List writes capitals: "London, Paris and Kyiv". If there are many, it writes only their number.
func (w Words) List(ids []string) string {
	if len(ids) > maxNames && !w.Verbose {
		return text.Count(len(ids), "capital")
	}
	return w.ListAll(ids)
}

// ListAll names all capitals, however many they are. Use it for those who refuse or are blamed.
func (w Words) ListAll(ids []string) string {
	names := terse.Each(ids, w.NameAmid)
	if len(ids) > 0 {
		names[0] = w.Name(ids[0])
	}
	return text.Join(names, "and")
}

// Amid is like [Words.ListAll], inside a sentence: "by the government", not "by The government".
func (w Words) Amid(ids []string) string { return text.Join(terse.Each(ids, w.NameAmid), "and") }

// doAmid is like [Words.Do], and WhoseAmid like [Words.Whose], inside a sentence.
func (w Words) doAmid(capitals []string, one, many string) string {
	if w.Are(capitals) == "are" {
		one = many
	}
	return w.Amid(capitals) + " " + one
}

func (w Words) WhoseAmid(id string) string { return Possessive(w.NameAmid(id)) }

func (w Words) ListAmid(ids []string) string {
	if len(ids) > maxNames {
		return w.List(ids)
	}
	return w.Amid(ids)
}

func (w Words) NameAmid(id string) string {
	name := w.Name(id)
	if rest, has := strings.CutPrefix(name, "The "); has && rest != "Hague" && rest != "Gambia" {
		return "the " + rest
	}
	return name
}

// Title returns the title of a plan. It returns the id if the plan has no title, or if w is for
// somebody who types commands.
func (w Words) Title(plan string) string {
	if d := w.Plans[plan]; d != nil && !w.UsesIDs() {
		return cmp.Or(text.OneLine(d.Title), plan) + w.namesake(plan)
	}
	return plan
}

// Plan names a plan in a sentence: its title in quotation marks, or its id if Title returns the id.
func (w Words) Plan(id string) string {
	if d := w.Plans[id]; d != nil && !w.UsesIDs() && d.Title != "" {
		return text.Quoted(d.Title) + w.namesake(id)
	}
	if d := w.Plans[id]; d != nil && w.InRows && IsNameOf(id, d.Title) {
		return text.OneLine(d.Title)
	}
	return id
}

// ListedPlan names a plan among others. A title has quotation marks, because it can contain commas, and is followed by
// the id if another plan has the same title. Like [Words.Book], it is for Parley's own packages.
func (w Words) ListedPlan(id string) string {
	if w.Title(id) == id {
		return id
	}
	return w.NamingRounds().Plan(id)
}

// NamingRounds returns Words that add the id to a title that several plans have, as the rounds of a repeated plan do.
func (w Words) NamingRounds() Words {
	w.namesRounds = true
	return w
}

// IsNameOf reports whether an id is derived from a title, as minsk-ii is from Minsk II.
func IsNameOf(id, title string) bool {
	return scenarios.IDFrom(title) == id && scenarios.MatchID(title, []string{id}) == id
}

// Term returns the title of a term. Without a title, it is the id with spaces instead of dots:
// "truce duration".
func (w Words) Term(id string) string {
	return w.nameOfTerm(id, w.Charter.Term(id))
}

// nameOfTerm is like term, for a caller that has found the term already. It accepts nil.
func (w Words) nameOfTerm(id string, t *terms.Term) string {
	if t != nil && t.Title != "" {
		return text.OneLine(t.Title)
	}
	if w.Charter.Rules().HasOpenAgenda() { // the id is what was typed
		return text.OneLine(id)
	}
	return strings.ReplaceAll(id, ".", " ")
}

// Terms names terms in a sentence: "“No attacks from the air” and force". In this example, the term
// force has no title.
func (w Words) Terms(ids []string) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		if t := w.Charter.Term(id); t != nil && t.Title != "" || w.Term(id) != id {
			id = text.Quoted(w.Term(id))
		}
		names[i] = id
	}
	return text.Join(names, "and")
}

// Step names a step of an agreement in a sentence, in quotation marks.
func (w Words) Step(id string) string { return text.Quoted(w.StepTitle(id)) }

// StepTitle returns the title of a step. It returns the id if the step has no title, or if w is for
// somebody who types commands.
func (w Words) StepTitle(id string) string {
	for _, plan := range slices.Sorted(maps.Keys(w.Plans)) { // sorted, since a refused proposal can have used the id
		steps := w.Plans[plan].Steps
		if i := slices.IndexFunc(steps, func(x terms.Step) bool { return x.ID == id }); i >= 0 && !w.UsesIDs() {
			return cmp.Or(text.OneLine(steps[i].Title), id)
		}
	}
	return id
}

// TermName returns the name of a term, without quotes.
func (w Words) TermName(id string) string { return w.Term(id) }

// NodesOf names the nodes of some capitals inside a sentence: "Kyiv's and Moscow's nodes". If they are many, it counts them.
func (w Words) NodesOf(ids []string) string {
	if len(ids) > maxNames && !w.Verbose {
		return text.Count(len(ids), "node")
	}
	return text.Join(terse.Each(ids, w.WhoseAmid), "and") + " node" + terse.Only(len(ids) > 1, "s")
}

// HideIDs makes these Words, and all their copies, write titles even in rows, as a party reads them.
// To keep ids private, use [report.WithoutIDs].
// Like [Words.Book], it is for Parley's own packages.
func (w Words) HideIDs() { *w.Naming = onlyTitles }

// naming says where titles replace the ids that rows and drafts otherwise have.
type naming int

const (
	IdsInRows   naming = iota
	TitlesFirst        // for a page, whose bars have titles
	onlyTitles         // for a party
)

func (w Words) isForParty() bool { return w.Naming != nil && *w.Naming == onlyTitles }

// UsesIDs reports whether a plan or a step goes by its id although it has a title.
func (w Words) UsesIDs() bool { return w.Ids && (w.Naming == nil || *w.Naming == IdsInRows) }

// Handle names a plan where there is no sentence around it.
func (w Words) Handle(plan string) string {
	if w.isForParty() {
		return w.Plan(plan)
	}
	return plan
}

// namesake tells plans with one title apart: " (2)" for a party, and " (aid-2)" after [Words.NamingRounds].
func (w Words) namesake(plan string) string {
	title := w.Plans[plan].Title
	if w.Scenario == nil || title == "" {
		return ""
	}
	if !w.isForParty() {
		isNamesake := func(p model.Plan) bool { return p.ID != plan && p.Draft.Title == title }
		return terse.Only(w.namesRounds && slices.ContainsFunc(w.Scenario.Plans, isNamesake), " ("+plan+")")
	}
	var alike []string
	for i := range w.Scenario.Plans {
		if p := &w.Scenario.Plans[i]; p.Draft.Title == title {
			alike = append(alike, p.ID)
		}
	}
	return terse.Only(len(alike) > 1, fmt.Sprintf(" (%d)", slices.Index(alike, plan)+1))
}

// plural matches the last word of a plural name, such as "The rebels". If the word begins with an
// upper-case letter, it must be in this list, since "Athens" also ends in s.
var plural = regexp.MustCompile("^([a-z].*[^su]s|Fighters|Forces|Guarantors|Insurgents|Mediators|Militias|Monitors|Observers|Parties|" +
	"Rebels|Separatists|Voters)$")

// isPlural reports whether a verb after the name is in the plural: "The rebels consent", but
// "Athens consents" and "The United Nations consents".
func isPlural(name string) bool {
	for _, after := range []string{" of ", " in ", " on ", " for "} {
		name, _, _ = strings.Cut(name, after)
	}
	return plural.MatchString(name[strings.LastIndex(name, " ")+1:])
}

// Are returns "are" if a verb after these capitals is in the plural, and otherwise "is".
func (w Words) Are(capitals []string) string {
	if len(capitals) > 1 || len(capitals) == 1 && isPlural(w.Name(capitals[0])) {
		return "are"
	}
	return "is"
}

// Pronouns returns "they" and "them" if a verb after these capitals is in the plural, and otherwise "it" twice.
func (w Words) Pronouns(capitals []string) (subject, object string) {
	if w.Are(capitals) == "are" {
		return "they", "them"
	}
	return "it", "it"
}

// Its returns "their" if a verb after these capitals is in the plural, and otherwise "its".
func (w Words) Its(capitals []string) string {
	if w.Are(capitals) == "are" {
		return "their"
	}
	return "its"
}
