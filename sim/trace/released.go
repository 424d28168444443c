package trace

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// Traces whose charter names no edition are from the first two releases. Both call their format
// version 1, but they applied different rules, and neither stored the facts from which reports are
// written. Applying the record again gives these facts.

// readReport reads the line with the report. first is true if the first release wrote it.
func readReport(line []byte) (report *sim.Report, first bool, err error) {
	var l struct {
		Report *struct {
			sim.Report
			Plans []struct {
				terms.PlanView
				Agreement *struct {
					terms.Agreement
					Violations json.RawMessage `json:"violations"` // the first release has only their number
				} `json:"agreement"`
			}
		}
	}
	var keys struct {
		Report struct{ Timeline []struct{ Sent *bool } }
	}
	if err = json.Unmarshal(line, &l); err != nil || l.Report == nil {
		return nil, false, err
	}
	if err = json.Unmarshal(line, &keys); err != nil {
		return nil, false, err
	}
	first = len(keys.Report.Timeline) > 0 && keys.Report.Timeline[0].Sent == nil
	report = &l.Report.Report
	for _, p := range l.Report.Plans {
		if a := p.Agreement; a != nil {
			if p.PlanView.Agreement = &a.Agreement; !first && a.Violations != nil {
				if err := json.Unmarshal(a.Violations, &a.Agreement.Violations); err != nil {
					return nil, false, err
				}
			}
		}
		report.Plans = append(report.Plans, p.PlanView)
	}
	return report, first, nil
}

// useItsRules puts the run under the edition of the rules under which it was played.
func (run *Run) useItsRules(first bool) error {
	record := run.Report.Record
	if len(record) == 0 || record[0].Move.Charter == nil {
		return nil
	}
	charter := record[0].Move.Charter
	if earlier := scenarios.UnderCharter(run.Scenario, charter, run.Text); earlier != run.Scenario {
		for i, step := range run.Scenario.Script {
			earlier.Script[i].Key = step.Key
		}
		if earlier.Added = run.Scenario.Added; len(earlier.Added) > 0 {
			earlier.Expect = nil
		}
		*run.Scenario = *earlier
	}
	released := charter.Edition == 0
	if first {
		charter.Edition = 1
	}
	if run.Scenario.Charter.Edition = charter.Edition; charter.Edition.IsLater() {
		return fmt.Errorf("the run used rules version %d, which this version of Parley does not support; upgrade Parley",
			charter.Edition)
	}
	if released {
		return addFacts(run.Report)
	}
	return nil
}

// addFacts applies the record again, and takes the results, events and plans that this gives.
func addFacts(r *sim.Report) error {
	state := terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }})
	var events []terms.Event
	for i := range r.Record {
		e := &r.Record[i]
		again := state.Apply(&e.Move)
		if again.Refused != e.Result.Refused || len(again.Events) != len(e.Result.Events) {
			return fmt.Errorf("move %d has a different result than when the trace was written; "+
				"use the version of Parley that wrote it", i+1)
		}
		e.Result, events = again, append(events, again.Events...)
	}
	for _, item := range r.Timeline {
		if m := item.Move; m != nil && m.Code != "" {
			if at := slices.IndexFunc(r.Record, func(e terms.Entry) bool { return e.Move.Capital == m.Capital && e.Move.Number == m.Number }); at >= 0 {
				m.Facts = r.Record[at].Result.Facts
			}
		}
		for i, was := range item.Events {
			if at := slices.IndexFunc(events, func(e terms.Event) bool { return e.Time == was.Time && e.Kind == was.Kind && e.Plan == was.Plan }); at >= 0 {
				item.Events[i], events = events[at], events[at+1:]
			}
		}
	}
	for i, was := range r.Plans {
		if plan, proposed := state.Plan(was.ID); proposed {
			technical := slices.DeleteFunc(was.Because, func(x terms.Reason) bool { return x.Kind != terms.ReasonNoQuorum })
			plan.Because = append(plan.Because, technical...)
			r.Plans[i] = plan
		}
	}
	return nil
}
