package report

import (
	"cmp"
	"fmt"
	"time"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// Seeds sums up the runs of a scenario with the seeds 1 to Count. Its size does not depend on Count.
type Seeds struct {
	Count int `json:"count"`
	Tally
	Expectations []Tally `json:"expectations"` // in the order of the scenario; without the runs that were not finished

	Command func(seed int64) string `json:"-"` // returns the command that replays a seed

	checks   map[string]Tally // by name
	outcome  Tally            // the runs that were not finished, or have no outcome
	wallTime time.Duration
}

// Tally counts the seeds with which something did not hold.
type Tally struct {
	Failed       int   `json:"failed"`
	Unknown      int   `json:"unknown"`
	FirstFailed  int64 `json:"first_failed,omitempty"`
	FirstUnknown int64 `json:"first_unknown,omitempty"`
}

// Add adds the run with the next seed. The report is nil if the run was not finished.
func (s *Seeds) Add(r *sim.Report) {
	s.Count++
	seed, run := int64(s.Count), &Run{Report: r}
	s.add(seed, run.Status())
	if r == nil || lacksOutcome(r) {
		s.outcome.add(seed, sim.StatusUnknown)
	}
	if r == nil {
		return
	}
	if s.checks == nil {
		s.checks, s.Expectations = map[string]Tally{}, make([]Tally, len(r.Findings))
	}
	s.wallTime += r.WallTime
	for _, f := range run.findings() {
		s.Expectations[f.index].add(seed, run.statusOf(&f))
	}
	for _, c := range r.Checks {
		if t := s.checks[c.Name]; !c.Held {
			t.add(seed, sim.StatusFailed)
			s.checks[c.Name] = t
		}
	}
}

// ofExpectation returns the tally of the i-th expectation, which is empty if no run was finished.
func (s *Seeds) ofExpectation(i int) Tally {
	if i >= len(s.Expectations) {
		return Tally{}
	}
	return s.Expectations[i]
}

func (t *Tally) add(seed int64, status sim.Status) {
	switch status {
	case sim.StatusFailed:
		t.Failed, t.FirstFailed = t.Failed+1, cmp.Or(t.FirstFailed, seed)
	case sim.StatusUnknown:
		t.Unknown, t.FirstUnknown = t.Unknown+1, cmp.Or(t.FirstUnknown, seed)
	}
}

// Worst returns the first seed with the worst status.
func (t Tally) Worst() int64 { return cmp.Or(t.FirstFailed, t.FirstUnknown, 1) }

func (t Tally) status() sim.Status {
	switch {
	case t.Failed > 0:
		return sim.StatusFailed
	case t.Unknown > 0:
		return sim.StatusUnknown
	}
	return sim.StatusHeld
}

// counted writes "3 of 20 seeds failed, 2 unknown".
func (s *Seeds) counted(t Tally) string {
	return fmt.Sprintf("%d of %s failed%s", t.Failed, text.Count(s.Count, "seed"), terse.Only(t.Unknown > 0, fmt.Sprintf(", %d unknown", t.Unknown)))
}

// replay continues a sentence with the command for the worst seed. It returns "" if every seed held.
func (s *Seeds) replay(t Tally) string {
	switch t.status() {
	case sim.StatusFailed:
		return "; first failure: " + s.Command(t.Worst())
	case sim.StatusUnknown:
		return "; first unknown: " + s.Command(t.Worst())
	}
	return ""
}

// seedsVerdict is the line of a scenario that was run with many seeds.
func (p *page) seedsVerdict(run *Run) {
	parts := []string{run.Seeds.counted(run.Seeds.Tally)}
	if run.Report != nil && run.Report.NotPlayed > 0 {
		parts = append(parts, run.skippedSteps()+" skipped by --on direct")
	}
	p.lastLine(run, parts, run.Seeds.replay(run.Seeds.Tally))
}
