package briefing

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/analyst/feasible"
	"github.com/parley-sim/parley/sim/internal/analyst/standing"
	"github.com/parley-sim/parley/sim/internal/explain/overview"
	"github.com/parley-sim/parley/sim/report"
)

// Review is the answer of analyze for a script with several plans.
type Review struct {
	Overview string
	Warnings []string // what the overview would hide
	Failed   []Remedy
	Notes    []string // on the limits from which the remedies follow
	GivesWay bool     // some remedy is a concession

	// Tried says which inferred values the search had for the terms in dispute, and Example how to add one.
	Tried, Example string
}

// Remedy says what a plan that has failed would need.
type Remedy struct {
	Plan string // its name
	If   string // completes "It would pass if"

	paper    *paper
	disputed []string // the terms on which it fails
}

// Review returns the answer for the plans that a procedure decides, or any procedure for "".
// It returns nil if these plans have no overview: [Talks.Summaries] then has the answer.
func (t *Talks) Review(ctx context.Context, procedure string) (*Review, error) {
	plans := filter(t.realPlans(), func(p *paper) bool { return procedure == "" || p.plan.Draft.Procedure == procedure })
	if len(plans) < 2 || !t.hasOverview() || t.isLikeImport() {
		return nil, nil
	}
	sentences, legend := t.overviewOf(plans)
	warnings := filled(append(t.besideOverview(plans), legend)...)
	r := &Review{Overview: report.Clean(strings.Join(sentences, " ")), Warnings: each(warnings, report.Clean)}
	notes := each(t.stale, t.staleLine)
	for _, p := range plans {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		q := &question{Talks: t, family: t.familyOf(p), drafts: []*paper{p}}
		notes = append(notes, q.unreadWarning())
		switch v := viewIn(t.book, p.plan.ID); {
		case v.Agreement == nil:
			r.Failed = append(r.Failed, q.remedy(p))
			r.GivesWay = r.GivesWay || t.prospectFrom(p).Supposed().Clashes != nil
		case endingIn(t.book, v.ID) == overview.CannotStart:
			obstacle := t.book.Account(&v).Obstacle
			words := "the vote passes, but it cannot start because of " + t.w.Plan(obstacle.Plan)
			r.Failed = append(r.Failed, Remedy{Plan: p.title, If: words, paper: p})
		}
		notes = append(notes, q.brokenConstraint(t.current(p.plan.ID)))
	}
	for _, note := range each(filled(notes...), report.Clean) {
		if !slices.Contains(r.Notes, note) {
			r.Notes = append(r.Notes, note)
		}
	}
	r.Tried, r.Example = t.triedInDispute(r.Failed)
	return r, nil
}

// isLikeImport reports whether a scenario has the form that an import writes: declared terms, and
// no moves but proposals at the very start.
func (t *Talks) isLikeImport() bool {
	isLater := func(p *paper) bool { return p.at != undated && p.at != t.s.Start }
	return IsTableOfPositions(t.s) && !t.s.InfersTerms && !slices.ContainsFunc(t.papers, isLater)
}

// remedy words what the search finds from a plan that has not passed.
func (q *question) remedy(p *paper) Remedy {
	r := Remedy{Plan: p.title, paper: p}
	found := q.prospectFrom(p).Supposed()
	var conditions []string
	switch {
	case q.inWords(q.family):
		r.If = "not known: the positions are recorded only in words"
	case !found.CanPass && q.isTooNarrow():
		r.If, r.disputed = "not known: a limit lies outside the values used in the plans", feasible.TooNarrow(q.s)
	case !found.CanPass && found.Ways == nil:
		r.If = "no way was found. " + q.whatItTakes(found)
	case !found.CanPass:
		conditions = append(each(found.Clashes, q.concession), q.consentsBeside(p, found))
		for _, c := range found.Clashes {
			r.disputed = append(r.disputed, c.Terms...)
		}
	case q.dealFrom(p) == nil:
		q.notKnown()
		r.If = "not known. " + q.lead()
		_, r.disputed = found.Nearest.Evades()
	default:
		conditions = q.changesAndConsents(p, found.Nearest)
		r.disputed = each(found.Nearest.Changes, func(c feasible.Change) string { return c.Term })
	}
	if r.If == "" {
		r.If = q.allOf(p, conditions)
	}
	r.If = report.Clean(r.If)
	return r
}

// allOf joins the conditions under which a plan would pass, beginning with that of being put to the vote.
func (q *question) allOf(p *paper, conditions []string) string {
	ending := endingIn(q.book, p.plan.ID)
	first := map[overview.Ending]string{
		overview.NeverProposed:   "it were proposed",
		overview.ProposalRefused: "its proposal were not refused",
		overview.Withdrawn:       "it were not withdrawn",
	}[ending]
	early := only(q.wasCalledBeforeSilence(p), "the vote were not called before its deadline")
	conditions = filled(append([]string{first, early}, conditions...)...)
	if conditions == nil {
		return "the parties voted according to their known limits, and in time"
	}
	return strings.Join(conditions, "; and ")
}

// wasCalledBeforeSilence reports whether a call ended a vote in which silence would have counted as consent.
// The search counts such silence.
func (q *question) wasCalledBeforeSilence(p *paper) bool {
	isCall := func(m standing.Move) bool {
		return m.Move.Verb == terms.VerbCall && m.Move.Plan == p.plan.ID && !m.Result.Refused
	}
	countsSilence := func(s terms.Stage) bool { return s.Silence == terms.SilenceConsent }
	stages := q.s.Charter.Procedure(p.plan.Draft.Procedure).Stages
	return slices.ContainsFunc(q.book.Moves, isCall) && slices.ContainsFunc(stages, countsSilence)
}

// concession writes the alternatives that settle a clash.
func (q *question) concession(c feasible.Clash) string {
	subject := "points"
	if len(c.Terms) > 0 {
		subject = some(each(c.Terms, q.titled), "and")
	}
	alternatives := each(c.Rows, func(r feasible.Row) string {
		words := q.whoGivesWay(r).amid + " conceded on " + subject
		switch {
		case r.Opens == nil:
			return words
		case len(r.Opens) == 1 && len(c.Terms) == 1 && r.Opens[0].Term == c.Terms[0]:
			return words + ": " + q.to(r.Opens[0])
		}
		return words + " (" + q.listed(r.Opens) + ")"
	})
	return strings.Join(alternatives, ", or ")
}

// consentsBeside writes whose consent a plan needs beside the concessions, or returns "".
func (q *question) consentsBeside(p *paper, found *feasible.Prospect) string {
	ways := []*feasible.Way{&found.Ways[0]}
	for _, c := range found.Clashes {
		ways = append(ways, each(c.Rows, func(r feasible.Row) *feasible.Way { return r.Way })...)
	}
	for _, way := range ways {
		given := feasible.Yielding(way.Limits)
		// A veto ends the vote, so the consents that came after it were refused. They would count without it.
		if last := q.said.Last(p.plan.ID); last != nil && terms.SameSettings(last.Text, way.Text) {
			given = append(given, last.Consented...)
		}
		if words := q.consents(p, &way.Deal, given); words != "" {
			return words
		}
	}
	return ""
}

// changesAndConsents writes what a plan needs if no party has to concede.
func (q *question) changesAndConsents(p *paper, d *feasible.Deal) []string {
	if len(d.Changes) > 0 {
		change := "it were changed to " + q.listed(d.Changes) + only(d.Tied != nil, " (one of several ways)")
		return []string{change, q.consents(p, d, nil)}
	}
	var counted []string
	if v := viewIn(q.book, p.plan.ID); v.Version > 0 {
		for party, position := range q.book.Positions(&v) {
			if position == terms.Consent {
				counted = append(counted, party)
			}
		}
	}
	words, last := q.consents(p, d, counted), q.said.Last(p.plan.ID)
	wasLate := last != nil && slices.ContainsFunc(last.Consented, func(id string) bool { return !slices.Contains(counted, id) })
	return []string{words + only(words != "" && wasLate, " in time")}
}

// consents writes whose consent a deal needs beside that of some parties and of the policies, or returns "".
func (q *question) consents(p *paper, d *feasible.Deal, given []string) string {
	stands := byKey(q.prospectFrom(p).Blocked, func(x feasible.Stand) string { return x.Capital })
	missing := map[string]terms.Position{}
	var ids []string
	for _, id := range d.Consenting() {
		stand, isBlocked := stands[id]
		hasPolicy := feasible.PartyOf(q.s, id).Policy != nil
		if !slices.Contains(given, id) && (isBlocked || !hasPolicy) {
			ids, missing[id] = append(ids, id), stand.Position
		}
	}
	if d.PassesDespite(missing) {
		return ""
	}
	isSpare := func(id string) bool { return d.PassesDespite(map[string]terms.Position{id: missing[id]}) }
	return only(slices.ContainsFunc(ids, isSpare), "enough of ") + q.parties(ids) + " consented"
}

// brokenConstraint warns of an adopted paper that breaks a constraint between terms, or returns "".
func (q *question) brokenConstraint(p *paper) string {
	links := feasible.BrokenLinks(q.s, p.text)
	if p.agreement() == nil || links == nil {
		return ""
	}
	return "A run adopts " + q.named(p) + ", but it breaks a constraint: " + q.link(links[0])
}
