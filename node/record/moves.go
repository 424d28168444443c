package record

import (
	"iter"
	"slices"
	"sort"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
)

// Moves is a record, or the beginning of one. It never changes, so any goroutine may keep and read
// it, but must not change its entries. A [terms.Entry] takes three times the memory of an encoded
// move, so most moves are decoded only when they are read.
type Moves struct {
	parts  []part
	length int     // the last part can have more moves
	hashes *hashes // shared with the longer and shorter beginnings of the same record
	index  *index  // likewise
}

// part is one submission of a record.
type part struct {
	index, raftTerm uint64
	first, moves    int    // how many moves the record has before it, and in it
	capital         string // with number, for Moves.Find
	number          uint64 // of its first move
	data            []byte // as terms.Submission.Encode writes it

	// kept has the entries if one of them is notable. Otherwise the fields above say all about them.
	kept []terms.Entry
}

// isNotable reports whether an entry has a result beyond its place in the record, or is one that
// searches through the whole record look for.
func isNotable(e *terms.Entry) bool {
	return e.Result.Refused || len(e.Result.Events) > 0 || e.Move.Verb.HasNoCapital() || makesText(e)
}

func (p *part) entries() []terms.Entry {
	if p.kept != nil {
		return p.kept
	}
	s, err := terms.DecodeSubmission(p.data)
	if err != nil {
		panic("record: a move that was applied cannot be decoded again: " + err.Error())
	}
	entries := make([]terms.Entry, len(s.Moves))
	for i := range entries {
		entries[i] = terms.Entry{Index: p.index, RaftTerm: p.raftTerm, Move: s.Moves[i], Result: terms.Result{Sequence: uint64(p.first + i + 1)}}
	}
	return entries
}

// MovesOf returns decoded entries as Moves, for a record that comes from no [FSM].
func MovesOf(entries []terms.Entry) Moves {
	m := Moves{hashes: &hashes{}, index: &index{}}
	for first, s := range terms.Submissions(entries) {
		data, _ := s.Encode() // only Log needs it
		m.add(entries[first:first+len(s.Moves)], data, true)
	}
	return m
}

// add adds the entries of a submission. It keeps data, and a copy of the entries if keep is true.
func (m *Moves) add(entries []terms.Entry, data []byte, keep bool) {
	e := &entries[0]
	p := part{index: e.Index, raftTerm: e.RaftTerm, first: m.length, moves: len(entries), data: data}
	p.capital, p.number = e.Move.Capital, e.Move.Number
	if keep {
		p.kept = slices.Clone(entries)
	}
	m.parts, m.length = append(m.parts, p), m.length+len(entries)
}

// Len returns the number of moves.
func (m Moves) Len() int { return m.length }

// partOf returns the place in m.parts of the part with move i, counted from 0.
func (m Moves) partOf(i int) int {
	return sort.Search(len(m.parts), func(at int) bool { return m.parts[at].first > i }) - 1
}

// since returns the parts that have move i and all later ones.
func (m Moves) since(i int) []part {
	if i >= m.length {
		return nil
	}
	return m.parts[m.partOf(i):]
}

// First returns the first n moves, or all if there are fewer.
func (m Moves) First(n int) Moves {
	m.length = min(n, m.length)
	m.parts = slices.Clip(m.parts[:m.partOf(m.length-1)+1])
	return m
}

// UpTo returns the moves whose log index and Raft term are at most those of a position.
func (m Moves) UpTo(end LogPosition) Moves {
	at := sort.Search(len(m.parts), func(at int) bool { return m.parts[at].index > end.Index || m.parts[at].raftTerm > end.RaftTerm })
	if at == len(m.parts) {
		return m
	}
	return m.First(m.parts[at].first)
}

// End returns the position of the last move in Raft's log, or zeros if there is no move.
func (m Moves) End() LogPosition {
	if m.length == 0 {
		return LogPosition{}
	}
	last := &m.parts[len(m.parts)-1]
	return LogPosition{RaftTerm: last.raftTerm, Index: last.index}
}

// From returns the entries from place i on, each with its place. Places are counted from 0.
func (m Moves) From(i int) iter.Seq2[int, *terms.Entry] {
	return func(yield func(int, *terms.Entry) bool) {
		for _, p := range m.since(i) {
			entries := p.entries()
			for at := max(i, p.first); at < min(p.first+len(entries), m.length); at++ {
				if !yield(at, &entries[at-p.first]) {
					return
				}
			}
		}
	}
}

// At returns the entry at a place, which must be less than Len.
func (m Moves) At(i int) *terms.Entry {
	p := &m.since(i)[0]
	return &p.entries()[i-p.first]
}

// Entries decodes all entries.
func (m Moves) Entries() []terms.Entry {
	entries := slices.Grow([]terms.Entry(nil), m.length)
	for _, e := range m.From(0) {
		entries = append(entries, *e)
	}
	return entries
}

// Backward returns the entries with their places, the last one first.
func (m Moves) Backward() iter.Seq2[int, *terms.Entry] {
	return m.backward(func(*part) bool { return true })
}

// Notable is like Backward, but decodes nothing, and so leaves out most entries. It has all that were refused,
// caused events, made a text or belong to no capital.
func (m Moves) Notable() iter.Seq2[int, *terms.Entry] {
	return m.backward(func(p *part) bool { return p.kept != nil })
}

// Find returns a capital's move with a number, or nil.
func (m Moves) Find(capital string, number uint64) *terms.Move {
	mayHave := func(p *part) bool { return p.kept != nil || p.capital == capital && number-p.number < uint64(p.moves) }
	for _, e := range m.backward(mayHave) {
		if e.Move.Capital == capital && e.Move.Number == number {
			return &e.Move
		}
	}
	return nil
}

func (m Moves) backward(wanted func(*part) bool) iter.Seq2[int, *terms.Entry] {
	return func(yield func(int, *terms.Entry) bool) {
		for i := len(m.parts) - 1; i >= 0; i-- {
			p := &m.parts[i]
			if !wanted(p) {
				continue
			}
			entries := p.entries()
			for at := min(p.first+len(entries), m.length) - 1; at >= p.first; at-- {
				if !yield(at, &entries[at-p.first]) {
					return
				}
			}
		}
	}
}

// Log returns the submissions from the one with place i on, as entries of Raft's log.
func (m Moves) Log(i int) iter.Seq[raft.Log] {
	return func(yield func(raft.Log) bool) {
		for _, p := range m.since(i) {
			if !yield(raft.Log{Index: p.index, Term: p.raftTerm, Data: p.data}) {
				return
			}
		}
	}
}
