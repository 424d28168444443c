package briefing

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/text"
)

// conduct is how the agreements of all plans were kept, as of the horizon.
type conduct struct {
	steps     []step
	incidents []incident
}

// step is a duty of one party, or of several whose parts have the same state.
type step struct {
	*paper
	*terms.StepView
	by     []string
	is     stepKind
	signed bool // the adoption of its paper is not simulated
}

type stepKind int

const (
	pending stepKind = iota
	done
	doneLate
	late
	wasLate // it has been counted as late, and is due or waits again
	missed  // it is owed in each period, and some have ended without it
)

func (x step) title() string { return text.OneLine(cmp.Or(x.Title, x.ID)) }

// incident is a reported violation.
type incident struct {
	*paper
	what       string
	at         terms.Instant
	by         []string
	against    string
	is         terms.ReportStatus // ReportOpen also if it counts without a confirmation
	unverified bool               // nobody verifies reports
	denied     bool

	confirmed, disputed []string
}

func (c *conduct) has(kind stepKind) bool {
	return slices.ContainsFunc(c.steps, func(x step) bool { return x.is == kind })
}

func (t *Talks) conduct() *conduct {
	c := &conduct{}
	for _, p := range t.papers {
		if p.agreement() != nil {
			c.steps, c.incidents = append(c.steps, t.steps(p)...), append(c.incidents, incidents(p)...)
		}
	}
	slices.SortStableFunc(c.incidents, func(x, y incident) int { return cmp.Compare(x.at, y.at) })
	return c
}

// steps returns the steps of an adopted paper. A joint duty is one, unless its parts differ.
func (t *Talks) steps(p *paper) (all []step) {
	a, signed, counted := p.agreement(), t.isSigned(p), map[[2]string]bool{}
	for _, v := range a.Violations {
		counted[[2]string{v.Step, v.By}] = true
	}
	type likeness struct {
		id, state string
		is        stepKind
		due       terms.Instant
	}
	rows := map[likeness]int{}
	for i := range a.Steps {
		v := &a.Steps[i]
		x, wasCounted := step{paper: p, StepView: v, by: []string{v.By}, signed: signed}, counted[[2]string{v.ID, v.By}]
		switch {
		case v.Every != 0 && (v.Missed > 0 || v.Facts.Uncounted):
			x.is = missed
		case v.Every != 0:
		case v.Is == terms.StepLate || v.Facts.Uncounted:
			x.is = late
		case v.Is == terms.StepDone && wasCounted:
			x.is = doneLate
		case v.Is == terms.StepDone:
			x.is = done
		case wasCounted:
			x.is = wasLate
		}
		key := likeness{v.ID, t.w.StepState(v, a), x.is, v.Due}
		if row, known := rows[key]; known {
			all[row].by = append(all[row].by, v.By)
		} else {
			rows[key], all = len(all), append(all, x)
		}
	}
	return all
}

func incidents(p *paper) (all []incident) {
	a, reported := p.agreement(), map[[2]string]bool{}
	for _, r := range a.Reports {
		reported[[2]string{r.Against, r.Text}] = true
		all = append(all, incident{paper: p, what: r.Text, at: r.At, by: r.By, against: r.Against, is: r.Is, denied: r.Denied != 0, confirmed: r.Confirmed, disputed: r.Objected})
	}
	for _, v := range a.Violations {
		if v.Step == "" && (v.Facts.Accuser != "" || !reported[[2]string{v.By, v.Text}]) {
			all = append(all, incident{paper: p, what: v.Text, at: v.At, by: filled(v.Facts.Accuser), against: v.By, is: terms.ReportOpen, unverified: true, denied: v.Denied != 0})
		}
	}
	return all
}

// isDone reports whether page 1 has told all steps of a paper, so that it needs no calendar.
func (t *Talks) isDone(p *paper) bool {
	return t.isSigned(p) && len(p.plan.Draft.Steps) <= 8 && !slices.ContainsFunc(t.steps(p), func(x step) bool { return x.is == pending })
}
