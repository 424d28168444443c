package stress

import "github.com/parley-sim/parley/sim"

// WithoutSavings returns options whose search also plays the runs that savings.go leaves out.
func WithoutSavings(o Options) Options {
	o.noSavings = true
	return o
}

// OnCores returns options whose search shares out its runs as on a machine with n processors.
func OnCores(o Options, n int) Options {
	o.numCores = n
	return o
}

// OriginOf returns the plan that the reason of a finding is about.
func OriginOf(f *Finding) string { return f.origin().ID }

// EffectOf returns what the column EFFECT says of a finding.
func EffectOf(f *Finding) string { return f.explanation.Effect }

// Shortest returns the shortest fault that changes an outcome, or nil if there is none.
func (r *Result) Shortest() *Finding { return shortestOf(r.Findings) }

// WithBudget returns options whose plain search has little work to spend.
func WithBudget(o Options, work int) Options {
	o.forShortest, o.forOthers = work, work
	return o
}

// WithBudgetForOthers is like WithBudget, but the search for the shortest fault has its usual work.
func WithBudgetForOthers(o Options, work int) Options {
	o.forOthers = work
	return o
}

// RunOf returns the run that shows a finding.
func RunOf(f *Finding) *sim.Report { return f.run.Report }
