package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/advice"
	"github.com/parley-sim/parley/sim/report/chart"
)

// maxNamed is how many failed runs a summary names.
const maxNamed = 5

// FailedRun is a run in which an expectation failed.
type FailedRun struct {
	Run  int   `json:"run"`  // the number of the run in the sweep, from 1
	Seed int64 `json:"seed"` // the seed of the run; it replays the run only if no other input varies
}

// addFailed keeps the failed runs with the lowest numbers, in whatever order the runs are added.
func (m *Sum) addFailed(r *Result) {
	if r.Expected != NotHeld {
		return
	}
	m.failed = append(m.failed, FailedRun{r.Run, m.sweep.seedOf(r.Run)})
	slices.SortFunc(m.failed, func(a, b FailedRun) int { return a.Run - b.Run })
	m.failed = m.failed[:min(len(m.failed), maxNamed)]
}

// Failed returns the number of runs in which an expectation failed.
func (s *Summary) Failed() int {
	for _, o := range s.Expectations {
		if o.Outcome == NotHeld {
			return o.Runs
		}
	}
	return 0
}

// expectationsSection says how often the expectations held, and in which runs they failed.
func (s *Summary) expectationsSection() chart.Section {
	blocks := []chart.Block{sharesChart("The scenario's expectations", s.Expectations)}
	if len(s.FailedRuns) > 0 {
		blocks = slices.Concat(blocks, s.failedList(), s.replayAdvice(s.FailedRuns[0]))
	}
	return chart.Section{Heading: "What was expected", Blocks: blocks}
}

func (s *Summary) failedList() []chart.Block {
	title := para(chart.Plain, "An expectation failed in:")
	if s.Failed() > len(s.FailedRuns) {
		title = para(chart.Plain, "The first %d of the %s runs in which an expectation failed:", len(s.FailedRuns), withCommas(s.Failed()))
	}
	blocks := []chart.Block{title}
	for _, f := range s.FailedRuns {
		name := fmt.Sprint("run ", f.Run)
		if s.onlySeedVaries {
			name += fmt.Sprintf(" (seed %d)", f.Seed)
		}
		blocks = append(blocks, chart.Para{Mark: "- ", Text: name})
	}
	return blocks
}

// replayAdvice says how to play a failed run again.
func (s *Summary) replayAdvice(f FailedRun) []chart.Block {
	if s.isFirstFormat && !s.onlySeedVaries {
		return []chart.Block{para(chart.Unsure, "These runs cannot be replayed, because an early version of parley played them, "+
			"which drew its inputs differently.")}
	}
	blocks := []chart.Block{para(chart.Plain, "To replay run %d: %s", f.Run, s.replayCommand(f))}
	if s.ReplayFile == "" {
		blocks = append(blocks, para(chart.Plain, "Replace FILE with the scenario's file."))
	}
	if s.ReplayVersion != "" && s.ReplayVersion != s.version {
		blocks = append(blocks, para(chart.Unsure, "These results come from another version (%s), so a replay can end differently.", s.version))
	}
	return blocks
}

// replayCommand returns a command that plays only this run, and exits with 1 if the run fails again.
func (s *Summary) replayCommand(f FailedRun) string {
	arguments := []string{advice.File(cmp.Or(s.ReplayFile, "FILE"))}
	add := func(flag, value string) { arguments = append(arguments, advice.Flag(flag, value)...) }
	if s.On == onDirect {
		arguments = append(arguments, "--direct")
	}
	for _, step := range s.added {
		add("with", step)
	}
	if s.onlySeedVaries {
		add("seed", fmt.Sprint(f.Seed))
		return advice.Line(slices.Concat([]string{"run"}, arguments)...)
	}
	add("runs", strconv.Itoa(s.Runs))
	for _, spec := range s.Vary {
		add("vary", spec)
	}
	add("seed", fmt.Sprint(s.Seed))
	add("shard", Shard{f.Run, s.Runs}.String())
	return advice.Line(slices.Concat([]string{"sweep"}, arguments, []string{"--strict"})...)
}
