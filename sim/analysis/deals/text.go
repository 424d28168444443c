package deals

import (
	"fmt"
	"math"
	"math/big"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/chart"
	prose "github.com/parley-sim/parley/sim/text"
)

// SectionsAfterOverview describes a result in words and charts, for a report that begins with [Overview]. If no
// deal can pass, that has said what must give way, so this does not list the ways again.
func (r *Result) SectionsAfterOverview() []chart.Section {
	return r.sections(r.Passing == nil || r.Passing.Sign() > 0)
}

func (r *Result) sections(withWays bool) []chart.Section {
	var all []chart.Section
	if len(r.Accepted) > 0 {
		blocks := r.rows(r.acceptedRows, r.Unanimous, maxAccepted)
		if len(blocks) > maxAccepted {
			blocks = append(blocks, chart.Para{Look: chart.Faint, Text: "To see more, analyze the scenario with --json."})
		}
		all = append(all, chart.Section{Heading: "Deals that all accept", Blocks: blocks})
	}
	all = append(all, chart.Section{Heading: "Deals", Blocks: r.dealCountBlocks()})
	if r.Space.Sign() == 0 {
		return all
	}
	all = append(all, chart.Section{Heading: "Who accepts what", Blocks: append(r.acceptanceBlocks(), r.ruleBlocks()...)})
	if len(r.OpenedBy) > 0 && withWays {
		all = append(all, chart.Section{Heading: "Why no deal is accepted by all", Blocks: r.openingBlocks()})
	}
	if r.plot != nil {
		all = append(all, chart.Section{Heading: "The zone of possible agreement", Blocks: []chart.Block{*r.plot}})
	}
	return append(all, chart.Section{Heading: "The best deals, by four measures", Blocks: r.bestDealBlocks()})
}

// item returns a text as one line of a bulleted list.
func item(text string) chart.Para { return chart.Para{Mark: "-", Text: text} }

// dealCountBlocks says how many deals there are, and what was assumed.
func (r *Result) dealCountBlocks() []chart.Block {
	var of []string
	var optional []string
	for i, t := range r.Terms {
		if of = append(of, fmt.Sprintf("%s (%s)", t.ID, prose.Number(&t.Values.Int))); r.m.axes[i].optional {
			optional = append(optional, t.ID)
		}
	}
	const few = 20
	text := prose.Join(of, "and")
	if len(of) > few {
		text = fmt.Sprintf("%d terms", len(of))
	}
	text = dealsText(r.Space) + ": all combinations of the values of " + text
	if r.Links > 0 {
		text += ", except those forbidden by " + prose.Count(r.Links, "constraint") + " between terms"
	}
	blocks := []chart.Block{chart.Para{Text: text + "."}}
	if r.Space.Sign() == 0 {
		return append(blocks, chart.Para{Look: chart.Bad, Text: "The constraints under \"deals: require:\" forbid every deal. Remove or change some of them."})
	}
	blocks = append(blocks, chart.Para{Look: chart.Faint, Text: "All of these numbers are exact."})
	if len(optional) > 0 {
		blocks = append(blocks, item("A deal can also leave out "+prose.Join(optional, "or")+". This counts as one more value."))
	}
	for _, n := range r.Notes {
		blocks = append(blocks, item(n+"."))
	}
	for _, p := range r.Parties {
		if len(p.UnscoredTerms) > 0 {
			blocks = append(blocks, item(fmt.Sprintf("%s gives no points for %s.", r.name(p.Capital), prose.Join(p.UnscoredTerms, "or"))))
		}
	}
	return blocks
}

// acceptanceBlocks says how many deals each capital accepts, and how many all of them accept.
func (r *Result) acceptanceBlocks() []chart.Block {
	bars := chart.Bars{Title: "Deals that each capital accepts", Max: toFloat(r.Space),
		About: "A capital refuses any deal that is worth fewer points than its walk-away, " +
			"or that does not respect its red lines and needs."}
	var alone []string
	for j := range r.m.judges {
		note := "automatic"
		if j < len(r.Parties) {
			if note = "no walk-away"; r.m.walks[j] {
				note = "walk-away " + r.Parties[j].WalkAway.String()
			}
			if r.m.judges[j].conditions.meets(r.m.limits) {
				note += ", with red lines or needs"
			}
		}
		for _, id := range r.m.judges[j].capitals {
			n := r.AcceptedBy[id]
			bar := chart.Bar{Label: r.name(id), Value: toFloat(n), Text: prose.Number(&n.Int), Note: note}
			if n.Sign() == 0 {
				bar.Look = chart.Bad
			}
			bars.Rows = append(bars.Rows, bar)
			if n := r.RefusedByOnly[id]; n.Sign() > 0 {
				alone = append(alone, fmt.Sprintf("%s by %s", prose.Number(&n.Int), r.name(id)))
			}
		}
	}
	look := chart.Good
	if r.Unanimous.Sign() == 0 {
		look = chart.Bad
	}
	blocks := []chart.Block{bars, chart.Para{Look: look, Text: fmt.Sprintf("Accepted by %s: %s.", r.judges(), dealsText(r.Unanimous))}}
	if len(alone) > 0 {
		blocks = append(blocks, chart.Para{Text: "Deals refused by only one capital: " + prose.Join(alone, "and") + "."})
	}
	return blocks
}

// ruleBlocks shows the rules of the stages, and for how many deals the capitals' votes would meet
// all of them.
func (r *Result) ruleBlocks() (blocks []chart.Block) {
	m := r.m
	if m.procedure == nil {
		return []chart.Block{chart.Para{Text: "The file has no procedure, so Parley cannot tell which deals can pass."}}
	}
	var rules []string
	for i, stage := range m.procedure.Stages {
		where := m.words.Stage(m.procedure.Name, stage.Name)
		if r.Plan != "" {
			where += " of the plan " + prose.Quoted(m.words.Title(r.Plan))
		}
		asks := m.words.Rule(stage.Rule)
		var consents []string
		for _, id := range m.reservedTerms(nil) {
			if holders := m.scenario.Charter.Holders(m.procedure, i, []terms.Setting{{Term: id}}); len(holders) > 0 {
				consents = append(consents, fmt.Sprintf("the consent of %s (if the deal sets %s)", m.words.List(holders), id))
			}
		}
		if len(consents) > 0 {
			asks += ". Some terms are reserved, so the rule also needs " + prose.Join(consents, "and")
		}
		if stage.Silence == terms.SilenceConsent {
			asks += ". Silence counts as consent"
		}
		rules = append(rules, where+" has this rule: "+asks+".")
	}
	blocks = append(blocks, chart.Para{Text: fmt.Sprintf("%s If each capital votes according to its limits, "+
		"%s can pass.", strings.Join(rules, " "), dealsText(r.Passing))})
	if m.needs.meets(m.reasons) {
		blocks = append(blocks, item("A capital objects if a red line is crossed. Otherwise, if a need is not met, it stays silent."))
	}
	if len(r.Unscored) > 0 && r.PassingIfConsent.Cmp(&r.Passing.Int) != 0 {
		blocks = append(blocks, item(fmt.Sprintf("The file does not say which deals are acceptable to %s, "+
			"so only scripted consents are counted. If consent to every deal were assumed instead, %s could pass.",
			m.words.List(r.Unscored), dealsText(r.PassingIfConsent))))
	}
	return blocks
}

// openingBlocks says what would have to change so that all capitals accept the same deal.
func (r *Result) openingBlocks() []chart.Block {
	lead := "Any one of these changes is enough for a deal that all accept:"
	if n := len(r.OpenedBy[0].Lift); n > 1 {
		lead = fmt.Sprintf("One change is not enough for a deal that all accept. Any of these groups of %d changes is enough:", n)
	}
	blocks := []chart.Block{chart.Para{Text: lead}}
	for _, o := range r.OpenedBy {
		var parts []string
		for _, c := range o.Lift {
			parts = append(parts, r.changeOf(c))
		}
		blocks = append(blocks, item(prose.Join(parts, "and")+": then all accept "+r.terms(o.Deal)))
	}
	if r.MoreOpenings {
		more := new(big.Int).Sub(&r.Openings.Int, big.NewInt(int64(len(r.OpenedBy))))
		blocks = append(blocks, item("and "+prose.Number(more)+" more"))
	}
	for _, d := range r.Egalitarian[:min(1, len(r.Egalitarian))] {
		var by terms.Number // the most points that a capital lacks
		for j, p := range r.Parties {
			if r.m.walks[j] {
				by = max(by, p.WalkAway-d.scores[j])
			}
		}
		// A walk-away is the lowest score that a capital accepts. A capital without a score sheet
		// has no walk-away. If such a capital refuses the deal, the sentence below would be wrong.
		if by > 0 && !slices.ContainsFunc(d.Refused, func(id string) bool { return d.Scores[id] == "" || r.m.judges[r.m.judgeOf[id]].never }) {
			blocks = append(blocks, chart.Para{Text: fmt.Sprintf("If every walk-away fell by %s, all would accept this deal: %s.",
				by, r.terms(&d))})
		}
	}
	return blocks
}

// bestDealBlocks describes the deals that are best by each measure, such as the greatest sum of
// scores.
func (r *Result) bestDealBlocks() []chart.Block {
	if len(r.Pareto) == 0 {
		return []chart.Block{chart.Para{Text: "There are no best deals: no deal respects the red lines and needs of all capitals with a score sheet."}}
	}
	blocks := []chart.Block{chart.Para{Look: chart.Faint, Text: "A capital's surplus is its points minus its walk-away. " +
		"The Nash point has the greatest product of all surpluses. " +
		"At the egalitarian point, the smallest surplus is as large as possible. " +
		"On the Pareto frontier, no capital can get more points unless another gets fewer."}}
	if r.Admissible.Cmp(&r.Space.Int) < 0 {
		blocks = append(blocks, chart.Para{Text: fmt.Sprintf("The measures compare only deals that respect the red lines and needs of all capitals with a score sheet: %s.", dealsText(r.Admissible))})
	}
	if len(r.Nash) == 0 {
		blocks = append(blocks, chart.Para{Text: "Nash point: none. Every deal compared falls below at least one capital's walk-away."})
	} else {
		blocks = append(blocks, r.dealRows("Nash point: the product of surpluses is "+r.Nash[0].Product.String(), r.Nash, r.Counts.Nash)...)
	}
	blocks = append(blocks, r.dealRows("Egalitarian point: the smallest surplus is "+r.Egalitarian[0].Least.String(),
		r.Egalitarian, r.Counts.Egalitarian)...)
	blocks = append(blocks, r.dealRows("Greatest sum of scores: "+r.GreatestSum[0].Sum.String(), r.GreatestSum, r.Counts.GreatestSum)...)
	n := dealsText(r.Counts.Pareto.Deals)
	if u := r.Counts.Pareto.Unanimous; r.Counts.Pareto.Deals.Cmp(&u.Int) > 0 && len(r.Pareto) > 1 {
		n += ", " + prose.Number(&u.Int) + " of them accepted by all"
	}
	// Deals that all capitals accept come first, since the parties can agree on them.
	frontier := slices.Clone(r.Pareto)
	slices.SortStableFunc(frontier, func(a, b Deal) int { return len(a.Refused) - len(b.Refused) })
	return append(blocks, r.dealRows("Pareto frontier: "+n, frontier, r.Counts.Pareto)...)
}

// These constants limit how many rows of a list are shown. One row can stand for many deals, such
// as all deals with 0 to 5000 troops: see valueClass.
const (
	maxRows     = 8  // for each list of the best deals
	maxAccepted = 20 // for the deals that all capitals accept
)

// dealRows describes the first deals of a list, under a heading. The parameter "size" says how many
// deals there are in all, because a long list has only some of them.
func (r *Result) dealRows(heading string, list []Deal, size List) []chart.Block {
	return append([]chart.Block{chart.Para{Look: chart.Bold, Text: heading}}, r.rows(list, size.Deals, maxRows)...)
}

// rows describes the first deals of a list. The parameter "size" says how many deals there are in
// all. The parameter "limit" says how many rows of deals are allowed.
func (r *Result) rows(list []Deal, size *Count, limit int) (blocks []chart.Block) {
	left := new(big.Int).Set(&size.Int)
	rows := map[int]bool{} // the values of deal.index that have a row
	for _, d := range list {
		if rows[d.index] {
			continue
		}
		if len(rows) == limit {
			break
		}
		rows[d.index] = true
		text := r.terms(&d) + " (" + r.scores(d) + ")"
		if len(d.Refused) > 0 {
			text += ", refused by " + r.m.words.List(d.Refused)
		}
		blocks = append(blocks, item(text))
		left.Sub(left, &r.m.deal(d.index).count)
	}
	if left.Sign() > 0 {
		blocks = append(blocks, item("and "+prose.Number(left)+" more"))
	}
	return blocks
}

// scores writes the scores of a deal, such as "Rome 40, Paris 55".
func (r *Result) scores(d Deal) string {
	var parts []string
	for j, p := range r.Parties {
		parts = append(parts, prose.Unbroken(r.name(p.Capital)+" "+d.scores[j].String()))
	}
	return strings.Join(parts, ", ")
}

// changeOf writes the change that removes a reason to refuse deals, such as "Kyiv's walk-away falls
// from 40 to 30".
func (r *Result) changeOf(c RefusalReason) string {
	who := r.m.words.List(c.Capitals)
	switch c.Kind {
	case walkAway:
		return fmt.Sprintf("%s walk-away falls from %s to %s", r.m.words.Whose(c.Capitals[0]), c.From, c.To) // each walk-away belongs to one capital
	case redLine:
		return "a red line of " + who + " is given up (" + c.Text + ")"
	case need:
		return "a need of " + who + " is given up (" + c.Text + ")"
	}
	return "the policy of " + who + " no longer refuses every deal"
}

// judges lists the capitals of which the file says what they accept. Only they count when a text
// says that all accept a deal.
func (r *Result) judges() string {
	var ids []string
	for _, j := range r.m.judges {
		ids = append(ids, j.capitals...)
	}
	return r.m.words.List(ids)
}

// name returns the name of a capital, as reports write it.
func (r *Result) name(id string) string { return r.m.words.Name(id) }

// terms writes the terms of a deal, such as "air yes, troops 0 to 5000 people". The deal itself has
// only one number of troops, but every capital treats all numbers from 0 to 5000 alike.
func (r *Result) terms(d *Deal) string {
	var parts []string
	for i, k := range r.m.classes(d.index) {
		a := &r.m.axes[i]
		spans := a.classes[k].spans
		text := a.term.ID + " " + a.inWords(r.m.words, spans)
		if len(spans) > 1 && a.text(spans[len(spans)-1]) == nil {
			text += " (or left out)"
		}
		parts = append(parts, prose.Unbroken(text))
	}
	return strings.Join(parts, ", ")
}

// dealsText writes a number of deals, such as "1 deal" or "1,200 deals".
func dealsText(n *Count) string {
	if n.String() == "1" {
		return "1 deal"
	}
	return prose.Number(&n.Int) + " deals"
}

// toFloat rounds a count to a float64. This is exact enough for the length of a bar.
func toFloat(c *Count) float64 {
	f, _ := new(big.Float).SetInt(&c.Int).Float64()
	return min(f, math.MaxFloat64)
}
