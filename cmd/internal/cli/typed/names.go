package typed

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// Names has what a line can name.
type Names struct {
	Charter *terms.Charter
	Plans   []model.Plan
	Reports []string // the texts of earlier reports

	InfersTerms bool // the line goes into a file that declares no terms
}

// NamesIn returns the names for a step that is added to a file.
func NamesIn(s *model.Scenario) Names {
	return Names{Charter: &s.Charter, Plans: s.Plans, InfersTerms: s.InfersTerms}
}

// Capital returns the id of the capital or the group that a word spells, or else the word.
func (n Names) Capital(word string) string { return indexOf(n.capitals()).called(word) }

// Plan returns the id of the plan that a word spells, or else the word.
func (n Names) Plan(word string) string { return indexOf(n.plans()).called(word) }

// Has reports whether a plan, a step or a report has an id.
func (n Names) Has(id string) bool {
	isPlan := slices.ContainsFunc(n.Plans, func(p model.Plan) bool { return p.ID == id })
	return isPlan || slices.Contains(n.steps(), name{id: id})
}

// Makers reads the value of --as. A group stands for its members. An unknown name stays, for the caller to refuse.
func (n Names) Makers(as string) (ids []string, err error) {
	if as == "" {
		return nil, nil
	}
	if slices.ContainsFunc(strings.Split(as, ","), isBlank) {
		return nil, errors.New("--as: missing name before or after a comma; use a list such as north,south")
	}
	known := indexOf(n.capitals())
	named := known.list(as)
	for i, name := range named {
		if slices.Contains(named[:i], name) {
			return nil, fmt.Errorf("--as: duplicate name %q", name)
		}
		if err := cmp.Or(known.checkNames(name), n.checkWhole(name)); err != nil {
			return nil, fmt.Errorf("--as: %w", err)
		}
		ids = append(ids, n.members(name)...)
	}
	return console.Unique(ids), nil
}

// checkWhole refuses an unknown word with which a capital's name begins, since a shell splits at spaces.
func (n Names) checkWhole(word string) error {
	begun := keyOf(word) + "-" // a key has that for a space
	for _, c := range n.Charter.Capitals {
		isBegun := strings.Contains(c.Name, " ") && strings.HasPrefix(keyOf(strings.ReplaceAll(c.Name, ",", "")), begun)
		if isBegun && !n.targetIndex().has(word) {
			return fmt.Errorf("unknown capital %q; if you mean %s, put it in quotes", word, child.Quote(c.Name))
		}
	}
	return nil
}

func (n Names) members(name string) []string {
	for _, g := range n.Charter.Groups {
		if g.Name == name {
			return g.Capitals
		}
	}
	if !n.IsAll(name) {
		return []string{name}
	}
	takesPart := func(id string) bool { return n.Charter.Capital(id).Role != terms.Observer }
	return console.Those(console.CapitalIDs(n.Charter), takesPart)
}

// IsAll reports whether a word stands for all capitals. A capital or a group can have taken that name.
func (n Names) IsAll(word string) bool {
	isGroup := slices.ContainsFunc(n.Charter.Groups, func(g terms.Group) bool { return g.Name == word })
	isEveryone := strings.EqualFold(word, model.Everyone) || strings.EqualFold(word, "all")
	return isEveryone && !isGroup && n.Charter.Capital(word) == nil
}

// Words lists the ids and the names of capitals, groups, plans, steps and terms.
func (n Names) Words() (ids, names []string) {
	return wordsOf(slices.Concat(n.capitals(), n.plans(), n.steps(), n.terms()))
}

// PlanWords is like Words, for the plans alone.
func (n Names) PlanWords() (ids, names []string) { return wordsOf(n.plans()) }

func wordsOf(all []name) (ids, names []string) {
	for _, x := range all {
		ids, names = append(ids, x.id), append(names, cmp.Or(x.other, x.id))
	}
	return console.Unique(ids), console.Unique(names)
}

func (n Names) capitals() (all []name) {
	for _, c := range n.Charter.Capitals {
		all = append(all, name{c.ID, c.Name})
	}
	for _, g := range n.Charter.Groups {
		all = append(all, name{id: g.Name})
	}
	return all
}

func (n Names) plans() (all []name) {
	for _, p := range n.Plans {
		if p.Name() != p.ID {
			all = append(all, name{p.ID, p.Name()})
		}
		all = append(all, name{p.ID, cmp.Or(p.Draft.Title, scenarios.IDFrom(p.ID))})
	}
	return all
}

// steps has what can be done or confirmed: steps and reports.
func (n Names) steps() (all []name) {
	for _, p := range n.Plans {
		for _, step := range p.Draft.Steps {
			all = append(all, name{id: step.ID})
		}
	}
	for _, report := range n.Reports {
		all = append(all, name{id: report})
	}
	return all
}

// terms gives a term of an open agenda, whose id is its name, also the id that it has in a file.
func (n Names) terms() (all []name) {
	for _, t := range n.Charter.Terms {
		all = append(all, name{t.ID, cmp.Or(t.Title, scenarios.IDFrom(t.ID))})
	}
	return all
}

func isBlank(s string) bool { return strings.TrimSpace(s) == "" }
