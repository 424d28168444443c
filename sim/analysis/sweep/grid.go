package sweep

import (
	"fmt"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/chart"
)

// verdicts has a byte for each run of a shard. Which two inputs matter most is known only after the last run,
// and counting the runs for every pair of inputs would cost more.
type verdicts []byte

const (
	noVerdict byte = iota // the run was not added, or its outcome is unknown
	wasNotAdopted
	wasAdopted
)

func (v *verdicts) set(index int, outcome terms.Outcome) {
	if outcome == Unknown {
		return
	}
	for len(*v) <= index {
		*v = append(*v, noVerdict)
	}
	(*v)[index] = wasNotAdopted
	if outcome == terms.Adopted {
		(*v)[index] = wasAdopted
	}
}

// grid says how often a plan was adopted, by the classes of two inputs.
type grid struct {
	rows, columns []string // the labels of the classes
	shares        [maxClasses][maxClasses]Share
}

// gridOf counts the runs of the i-th plan that have a known outcome.
func (m *Sum) gridOf(i int, down, across *input) *grid {
	var known, adopted [maxClasses][maxClasses]int
	for index, verdict := range m.plans[i].verdicts {
		if verdict == noVerdict {
			continue
		}
		run := m.shard.First() + index*m.shard.parts()
		row, column := down.classOf(down.draw(run)), across.classOf(across.draw(run))
		known[row][column]++
		if verdict == wasAdopted {
			adopted[row][column]++
		}
	}
	g := &grid{rows: down.labels, columns: across.labels}
	for row := range g.rows {
		for column := range g.columns {
			g.shares[row][column] = shareOf(adopted[row][column], known[row][column])
		}
	}
	return g
}

// chart draws the grid. The parameters name its two inputs.
func (g *grid) chart(down, across string) chart.Block {
	var c chart.Grid
	c.Title = fmt.Sprintf("How often the plan was adopted, by %s and %s", down, across)
	c.Head = append([]string{down}, g.columns...)
	for i, label := range g.rows {
		row := chart.GridRow{Label: label}
		for _, x := range g.shares[i][:len(g.columns)] {
			cell := chart.GridCell{Text: "no runs"}
			if x.Of > 0 {
				cell = chart.GridCell{Text: x.percent() + " of " + withCommas(x.Of), Share: &x.Share}
			}
			row.Cells = append(row.Cells, cell)
		}
		c.Rows = append(c.Rows, row)
	}
	return c
}
