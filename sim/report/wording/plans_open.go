package wording

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/internal/veto"
	"github.com/parley-sim/parley/sim/text"
)

// VoteGoesOn tells a capital whose move has failed, or has no result yet, that the vote does not wait, and warns if silence
// can count. v is the plan in a record that can be behind, or nil if none has it. If the vote is over, it returns "".
func (w Words) VoteGoesOn(v *terms.PlanView, capital string) string {
	const goesOn = "The vote does not wait for this move"
	counts := func(s terms.Stage) bool {
		return s.Silence == terms.SilenceConsent && slices.Contains(s.Members, capital)
	}
	var stages []terms.Stage
	for _, p := range w.Charter.Procedures {
		if v == nil {
			stages = append(stages, p.Stages...)
		} else if p.Name == v.Procedure {
			stages = w.Charter.ProcedureOf(v).Stages
		}
	}
	silence := "" // that it will not count would be false comfort: a plan can pass without this capital
	switch {
	case len(stages) == 1 && counts(stages[0]):
		silence = " Silence will count as consent."
	case slices.ContainsFunc(stages, counts):
		silence = " Silence may count as consent, depending on the stage."
	}
	switch {
	case v == nil:
		return "If the vote is open, it does not wait for this move." + silence
	case v.Outcome != terms.Open:
		return ""
	case slices.Contains(slices.Concat(v.Tally.Consent, v.Tally.Object, v.Tally.Abstain), capital):
		silence = " " + w.Whose(capital) + " earlier vote still counts until another is recorded."
	case v.Closes == 0:
	case slices.ContainsFunc(stages, func(s terms.Stage) bool { return s.Name == v.Stage && counts(s) }):
		silence = " If no vote from " + w.NameAmid(capital) + " has been recorded by then, silence will count as consent."
	}
	if v.Closes == 0 {
		return goesOn + "." + silence
	}
	return goesOn + ". Deadline" + w.InStage(v.Procedure, v.Stage) + ": " + w.WithZone().Until(v.Closes) + "." + silence
}

// This file says what an open vote waits for, and what ends the wait.

// openVote is the present stage of an open plan.
type openVote struct {
	*terms.PlanView
	callers []string // who may close it; none: every voter
	ballot  *terms.Ballot

	awaited []string // the voters at the talks whose vote does not count yet
	away    []string // the other voters without a vote
	heldBy  []string // those of them whose expulsion keeps the vote open
	missed  []string // the expelled voters without whom this stage or a later one cannot pass

	expelled []string // also those that do not vote on this plan

	couldStartOver bool // a new proposal would miss nobody

	waitsForAll bool
	failsLate   bool // if it does not pass, it stays open until its deadline even when all have voted
	hasEnough   bool // it would pass if it closed now
	isBlocked   bool // it would not pass even if all others consented
}

// openVoteOf returns nil unless a plan is open, and the nodes can record votes on it.
func (w Words) openVoteOf(p *account.Plan) *openVote {
	v, procedure := p.View, w.Charter.ProcedureOf(p.View)
	if v.Version == 0 || v.Outcome != terms.Open || p.Stalled || p.Overdue {
		return nil
	}
	ballot := w.Book.Ballot(v, v.Stage)
	if ballot == nil {
		return nil
	}
	decides := remainingStages(procedure, v)[0].Decides
	isAway := func(a account.Answer) bool { return a.Away != "" && slices.Contains(v.Tally.Absent, a.Capital) }
	away := account.Who(p.Present().Answers, isAway)
	heldBy := slices.DeleteFunc(slices.Clone(away), func(id string) bool { return !w.Book.AwaitsExpelled(v.ID, id) })
	next := w.Book.Voting(v.Procedure)
	again := &terms.PlanView{Procedure: v.Procedure, Voting: next, Stage: v.Stage, Terms: v.Terms}
	return &openVote{
		couldStartOver: next != nil && len(w.MissedVoters(again)) == 0,
		PlanView:       v, callers: procedure.Callers, ballot: ballot, expelled: w.Book.Expelled(),
		awaited: Without(v.Tally.Absent, away), away: away, heldBy: heldBy, missed: w.MissedVoters(v),
		waitsForAll: decides.WaitsForAll(),
		failsLate:   decides == terms.FailsAtDeadline && v.Closes != 0,
		hasEnough:   Wins(ballot, &v.Tally),
		isBlocked:   v.Verdict == terms.Lost.String(),
	}
}

// remainingStages returns the present stage of a plan, and the later ones.
func remainingStages(procedure *terms.Procedure, v *terms.PlanView) []terms.Stage {
	present := slices.IndexFunc(procedure.Stages, func(s terms.Stage) bool { return s.Name == v.Stage })
	return procedure.Stages[present:]
}

// Obstacle says in a few words that the missing votes cannot make an open plan pass. If they can, it returns "".
func (w Words) Obstacle(p *account.Plan) string {
	if o := w.openVoteOf(p); o != nil && len(o.missed) > 0 {
		return "cannot pass with the present members"
	}
	return terse.Only(p.View.Verdict == terms.Lost.String(), "cannot pass as the votes stand")
}

// MissedVoters returns the expelled voters of the remaining stages that cannot pass even if all others consent.
func (w Words) MissedVoters(v *terms.PlanView) (missed []string) {
	for _, stage := range remainingStages(w.Charter.ProcedureOf(v), v) {
		ballot := w.Book.Ballot(v, stage.Name)
		if ballot == nil {
			continue
		}
		voters := terse.Each(ballot.Voters(), func(x terms.Voter) string { return x.ID })
		remaining := slices.DeleteFunc(slices.Clone(voters), w.Book.IsExpelled)
		if gone := Without(voters, remaining); len(gone) > 0 && !Wins(ballot, &terms.Tally{Consent: remaining}) {
			missed = append(Without(missed, gone), gone...)
		}
	}
	return missed
}

// WaitDespiteConsents says why a vote that has enough consents is still open. For other plans it returns nothing.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) WaitDespiteConsents(p *account.Plan) []Line {
	if o := w.openVoteOf(p); o == nil || !o.hasEnough {
		return nil
	}
	return w.WaitLines(p, nil)
}

// WaitLines says what an open vote waits for, and what ends the wait. It returns nothing if programs have failed,
// because the run has ended for that reason.
func (w Words) WaitLines(p *account.Plan, failed []string) []Line {
	o := w.openVoteOf(p)
	if o == nil || len(failed) > 0 || w.Omitted != nil {
		return nil
	}
	ends := []string{o.byVotes()}
	refusesCall := w.refusesCall(o)
	if len(o.missed) > 0 && !refusesCall {
		ends = nil
	}
	if o.Closes != 0 {
		ends = append(ends, "at the deadline")
	}
	if !refusesCall {
		ends = append(ends, w.byCall(o))
	}
	how := terse.Only(o.Closes == 0, "There is no deadline. ") + "The wait ends " + text.Join(ends, "or") + "."
	return linesOf(AboutWait, w.waitsFor(o), how)
}

// waitsFor says what a vote lacks.
func (w Words) waitsFor(o *openVote) string {
	const blocked = "The plan cannot pass unless it is amended or a vote is changed."
	who, waiting := w.ListAmid(o.awaited), "The vote is waiting for "
	if w.InRows {
		who = w.Amid(o.awaited)
	}
	if o.hasEnough {
		waiting = "The plan has enough consents so far, but the vote is waiting for "
	}
	switch {
	case len(o.missed) > 0:
		return "The plan cannot pass while " + w.Amid(o.missed) + " " + w.Are(o.missed) + " expelled." +
			terse.Only(o.couldStartOver, " Once this vote has ended, propose it again for the present voters.")
	case o.isBlocked:
		return blocked + terse.Only(o.waitsForAll && len(o.awaited) > 0, " The vote is also waiting for "+who+".")
	case len(o.awaited) == 0:
		left := Without(o.away, o.expelled)
		if len(left) > 0 && (!o.hasEnough || len(o.heldBy) == 0) {
			return waiting + w.ListAmid(left) + " to return to the talks."
		}
		return "The vote stays open after the expulsion of " + w.ListAmid(Without(o.away, left)) + "."
	case o.waitsForAll:
		return waiting + who + "." + o.whyAll() + w.unmetConditions(o)
	case o.hasEnough, len(o.awaited) == 1, needsEach(o.ballot):
		return waiting + who + "." + w.unmetConditions(o)
	}
	return waiting + "more consents, which " + who + " can give."
}

// unmetConditions explains the wait for the capitals that have consented on a condition.
func (w Words) unmetConditions(o *openVote) string {
	return terse.Only(o.awaitsCondition(), " A consent does not count until its condition is met.")
}

func (o *openVote) awaitsCondition() bool {
	isAwaited := func(c terms.ConditionalView) bool { return slices.Contains(o.awaited, c.Capital) }
	return slices.ContainsFunc(o.Conditional, isAwaited)
}

// whyAll explains the wait for a capital that cannot veto, in a vote in which others can.
func (o *openVote) whyAll() string {
	rule := o.ballot.Rule().WithoutVetoesOf(o.expelled)
	holders := VetoHolders(&rule)
	return terse.Only(holders != nil && len(Without(o.awaited, holders)) > 0, " It waits even for capitals without a veto.")
}

// byVotes says which votes end the wait.
func (o *openVote) byVotes() string {
	const passes = "when the plan gets the votes that it needs"
	all := "all have voted"
	if o.awaitsCondition() {
		all = "each voter has a vote that counts"
	}
	switch {
	case o.waitsForAll && len(o.heldBy) > 0: // no vote can end it
		return "when the plan is amended"
	case !o.waitsForAll, len(o.Tally.Absent) == 0:
		return passes
	case o.failsLate:
		return passes + " and " + all
	}
	return "when " + all
}

// refusesCall reports whether a call would pass the vote although a capital with a veto has not voted.
func (w Words) refusesCall(o *openVote) bool {
	protectsHolders := w.Charter.Rules().HoldsVetoes() && len(o.callers) == 0
	return protectsHolders && o.hasEnough && len(veto.Holders(w.Book.Ballot, o.PlanView, slices.Concat(o.awaited, o.heldBy))) > 0
}

// byCall says how a capital closes a vote now, and warns if the plan then fails.
func (w Words) byCall(o *openVote) string {
	who, how := "a voter", `the "call" move`
	if len(o.callers) > 0 {
		who = text.Join(terse.Each(o.callers, w.NameAmid), "or")
	}
	if w.Ids && w.Book.KnowsOnlyRecord() {
		how = cmp.Or(w.moveCommand(terms.VerbCall, o.ID, w.mayCall(o)), how)
	}
	fails := !o.hasEnough && len(o.Conditional) == 0 // closing a vote can fulfil the condition of a consent
	closes := " closes"
	if len(o.callers) == 1 && w.Are(o.callers) == "are" {
		closes = " close"
	}
	return "when " + who + closes + " the vote with " + how + terse.Only(fails, " (as the votes stand, the plan would fail)")
}

// mayCall returns the capitals that may close a vote now.
func (w Words) mayCall(o *openVote) []string {
	ids := slices.Clone(o.callers)
	if len(ids) == 0 {
		ids = append(terse.Each(o.ballot.Voters(), func(x terms.Voter) string { return x.ID }), o.Proposer)
	}
	return slices.DeleteFunc(ids, w.Book.IsAway)
}

func TextsOf(lines []Line) []string { return terse.Each(lines, func(l Line) string { return l.Text }) }

// Like [Words.Book], the exported methods of this file are for Parley's own packages.

// ShortResult is the line "Result" without its times: "adopted, then expired".
func (w Words) ShortResult(p *account.Plan) string {
	switch v, a := p.View, p.View.Agreement; {
	case v.Version == 0:
		return p.Absence.String()
	case p.Overdue:
		return "undecided"
	case a == nil || a.Status == terms.InForce:
		return string(v.Outcome)
	case a.Status == terms.Awaiting:
		return "adopted, not in force"
	default:
		return "adopted, then " + account.StatusOf(a)
	}
}

// TooFew counts the consents of a vote that they do not carry, even if nobody objected, and adds [Words.Shortfalls].
// It can return "".
// needsAll says that any one party can stop that vote.
func (w Words) TooFew(p *account.Plan) (sentence string, needsAll bool) {
	v := p.View
	if v.Outcome != terms.Rejected && v.Outcome != terms.Lapsed {
		return "", false
	}
	ballot, shares := w.Book.Ballot(v, v.Stage), w.Shortfalls(v)
	if ballot == nil || Wins(ballot, &terms.Tally{Consent: v.Tally.Consent, Abstain: v.Tally.Abstain}) {
		return shares, false
	}
	yes, asked := len(v.Tally.Consent), len(ballot.Voters())
	silence := terse.Only(slices.ContainsFunc(p.Present().Answers, account.Answer.BySilence), " (counting silence)")
	count := fmt.Sprintf("The plan got %d of %d possible consents%s", yes, asked, silence)
	needed, _ := ConsentsNeeded(ballot)
	shares = terse.Only(shares != "", " "+shares)
	if needed == 0 {
		return count + ", which did not meet the rule." + shares, false
	}
	return fmt.Sprintf("%s; it needed %d.%s", count, needed, shares), needed == asked
}
