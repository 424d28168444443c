package editor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/text"
)

// comparison is two drafts side by side.
type comparison struct {
	Differ string     `json:"differ"`
	Drafts []tab      `json:"drafts"`
	Lines  []compared `json:"lines"`
	Groups []group    `json:"groups,omitempty"`
}

// compared is an article in both drafts.
type compared struct {
	heading
	Values []chip `json:"values"`
	Free   string `json:"free,omitempty"`  // the values that nobody refuses
	Stuck  bool   `json:"stuck,omitempty"` // there are none
}

// compare answers the question "compare".
//
// A value also counts as refused if a party has cited it in an objection or veto that still stands.
func (e *Engine) compare(ctx context.Context, q *question) (*comparison, error) {
	if len(q.Plans) != 2 || q.s.Plan(q.Plans[0]) == nil || q.s.Plan(q.Plans[1]) == nil {
		return nil, errors.New("select two of the file's plans to compare")
	}
	end, err := q.end(ctx)
	if err != nil {
		return nil, err
	}
	var onNodes *faulted
	if q.s.HasFaults() && e.player != nil { // as the tabs above it
		if onNodes, err = e.faulted(ctx, q); err != nil {
			return nil, err
		}
		end = onNodes.Conference
	}
	end.OnBoard = true
	var both []feasible.Draft
	for _, plan := range q.Plans {
		both = append(both, feasible.Draft{Plan: plan, Text: textOf(end, plan)})
	}
	withCited := feasible.Know(q.s, &end.Book.Said, both...).WithCited()
	d, c, differ := draftsOf(withCited, end, q.Plans[0], q.Plans), &comparison{Lines: []compared{}}, 0
	for _, plan := range q.Plans {
		t := tabOf(end, plan)
		t.Verdict = refusals(end, plan)
		if onNodes != nil && onNodes.differs(plan) {
			m := onNodes.verdict(plan)
			t.Badge, t.Symbol, t.Note, t.Verdict = m.Badge, m.BadgeSymbol, "", m.Headline
		}
		c.Drafts = append(c.Drafts, t)
	}
	groups := d.Groups()
	for _, a := range d.Articles {
		l, free := compared{heading: heading{a.ID, a.Number, a.Heading}}, a.Free(nil)
		for _, plan := range q.Plans {
			settings := textOf(end, plan)
			l.Values = append(l.Values, d.chip(a, settings, feasible.ValueIn(settings, a.ID)))
		}
		switch {
		case len(free) == 0:
			l.Free, l.Stuck = "no such value", true
		case slices.Contains(groups[matrix.Stuck], a):
			l.Free, l.Stuck = "clashes with other terms", true
		case a.IsLinked():
			l.Free = a.Bare().Either(d.w, free) + ", depending on other terms"
		case slices.Contains(groups[matrix.Disputed], a):
			l.Free = a.Bare().Either(d.w, free)
		case d.Differs(a):
			l.Free = "either"
		}
		if c.Lines = append(c.Lines, l); d.Differs(a) {
			differ++
		}
	}
	verb := "differ"
	if differ == 1 {
		verb = "differs"
	}
	c.Differ = fmt.Sprintf("%d of %s %s", differ, text.Count(len(d.Articles), "term"), verb)
	c.Groups, _ = groupsOf(d.Table, 2)
	for i, g := range c.Groups {
		c.Groups[i].Folded = g.Folded && g.ID == "same" // what differs is what a comparison is for
	}
	return c, nil
}

// refusals names all who refuse a plan: "Europe says no on 2 articles, Kyiv on 5." If nobody does,
// it returns the headline.
func refusals(c *recap.Conference, plan string) string {
	if c.State.Version(plan) == 0 {
		return map[account.NoVersion]string{
			account.NeverProposed:   "Not proposed.",
			account.NeverCommitted:  "Never committed.",
			account.ProposalRefused: "Proposal refused.",
		}[account.AbsenceIn(c.Timeline, plan)]
	}
	m, verb := c.Standing(plan, true), ""
	var all []string
	for _, p := range m.Parties {
		switch {
		case !p.Refuses:
			continue
		case p.Articles == 0:
			all, verb = append(all, p.Name+" "+p.Word), ""
		case p.Word == verb:
			all = append(all, fmt.Sprintf("%s on %d", p.Name, p.Articles))
		default:
			all, verb = append(all, p.Name+" "+p.Word+" on "+text.Count(p.Articles, "term")), p.Word
		}
	}
	if len(all) == 0 {
		return m.Headline
	}
	return map[recap.Symbol]string{recap.Yes: "Adopted. "}[m.BadgeSymbol] + strings.Join(all, ", ") + "."
}
