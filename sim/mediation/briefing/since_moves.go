package briefing

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// scripted is a move of the script by one party.
type scripted struct {
	step *model.Step
	by   string
}

// key is the same for moves that the two files write alike. A time that was drawn is not in it.
func (x scripted) key() string {
	data, _ := json.Marshal([]any{x.by, x.step.Move, x.step.At, x.step.When, x.step.Trigger, x.step.After}) // plain data
	return string(data)
}

// movesNotIn returns the moves of the script that another file lacks. The proposal of a working
// text, and of a plan that the other lacks, is told with the papers.
func (t *Talks) movesNotIn(other *Talks) (all []scripted) {
	moves := func(s *model.Scenario) (all []scripted) {
		for i := range s.Script {
			if s.Script[i].Move != nil {
				all = append(all, terse.Each(s.Script[i].By, func(id string) scripted { return scripted{&s.Script[i], id} })...)
			}
		}
		return all
	}
	left := map[string]int{}
	for _, x := range moves(other.s) {
		left[x.key()]++
	}
	for _, x := range moves(t.s) {
		left[x.key()]--
		m := x.step.Move
		withPapers := m.Verb == terms.VerbPropose && (other.s.Plan(m.Plan) == nil || t.tabled(m.Plan).by != other.tabled(m.Plan).by)
		if left[x.key()] < 0 && !withPapers {
			all = append(all, x)
		}
	}
	return all
}

// scriptedWords writes a move of the script, with its time or what it waits for.
func (t *Talks) scriptedWords(x scripted) string {
	m, when := x.step.Move, []string(nil)
	if at := x.step.At; at != nil {
		when = append(when, strings.Join(slices.Compact([]string{t.w.When(t.s.Start.Add(at.Min)), t.w.When(t.s.Start.Add(at.Max))}), " to "))
	}
	if x.step.When != nil {
		when = append(when, "once "+t.w.Trigger(x.step))
	}
	when = append(when, terse.Only(x.step.After.Max != 0, span(x.step.After.Max)+" later"))
	v := viewIn(t.alone, m.Plan)
	adopted := v.Agreement != nil && x.step.At != nil && t.s.Start.Add(x.step.At.Min) > v.DecidedAt
	if m.Verb == terms.VerbConsent && slices.Contains(v.Tally.Consent, x.by) { // it does not join a second time
		adopted = false
	}
	return sentence(text.UpperFirst(strings.Join(filled(when...), ", ")) + ": " + t.moveWords([]string{x.by}, *m, adopted))
}

// happenings lists the moves that are new or gone, and what they and the time have changed.
func (c *comparison) happenings() {
	for _, x := range c.now.movesNotIn(c.old) {
		c.add(Change{Kind: OfMoves, Party: x.by, Plan: x.step.Move.Plan}, c.now.scriptedWords(x))
	}
	for _, x := range c.old.movesNotIn(c.now) {
		c.add(Change{Kind: OfMoves, Party: x.by, Plan: x.step.Move.Plan}, "No longer in the file. "+c.old.scriptedWords(x))
	}
	for _, p := range c.now.papers {
		if p.from != nil || p.plan.Working || c.old.s.Plan(p.plan.ID) == nil || !c.now.hasHistory() {
			continue
		}
		about := Change{Kind: OfMoves, Plan: p.plan.ID}
		then, now := c.old.accountOf(p), c.now.accountOf(p)
		was, is := viewIn(c.old.alone, p.plan.ID), viewIn(c.now.alone, p.plan.ID)
		if was.Outcome != is.Outcome || was.Agreement != nil && was.Agreement.Status != is.Agreement.Status {
			c.add(about, c.now.named(p)+" "+fateIn(c.now.alone, p.plan.ID, false)+terse.Only(!now.fact, ", based on the moves actually made")+".")
		}
		before := then.duties()
		for _, d := range now.duties() {
			changed := terse.Filter(d.by, func(id string) bool {
				i := slices.IndexFunc(before, func(x *duty) bool { return x.ID == d.ID && slices.Contains(x.by, id) })
				return i >= 0 && before[i].is() != d.is()
			})
			if changed != nil && now.fact {
				c.add(about, "The obligation "+text.Quoted(d.title())+" of "+c.now.amid(changed...)+" is now "+
					text.Quoted(stepCells[d.is()].Text)+".")
			}
		}
	}
}
