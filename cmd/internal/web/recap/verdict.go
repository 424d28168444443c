package recap

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Moment describes the present state of a plan. If the parameter "ended" is true, nothing more will
// happen.
func (c *Conference) Moment(plan string, ended bool) Moment {
	m := c.Standing(plan, ended)
	if v, proposed := c.State.Plan(plan); proposed {
		m.Text = c.rows(&v)
	}
	return m
}

// rows returns the terms that a plan sets, or on which a party has limits.
func (c *Conference) rows(v *terms.PlanView) []Row {
	tests := feasible.TestsByTerm(c.Scenario)
	isUsed := func(id string) bool { return feasible.ValueIn(v.Terms, id) != nil || len(tests[id]) > 0 }
	isEmpty := func(r Row) bool { return r.Now == "" && len(feasible.Named(tests[r.Term])) == 0 }
	return slices.DeleteFunc(rowsWhere(c.Scenario, v.Terms, isUsed), isEmpty)
}

// Standing is Moment without the text.
func (c *Conference) Standing(plan string, ended bool) Moment {
	m := Moment{Time: c.Date(c.Time), At: int64(c.Time.Sub(c.Scenario.Start)), Plan: plan, Badge: "OPEN", BadgeSymbol: Open, Parties: []Party{}, Text: []Row{}}
	v, proposed := c.State.Plan(plan)
	if !proposed {
		m.Headline, m.Reason = "Nobody has proposed anything.", "There is no plan to vote on."
		if p := c.Scenario.Plan(plan); p != nil {
			for _, id := range feasible.Alphabetical(&c.Scenario.Charter, c.Book.Parties(p.Draft.Procedure, p.Draft.Terms)) {
				m.Parties = append(m.Parties, c.party(p.Draft.Terms, c.Book.Expected(id, p.Draft.Terms)))
			}
		}
		return m
	}
	m.Title, m.Badge, m.BadgeSymbol = c.title(plan), strings.ToUpper(c.Book.Outcome(&v)), No
	switch a := v.Agreement; {
	case v.Outcome == terms.Open, a != nil && a.Status == terms.Expired:
		m.BadgeSymbol = Open
	case a != nil && a.Status != terms.Collapsed:
		m.BadgeSymbol = Yes
	}
	closed := ended || v.Outcome != terms.Open
	all := c.Standings(&v, closed)
	for _, x := range all {
		m.Parties = append(m.Parties, c.party(v.Terms, x))
	}
	if v.Agreement == nil && v.Outcome != terms.Open && c.Book.IsSimulated(&v) && failsOnDoubts(all) {
		m.Badge, m.BadgeSymbol = "MAY FAIL", Unsure
	}
	m.Headline, m.Reason = c.Headline(&v, closed), c.reason(&v, closed, m.Parties)
	return m
}

// failsOnDoubts reports whether only unsure limits stand against a plan.
func failsOnDoubts(all []standing.Standing) bool {
	isUnsure := func(x standing.Standing) bool { return x.Unsure }
	isFirm := func(x standing.Standing) bool { return !x.Unsure && (x.Refuses() || x.Needed) }
	return slices.ContainsFunc(all, isUnsure) && !slices.ContainsFunc(all, isFirm)
}

// Standings returns where the parties stand on a plan, in the order in which they are shown.
func (c *Conference) Standings(v *terms.PlanView, closed bool) []standing.Standing {
	if c.OnBoard {
		return c.Book.Alphabetical(c.Book.All(v, closed))
	}
	return c.Book.All(v, closed)
}

// title returns the title of a plan's present text.
func (c *Conference) title(plan string) string {
	book := *c.Book
	book.Words = book.Words.NamingRounds()
	return book.Title(plan)
}

func IsOver(a *terms.Agreement) bool { return standing.IsOver(a) }

// Date writes a day: "9 March 2025", or "day 8" if the file has no dates except its start.
// If the file uses seconds, it adds the time of day.
func (c *Conference) Date(at terms.Instant) string {
	clock := ""
	if c.Scenario.UsesSeconds {
		clock = " " + c.Wording.Clock(at)
	}
	if c.Scenario.Dating == model.Dates {
		return wording.Clean(c.Wording.Date(at)) + clock
	}
	return fmt.Sprintf("day %d", c.Wording.Day(at)) + clock
}

// Assess compares the present text of a plan with the limits of a capital.
func (c *Conference) Assess(v *terms.PlanView, id string) policy.Assessment {
	return c.Book.Assess(v, id)
}

// scored returns a party with its name and points, but without an answer.
func (c *Conference) scored(id string, a policy.Assessment) Party {
	p := Party{ID: id, Name: c.Wording.Name(id), Symbol: None}
	if own := feasible.PartyOf(c.Scenario, id); own.WalkAway != nil {
		p.Points, p.WalkAway, p.Best = json.Number(a.Points.String()), json.Number(own.WalkAway.String()), json.Number(policy.BestScore(own.Scores).String())
	}
	return p
}

// symbols has the sign beside each standing that has one.
var symbols = map[standing.Kind]Symbol{standing.Own: Yes, standing.Accepts: Yes, standing.SilentConsent: Unsure, standing.AcceptsIf: Unsure,
	standing.HoldsBack: Unsure, standing.Abstains: Unsure, standing.Objects: No, standing.Vetoes: No, standing.Notice: No, standing.Quit: No, standing.Excluded: No}

// party words where a capital stands on a text.
func (c *Conference) party(settings []terms.Setting, x standing.Standing) Party {
	a := x.Limits
	p := c.scored(x.Party, a)
	p.Symbol, p.Word, p.Refuses, p.Simulated = cmp.Or(symbols[x.Is], None), x.Word(), x.Refuses(), x.Computed
	p.SaysNo = p.Symbol == No
	if x.Unsure {
		p.Symbol = Unsure
	}
	if !c.undated || x.Is != standing.Notice {
		p.Detail = text.OneLine(c.Book.Detail(x))
	}
	switch x.Is {
	case standing.Objects, standing.Vetoes:
		if c.undated {
			p.Word = "says no"
		}
		if len(x.Terms) > 0 {
			p.Reason, p.Term = p.Name+" "+p.Word+" because of "+c.Wording.Terms(x.Terms)+".", x.Terms[0]
		}
	case standing.Own:
		if c.undated {
			p.Word = "accepts"
		}
	case standing.AcceptsIf:
		p.Reason = p.Name + " " + x.WordBeforeCondition() + " " + p.Detail + "."
	}
	if a.Stance() != policy.Accepts && (p.Refuses || x.Is >= standing.NoAnswer && x.Is <= standing.AskedAgain && len(a.Needs) > 0) {
		p.Reason, p.Term, p.Articles = because(c.Wording, x.Party, a), worstTerm(c.Scenario, x.Party, settings, a), len(a.Terms(settings))
		if x.Computed {
			p.Reason = wouldBecause(c.Wording, x.Party, a)
		}
	}
	if !onlyPoints(a) {
		p.Why = p.Reason
	}
	return p
}

// Decisive returns the parties that show why a plan does not pass, those that say no first.
func Decisive(parties []Party) (all []Party) {
	for _, saysNo := range []bool{true, false} {
		for _, p := range parties {
			if p.Reason != "" && saysNo == p.SaysNo {
				all = append(all, p)
			}
		}
	}
	return all
}

// reason returns sentences about a plan: why the vote stands like this, at what time the vote
// closes, or what became of the agreement. It returns "" if there is nothing to say.
func (c *Conference) reason(v *terms.PlanView, closed bool, parties []Party) string {
	var all []string
	for _, p := range Decisive(parties) {
		all = append(all, p.Reason)
	}
	switch {
	case v.Outcome == terms.Adopted && !c.undated && c.Book.IsSimulated(v):
		return "In the simulation: " + c.Wording.Agreement(v)
	case v.Outcome == terms.Adopted && !c.undated:
		return c.Wording.Agreement(v)
	case v.Outcome == terms.Adopted:
		return ""
	case len(all) > 0:
	case !closed && v.Closes != 0 && !c.undated:
		return "The vote closes on " + c.Wording.When(v.Closes) + "."
	case closed || !c.undated:
		for i := range v.Because {
			all = append(all, c.Wording.Reason(v.ID, &v.Because[i]))
		}
	}
	return strings.Join(all, " ")
}

// lateSteps says how many steps of an agreement are late. It returns "" if none is.
func lateSteps(a *terms.Agreement) string {
	if a == nil {
		return ""
	}
	switch n := len(slices.DeleteFunc(slices.Clone(a.Steps), func(x terms.StepView) bool { return x.Is != terms.StepLate && (!x.Facts.Uncounted || x.Every != 0) })); n {
	case 0:
		return ""
	case 1:
		return "One obligation is late."
	default:
		return text.UpperFirst(Number(n)) + " obligations are late."
	}
}

// Headline describes the state of a plan in a few words. The parameter "closed" says that no more
// answers will come.
func (c *Conference) Headline(v *terms.PlanView, closed bool) string {
	if IsOver(v.Agreement) && c.Book.IsSimulated(v) {
		return "The agreement " + c.Book.Outcome(v) + "."
	} else if by := account.Successor(v.Agreement); by != "" {
		return "The agreement was replaced by " + wording.Clean(c.Wording.Plan(by)) + "."
	} else if IsOver(v.Agreement) {
		return "The agreement has " + string(v.Agreement.Status) + "."
	}
	if late := lateSteps(v.Agreement); late != "" && !c.Book.IsSimulated(v) {
		return late
	}
	return c.Count(v, closed)
}

// Count says how the vote on a plan stands.
func (c *Conference) Count(v *terms.PlanView, closed bool) string {
	return c.Book.Verdict(v, c.Standings(v, closed), closed, standing.Style{Roomy: c.OnBoard, Class: c.undated})
}

// Number writes a number up to twelve as a word, and 0 as "no". It writes greater numbers in
// digits.
func Number(n int) string { return standing.Number(n) }
