package deals

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/report/chart"
	prose "github.com/parley-sim/parley/sim/text"
)

// Answer returns the part of the report that says whether all accept some deal, also one that leaves
// terms out; [Overview] says whether one can pass. If z is not nil, this
// part also has the zone or, if the zone is empty, the reason. If z and r are nil, Answer returns
// nil.
func Answer(z *Zone, r *Result) []chart.Section {
	var blocks []chart.Block
	switch {
	case z == nil && r == nil:
		return nil
	case z.isDeadlocked(r):
		blocks = append(blocks, chart.Para{Look: chart.Unsure, Text: z.deadlock})
	case r != nil && r.Unanimous.Sign() > 0 && r.refusesEveryFullDeal:
		blocks = append(blocks, chart.Para{Look: chart.Unsure, Text: briefing.Deadlock(&r.m.scenario.Charter, nil)})
	case r != nil && r.Unanimous.Sign() > 0:
		blocks = append(blocks, chart.Para{Look: chart.Good, Text: fmt.Sprintf("Yes. Accepted by %s: %s of %s.", r.judges(), prose.Number(&r.Unanimous.Int), dealsText(r.Space))})
	case r != nil && r.m.partial:
		blocks = append(blocks, chart.Para{Look: chart.Unsure, Text: fmt.Sprintf("Perhaps, if it leaves out a term. Accepted by %s: 0 of the %s that were counted.", r.judges(), dealsText(r.Space))})
	case r != nil:
		blocks = append(blocks, chart.Para{Look: chart.Bad, Text: fmt.Sprintf("No. Accepted by %s: 0 of %s. The reasons are below.", r.judges(), dealsText(r.Space))})
	case z.Possible && !z.Exact:
		blocks = append(blocks, chart.Para{Look: chart.Unsure, Text: "Perhaps: some limits could not be checked. They are listed below."})
	case z.Possible:
		blocks = append(blocks, chart.Para{Look: chart.Good, Text: "Yes: some deals respect all red lines and needs."})
	}
	if z != nil {
		blocks = append(blocks, z.withSheets(r)...)
	}
	return []chart.Section{{Heading: "Is there a deal?", Blocks: blocks}}
}

// isDeadlocked reports whether all accept some deal, but only one that leaves out a term. Both z and r can be nil.
func (z *Zone) isDeadlocked(r *Result) bool {
	switch {
	case z == nil || z.deadlock == "":
		return false
	case r != nil:
		return r.Unanimous.Sign() > 0
	}
	return z.Exact
}

// withSheets is like blocks, and adds whether score sheets refuse more. The result can be nil.
func (z *Zone) withSheets(r *Result) []chart.Block {
	blocks := z.blocks(r != nil)
	if z.Possible && r != nil && r.scoresRefuse {
		blocks = append(blocks, chart.Para{Text: "The score sheets allow fewer deals: see below."})
	}
	return blocks
}

// blocks writes, for each term, the values that everybody can accept. If no deal is possible, it
// writes the reason. If sheets is true, there are score sheets. They can exclude more deals, so the
// text does not call these values the zone of possible agreement.
func (z *Zone) blocks(sheets bool) []chart.Block {
	if !z.Possible {
		blocks := []chart.Block{chart.Para{Look: chart.Bad, Text: "No deal respects all red lines and needs. " +
			"Each line below shows an impossible limit or a set of conflicting limits:"}}
		for _, c := range z.Conflicts {
			blocks = append(blocks, item(z.Describe(c)))
		}
		return blocks
	}
	lead := "The red lines and needs allow these values (the zone of possible agreement):"
	if sheets {
		lead = "The red lines and needs alone allow these values:"
	}
	blocks := []chart.Block{chart.Para{Text: lead}}
	for _, r := range z.Terms {
		text := r.Term + ": " + r.Values
		if r.Title != "" {
			text = r.Title + " (" + r.Term + "): " + r.Values
		}
		if len(r.Capitals) > 0 {
			text += ", limited by " + z.words.List(r.Capitals)
		}
		blocks = append(blocks, item(text))
	}
	if len(z.Linked) == 0 {
		return blocks
	}
	text := "Not all combinations of these values are possible, because of these limits:"
	if !z.Exact {
		text = "The actual zone may be smaller. These limits could not be checked, because there are too many combinations of values:"
	}
	blocks = append(blocks, chart.Para{Look: chart.Unsure, Text: text})
	for _, l := range z.Linked {
		blocks = append(blocks, item(z.limit(l)))
	}
	return blocks
}

// Describe writes the limits of one of the zone's conflicts, and whose they are.
func (z *Zone) Describe(c Conflict) string {
	limits := make([]string, len(c.Limits))
	for i, l := range c.Limits {
		limits[i] = z.limit(l)
	}
	return strings.Join(limits, "; ")
}

// limit writes a limit with its kind and capitals: "needed by Kyiv: territory is at least 28.5".
func (z *Zone) limit(l Limit) string {
	return map[string]string{need: "needed by ", redLine: "refused by ", "link": "constraint between terms"}[l.Kind] + z.words.List(l.Capitals) + ": " + l.Text
}
