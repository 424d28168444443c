package report

import (
	"fmt"
	"io"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/text"
)

// RecordWriter returns a function that writes one move of a running conference as a row, with its number in the
// record, its time, its Raft index and what followed from it. The headings precede the first row.
func RecordWriter(w io.Writer, charter *terms.Charter, o Options) func(*terms.Entry) error {
	return WordsForCommands(charter).RecordWriter(w, o)
}

// RecordWriter is like the function [RecordWriter], and writes day numbers if these Words do.
func (w Words) RecordWriter(out io.Writer, o Options) func(*terms.Entry) error {
	return w.RecordWriterFrom(out, 0, o)
}

// RecordWriterFrom is like [Words.RecordWriter], for the moves from a number on. Give it the earlier moves, too:
// it prints nothing for them, but needs them to count consents and to know what an amendment replaces.
func (w Words) RecordWriterFrom(out io.Writer, from uint64, o Options) func(*terms.Entry) error {
	t := newTeller(w)
	printer, hasHead := t.recordPrinter(), false
	return func(e *terms.Entry) error {
		all := t.numberedRows(e)
		if e.Result.Sequence < from {
			return nil
		}
		p := newPage(o, t.Words)
		if !hasHead {
			p.Para(text.Faint, "", "", t.zoneNote())
			printer.Head(p.Page)
			hasHead = true
		}
		for i := range all {
			printer.Print(p.Page, &all[i])
		}
		return p.writeTo(out)
	}
}

// recordPrinter fixes the columns in advance, because a record that is followed has no last row.
func (t *teller) recordPrinter() *rows.Printer {
	late := t.zone().Midnight(t.charter.Start).Add(100*terms.Day + terms.Hour)
	if t.scenario != nil {
		late = t.scenario.End() + 1
	}
	everyone := fmt.Sprintf("%d/%[1]d", len(t.charter.Capitals))
	samples := []rows.Row{{Number: "1", At: t.timeCell(late), First: 1, Yes: everyone}}
	for _, c := range t.charter.Capitals {
		samples = append(samples, rows.Row{Who: t.Name(c.ID)})
	}
	return rows.Measure(samples)
}

// numberedRows is like entry, but also has a row for a move that no party has made, such as the founding.
func (t *teller) numberedRows(e *terms.Entry) []rows.Row {
	all := t.entry(e, &sim.Fate{})
	if len(all) == 0 {
		all = []rows.Row{{At: t.timeCell(e.Move.Time), First: e.Index, What: t.Move(e, false)}}
	}
	all[len(all)-1].Number = fmt.Sprint(e.Result.Sequence)
	return all
}
