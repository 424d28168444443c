package briefing

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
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
	plans := terse.Filter(t.realPlans(), func(p *paper) bool { return procedure == "" || p.plan.Draft.Procedure == procedure })
	if len(plans) < 2 || !t.hasOverview() || t.isLikeImport() {
		return nil, nil
	}
	sentences, legend := t.overviewOf(plans)
	warnings := filled(append(t.besideOverview(plans), legend)...)
	r := &Review{Overview: wording.Clean(strings.Join(sentences, " ")), Warnings: terse.Each(warnings, wording.Clean)}
	notes := terse.Each(t.stale, t.staleLine)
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
			words := "the vote passes, but it cannot start because of " + t.w.ListedPlan(obstacle.Plan)
			r.Failed = append(r.Failed, Remedy{Plan: t.listName(p), If: words, paper: p})
		}
		notes = append(notes, q.brokenConstraint(t.current(p.plan.ID)))
	}
	for _, note := range terse.Each(filled(notes...), wording.Clean) {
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
	r := Remedy{Plan: q.listName(p), paper: p}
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
		conditions = append(terse.Each(found.Clashes, q.concession), q.consentsBeside(p, found))
		for _, c := range found.Clashes {
			r.disputed = append(r.disputed, c.Terms...)
		}
	case q.dealFrom(p) == nil:
		q.notKnown()
		r.If = "not known. " + q.lead()
		_, r.disputed = found.Nearest.Evades()
	default:
		conditions = q.changesAndConsents(p, found.Nearest)
		r.disputed = terse.Each(found.Nearest.Changes, func(c feasible.Change) string { return c.Term })
	}
	if r.If == "" {
		r.If = q.allOf(p, conditions)
	}
	r.If = wording.Clean(r.If)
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
	early := terse.Only(q.wasCalledBeforeSilence(p), "the vote were not called before its deadline")
	conditions = filled(append([]string{first, early}, conditions...)...)
	if len(conditions) == 0 {
		return "the parties voted according to their known limits, and in time"
	}
	return strings.Join(conditions, "; and ")
}

// wasCalledBeforeSilence reports whether a call ended a vote in which silence would have counted as consent.
// The search counts such silence if the script does not tell when the call comes.
func (q *question) wasCalledBeforeSilence(p *paper) bool {
	isCall := func(m standing.Move) bool {
		return m.Move.Verb == terms.VerbCall && m.Move.Plan == p.plan.ID && !m.Result.Refused
	}
	countsSilence := func(s terms.Stage) bool { return s.Silence == terms.SilenceConsent }
	return slices.ContainsFunc(q.book.Moves, isCall) && slices.ContainsFunc(q.stagesOf(p), countsSilence)
}

// concession writes the alternatives that settle a clash.
func (q *question) concession(c feasible.Clash) string {
	subject := "points"
	if len(c.Terms) > 0 {
		subject = some(terse.Each(c.Terms, q.titled), "and")
	}
	alternatives := terse.Each(c.Rows, func(r feasible.Row) string {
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
		ways = append(ways, terse.Each(c.Rows, func(r feasible.Row) *feasible.Way { return r.Way })...)
	}
	for _, way := range ways {
		from := q.startOfNewText(p)
		if last := q.said.Last(p.plan.ID); last != nil && terms.SameSettings(last.Text, way.Text) {
			from = q.reached(p)
			// A veto ends the vote, so the consents that came after it were refused. They would count without it.
			from.given = append(from.given, q.uncounted(p, from)...)
		}
		from.given = append(from.given, feasible.Yielding(way.Limits)...)
		if words := q.consents(p, &way.Deal, from); words != "" {
			return words
		}
	}
	return ""
}

// changesAndConsents writes what a plan needs if no party has to concede.
func (q *question) changesAndConsents(p *paper, d *feasible.Deal) []string {
	if len(d.Changes) > 0 {
		change := "it were changed to " + q.listed(d.Changes) + terse.Only(d.Tied != nil, " (one of several ways)")
		return []string{change, q.consents(p, d, q.startOfNewText(p))}
	}
	from := q.reached(p)
	words := q.consents(p, d, from)
	return []string{words + terse.Only(words != "" && len(q.uncounted(p, from)) > 0, " in time")}
}

// progress says how far a vote has come.
type progress struct {
	stage int      // the first stage that has not passed
	given []string // who has consented in that stage; a later stage asks these parties again
}

func (q *question) stagesOf(p *paper) []terms.Stage {
	return q.s.Charter.Procedure(p.plan.Draft.Procedure).Stages
}

// startOfNewText returns the start of the vote on a changed text. The author consents by writing the text.
func (q *question) startOfNewText(p *paper) (from progress) {
	if last := q.said.Last(p.plan.ID); last != nil && slices.Contains(last.Consented, last.Author) {
		from.given = []string{last.Author}
	}
	return from
}

// reached returns how far the vote on a plan came in the run.
func (q *question) reached(p *paper) (from progress) {
	v := viewIn(q.book, p.plan.ID)
	if v.Version == 0 {
		return from
	}
	from.stage = max(0, slices.IndexFunc(q.stagesOf(p), func(s terms.Stage) bool { return s.Name == v.Stage }))
	for party, position := range q.book.Positions(&v) {
		if position == terms.Consent {
			from.given = append(from.given, party)
		}
	}
	return from
}

// uncounted returns the parties whose consent to a plan the vote did not count. It returns none if there are
// several stages, because the record of what was said does not tell for which stage a consent was meant.
func (q *question) uncounted(p *paper, from progress) []string {
	last := q.said.Last(p.plan.ID)
	if last == nil || len(q.stagesOf(p)) > 1 {
		return nil
	}
	return terse.Filter(last.Consented, func(id string) bool { return !slices.Contains(from.given, id) })
}

// consents writes whose consent a deal still needs in each stage, or returns "".
func (q *question) consents(p *paper, d *feasible.Deal, from progress) string {
	stages, given := q.stagesOf(p), from.given
	var all []string
	for n := from.stage; n < len(stages); n++ {
		if words := q.consentsIn(p, d, n, given); words != "" {
			all = append(all, words+terse.Only(len(stages) > 1, " in the stage "+text.Quoted(stages[n].Name)))
		}
		given = nil
	}
	return strings.Join(all, "; and ")
}

// consentsIn writes whose consent a deal needs in one stage beside that of some parties and of the policies, or returns "".
func (q *question) consentsIn(p *paper, d *feasible.Deal, stage int, given []string) string {
	stands := byKey(q.prospectFrom(p).Blocked, func(x feasible.Stand) string { return x.Capital })
	missing := map[string]terms.Position{}
	var ids []string
	for _, id := range d.Consenting(stage) {
		stand, isBlocked := stands[id]
		switch {
		case slices.Contains(given, id):
			continue
		case q.consentsAgainstPolicy(id, d):
			missing[id] = terms.Object
		case feasible.PartyOf(q.s, id).Policy != nil && !isBlocked:
			continue
		case stand.Position == terms.Consent: // that consent was to another text, or in another stage
			missing[id] = terms.Absent
		default:
			missing[id] = stand.Position
		}
		ids = append(ids, id)
	}
	if d.PassesDespite(stage, missing) {
		return ""
	}
	isSpare := func(id string) bool { return d.PassesDespite(stage, map[string]terms.Position{id: missing[id]}) }
	return terse.Only(slices.ContainsFunc(ids, isSpare), "enough of ") + q.parties(ids) + " consented" +
		terse.Only(q.hasSeveralPlans() && q.setCondition(p, ids), " without a condition")
}

// setCondition reports whether one of the parties has consented to a plan's last version with a condition.
func (q *question) setCondition(p *paper, ids []string) bool {
	last := q.said.Last(p.plan.ID)
	return last != nil && slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(last.IfOnly, id) })
}

// consentsAgainstPolicy reports whether the search drops a limit of a party because of what the party said,
// although its policy still refuses a deal. In a run, only a move of the script then gives that consent.
func (q *question) consentsAgainstPolicy(id string, d *feasible.Deal) bool {
	accepts := func(s *model.Scenario) bool { return policy.Assess(s, id, d.Text).Stance() == policy.Accepts }
	return feasible.PartyOf(q.s, id).Policy != nil && !accepts(q.s) && accepts(q.assumed)
}

// brokenConstraint warns of an adopted paper that breaks a constraint between terms, or returns "".
func (q *question) brokenConstraint(p *paper) string {
	links := feasible.BrokenLinks(q.s, p.text)
	if p.agreement() == nil || links == nil {
		return ""
	}
	return "A run adopts " + q.named(p) + ", but it breaks a constraint: " + q.link(links[0])
}
