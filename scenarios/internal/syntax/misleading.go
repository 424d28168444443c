package syntax

import (
	"fmt"

	"github.com/parley-sim/parley/scenarios/model"
)

// Mislead warns of words that are read otherwise than most authors mean them. The hint has what to write.
func (p *Reader) Mislead(pos model.Position, path, hint, format string, args ...any) {
	if len(p.Warnings) < 3*MaxProblems {
		w := p.NewProblem(pos, path, hint, fmt.Sprintf(format, args...))
		w.Misread, w.Detail.Misleads = true, true
		p.Warnings = p.withOnePerPlace(p.Warnings, w)
	}
}

// RefuseMisleading makes mistakes of those warnings under format 2. Some are found before the format is known.
// Text that an earlier release has stored keeps the warnings, since nobody can correct it.
func (p *Reader) RefuseMisleading() {
	if p.Origin.IsEarlier() {
		return
	}
	for _, w := range p.Warnings {
		if p.Defaults.RefusesMisreadings && w.Detail.Misleads {
			p.Problem(w.Pos, w.Path, w.Hint, "%s", w.Text)
		}
	}
}
