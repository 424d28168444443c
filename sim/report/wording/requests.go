package wording

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

// This file words the requests that have not been granted. Like [Words.Book], it is for Parley's own packages.

// PlanRequests words the requests on a plan: those that are open, and those whose vote or agreement ended first.
func (w Words) PlanRequests(p *account.Plan) (open, ended []string) {
	a := p.View.Agreement
	for _, r := range p.Requests {
		isExtension := r.Kind == terms.RequestExtension
		switch {
		case isExtension && (a == nil || a.Extension == nil || !isRequested(a.Extension)): // the view is of another moment
		case isExtension && !r.Ended:
			open = append(open, w.votesOnExtension(a.Extension))
		case isExtension && a.Facts.Ending != nil && a.Facts.Ending.Cause == terms.EndedUnextended: // the cause of its end says it
		case r.Ended:
			ended = append(ended, w.Request(r))
		default:
			open = append(open, w.Request(r))
		}
	}
	return open, ended
}

// MemberRequests words the open requests to admit or expel a capital.
func (w Words) MemberRequests() []string {
	return terse.Each(w.Book.MemberRequests(), w.Request)
}

// Request says who has asked for what, and whose agreement is missing.
func (w Words) Request(r terms.Request) string {
	asks, aim := w.Do(r.Agreed, "wants", "want"), ""
	if r.Ended {
		asks = w.Do(r.Agreed, "wanted", "wanted")
	}
	switch r.Kind {
	case terms.RequestVote:
		aim = "extend the vote" + longer(r.For, "until", w.Closing)
	case terms.RequestExtension:
		aim = "extend the agreement" + longer(r.For, "until", w.Until)
	case terms.RequestDeadline:
		aim = "move the deadline for " + w.Step(r.Step) + longer(r.For, "to", w.Until)
	case terms.RequestAdmission:
		aim = "admit " + w.NameAmid(r.Capital) + terse.Only(r.OnlyVoters, " to the voters")
	case terms.RequestExpulsion:
		aim = "expel " + w.NameAmid(r.Capital) + terse.Only(r.OnlyVoters, " from the voters")
	}
	return asks + " to " + aim + "." + terse.Only(w.Omitted == nil, " "+w.Lacks(r)) // no signature proves that a move is missing
}

// Lacks says whose agreement a request is missing.
func (w Words) Lacks(r terms.Request) string {
	can := "can"
	if r.Ended {
		can = "could"
	}
	lacks := strings.Join(Without([]string{
		w.Amid(r.Needs), terse.Only(len(r.NeedsSomeOf) > 0, "more support, which "+w.Amid(r.NeedsSomeOf)+" "+can+" give"),
	}, []string{""}), ", and ")
	switch gone := terse.Filter(r.Needs, w.Book.IsExpelled); {
	case r.Ended:
		return "The request was not granted" + terse.Only(lacks != "", ": it still needed "+lacks) + "."
	case len(gone) > 0:
		return "The request cannot be granted while " + w.Amid(gone) + " " + w.Are(gone) + " expelled."
	case lacks == "": // an expulsion can leave those who have asked as the only ones who decide
		return "The request has not been approved: support is counted only when a capital asks."
	}
	return "The request still needs " + lacks + "."
}

// longer continues a request with its duration, or with a preposition and its date.
func longer(m terms.Moment, to string, date func(terms.Instant) string) string {
	if m.At != 0 {
		return " " + to + " " + date(m.At)
	}
	return terse.Only(m.After != 0, " by "+Span(m.After))
}

func (w Words) votesOnExtension(x *terms.Extension) string {
	votes := strings.Join(w.tally(w.Book.Extension(&x.Tally)), "; ")
	if slices.ContainsFunc(x.Ends, func(e terms.NamedEnd) bool { return e.For != x.For }) {
		ends := terse.Each(x.Ends, func(e terms.NamedEnd) string { return w.Name(e.Capital) + longer(e.For, "until", w.Until) })
		return "Votes on an extension: " + votes + ". Longest extension each capital accepts: " + strings.Join(ends, "; ") + "."
	}
	return "Votes on an extension" + longer(x.For, "until", w.Until) + ": " + votes + "."
}
