package main

import (
	"context"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/agenda"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// On an open agenda, terms and values do not pass through YAML, so that they are recorded as they were typed.
// Only the rules refuse a term that was not tabled: a node that is cut off may just not have heard of it.

// agendaTime is how long a move waits for the leader's agenda.
const agendaTime = 500 * time.Millisecond

// refreshAgenda reads the terms that were tabled a moment ago, if a move can name one.
func (s *session) refreshAgenda(ctx context.Context, c *cli.Context, verb terms.Verb) {
	takesTerms := verb == terms.VerbPropose || verb == terms.VerbPledge || verb == terms.VerbUnpledge
	if !takesTerms && !slices.ContainsFunc([]string{"set", "drop", "citing", "of", "if"}, c.IsSet) {
		return
	}
	if s.heldSince.IsZero() {
		s.heldSince = time.Now()
	}
	ctx, cancel := context.WithTimeout(ctx, min(agendaTime, c.Duration("wait")/4))
	defer cancel()
	if charter, err := s.reader.Charter(ctx, node.Linearizable); err == nil && charter != nil {
		s.charter = charter
	}
}

// readOnAgenda reads any move but a proposal.
func (s *session) readOnAgenda(c *cli.Context, words *scenarios.Words, verb terms.Verb, argument string) (m terms.Move, err error) {
	if verb == terms.VerbAmend {
		m = terms.Move{Capital: s.config.Capital, Verb: verb, Plan: argument, Drop: s.termsIn(c, "drop")}
		m.Set, err = s.readOffers(c, words)
		return m, err
	}
	if verb == terms.VerbPledge || verb == terms.VerbUnpledge {
		argument = s.meetTerm(agenda.NamesIn(s.charter), argument)
	}
	m, err = words.Move(string(verb), s.config.Capital, stepOf(c, verb, argument, "citing", "value"))
	if err != nil {
		return m, err
	}
	m.Citing = s.termsIn(c, "citing")
	if len(m.Citing) > 0 && !m.IsAnswer() {
		return m, usagef("%s: leave out --citing: it belongs to an objection to a plan", verb)
	}
	if c.IsSet("value") {
		m.Value = &terms.Value{}
		*m.Value, err = s.readValue(words, "--value", m.Term, c.String("value"))
	}
	return m, err
}

// meetTerm returns the term that a name spells. A new one joins the session's copy of the charter.
func (s *session) meetTerm(known agenda.Names, name string) string {
	id := known.Called(strings.TrimSpace(name))
	if known.Add(id) {
		s.charter.Terms = append(s.charter.Terms, terms.Term{ID: id, Kind: terms.KindChoice})
	}
	return id
}

// termsIn reads a flag with a list of terms. A comma can also be a part of a name.
func (s *session) termsIn(c *cli.Context, flag string) (ids []string) {
	known := agenda.NamesIn(s.charter)
	for _, list := range c.StringSlice(flag) {
		names := strings.Split(list, ",")
		if s.charter.Term(known.Called(list)) != nil {
			names = []string{list}
		}
		for _, name := range names {
			if id := known.Called(strings.TrimSpace(name)); id != "" && !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// readOffers reads --set, in its order.
func (s *session) readOffers(c *cli.Context, words *scenarios.Words) (offers []terms.Setting, err error) {
	known, isSet := agenda.NamesIn(s.charter), map[string]bool{}
	for _, set := range c.StringSlice("set") {
		name, typed, hasValue := strings.Cut(set, "=")
		if !hasValue || strings.TrimSpace(name) == "" {
			return nil, usagef("--set takes TERM=VALUE, such as --set %s, not %q", child.Quote("buffer=10 km"), set)
		}
		x := terms.Setting{Term: s.meetTerm(known, name)}
		if isSet[x.Term] {
			return nil, usagef("--set: %q is given twice; write it only once", x.Term)
		}
		if x.Value, err = s.readValue(words, "--set", x.Term, typed); err != nil {
			return nil, err
		}
		offers, isSet[x.Term] = append(offers, x), true
	}
	return offers, nil
}

func (s *session) readValue(words *scenarios.Words, flag, term, typed string) (terms.Value, error) {
	switch typed = strings.TrimSpace(typed); {
	case typed == "":
		return terms.Value{}, usagef("%s: the value of %q is missing", flag, term)
	case !utf8.ValidString(term + " " + typed):
		return terms.Value{}, usagef("%s: %q is not UTF-8: set your terminal to that encoding", flag, term+"="+typed)
	case agenda.TakesWords(s.charter, term):
		return terms.Choice(typed), nil
	}
	return words.Value(flag+": a plan computes with "+term, term, uncut(typed))
}

func setsTerm(text []terms.Setting, id string) bool {
	return slices.ContainsFunc(text, func(x terms.Setting) bool { return x.Term == id })
}

// offerOf returns the terms that a proposal or an amendment sets.
func offerOf(m *terms.Move) []terms.Setting {
	if m.Draft != nil {
		return m.Draft.Terms
	}
	return m.Set
}

// warnOfLasts warns of words that look as if they ended the agreement.
func (e *env) warnOfLasts(charter *terms.Charter, m *terms.Move) {
	if setsTerm(offerOf(m), "lasts") && agenda.TakesWords(charter, "lasts") {
		e.printErr("parley: warning: the term lasts is only words, and does not end the agreement: for that, propose the plan with --lasts")
	}
}
