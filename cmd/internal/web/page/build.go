package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/surprise"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// filmOf converts a run into the data that the page's JavaScript draws. The scenario of the run
// must be valid. The rest of the run can contradict itself, since somebody can edit a trace file.
func filmOf(run *Run) filmRun {
	if run.NoMachines {
		political, whole := *run.Run, *run
		political.Messages, political.Events, political.On = nil, nil, ""
		whole.Run, run = &political, &whole
	}
	s := run.Scenario
	f := filmRun{ID: s.ID, Title: cmp.Or(wording.Clean(s.Title), s.ID), About: append(report.Preface(run.forReport()), report.OwnLimits(run.forReport())...), Seed: run.Seed, On: wording.Clean(run.On),
		Failed: wording.Clean(run.Failed), StartsAt: float64(s.Start), Dating: int(s.Dating), Zone: int(s.Charter.Zone),
		Political: run.NoMachines, Capitals: capitalsOf(&s.Charter), AtStart: recap.NewConference(s).Moment("", false)}
	f.Seconds = s.UsesSeconds
	if s.Dating != model.DayNumbers && s.Charter.Zone == 0 { // the script names any other zone beside the time
		f.About = append(f.About, "All times are in UTC.")
	}
	f.Caveat = cmp.Or(run.caveat, tabled.Caveat(s))
	if about := wording.Paragraphs(s.About); len(about) > 0 && run.For == "" {
		f.Summary = about[0]
		if tabled.Caveat(&model.Scenario{About: f.Summary}) != "" { // it says so itself
			f.Caveat = ""
		}
	}
	if run.For != "" {
		f.Title += " · for " + wording.WordsIn(s).Name(run.For)
	}
	f.EndsAt, f.Messages = f.StartsAt, messagesOf(run.Messages, f.Capitals)
	r := run.Report
	if r == nil {
		return f
	}
	f.EndsAt, f.RaftEnd, f.Still = float64(r.EndedAt), millis(max(r.RaftTime, 0)), len(run.Events) == 0
	machines := newMachines(f.Capitals, r.Record, run.Events)
	machines.beginWithout(s.Newcomers)
	stops := stopsOf(r.Timeline, run.Events)
	small, leftOut := findDetails(run.Events, run.Messages, f.Capitals)
	var all []*stop
	for i := range stops {
		all = append(all, &stops[i])
	}
	for i := range small {
		all = append(all, &small[i].stop)
	}
	events := separate(run.Events, all)
	f.Details = detailsOf(small, leftOut)
	for i := range events {
		machines.take(&events[i], &f.happenings)
	}
	if !machines.exact && !f.Still {
		f.addVoteless(r.Voteless)
	}
	f.addSteps(run, stops)
	politics := newPolitics(s)
	known := account.RunOf(s, r)
	if run.NoMachines {
		known = known.Unnamed()
	}
	if run.For != "" {
		politics.words.HideIDs()
	}
	politics.book().Know(known)
	for i := range s.Plans {
		politics.standings.expect(s.Plans[i].ID, politics.words)
	}
	f.Needs = commonNeeds(s.Plans, politics.words)
	politics.political = run.NoMachines
	politics.hidesIndexes = run.NoMachines || r.On == string(sim.Direct)
	applied, waiting := time.Duration(0), f.waitingSteps()
	for i := range r.Record {
		applied = max(applied, machines.first[i]) // a move that no machine has applied gets the time of the previous move
		for ; len(waiting) > 0 && waiting[0].T < millis(applied); waiting = waiting[1:] {
			politics.wait(waiting[0])
		}
		politics.take(&r.Record[i], &f.happenings)
		f.Record = append(f.Record, entryOf(politics, &r.Record[i], applied, f.Capitals))
		if run.NoMachines {
			f.Record[i].Term = 0
		}
	}
	for _, step := range waiting {
		politics.wait(step)
	}
	retell(f.Record, r.Record, f.Steps, politics.words)
	f.Entries = logEntries(events, r.Record, f.Record, politics.words)
	endings := report.Plans(run.forReport())
	f.accounts, f.words = politics.end(r, endings, &f.happenings), politics.words
	f.Agreements = politics.agreements()
	f.Course = courseOf(&f, run, politics)
	f.Ending = endingOf(run)
	f.Ending.Trouble = troubleOf(run, f.Steps, endings)
	return f
}

// capitalsOf returns the capitals of a charter, as the page's JavaScript needs them.
func capitalsOf(charter *terms.Charter) []filmCapital {
	all := make([]filmCapital, len(charter.Capitals))
	for i := range charter.Capitals {
		c := &charter.Capitals[i]
		all[i] = filmCapital{c.ID, wording.Clean(charter.Name(c.ID)), c.VotesInRaft()}
	}
	return all
}

// placeIn returns the index of a capital in the list, or -1 if the list does not have it.
func placeIn(capitals []filmCapital, id string) int {
	return slices.IndexFunc(capitals, func(c filmCapital) bool { return c.ID == id })
}

// placesIn returns the indexes of capitals in the list. It leaves out those that the list does not
// have.
func placesIn(capitals []filmCapital, ids []string) []int {
	list := []int{}
	for _, id := range ids {
		if i := placeIn(capitals, id); i >= 0 {
			list = append(list, i)
		}
	}
	return list
}

// addSteps adds the steps of the timeline, in the order of their stops. The report sorts them by scenario
// time. The two orders can differ, for example if the machines record a deadline late.
func (f *filmRun) addSteps(run *Run, stops []stop) {
	for _, step := range report.Captions(run.forReport()) {
		item := &run.Report.Timeline[step.Item]
		s := stepOf(item, &step, f.Capitals)
		s.ID, s.T = len(f.Steps)+1, millis(stops[step.Item].at)
		if item.Kind == sim.ItemUnsettled {
			s.Text = strings.TrimSpace(s.Text + " " + snapshotLoop(run.Messages, item.RaftAt, wording.WordsIn(run.Scenario)))
		}
		f.Steps, f.EndsAt = append(f.Steps, s), max(f.EndsAt, s.At) // the report's end has no fraction
	}
	slices.SortStableFunc(f.Steps, func(a, b filmStep) int { return cmp.Compare(a.T, b.T) })
}

// waitingSteps returns the steps that can change an account without a move of the record: a fault
// begins or ends, or a move is held back or dropped.
func (f *filmRun) waitingSteps() (all []*filmStep) {
	for i := range f.Steps {
		if s := &f.Steps[i]; s.item.Kind == sim.ItemWaiting || s.item.Kind == sim.ItemDropped || s.item.Kind == sim.ItemFault {
			all = append(all, s)
		}
	}
	return all
}

// stepOf converts a step of the report into a step of the page.
func stepOf(item *sim.Item, step *report.Caption, capitals []filmCapital) filmStep {
	s := filmStep{ID: step.Item + 1, Item: step.Item + 1, T: millis(max(item.RaftAt, 0)), At: seconds(step.At, step.Fraction),
		Kind: string(item.Kind), Machine: step.Machine,
		Text: step.Text, Lines: step.Lines, Yes: step.Yes, Row: step.Row, item: item, labels: step.Labels}
	if step.Plain != step.Text {
		s.Plain = step.Plain
	}
	who := []string{item.Capital}
	if item.Entry != nil {
		who = item.Entry.Nodes
	}
	if step.Due != 0 {
		who = nil // the step is a deadline that passed before the move
	} else if m := item.Move; m != nil {
		who = []string{m.Capital}
		s.Plan, s.Verb, s.Refused, s.Index = m.Plan, string(m.Verb), m.Outcome == "refused", m.Index
		s.Conditional = m.Verb == terms.VerbConsent && m.If != nil
	}
	if item.Fault != nil {
		who = item.Fault.Capitals
		s.Verb = string(item.Fault.Kind)
		for _, l := range item.Fault.Links {
			who = append(slices.Clip(who), l.From, l.To)
		}
	}
	s.Who = placesIn(capitals, who)
	slices.Sort(s.Who)
	s.Who = slices.Compact(s.Who)
	for i := range item.Events {
		if e := &item.Events[i]; e.Kind == terms.EventDecided && e.Time == step.At {
			s.Decided, s.Plan = e.Detail, e.Plan
		}
	}
	return s
}

// entryOf returns the move e, as the page's JavaScript needs it. Call entryOf directly after
// p.take(e). The parameter "applied" is the Raft time for filmEntry.T.
func entryOf(p *politics, e *terms.Entry, applied time.Duration, capitals []filmCapital) filmEntry {
	words, who := "", placeIn(capitals, e.Move.Capital)
	if e.Move.Verb.HasNoCapital() || e.Move.Verb == terms.VerbClock { // the others have rows: see retell
		words, who = wording.Clean(p.words.Move(e, false)), -1
	}
	return filmEntry{T: millis(applied), At: float64(e.Move.Time), Index: e.Index, Term: e.RaftTerm, Who: who,
		Text: words, Refused: e.Result.Refused,
		Terms: p.words.Tabled(e, p.history.After(len(p.history)-1).Plan(e.Move.Plan).Terms)}
}

// retell gives the parties' moves and the deadlines in a record the words and times of their steps.
func retell(told []filmEntry, record []terms.Entry, steps []filmStep, w wording.Words) {
	words := map[moveID]string{}
	for i := range steps {
		if s := &steps[i]; s.item.Kind == sim.ItemMove && s.Index > 0 {
			words[moveID{s.item.Move.Capital, s.item.Move.Number}] = cmp.Or(s.Plain, s.Text)
		}
	}
	deadlines := deadlineStepsOf(steps)
	times := timesOfEntries(record, steps)
	for i := range told {
		told[i].At = times[i]
		var decided []string
		for _, n := range deadlines.of(&record[i]) {
			decided = append(decided, cmp.Or(steps[n].Plain, steps[n].Text))
			told[i].Told = steps[n].ID
		}
		told[i].Text = cmp.Or(strings.Join(decided, " "), told[i].Text)
		m := &record[i].Move
		told[i].Text = cmp.Or(told[i].Text, words[moveID{m.Capital, m.Number}], w.Whose(m.Capital)+" "+nounOf(m.Verb))
	}
}

// endingOf returns what the machines did, and the results of the expectations and checks.
func endingOf(run *Run) *filmEnding {
	r, w, forReport := run.Report, wording.WordsIn(run.Scenario), run.forReport()
	e := &filmEnding{Machines: []wording.Line{}, Findings: []filmFinding{}, Checks: []filmFinding{}, Talks: report.Bargaining(forReport)}
	for i, x := range r.Findings {
		if machine := forReport.AboutMachines(i); !machine || !run.NoMachines {
			if !x.Held && !x.Unjudged && i < len(run.Scenario.Expect) {
				e.Unexpected = cmp.Or(e.Unexpected, unexpectedPlan(r, surprise.Deciding(&run.Scenario.Expect[i], x.Facts)))
			}
			expected, found := w.Finding(r, i)
			e.Findings = append(e.Findings, filmFinding{machine, expected, x.Held, found})
		}
	}
	if run.NoMachines {
		return e
	}
	e.Warnings, _ = report.Warnings(forReport, run.Text)
	e.Machines = report.Machines(forReport)
	for _, c := range r.Checks {
		e.Checks = append(e.Checks, filmFinding{true, fmt.Sprintf("%s: %s compared", wording.Clean(c.Name), text.Count(c.Compared, "thing")), c.Held, wording.Clean(c.Detail)})
	}
	return e
}

// unexpectedPlan returns the plan to show for the failed parts of an expectation. The page shows the record,
// so a plan that is in the record, and only lags on some node, comes last.
func unexpectedPlan(r *sim.Report, parts []surprise.Part) string {
	for _, part := range parts {
		isRecorded := func(v terms.PlanView) bool { return v.ID == part.PlanID() && v.Version > 0 }
		onlyLags := part.ReadsOldCopy(r) && slices.ContainsFunc(r.Plans, isRecorded)
		if part.Plan != "" && !onlyLags {
			return part.Plan
		}
	}
	return parts[0].Plan
}

// forReport returns the run as package report needs it.
func (run *Run) forReport() *report.Run {
	if run.version != nil {
		version := *run.version
		return &version
	}
	return &report.Run{Scenario: run.Scenario, Seed: run.Seed, On: run.On, Report: run.Report, NoMachines: run.NoMachines}
}
