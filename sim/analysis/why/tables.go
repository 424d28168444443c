package why

import (
	"slices"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/contrast"
	"github.com/parley-sim/parley/sim/report/wording"
)

// This file compares the run of a listed edit with the run of the file as it is written.

// table is the comparison for one plan.
type table struct {
	*wording.Comparison
	plan string
}

// addTables adds the tables to the flips of one entry of the list. The first flip stands for them all. Another
// one gets tables only if it is the first in which a vote counts for another version, which a reader must be told.
func (x *changeSearch) addTables(flips []Flip) {
	for i := range flips {
		run, isVersionShown := flips[i].trial.run, false
		for _, plan := range x.plans {
			isMain := i == 0 && plan == x.view.ID
			if !isMain && !x.canChangeVersion(run, plan) {
				continue
			}
			c := x.contrastWith(run, plan)
			hasOtherVersion := slices.ContainsFunc(c.Rows, isForOtherVersion)
			if hasOtherVersion || isMain && slices.ContainsFunc(c.Rows, isOfOtherMoves) {
				flips[i].tables = append(flips[i].tables, x.tableOf(c, run))
			}
			isVersionShown = isVersionShown || hasOtherVersion
		}
		if isVersionShown {
			return
		}
	}
}

// canChangeVersion reports whether a plan was amended in either run, and has a scripted vote. A policy votes on each version anew.
func (x *changeSearch) canChangeVersion(run *sim.Report, plan string) bool {
	isScriptedVote := func(it sim.Item) bool {
		return it.Move != nil && it.Move.Plan == plan && it.Move.IsAnswer() && !it.Move.Policy
	}
	isAmended := max(planOf(x.base, plan).Version, planOf(run, plan).Version) > 1
	return isAmended && slices.ContainsFunc(x.base.Timeline, isScriptedVote)
}

func isForOtherVersion(r contrast.Row) bool {
	return r.Cells[contrast.Base].Remark == contrast.ForVersion
}

func isOfOtherMoves(r contrast.Row) bool { return r.Kind != contrast.Deadline && !r.IsEdited }

// contrastWith compares a changed run with the base run. With Options.NoMachines, it keeps only rows that cannot name a fault.
func (x *changeSearch) contrastWith(run *sim.Report, plan string) *contrast.Contrast {
	c := contrast.Of(x.base, run, plan)
	if !x.options.NoMachines || !x.scenario.HasFaults() {
		return c
	}
	lacksQuorum := c.Outcomes[contrast.Base].Overdue || c.Outcomes[contrast.Changed].Overdue
	c.Rows = slices.DeleteFunc(c.Rows, func(r contrast.Row) bool { return lacksQuorum || !isForOtherVersion(r) })
	for i := range c.Rows {
		c.Rows[i].Shared = nil
	}
	return c
}

// tableOf words a comparison. An edit can change the voting rule, so each outcome is worded by its own scenario.
func (x *changeSearch) tableOf(c *contrast.Contrast, run *sim.Report) table {
	t := table{x.words.Contrast(c), c.Plan}
	t.Outcome.Cells[contrast.Changed] = wording.WordsIn(run.Scenario).Contrast(c).Outcome.Cells[contrast.Changed]
	return t
}
