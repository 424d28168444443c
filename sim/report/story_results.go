package report

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/core/bargain"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/text"
)

// marks has the word and the look for each status that a run can have.
var marks = map[sim.Status]struct {
	word string
	look text.Look
}{sim.StatusHeld: {"held", text.Good}, sim.StatusFailed: {"FAILED", text.Bad}, sim.StatusUnknown: {"UNKNOWN", text.Unsure}}

// belowResult indents the lines below a result.
const belowResult = "          "

// belowLabel indents what continues a line with "want:" or "got:".
const belowLabel = belowResult + "      "

// placeOf returns the file and the line of an expectation.
func (r *Run) placeOf(f *finding) string {
	return text.Clean(cmp.Or(r.Scenario.File, r.Scenario.ID)) + only(f.Pos.Line > 0, fmt.Sprint(":", f.Pos.Line))
}

// filePrefix begins a line that would not show which of several runs it is about.
func (r *Run) filePrefix() string {
	name := cmp.Or(only(r.party == "", r.Scenario.File), r.Scenario.ID)
	return only(r.isAmongOthers, text.OneLine(name)+": ")
}

func (r *Run) withFile(all []cause) []cause {
	all = slices.Clone(all)
	for i := range all {
		all[i].Text = r.filePrefix() + all[i].Text
	}
	return all
}

// result writes a line about an expectation or a check. The line begins with the status, such as
// FAILED.
func (p *page) result(s sim.Status, line string) {
	p.Para(marks[s].look, fmt.Sprintf("  %-8s", marks[s].word), belowResult, line)
}

// results writes the results of the expectations and the checks. It leaves out those about machines
// if run.NoMachines is true. A summary leaves out those that held, and has the causes instead.
func (p *page) results(d *diagnosis, summary bool) {
	run := d.run
	var checks []string
	for _, f := range run.findings() {
		expected, found := p.words.Finding(run.Report, f.index)
		switch status := run.statusOf(&f); {
		case status != sim.StatusHeld:
			p.Line(p.Styled(marks[status].look, fmt.Sprintf("  %-8s%s", marks[status].word, run.placeOf(&f)))) // whole, for an editor
			p.Para(text.Plain, belowResult+"want: ", belowLabel, expected)
			p.Para(text.Plain, belowResult+"got:  ", belowLabel, found)
			p.Para(text.Plain, belowResult+"seed: ", belowLabel, only(summary, fmt.Sprint(run.Seed))) // else the head has it
			p.explain(run, d.of(&f))
		case !summary:
			p.result(status, expected)
		}
	}
	for _, c := range run.Report.Checks {
		switch {
		case run.NoMachines:
		case c.Held:
			checks = append(checks, fmt.Sprintf("%s (%d)", strings.ReplaceAll(c.Name, "-", "\u2011"), c.Compared)) // no line ends within the name
		default:
			p.result(sim.StatusFailed, only(summary, run.filePrefix())+failedCheck(c)+only(summary, fmt.Sprintf(" (seed %d)", run.Seed)))
		}
	}
	switch {
	case summary && d.isHarmless(): // no fault is a cause
	case summary:
		p.causes(run, "  ", run.withFile(besides(d.technical, p.named)))
		p.vetoesBesideFaults(d)
	case len(checks) > 0:
		p.result(sim.StatusHeld, text.Count(len(checks), "check")+" (number of items compared): "+strings.Join(checks, ", ")+".")
	}
}

func failedCheck(c check.Result) string {
	return fmt.Sprintf("check %s (%s compared): %s", c.Name, text.Count(c.Compared, "item"), text.OneLine(c.Detail))
}

// explain writes the causes of an expectation, unless the page has them already.
func (p *page) explain(run *Run, all []cause) {
	if len(all) > 0 {
		p.Line(belowResult + "cause:")
	}
	fresh := besides(all, p.named)
	p.causes(run, belowResult+level, fresh)
	repeated := besides(all, fresh)
	if slices.ContainsFunc(repeated, func(c cause) bool { return c.Technical }) {
		p.causes(run, belowResult+level, []cause{{Technical: true, Text: "see above"}})
	}
	if slices.ContainsFunc(repeated, func(c cause) bool { return !c.Technical }) {
		p.causes(run, belowResult+level, []cause{{Text: "see above"}})
	}
}

// causes writes causes with an indentation of two columns or more.
func (p *page) causes(run *Run, indent string, all []cause) {
	for _, c := range all {
		start := indent
		if (c.Technical || c.Kind == causeIdeal) && !run.NoMachines {
			start = machines + indent[len(machines):]
		}
		p.line(text.Plain, start, c.labelled())
		p.log(start+level, c.Log)
		if c.Kind != causeIdeal { // it speaks of one expectation
			p.named = append(p.named, c)
		}
	}
}

// verdict writes in one line how the run ended: "held  one-month-truce: 1 of 1 expectations;
// truce in force". If there are no expectations, it writes "played" instead of "held". It names
// the scenario and its plans by their ids. d is nil if the run has no report.
func (p *page) verdict(run *Run, d *diagnosis) {
	var parts []string
	if r := run.Report; r == nil {
		parts = []string{notFinished + firstLines(run.Err.Error(), 1)}
	} else {
		if all := run.findings(); len(all) > 0 {
			held := slices.DeleteFunc(slices.Clone(all), func(f finding) bool { return !f.Held })
			verb := only(run.Status() != sim.StatusHeld, " held") // after FAILED, a bare count reads as that of the failures
			parts = append(parts, fmt.Sprintf("%d of %d expectations%s", len(held), len(all), verb))
		}
		for _, plan := range d.plans {
			parts = append(parts, p.words.handle(plan.ID)+" "+d.words.inShort(plan.told))
		}
		if !r.ChecksHeld() {
			parts = append(parts, "a check failed")
		}
		if run.Replays != nil && !run.NoMachines {
			parts = append(parts, run.Replays.String())
		}
		if r.ProgramFailed() {
			parts = append(parts, p.words.programEnded(r))
		}
		if r.NoQuorum && run.NoMachines {
			parts = append(parts, "answers are missing for a technical reason")
		} else if r.NoQuorum {
			parts = append(parts, "no Raft quorum at the end")
		}
	}
	mark := marks[run.Status()]
	if run.Status() == sim.StatusHeld && len(run.Report.Findings) == 0 {
		mark.word = "played"
	}
	if len(parts) == 0 {
		parts = []string{"there was no plan"}
	}
	if run.apart != "" {
		parts = append(parts, "from "+text.OneLine(run.apart))
	}
	line := run.Scenario.ID + ": " + strings.Join(parts, "; ")
	if p.isPiped {
		p.Line(p.Styled(mark.look, mark.word+"  "+text.OneLine(line)))
		return
	}
	p.Para(mark.look, mark.word+"  ", strings.Repeat(" ", len(mark.word)+2), line)
}

// inShort writes the outcome of a plan for the last line, and whether a fault decided it.
func (w Words) inShort(p *account.Plan) string {
	state, _, _ := w.stateOf(p)
	state = strings.ToLower(state)
	if isOver(p.View.Agreement) {
		if p.Cause == account.Fault && !p.FaultCameLater() {
			return "adopted" + w.otherwise(p) + " because " + w.shortCause(p) + ", then " + state
		}
		state = "adopted, then " + state
	}
	switch p.Cause {
	case account.Fault:
		return state + w.otherwise(p) + ", because " + w.shortCause(p)
	case account.MaybeFault:
		return state + ", perhaps because " + w.shortCause(p)
	}
	if p.FailsOtherwise() {
		return state + w.eitherWayInShort(p)
	}
	return state
}

// otherwise continues the outcome of a plan with what a fault has changed, if that is not the outcome itself.
func (w Words) otherwise(p *account.Plan) string {
	if p.Faultless != nil && account.OtherText(p.View, p.Faultless) { // the cause explains this, whatever came later
		return " with a different text"
	}
	switch a := p.View.Agreement; p.Change {
	case account.ChangedStart:
		if a.Since == 0 || a.Since == a.Until {
			return " before it could hold"
		}
		return " after it had held"
	case account.ChangedExtensions:
		if a.Extensions < p.Faultless.Agreement.Extensions {
			return " without an extension that it otherwise gets"
		}
		return " with an extension that it otherwise lacks"
	case account.ChangedEnd:
		return " for a different reason"
	case account.ChangedSooner:
		return " early"
	case account.ChangedBound:
		return w.WhoIsBound(p.View, p.Faultless)
	}
	return ""
}

// programEnded says why a run ended early.
func (w Words) programEnded(r *sim.Report) string {
	failed := slices.DeleteFunc(slices.Clone(r.Programs), func(p sim.ProgramRun) bool { return p.Fault == "" })
	return "the run ended early for a technical reason: the program of " + w.Amid(each(failed, func(p sim.ProgramRun) string { return p.Capital })) + " failed"
}

// notFinished is written before the error that ended a run.
const notFinished = "not played to the end, for a technical reason: "

// WhyUnfinished returns why a run or one of its replays was not played to the end. If all were
// played to the end, it returns "".
func WhyUnfinished(run *Run) string {
	const most = 40 // lines
	switch {
	case run.Err != nil:
		return run.Scenario.ID + ": " + notFinished + firstLines(run.Err.Error(), most)
	case run.Replays != nil && run.Replays.Failed > 0:
		return run.Scenario.ID + ": " + text.Count(run.Replays.Failed, "replay") + " " + notFinished + firstLines(run.Replays.Why, most)
	}
	return ""
}

// firstLines returns the first lines of an error, since an error can end with the stacks of all
// goroutines.
func firstLines(why string, most int) string {
	lines := strings.SplitN(why, "\n", most+1)
	return strings.Join(lines[:min(most, len(lines))], "\n")
}

// Machines returns what the machines of a run did. Nothing in it is a decision of the parties.
func Machines(run *Run) []Line {
	r, w := run.Report, WordsIn(run.Scenario)
	w.book.Know(run.known())
	var lines []Line
	say := func(format string, args ...any) {
		lines = append(lines, Line{Text: fmt.Sprintf(format, args...), Machine: true})
	}
	hasLate := slices.ContainsFunc(r.Timeline, func(it sim.Item) bool { return it.Move != nil && it.Move.Late })
	logged := only(r.Moves.Refused > 0 && !hasLate, " logged as") // the log also keeps the moves that the rules refuse
	moves := fmt.Sprintf("%s recorded, %d%s refused", text.Count(r.Moves.Recorded, "move"), r.Moves.Refused, logged)
	if r.On == string(sim.Direct) {
		say("This run applied the rules directly, without nodes. %s.", moves)
		return append(lines, nodeNotes(run)...)
	}
	leader := "there is no Raft leader"
	if r.Raft.Leader != "" {
		leader = w.Whose(r.Raft.Leader) + " node is the Raft leader"
	}
	messages := ", " + text.Count(r.Raft.Messages, "message")
	if r.On == string(sim.Cluster) {
		messages = "" // they are not counted
	}
	if r.Moves.Unknown > 0 {
		moves += fmt.Sprintf(", %d never recorded", r.Moves.Unknown)
	}
	if r.RelayedMoves > 0 {
		moves += fmt.Sprintf(". %s reached the leader through another node", text.Count(r.RelayedMoves, "move"))
	}
	all := len(run.Scenario.Charter.Capitals)
	nodes := text.Count(all, "node") + only(r.Raft.Voters < all, fmt.Sprintf(" (%s)", text.Count(r.Raft.Voters, "Raft voter")))
	say("%s, %s, %s%s in %.1f s of Raft time. At the end, %s.",
		nodes, text.Count(r.Raft.Elections, "election"), text.Count(r.Raft.Commits, "commit"), messages, r.RaftTime.Seconds(), leader)
	say("%s.", moves)
	for _, x := range r.Waits {
		if line := w.waited(&x); line != "" {
			say("%s", line)
		}
	}
	return append(lines, nodeNotes(run)...)
}

// nodeNotes returns what a reader must know about the nodes of a run, and no row says.
func nodeNotes(run *Run) (lines []Line) {
	r, w := run.Report, WordsIn(run.Scenario)
	say := func(format string, args ...any) {
		lines = append(lines, Line{Text: fmt.Sprintf(format, args...), Machine: true})
	}
	if r.NotPlayed > 0 {
		say("Skipped %s because this run has no nodes. To inject faults, omit --on direct.", text.Count(r.NotPlayed, "fault"))
	}
	if r.Unseeded {
		say("Raft could not be seeded, so elections may differ between replays. To fix this, set GODEBUG=randseednop=0.")
	}
	if r.Unsettled > 0 {
		say("Parley timed out %s waiting for Raft to settle, and continued with the script.", text.Count(r.Unsettled, "time"))
	}
	if moves := w.outOfTries(r); moves != "" {
		say("Parley gave up on %s after repeated message losses. Another seed may give a different result.", moves)
	}
	if r.NoQuorum || len(r.Voteless) > 0 {
		say("%s", w.noQuorum(r))
	}
	if p := run.Replays; p != nil {
		say("With the same seed: %s.", p)
		if p.RecordHashes > 1 {
			say("The replays produced different records. The seed does not control real-time events or a program's responses.")
		}
	}
	return lines
}

// moveOf returns as much of a move that had to wait as names it.
func moveOf(x *sim.Wait) *terms.Move {
	return &terms.Move{Capital: x.Capital, Verb: x.Verb, Plan: x.Plan, Term: x.Term, Step: x.Step, Incident: x.Incident}
}

// noQuorum says why nothing could be recorded at the end of a run.
func (w Words) noQuorum(r *sim.Report) string {
	const technical = " This is a technical failure, not a political decision."
	if len(r.Voteless) > 0 {
		return "The run ended with too few Raft voters, so no more moves could be committed. Nodes still waiting to become voters: " +
			w.ListAll(r.Voteless) + "." + technical
	}
	if r.CannotCommit {
		return "A quorum was connected when the run ended, but it could not commit any more moves." + technical
	}
	return "The run ended without a quorum, so no more moves could be committed." + technical
}

// outOfTries names the moves that were late or lost because their retries on lossy links ran out.
func (w Words) outOfTries(r *sim.Report) string {
	var moves []string
	for _, it := range r.Timeline {
		if m := it.Move; it.Kind == sim.ItemWaiting && m.OutOfTries && (!m.Fate.HasEnded() || m.Fate.Ended > m.Fate.Made) {
			moves = append(moves, w.WhoseAmid(m.Capital)+" "+MoveNoun(&m.Move))
		}
	}
	if len(moves) > mostNamed {
		return text.Count(len(moves), "move")
	}
	return text.Join(moves, "and")
}

// Talks says in words how capitals bargained over a plan. In each table, the first row is the head.
type Talks struct {
	Plan     string     `json:"plan"` // its id
	Heading  string     `json:"heading"`
	Versions [][]string `json:"versions"`         // who changed what, and who objected to what
	Points   [][]string `json:"points,omitempty"` // each capital's points, beside those at the Nash point
	Notes    []string   `json:"notes"`            // paragraphs below the tables
	Map      *DealMap   `json:"map,omitempty"`    // nil unless two capitals have a score sheet
}

// bargained is the course of the talks on a plan, with the deals that they could have had.
type bargained struct {
	*bargain.Talks
	by       players
	scorers  []*scenarios.Party  // whose points are shown; nil in the version for a party
	compared *bargain.Comparison // nil without score sheets, in the version for a party, and if nobody bargained
}

// players says who bargained over a plan.
type players int

const (
	nobody players = iota // the script and plain policies decided, so there are only points to report
	policies
	programs // with or without policies
)

// bargainedIn returns the plans of a run over which capitals bargained, or for which they have points.
func bargainedIn(run *Run) (all []bargained) {
	s := run.Scenario
	hasScores := slices.ContainsFunc(s.Parties, func(p scenarios.Party) bool { return len(p.Scores) > 0 })
	if !s.Bargains() && !hasScores && run.party == "" {
		return nil
	}
	var onlyPoints []bargained // these come last, since scripts read bargaining[0] as the first plan that was bargained over
	for _, t := range bargain.Read(run.Report.Record) {
		x := bargained{Talks: t}
		if run.party == "" {
			x.scorers = scorers(s, t)
		}
		switch {
		case run.drafted(t.Plan) || run.party == "" && answeredByBargainer(s, t):
			x.by = policies
		case x.scorers == nil:
			continue
		}
		if run.party == "" && run.movedByProgram(t.Plan) {
			x.by = programs
		}
		if run.party == "" && x.by != nobody {
			x.compared = bargain.Compare(s, t)
		}
		if x.scorers == nil && x.compared != nil {
			x.scorers = x.compared.Parties
		}
		if x.by == nobody {
			onlyPoints = append(onlyPoints, x)
		} else {
			all = append(all, x)
		}
	}
	return append(all, onlyPoints...)
}

// movedByProgram reports whether a program made a move on a plan.
func (r *Run) movedByProgram(plan string) bool {
	return slices.ContainsFunc(r.Report.Timeline, func(it sim.Item) bool {
		return it.Move != nil && it.Move.Written != "" && it.Move.Plan == plan && it.Move.Outcome == "recorded"
	})
}

// byPolicy reports whether an item is a recorded move of a policy, and not of a program or the script.
func (r *Run) byPolicy(it *sim.Item) bool {
	return it.Kind == sim.ItemMove && it.Move != nil && it.Move.Policy && it.Move.Outcome == "recorded" &&
		!slices.ContainsFunc(r.Report.Programs, func(p sim.ProgramRun) bool { return p.Capital == it.Move.Capital })
}

// drafted reports whether a policy offered a text of a plan, which only one that bargains does.
func (r *Run) drafted(plan string) bool {
	return slices.ContainsFunc(r.Report.Timeline, func(it sim.Item) bool {
		return r.byPolicy(&it) && it.Move.Plan == plan && (it.Move.Verb == terms.VerbAmend || it.Move.Verb == terms.VerbPropose)
	})
}

func answeredByBargainer(s *scenarios.Scenario, t *bargain.Talks) bool {
	return slices.ContainsFunc(s.Parties, func(p scenarios.Party) bool {
		return p.Policy != nil && p.Policy.Bargains && slices.ContainsFunc(t.Versions, func(v bargain.Version) bool { return v.StanceOf(p.Capital) != "" })
	})
}

// Bargaining describes each plan over which capitals bargained. The run must have a report. The
// version for a party has no points and no map.
func Bargaining(run *Run) []Talks { return talksOf(run, bargainedIn(run), true) }

func talksOf(run *Run, plans []bargained, withMap bool) (all []Talks) {
	for _, b := range plans {
		if b.by == nobody {
			continue
		}
		w := run.words().after(run.Report.Record, nil)
		t := Talks{Plan: b.Plan, Heading: "Bargaining over " + w.Plan(b.Plan), Versions: w.versionTable(b.Talks)}
		for _, x := range b.Impasses {
			t.Notes = append(t.Notes, sentence(w.impasse(x.By, x.Terms)))
		}
		if b.scorers != nil {
			t.Points = w.pointsTable(b)
		}
		if b.compared != nil {
			t.Notes = append(t.Notes, w.comparison(b)...)
			if withMap {
				t.Map = w.dealMap(run.Scenario, b)
			}
		}
		if b.by == policies {
			t.Notes = append(t.Notes, "These simulated capitals never bluff, and eventually concede as much as they can. "+
				"The result shows what the procedure makes possible; it is not a forecast.")
		}
		t.Notes = list(t.Notes)
		all = append(all, t)
	}
	return all
}

// impasse writes the statement of a drafter that has no more texts: see [bargain.Impasse].
func (w Words) impasse(by string, clash []string) string {
	return w.Name(by) + " " + w.seesNoDeal(clash)
}

func (w Words) seesNoDeal(clash []string) string {
	if len(clash) == 0 {
		return "has no further offer that could pass"
	}
	names := each(inOrder(w.charter, clash, func(id string) string { return id }), func(id string) string { return text.Quoted(w.term(id)) })
	return "says that no deal exists: no plan can pass, regardless of its terms on " + text.Join(names, "and")
}

// versionTable has a row for each version.
func (w Words) versionTable(t *bargain.Talks) [][]string {
	rows := [][]string{{"no.", "day", "by", "what changed", "who objected, and to what"}}
	for i := range t.Versions {
		v, changed := &t.Versions[i], "initial proposal"
		if i > 0 {
			ids := inOrder(w.charter, bargain.Changed(t.Versions[i-1].Text, v.Text), func(id string) string { return id })
			changed = cmp.Or(strings.Join(each(ids, func(id string) string {
				if x := bargain.ValueIn(v.Text, id); x.Kind != "" {
					return w.term(id) + ": " + w.Value(id, x)
				}
				return w.term(id) + ": removed"
			}), "; "), "nothing")
		} else if len(v.Text) > 0 && len(v.Text) <= longText {
			changed = strings.Join(w.Articles(v.Text), "; ")
		}
		rows = append(rows, []string{strconv.Itoa(v.Number), strconv.Itoa(w.Day(v.At)), w.Name(v.By), changed, w.objections(v)})
	}
	return rows
}

// kindsOfNo has the stances against a text, the firmest first, and the words for them.
var kindsOfNo = []struct {
	stances []bargain.Stance
	words   string
}{
	{[]bargain.Stance{bargain.Vetoes}, "veto: "},
	{[]bargain.Stance{bargain.RedLine, bargain.RedLines}, "red line: "},
	{[]bargain.Stance{bargain.HoldsBack}, "holds back consent: "},
	{[]bargain.Stance{bargain.TooLittle}, "too little: "},
	{[]bargain.Stance{bargain.Objects}, "no: "},
	{[]bargain.Stance{bargain.Doubts}, "statement only: "},
	{[]bargain.Stance{bargain.Abstains}, "abstains: "},
	{[]bargain.Stance{bargain.NotYet}, "not yet: "},
}

// objections writes the last word of each capital that did not accept a version: "too little: North
// (Patrols); not yet: South and Harbour (Ports)". Capitals stand in the order of their names.
func (w Words) objections(v *bargain.Version) string {
	var last []bargain.Answer
	for _, a := range slices.Backward(v.Answers) {
		if a.Stance == v.StanceOf(a.By) && !slices.ContainsFunc(last, func(x bargain.Answer) bool { return x.By == a.By }) {
			last = append(last, a)
		}
	}
	slices.SortFunc(last, func(a, b bargain.Answer) int { return strings.Compare(w.Name(a.By), w.Name(b.By)) })
	var parts []string
	for _, kind := range kindsOfNo {
		var cited []string
		who := map[string][]string{}
		for _, a := range last {
			if slices.Contains(kind.stances, a.Stance) {
				about := strings.Join(each(inOrder(w.charter, a.Citing, func(id string) string { return id }), w.term), "; ")
				if who[about] = append(who[about], w.Name(a.By)); len(who[about]) == 1 {
					cited = append(cited, about)
				}
			}
		}
		if len(cited) > 0 {
			parts = append(parts, kind.words+strings.Join(each(cited, func(about string) string {
				return text.Join(who[about], "and") + only(about != "", " ("+about+")")
			}), ", "))
		}
	}
	return cmp.Or(strings.Join(parts, "; "), "nobody")
}

// comparison writes what the Nash point is, and whether a deal would have been better for all.
func (w Words) comparison(b bargained) []string {
	c, last := b.compared, b.Last().Text
	changes := func(to []terms.Setting) string { return strings.Join(w.changes(last, to), "; ") + "." }
	const nash = "The Nash point is the deal that maximizes the product of the capitals' gains over their walk-away scores. "
	var notes []string
	switch {
	case c.Nash == nil:
		notes = append(notes, "There is no Nash point: no deal "+only(!c.Complete, "among those compared ")+
			"is acceptable to every capital listed.")
	case len(bargain.Changed(last, c.Nash)) == 0:
		notes = append(notes, nash+"It matches the last version.")
	default:
		notes = append(notes, nash+"It differs from the last version in "+changes(c.Nash))
	}
	if len(c.NashCrosses) > 0 {
		notes[0] += " The Nash point ignores capitals without points, and is outside the limits set by " + w.Amid(c.NashCrosses) + "."
	}
	var gain []string
	for _, p := range c.Parties {
		if c.Better != nil && policy.ScoreOf(p.Scores, c.Better) > policy.ScoreOf(p.Scores, last) {
			gain = append(gain, p.Capital)
		}
	}
	switch {
	case len(gain) == len(c.Parties):
		notes = append(notes, "A better deal for every capital listed: "+changes(c.Better))
	case len(gain) > 0:
		notes = append(notes, "A deal that is better for "+w.Amid(gain)+", and no worse for the others: "+changes(c.Better))
	case b.Outcome == terms.Adopted && c.Complete:
		notes = append(notes, "The adopted deal is Pareto optimal: within the capitals' limits, none can gain unless another loses.")
	}
	if !c.Complete {
		notes = append(notes, "There are too many deals or values to compare them all. These are the best found.")
	}
	return notes
}

// talks writes the sections on the plans over which capitals bargained, and on the points for others.
func (p *page) talks(run *Run) {
	plans := bargainedIn(run)
	for _, b := range plans {
		if b.by == nobody {
			p.section("Points for " + p.words.Plan(b.Plan))
			p.Table(politics, []bool{false, true, true}, p.words.pointsTable(b))
		}
	}
	for _, t := range talksOf(run, plans, false) {
		p.section(t.Heading)
		if run.Verbose { // otherwise the rows have them
			p.Table(politics, []bool{true, true}, t.Versions)
			p.Blank()
		}
		if t.Points != nil {
			p.Table(politics, []bool{false, true, true, true, true}, t.Points)
			p.Blank()
		}
		for _, note := range t.Notes {
			p.line(text.Plain, politics, note)
		}
	}
}
