package deals

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/feasible"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/chart"
)

// Prospect says whether some text of a plan can pass, and else what must give way. A text has all
// articles of the plan, with any values, and can add others.
type Prospect struct {
	Plan      string `json:"plan"`
	CanPass   bool   `json:"can_pass"`   // some text passes all stages
	AllAccept bool   `json:"all_accept"` // some text is refused by no capital with a vote
	Exact     bool   `json:"exact"`      // false: a search was cut, so there can be a text or a smaller way that it did not find
	Ways      []Way  `json:"ways"`       // unless CanPass, at most 12: the fewest firm limits first, then the fewest limits
	MoreWays  bool   `json:"more_ways,omitempty"`

	Nearest Text `json:"nearest,omitempty"` // if CanPass: such a text with the fewest changes
}

// Way is a set of limits, with none to spare, whose dropping lets a text pass.
type Way struct {
	Limits []Concession `json:"limits"`
	Text   Text         `json:"text"` // the nearest text that then passes
}

// Concession is a limit that gives way.
type Concession struct {
	Capital string        `json:"capital"`
	Kind    string        `json:"kind"`  // "red_line", "need" or "walk_away"
	Index   int           `json:"index"` // from 0, in the policy's red lines or needs; the unsure ones follow the others
	Unsure  bool          `json:"unsure"`
	FallsTo *terms.Number `json:"falls_to,omitempty"` // for a walk-away
}

// Prospects returns the prospect of each plan, or of those that the options name. If ctx ends, it
// returns the error of ctx.
func Prospects(ctx context.Context, s *scenarios.Scenario, o Options) ([]Prospect, error) {
	all, q := []Prospect{}, newQuestion(s, o)
	for _, d := range q.drafts {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		p, _ := q.find(d)
		x := Prospect{Plan: d.Plan, CanPass: p.CanPass, AllAccept: p.AllAccept, Exact: p.Exact && (p.Ways == nil || p.Fewest), Ways: []Way{}, MoreWays: p.MoreWays}
		if p.CanPass {
			x.Nearest = p.Nearest.Text
		}
		for _, w := range p.Ways {
			way := Way{Text: w.Text}
			for _, l := range w.Limits {
				c := Concession{Capital: l.Capital, Kind: string(l.Kind), Index: l.Index, Unsure: l.Unsure}
				if l.Kind == feasible.WalkAway {
					c.FallsTo = &l.To
				}
				way.Limits = append(way.Limits, c)
			}
			x.Ways = append(x.Ways, way)
		}
		all = append(all, x)
	}
	return all, nil
}

// question has the plans that the options name.
type question struct {
	s      *scenarios.Scenario
	drafts []feasible.Draft
	finder *feasible.Finder
	run    *sim.Report // without machines; nil until it is needed
}

func newQuestion(s *scenarios.Scenario, o Options) *question {
	all := feasible.DraftsOf(s)
	return &question{s: s, finder: feasible.NewFinder(s, all...), drafts: slices.DeleteFunc(all, func(d feasible.Draft) bool {
		return o.Plan != "" && d.Plan != o.Plan || o.Plan == "" && o.Procedure != "" && d.Procedure != o.Procedure
	})}
}

// find answers for some drafts together. Before it says no, it plays the script, in which a capital
// can consent against its own limits. unlinked has the plans that this run adopts although they
// break a link between terms: the vote ignores links, but such a text is no deal.
func (q *question) find(drafts ...feasible.Draft) (p *feasible.Prospect, unlinked []feasible.Draft) {
	if p = q.finder.Find(drafts...); p.CanPass {
		return p, nil
	}
	if q.run == nil {
		program, err := sim.Compile(q.s)
		if err != nil {
			return p, nil
		}
		q.run = program.Play(q.s.Seed)
	}
	for _, v := range q.run.Plans {
		switch i := slices.IndexFunc(drafts, func(d feasible.Draft) bool { return d.Plan == v.ID }); {
		case i < 0 || v.Outcome != terms.Adopted:
		case slices.ContainsFunc(q.s.Requirements, func(r scenarios.Requirement) bool {
			return policy.AllHold(r.If, v.Terms) && !policy.AllHold(r.Then, v.Terms)
		}):
			unlinked = append(unlinked, drafts[i])
		default:
			p.Adopt(v.ID, v.Terms)
			return p, nil
		}
	}
	return p, unlinked
}

// Overview returns the part of the report that says whether a text can pass and what must give way,
// for rival plans together, and then which values the red lines and needs allow. Both z and r can be
// nil. It returns nothing if the file has no limits. If ctx ends, it returns the error of ctx.
func Overview(ctx context.Context, s *scenarios.Scenario, o Options, z *Zone, r *Result) (all []chart.Section, err error) {
	q, w := newQuestion(s, o), report.WordsIn(s)
	if _, procedure, _ := choosePlan(s, o); len(q.drafts) == 0 && procedure == nil {
		return Answer(z, r), nil
	} else if len(q.drafts) == 0 {
		q.drafts = []feasible.Draft{{Procedure: procedure.Name}}
	}
	var groups [][]feasible.Draft
	for _, d := range q.drafts {
		if i := slices.IndexFunc(groups, func(g []feasible.Draft) bool { return matrix.AreRivals(g[0].Text, d.Text) }); i >= 0 {
			groups[i] = append(groups[i], d)
		} else {
			groups = append(groups, []feasible.Draft{d})
		}
	}
	var blocks []chart.Block
	clashes := false
	for _, g := range groups {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		p, unlinked := q.find(g...)
		if p.Limits == 0 {
			continue
		}
		if len(groups) > 1 {
			blocks = append(blocks, chart.Para{Look: chart.Bold, Text: matrix.Plans(w, g) + ":"})
		}
		for _, line := range matrix.Answer(s, p) {
			para := chart.Para{Text: line.Text, Look: line.Look}
			if line.Item {
				para.Mark = "-"
			}
			blocks = append(blocks, para)
		}
		if unlinked != nil {
			blocks = append(blocks, chart.Para{Look: chart.Unsure, Text: "A run adopts " + matrix.Plans(w, unlinked) + ", but a text that breaks a link between terms does not count."})
		}
		clashes = clashes || p.Clashes != nil
	}
	if blocks != nil {
		all = append(all, chart.Section{Heading: "Is there a deal?", Blocks: blocks})
	}
	if z != nil && (z.Possible || !clashes) {
		all = append(all, chart.Section{Heading: "Within all red lines and needs", Blocks: z.withSheets(r)})
	}
	return all, nil
}
