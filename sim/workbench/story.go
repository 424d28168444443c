package workbench

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/explain/account"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// story says in a sentence what has happened. The parameter "ids" has the capitals that made the
// move: several, if they gave the same answer at the same time.
func (c *Conference) story(ids []string, e *terms.Entry, events []terms.Event) (string, Symbol) {
	m := &e.Move
	if m.Verb == terms.VerbClock {
		return c.deadline(events), None
	}
	if e.Result.Refused {
		return c.words.Move(e, false), No
	}
	subject, it, toIt := "the plan", "", "" // a sentence about an answer names the plan only if it could be another
	if len(c.s.Plans) > 1 && !c.onBoard {
		subject = c.words.Plan(m.Plan)
		it, toIt = " "+subject, " to "+subject
	}
	name, s := c.words.ListAll(ids), "s"
	if len(ids) > 1 {
		s = ""
	}
	v, _ := c.State.Plan(cmp.Or(m.Plan, c.plan))
	grounds := c.words.Grounds(m)
	switch m.Verb {
	case terms.VerbPropose:
		return name + " proposes " + subject + ".", None
	case terms.VerbAmend:
		if len(m.Set) == 0 {
			return name + " removes " + c.words.Terms(m.Drop) + " from " + subject + ".", None
		}
		var changes []string
		for _, line := range c.words.Articles(m.Set) {
			changes = append(changes, text.Quoted(line))
		}
		if len(m.Drop) > 0 {
			changes = append(changes, "no "+c.words.Terms(m.Drop))
		}
		return name + " changes " + subject + ": " + text.Join(changes, "and") + ".", None
	case terms.VerbConsent:
		if m.If != nil {
			return name + " accepts" + it + " if " + c.words.Condition(*m.If) + ".", Unsure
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
			no += " because of " + c.words.Terms(c.inOrder(cited))
		}
		return no + ".", No
	case terms.VerbSay:
		if grounds != nil {
			return because(c.words, m.Capital, grounds.Assessment), Unsure
		}
	}
	return c.words.Move(e, v.Outcome == terms.Adopted), None
}

// moveKey identifies a move in the record and in the timeline.
type moveKey struct {
	capital string
	number  uint64
}

// delayedMoves returns when those moves were made that were recorded only on a later day.
func (c *Conference) delayedMoves() map[moveKey]terms.Instant {
	made := map[moveKey]terms.Instant{}
	for _, it := range c.timeline {
		m := it.Move
		if it.Kind != sim.ItemMove || m.Unseen { // that one is made when its text arrives
			continue
		}
		if at := m.Fate.Made; at != 0 && c.words.Day(at) < c.words.Day(it.At) {
			made[moveKey{m.Capital, m.Number}] = at
		}
	}
	return made
}

// inOrder returns terms in the order of the file.
func (c *Conference) inOrder(ids []string) (all []string) {
	for i := range c.s.Charter.Terms {
		if id := c.s.Charter.Terms[i].ID; slices.Contains(ids, id) {
			all = append(all, id)
		}
	}
	return all
}

// sameAnswer reports whether two capitals give the same answer at the same time, so that one
// sentence can describe both: "Kyiv and Paris accept."
func sameAnswer(a, b *terms.Entry) bool {
	x, y := &a.Move, &b.Move
	return slices.Contains([]terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbAbstain}, x.Verb) && x.Verb == y.Verb && x.Plan == y.Plan && x.Plan != "" &&
		x.Capital != y.Capital && slices.Equal(x.Citing, y.Citing) && x.Time == y.Time && x.If == nil && y.If == nil && !a.Result.Refused && !b.Result.Refused && len(a.Result.Events) == 0
}

// deadline says what has happened because a deadline has passed. It names every step that is late.
func (c *Conference) deadline(events []terms.Event) string {
	known := map[terms.EventKind]string{terms.EventDecided: "The vote closes.", terms.EventStagePassed: "The vote closes.",
		terms.EventInForce: "The agreement enters into force.", terms.EventExpired: "The agreement ends.", terms.EventCollapsed: "The agreement collapses."}
	var all []string
	for _, e := range events {
		if by := account.SuccessorIn(&e); by != "" {
			all = append(all, c.words.Plan(e.Plan)+" is replaced by "+c.words.Plan(by)+".")
		} else if s := known[e.Kind]; s != "" && !slices.Contains(all, s) {
			all = append(all, s)
		} else if e.Kind == terms.EventViolation && e.Facts != nil && e.Facts.Step != "" {
			all = append(all, c.words.Violation(&terms.Violation{By: strings.Join(e.Capitals, ""), Step: e.Facts.Step}))
		}
	}
	if len(all) == 0 {
		all = report.Events(&c.s.Charter, events)
	}
	return report.Clean(strings.Join(all, " "))
}
