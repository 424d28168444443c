package workbench

import (
	"context"

	"github.com/parley-sim/parley/sim/internal/briefing"
)

// answer is the top of the page. Without a headline, the verdict on the draft stands there.
type answer = briefing.Answer

// answer returns the top of the page for the plan of a tab.
func (d *drafts) answer(context.Context) answer {
	return briefing.Of(d.end.book, d.end.record).Answer(d.plan, d.Table)
}
