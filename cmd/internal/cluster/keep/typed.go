package keep

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/text"
)

// Typed is what was typed on a cluster, as far as a script can say it.
type Typed struct {
	Moves, Faults int            // repairs are no faults
	Lost          int            // those of the moves that were not recorded
	LeftOut       []*terms.Move  // no script can express them
	LeftOutFaults []*model.Fault // wholly or in part, since they name a capital that the file lacks
	Renamed       []Renamed
	Inexpressible []string // the changes of members or voters that no file can express, each with the reason

	stopped []*terms.Move // left out, since they failed only because nodes were stopped

	acts  []act
	end   terms.Instant
	file  *model.Scenario  // with the charter and the plans
	state *terms.State     // of the cluster
	ends  []terms.PlanView // of the cluster's plans
}

// Renamed is a proposal whose plan has another id or version in the file.
type Renamed struct {
	Plan    string
	Version int // on the cluster; in the file, it is 1
	ID      string
}

func (r Renamed) String() string {
	return fmt.Sprintf("Version %d of %q on the cluster is version 1 of %s in the file.", r.Version, r.Plan, r.ID)
}

// Cluster reads a record and its notes. The plans of the conference's file serve for those that nobody has proposed.
func Cluster(record []terms.Entry, noted []notes.Note, written []model.Plan) (*Typed, error) {
	if len(record) == 0 || record[0].Move.Charter == nil {
		return nil, errors.New("the record is empty")
	}
	s := storyOf(record, notes.Place(noted, record))
	charter := record[0].Move.Charter
	state, tries := replay(record)
	tries.name(written)
	for i, a := range s.acts {
		s.acts[i].isLeftOut = a.isLeftOut || a.isFailedRequestForTime(charter.Rules())
	}
	tries.address(s.acts)
	for i, a := range s.acts {
		s.acts[i].isLeftOut = a.isLeftOut || charter.Rules().HasOpenAgenda() && a.isRefusedByAgenda()
	}
	leaveOutBadReplacements(s.acts)
	alignMotions(s.acts)
	t := &Typed{LeftOut: s.refused, stopped: s.stopped, end: s.end, state: state, file: plansOf(s.acts, charter, written)}
	dropImpossibleRivals(t.file, s.acts)
	t.file.Charter.Procedures = withCallers(charter, record)
	t.addNewcomers(s.acts)
	t.noteEnds(tries, declare(t.file, s.acts))
	reader := scenarios.NewWords(&t.file.Charter, t.file.Plans, incidentsIn(s.acts)...)
	for _, a := range s.acts {
		if a.fault != nil {
			t.takeFault(a)
		} else {
			t.takeMove(a, reader)
		}
	}
	return t, nil
}

// noteEnds notes how each try has ended on the cluster, with the ids of the file.
func (t *Typed) noteEnds(all tries, ids terms.Rewriter) {
	for _, v := range t.state.Plans() {
		for _, x := range all[v.ID] {
			end := x.end
			end.ID, end.Terms = x.id, ids.Text(end.Terms)
			t.ends = append(t.ends, end)
			if x.id != v.ID || x.before > 0 {
				t.Renamed = append(t.Renamed, Renamed{v.ID, x.before + 1, x.id})
			}
		}
	}
}

func incidentsIn(acts []act) (all []string) {
	for _, a := range acts {
		if a.counted() && a.move.Verb == terms.VerbReport {
			all = append(all, a.move.Incident)
		}
	}
	return all
}

func (t *Typed) takeFault(a act) {
	whole := a.fault
	a.fault = amongListed(*whole, &t.file.Charter)
	if a.fault == nil || Fault(a.fault) != Fault(whole) {
		t.LeftOutFaults = append(t.LeftOutFaults, whole)
	}
	if a.fault == nil {
		return
	}
	t.acts = append(t.acts, a)
	if !a.fault.Kind.Repairs() {
		t.Faults++
	}
}

func (t *Typed) takeMove(a act, reader *scenarios.Words) {
	if a.isLeftOut || !t.canExpress(a.meant(false), reader) {
		t.LeftOut = append(t.LeftOut, a.move)
		return
	}
	t.acts = append(t.acts, a)
	t.Moves++
	if a.entry == nil {
		t.Lost++
	}
}

// canExpress reports whether a move can be a step of the file's script.
func (t *Typed) canExpress(m *terms.Move, reader *scenarios.Words) bool {
	switch {
	case t.file.Charter.Capital(m.Capital) == nil:
		return false
	case m.Subject() != "":
		return t.canChange(m)
	case m.Draft != nil && !t.hasText(m.Plan, m.Draft):
		return false
	}
	_, err := reader.Move("", m.Capital, move(m, t.file.Charter.Zone).String())
	return err == nil
}

func (t *Typed) hasText(id string, d *terms.Draft) bool {
	p := t.file.Plan(id)
	return p != nil && isSameDraft(d, &p.Draft)
}

func (a *act) isRefused() bool { return a.entry != nil && a.entry.Result.Refused }

// isFailedRequestForTime reports whether a move with the verb extend was refused, but could count in a script. That
// cannot name the version of a vote, and can have later rules, under which a vote can be extended.
func (a *act) isFailedRequestForTime(rules terms.Edition) bool {
	if a.move == nil || a.move.Verb != terms.VerbExtend || a.move.Step != "" || !a.isRefused() {
		return false
	}
	return a.move.ExtendsVote() || rules.HasOwnWords() && !rules.ExtendsVotes()
}

// meant returns the move for the script. That gives an answer the version which its node has, so it seldom needs one.
func (a *act) meant(withVersion bool) *terms.Move {
	m := *a.move
	isOutdated := a.entry != nil && a.entry.Result.Code == terms.RefusedVersion
	namesVersion := withVersion && slices.Contains(scenarios.StepKeys(string(m.Verb)), "version")
	if !isOutdated && !namesVersion {
		m.Version = 0
	}
	return &m
}

// Text writes the scenario. With versions, each answer names the text that it had on the cluster.
func (t *Typed) Text(withVersions bool) string {
	c := &t.file.Charter
	lines := mapping{`# Saved by "parley record --keep". Moves with "retry: false" were entered but not recorded.`}
	for _, r := range t.Renamed {
		lines = append(lines, "# "+r.String())
	}
	for _, omission := range t.Omissions() {
		lines = append(lines, "# "+text.OneLine(omission))
	}
	if c.Rules().HasOwnWords() {
		lines.add("format", "2")
		lines.add("answers_wait", "false") // each move was made when it was typed
	} else {
		lines.add("format", "1")
	}
	title := "Moves entered in " + c.Conference
	if len(t.LeftOut) > 0 { // a report shows the title, but not the comments
		title += ", excluding moves that scripts do not support (listed at the top of the file)"
	}
	lines.add("title", word(title))
	lines.addCalendar(c)
	lines.add("horizon", span(t.horizon()))
	lines.addCharter(c, t.file.Newcomers...)
	lines.addPlans(t.file)
	lines.addBlock("script", t.script(withVersions))
	lines.addBlock("expect", t.outcomes())
	return strings.Join(lines, "\n") + "\n"
}

// horizon ends the run before any deadline that the cluster has not reached.
func (t *Typed) horizon() terms.Duration {
	start := t.file.Charter.Start
	exact := max(t.end.Sub(start), 1)
	days := (exact/terms.Day + 1) * terms.Day
	switch next, isDue := t.state.NextDeadline(); {
	case !isDue:
		return days + max(30*terms.Day, t.longestWindow()) // room for a changed run that takes longer
	case next > start.Add(days):
		return days
	}
	return exact
}

// longestWindow returns the longest time that a stage of any procedure gives for its vote.
func (t *Typed) longestWindow() (longest terms.Duration) {
	for _, procedure := range t.file.Charter.Procedures {
		for i := range procedure.Stages {
			longest = max(longest, procedure.Stages[i].Window.Nominal())
		}
	}
	return longest
}

func (t *Typed) script(withVersions bool) (lines []string) {
	c := &t.file.Charter
	hasLostText := map[string]bool{} // by plan: a run without faults has another text, which later answers must not go to
	for _, a := range t.acts {
		var step mapping
		if at := a.at.Sub(c.Start); a.fault != nil {
			step = fault(a.fault, at)
		} else {
			isLost := a.entry == nil
			wasOut := isLost || a.isQueued // its node may not have had the version that it names
			step = scripted(a.meant(withVersions || wasOut || hasLostText[a.move.Plan]), at, c.Zone)
			if isLost && a.move.Verb == terms.VerbAmend {
				hasLostText[a.move.Plan] = true
			}
			step.add("retry", terse.Only(isLost, "false"))
		}
		lines = append(lines, "- "+step.String())
	}
	return lines
}

func (t *Typed) outcomes() (lines []string) {
	for _, v := range t.ends {
		var claim mapping
		claim.add("plan", word(v.ID))
		claim.add("outcome", string(v.Outcome))
		// A longer run would close an open vote. The time also says that a horizon shorter than a window is intended.
		needsTime := v.Outcome == terms.Open || t.horizon() < t.longestWindow()
		claim.add("at", terse.Only(needsTime, span(t.horizon())))
		lines = append(lines, "- "+claim.String())
	}
	isRefusedVeto := func(a act) bool {
		return a.entry != nil && a.move.Verb == terms.VerbVeto && a.entry.Result.Code == terms.RefusedNotAllowed
	}
	if slices.ContainsFunc(t.acts, isRefusedVeto) { // see sim.CheckVetoes
		lines = append(lines, "- {refused: veto}")
	}
	return lines
}

// Noun names a move of the conference.
func (t *Typed) Noun(m *terms.Move) string { return report.Noun(t.state.Charter(), m) }

// Omissions names the moves and faults that the file leaves out.
func (t *Typed) Omissions() (all []string) {
	nouns := func(moves []*terms.Move) string {
		return console.And(slices.Compact(slices.Sorted(slices.Values(console.NamesOf(moves, t.Noun)))))
	}
	if len(t.LeftOut) > 0 {
		all = append(all, "Omitted moves (refused, or not supported in scripts): "+nouns(t.LeftOut)+".")
	}
	for _, change := range t.Inexpressible {
		all = append(all, "A scenario cannot express "+change+".")
	}
	if len(t.stopped) > 0 {
		all = append(all, "Omitted moves (entered while nodes were stopped): "+nouns(t.stopped)+".")
	}
	if len(t.LeftOutFaults) > 0 {
		faults := console.NamesOf(t.LeftOutFaults, func(f *model.Fault) string { return "{" + Fault(f) + "}" })
		all = append(all, "In the saved scenario, "+
			"these faults do not affect capitals that it does not list: "+console.And(faults)+".")
	}
	return all
}
