package deals

import (
	"context"
	"iter"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// deal is a combination of value classes, one for each term: see [valueClass]. It stands for all
// deals with values in these classes.
type deal struct {
	index     int            // the number of this combination among all combinations
	scores    []terms.Number // what each score sheet gives for the deal
	count     big.Int        // how many deals have values in these classes
	holds     set            // the set of conditions whose tests hold
	ifHolds   set            // the set of links whose tests under "if" hold
	thenHolds set            // the set of links whose tests under "then" hold
	broken    set            // the set of conditions that the deal breaks
	leavesOut bool           // each of these deals leaves out a term
}

// extend sets d to a copy of base with one more term. The axis a says which term this is, and the
// class a.classes[k] has its values.
func (d *deal) extend(base *deal, a *axis, k int) {
	c := &a.classes[k]
	d.index = base.index*len(a.classes) + k
	d.holds.intersect(base.holds, c.holds)
	d.ifHolds.intersect(base.ifHolds, c.ifHolds)
	d.thenHolds.intersect(base.thenHolds, c.thenHolds)
	d.leavesOut = base.leavesOut || c.leavesOut
	d.count.Mul(&base.count, c.size)
	for j, p := range c.points {
		d.scores[j] = base.scores[j] + p
	}
}

// setBroken finds out which conditions a deal breaks, and stores them in d.broken. It returns false
// if a link between terms forbids the deal.
func (m *space) setBroken(d *deal) bool {
	for i := range d.broken {
		d.broken[i] = d.holds[i] ^ m.needs[i]
	}
	for j, walk := range m.walkAways {
		if d.scores[j] < walk && m.walks[j] {
			d.broken.add(j)
		}
	}
	return d.ifHolds.within(d.thenHolds)
}

// newDeal returns a deal without any term. extend adds the terms.
func (m *space) newDeal() *deal {
	full := func(n int) set { return slices.Repeat(set{0xff}, len(newSet(n))) }
	conditions, links := len(m.conditions), len(m.scenario.Requirements)
	d := &deal{scores: make([]terms.Number, len(m.scoredParties)), holds: full(conditions), broken: newSet(conditions), ifHolds: full(links), thenHolds: full(links)}
	d.count.SetInt64(1)
	return d
}

// deals returns all deals that meet the links between terms, such as "if the troops stay, monitors
// must come". It ends early if ctx ends. It uses the same memory for each deal, so callers must not
// keep a deal.
func (m *space) deals(ctx context.Context) iter.Seq[*deal] {
	return func(yield func(*deal) bool) {
		partial := make([]*deal, len(m.axes)+1)
		for i := range partial {
			partial[i] = m.newDeal()
		}
		all := 1
		for _, a := range m.axes {
			all *= len(a.classes)
		}
		var walk func(at int) bool
		walk = func(at int) bool {
			if at == len(m.axes) {
				if i := partial[at].index; i%(1<<14) == 0 && m.progress != nil {
					m.progress(float64(i) / float64(all))
				}
				return !m.setBroken(partial[at]) || yield(partial[at])
			}
			if at == len(m.axes)-1 && ctx.Err() != nil {
				return false
			}
			for k := range m.axes[at].classes {
				partial[at+1].extend(partial[at], &m.axes[at], k)
				if !walk(at + 1) {
					return false
				}
			}
			return true
		}
		walk(0)
	}
}

// classes returns the value class of each term in the deal with this index: see deal.index. Each
// class is an index of axis.classes.
func (m *space) classes(index int) []int {
	all := make([]int, len(m.axes))
	for i := len(m.axes) - 1; i >= 0; i-- {
		all[i] = index % len(m.axes[i].classes)
		index /= len(m.axes[i].classes)
	}
	return all
}

// deal returns the combination of value classes that has this index: see deal.index.
func (m *space) deal(index int) *deal {
	d := m.newDeal()
	for i, k := range m.classes(index) {
		d.extend(d, &m.axes[i], k)
	}
	m.setBroken(d)
	return d
}

// dealsAt returns the deals with some indexes. Like the method deals, it uses the same memory for
// each. From one deal to the next, it adds only the terms from the first that differs.
func (m *space) dealsAt(indexes []int) iter.Seq[*deal] {
	return func(yield func(*deal) bool) {
		partial := []*deal{m.newDeal()}
		for range m.axes {
			partial = append(partial, m.newDeal())
		}
		var before []int
		for _, index := range indexes {
			classes, same := m.classes(index), 0
			for same < len(before) && before[same] == classes[same] {
				same++
			}
			for i := same; i < len(classes); i++ {
				partial[i+1].extend(partial[i], &m.axes[i], classes[i])
			}
			before = classes
			m.setBroken(partial[len(classes)])
			if !yield(partial[len(classes)]) {
				return
			}
		}
	}
}

// accepted reports whether no capital has a reason to refuse a deal.
func (m *space) accepted(d *deal) bool { return !d.broken.meets(m.reasons) }
