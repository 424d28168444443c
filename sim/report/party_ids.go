package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/text"
)

// An id keeps the words that its author first thought of, whatever the title says later. So a party gets only titles.

// HideIDs makes these Words, and all their copies, write for a party.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) HideIDs() { *w.naming = onlyTitles }

// naming says where titles replace the ids that rows and drafts otherwise have.
type naming int

const (
	idsInRows   naming = iota
	titlesFirst        // for a page, whose bars have titles
	onlyTitles         // for a party
)

func (w Words) hidesIDs() bool { return w.naming != nil && *w.naming == onlyTitles }

// usesIDs reports whether a plan or a step goes by its id although it has a title.
func (w Words) usesIDs() bool { return w.ids && (w.naming == nil || *w.naming == idsInRows) }

// handle names a plan where there is no sentence around it.
func (w Words) handle(plan string) string {
	if w.hidesIDs() {
		return w.Plan(plan)
	}
	return plan
}

// namesake tells a party's plans with one title apart: " (2)".
func (w Words) namesake(plan string) string {
	if !w.hidesIDs() || w.scenario == nil {
		return ""
	}
	var alike []string
	for i := range w.scenario.Plans {
		if p := &w.scenario.Plans[i]; p.Draft.Title != "" && p.Draft.Title == w.plans[plan].Title {
			alike = append(alike, p.ID)
		}
	}
	return only(len(alike) > 1, fmt.Sprintf(" (%d)", slices.Index(alike, plan)+1))
}

// refusalsWithoutIDs replaces the reasons of the rules that can quote an id.
var refusalsWithoutIDs = map[terms.Refusal]string{
	terms.RefusedUnknown:   "it names something that the record or the text does not have",
	terms.RefusedMalformed: "the rules do not allow it in this form",
}

// SenderIDs lists the ids that [JSON] and [Summary] can give a party beside the titles, or returns "".
func SenderIDs(version *Run) string {
	if version.whole == nil {
		return ""
	}
	var lines []string
	add := func(kind, id, title string) {
		if title != "" && scenarios.IDFrom(title) != id {
			line := fmt.Sprintf("\n  %s %s: %s", kind, text.Quoted(title), text.OneLine(id))
			lines = append(lines, without([]string{line}, lines)...)
		}
	}
	for _, p := range version.whole.Plans {
		if p.Working {
			continue
		}
		add("Paper", p.ID, p.Draft.Title) // a condition can name one that is never proposed
		for _, x := range p.Draft.Steps {
			add("Step", x.ID, x.Title)
		}
	}
	for _, x := range version.Scenario.Charter.Terms {
		if version.whole.Charter.Term(x.ID) != nil {
			add("Article", x.ID, x.Title)
		}
	}
	return only(lines != nil, "These ids can go out, too. Read them before you send it."+strings.Join(lines, ""))
}
