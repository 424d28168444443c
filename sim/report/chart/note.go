package chart

import (
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// Note is a paragraph beside a label of up to seven characters. The paragraphs of consecutive notes are aligned.
type Note struct {
	Label string
	Para  Para // without a Mark
}

const labelColumns = 8

func (x Note) text(p *text.Page) {
	p.Para(x.Para.Look, text.Pad(text.OneLine(x.Label), labelColumns, false), strings.Repeat(" ", labelColumns), x.Para.Text)
}

func (x Note) html() (string, any) { return "note", x }
