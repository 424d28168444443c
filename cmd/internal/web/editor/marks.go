package editor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/text"
)

// Tries says how the vote would end if one term of the text had another value. It has the result
// for each value that a user can choose.
type Tries struct {
	Terms []TermPlace `json:"terms"` // where the file sets each term
	Marks []Mark      `json:"marks"` // one for each value of each term
}

// TermPlace is the place at which the file gives a term its present value.
type TermPlace struct {
	Term  string `json:"term"` // the id of the term
	Title string `json:"title"`
	Place
}

// Mark says how the scenario ends if the question "edit" gives a term of the text a certain value.
// The page marks this value with ✓ if Pass is true.
type Mark struct {
	Term      string `json:"term"`                // the id of the term
	Value     string `json:"value"`               // as the file writes it
	Label     string `json:"label,omitempty"`     // the value in words; only in a range
	Pass      *bool  `json:"pass"`                // whether the text would be adopted, and nobody would refuse it; null if this is not known
	Says      string `json:"says"`                // how the vote would end, why this is not known, or why the value is forbidden
	Forbidden bool   `json:"forbidden,omitempty"` // the rest of the text does not allow the value
	InText    bool   `json:"now,omitempty"`       // the text already has this value
}

// tries plays the scenario many times, each time with another value of one term in a plan. If the
// question names no plan, tries takes the plan that changed last. The function progress gets each
// result as soon as it is known, as a [Tries] with one [Mark]: first those that can get a ✓.
func (e *Engine) tries(ctx context.Context, q *question, progress func(any)) (*Tries, error) {
	if q.Plan != "" && q.s.Plan(q.Plan) == nil {
		return nil, fmt.Errorf("unknown plan %q", q.Plan)
	}
	end, err := q.end(ctx)
	if err != nil {
		return nil, err
	}
	all, plan := &Tries{Terms: []TermPlace{}, Marks: []Mark{}}, cmp.Or(q.Plan, end.Plan)
	if plan == "" || q.s.Bargains() { // if they bargain, a ✓ would promise a deal that need not have the value
		return all, nil
	}
	f, now, tests := q.file(), textOf(end, plan), feasible.TestsByTerm(q.s)
	var changes []terms.Setting
	for i := range q.s.Charter.Terms {
		term := &q.s.Charter.Terms[i]
		named := feasible.Named(tests[term.ID])
		if v := feasible.ValueIn(now, term.ID); v != nil {
			named = append(named, *v)
		} else if len(named) == 0 {
			continue
		}
		if place, _ := f.find(pathOf(end, plan, term.ID)...); place != nil {
			all.Terms = append(all.Terms, TermPlace{term.ID, recap.TitleOf(&q.s.Charter, term.ID), *place})
		}
		for _, v := range feasible.Values(term, named) {
			changes = append(changes, terms.Setting{Term: term.ID, Value: v})
		}
	}
	var disputed []string
	for _, id := range asked(end, plan) {
		disputed = append(disputed, policy.Assess(q.s, id, now).Terms(now)...)
	}
	isScripted := func(id string) bool { return feasible.PartyOf(q.s, id).Policy == nil && answersInScript(end, id, plan) }
	keepsVotes := q.Typed || q.lesson != nil                                        // a private draft gets none
	saysYesToAll := keepsVotes && slices.ContainsFunc(asked(end, plan), isScripted) // so a run with another value shows nothing
	all.Marks = make([]Mark, len(changes))
	for _, first := range []bool{true, false} {
		for i, x := range changes {
			if ctx.Err() != nil {
				return nil, ctx.Err()
			} else if slices.Contains(disputed, x.Term) == first {
				all.Marks[i] = e.withFaults(ctx, q, plan, q.mark(ctx, end, plan, x))
				if m := &all.Marks[i]; saysYesToAll && !m.InText && m.Pass != nil && *m.Pass {
					m.Pass = nil
				}
				progress(&Tries{Marks: all.Marks[i : i+1]})
			}
		}
	}
	return all, nil
}

// mark tries one value in a plan of a conference that has ended.
func (q *question) mark(ctx context.Context, c *recap.Conference, plan string, x terms.Setting) Mark {
	s := c.Scenario
	m, now := Mark{Term: x.Term, Value: scenarios.WriteValue(x.Value), Pass: new(bool)}, textOf(c, plan)
	if feasible.IsRange(s.Charter.Term(x.Term)) {
		m.Label = c.Wording.Value(x.Term, x.Value)
	}
	end := c
	if m.InText = feasible.SameValue(feasible.ValueIn(now, x.Term), &x.Value); q.keepsBack() {
		m.Pass = nil
		return m
	} else if !m.InText {
		changed := feasible.With(now, x.Term, &x.Value)
		if m.Says = recap.Forbidden(s, changed); m.Says != "" {
			m.Forbidden = true
			return m
		}
		var err error
		if q.Typed {
			end, err = play(ctx, edited(c, s, plan, changed, x.Term))
		} else if q.lesson == nil {
			s, plan = pressed(c, plan, changed, x.Term)
			end, err = play(ctx, s)
		} else if f, refused := q.pressInExercise(ctx, c, plan, map[string]string{x.Term: m.Value}); refused != nil {
			m.Pass = nil
			return m
		} else {
			end, err = f.play(ctx)
		}
		if err != nil {
			m.Pass, m.Says = nil, "The scenario could not be run with this value."
			return m
		}
	}
	*m.Pass, m.Says = verdictOf(end, plan)
	return m
}

// edited returns the scenario that the question "edit" makes if it gives some terms of a plan their
// values in a text. To edit and parse the file would take ten times as long as to play it.
func edited(c *recap.Conference, s *model.Scenario, plan string, settings []terms.Setting, changed ...string) *model.Scenario {
	s = new(*s)
	s.Plans, s.Script = slices.Clone(s.Plans), slices.Clone(s.Script)
	for _, term := range changed {
		target := &s.Plan(plan).Draft.Terms
		if i := amendmentOf(c, plan, term); i >= 0 {
			s.Script[i].Move = new(*s.Script[i].Move)
			target = &s.Script[i].Move.Set
		}
		*target = feasible.With(*target, term, feasible.ValueIn(settings, term))
	}
	return s
}

// amendmentOf returns the step of the script that gave a term its present value in a plan, or -1 if
// the value is that of the plan itself.
func amendmentOf(c *recap.Conference, plan, term string) int {
	for _, item := range slices.Backward(c.Timeline) {
		m := item.Move
		if item.Kind != sim.ItemMove || m.Plan != plan || m.Policy {
			continue
		}
		if m.Code != "" && m.Code != terms.RefusedNoChange { // that amendment would override any other value
			continue
		}
		if m.Verb == terms.VerbPropose {
			break // earlier amendments do not change this proposal
		}
		if feasible.ValueIn(m.Set, term) != nil {
			return slices.IndexFunc(c.Scenario.Script, func(step model.Step) bool { return step.Pos == m.Pos })
		}
	}
	return -1
}

// pathOf returns the keys that lead to the present value of a term in the file, such as "plans",
// "truce", "terms", "force".
func pathOf(c *recap.Conference, plan, term string) []string {
	if i := amendmentOf(c, plan, term); i >= 0 {
		return []string{"script", strconv.Itoa(i), "set", term}
	}
	return []string{"plans", plan, "terms", term}
}

// verdictOf reports whether a plan is adopted and everybody accepts it, and says how it ends. A vote
// can be won before all have answered; then the policies of the others count.
func verdictOf(c *recap.Conference, plan string) (pass bool, says string) {
	v, proposed := c.State.Plan(plan)
	if !proposed {
		return false, map[account.NoVersion]string{
			account.NeverProposed:   "This plan is never proposed.",
			account.NeverCommitted:  "The proposal of this plan is never committed.",
			account.ProposalRefused: "The proposal of this plan is refused.",
		}[account.AbsenceIn(c.Timeline, plan)]
	}
	late := slices.DeleteFunc(asked(c, plan, terms.Absent), func(id string) bool { return !wouldAccept(c, &v, id) })
	pass, says = v.Outcome == terms.Adopted && len(asked(c, plan, terms.Consent))+len(late) == len(asked(c, plan)), c.Count(&v, true)
	if pass && len(late) > 0 {
		says = "No known objection. The plan would be adopted before any vote from " + c.Wording.List(late) + "."
	}
	if recap.IsOver(v.Agreement) && v.Agreement.Status == terms.Collapsed {
		says += " The agreement would later collapse."
	}
	return pass, text.OneLine(says + " " + scripted(c, &v, true))
}

// answersInScript says whether a step has a party answer a plan, even if that does not count.
func answersInScript(c *recap.Conference, party, plan string) bool {
	return slices.ContainsFunc(c.Scenario.Script, func(x model.Step) bool {
		isAnswer := x.Move != nil && x.Move.Plan == plan && slices.Contains(votingVerbs, x.Move.Verb)
		return isAnswer && slices.Contains(x.By, party)
	})
}

// scripted says where the script decides on a plan, and not the text: who says no in it, who lacks
// an answer in it, and who consents against its own limits. If all is true, it also says whose
// consent is in the script.
func scripted(c *recap.Conference, v *terms.PlanView, all bool) string {
	last := map[string]*sim.Played{}
	for _, item := range c.Timeline {
		if m := item.Move; item.Kind == sim.ItemMove && m.Plan == v.ID && m.Code == "" && m.Verb != terms.VerbReport {
			last[m.Capital] = m
		}
	}
	var no, silent, against, yes []string
	adopted, positions := v.Outcome == terms.Adopted, c.Book.Positions(v)
	for _, id := range asked(c, v.ID) {
		m, position := last[id], positions[id]
		switch {
		case position == terms.Absent && !adopted && feasible.PartyOf(c.Scenario, id).Policy == nil && (m == nil || m.If == nil):
			if !answersInScript(c, id, v.ID) {
				silent = append(silent, id)
			}
		case m == nil || m.Policy:
		case position == terms.Object && (all || !adopted):
			no = append(no, id)
		case position == terms.Consent && c.Assess(v, id).Stance() != policy.Accepts:
			against = append(against, id)
		case position == terms.Consent && m.Verb == terms.VerbConsent && adopted && all:
			yes = append(yes, id)
		}
	}
	says := ""
	add := func(ids []string, format string) {
		if len(ids) > 0 {
			says += " " + fmt.Sprintf(format, c.Wording.ListAll(ids))
		}
	}
	add(no, "Opposition from %s is scripted, regardless of the terms.")
	add(silent, "No vote is scripted for %s.")
	add(against, "The plan is outside the limits set by %s, but their consent is scripted or implied by proposing it.")
	add(yes, "Consent from %s is scripted, regardless of the terms.")
	return text.OneLine(says)
}
