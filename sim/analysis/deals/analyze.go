package deals

import (
	"context"
	"math"
	"math/big"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Options say by which rule a deal passes: the rule of a plan or of a procedure. If they name
// neither, it is the rule of the first plan or, if the file has no plans, of the first procedure.
type Options struct {
	Plan      string // id of a plan: a deal must pass all stages of this plan's procedure
	Procedure string // name of a procedure: a deal must pass all stages of this procedure; not used if Plan is set

	// Progress can be nil. It receives the share of the work that is done: a number from 0 to 1.
	Progress func(part float64)
}

func (o Options) progress(part float64) {
	if o.Progress != nil {
		o.Progress(part)
	}
}

// Analyze compares all deals of a scenario. The errors [ErrNoSheets], [ErrNoTerms] and [ErrTooMany]
// say why a scenario cannot be analysed. There can also be other errors. If ctx ends, Analyze
// returns the error of ctx.
func Analyze(ctx context.Context, s *model.Scenario, o Options) (*Result, error) {
	m, err := newModel(ctx, s, o)
	if err != nil {
		return nil, err
	}
	c := &dealCounter{model: m, counts: map[string]*Count{}}
	m.progress = func(part float64) { o.progress(0.6 * part) } // the shares are about those of the time
	for d := range m.deals(ctx) {
		c.add(d)
	}
	pareto := c.frontier.indexes(ctx, func(part float64) { o.progress(0.6 + 0.2*part) })
	m.progress = func(part float64) { o.progress(0.8 + 0.2*part) }
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	r := m.newResult()
	c.setCounts(r)
	c.setBestDeals(r, pareto)
	c.openings.write(m, r)
	r.plot = m.newPlot(ctx, r)
	return r, ctx.Err()
}

// dealCounter counts deals, and keeps the best ones.
type dealCounter struct {
	model  *space
	counts map[string]*Count // for each set of conditions: how many deals break exactly these conditions, see deal.broken

	greatestSum, egalitarian, nash best    // the best deals by three measures: see the package comment
	value                          big.Int // room for the value of a measure

	frontier frontier  // finds the deals that no other deal dominates: see row.dominates
	openings openings  // finds the deals that break the fewest conditions
	accepted dealGroup // the deals that all capitals accept

	hasFull, acceptsFull bool // some deal settles all terms; all capitals accept such a deal
}

// add counts all deals that d stands for: see deal. If d respects the red lines and needs of all
// capitals with a score sheet, add also compares d with the best deals so far.
func (c *dealCounter) add(d *deal) {
	n := c.counts[string(d.broken)]
	if n == nil {
		n = &Count{}
		c.counts[string(d.broken)] = n
	}
	n.Add(&n.Int, &d.count)
	c.openings.add(c.model, d)
	c.hasFull = c.hasFull || !d.leavesOut
	if c.model.accepted(d) {
		c.accepted.add(d)
		c.acceptsFull = c.acceptsFull || !d.leavesOut
	}
	if d.broken.meets(c.model.limits) {
		return
	}
	sum, least := terms.Number(0), terms.Number(math.MaxInt64)
	for j, s := range d.scores {
		sum, least = sum+s, min(least, s-c.model.walkAways[j])
	}
	c.greatestSum.add(d, c.value.SetInt64(int64(sum)))
	c.egalitarian.add(d, c.value.SetInt64(int64(least)))
	if least >= 0 {
		product := big.NewInt(1)
		for j, s := range d.scores {
			product.Mul(product, big.NewInt(int64(s-c.model.walkAways[j])))
		}
		c.nash.add(d, product)
	}
	c.frontier.add(d, sum)
}

// setCounts sets the fields of a result that count deals, such as Space and Passing.
func (c *dealCounter) setCounts(r *Result) {
	m, accepted, refusedOnlyBy, ifOthersConsent := c.model, make([]Count, len(c.model.judges)), make([]Count, len(c.model.judges)), &Count{}
	r.Space, r.Unanimous, r.Admissible = &Count{}, &Count{}, &Count{}
	if m.procedure != nil {
		r.Passing = &Count{}
		if len(r.Unscored) > 0 {
			r.PassingIfConsent = ifOthersConsent
		}
	}
	r.refusesEveryFullDeal = c.hasFull && !c.acceptsFull
	r.Accepted, r.Counts.Accepted = m.listDeals(&c.accepted)
	for _, index := range c.accepted.indexes[:min(len(c.accepted.indexes), maxAccepted+1)] {
		r.acceptedRows = append(r.acceptedRows, m.dealsWith(index, 1)...)
	}
	others := newSet(len(m.conditions)) // the reasons that are no walk-aways
	for i := len(m.scoredParties); i < len(m.conditions) && m.reasons.has(i); i++ {
		others.add(i)
	}
	for key, n := range c.counts {
		broken := set(key)
		r.scoresRefuse = r.scoresRefuse || broken.meets(m.reasons) && !broken.meets(others)
		add := func(to *Count) { to.Add(&to.Int, &n.Int) }
		add(r.Space)
		refused, by := 0, 0
		for j := range m.judges {
			if !broken.meets(m.judges[j].conditions) {
				add(&accepted[j])
			} else {
				refused, by = refused+1, j
			}
		}
		if refused == 0 {
			add(r.Unanimous)
		} else if refused == 1 {
			add(&refusedOnlyBy[by])
		}
		if !broken.meets(m.limits) {
			add(r.Admissible)
		}
		if m.procedure == nil {
			continue
		}
		asInRun, ifConsent := m.passes(broken)
		if asInRun {
			add(r.Passing)
		}
		if ifConsent {
			add(ifOthersConsent)
		}
	}
	for j := range m.judges {
		alone := &refusedOnlyBy[j]
		if len(m.judges[j].capitals) > 1 { // these capitals refuse the same deals, so none of them refuses a deal alone
			alone = &Count{}
		}
		for _, id := range m.judges[j].capitals {
			allBut := &Count{}
			allBut.Add(&r.Unanimous.Int, &alone.Int)
			r.AcceptedBy[id], r.RefusedByOnly[id], r.AcceptedByAllBut[id] = &accepted[j], alone, allBut
		}
	}
}

// maxListed limits the length of each list of deals in a [Result].
const maxListed = 10_000

// dealGroup is a group of deals, such as those with the greatest sum of scores. It counts all of
// them, but keeps the indexes of only the first ones: see deal.index.
type dealGroup struct {
	count   big.Int // how many deals the group has
	indexes []int   // the indexes of its first deals, at most maxListed: see deal.index
}

// add adds d to the group, with all deals that d stands for: see deal. All these deals have the
// same index. The group keeps this index, unless it already has maxListed indexes.
func (g *dealGroup) add(d *deal) {
	g.count.Add(&g.count, &d.count)
	if len(g.indexes) < maxListed {
		g.indexes = append(g.indexes, d.index)
	}
}

// best has the deals with the greatest value of a measure, such as the sum of all scores.
type best struct {
	dealGroup
	value *big.Int // the greatest value so far; nil without deals
}

// add adds a deal, unless an earlier deal has a greater value of the measure. If the new deal has a
// greater value than all earlier deals, it replaces them.
func (b *best) add(d *deal, value *big.Int) {
	if b.value == nil || value.Cmp(b.value) > 0 {
		*b = best{value: new(big.Int).Set(value)}
	}
	if value.Cmp(b.value) == 0 {
		b.dealGroup.add(d)
	}
}
