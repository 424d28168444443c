package report

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/text"
)

// WholeDraft is all that a yes to one version of a plan binds to. Two drafts that bind differently have
// different lines. Like [Words.Book], it is for Parley's own packages.
type WholeDraft struct {
	Articles   []string
	Provisions []string // procedure, start, conditions, length and steps
}

// WholeDraft words a draft.
func (w Words) WholeDraft(d *terms.Draft) WholeDraft {
	whole := WholeDraft{Articles: w.exact().Articles(w.exactText(d.Terms))}
	if len(w.charter.Procedures) > 1 {
		whole.Provisions = []string{"Procedure: " + text.Quoted(d.Procedure) + "."}
	}
	whole.Provisions = append(whole.Provisions, w.provisions(d, d.Terms)...)
	return whole
}

// provisionMark tells a provision from an article in one list. No article begins with it: see exactText.
const provisionMark = "§"

// Lines returns the draft as one list, without indentation.
func (d WholeDraft) Lines() []string {
	return slices.Concat(d.Articles, each(d.Provisions, func(sentence string) string { return provisionMark + " " + sentence }))
}

// DraftOf returns a version of a plan, or nil if the Words have not taken the move that made it.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) DraftOf(plan string, version int) *terms.Draft {
	if version < 1 || version > len(w.texts[plan]) {
		return nil
	}
	for proposed := version; proposed > 0; proposed-- {
		if d := w.proposals[proposalKey{plan, proposed}]; d != nil {
			return new(w.charter.Rules().Whole(*d, w.texts[plan][version-1]))
		}
	}
	return nil
}

// proposalKey names the version that a proposal has made.
type proposalKey struct {
	plan    string
	version int
}

// withWholeDraft puts the whole draft in the place of the text, in the lines about a plan.
func (w Words) withWholeDraft(lines []Line, v *terms.PlanView) []Line {
	d := w.DraftOf(v.ID, v.Version)
	if d == nil {
		return lines
	}
	whole := w.WholeDraft(d)
	lines = slices.DeleteFunc(lines, func(l Line) bool { return l.Kind == AboutText })
	lines = append(lines, Line{Text: fmt.Sprint("Terms: version ", v.Version), Kind: AboutText})
	lines = append(lines, details(AboutText, whole.Articles)...)
	if len(whole.Provisions) > 0 {
		lines = append(lines, Line{Text: "Provisions:", Kind: AboutText})
	}
	return append(lines, details(AboutText, whole.Provisions)...)
}
