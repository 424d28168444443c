package wording

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/text"
)

// compared writes what a test asks of the value of its term: "The UN or Isle", "4 boats or more".
func (w Words) compared(t terms.Test) string {
	values := make([]string, len(t.Values))
	for i, v := range t.Values {
		if values[i] = w.Value(t.Term, v); v.Kind == terms.KindSet && len(v.Set) > 0 {
			values[i] = "a group that includes " + values[i]
		}
	}
	if len(values) == 0 { // a party's version has lost them
		values = []string{"a value that has not been proposed"}
	}
	if t.Op == terms.OpNot && len(values) > 1 {
		return "neither " + text.Join(values, "nor")
	}
	return FillIn(comparisons[t.Op], text.Join(values, "or"))
}

var comparisons = map[terms.Op]string{terms.OpIn: "%s", terms.OpNot: "not %s", terms.OpLess: "less than %s", terms.OpMore: "more than %s",
	terms.OpAtMost: "at most %s", terms.OpAtLeast: "at least %s", terms.OpSet: "set to any value", terms.OpUnset: "left out"}

// test writes a [terms.Test] as a clause: "“Who watches” is The UN or Harbour".
func (w Words) test(t terms.Test) string {
	if testsFlag(t) {
		return "the plan " + w.planSays(t)
	}
	return w.Terms([]string{t.Term}) + " is " + w.compared(t)
}

func testsFlag(t terms.Test) bool { return len(t.Values) == 1 && t.Values[0].Kind == terms.KindFlag }

// planSays writes a [terms.Test] as the words that follow a plan's name: "says that “Who watches” is The UN".
func (w Words) planSays(t terms.Test) string {
	term := w.Terms([]string{t.Term})
	switch {
	case t.Op == terms.OpSet:
		return "settles " + term
	case t.Op == terms.OpUnset:
		return "leaves out " + term
	case !testsFlag(t):
		return "says that " + term + " is " + w.compared(t)
	case t.Op == terms.OpNot:
		return "does not say " + w.Value(t.Term, t.Values[0]) + " to " + term
	}
	return "says " + w.Value(t.Term, t.Values[0]) + " to " + term
}

// Tests writes tests, joined by "and".
func (w Words) Tests(all []terms.Test) string { return strings.Join(terse.Each(all, w.test), " and ") }

// Limit names a red line or a need: “Who watches: Harbour, together with Patrols: at least 4 boats”.
func (w Words) Limit(tests []terms.Test) string { return text.Quoted(w.BareLimit(tests)) }

func (w Words) BareLimit(tests []terms.Test) string {
	var parts []string
	for i, t := range tests {
		if i > 0 && t.Term == tests[i-1].Term { // two bounds of one number
			parts[len(parts)-1] += " and " + w.compared(t)
		} else if t.Op == terms.OpSet {
			parts = append(parts, "any value of "+w.Term(t.Term))
		} else if w.AsksForFlag(t) {
			parts = append(parts, w.Term(t.Term))
		} else {
			parts = append(parts, w.Term(t.Term)+": "+w.compared(t))
		}
	}
	return strings.Join(parts, ", together with ")
}

func (w Words) AsksForFlag(t terms.Test) bool {
	return w.InRows && t.Op == terms.OpIn && len(t.Values) == 1 && w.goesByTitle(t.Term, t.Values[0])
}

// Limits writes as a clause all that a capital has against a text: "the text crosses its red line
// “Jets: yes”, and misses its need “Land: ceded”". It returns "" if there is nothing.
func (w Words) Limits(capitals []string, a policy.Assessment) string {
	var parts []string
	its := w.Its(capitals)
	add := func(verb, noun string, limits [][]terms.Test) {
		if len(limits) > 1 {
			noun += "s"
		}
		if len(limits) > 0 {
			parts = append(parts, verb+" "+its+" "+noun+" "+text.Join(terse.Each(limits, w.Limit), "and"))
		}
	}
	add("crosses", "red line", a.RedLines)
	add("does not meet", "need", a.Needs)
	if a.TooFewPoints() {
		parts = append(parts, fmt.Sprintf("is worth %s, below %s walk-away of %s", Points(a.Points), its, Number(a.WalkAway)))
	}
	if len(parts) == 0 {
		return ""
	}
	return "the plan " + strings.Join(parts, ", and ")
}

// Rule writes a rule as a clause: "9 or more consent, and there is no objection from London or Paris".
func (w Words) Rule(r terms.Rule) string {
	if among := r.Among; len(among) > 0 {
		r.Among = nil
		return w.Rule(r) + " among " + w.community(among)
	}
	share := "at least " + r.Share()
	if r.Strict {
		share = "more than " + r.Share()
	}
	switch r.Kind {
	case terms.RuleYes:
		return fmt.Sprintf("%d or more consent", r.N)
	case terms.RuleWeight:
		return "the consenting members hold " + Number(r.Number) + " or more of the " + r.Of
	case terms.RuleShare:
		switch r.Of {
		case terms.Members:
			return share + " of the members consent"
		case terms.Cast:
			return share + " of the votes cast are consents"
		case terms.Present:
			if w.Charter.Rules().HasCalendar() { // else it is the name of a weight
				return share + " of those present consent"
			}
		}
		return "the consenting members hold " + share + " of the " + r.Of
	case terms.RuleQuorum:
		if r.N == 0 {
			return share + " of the members cast a vote"
		}
		return fmt.Sprintf("%d or more cast a vote", r.N)
	case terms.RuleConsentOf:
		return w.Do(r.Capitals, "consents", "consent")
	case terms.RuleNoObjectionFrom:
		return "there is no objection from " + text.Join(w.Names(r.Capitals), "or")
	case terms.RuleUnanimous:
		return "every member consents"
	case terms.RuleConsensus:
		return "at least one member consents and none objects"
	case terms.RuleConsensusMinus:
		return "at most " + Counted(r.N, "member objects", "members object")
	case terms.RuleAllBut:
		return "at most " + Counted(r.N, "member does", "members do") + " not consent"
	}
	parts := terse.Each(r.Rules, func(part terms.Rule) string { return bracketed(w.Rule(part), len(part.Rules) > 1) })
	if r.Kind == terms.RuleAny {
		return strings.Join(parts, ", or ")
	}
	return strings.Join(parts, ", and ")
}

// community names capitals by their group, if they are one. Several such lists in one rule could
// otherwise all read "37 capitals".
func (w Words) community(ids []string) string {
	for _, g := range w.Charter.Groups {
		if len(ids) > 3 && len(g.Capitals) == len(ids) && len(Without(ids, g.Capitals)) == 0 {
			return "the group " + text.Quoted(g.Name)
		}
	}
	return w.ListAll(ids)
}

// Condition writes a condition as a clause: "“Peace” is adopted and force is pledged by at least 5
// capitals".
func (w Words) Condition(c terms.Condition) string {
	is := "is "
	if c.Not {
		is = "is not "
	}
	plan := "the agreement"
	if c.To != "" {
		plan = w.Plan(c.To)
	}
	var clause string
	switch {
	case c.Plan != "":
		return w.Plan(c.Plan) + " " + planIs(c.Is, c.Not)
	case c.Step != "":
		return w.Step(c.Step) + " " + is + c.Is
	case c.Pledged != "":
		return w.Terms([]string{c.Pledged}) + " " + is + "pledged " + w.pledgers(&c)
	case c.Violated != "":
		clause = w.Plan(c.Violated) + " " + is + "violated"
		if len(c.By) > 0 {
			clause += " by " + w.Amid(c.By)
		}
		if c.Times > 1 {
			clause += fmt.Sprintf(" at least %d times", c.Times)
		}
		return clause
	case len(c.Bound) == 1 && c.Not:
		return plan + " does not bind " + w.ListAll(c.Bound)
	case len(c.Bound) > 0:
		clause = plan + " binds " + w.ListAll(c.Bound)
	case len(c.Consented) > 0:
		if clause = w.Do(c.Consented, "consents", "consent"); c.To != "" {
			clause += " to " + plan
		}
	case c.Test != nil:
		if clause = w.test(*c.Test); c.To != "" {
			clause += " in " + plan
		}
	default:
		parts, join := c.All, " and "
		if len(c.Any) > 0 {
			parts, join = c.Any, " or "
		}
		clause = cmp.Or(strings.Join(terse.Each(parts, func(part terms.Condition) string {
			return bracketed(w.Condition(part), len(parts) > 1 && (part.Not && part.Plan+part.Step == "" || len(part.All)+len(part.Any) > 1))
		}), join), "always")
	}
	if c.Not {
		return "it is not true that " + clause
	}
	return clause
}

// endIs is like planIs for how a plan has ended. In a condition, "replaced" can only be the name of a stage.
func endIs(state string) string {
	if state == account.Replaced {
		return "was replaced"
	}
	return planIs(state, false)
}

// planIs writes what a condition asks of a plan: "has lapsed", "is not in force".
func planIs(state string, not bool) string {
	verb := "is "
	switch state {
	case string(terms.Lapsed), string(terms.Expired), string(terms.Collapsed):
		verb = "has "
	case string(terms.InForce):
		state = "in force"
	case string(terms.Awaiting):
		state = "waiting to enter into force"
	case string(terms.Open), string(terms.Adopted), string(terms.Vetoed), string(terms.Rejected), string(terms.Withdrawn), terms.Blocked:
	default:
		state = "in stage " + text.Quoted(state)
	}
	if not {
		verb += "not "
	}
	return verb + state
}

// pledgers writes all that a condition asks of the pledges to a term.
func (w Words) pledgers(c *terms.Condition) string {
	var parts []string
	if len(c.By) > 0 {
		parts = append(parts, "by "+w.Amid(c.By))
	}
	if c.ByAtLeast > 0 {
		parts = append(parts, "by at least "+text.Count(c.ByAtLeast, "capital"))
	}
	if c.TotalAtLeast > 0 {
		parts = append(parts, "for a total of at least "+w.Value(c.Pledged, terms.Quantity(c.TotalAtLeast)))
	}
	return text.Join(parts, "and")
}

// Conditional writes the condition of a consent as a clause.
func (w Words) Conditional(c terms.ConditionalView) string { return w.conditionOr(c.Condition, c.If) }

// conditionOr writes a condition or, if an older version of Parley has sent none, its stored words.
func (w Words) conditionOr(c *terms.Condition, stored string) string {
	if c == nil {
		return text.OneLine(stored)
	}
	return w.Condition(*c)
}

// Do names all these capitals, followed by the form of a verb that fits them.
func (w Words) Do(capitals []string, one, many string) string {
	if w.Are(capitals) == "are" {
		one = many
	}
	return w.ListAll(capitals) + " " + one
}

// Counted writes a number, followed by the words that fit it.
func Counted(n int, one, many string) string {
	return fmt.Sprintf("%d %s", n, terse.Plural(n, one, many))
}

// Points writes a score with separators: "1,200 points".
func Points(n terms.Number) string {
	if n == terms.One {
		return "1 point"
	}
	return Number(n) + " points"
}

func bracketed(s string, needed bool) string {
	if needed {
		return "(" + s + ")"
	}
	return s
}
