package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Said is what the parties have said about texts. The zero value has heard nothing.
type Said struct {
	Versions   []*Version  // in the order in which they were written
	Objections []Objection // those that still stand

	byTerm map[string][]held
}

// Version is a text that a plan has had.
type Version struct {
	Plan      string
	Number    int
	Text      []terms.Setting
	Author    string   // who wrote it and stands by it; can be ""
	Consented []string // the author too, unless a later answer took it back
	Assumed   bool     // nobody has tabled it: the author of the file takes it for the position of Author
	IfOnly    []string // who has consented with a condition
}

// held is a value in a version.
type held struct {
	value *terms.Value
	in    *Version
}

// Objection is a said objection or veto. It is a red line of its party.
type Objection struct {
	Capital string
	To      *Version
	Term    string // the article that it cites; "": it is against the whole text
}

// Hits reports whether a text has what the party objected to.
func (o Objection) Hits(text []terms.Setting) bool {
	if o.Term == "" {
		return terms.SameSettings(o.To.Text, text)
	}
	return SameValue(ValueIn(o.To.Text, o.Term), ValueIn(text, o.Term))
}

// Take hears a said move. version is the number of its plan's text after it. An answer counts also
// if the rules refused it: a party that says no too late has still said no.
func (s *Said) Take(e *terms.Entry, version int) {
	m := &e.Move
	v := s.version(m.Plan, m.Version)
	switch {
	case m.Verb == terms.VerbPropose && !e.Result.Refused && m.Draft != nil:
		s.write(m, version, m.Draft.Terms)
	case v == nil || m.Step != "" || m.Incident != "":
	case m.Verb == terms.VerbAmend && !e.Result.Refused:
		s.write(m, version, terms.Amended(v.Text, m.Set, m.Drop))
	case m.Verb == terms.VerbConsent && m.If == nil:
		s.consent(m.Capital, v)
	case m.Verb == terms.VerbConsent:
		v.IfOnly = append(v.IfOnly, m.Capital)
	case m.Verb == terms.VerbObject || m.Verb == terms.VerbVeto:
		s.object(m, v)
	case m.Verb == terms.VerbLift:
		s.Objections = slices.DeleteFunc(s.Objections, func(o Objection) bool { return o.Capital == m.Capital && o.To.Plan == m.Plan })
	}
}

// Last returns the last version of a plan, or nil.
func (s *Said) Last(plan string) *Version { return s.version(plan, 0) }

// version returns the version of a plan with some number, or else its last.
func (s *Said) version(plan string, number int) (last *Version) {
	for _, v := range slices.Backward(s.Versions) {
		if v.Plan == plan && (number == 0 || v.Number == number) {
			return v
		}
		if v.Plan == plan && last == nil {
			last = v
		}
	}
	return last
}

func (s *Said) write(m *terms.Move, number int, text []terms.Setting) {
	v := &Version{Plan: m.Plan, Number: number, Text: text}
	s.add(v)
	if !m.NoConsent {
		v.Author = m.Capital
		s.consent(m.Capital, v)
	}
}

func (s *Said) add(v *Version) {
	if s.byTerm == nil {
		s.byTerm = map[string][]held{}
	}
	s.Versions = append(s.Versions, v)
	for i := range v.Text {
		s.byTerm[v.Text[i].Term] = append(s.byTerm[v.Text[i].Term], held{&v.Text[i].Value, v})
	}
}

func (s *Said) consent(capital string, v *Version) {
	v.Consented = append(v.Consented, capital)
	s.Objections = slices.DeleteFunc(s.Objections, func(o Objection) bool {
		// A text that does not speak of the cited article at all is about something else.
		related := o.To.Plan == v.Plan || o.Term == "" && len(v.Text) > 0 || ValueIn(v.Text, o.Term) != nil
		return o.Capital == capital && related && o.Hits(v.Text)
	})
}

func (s *Said) object(m *terms.Move, v *Version) {
	v.Consented = slices.DeleteFunc(v.Consented, func(id string) bool { return id == m.Capital })
	cited := m.Citing
	if len(cited) == 0 {
		cited = []string{""}
	}
	for _, term := range cited {
		o := Objection{m.Capital, v, term}
		if !slices.Contains(s.Objections, o) {
			s.Objections = append(s.Objections, o)
		}
	}
}

// Against returns the objections of a party that a text meets.
func (s *Said) Against(capital string, text []terms.Setting) (all []Objection) {
	for _, o := range s.Objections {
		if o.Capital == capital && o.concerns(text) && o.Hits(text) {
			all = append(all, o)
		}
	}
	return all
}

// concerns reports whether a text shares an article with the one that the party objected to. An
// objection that an article is missing says nothing about a text on another matter.
func (o Objection) concerns(text []terms.Setting) bool {
	return slices.ContainsFunc(text, func(x terms.Setting) bool { return ValueIn(o.To.Text, x.Term) != nil })
}

// Accepts reports whether a party wrote a text, or consented to it.
func (s *Said) Accepts(capital string, text []terms.Setting) bool {
	return len(text) > 0 && slices.ContainsFunc(s.Versions, func(v *Version) bool {
		return slices.Contains(v.Consented, capital) && terms.SameSettings(v.Text, text)
	})
}

// withObjections returns a copy of a scenario in which the objections to texts like some drafts
// are red lines, after the party's own. With cited, only those that cite an article are.
func (s *Said) withObjections(file *model.Scenario, drafts []Draft, cited bool) *model.Scenario {
	c := *file
	c.Parties = slices.Clone(file.Parties)
	for _, o := range s.Objections {
		concerned := slices.ContainsFunc(drafts, func(d Draft) bool { return o.concerns(d.Text) })
		if !concerned || cited && o.Term == "" {
			continue
		}
		party, line := PartyOf(&c, o.Capital), s.redLine(file, o)
		var own model.Policy
		if party.Policy != nil {
			own = *party.Policy
		}
		same := func(other []terms.Test) bool { return compareTests(line, other) == 0 }
		own.Unsure.RedLines = slices.DeleteFunc(slices.Clone(own.Unsure.RedLines), same) // the party has settled the doubt
		if !slices.ContainsFunc(own.RedLines, same) {
			own.RedLines = append(slices.Clip(own.RedLines), line)
		}
		party.Policy = &own
	}
	return &c
}

// redLine returns the tests that hold for just the texts that an objection hits.
func (s *Said) redLine(file *model.Scenario, o Objection) (line []terms.Test) {
	for i := range file.Charter.Terms {
		term := file.Charter.Terms[i].ID
		switch v := ValueIn(o.To.Text, term); {
		case o.Term != "" && o.Term != term:
		case v != nil:
			line = append(line, terms.Test{Term: term, Op: terms.OpIn, Values: []terms.Value{*v}})
		case o.Term == term || s.couldAdd(file, o, term):
			line = append(line, terms.Test{Term: term, Op: terms.OpUnset})
		}
	}
	return sortedTests(line)
}

// couldAdd reports whether anybody has thought of adding an article to a text that met an objection.
func (s *Said) couldAdd(file *model.Scenario, o Objection, term string) bool {
	return slices.ContainsFunc(s.byTerm[term], func(x held) bool { return o.concerns(x.in.Text) }) ||
		slices.ContainsFunc(file.Parties, func(p model.Party) bool {
			_, needed := judge(p.Policy, term, nil)
			return needed
		})
}
