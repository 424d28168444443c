package report

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/report/text"
)

// failureNoun names one failure of a kind, and several.
type failureNoun struct {
	one, many string
	ofNodes   bool // the capitals follow
}

var failureNouns = map[scenarios.FaultKind]failureNoun{
	scenarios.FaultCrash:     {"crash", "crashes", true},
	scenarios.FaultWipe:      {"lost disk", "lost disks", true},
	scenarios.FaultPartition: {"partition", "partitions", false},
	scenarios.FaultIsolate:   {"partition", "partitions", false},
	scenarios.FaultCut:       {"cut link", "cut links", false},
	scenarios.FaultSlow:      {"slow link", "slow links", false},
	scenarios.FaultDrop:      {"lossy link", "lossy links", false},
	scenarios.FaultHold:      {"stalled link", "stalled links", false},
	scenarios.FaultChair:     {"leader change", "leader changes", false},
	scenarios.FaultTimeout:   {"election timeout", "election timeouts", false},
}

// mostNamed is how many capitals or moves a clause about failures names.
const mostNamed = 3

// Failures names some failures: "a partition", "the crash of London". If they are not known, or of
// many kinds, it calls them technical. Like [Words.Book], it is for Parley's own packages.
func (w Words) Failures(all []*account.Failure) string {
	if len(all) == 0 {
		return "a fault"
	}
	return w.nameFailures(all, false)
}

// theFailures names all failures so far, for a reader who has heard of them: "the partition".
func (w Words) theFailures() string {
	all := w.book.Begun()
	if lasting := slices.DeleteFunc(slices.Clone(all), (*account.Failure).IsElection); len(lasting) > 0 {
		all = lasting
	}
	return w.nameFailures(all, true)
}

// theFaults is like theFailures, but lists no kinds.
func (w Words) theFaults() string {
	all := w.book.Struck()
	if n := countSteps(all); n > mostInLastLine {
		return "the " + text.Count(n, "fault")
	}
	isOfOtherKind := func(f *account.Failure) bool { return failureNouns[f.Fault.Kind] != failureNouns[all[0].Fault.Kind] }
	if slices.ContainsFunc(all, isOfOtherKind) {
		return "the faults"
	}
	return w.theFailures()
}

// allFailures is like theFailures, after "without". It lists none if only some have decided the fate of a plan.
func (w Words) allFailures(p *account.Plan) string {
	isHarmless := func(f *account.Failure) bool {
		return !f.IsElection() && !slices.ContainsFunc(p.Culprits, func(c *account.Failure) bool { return c.Pos == f.Pos })
	}
	if p.Culprits != nil && slices.ContainsFunc(w.book.Begun(), isHarmless) {
		return "any fault"
	}
	if slices.ContainsFunc(p.Culprits, (*account.Failure).IsElection) {
		return w.nameFailures(w.book.Begun(), true)
	}
	return w.theFailures()
}

// theCulprits names the faults that have decided, with their lines: "the partition in line 9".
func (w Words) theCulprits(p *account.Plan) string {
	lines := w.linesOf(p.Culprits)
	name := w.nameFailures(p.Culprits, true)
	if len(lines) == 0 || slices.Contains(lines, 0) {
		return name + only(len(lines) == 1, " that was added")
	}
	if w.inRows {
		return name + " (" + strings.Join(each(lines, w.placeOfLine), ", ") + ")"
	}
	return name + " on line" + only(len(lines) > 1, "s") + " " + text.Join(each(lines, strconv.Itoa), "and")
}

// linesOf returns the lines of the file that have the steps of some failures. That of an added step is 0.
func (w Words) linesOf(all []*account.Failure) (lines []int) {
	for _, f := range all {
		if w.scenario != nil && f.Pos.Line > 0 {
			lines = append(lines, w.scenario.LineInFile(f.Pos.Line))
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// Jointly returns " together" for failures that a reader takes for several.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) Jointly(all []*account.Failure) string {
	isSeparate := func(f *account.Failure) bool { return f.From != all[0].From || f.Fault.Kind != all[0].Fault.Kind }
	return only(slices.ContainsFunc(all, isSeparate), " together")
}

func (w Words) nameFailures(all []*account.Failure, known bool) string {
	var kinds []failureNoun
	byKind := map[failureNoun][]*account.Failure{}
	for _, f := range all {
		noun := failureNouns[f.Fault.Kind]
		if byKind[noun] == nil {
			kinds = append(kinds, noun)
		}
		byKind[noun] = append(byKind[noun], f)
	}
	if len(kinds) == 0 || len(kinds) > mostNamed {
		return "faults"
	}
	return text.Join(each(kinds, func(noun failureNoun) string {
		name, article := noun.many, ""
		if isOneFailure(byKind[noun]) {
			name, article = noun.one, "a "
		}
		if noun.one[0] == 'e' && article != "" {
			article = "an "
		}
		switch capitals := capitalsOf(byKind[noun]); {
		case known:
			return "the " + name
		case noun.ofNodes && len(capitals) > mostNamed:
			return "the " + name + " of " + text.Count(len(capitals), "node")
		case noun.ofNodes:
			return "the " + name + " of " + w.nodesOf(capitals)
		}
		return article + name
	}), "and")
}

// isOneFailure reports whether failures of one kind began together, and on at most one link.
func isOneFailure(all []*account.Failure) bool {
	pairs := map[[2]string]bool{}
	for _, f := range all {
		if f.From != all[0].From {
			return false
		}
		for _, l := range f.Fault.Links {
			pairs[[2]string{min(l.From, l.To), max(l.From, l.To)}] = true
		}
	}
	return len(pairs) <= 1
}

// capitalsOf returns the capitals that failures name, each once.
func capitalsOf(all []*account.Failure) (ids []string) {
	for _, f := range all {
		ids = append(ids, without(f.Fault.Capitals, ids)...)
	}
	return ids
}

// hinderings says what a failure did to a capital that made no move, and what it does while the capital can still answer.
var hinderings = map[account.Harm]struct{ did, does string }{
	account.Down:      {"kept %s from voting", "is keeping %s from voting"},
	account.NoQuorum:  {"kept %s from voting", ""},
	account.Unheard:   {"kept %s from hearing about the vote", "is keeping %s from hearing about the vote"},
	account.HeardLate: {"caused %s to hear about the vote late", "caused %s to hear about the vote late"},
	account.Outage:    {"may have affected %s", "may have affected %s"},

	account.MissedAmendment: {did: "kept the amendment from reaching %s"},
	account.MissedProposal:  {did: "kept the new proposal from reaching %s"},
}

// isPending reports whether a hindrance can still come to nothing.
func (w Words) isPending(h *account.Hindrance) bool { return h.Pending && !w.book.HasEnded() }

// hindering says what a failure did to a capital. It returns "" if the hindrance is that of a move.
func (w Words) hindering(h *account.Hindrance) string {
	if w.isPending(h) {
		return hinderings[h.Is].does
	}
	return hinderings[h.Is].did
}

// didTo says what a failure did to a move.
func (w Words) didTo(h *account.Hindrance) string {
	switch {
	case h.IsOnlyDelay():
		return "delayed %s"
	case h.Is == account.Delayed:
		return "held up %s"
	case h.GivenUp:
		return "kept %s from counting"
	case w.isPending(h):
		return "is holding up %s"
	case h.IsOfAnswer():
		return "kept %s from counting"
	}
	return "held up %s"
}

// Cause writes as a clause which fault has decided the fate of a plan, and how: "a partition kept out
// Moscow's veto". Like [Words.Book], it is for Parley's own packages.
func (w Words) Cause(p *account.Plan) string {
	if p.Cause == account.MaybeFault && len(p.Deciding) > 0 {
		return w.Hindered(p.Deciding)
	}
	clause := w.directCause(p)
	if others := p.Indirect(); len(others) > 0 {
		clause = w.Failures(others) + " contributed, and " + clause
	}
	return clause + eachEnough(p) + unclosed(p)
}

// unclosed completes the cause of an overdue vote. Missing moves alone would not have left it undecided.
func unclosed(p *account.Plan) string {
	return only(p.Overdue && len(p.Deciding) > 0, ", and the nodes could not close the vote")
}

// directCause is [Words.Cause] without the faults that hindered none of the deciding moves.
func (w Words) directCause(p *account.Plan) string {
	direct := p.Behind(p.Deciding)
	subject := w.Failures(direct) + only(p.Share == account.AllNeeded, w.Jointly(direct))
	if p.Culprits == nil && len(w.book.Failures()) > 1 {
		subject = "faults"
	}
	if len(p.Deciding) == 0 {
		return subject + effectWithoutMoves(p)
	}
	return w.hindered(subject, direct, p.Deciding)
}

// effectWithoutMoves says what faults did to a plan that has no deciding moves.
func effectWithoutMoves(p *account.Plan) string {
	if p.Overdue {
		return " kept the vote from closing"
	}
	return changedCourse
}

// mostInLastLine is how many faults the last line of a report names. It counts more.
const mostInLastLine = 2

// countSteps returns how many steps of the script have made some failures.
func countSteps(all []*account.Failure) int {
	steps := map[scenarios.Position]bool{}
	for _, f := range all {
		steps[f.Pos] = true
	}
	return len(steps)
}

// shortCause is [Words.Cause] for the last line.
func (w Words) shortCause(p *account.Plan) string {
	named := slices.Concat(p.Timely(), p.Behind(p.Deciding))
	if p.Cause == account.MaybeFault {
		named = account.FailuresOf(p.Deciding)
	}
	n := countSteps(named)
	if n <= mostInLastLine {
		return w.Cause(p)
	}
	subject := text.Count(n, "fault") + only(p.Share == account.AllNeeded, " together")
	if len(p.Deciding) == 0 {
		return subject + effectWithoutMoves(p) + eachEnough(p)
	}
	if direct := countSteps(p.Behind(p.Deciding)); p.Cause == account.Fault && direct < n {
		subject += " contributed, and " + strconv.Itoa(direct) + " of them"
	}
	return w.hindered(subject, named, p.Deciding) + eachEnough(p) + unclosed(p)
}

// changedCourse is all that is known of a fault that has decided, and hindered none of the named moves.
const changedCourse = " changed the course of the talks"

func eachEnough(p *account.Plan) string {
	return only(p.Share == account.EachEnough && len(p.Timely()) == len(p.Culprits), " (each fault alone is enough)")
}

// Hindered is like [Words.Cause], for any hindrances.
func (w Words) Hindered(all []account.Hindrance) string {
	failures := account.FailuresOf(all)
	return w.hindered(w.Failures(failures), failures, all)
}

// hindered writes what some failures, which subject names, did to moves or capitals.
func (w Words) hindered(subject string, failures []*account.Failure, all []account.Hindrance) string {
	var capitals, moves []string
	isAlike, first := true, &all[0]
	for i := range all {
		h := &all[i]
		capitals = append(capitals, without([]string{h.Move.Capital}, capitals)...)
		moves = append(moves, without([]string{w.WhoseAmid(h.Move.Capital) + " " + MoveNounTo(&h.Move, h.OldVersion)}, moves)...)
		isAlike = isAlike && w.hindering(h) == w.hindering(first) && (w.hindering(h) != "" || w.didTo(h) == w.didTo(first))
	}
	subject, whom := subject+" ", w.Amid(capitals)
	if len(capitals) > mostNamed {
		whom = text.Count(len(capitals), "capital")
	}
	if isOwn := len(capitals) == 1 && len(failures) == 1 && slices.Equal(failures[0].Fault.Capitals, capitals); isOwn {
		if failures[0].Fault.Kind == scenarios.FaultIsolate {
			subject += "isolated " + whom + " and "
		}
		whom = map[string]string{"its": "it", "their": "them"}[w.its(capitals)]
		if len(moves) == 1 {
			moves[0] = w.its(capitals) + " " + MoveNounTo(&first.Move, first.OldVersion)
		}
	}
	switch {
	case isAlike && w.hindering(first) != "":
		return subject + fillIn(w.hindering(first), whom)
	case slices.ContainsFunc(all, func(h account.Hindrance) bool { return w.hindering(&h) != "" }):
		return subject + "affected " + whom
	}
	did := "held up %s"
	if isAlike {
		did = w.didTo(first)
	}
	if len(moves) > mostNamed {
		return subject + fillIn(did, strconv.Itoa(len(moves))+" "+pluralOf(all))
	}
	return subject + fillIn(did, text.Join(moves, "and"))
}

// pluralOf names the moves of some hindrances: "consents".
func pluralOf(all []account.Hindrance) string {
	m := &all[0].Move
	if slices.ContainsFunc(all, func(h account.Hindrance) bool { return h.Move.Verb != m.Verb }) {
		return "moves"
	}
	return cmp.Or(irregularPlurals[m.Verb], MoveNoun(m)+"s")
}

// ownEnd writes that the time of a fault is over, while another stays on its links.
func (w Words) ownEnd(it *sim.Item) string {
	name := w.nameFailures([]*account.Failure{{Fault: it.Ends}}, true)
	return "end of " + name + w.inFile(it.Pos) + ", but another fault is still active on those links"
}

// place writes where a step stands: "talks.yaml:9". It returns "" if the file does not have it.
func (w Words) place(pos scenarios.Position) string {
	if w.scenario == nil || pos.Line == 0 {
		return ""
	}
	return w.placeOfLine(w.scenario.LineInFile(pos.Line))
}

func (w Words) placeOfLine(line int) string {
	return only(line > 0, text.OneLine(filepath.Base(w.scenario.File))+":"+strconv.Itoa(line))
}

func (w Words) inFile(pos scenarios.Position) string {
	return only(w.place(pos) != "", " ("+w.place(pos)+")")
}

// wouldHave has, for each state of a plan, the words after "would". The keys are those that
// [Words.State] returns.
var wouldHave = map[string]string{
	"NEVER PROPOSED": "never have been proposed", "OPEN": "be open", "VETOED": "have been vetoed", "REJECTED": "have been rejected",
	"LAPSED": "have lapsed", "WITHDRAWN": "have been withdrawn", "WAITS": "be waiting", "IN FORCE": "be in force",
	"EXPIRED": "have been adopted and then expired", "COLLAPSED": "have been adopted and then collapsed",
}

// technical says what faults did to a plan, and how it fares without them. It returns "" if there is nothing to say.
func (w Words) technical(p *account.Plan) string {
	all := w.Hindrances(p)
	if all == nil && p.Cause == account.Fault {
		all = []string{sentence(text.UpperFirst(w.Cause(p)))}
	} else if eachEnough(p) != "" {
		all = append(all, "Any one of these faults is enough to change the outcome.")
	}
	all = append(all, w.Shifts(p)...)
	if all != nil || p.FailsOtherwise() {
		all = append(all, w.WithoutFaults(p))
	}
	return strings.TrimSpace(strings.Join(all, " "))
}

// WithoutFaults says in a sentence how a plan fares without the faults of its run, or that this is
// not known. It can return "". Like [Words.Book], it is for Parley's own packages.
func (w Words) WithoutFaults(p *account.Plan) string {
	return w.withoutFaults(p) + only(p.Share == account.NoneNeeded, " Removing just one of these faults is not enough.")
}

func (w Words) withoutFaults(p *account.Plan) string {
	switch x := p.Faultless; {
	case p.WithoutCulprits != nil && p.WithoutCulprits != x: // other faults did not matter
		rest := account.Plan{View: p.View, Faultless: p.WithoutCulprits, Change: p.ChangeByCulprits}
		return "Without " + w.theCulprits(p) + ", " + w.wouldHave(&rest) + "."
	case p.Cause == account.Fault:
		return "Without " + w.allFailures(p) + ", " + w.wouldHave(p) + "."
	case p.Cause == account.MaybeFault && w.book.IsForParty():
		return "This copy does not show whether the fault changed the outcome."
	case p.Cause == account.MaybeFault:
		return "It is not known whether the fault changed the outcome."
	case p.FailsEitherWay():
		return w.eitherWay(p)
	case p.CanStillDiffer():
	case p.Cause == account.Parties && x != nil && sameCourse(p.View.Agreement, x.Agreement):
		return "Without " + w.theFailures() + ", the outcome would be the same."
	}
	return ""
}

// wouldHave writes what becomes of a plan without the faults that have changed its fate.
func (w Words) wouldHave(p *account.Plan) string {
	x := p.Faultless
	state, rest, _ := w.State(x)
	switch {
	case w.scenario != nil && account.IsOverdue(x, w.scenario.End()):
		return "the nodes could not have closed the vote"
	case account.OtherText(p.View, x):
		return "different terms would have been adopted"
	case p.Change == account.ChangedStart && (x.Agreement.Since == 0 || x.Agreement.Since == x.Agreement.Until):
		return "the agreement would never have been in force"
	case p.Change == account.ChangedStart:
		return "the agreement would have been in force from " + w.since(x.Agreement.Since) + " until " + w.since(x.Agreement.Until)
	case p.Change == account.ChangedExtensions:
		rest += ", after " + text.Count(x.Agreement.Extensions, "extension")
	case p.Change == account.ChangedEnd:
		rest += ", for a different reason"
	case p.Change == account.ChangedBound:
		return "the agreement would " + w.wouldBind(p.View, x)
	}
	return "the plan would " + wouldHave[state] + rest
}

// harm is the end of the sentence about a hindrance. Those with a plural are about moves, the others about capitals.
type harm struct{ one, many string }

var harms = map[account.Harm]harm{
	account.Lost:      {"was not recorded in time", "were not recorded in time"},
	account.Dropped:   {"was never sent", "were never sent"},
	account.Delayed:   {"was delayed", "were delayed"},
	account.Down:      {"could no longer vote", ""},
	account.NoQuorum:  {"could not commit a vote when the run ended", ""},
	account.Unheard:   {"did not hear about the vote in time", ""},
	account.HeardLate: {"heard about the vote late", ""},
	account.Outage:    {"may have been unable to vote for some or all of the voting window", ""},

	account.MissedAmendment: {"had not received the amendment, and voted on an older version", ""},
	account.MissedProposal:  {"had not received the new proposal, and voted on an older version", ""},
}

// harmOrder is the order of these sentences.
var harmOrder = []account.Harm{
	account.Lost, account.Dropped, account.Delayed, account.Down, account.NoQuorum, account.Unheard, account.HeardLate, account.Outage,
	account.MissedAmendment, account.MissedProposal,
}

// harmOf words a hindrance. Nothing is late before its deadline has passed.
func (w Words) harmOf(h *account.Hindrance) harm {
	switch goesOn := !w.book.HasEnded(); {
	case h.GivenUp && h.Pending:
		return harm{"was not recorded", "were not recorded"}
	case !h.Pending:
	case h.Is == account.Lost && goesOn:
		return harm{"has not been recorded yet", "have not been recorded yet"}
	case h.Is == account.Lost:
		return harm{"was still not recorded when the run ended", "were still not recorded when the run ended"}
	case h.Is == account.Down && goesOn:
		return harm{one: "cannot currently vote"}
	case h.Is == account.Down:
		return harm{one: "could not vote at the end of the run"}
	case h.Is == account.Unheard && goesOn:
		return harm{one: "has had no way to hear about the vote yet"}
	case h.Is == account.Unheard:
		return harm{one: "had not heard about the vote when the run ended"}
	}
	return harms[h.Is]
}

// Hindrances writes a sentence for each kind of thing that faults did to a plan. If they have decided, it
// has the faults and moves of [Words.Cause]. Like [Words.Book], it is for Parley's own packages.
func (w Words) Hindrances(p *account.Plan) (all []string) {
	told := p.Hindrances
	if p.Cause == account.Fault {
		told = p.Deciding
	}
	if others := p.Indirect(); len(others) > 0 {
		all = append(all, sentence(text.UpperFirst(w.Failures(others))+" contributed to the outcome"))
	}
	var order []harm
	alike := map[harm][]account.Hindrance{}
	for _, is := range harmOrder {
		for _, h := range told {
			if harm := w.harmOf(&h); h.Is == is {
				if alike[harm] == nil {
					order = append(order, harm)
				}
				alike[harm] = append(alike[harm], h)
			}
		}
	}
	for _, harm := range order {
		var moves, capitals []string
		these := alike[harm]
		for _, h := range these {
			plan := func(id string) string {
				return only(h.OldVersion > 0, fmt.Sprint("version ", h.OldVersion, " of ")) + w.Plan(id)
			}
			moves = append(moves, without([]string{w.WhoseAmid(h.Move.Capital) + " " + w.noun(&h.Move, plan)}, moves)...)
			capitals = append(capitals, without([]string{h.Move.Capital}, capitals)...)
		}
		clause := ""
		switch {
		case harm.many == "":
			clause = w.listAmid(capitals) + " " + harm.one
		case len(moves) == 1:
			clause = moves[0] + " " + harm.one
		case len(moves) > maxNames:
			clause = text.Count(len(moves), "move") + " " + harm.many
		default:
			clause = text.Join(moves, "and") + " " + harm.many
		}
		because := "Because of a fault, "
		failures := account.FailuresOf(these)
		if p.Cause == account.Fault {
			failures = p.Behind(these)
		}
		if failures != nil {
			because = "Because of " + w.Failures(failures) + ", "
		}
		all = append(all, because+clause+".")
	}
	return all
}

// sameCourse reports whether two agreements, which can be nil, bind the same capitals equally long,
// with the same violations and their steps in the same states.
func sameCourse(a, b *terms.Agreement) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Until == b.Until && slices.Equal(a.Bound, b.Bound) &&
		slices.EqualFunc(a.Violations, b.Violations, func(x, y terms.Violation) bool { return x.By == y.By && x.Step == y.Step }) &&
		slices.EqualFunc(a.Steps, b.Steps, func(x, y terms.StepView) bool { return x.Is == y.Is })
}

// tieWords has the words for each tie: after the name of a capital, and after "would".
var tieWords = []struct {
	tie       account.Tie
	is, would string
}{
	{account.Bound, "bound", "have bound %s until the end"},
	{account.BoundOnce, "temporarily bound", "have bound %s only temporarily"},
	{account.NeverBound, "not bound", "not have bound %s"},
}

// tied returns the capitals of the changes that pass a test.
func tied(all []account.TieChange, test func(account.TieChange) bool) (capitals []string) {
	for _, c := range all {
		if test(c) {
			capitals = append(capitals, c.Capital)
		}
	}
	return capitals
}

// WhoIsBound continues the state of an agreement with the capitals that it binds otherwise than without
// faults: " with South bound". Like [Words.Book], it is for Parley's own packages.
func (w Words) WhoIsBound(with, without *terms.PlanView) string {
	var parts []string
	changes := account.OtherTies(with, without)
	for _, t := range tieWords {
		if who := tied(changes, func(c account.TieChange) bool { return c.With == t.tie }); who != nil {
			parts = append(parts, w.listAmid(who)+" "+t.is)
		}
	}
	return only(parts != nil, " with "+strings.Join(parts, ", and "))
}

// wouldBind writes, after "would", whom an agreement binds otherwise without faults.
func (w Words) wouldBind(with, without *terms.PlanView) string {
	var parts []string
	changes := account.OtherTies(with, without)
	for _, t := range tieWords {
		if who := tied(changes, func(c account.TieChange) bool { return c.Without == t.tie }); who != nil {
			parts = append(parts, fillIn(t.would, w.listAmid(who)))
		}
	}
	return strings.Join(parts, ", and would ")
}

// This section words what faults have changed without deciding.

// eitherWay writes the sentence about a plan that fails with and without faults.
func (w Words) eitherWay(p *account.Plan) string {
	if !p.FailsOtherwise() {
		return "The plan fails either way: without " + w.theFailures() + ", the outcome would be the same."
	}
	state, _, _ := w.State(p.Faultless)
	return "The plan fails either way: without " + w.theFailures() + ", it would " + wouldHave[state] + w.otherFailure(p) + "."
}

// eitherWayInShort continues the outcome in the last line.
func (w Words) eitherWayInShort(p *account.Plan) string {
	state, _, _ := w.State(p.Faultless)
	other := strings.ToLower(state) + w.otherFailure(p)
	return only(p.HasOtherBlockers(), w.noFrom(p.View)) + " (it fails either way: without faults, " + other + ")"
}

// otherFailure continues the outcome without faults with what else differs.
func (w Words) otherFailure(p *account.Plan) string {
	x := p.Faultless
	words := only(x.Version != max(1, p.View.Version), fmt.Sprint(" at version ", x.Version))
	words += only(x.Stage != p.View.Stage, w.stage(x.Procedure, x.Stage))
	if missing := account.MissingConsents(x); len(x.Tally.Object) == 0 && len(missing) > 0 {
		return words + " for lack of the consent of " + w.listAmid(missing)
	}
	return words + only(p.HasOtherBlockers(), w.noFrom(x))
}

func (w Words) noFrom(v *terms.PlanView) string {
	if len(v.Tally.Object) == 0 {
		return ""
	}
	return " with a no from " + w.listAmid(v.Tally.Object)
}

// Shifts writes which answers counted for another version than without faults.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) Shifts(p *account.Plan) (all []string) {
	var order [][2]int
	alike := map[[2]int][]string{}
	for _, s := range p.Shifts {
		key := [2]int{s.With, s.Without}
		if alike[key] == nil {
			order = append(order, key)
		}
		alike[key] = append(alike[key], w.WhoseAmid(s.Move.Capital)+" "+MoveNoun(&s.Move))
	}
	for _, key := range order {
		moves := text.UpperFirst(text.Join(alike[key], "and"))
		if n := len(alike[key]); n > maxNames {
			moves = text.Count(n, "vote")
		}
		all = append(all, fmt.Sprintf("%s counted for version %d, but without %s would have counted for version %d.",
			moves, key[0], w.theFaults(), key[1]))
	}
	return all
}
