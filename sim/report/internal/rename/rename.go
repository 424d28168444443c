// Package rename replaces the ids in a party's version of a run. An id keeps the words that its author first
// thought of, whatever the title says later, so each new id is made from the title alone.
// The package writes no sentence, and knows no pages.
//
// Something without a title keeps its id, which is its only name. Procedures, and plans and steps that nobody
// has tabled, are numbered.
package rename

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// Kind says what an id stands for.
type Kind string

// The kinds of ids. Each name is also the stem of a new id if a title gives none.
const (
	Capital   Kind = "Party"
	Plan      Kind = "Plan"
	Step      Kind = "Obligation"
	Term      Kind = "Term"
	Option    Kind = "Value"
	Procedure Kind = "Procedure"
)

// ID is an id with its kind.
type ID struct {
	Kind Kind
	Name string
	Term string // of an option
}

// slot returns the key under which an id must be unique. A step cannot have the id of a plan or a term.
func (id ID) slot() ID {
	if id.Kind == Plan || id.Kind == Step {
		id.Kind = Term
	}
	return id
}

// Titles has the title of each thing that is defined; "" if it has none.
type Titles map[ID]string

// Add adds what a scenario and its record define.
func (all Titles) Add(s *model.Scenario, record []terms.Entry) {
	for _, c := range s.Charter.Capitals {
		all[ID{Kind: Capital, Name: c.ID}] = c.Name
	}
	for _, x := range s.Charter.Terms {
		all[ID{Kind: Term, Name: x.ID}] = x.Title
		for _, option := range x.Options {
			all[ID{Kind: Option, Name: option, Term: x.ID}] = x.Label(terms.Choice(option))
		}
	}
	for i := range s.Plans {
		all.addPlan(s.Plans[i].ID, &s.Plans[i].Draft)
	}
	for i := range record {
		switch m := &record[i].Move; {
		case m.Admit != nil:
			id := ID{Kind: Capital, Name: m.Admit.ID}
			all[id] = cmp.Or(all[id], m.Admit.Name)
		case m.Draft != nil && !record[i].Result.Refused:
			all.addPlan(m.Plan, m.Draft)
		}
	}
}

func (all Titles) addPlan(id string, d *terms.Draft) {
	all[ID{Kind: Plan, Name: id}] = d.Title
	for _, x := range d.Steps {
		all[ID{Kind: Step, Name: x.ID}] = x.Title
	}
}

// In lists the ids in a value, each once, in the order in which they occur.
func In[T any](x T) (all []ID) {
	seen := map[ID]bool{}
	copyOf(x, func(id ID) string {
		if !seen[id] {
			all, seen[id] = append(all, id), true
		}
		return id.Name
	})
	return all
}

var numbered = map[Kind]string{Plan: "Undisclosed plan %d", Step: "Undisclosed obligation %d", Procedure: "%d"}

// Hides reports whether a party knows something by another name than its id.
func (all Titles) Hides(id ID) bool {
	title, isDefined := all[id]
	if !isDefined {
		return numbered[id.Kind] != ""
	}
	return title != "" && title != id.Name
}

// Table has the new id for each one that is hidden.
type Table map[ID]string

// New chooses the new ids. They depend on the titles and on the order of the list, but not on any hidden id.
func New(ids []ID, titles Titles) Table {
	taken := map[ID]bool{{Kind: Capital, Name: model.Everyone}: true}
	for _, id := range slices.DeleteFunc(slices.Clone(ids), titles.Hides) {
		taken[id.slot()] = true
	}
	table, counts := Table{}, map[Kind]int{}
	for _, id := range ids {
		if !titles.Hides(id) {
			continue
		}
		stem := cmp.Or(stemOf(titles[id]), strings.ToLower(string(id.Kind)))
		if titles[id] == "" {
			counts[id.Kind]++
			stem = fmt.Sprintf(numbered[id.Kind], counts[id.Kind])
		}
		free := id.slot()
		free.Name = stem
		for n := 2; taken[free]; n++ {
			free.Name = fmt.Sprintf("%s-%d", stem, n)
		}
		table[id], taken[free] = free.Name, true
	}
	return table
}

// stemOf makes a short id from a title: the rules limit the bytes of an id.
func stemOf(title string) string {
	const maxBytes = 40
	id := strings.ToLower(scenarios.IDFrom(title))
	return strings.ToValidUTF8(id[:min(len(id), maxBytes)], "")
}

// Of returns the id under which a party gets something.
func (t Table) Of(id ID) string { return cmp.Or(t[id], id.Name) }

// Apply returns a deep copy of a value with the new ids. It does not change sentences.
func Apply[T any](t Table, x T) T { return copyOf(x, t.Of) }
