package wording

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// This file words what would have happened without the faults.

// wouldHave has, for each state of a plan, the words after "would". The keys are those that
// faultlessState returns.
var wouldHave = map[string]string{
	"NEVER PROPOSED": "never have been proposed", "OPEN": "be open", "VETOED": "have been vetoed", "REJECTED": "have been rejected",
	"LAPSED": "have lapsed", "WITHDRAWN": "have been withdrawn", "WAITS": "be waiting", "IN FORCE": "be in force",
	"EXPIRED": "have been adopted and then expired", "COLLAPSED": "have been adopted and then collapsed",
	"REPLACED": "have been adopted and then replaced", "PROPOSAL REFUSED": "have had its proposal refused",
	"NEVER COMMITTED": "never have been committed",
}

// faultlessState is like [Words.state], for a plan in the run without faults.
func (w Words) faultlessState(v *terms.PlanView) (state, rest string) {
	if v.Version == 0 {
		return strings.ToUpper(w.Book.FaultlessAbsence(v.ID).String()), ""
	}
	state, rest, _ = w.state(v)
	return state, rest
}

// Technical says what faults did to a plan, and how it fares without them. It returns "" if there is nothing to say.
func (w Words) Technical(p *account.Plan) string {
	all := w.Hindrances(p)
	if all == nil && p.Cause == account.Fault {
		all = []string{Sentence(text.UpperFirst(w.Cause(p)))}
	} else if EachEnough(p) != "" {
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
	return w.withoutFaults(p) + terse.Only(p.Share == account.NoneNeeded, " Removing just one of these faults is not enough.")
}

func (w Words) withoutFaults(p *account.Plan) string {
	switch x := p.Faultless; {
	case p.WithoutCulprits != nil && p.WithoutCulprits != x: // other faults did not matter
		rest := account.Plan{View: p.View, Faultless: p.WithoutCulprits, Change: p.ChangeByCulprits}
		return "Without " + w.theCulprits(p) + ", " + w.wouldHave(&rest) + "."
	case p.Cause == account.Fault:
		return "Without " + w.AllFailures(p) + ", " + w.wouldHave(p) + "."
	case p.Cause == account.MaybeFault && w.Book.IsForParty():
		return "This copy does not show whether the fault changed the outcome."
	case p.Cause == account.MaybeFault:
		return "It is not known whether the fault changed the outcome."
	case p.FailsEitherWay():
		return w.eitherWay(p)
	case account.HarmIsUnknown(p):
	case p.Cause == account.Parties && x != nil && sameCourse(p.View.Agreement, x.Agreement):
		return "Without " + w.TheFailures() + ", the outcome would be the same."
	}
	return ""
}

// wouldHave writes what becomes of a plan without the faults that have changed its fate.
func (w Words) wouldHave(p *account.Plan) string {
	x := p.Faultless
	state, rest := w.faultlessState(x)
	switch {
	case w.Scenario != nil && account.IsOverdue(x, w.Scenario.End()):
		return "the nodes could not have closed the vote"
	case account.OtherText(p.View, x):
		return "different terms would have been adopted"
	case p.Change == account.ChangedStart && (x.Agreement.Since == 0 || x.Agreement.Since == x.Agreement.Until):
		return "the agreement would never have been in force"
	case p.Change == account.ChangedStart:
		return "the agreement would have been in force from " + w.Since(x.Agreement.Since) + " until " + w.Until(x.Agreement.Until)
	case p.Change == account.ChangedExtensions:
		rest += ", after " + text.Count(x.Agreement.Extensions, "extension")
	case p.Change == account.ChangedEnd && account.Successor(x.Agreement) == account.Successor(p.View.Agreement):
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
	switch goesOn := !w.Book.HasEnded(); {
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
	if p.IsDoubtLinked {
		return []string{Sentence(text.UpperFirst(w.Cause(p)))}
	}
	told := p.Hindrances
	if p.Cause == account.Fault {
		told = p.Deciding
	}
	if others := p.Indirect(); len(others) > 0 {
		all = append(all, Sentence(text.UpperFirst(w.Failures(others))+" contributed to the outcome"))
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
				return terse.Only(h.OldVersion > 0, fmt.Sprint("version ", h.OldVersion, " of ")) + w.Plan(id)
			}
			moves = append(moves, Without([]string{w.WhoseAmid(h.Move.Capital) + " " + w.Noun(&h.Move, plan)}, moves)...)
			capitals = append(capitals, Without([]string{h.Move.Capital}, capitals)...)
		}
		clause := ""
		switch {
		case harm.many == "":
			clause = w.ListAmid(capitals) + " " + harm.one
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
			parts = append(parts, w.ListAmid(who)+" "+t.is)
		}
	}
	return terse.Only(parts != nil, " with "+strings.Join(parts, ", and "))
}

// wouldBind writes, after "would", whom an agreement binds otherwise without faults.
func (w Words) wouldBind(with, without *terms.PlanView) string {
	var parts []string
	changes := account.OtherTies(with, without)
	for _, t := range tieWords {
		if who := tied(changes, func(c account.TieChange) bool { return c.Without == t.tie }); who != nil {
			parts = append(parts, FillIn(t.would, w.ListAmid(who)))
		}
	}
	return strings.Join(parts, ", and would ")
}
