package syntax

import (
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/model"
)

// SheetProblem is a step or an expectation that Parley does not recognize.
type SheetProblem struct {
	Topic      message.SheetTopic
	Pos        model.Position
	Text, Hint string
	Choices    string // follows the text where no sheet is printed, as in JSON
	IsCured    bool   // the hint has the words to paste
}

// RejectWithSheet records a problem. Unless its correction is known, [model.Errors.Error] adds its part of the cheat sheet.
func (p *Reader) RejectWithSheet(v Value, x SheetProblem) {
	before := len(p.Problems)
	p.Problem(x.Pos, v.Path, x.Hint, "%s", x.Text+x.Choices)
	if len(p.Problems) == before {
		return
	}
	added := &p.Problems[before]
	added.Detail.Headline = message.Printable(x.Text)
	if added.Meant == "" && !x.IsCured {
		added.Detail.Topic = x.Topic
	}
}
