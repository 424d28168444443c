package matrix

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/text"
)

// Article is a term as a part of a text.
type Article struct {
	*terms.Term
	Number  string // with which the author begins the title, such as "7"; can be ""
	Heading string // the title without the number

	// Choices has all values. For a range, it has the stretches in which no limit changes its verdict, and no party its points.
	Choices []feasible.Choice

	bare   bool            // see Bare
	tests  []terms.Test    // all that limits, score sheets and links ask about the term
	judges *model.Scenario // only the parties with a limit on this article, and only these limits
}

// Alone returns an article outside a table, whose choices tell all the tests apart. It cannot be
// judged.
func Alone(t *terms.Term, tests []terms.Test) *Article {
	a := &Article{Term: t, tests: tests}
	a.describe(tests, nil)
	return a
}

// describe sets the number, the heading and the choices. cuts are the tests that divide a range.
func (a *Article) describe(cuts []terms.Test, inDrafts []terms.Value) {
	a.Number, a.Heading = Split(a.Term)
	if feasible.IsRange(a.Term) {
		a.Choices = feasible.Stretches(a.Term, cuts)
		return
	}
	for _, v := range feasible.Values(a.Term, append(feasible.Named(a.tests), inDrafts...)) {
		a.Choices = append(a.Choices, feasible.Choice{Low: v, High: v})
	}
}

// Split divides the title of a term into its number and the rest.
func Split(t *terms.Term) (number, heading string) {
	return remarks.CutNumber(text.OneLine(t.Name()))
}

// ListsAll reports whether the article's choices cover every value that it can have.
func (a *Article) ListsAll() bool {
	return a.Kind != terms.KindSet && (a.Kind != terms.KindDuration || len(a.Durations) > 0)
}
