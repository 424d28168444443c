package scenarios

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/model"
)

// Words reads values and moves that are written as in a scenario file, but come from elsewhere,
// such as the command line. Its errors have one line, and name the source if the caller has named
// it. The type Words of package report does the opposite: it writes values for people.
type Words struct {
	// Doubt, if it is not nil, gets a warning of one line if a text may be read otherwise than it
	// was meant: see [model.Problem.Misread].
	Doubt func(warning string)

	// File, if it is not nil, returns the text of the scenario. If that declares no terms, a term can be
	// named as it is there, and an error says how to allow another value: see [ErrUndeclared].
	File func() []byte

	known parser.Words // has the charter, the plans and the reports
}

// NewWords returns Words for a negotiation with this charter and these plans. The parameter
// "reports" has the texts of earlier reports of violations: a capital that confirms a report gives
// the text of this report.
func NewWords(charter *terms.Charter, plans []model.Plan, reports ...string) *Words {
	return &Words{known: *parser.NewWords(charter, plans, reports...)}
}

// reader returns what does the work, with the present values of Doubt and File.
func (w *Words) reader() *parser.Words {
	reader := w.known
	reader.Doubt, reader.File = w.Doubt, w.File
	return &reader
}

// Value reads a value of a term, such as "un", "30d" or "[london, paris]".
func (w *Words) Value(source, term, text string) (found terms.Value, err error) {
	return w.reader().Value(source, term, text)
}

// Lasts reads how long an agreement lasts, as the key "lasts" of a plan says it, and puts that into the draft.
func (w *Words) Lasts(source, text string, d *terms.Draft) error {
	return w.reader().Lasts(source, text, d)
}

// CheckLasting returns an error if a term says how long the agreement of a draft lasts, and a text is its value with a bare "m".
// [Words.Value] accepts that, because Parley itself prints minutes so.
func CheckLasting(d *terms.Draft, term, text string) error {
	if !slices.ContainsFunc(d.Lifetimes(), func(l terms.Lifetime) bool { return l.Term == term }) {
		return nil
	}
	return spelling.BareM(text)
}

// Time reads a point in time, as the key "at" of a step says it: "2d12h", "day 3 12:00" or a date.
func (w *Words) Time(text string) (at terms.Instant, err error) {
	return w.reader().Time(text)
}

// Move reads a move of a capital. The text is like a step of a script, but does not say when or by
// whom: "{consent: truce, if: {...}}". JSON is accepted too. If m is a proposal, m.Plan is the id
// of the plan, and m.Draft is nil.
func (w *Words) Move(source, capital, text string) (m terms.Move, err error) {
	return w.reader().Move(source, capital, text)
}

// Fault reads a fault. The text is like a step of a script, but does not say when: "{crash: kyiv}".
// Doubt gets each warning, such as that a partition leaves out a capital.
func (w *Words) Fault(kind model.FaultKind, text string) (f *model.Fault, err error) {
	return w.reader().Fault(kind, text)
}

// WrongValue reads a text that [Words.Move] rejects. If its only mistakes are values that their
// terms cannot have, ok is true, and m says what the move is about, without any values.
func (w *Words) WrongValue(capital, text string) (m terms.Move, ok bool) {
	return w.reader().WrongValue(capital, text)
}

// ErrUndeclared marks an error of [Words] that says how the scenario's file can allow a value.
var ErrUndeclared = parser.ErrUndeclared
