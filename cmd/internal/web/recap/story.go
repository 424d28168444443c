package recap

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Story says in a sentence what has happened. The parameter "ids" has the capitals that made the
// move: several, if they gave the same answer at the same time.
func (c *Conference) Story(ids []string, e *terms.Entry, events []terms.Event) (string, Symbol) {
	m := &e.Move
	if m.Verb == terms.VerbClock {
		return c.Deadline(events), None
	}
	if e.Result.Refused {
		return c.Wording.Move(e, false), No
	}
	subject, it, toIt := "the plan", "", "" // a sentence about an answer names the plan only if it could be another
	if len(c.Scenario.Plans) > 1 && !c.OnBoard {
		subject = c.Wording.Plan(m.Plan)
		it, toIt = " "+subject, " to "+subject
	}
	name, s := c.Wording.ListAll(ids), "s"
	if len(ids) > 1 {
		s = ""
	}
	v, _ := c.State.Plan(cmp.Or(m.Plan, c.Plan))
	grounds := c.Wording.Grounds(m)
	switch m.Verb {
	case terms.VerbPropose:
		return name + " proposes " + subject + ".", None
	case terms.VerbAmend:
		if len(m.Set) == 0 {
			return name + " removes " + c.Wording.Terms(m.Drop) + " from " + subject + ".", None
		}
		var changes []string
		for _, line := range c.Wording.Articles(m.Set) {
			changes = append(changes, text.Quoted(line))
		}
		if len(m.Drop) > 0 {
			changes = append(changes, "no "+c.Wording.Terms(m.Drop))
		}
		return name + " changes " + subject + ": " + text.Join(changes, "and") + ".", None
	case terms.VerbConsent:
		if m.If != nil {
			return name + " accepts" + it + " if " + c.Wording.Condition(*m.If) + ".", Unsure
		}
		return name + " accept" + s + it + ".", Yes
	case terms.VerbAbstain:
		return name + " abstain" + s + ".", Unsure
	case terms.VerbObject, terms.VerbVeto:
		if m.Plan == "" { // it disputes a step or a report
			break
		}
		no, cited := name+" say"+s+" no"+toIt, m.Citing
		if len(ids) == 1 && grounds != nil {
			if cited = grounds.Terms(v.Terms); onlyPoints(grounds.Assessment) {
				no += fmt.Sprintf(": it scores the plan at %s but needs at least %s", text.Points(grounds.Points), grounds.WalkAway)
			}
		}
		if len(cited) > 0 {
			no += " because of " + c.Wording.Terms(c.inOrder(cited))
		}
		return no + ".", No
	case terms.VerbSay:
		if grounds != nil {
			return because(c.Wording, m.Capital, grounds.Assessment), Unsure
		}
	}
	return c.Wording.Move(e, v.Outcome == terms.Adopted), None
}

// inOrder returns terms in the order of the file.
func (c *Conference) inOrder(ids []string) (all []string) {
	for i := range c.Scenario.Charter.Terms {
		if id := c.Scenario.Charter.Terms[i].ID; slices.Contains(ids, id) {
			all = append(all, id)
		}
	}
	return all
}

// Deadline says what has happened because a deadline has passed. It names every step that is late.
func (c *Conference) Deadline(events []terms.Event) string {
	known := map[terms.EventKind]string{terms.EventDecided: "The vote closes.", terms.EventStagePassed: "The vote closes.",
		terms.EventInForce: "The agreement enters into force.", terms.EventExpired: "The agreement ends.", terms.EventCollapsed: "The agreement collapses."}
	var all []string
	for _, e := range events {
		if by := account.SuccessorIn(&e); by != "" {
			all = append(all, c.Wording.Plan(e.Plan)+" is replaced by "+c.Wording.Plan(by)+".")
		} else if s := known[e.Kind]; s != "" && !slices.Contains(all, s) {
			all = append(all, s)
		} else if e.Kind == terms.EventViolation && e.Facts != nil && e.Facts.Step != "" {
			all = append(all, c.Wording.Violation(&terms.Violation{By: strings.Join(e.Capitals, ""), Step: e.Facts.Step}))
		}
	}
	if len(all) == 0 {
		all = report.Events(&c.Scenario.Charter, events)
	}
	return wording.Clean(strings.Join(all, " "))
}
