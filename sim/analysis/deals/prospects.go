package deals

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/chart"
)

// Prospect says whether some text of a plan can pass, and else what must give way. A text has all
// articles of the plan, with any values, and can add others.
type Prospect struct {
	Plan      string `json:"plan"`
	CanPass   bool   `json:"can_pass"`   // some text passes all stages
	AllAccept bool   `json:"all_accept"` // some text is refused by no capital with a vote
	Exact     bool   `json:"exact"`      // false: a search was cut, so there can be a text or a smaller way that it did not find
	Ways      []Way  `json:"ways"`       // unless CanPass, at most 12: the fewest firm concessions first, then the fewest
	MoreWays  bool   `json:"more_ways,omitempty"`

	// Concessions is the count that the report gives: that of the smallest way, in which the limits
	// of one capital on the same terms are one. It supposes the consent of the capitals in Supposes.
	Concessions int      `json:"concessions,omitempty"`
	Supposes    []string `json:"supposes,omitempty"`

	Nearest Text `json:"nearest,omitempty"` // if CanPass: such a text with the fewest changes; none is made of positions in words, of a text that nobody wrote, or of an objection to a number
}

// Way is a set of limits, with none to spare, whose dropping lets a text pass.
type Way struct {
	Limits []Concession `json:"limits"`
	Text   Text         `json:"text"` // the nearest text that then passes; on a number, a capital gives way no further than it must
}

// Concession is a limit that gives way.
type Concession struct {
	Capital string        `json:"capital"`
	Kind    string        `json:"kind"`           // "red_line", "need" or "walk_away"
	Index   int           `json:"index"`          // from 0, in the policy's red lines or needs; the unsure ones follow the others; -1 if Said
	Said    bool          `json:"said,omitempty"` // it is an objection or a veto of the script, which counts as a red line
	Unsure  bool          `json:"unsure"`
	FallsTo *terms.Number `json:"falls_to,omitempty"` // for a walk-away
}

// Prospects returns the prospect of each plan, or of those that the options name. If ctx ends, it
// returns the error of ctx.
func Prospects(ctx context.Context, s *model.Scenario, o Options) ([]Prospect, error) {
	talks, err := briefing.Play(ctx, s)
	if err != nil {
		return nil, err
	}
	all := []Prospect{}
	for _, plan := range s.Plans {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if o.Plan != "" && plan.ID != o.Plan || o.Plan == "" && o.Procedure != "" && plan.Draft.Procedure != o.Procedure {
			continue
		}
		p := talks.Prospect(plan.ID, nil)
		x := Prospect{Concessions: p.Supposed().Count, Plan: plan.ID, CanPass: p.CanPass, AllAccept: p.AllAccept, Exact: p.Exact && (p.Ways == nil || p.Fewest), Ways: []Way{}, MoreWays: p.MoreWays}
		for _, stand := range p.Blocked {
			x.Supposes = append(x.Supposes, stand.Capital)
		}
		x.Supposes = feasible.Alphabetical(&s.Charter, x.Supposes)
		if talks.MayShow(p.Nearest) {
			x.Nearest = p.Nearest.Text
		}
		for _, w := range p.Ways {
			way := Way{Text: w.Text}
			for _, l := range w.Limits {
				c := Concession{Capital: l.Capital, Kind: string(l.Kind), Index: talks.IndexInFile(l), Unsure: l.Unsure}
				if l.Kind == feasible.WalkAway {
					c.FallsTo = &l.To
				}
				if p.IsSaid(l) {
					c.Index, c.Said = -1, true
				}
				way.Limits = append(way.Limits, c)
			}
			x.Ways = append(x.Ways, way)
		}
		all = append(all, x)
	}
	return all, nil
}

// Overview returns the part of the report that gives the briefing's answer: whether a text can pass
// and what must give way, for rival plans together. For a script with several plans, it says how they end,
// and what each failed plan would need. Then it says which values the red lines and
// needs allow. Both z and r can be nil. If ctx ends, it returns the error of ctx.
func Overview(ctx context.Context, s *model.Scenario, o Options, z *Zone, r *Result) (all []chart.Section, err error) {
	_, procedure, _ := choosePlan(s, o)
	if procedure == nil {
		return Answer(z, r), nil
	}
	all, givesWay, err := answerSections(ctx, s, o, procedure.Name)
	if err != nil {
		return nil, err
	}
	if z != nil && (z.Possible || !givesWay && feasible.TooNarrow(s) == nil) {
		all = append(all, chart.Section{Heading: "Within all red lines and needs", Blocks: z.withSheets(r)})
	}
	return all, nil
}

// answerSections returns the briefing's answers for the plans that the options name, and whether they say what
// must give way. Without such plans, the search starts from an empty text under a procedure.
func answerSections(ctx context.Context, s *model.Scenario, o Options, procedure string) ([]chart.Section, bool, error) {
	if !slices.ContainsFunc(s.Plans, func(p model.Plan) bool {
		return o.Plan != "" || o.Procedure == "" || p.Draft.Procedure == o.Procedure
	}) {
		s = new(*s)
		s.Plans, s.Script = []model.Plan{{ID: "empty",
			Draft: terms.Draft{Title: "A deal with no terms", Procedure: procedure}}}, nil
	}
	talks, err := briefing.Play(ctx, s)
	if err != nil {
		return nil, false, err
	}
	if o.Plan != "" {
		if len(s.Plan(o.Plan).Draft.Terms) == 0 && talks.Prospect(o.Plan, nil).Limits == 0 {
			return nil, false, nil
		}
		all, givesWay := summarySections(talks.Summary(o.Plan))
		return all, givesWay, nil
	}
	review, err := talks.Review(ctx, o.Procedure)
	if err != nil {
		return nil, false, err
	}
	if review != nil {
		section, err := reviewSection(ctx, s, review)
		return []chart.Section{section}, review.GivesWay, err
	}
	summaries, err := talks.Summaries(ctx, o.Procedure)
	all, givesWay := summarySections(summaries...)
	return all, givesWay, err
}

// summarySections returns the section of some summaries, if they say anything, and whether one says what must give way.
func summarySections(summaries ...briefing.Summary) (all []chart.Section, givesWay bool) {
	var blocks []chart.Block
	for _, summary := range summaries {
		if len(summaries) > 1 {
			blocks = append(blocks, chart.Para{Look: chart.Bold, Text: summary.About + ":"})
		}
		for _, line := range summary.Lines {
			para := chart.Para{Text: line.Text, Look: line.Look}
			if line.Item {
				para.Mark = "-"
			}
			blocks = append(blocks, para)
		}
		givesWay = givesWay || summary.GivesWay
	}
	if blocks != nil {
		all = append(all, chart.Section{Heading: "Is there a deal?", Blocks: blocks})
	}
	return all, givesWay
}
