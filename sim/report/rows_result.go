package report

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/contrast"
	"github.com/parley-sim/parley/sim/internal/surprise"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/text"
)

// This section writes what stands below the rows of a run: how each plan has ended.

// rowsResult writes all that follows the rows, but the last line.
func (p *page) rowsResult(d *diagnosis) {
	run := d.run
	p.words = run.words().forRows().atEnd(run.Report, d.known)
	failures := d.failures()
	for i := range d.plans {
		told := d.plans[i].told
		p.Gap()
		p.planResult(run, told, run.Report.Plans[:i])
		p.faults(d, told)
	}
	if len(d.plans) != 1 {
		p.Gap()
	}
	p.label("Pledges", p.words.pledgeLines(run.Report.Pledges)...)
	if !run.NoMachines {
		isHarmless := d.changedNoOutcome() && !slices.ContainsFunc(failures, func(f failure) bool { return f.isByFault })
		ofAny := only(len(d.plans) > 1, " of any plan")
		together := only(d.words.book.HasSeveralFaults(), "taken together, ")
		p.label("Faults", only(isHarmless, together+d.words.theFaults()+" did not change the outcome"+ofAny))
		p.label("Nodes", each(nodeNotes(run), func(l Line) string { return l.Text })...)
	}
	p.expectations(run, len(failures))
	p.talks(run)
	p.ownLimits(run)
	p.logs(run)
	p.failures(d, failures)
}

// expectations counts those that passed, if any did. Each of the others gets its own lines.
func (p *page) expectations(run *Run, failed int) {
	all := len(run.findings())
	line := fmt.Sprintf("%d of %d expectations met", all-failed, all)
	switch failed {
	case all:
	case 0:
		rows.Labelled(p.Page, "Expect", text.Good, "PASS: "+line)
	default:
		p.label("Expect", line)
	}
}

func (r *Run) faultsLabel() string {
	if r.NoMachines {
		return "Note"
	}
	return "Faults"
}

func (p *page) planResult(run *Run, told *account.Plan, shown []terms.PlanView) {
	w, v := p.words, told.View
	state, rest, look := w.stateOf(told)
	name := w.Plan(v.ID) + only(v.Version > 0, fmt.Sprint(" v", v.Version))
	name += only(w.usesIDs() && v.Title != "" && !isNameOf(v.ID, v.Title), " "+text.Quoted(v.Title))
	result := name + verbBefore(v) + state + rest + w.VetoedBy(told)
	if v.Version == 0 {
		rows.Labelled(p.Page, "Result", look, result)
		return
	}
	why := w.whyLines(run, told)
	count, _ := w.TooFew(told)
	if yes, needed := w.consentsLacking(v); count != "" && needed > 0 && len(why) == 0 {
		result += fmt.Sprintf(", with %d of the %s needed", yes, text.Count(needed, "consent"))
	} else {
		why = slices.Insert(why, 0, count)
	}
	rows.Labelled(p.Page, "Result", look, result)
	p.label("Why", why...)
	if isInOneRow := v.Version == 1 && len(v.Terms) <= mostTextLines; !isInOneRow {
		p.label("Terms", rows.Packed(w.textItems(v, shown), " · ", p.Width-rows.LabelWidth)...)
	}
	if a := v.Agreement; a != nil {
		label := "Binds"
		if isOver(a) {
			label = "Bound"
		}
		p.label(label, w.bindsLine(told))
		p.label("Steps", w.stepLines(a, run.Report.Waits)...)
		if a.Status == terms.InForce {
			p.label("Note", w.againstExtension(a)...)
			p.label("Open", w.requests(a)...)
		}
	}
}

// verbBefore returns what stands between a plan and its state.
func verbBefore(v *terms.PlanView) string {
	switch {
	case v.Version == 0:
		return " was "
	case isOver(v.Agreement):
		return " was ADOPTED, and "
	case v.Agreement != nil && v.Agreement.Status == terms.Awaiting:
		return " is ADOPTED, and "
	case v.Outcome == terms.Lapsed:
		return " "
	case account.IsFailure(v.Outcome):
		return " was "
	}
	return " is "
}

// whyLines says who stood in the way of a plan, whose silence counted, and what ended its agreement.
func (w Words) whyLines(run *Run, told *account.Plan) (lines []string) {
	v, all := told.View, w.silenceLines(told)
	if v.Agreement == nil {
		all = append(w.whyNotAdopted(told, run.failedPrograms(v)), all...)
		if others := told.OtherSide(run.Report.Record); others != nil && run.party == "" {
			all = append(all, Line{Text: w.ListAll(others) + " had opposed an earlier version."})
		}
	}
	for _, l := range all {
		if l.Kind != AboutRule {
			lines = append(lines, l.Text)
		}
	}
	if v.Agreement != nil {
		lines = append(lines, w.whyAdopted(told)...)
	}
	if x := FailedRequirement(v, run.Report.Plans); x != nil {
		lines = append(lines, w.cannotBegin(x))
	}
	if a := v.Agreement; isOver(a) && (a.Facts.Ending == nil || a.Facts.Ending.Cause != terms.EndedAsAgreed) {
		lines = append(lines, w.endedOr(a.Facts.Ending, a.Because, a.Extensions > 0))
	}
	if a := v.Agreement; a != nil && a.Facts.FirstDay != 0 {
		lines = append(lines, w.firstDay(v))
	}
	return lines
}

// textItems returns the articles of a plan, and its length. Of a long text that is like an earlier one, it
// returns the differences.
func (w Words) textItems(v *terms.PlanView, shown []terms.PlanView) []string {
	like, items := w.likeText(v, shown)
	if like != "" {
		items = slices.Insert(items, 0, "same as "+w.handle(like)+only(len(items) > 0, ", except"))
	}
	if d := w.plans[v.ID]; d != nil && d.Lasts > 0 {
		items = append(items, "lasts "+Span(d.Lasts))
	}
	return items
}

// bindsLine names whom an agreement binds, who has left it, and who was asked and is not bound.
func (w Words) bindsLine(p *account.Plan) string {
	a := p.View.Agreement
	parts := []string{cmp.Or(w.fewNames(a.Bound), only(len(a.Out) == 0, "nobody"))}
	others := without(each(p.Answers, func(x account.Answer) string { return x.Capital }), a.Bound)
	for _, x := range a.Out {
		who := []string{x.Capital}
		parts = append(parts, w.Name(x.Capital)+" until "+w.since(x.At)+": "+exits[w.are(who)][x.Reason])
		others = without(others, who)
	}
	for _, x := range a.Leaving {
		parts = append(parts, only(!isOver(a), w.Name(x.Capital)+" only until "+w.until(x.At)))
	}
	if len(others) > 0 && !w.namesOthers(a.Bound) {
		parts = append(parts, "not "+strings.Join(w.names(others), ", "))
	}
	return strings.Join(without(parts, []string{""}), "; ")
}

// stepLines counts the steps that were done in time, and gives the state of each other one.
func (w Words) stepLines(a *terms.Agreement, waits []sim.Wait) (lines []string) {
	for i := range a.Steps {
		x := &a.Steps[i]
		isMissed := func(v terms.Violation) bool { return v.Step == x.ID && v.By == x.By }
		if x.Is != terms.StepDone || x.Every != 0 || slices.ContainsFunc(a.Violations, isMissed) {
			isHeldUp := func(m sim.Wait) bool {
				isOnIt := m.Step == x.ID && (m.Capital == x.By || m.Verb == terms.VerbConfirm)
				return isOnIt && m.Fate != nil && m.Fate.Stalled && len(m.Fate.Missed) > 0
			}
			fault := only(slices.ContainsFunc(waits, isHeldUp), "; a fault delayed a related move past the deadline")
			lines = append(lines, w.stepTitle(x.ID)+" ("+w.Name(x.By)+"): "+w.StepState(x, a)+fault)
		}
	}
	if done := len(a.Steps) - len(lines); done > 0 {
		lines = slices.Insert(lines, 0,
			fmt.Sprintf("%d of %d obligations met on time", done, len(a.Steps))+only(lines != nil, "; the others:"))
	}
	return lines
}

// pledgeLines has a line for each term that is pledged.
func (w Words) pledgeLines(all []terms.PledgeView) []string {
	var order []string
	by := map[string][]string{}
	for _, v := range all {
		who := w.Name(v.Capital)
		if v.Value != nil && v.Value.Kind != terms.KindFlag {
			who += " (" + w.Value(v.Term, *v.Value) + ")"
		}
		order = append(order, without([]string{v.Term}, order)...)
		by[v.Term] = append(by[v.Term], who+only(!v.Counts, " (does not currently count)"))
	}
	return each(order, func(term string) string { return w.term(term) + ": " + strings.Join(by[term], ", ") })
}

// failure is an expectation that did not hold.
type failure struct {
	finding
	plan      *account.Plan // that it is about; can be nil
	isByFault bool          // it holds without faults
	state     string        // what it expects of the plan, if the line "Result" shows all that it tests: "to be adopted"

	onNodes *scenarios.Expectation // the part that has failed, if it reads nodes
}

func (d *diagnosis) failures() (all []failure) {
	for _, f := range d.run.findings() {
		if f.Held {
			continue
		}
		x := failure{finding: f}
		x.isByFault, _ = d.holdsWithoutFaults(&f)
		facts := f.Facts
		if all := d.run.Scenario.Expect; f.index < len(all) {
			part := surprise.Deciding(&all[f.index], facts)[0]
			facts, x.state = part.Facts, expectedState(&all[f.index])
			if len(part.Nodes) > 0 { // the fate of the plan does not explain a copy
				facts, x.onNodes = nil, part.Expectation
			}
		}
		for i := range d.plans {
			if facts != nil && facts.Plan != nil && facts.Plan.ID == d.plans[i].ID {
				x.plan = d.plans[i].told
			}
		}
		all = append(all, x)
	}
	return all
}

// expectedState words an expectation that tests only how a plan ends. For any other, it returns "".
func expectedState(e *scenarios.Expectation) string {
	bare := scenarios.Expectation{Pos: e.Pos, Text: e.Text, Plan: e.Plan, Outcome: e.Outcome, Agreement: e.Agreement}
	if !reflect.DeepEqual(*e, bare) || e.Outcome != "" && e.Agreement != "" {
		return ""
	}
	return expectedStates[cmp.Or(string(e.Outcome), string(e.Agreement))]
}

var expectedStates = map[string]string{
	string(terms.Open):       "to be open",
	string(terms.Adopted):    "to be adopted",
	string(terms.Rejected):   "to be rejected",
	string(terms.Vetoed):     "to be vetoed",
	string(terms.Lapsed):     "to lapse",
	string(terms.Withdrawn):  "to be withdrawn",
	string(scenarios.Failed): "to fail",
	string(terms.InForce):    "to be in force",
	string(terms.Expired):    "to expire",
	string(terms.Collapsed):  "to collapse",
}

// failures writes each failed expectation and check. It repeats nothing that the rows or the result have.
func (p *page) failures(d *diagnosis, all []failure) {
	run := d.run
	for i := range all {
		p.Gap()
		p.failure(d, &all[i])
	}
	if all != nil && !run.Report.ProgramFailed() {
		purpose, command := run.nextCommand(&all[0])
		if line := purpose + `, run "` + command + `".`; command == "" {
			p.label("", purpose+", add --verbose.")
		} else if p.fitsAfterLabel(line) {
			p.label("", line)
		} else {
			p.label("", purpose+", run:")
			p.Line(text.Pad("", rows.LabelWidth, false) + level + text.Clean(command)) // whole, to be copied
		}
	}
	for _, c := range run.Report.Checks {
		if !c.Held && !run.NoMachines {
			p.Gap()
			rows.Labelled(p.Page, marks[sim.StatusFailed].word, text.Bad, failedCheck(c))
		}
	}
}

func (p *page) fitsAfterLabel(line string) bool { return rows.LabelWidth+text.Columns(line) <= p.Width }

func (p *page) failure(d *diagnosis, f *failure) {
	run := d.run
	want, got := p.words.Finding(run.Report, f.index)
	want = "expected: " + want
	if f.state != "" && f.plan != nil {
		want, got = text.OneLine("expected "+p.words.Plan(f.plan.View.ID)+" "+f.state), ""
	}
	mark, head := marks[run.statusOf(&f.finding)], run.placeOf(&f.finding)+":" // never wrapped, for an editor
	if p.fitsAfterLabel(head + " " + want) {
		head, want = head+" "+want, ""
	}
	p.Line(p.Styled(mark.look, text.Pad(mark.word, rows.LabelWidth, false)+head))
	p.label("", want)
	p.label("Got", got)
	if f.index < len(run.Scenario.Expect) {
		p.label("Note", each(d.warnings(&run.Scenario.Expect[f.index]), func(c cause) string { return c.Text })...)
	}
	p.label("", d.faultsBehind(f))
}

// faultsBehind says what faults have to do with a failure, unless the line "Faults" of its plan has said that.
func (d *diagnosis) faultsBehind(f *failure) string {
	_, isKnown := d.holdsWithoutFaults(&f.finding)
	showsFaultless := f.plan != nil && f.plan.Cause == account.Fault && d.known.Counterpart(f.plan) == d.ideal
	switch {
	case f.isByFault:
		return only(f.state == "" || !showsFaultless, "Without faults, this expectation would pass.")
	case isKnown && (f.plan == nil || f.plan.Cause != account.MaybeFault):
		return "Without faults, this expectation would still fail."
	case len(d.words.book.Failures()) == 0 && !d.run.NoMachines && !d.run.Report.ProgramFailed():
		return "The run had no faults."
	}
	return ""
}

// nextCommand returns the command that says more about a failure, and what for. The command is "" if there is none.
func (r *Run) nextCommand(f *failure) (purpose, command string) {
	const forLogs, forChanges = "To see each node's log", "To see what would change the outcome"
	plan, hasLogs := f.plan, f.onNodes != nil && r.canBeNamed() && r.hasIndexes()
	switch {
	case hasLogs && f.onNodes.At != nil:
		return forLogs, r.command("log") + " --when " + child.Quote(r.Scenario.WriteTime(f.onNodes.At.Min))
	case hasLogs:
		return forLogs, r.command("log")
	case !r.canBeNamed() || plan == nil || !r.hasIndexes():
		return "To see the full report", ""
	case len(r.Scenario.Plans) > 1:
		return forChanges, r.command("why") + " --plan " + child.Quote(plan.View.ID)
	}
	return forChanges, r.command("why")
}

// canBeNamed reports whether another command can play the same run from the name of its file.
func (r *Run) canBeNamed() bool {
	s := r.Scenario
	return r.party == "" && s.File != "" && s.File != "-" && len(s.Added) == 0 && len(sim.Programs(s)) == 0
}

func (r *Run) command(name string) string {
	return "parley " + name + " " + child.Quote(r.Scenario.File) + only(r.Seed != r.Scenario.Seed, fmt.Sprint(" --seed ", r.Seed))
}

// This section writes the lines "Faults" below the result of a plan.

// faults says what faults did to the outcome of a plan. It writes nothing if one line says that of all plans.
func (p *page) faults(d *diagnosis, plan *account.Plan) {
	w := p.words
	switch {
	case d.run.NoMachines:
		p.faultLines(d, plan, w.technical(plan))
	case plan.Cause == account.Fault:
		p.changedOutcome(d, plan)
	case d.changedNoOutcome():
		p.faultLines(d, plan, w.Shifts(plan)...)
	case plan.FailsEitherWay():
		p.faultLines(d, plan, w.WithoutFaults(plan))
	default:
		p.faultLines(d, plan, w.technical(plan))
	}
}

func (p *page) faultLines(d *diagnosis, plan *account.Plan, lines ...string) {
	name := only(len(d.plans) > 1, p.words.Plan(plan.View.ID)+": ")
	p.label(d.run.faultsLabel(), each(lines, func(line string) string { return only(line != "", name+line) })...)
}

// changedOutcome compares the run with the one that lacks the faults. One difference is a sentence, since the
// rows are just above. More are a table.
func (p *page) changedOutcome(d *diagnosis, plan *account.Plan) {
	this, other := *d.run.Report, d.known.Counterpart(plan)
	this.Scenario = d.run.Scenario // a report that was stored or sent has none
	t := contraster{p.words, contrast.Of(other, &this, plan.View.ID)}
	clause, named := t.changedBy(plan)
	lines := []string{"CHANGED THE OUTCOME: " + clause + eachEnough(plan) + unclosed(plan) + "."}
	if rest := slices.DeleteFunc(plan.Timely(), isOfSteps(named)); len(rest) > 0 {
		lines = append(lines, "Also responsible: "+t.located(rest)+".")
	}
	if !t.needsTable(plan) {
		p.faultLines(d, plan, slices.Concat(lines, t.Shifts(plan), []string{t.otherOutcome(plan)})...)
		return
	}
	isOnlyFault := countSteps(t.book.Failures()) == 1
	if !isOnlyFault || t.hasSameAgreement() { // the table would not say which faults are left out, or why an agreement ends
		lines = append(lines, t.otherOutcome(plan))
	}
	p.faultLines(d, plan, lines...)
	heading := "WITHOUT THE FAULT" + only(countSteps(plan.Culprits) > 1, "S")
	if other == d.ideal && !isOnlyFault {
		heading = "WITHOUT ANY FAULT"
	}
	p.Gap()
	t.Contrast(t.c).Write(p.Page, level, heading, "THIS RUN")
	p.Gap()
}

// isOfSteps returns a test of whether a failure comes from the same step of the script as one of some others.
func isOfSteps(all []*account.Failure) func(*account.Failure) bool {
	return func(f *account.Failure) bool {
		return slices.ContainsFunc(all, func(x *account.Failure) bool { return x.Pos == f.Pos })
	}
}

func (t contraster) hasSameAgreement() bool {
	a, b := t.c.Outcomes[contrast.Base].View, t.c.Outcomes[contrast.Changed].View
	return a.Agreement != nil && b.Agreement != nil && !account.OtherText(a, b)
}

func (t contraster) needsTable(p *account.Plan) bool {
	if t.hasSameAgreement() && len(p.Deciding) > 0 { // the sentences say more about obligations and who is bound
		return false
	}
	differences, namesMove := len(t.c.Rows)+len(t.c.Terms), len(p.Deciding) > 0 || t.delayedRow(p) != nil
	return differences > 1 || differences == 1 && !namesMove
}

// changedBy says as a clause what the faults did, and returns those that it names.
func (t contraster) changedBy(p *account.Plan) (clause string, named []*account.Failure) {
	if p.Overdue && len(p.Deciding) == 0 {
		return t.located(p.Timely()) + effectWithoutMoves(p) + ", since the nodes had no quorum", p.Timely()
	}
	r := t.delayedRow(p)
	switch {
	case r != nil && len(p.Deciding) == 0:
		named = slices.DeleteFunc(slices.Clone(r.Delay.By), func(f *account.Failure) bool { return !isOfSteps(p.Culprits)(f) })
	case r != nil && r.Cells[contrast.Changed].State != contrast.Uncommitted: // otherwise the row has no time to add
		named = p.Behind(p.Deciding)
	case len(p.Deciding) > 0:
		return t.directCause(p), p.Behind(p.Deciding)
	default:
		return "the run ends differently because of " + t.located(p.Timely()), p.Timely()
	}
	return t.located(named) + only(p.Share == account.AllNeeded, t.Jointly(named)) + " " + t.delay(r, named), named
}

// delayedRow returns the row that has just the deciding moves, if the culprits have delayed them. Without
// deciding moves, it prefers a row whose result changes. It can return nil.
func (t contraster) delayedRow(p *account.Plan) (first *contrast.Row) {
	for i := range t.c.Rows {
		r := &t.c.Rows[i]
		switch {
		case r.Delay == nil || !slices.ContainsFunc(r.Delay.By, isOfSteps(p.Culprits)):
		case len(p.Deciding) > 0 && !hasJust(r, p.Deciding):
		case r.ChangesResult():
			return r
		case first == nil:
			first = r
		}
	}
	return first
}

func hasJust(r *contrast.Row, all []account.Hindrance) bool {
	isMissing := func(h account.Hindrance) bool {
		return !slices.ContainsFunc(r.Moves, func(m *terms.Move) bool {
			return m.Capital == h.Move.Capital && m.Verb == h.Move.Verb && m.Plan == h.Move.Plan && m.Step == h.Move.Step
		})
	}
	return len(r.Moves) == len(all) && !slices.ContainsFunc(all, isMissing)
}

// delay says what some faults did to a row: "delayed South's consent from day 5 to day 9, 1 day past the deadline".
func (t contraster) delay(r *contrast.Row, by []*account.Failure) string {
	c := &r.Cells[contrast.Changed]
	if c.State == contrast.Uncommitted || c.State == contrast.NotMade {
		return "kept " + t.label(r) + " from being committed"
	}
	words := "delayed " + t.label(r)
	isOther := func(f *account.Failure) bool { return !isOfSteps(by)(f) }
	if c.At > r.Delay.From && !slices.ContainsFunc(r.Delay.By, isOther) {
		words += " from " + t.since(r.Delay.From) + " to " + t.since(c.At)
	} else { // these faults do not account for the whole delay
		words += ", which arrived on " + t.since(c.At)
	}
	switch c.Remark {
	case contrast.PastDeadline, contrast.VoteOver, contrast.After:
		return words + ", " + t.remark(c)
	}
	return words
}

// located names some failures with their place in the file: "a partition (talks.yaml:9)".
func (w Words) located(all []*account.Failure) string {
	if len(all) == 0 {
		return "faults"
	}
	lines := w.linesOf(all)
	isInFile := len(lines) > 0 && !slices.Contains(lines, 0)
	return w.Failures(all) + only(isInFile, " ("+strings.Join(each(lines, w.placeOfLine), ", ")+")")
}

// otherOutcome says how the plan ends in the other run. If only that run adopts it, the adoption is the difference.
func (t contraster) otherOutcome(p *account.Plan) string {
	other := t.c.Outcomes[contrast.Base].View
	isOnlyAdoption := p.View.Agreement == nil && other.Agreement != nil && other.Agreement.Status == terms.InForce
	if !isOnlyAdoption || countSteps(t.book.Failures()) > 1 {
		return t.WithoutFaults(p)
	}
	return fmt.Sprintf("Without %s, v%d would have been adopted on %s.", t.allFailures(p), other.Version, t.since(other.DecidedAt))
}
