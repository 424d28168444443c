package proof

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// describeProvisions writes all that a proposal has beside its articles.
func (g *page) describeProvisions(d *terms.Draft) {
	const indent = inner + inner + inner
	lines := g.words.Provisions(withLabels(*d))
	if len(lines) > 0 {
		g.add(inner+inner, "Provisions:")
	}
	firstStep := len(lines) - len(d.Steps)
	for _, line := range lines[:firstStep] {
		g.add(indent, "%s", line)
	}
	for i, x := range d.Steps {
		g.add(indent, "%s", lines[firstStep+i])
		if whole := unquoted(x.Title); whole != excerpt(x.Title) { // a title can be all that says what is owed
			g.Para(text.Plain, indent+"  > ", indent+"  > ", whole)
		}
	}
}

// withLabels returns a copy of a draft with labels for its ids, and with excerpts of its titles.
func withLabels(d terms.Draft) *terms.Draft {
	d = labeller.Draft(d)
	for i := range d.Steps {
		x := &d.Steps[i]
		x.ID, x.Title = Label(x.ID), excerpt(x.Title)
	}
	return &d
}
