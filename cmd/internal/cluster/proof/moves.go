package proof

import (
	"io"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Listed is a move of a file, as parley record --json prints it.
type Listed struct {
	*terms.Entry
	GivenBy *Signers `json:"given_by,omitempty"` // who gave the key that signed it
}

// Moves returns the moves of the record, from a number on.
func (p *Proof) Moves(from uint64) (all []Listed) {
	entries := p.backup.Entries()
	for i := from - 1; i < uint64(len(entries)); i++ {
		all = append(all, Listed{&entries[i], p.givenBy[i]})
	}
	return all
}

// WriteMoves lists the moves from a number on, as parley record does. It marks what a given key or nobody has signed.
func (p *Proof) WriteMoves(to io.Writer, from uint64, o text.Options) error {
	w := wording.WordsOf(p.charter())
	charter := p.markedCharter(func(*Capital) bool { return false })
	write := report.RecordWriterFrom(wording.WordsForCommands(charter), to, from, o)
	for _, x := range p.Moves(1) {
		e := *x.Entry
		if e.Move.Verb == terms.VerbHistory && e.Move.Text != "" {
			e.Move.Text = "Unsigned note: " + text.Quoted(unquoted(e.Move.Text))
		}
		if x.GivenBy != nil {
			charter.Capital(e.Move.Capital).Name = text.UpperFirst(givenKey(w, e.Move.Capital, x.GivenBy))
		}
		if err := write(&e); err != nil {
			return err
		}
		if x.GivenBy != nil {
			charter.Capital(e.Move.Capital).Name = w.Name(e.Move.Capital)
		}
	}
	return nil
}
