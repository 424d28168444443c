package check

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

const (
	start = terms.Instant(1_740_000_000)
	hour  = terms.Duration(3600)
	day   = 24 * hour
)

// testTerms returns the terms that the plans of the tests can set. In some random conferences, the
// term "line" is reserved to some capitals: a plan that sets it needs their consent.
func testTerms() []terms.Term {
	return []terms.Term{
		{ID: "air", Kind: terms.KindFlag},
		{ID: "force", Kind: terms.KindChoice, Options: []string{"none", "un", "nato"}},
		{ID: "length", Kind: terms.KindDuration},
		{ID: "line", Kind: terms.KindChoice, Options: []string{"current", "old"}},
		{ID: "troops", Kind: terms.KindQuantity, Max: terms.Int(10)},
	}
}

// generator makes random choices from bytes, which the fuzzer can change. If no bytes are left,
// upTo always returns 0.
type generator struct {
	data  []byte
	from  terms.Instant // the start of the conference
	easy  bool          // plans are adopted easily, so that more moves are about agreements
	slow  bool          // lengths are often months, and weeks pass between moves
	focus focus
	old   bool // the conference is held under edition 2 of the rules

	changesMembers bool
}

// upTo returns a random number from 0 to n.
func (g *generator) upTo(n int) int {
	if len(g.data) == 0 {
		return 0
	}
	b := int(g.data[0])
	g.data = g.data[1:]
	return b * (n + 1) / 256
}

func (g *generator) chance(percent int) bool { return g.upTo(99) >= 100-percent }

func (g *generator) pickOne(from []string) string {
	if len(from) == 0 {
		return "a"
	}
	return from[g.upTo(len(from)-1)]
}

func (g *generator) pickSome(from []string) []string {
	var out []string
	for _, x := range from {
		if g.chance(50) {
			out = append(out, x)
		}
	}
	if len(out) == 0 {
		out = append(out, g.pickOne(from))
	}
	return out
}

func (g *generator) value(term string) terms.Value {
	switch term {
	case "air":
		return terms.Flag(g.chance(50))
	case "force":
		return terms.Choice(g.pickOne([]string{"none", "un", "nato"}))
	case "line":
		return terms.Choice(g.pickOne([]string{"current", "old"}))
	case "length":
		return terms.Span(g.period())
	}
	return terms.Quantity(terms.Int(int64(g.upTo(10))))
}

var termIDs = []string{"air", "force", "length", "line", "troops"}

func (g *generator) text() (text []terms.Setting) {
	for _, t := range g.pickSome(termIDs) {
		text = append(text, terms.Setting{Term: t, Value: g.value(t)})
	}
	return text
}

func (g *generator) rule(members []string, depth int) terms.Rule {
	n := len(members)
	kinds := []terms.RuleKind{terms.RuleYes, terms.RuleConsentOf, terms.RuleConsensus, terms.RuleUnanimous, terms.RuleWeight,
		terms.RuleShare, terms.RuleConsensusMinus, terms.RuleAllBut, terms.RuleNoObjectionFrom, terms.RuleQuorum, terms.RuleAll,
		terms.RuleAny}
	if depth == 0 {
		kinds = kinds[:len(kinds)-2]
	}
	r := terms.Rule{Kind: kinds[g.upTo(len(kinds)-1)]}
	switch r.Kind {
	case terms.RuleYes:
		r.N = 1 + g.upTo(n-1)
	case terms.RuleConsentOf, terms.RuleNoObjectionFrom:
		r.Capitals = g.pickSome(members)
	case terms.RuleWeight:
		r.Of, r.Number = "votes", terms.Int(int64(1+g.upTo(n)))
	case terms.RuleShare:
		r.Of, r.Number, r.Over, r.Strict = g.pickOne([]string{"members", "votes", "cast", "cast", "present"}), terms.Int(1), terms.Int(int64(1+g.upTo(2))), g.chance(50)
		if r.Over == terms.Int(3) {
			r.Number = terms.Int(2)
		}
	case terms.RuleQuorum:
		if r.N = g.upTo(n); r.N == 0 {
			r.Number, r.Over, r.Of = terms.Int(2), terms.Int(3), "members"
		}
	case terms.RuleConsensusMinus, terms.RuleAllBut:
		r.N = g.upTo(n - 1)
	case terms.RuleAll, terms.RuleAny:
		r.Rules = []terms.Rule{g.rule(members, depth-1), g.rule(members, depth-1)}
	}
	if (r.Kind == terms.RuleYes || r.Kind == terms.RuleShare || r.Kind == terms.RuleQuorum) && g.chance(25) {
		r.Among = g.pickSome(members)
		r.N = min(r.N, len(r.Among))
	}
	return r
}

func (g *generator) charter() *terms.Charter {
	c := &terms.Charter{Conference: "random", Start: start, Terms: testTerms()}
	g.calendar(c)
	var ids []string
	for i := range 2 + g.upTo(3) {
		id := string(rune('a' + i))
		ids = append(ids, id)
		c.Capitals = append(c.Capitals, terms.Capital{ID: id, Name: strings.ToUpper(id), Role: terms.Mediator,
			Weights: []terms.Weight{{Name: "votes", Value: terms.Int(int64(1 + i%3))}}})
	}
	callers := ids
	if g.chance(20) {
		c.Capitals = append(c.Capitals, terms.Capital{ID: "o", Name: "O", Role: terms.Observer})
		callers = append(slices.Clone(ids), "o")
	}
	if g.chance(40) {
		c.Terms[3].ReservedTo = g.pickSome(ids)
	}
	g.easy = g.chance(60) && g.focus != onVotes || g.focus >= onRenewals
	for i := range 1 + g.upTo(1) {
		p := terms.Procedure{Name: fmt.Sprintf("p%d", i)}
		if g.chance(40) {
			p.OnAmendment = terms.Stay
		}
		if g.chance(10) {
			p.Proposers = g.pickSome(ids)
		}
		if g.chance(10) {
			p.Amenders = g.pickSome(ids)
		}
		if g.chance(10) {
			p.Callers = g.pickSome(callers)
		}
		if g.chance(15) {
			p.Binds = g.pickSome(ids)
		}
		for j := range 1 + g.upTo(2) {
			s := terms.Stage{Name: fmt.Sprintf("s%d", j), Members: g.pickSome(ids)}
			if g.chance(70) {
				s.Window = g.length()
			} else if g.chance(30) {
				s.Closes = g.date()
			}
			if g.chance(30) {
				s.Silence = terms.SilenceConsent
			}
			if g.chance(30) {
				s.Decides = terms.AtClose
				if !g.old && len(s.Members)%2 == 0 {
					s.Decides = terms.FailsAtDeadline
				}
			}
			s.Rule = terms.Rule{Kind: terms.RuleYes, N: 1 + g.upTo(len(s.Members)-1)}
			if g.chance(60) {
				s.Rule = g.rule(s.Members, 2)
			}
			if g.easy {
				s.Members, s.Decides = ids, terms.WhenWon
				s.Rule = terms.Rule{Kind: terms.RuleYes, N: 1 + g.upTo(len(ids)-1)}
			} else if g.chance(35) { // vetoes
				s.Rule = terms.Rule{Kind: terms.RuleAll, Rules: []terms.Rule{{Kind: terms.RuleYes, N: 1 + g.upTo(len(s.Members)-1)},
					{Kind: terms.RuleNoObjectionFrom, Capitals: g.pickSome(s.Members)}}}
			}
			g.focusStage(&s, ids)
			p.Stages = append(p.Stages, s)
			if _, err := c.StageBallot(&p, j, nil); err != nil {
				p.Stages[j].Rule = terms.Rule{Kind: terms.RuleUnanimous}
			}
		}
		c.Procedures = append(c.Procedures, p)
	}
	if g.changesMembers = g.chance(35); g.changesMembers && g.chance(30) {
		c.Membership = new(g.rule(ids, 1))
	}
	return c
}

var planIDs = []string{"x", "y", "z"}

func (g *generator) moment() terms.Moment {
	if g.chance(40) {
		return terms.MomentAt(g.date())
	}
	return terms.Moment{After: g.length()}
}

func (g *generator) body(ids []string) *terms.Body {
	b := &terms.Body{Members: g.pickSome(ids), Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	if g.chance(50) {
		b.Rule = g.rule(b.Members, 1)
	}
	return b
}

// agreement gives a draft random rules for its agreement, such as the start, end and steps.
func (g *generator) agreement(draft *terms.Draft, plan string, ids, voters []string) {
	if g.chance(25) {
		draft.Starts = g.moment()
	}
	if g.chance(35) {
		draft.Requires = []terms.Condition{g.agreementCondition(voters, 1)}
	}
	switch g.upTo(5) {
	case 0, 1:
		if draft.Lasts = g.length(); draft.Lasts.Months() == 0 && g.chance(50) {
			draft.Lasts *= 8
		}
	case 2:
		draft.LastsTerm = "length"
	case 3, 4:
		for range 1 + g.upTo(2) {
			l := terms.Lifetime{For: g.moment()}
			if g.chance(50) {
				c := g.agreementCondition(voters, 1)
				l = terms.Lifetime{While: &c}
			}
			draft.LongestOf = append(draft.LongestOf, l)
		}
	}
	if g.chance(30) {
		draft.Notice = g.length()
	}
	if g.chance(40) {
		draft.ExtendedBy = g.body(ids)
		if g.chance(50) {
			draft.ExtendedBy.Silence = terms.SilenceConsent
		}
	}
	if g.chance(40) {
		draft.VerifiedBy = g.body(ids)
	}
	if draft.ExcludesAfter = max(0, g.upTo(5)-2); draft.ExcludesAfter > 0 && g.chance(50) {
		draft.ExcludesWithin = g.length()
	}
	if draft.CollapsesAfter = max(0, g.upTo(6)-2); draft.CollapsesAfter > 0 && g.chance(50) {
		draft.CollapsesWithin = g.length()
	}
	for i := range max(0, g.upTo(4)-1) {
		s := terms.Step{ID: fmt.Sprintf("%s%d", plan, i), By: g.pickOne(ids)}
		if g.chance(60) {
			s.Within = g.moment()
		}
		if g.chance(50) {
			s.Requires = []terms.Condition{g.agreementCondition(voters, 1)}
		}
		if g.chance(30) {
			s.VerifiedBy = g.body(ids)
		}
		draft.Steps = append(draft.Steps, g.duty(s, ids)...)
	}
}

// agreementCondition returns a random condition for an agreement or for one of its steps.
func (g *generator) agreementCondition(ids []string, depth int) (c terms.Condition) {
	switch kind := g.upTo(9); {
	case kind < 4:
		c = g.progressCondition(ids)
	case kind < 6:
		c = terms.Condition{Plan: g.pickOne(planIDs), Is: g.pickOne([]string{"in-force", "in-force", "adopted", "open", "awaiting"})}
	case kind < 7 && depth > 0:
		c = terms.Condition{All: []terms.Condition{g.agreementCondition(ids, depth-1), g.agreementCondition(ids, depth-1)}}
	case kind < 8 && depth > 0:
		c = terms.Condition{Any: []terms.Condition{g.agreementCondition(ids, depth-1), g.agreementCondition(ids, depth-1)}}
	default:
		c = g.condition(ids, depth, true)
	}
	c.Not = g.chance(25)
	return c
}

// progressCondition returns a random condition about a step, the bound capitals or violations.
func (g *generator) progressCondition(ids []string) terms.Condition {
	switch g.upTo(3) {
	case 0:
		return terms.Condition{Bound: g.pickSome(ids), To: g.pickOne(planIDs)}
	case 1:
		c := terms.Condition{Violated: g.pickOne(planIDs), Times: g.upTo(2)}
		if g.chance(50) {
			c.By = g.pickSome(ids)
		}
		return c
	}
	return terms.Condition{Step: g.pickOne(planIDs) + g.pickOne([]string{"0", "1"}), Is: g.pickOne([]string{"waiting", "due", "late", "done"})}
}

// condition returns a random condition. If belongsToPlan is true, the condition is part of a plan,
// or of a consent to a plan. Then the condition need not name this plan.
func (g *generator) condition(ids []string, depth int, belongsToPlan bool) terms.Condition {
	kind := g.upTo(7)
	if depth == 0 && kind > 4 {
		kind -= 4
	}
	switch kind {
	case 7:
		return g.progressCondition(ids)
	case 0:
		c := terms.Condition{Consented: g.pickSome(ids)}
		if !belongsToPlan || g.chance(50) {
			c.To = g.pickOne(planIDs)
		}
		return c
	case 1:
		return terms.Condition{Plan: g.pickOne(planIDs), Is: "adopted"}
	case 2:
		c := terms.Condition{Pledged: g.pickOne([]string{"force", "troops"})}
		switch g.upTo(2) {
		case 0:
			c.ByAtLeast = 1 + g.upTo(len(ids)-1)
		case 1:
			c.By = g.pickSome(ids)
		case 2:
			c.Pledged, c.TotalAtLeast = "troops", terms.Int(int64(1+g.upTo(20)))
		}
		return c
	case 3:
		return terms.Condition{Plan: g.pickOne(planIDs), Is: g.pickOne([]string{"adopted", "vetoed", "rejected", "lapsed", "withdrawn", "open",
			"blocked", "awaiting", "in-force", "expired", "collapsed", "s0", "s1"})}
	case 4:
		t := g.pickOne(termIDs)
		test := &terms.Test{Term: t, Op: terms.OpIn, Values: []terms.Value{g.value(t)}}
		switch g.upTo(3) {
		case 0:
			test.Op, test.Values = terms.OpSet, nil
		case 1:
			test.Op, test.Values = terms.OpUnset, nil
		case 2:
			test.Op = terms.OpNot
		}
		c := terms.Condition{Test: test}
		if g.chance(40) {
			c.To = g.pickOne(planIDs)
		}
		return c
	case 5:
		return terms.Condition{All: []terms.Condition{g.condition(ids, depth-1, belongsToPlan), g.condition(ids, depth-1, belongsToPlan)}}
	}
	return terms.Condition{Any: []terms.Condition{g.condition(ids, depth-1, belongsToPlan), g.condition(ids, depth-1, belongsToPlan)}}
}

// vetoMove changes m so that the vote on the plan can fail because of a veto. If nobody has vetoed
// the plan, a capital that can do so vetoes it. Otherwise, a capital consents or ends the vote.
func (g *generator) vetoMove(p *plan, w *world, m *terms.Move) {
	m.Version = 0
	if len(p.vetoes) > 0 {
		m.Verb = []terms.Verb{terms.VerbConsent, terms.VerbConsent, terms.VerbCall}[g.upTo(2)]
		absent := w.vote(p, nil).tally().Absent
		if len(absent) > 0 && !w.left[absent[0]] {
			m.Capital = absent[0]
		}
		return
	}
	for _, c := range w.vote(p, nil).asked {
		if w.vote(p, nil).holdsVeto(c) && !w.left[c] {
			m.Verb, m.Capital = terms.VerbVeto, c
		}
	}
}

// agreementMove changes m to a random move on an adopted plan.
func (g *generator) agreementMove(p *plan, ids []string, m *terms.Move) {
	a := p.agreement
	m.Version = 0
	verbs := []terms.Verb{terms.VerbConsent, terms.VerbDenounce, terms.VerbExtend, terms.VerbExtend, terms.VerbExtend, terms.VerbExtend,
		terms.VerbObject, terms.VerbVeto, terms.VerbAbstain, terms.VerbLift, terms.VerbReport, terms.VerbReport, terms.VerbReport,
		terms.VerbDo, terms.VerbDo, terms.VerbDo, terms.VerbDo, terms.VerbConfirm, terms.VerbConfirm, terms.VerbConfirm, terms.VerbConfirm,
		terms.VerbClock}
	m.Verb = verbs[g.upTo(len(verbs)-1)]
	byVerifier := func(b *terms.Body) {
		if m.Capital = g.pickOne(b.Members); g.chance(30) {
			m.Verb = terms.VerbObject
		}
	}
	switch m.Verb {
	case terms.VerbDo:
		if len(a.steps) > 0 {
			s := a.steps[g.upTo(len(a.steps)-1)]
			m.Step, m.Capital = s.ID, s.By
		}
	case terms.VerbConfirm:
		for _, s := range a.steps {
			if (s.Claimed != 0 || len(s.Confirmed)+len(s.Objected) > 0) && g.chance(60) {
				m.Step = s.ID
				byVerifier(s.verifiers())
				break
			}
		}
		for _, r := range a.Reports {
			if m.Step == "" && r.Is == terms.ReportOpen && g.chance(60) {
				m.Incident = r.Text
				if g.chance(50) {
					m.Against = r.Against
				}
				byVerifier(p.draft.VerifiedBy)
				break
			}
		}
		if m.Step == "" && m.Incident == "" {
			if m.Verb = terms.VerbReport; g.chance(10) {
				m.Verb, m.Incident = terms.VerbConfirm, "shots"
			}
		}
	case terms.VerbExtend:
		if b := p.draft.ExtendedBy; b != nil {
			m.Capital = g.pickOne(b.Members)
		}
	}
	if (m.Verb == terms.VerbDo || m.Verb == terms.VerbConfirm || m.Incident != "" || m.Step != "") && g.chance(50) {
		m.Plan = ""
	}
	if m.Verb == terms.VerbDo && m.Step == "" {
		m.Step = "x0"
	}
	g.calendarMove(p, ids, m)
}

// isLive reports whether the plan is open, or has an agreement that is not over.
func (p *plan) isLive() bool {
	return p.Outcome == terms.Open || p.agreement != nil && !p.agreement.isOver()
}

// isUnfinished reports whether the plan is live or can be proposed again.
func (p *plan) isUnfinished() bool { return p.isLive() || p.agreement == nil }

// move returns a random move. It prefers moves that the rules accept, so that plans are often
// adopted.
func (g *generator) move(c *terms.Charter, w *world) terms.Move {
	var ids []string
	for _, x := range c.Capitals {
		ids = append(ids, x.ID)
	}
	voters := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return c.Capital(id).Role == terms.Observer })
	if g.changesMembers && c.Capital("m") == nil && g.chance(10) { // a move can name a capital before its admission
		ids, voters = append(ids, "m"), append(voters, "m")
	}
	m := terms.Move{Capital: g.pickOne(ids), Plan: g.pickOne(planIDs)}
	var p *plan
	if len(w.plans) > 0 && g.chance(85) {
		p = w.plans[g.upTo(len(w.plans)-1)]
		if i := slices.IndexFunc(w.plans, (*plan).isLive); i >= 0 && !p.isLive() && g.chance(80) {
			p = w.plans[i]
		}
		m.Plan = p.ID
		if p.Outcome == terms.Open && g.chance(80) {
			m.Capital = g.pickOne(w.vote(p, nil).asked)
		}
		if left := slices.Sorted(maps.Keys(w.left)); len(left) > 0 && g.chance(15) {
			m.Capital, m.Verb = g.pickOne(left), terms.VerbReturn
		}
		if g.chance(5) {
			m.Version = 1 + g.upTo(2)
		}
	}
	open := slices.IndexFunc(w.plans, func(p *plan) bool { return p.Outcome == terms.Open })
	switch {
	case m.Verb != "":
	case g.easy && open >= 0 && g.chance(80):
		p = w.plans[open]
		m.Verb, m.Plan, m.Version, m.Capital = terms.VerbConsent, p.ID, 0, g.pickOne(w.vote(p, nil).tally().Absent)
	case p != nil && p.Outcome == terms.Open && len(w.vote(p, nil).tally().Object) > 0 && g.chance(10):
		m.Verb, m.Capital = terms.VerbLift, g.pickOne(w.vote(p, nil).tally().Object)
	case p != nil && p.Outcome == terms.Open && g.chance(50):
		m.Verb = terms.VerbConsent
		if absent := w.vote(p, nil).tally().Absent; len(absent) > 0 {
			m.Capital = g.pickOne(absent)
		}
	case len(w.plans) < 3 && g.chance(30) || !slices.ContainsFunc(w.plans, (*plan).isLive) && g.chance(80):
		m.Verb = terms.VerbPropose
		for _, id := range planIDs {
			if w.plan(id) == nil {
				m.Plan = id
				break
			}
		}
	case p != nil && p.agreement != nil && !p.agreement.isOver() && g.chance(90):
		g.agreementMove(p, ids, &m)
	default:
		verbs := []terms.Verb{"consent", "consent", "consent", "consent", "consent", "consent", "consent", "object", "abstain", "veto",
			"amend", "lift", "call", "withdraw", "pledge", "pledge", "pledge", "unpledge", "leave", "return", "report",
			"denounce", "extend", "extend", "extend", "say", "clock", "clock", "propose"}
		m.Verb = verbs[g.upTo(len(verbs)-1)]
		if p != nil && p.Outcome == terms.Open && g.chance(20) {
			g.vetoMove(p, w, &m)
		}
	}
	g.focusMove(p, voters, &m)
	switch m.Verb {
	case terms.VerbPropose:
		m.Draft = &terms.Draft{Title: "T", Procedure: c.Procedures[g.upTo(len(c.Procedures)-1)].Name, Terms: g.text()}
		g.agreement(m.Draft, m.Plan, ids, voters)
		g.focusDraft(m.Draft, voters)
		if p != nil && p.agreement != nil && g.chance(30) {
			m.Draft.Replaces = []string{p.ID}
		}
		if g.chance(35) {
			m.Draft.RivalOf = g.pickSome(planIDs)
		}
		m.NoConsent = g.chance(15)
	case terms.VerbAmend:
		t := g.pickOne(termIDs)
		if g.chance(30) {
			m.Drop = []string{t}
		} else {
			m.Set = []terms.Setting{{Term: t, Value: g.value(t)}}
			if other := g.pickOne(termIDs); other != t && g.chance(20) {
				m.Drop = []string{other}
			}
		}
		m.NoConsent = g.chance(15)
	case terms.VerbConsent:
		if p == nil || p.agreement == nil && g.chance(25) && !g.easy || g.chance(5) {
			cond := g.condition(voters, 1, true)
			m.If = &cond
		}
	case terms.VerbVeto, terms.VerbObject:
		if g.chance(70) {
			m.Citing = g.pickSome(termIDs[:3])
		}
	case terms.VerbCall:
		if p != nil && len(p.procedure.Callers) > 0 && g.chance(50) {
			m.Capital = g.pickOne(p.procedure.Callers)
		}
	case terms.VerbPledge:
		m.Plan, m.Version, m.Term = "", 0, g.pickOne([]string{"force", "troops"})
		if g.chance(70) {
			v := g.value(m.Term)
			m.Value = &v
		}
		if g.chance(40) {
			cond := g.condition(voters, 1, false)
			m.If = &cond
		}
	case terms.VerbUnpledge:
		m.Plan, m.Version, m.Term = "", 0, g.pickOne([]string{"force", "troops"})
	case terms.VerbLeave, terms.VerbReturn, terms.VerbSay, terms.VerbClock:
		m.Plan, m.Version = "", 0
		if m.Verb == terms.VerbSay {
			m.Text = "so"
		}
	case terms.VerbReport:
		m.Against = g.pickOne(ids)
		if p != nil && p.agreement != nil && g.chance(80) {
			if bound := w.viewAgreement(p).Bound; len(bound) > 1 {
				i := g.upTo(len(bound) - 1)
				m.Capital, m.Against = bound[i], bound[(i+1)%len(bound)]
			}
			if body := p.draft.VerifiedBy; body != nil && g.chance(40) {
				m.Capital = g.pickOne(body.Members)
			}
		}
		if g.chance(20) {
			m.Of = []string{g.pickOne(termIDs)}
		}
		if g.chance(75) {
			m.Incident = g.pickOne([]string{"shots", "a raid", "mines", "a siege"})
		}
	case terms.VerbExtend:
		switch g.upTo(3) {
		case 0:
			m.For = g.length()
		case 1:
			m.Until = g.date().Add(day)
		}
	}
	slowness := 4 // the greater this number, the more moves come at the same time
	if g.easy {
		slowness = 9
	}
	switch next := w.nextDeadline(); g.upTo(slowness) {
	default:
		m.Time = w.now
	case 2:
		if m.Time = w.now.Add(hour * terms.Duration(6*g.upTo(4))); g.slow {
			m.Time = m.Time.Add(day * terms.Duration(g.upTo(20)))
		}
	case 3:
		m.Time = max(w.now, next)
	case 4:
		m.Time = w.now.Add(hour * terms.Duration(g.upTo(3)))
	}
	m.Conference = c.Conference
	switch g.upTo(100) { // rarely, the time or the conference is wrong
	case 99:
		m.Time = w.now.Add(-hour)
	case 100:
		m.Conference = "another"
	}
	return m
}
