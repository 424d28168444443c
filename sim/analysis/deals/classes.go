package deals

import (
	"fmt"
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	prose "github.com/parley-sim/parley/sim/text"
)

// classifyAll decides which terms a deal can leave out, and puts all values into classes. It returns
// an error if there are too many deals.
func (m *space) classifyAll() error {
	plain := slices.Clone(m.axes)
	var optional []string
	for i := range m.axes {
		a := &m.axes[i]
		if !a.optional && m.mayBeLeftOut(a) {
			a.optional, a.size, optional = true, a.size+1, append(optional, a.term.ID)
		}
		m.classify(a)
	}
	err := m.checkSize()
	if err == nil || optional == nil {
		return err
	}
	m.axes, m.partial = plain, true
	m.notes = append(m.notes, "Deals that leave out "+prose.Join(optional, "or")+" are not counted, because there would be too many")
	for i := range m.axes {
		m.classify(&m.axes[i])
	}
	return m.checkSize()
}

// classify puts the values of a term into classes, in the order of their first values. Values are
// in one class if no score sheet, condition or link treats them differently. For example, if they
// all ask only whether a price is above 100, the prices 110 and 120 are in one class.
func (m *space) classify(a *axis) {
	known := map[string]int{}
	for _, s := range a.spans() {
		c := m.classOf(a.term.ID, a.text(s))
		key := fmt.Sprint(c.points, c.holds, c.ifHolds, c.thenHolds)
		k, there := known[key]
		if !there {
			k = len(a.classes)
			known[key] = k
			c.leavesOut = a.text(s) == nil // that span is the last one, so no value can join its class
			a.classes = append(a.classes, c)
		}
		class := &a.classes[k]
		class.spans = append(class.spans, s)
		class.size.Add(class.size, new(big.Int).SetUint64(s.to-s.from))
	}
}

// classOf says how score sheets, conditions and links treat a text that sets only one term, or none.
func (m *space) classOf(term string, text []terms.Setting) valueClass {
	c := valueClass{points: make([]terms.Number, len(m.scoredParties)), size: new(big.Int), holds: newSet(len(m.conditions)),
		ifHolds: newSet(len(m.scenario.Requirements)), thenHolds: newSet(len(m.scenario.Requirements))}
	for j, p := range m.scoredParties {
		for _, s := range p.Scores {
			if s.Term == term && s.Test.Holds(text) {
				c.points[j] += s.Points
			}
		}
	}
	setIfTestsHold := func(s set, i int, tests []terms.Test) {
		if !slices.ContainsFunc(tests, func(t terms.Test) bool { return t.Term == term && !t.Holds(text) }) {
			s.add(i)
		}
	}
	for i := len(m.scoredParties); i < len(m.conditions); i++ {
		setIfTestsHold(c.holds, i, m.conditions[i].tests)
	}
	for i, r := range m.scenario.Requirements {
		setIfTestsHold(c.ifHolds, i, r.If)
		setIfTestsHold(c.thenHolds, i, r.Then)
	}
	return c
}

// mayBeLeftOut reports whether deals that leave a term out must be counted. They need not if one of
// its values is at least as good in all respects: for every score sheet, red line, need and link,
// and for the consents that a deal needs. Then whoever accepts such a deal also accepts one that is
// counted.
func (m *space) mayBeLeftOut(a *axis) bool {
	none := m.classOf(a.term.ID, nil)
	return !slices.ContainsFunc(a.spans(), func(s span) bool {
		c := m.classOf(a.term.ID, a.text(s))
		for j := range c.points {
			if c.points[j] < none.points[j] {
				return false
			}
		}
		for i := range c.holds {
			if (c.holds[i]^m.needs[i])&^(none.holds[i]^m.needs[i]) != 0 { // it breaks more
				return false
			}
		}
		return c.ifHolds.within(none.ifHolds) && none.thenHolds.within(c.thenHolds)
	})
}
