package movecmd

import (
	"context"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/agenda"
	"github.com/parley-sim/parley/cmd/internal/connect"
	"github.com/parley-sim/parley/cmd/internal/console"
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
func refreshAgenda(ctx context.Context, s *connect.Session, c *cli.Context, verb terms.Verb) {
	takesTerms := verb == terms.VerbPropose || verb == terms.VerbPledge || verb == terms.VerbUnpledge
	if !takesTerms && !slices.ContainsFunc([]string{"set", "drop", "citing", "of", "if"}, c.IsSet) {
		return
	}
	if s.HeldSince.IsZero() {
		s.HeldSince = time.Now()
	}
	ctx, cancel := context.WithTimeout(ctx, min(agendaTime, c.Duration("wait")/4))
	defer cancel()
	if charter, err := s.Reader.Charter(ctx, node.Linearizable); err == nil && charter != nil {
		s.Charter = charter
	}
}

// readOnAgenda reads any move but a proposal.
func readOnAgenda(s *connect.Session, c *cli.Context, words *scenarios.Words, verb terms.Verb,
	argument string) (m terms.Move, err error) {
	if verb == terms.VerbAmend {
		m = terms.Move{Capital: s.Config.Capital, Verb: verb, Plan: argument, Drop: termsIn(s, c, "drop")}
		m.Set, err = readOffers(s, c, words)
		return m, err
	}
	if verb == terms.VerbPledge || verb == terms.VerbUnpledge {
		argument = meetTerm(s, agenda.NamesIn(s.Charter), argument)
	}
	m, err = words.Move(string(verb), s.Config.Capital, stepOf(c, verb, argument, "citing", "value"))
	if err != nil {
		return m, err
	}
	m.Citing = termsIn(s, c, "citing")
	if len(m.Citing) > 0 && !m.IsAnswer() {
		return m, console.Usagef("%s: leave out --citing: it belongs to an objection to a plan", verb)
	}
	if c.IsSet("value") {
		m.Value = &terms.Value{}
		*m.Value, err = readValue(s, words, "--value", m.Term, c.String("value"))
	}
	return m, err
}

// meetTerm returns the term that a name spells. A new one joins the session's copy of the charter.
func meetTerm(s *connect.Session, known agenda.Names, name string) string {
	id := known.Called(strings.TrimSpace(name))
	if known.Add(id) {
		s.Charter.Terms = append(s.Charter.Terms, terms.Term{ID: id, Kind: terms.KindChoice})
	}
	return id
}

// termsIn reads a flag with a list of terms. A comma can also be a part of a name.
func termsIn(s *connect.Session, c *cli.Context, flag string) (ids []string) {
	known := agenda.NamesIn(s.Charter)
	for _, list := range c.StringSlice(flag) {
		names := strings.Split(list, ",")
		if s.Charter.Term(known.Called(list)) != nil {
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
func readOffers(s *connect.Session, c *cli.Context, words *scenarios.Words) (offers []terms.Setting, err error) {
	known, isSet := agenda.NamesIn(s.Charter), map[string]bool{}
	for _, set := range c.StringSlice("set") {
		name, typed, hasValue := strings.Cut(set, "=")
		if !hasValue || strings.TrimSpace(name) == "" {
			return nil, console.Usagef("--set takes TERM=VALUE, such as --set %s, not %q", child.Quote("buffer=10 km"), set)
		}
		x := terms.Setting{Term: meetTerm(s, known, name)}
		if isSet[x.Term] {
			return nil, console.Usagef("--set: %q is given twice; write it only once", x.Term)
		}
		if x.Value, err = readValue(s, words, "--set", x.Term, typed); err != nil {
			return nil, err
		}
		offers, isSet[x.Term] = append(offers, x), true
	}
	return offers, nil
}

func readValue(s *connect.Session, words *scenarios.Words, flag, term, typed string) (terms.Value, error) {
	switch typed = strings.TrimSpace(typed); {
	case typed == "":
		return terms.Value{}, console.Usagef("%s: the value of %q is missing", flag, term)
	case !utf8.ValidString(term + " " + typed):
		return terms.Value{}, console.Usagef("%s: %q is not UTF-8: set your terminal to that encoding", flag, term+"="+typed)
	case agenda.TakesWords(s.Charter, term):
		return terms.Choice(typed), nil
	}
	return words.Value(flag+": a plan computes with "+term, term, uncut(typed))
}

// warnOfLasts warns of words that look as if they ended the agreement.
func warnOfLasts(e *console.Env, charter *terms.Charter, m *terms.Move) {
	if connect.SetsTerm(connect.OfferOf(m), "lasts") && agenda.TakesWords(charter, "lasts") {
		e.PrintErr("parley: warning: the term lasts is only words, and does not end the agreement: " +
			"for that, propose the plan with --lasts")
	}
}
