package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
)

// logEntry says what an entry of a Raft log is. An index and a Raft term name the same entry in all
// logs.
type logEntry struct {
	Index uint64   `json:"index"`
	Term  uint64   `json:"term"`
	Word  string   `json:"word"`           // for its box, such as "veto"
	Text  string   `json:"text"`           // in sentences
	Who   []string `json:"who,omitempty"`  // the names of the capitals whose moves it has
	Does  string   `json:"does,omitempty"` // of its only move, such as "vetoes"
}

// nounOf names a move of which a log has only the verb.
func nounOf(verb terms.Verb) string {
	if verb == terms.VerbClock {
		return "deadline notice"
	}
	return wording.MoveNoun(&terms.Move{Verb: verb})
}

func newLogEntry(index, raftTerm uint64, c *sim.Content, text string, w wording.Words) logEntry {
	e := logEntry{Index: index, Term: raftTerm, Word: wordOf(c), Text: text, Who: moversOf(c, w)}
	if len(c.Moves) == 1 {
		e.Does = report.ShortVerb(&terms.Move{Verb: c.Moves[0].Verb})
	}
	return e
}

// logEntries says in words what each entry is that a machine has stored. The parameter "told" has
// the moves of the record in words.
func logEntries(events []sim.Event, record []terms.Entry, told []filmEntry, w wording.Words) (all []logEntry) {
	recorded := map[moveID]int{}
	for i := range record {
		recorded[moveID{record[i].Move.Capital, record[i].Move.Number}] = i
	}
	sent := map[moveID]bool{}
	for i := range events {
		e := &events[i]
		if e.Kind != sim.EventEntry || e.Content == nil {
			continue
		}
		var said []string
		for _, m := range e.Content.Moves {
			id := moveID{m.Capital, m.Number}
			words := "The initial configuration, which lists the capitals and their rules"
			if !m.Verb.HasNoCapital() {
				words = w.Whose(m.Capital) + " " + nounOf(m.Verb)
			}
			if sent[id] {
				words += ", sent again"
			}
			sent[id] = true
			switch at, is := recorded[id]; {
			case !is:
				words += ". This move is never recorded."
			case record[at].Index != e.Index || record[at].RaftTerm != e.RaftTerm:
				words += ". This entry is a duplicate; the move is recorded only once."
			case m.Verb.HasNoCapital():
				words += "."
			default:
				words += ": " + told[at].Text
			}
			said = append(said, words)
		}
		text := wording.Clean(cmp.Or(strings.Join(said, " "), withoutMoves(e.Content, w)))
		all = append(all, newLogEntry(e.Index, e.RaftTerm, e.Content, text, w))
	}
	return all
}

// moversOf names the capitals whose moves an entry has. A deadline is nobody's move, whichever node notes it.
func moversOf(c *sim.Content, w wording.Words) (names []string) {
	for _, m := range c.Moves {
		if name := wording.Clean(w.Name(m.Capital)); !m.Verb.HasNoCapital() && m.Verb != terms.VerbClock && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// wordOf names an entry in a word, as the stage does.
func wordOf(c *sim.Content) string {
	switch {
	case len(c.Moves) > 1:
		return fmt.Sprint(len(c.Moves), " moves")
	case len(c.Moves) == 1 && c.Moves[0].Verb == terms.VerbClock:
		return "deadline"
	case len(c.Moves) == 1:
		return wording.Clean(string(c.Moves[0].Verb))
	}
	words := map[string]string{raft.LogNoop.String(): "no-op", raft.LogBarrier.String(): "barrier", raft.LogConfiguration.String(): "config"}
	return cmp.Or(words[c.Type], "empty")
}

// withoutMoves says what an entry is that has no moves.
func withoutMoves(c *sim.Content, w wording.Words) string {
	switch c.Type {
	case raft.LogNoop.String():
		return "The new leader's empty entry. Once it is committed, so are all entries before it."
	case raft.LogBarrier.String():
		return "A barrier: an empty entry that the leader uses to wait until all earlier entries are applied."
	case raft.LogConfiguration.String():
		return "Raft configuration. Voting nodes: " + w.List(c.Voters) + "."
	}
	return "This entry contains no move."
}
