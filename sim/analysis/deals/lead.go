package deals

import (
	"context"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/chart"
)

// Lead is [Overview] in two parts, so that a reader has the answer before [Analyze] has compared all
// deals. The function rest returns the sections that follow; its result can be nil, and so can z.
func Lead(ctx context.Context, s *model.Scenario, o Options, z *Zone) (first []chart.Section, rest func(*Result) []chart.Section, err error) {
	if _, procedure, _ := choosePlan(s, o); procedure == nil { // without a vote, only the counts answer
		return nil, func(r *Result) []chart.Section { return Answer(z, r) }, nil
	}
	all, err := Overview(ctx, s, o, z, nil)
	if err != nil || z == nil || !z.Possible {
		return all, func(*Result) []chart.Section { return nil }, err
	}
	zone := all[len(all)-1]
	return all[:len(all)-1], func(r *Result) []chart.Section {
		zone.Blocks = z.withSheets(r)
		return []chart.Section{zone}
	}, nil
}
