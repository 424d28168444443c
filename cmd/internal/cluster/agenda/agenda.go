// Package agenda puts the plans of a file on an open agenda. A file has ids, titles and kinds. On an open
// agenda, the id of a term is its name, and its values are words, unless a plan computes with it.
// The package knows nothing of nodes or of the command line.
package agenda

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
)

// anyNumber is the largest number that a move can have.
const anyNumber = 4_000_000_000_000*terms.One - 1

// Found returns the scenario with the text src as a new conference has it. With an open agenda, its charter
// has only the terms that the listed plans name outside their texts, and no values.
func Found(s *model.Scenario, src []byte) *model.Scenario { return found(s, src, Listed) }

// FoundOnAllPlans is Found as release 0.10.0 had it: working plans give the charter terms, too.
func FoundOnAllPlans(s *model.Scenario, src []byte) *model.Scenario {
	return found(s, src, func(read *model.Scenario) []model.Plan { return read.Plans })
}

func found(s *model.Scenario, src []byte, plansOf func(*model.Scenario) []model.Plan) *model.Scenario {
	read := scenarios.ParseAgenda(s.Origin, s.File, src)
	if read == nil {
		return s
	}
	named := map[string]bool{}
	note := terms.Rewriter{Term: func(id string) string {
		named[id] = true
		return id
	}}
	for _, p := range plansOf(read) {
		p.Draft.Terms = nil
		note.Draft(p.Draft)
	}
	charter := s.Charter
	charter.Edition, charter.Terms = terms.EditionOpenAgenda.Latest(), nil
	for _, t := range read.Charter.Terms {
		open := terms.Term{ID: t.Name(), Kind: t.Kind, Unit: t.Unit}
		if t.Kind == terms.KindQuantity {
			open.Min, open.Max = -anyNumber, anyNumber
		}
		if named[t.ID] {
			charter.Terms = append(charter.Terms, open)
		}
	}
	slices.SortFunc(charter.Terms, func(a, b terms.Term) int { return cmp.Compare(a.ID, b.ID) })
	return onto(&charter, read)
}

// Under returns the scenario with the text src, with its plans as they are proposed under a stored charter, which can be nil.
func Under(stored *terms.Charter, s *model.Scenario, src []byte) *model.Scenario {
	if stored == nil || !stored.Rules().HasOpenAgenda() {
		return withRulesOf(stored, scenarios.UnderCharter(s, stored, src))
	}
	return onto(stored, cmp.Or(scenarios.ParseAgenda(s.Origin, s.File, src), s))
}

// withRulesOf gives a scenario the rules version of a stored charter, which can be nil, if both allow the same.
func withRulesOf(stored *terms.Charter, s *model.Scenario) *model.Scenario {
	own := *s
	if stored != nil && stored.Edition.Latest() == s.Charter.Edition.Latest() {
		own.Charter.Edition = stored.Edition
	}
	return &own
}

// rewriterOnto gives the terms and values of a file the names that they have on an open agenda.
func rewriterOnto(open *terms.Charter, s *model.Scenario) terms.Rewriter {
	words, names := wording.WordsOf(&s.Charter), map[string]string{}
	known := NamesIn(open)
	for _, t := range s.Charter.Terms {
		names[t.ID] = known.Called(t.Name())
	}
	r := terms.Rewriter{Term: func(id string) string { return names[id] }}
	r.Value = func(id string, v terms.Value) terms.Value {
		switch {
		case !TakesWords(open, names[id]):
			return v
		case v.Kind == terms.KindChoice:
			return Words(open, names[id], s.Charter.Term(id).Label(v))
		}
		return Words(open, names[id], words.Value(id, v))
	}
	return r
}

func onto(open *terms.Charter, s *model.Scenario) *model.Scenario {
	r, places := rewriterOnto(open, s), map[string]int{}
	for i, t := range s.Charter.Terms {
		places[t.ID] = i
	}
	asInFile := func(a, b terms.Setting) int { return places[a.Term] - places[b.Term] }
	plans := terse.Each(s.Plans, func(p model.Plan) model.Plan {
		p.Draft.Terms = slices.SortedFunc(slices.Values(p.Draft.Terms), asInFile) // the agenda gets them in this order
		p.Draft = r.Draft(p.Draft)
		return p
	})
	return &model.Scenario{ID: s.ID, File: s.File, Charter: *open, Plans: plans}
}

// Names has the ids of terms, by what their spellings share.
type Names map[string][]string

// NamesIn returns those of a charter.
func NamesIn(c *terms.Charter) Names {
	names := Names{}
	for i := range c.Terms {
		names.Add(c.Terms[i].ID)
	}
	return names
}

// Add adds an id, and reports whether it is new.
func (n Names) Add(id string) bool {
	key := scenarios.MatchKey(id)
	isNew := !slices.Contains(n[key], id)
	if isNew {
		n[key] = append(n[key], id)
	}
	return isNew
}

// Called returns the term that a name spells, or else the name.
func (n Names) Called(name string) string {
	return scenarios.MatchID(name, n[scenarios.MatchKey(name)])
}

// TakesWords reports whether any words can be the value of a term, which need not exist yet.
func TakesWords(c *terms.Charter, id string) bool {
	t := c.Term(id)
	return c.Rules().HasOpenAgenda() && (t == nil || t.Kind == terms.KindChoice)
}

// Words returns a value of words. As in a file, another spelling of a value that the term has had is that value.
func Words(c *terms.Charter, id, words string) terms.Value {
	known := Spellings(c, id, words)
	if len(known) == 0 || slices.Contains(known, words) {
		return terms.Choice(words)
	}
	return terms.Choice(known[0])
}

// Spellings returns the values of a term that a file would read as these words. The rules compare bytes,
// so moves through the HTTP API can give a term several.
func Spellings(c *terms.Charter, id, words string) []string {
	t := c.Term(id)
	if t == nil {
		return nil
	}
	key := scenarios.ValueKey(words)
	return slices.DeleteFunc(slices.Clone(t.Options), func(o string) bool { return scenarios.ValueKey(o) != key })
}

// Uncomputable returns a term of words that a condition of the draft compares or adds up, or "". It could never hold.
func Uncomputable(c *terms.Charter, d terms.Draft) (term string) {
	comparisons := []terms.Op{terms.OpLess, terms.OpAtMost, terms.OpMore, terms.OpAtLeast}
	terms.Rewriter{Visit: func(x *terms.Condition) {
		switch {
		case x.TotalAtLeast > 0 && TakesWords(c, x.Pledged):
			term = x.Pledged
		case x.Test != nil && slices.Contains(comparisons, x.Test.Op) && TakesWords(c, x.Test.Term):
			term = x.Test.Term
		}
	}}.Draft(d)
	return term
}

// Untyped returns a term of words that the draft uses as a duration or as a number, or "". Such a draft cannot be proposed.
func Untyped(c *terms.Charter, d terms.Draft) string {
	durations := []string{d.LastsTerm}
	for _, l := range d.LongestOf {
		durations = append(durations, l.Term)
	}
	for _, s := range d.Steps {
		durations = append(durations, s.AfterTerm, s.WithinTerm)
	}
	for _, id := range durations {
		if id != "" && TakesWords(c, id) {
			return id
		}
	}
	return Uncomputable(c, d)
}

// Meet adds the new terms of a text to a copy of an open agenda, so that the rest of a move can name them.
func Meet(c *terms.Charter, text []terms.Setting) {
	known := NamesIn(c)
	for _, x := range text {
		if known.Add(x.Term) {
			c.Terms = append(c.Terms, terms.Term{ID: x.Term, Kind: terms.KindChoice})
		}
	}
}
