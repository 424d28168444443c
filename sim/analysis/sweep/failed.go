package sweep

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/chart"
)

// maxNamed is how many failed runs a summary names.
const maxNamed = 5

// FailedRun is a run in which an expectation failed.
type FailedRun struct {
	Run  int   `json:"run"`  // the number of the run in the sweep, from 1
	Seed int64 `json:"seed"` // the seed of the run; it replays the run only if no other input varies
}

// Expectation names an expectation of the scenario.
type Expectation struct {
	Line int    `json:"line"` // in the scenario's file
	Text string `json:"text"`
}

// FailedExpectation says in how many runs an expectation failed.
type FailedExpectation struct {
	Expectation
	Runs int `json:"runs"`
}

// failedIn returns the expectations that are known to have failed in a run.
func failedIn(r *sim.Report) (all []Expectation) {
	for _, f := range r.Findings {
		isKnown := !f.Unjudged && (f.Settled || !r.NoQuorum)
		e := Expectation{r.Scenario.LineInFile(f.Pos.Line), f.Text}
		if isKnown && !f.Held && !slices.Contains(all, e) {
			all = append(all, e)
		}
	}
	return all
}

// failedExpectations returns the expectations that failed in any run, in the order of the file.
func (m *Sum) failedExpectations() (all []FailedExpectation) {
	for e, runs := range m.unmet {
		all = append(all, FailedExpectation{e, runs})
	}
	slices.SortFunc(all, func(a, b FailedExpectation) int { return cmp.Or(a.Line-b.Line, strings.Compare(a.Text, b.Text)) })
	return all
}

// addFailed keeps the failed runs with the lowest numbers, in whatever order the runs are added.
func (m *Sum) addFailed(r *Result) {
	if r.Expected != NotHeld {
		return
	}
	for _, e := range r.Failed {
		m.unmet[e]++
	}
	m.failed = append(m.failed, FailedRun{r.Run, m.sweep.seedOf(r.Run)})
	slices.SortFunc(m.failed, func(a, b FailedRun) int { return a.Run - b.Run })
	m.failed = m.failed[:min(len(m.failed), maxNamed)]
}

// Failed returns the number of runs in which an expectation failed.
func (s *Summary) Failed() int { return s.expected(NotHeld) }

// Unjudged returns the number of runs that cannot show whether the expectations held.
func (s *Summary) Unjudged() int { return s.expected(Unjudged) }

func (s *Summary) expected(result string) int {
	for _, o := range s.Expectations {
		if o.Outcome == result {
			return o.Runs
		}
	}
	return 0
}

// expectationsSection says how often the expectations held, and in which runs they failed.
func (s *Summary) expectationsSection() chart.Section {
	blocks := []chart.Block{sharesChart("The scenario's expectations", s.Expectations, s.hasIntervals())}
	if len(s.FailedRuns) > 0 {
		blocks = append(blocks, s.failedList()...)
		for _, p := range s.replayAdvice(s.FailedRuns[0]) {
			blocks = append(blocks, p)
		}
	}
	return chart.Section{Heading: "What was expected", Blocks: blocks}
}

func (s *Summary) failedList() []chart.Block {
	runs, failed, unit := s.FailedRuns, s.Failed(), "run"
	if s.sum != nil && s.sum.once != nil {
		runs, failed, unit = s.sum.once.failed, s.sum.once.expected[NotHeld], "case"
	}
	title := para(chart.Plain, "An expectation failed in:")
	if failed > len(runs) {
		title = para(chart.Plain, "The first %d of the %s in which an expectation failed:", len(runs), amountOf(failed, unit))
	}
	blocks := []chart.Block{title}
	for _, f := range runs {
		name := s.nameOf(f)
		if s.onlySeedVaries {
			name += fmt.Sprintf(" (seed %d)", f.Seed)
		}
		blocks = append(blocks, chart.Para{Mark: "- ", Text: name})
	}
	return blocks
}

// nameOf names a failed run by its case: "window 1d". If the runs of a case can differ, it adds the run's number.
func (s *Summary) nameOf(f FailedRun) string {
	number := fmt.Sprint("run ", f.Run)
	if s.sum == nil || len(s.sum.layout.all) == 0 {
		return number
	}
	var values []string
	for _, in := range s.sum.layout.all {
		values = append(values, s.sum.sweep.names[in]+" "+in.label(in.draw(f.Run)))
	}
	if s.sum.sweep.hasChance {
		return number + " (" + strings.Join(values, ", ") + ")"
	}
	return strings.Join(values, ", ")
}

// placeholderNote continues a text whose command has the placeholder FILE.
func (s *Summary) placeholderNote() string {
	if s.ReplayFile != "" {
		return ""
	}
	return "\n" + replaceFile
}

const replaceFile = "Replace FILE with the scenario's file."

// replayAdvice says how to play a failed run again.
func (s *Summary) replayAdvice(f FailedRun) []chart.Para {
	if s.isFirstFormat && !s.onlySeedVaries {
		return []chart.Para{para(chart.Unsure, "These runs cannot be replayed, because an early version of parley played them, "+
			"which drew its inputs differently.")}
	}
	if s.hasOldDraws && !s.playsTheFile(f) {
		if s.FailedExample == "" {
			return []chart.Para{para(chart.Plain, "To save %s as a scenario file, add --examples DIR.", s.nameOf(f))}
		}
		return []chart.Para{para(chart.Plain, "To replay %s: %s", s.nameOf(f), s.exampleCommand())}
	}
	blocks := []chart.Para{para(chart.Plain, "To replay %s: %s", s.nameOf(f), s.replayCommand(f))}
	if s.ReplayFile == "" {
		blocks = append(blocks, para(chart.Plain, replaceFile))
	}
	if s.ReplayVersion != "" && s.ReplayVersion != s.version {
		blocks = append(blocks, para(chart.Unsure, "These results come from another version (%s), so a replay can end differently.", s.version))
	}
	if s.FailedExample != "" {
		blocks = append(blocks, para(chart.Plain, "It is also saved as a file: %s", s.exampleCommand()))
	}
	return blocks
}

func (s *Summary) exampleCommand() string {
	return advice.Line(append([]string{"run", advice.File(s.FailedExample)}, s.backendFlags()...)...)
}

func (s *Summary) playsTheFile(f FailedRun) bool {
	return s.onlySeedVaries || s.sum != nil && s.sum.sweep.playsTheFile(f.Run)
}

// replayCommand returns a command that plays only this run, and exits with 1 if the run fails again.
func (s *Summary) replayCommand(f FailedRun) string {
	// The flags of run that change an input also skip the expectations, so they would not repeat the failure.
	if s.playsTheFile(f) {
		return advice.Line(slices.Concat([]string{"run"}, s.scenarioArguments(), advice.Flag("seed", fmt.Sprint(f.Seed)))...)
	}
	shard := advice.Flag("shard", Shard{f.Run, s.Runs}.String())
	return advice.Line(slices.Concat(s.sweepArguments(), shard, []string{"--strict"})...)
}

// playsTheFile reports whether a run differs from the scenario's file in nothing but the seed.
func (w *Sweep) playsTheFile(run int) bool {
	variant := w.Variant(run)
	variant.Seed = w.Base.Seed
	return reflect.DeepEqual(variant, w.Base)
}

func (s *Summary) backendFlags() []string {
	if s.On == onDirect {
		return []string{"--direct"}
	}
	return nil
}

// scenarioArguments returns the arguments that run and sweep have in common.
func (s *Summary) scenarioArguments() []string {
	arguments := append([]string{advice.File(cmp.Or(s.ReplayFile, "FILE"))}, s.backendFlags()...)
	for _, step := range s.added {
		arguments = append(arguments, advice.Flag("with", step)...)
	}
	return arguments
}

// sweepArguments returns the command that repeats the whole sweep.
func (s *Summary) sweepArguments() []string {
	arguments := slices.Concat([]string{"sweep"}, s.scenarioArguments(), advice.Flag("runs", strconv.Itoa(s.Runs)))
	for _, spec := range s.Vary {
		arguments = append(arguments, advice.Flag("vary", spec)...)
	}
	return append(arguments, advice.Flag("seed", fmt.Sprint(s.Seed))...)
}

// InputsOf lists the inputs of a run, with its seed and the number of its random faults.
func (w *Sweep) InputsOf(run int) chart.Section {
	section := chart.Section{Heading: fmt.Sprintf("Run %d of %s has these inputs:", run, withCommas(w.Runs))}
	add := func(name, value string) {
		section.Blocks = append(section.Blocks, chart.Para{Mark: "-", Text: name + ": " + value})
	}
	add("seed", fmt.Sprint(w.seedOf(run)))
	for _, in := range w.inputs {
		if !in.isSeed() {
			add(w.names[in], in.label(in.draw(run)))
		}
	}
	horizon := w.Variant(run).Horizon
	if horizon != w.baseOf(run).Horizon {
		add("horizon", horizon.String())
	}
	if w.changedIn(run) != nil {
		for _, remark := range w.voteRemarks(w.playDirect(run).LostVetoes) {
			section.Blocks = append(section.Blocks, chart.Para{Text: remark})
		}
	}
	return section
}
