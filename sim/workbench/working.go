package workbench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/analyst/feasible"
	"github.com/parley-sim/parley/sim/internal/explain/faultfile"
)

// A tabled paper never changes. What the page tries goes into a working text: a plan that is based
// on the paper, and is proposed at the same time.

// isTabled reports whether a plan was proposed as a paper.
func (c *Conference) isTabled(plan string) bool {
	return c.State.Version(plan) > 0 && !c.s.Plan(plan).Working
}

// needsCopy reports whether a plan is a paper, or what is assumed of a party, and whether its copy would be
// played alike. A copy gets neither the steps of a plan nor the script's later moves on it.
func (c *Conference) needsCopy(plan string) bool {
	proposal := c.proposal(plan)
	if proposal == nil || c.State.Version(plan) == 0 {
		return false
	}
	draft := &c.s.Plan(plan).Draft
	isAssumed := !proposal.NoConsent && isAsked(&c.s.Charter, draft, proposal.Capital) && feasible.PartyOf(c.s, proposal.Capital).Policy != nil
	return (c.isTabled(plan) || isAssumed) && len(draft.Steps) == 0 && len(stepsAbout(c.s, plan)) == 1
}

// stepsAbout returns the indexes of the script's moves on a plan.
func stepsAbout(s *scenarios.Scenario, plan string) (all []int) {
	for i, step := range s.Script {
		if step.Move != nil && step.Move.Plan == plan {
			all = append(all, i)
		}
	}
	return all
}

// proposal returns the move with which the script last proposed a plan, or nil.
func (c *Conference) proposal(plan string) *sim.Played {
	for _, item := range slices.Backward(c.timeline) {
		if m := item.Move; item.Kind == sim.ItemMove && m.Verb == terms.VerbPropose && m.Plan == plan && m.Code == "" && !m.Policy {
			return m
		}
	}
	return nil
}

// press gives terms other values, as the file writes them; "" leaves a term out. It returns the plan
// that then has these values.
func (c *Conference) press(f *sourceFile, plan string, values map[string]string) (string, error) {
	if c.needsCopy(plan) {
		return c.addWorkingText(f, plan, values)
	}
	if c.isTabled(plan) && !reflect.DeepEqual(values, c.valuesOf(plan, slices.Collect(maps.Keys(values)))) {
		c.markChanged(f, plan)
	}
	return plan, c.setValues(f, plan, values)
}

// valuesOf returns the present values of some terms in a plan, as [Conference.press] takes them.
func (c *Conference) valuesOf(plan string, ids []string) map[string]string {
	values, settings := map[string]string{}, c.textOf(plan)
	for _, id := range ids {
		values[id] = written(feasible.ValueIn(settings, id))
	}
	return values
}

// written returns a value as the file writes it, or "" for nil.
func written(v *terms.Value) string {
	if v == nil {
		return ""
	}
	return scenarios.WriteValue(*v)
}

// differing returns the terms in which two texts differ.
func differing(a, b []terms.Setting) (ids []string) {
	for _, x := range slices.Concat(a, b) {
		if !feasible.SameValue(feasible.ValueIn(a, x.Term), feasible.ValueIn(b, x.Term)) && !slices.Contains(ids, x.Term) {
			ids = append(ids, x.Term)
		}
	}
	return ids
}

// markChanged says in the title of a paper that it is no longer what was tabled.
func (c *Conference) markChanged(f *sourceFile, plan string) {
	const mark = ", changed"
	if title := cmp.Or(c.s.Plan(plan).Draft.Title, plan); !strings.HasSuffix(title, mark) {
		f.set(scenarios.WriteText(title+mark), "plans", plan, "title")
	}
}

// addWorkingText adds a copy of a plan with some other values, and returns its id.
func (c *Conference) addWorkingText(f *sourceFile, base string, values map[string]string) (string, error) {
	proposal := c.proposal(base)
	if proposal == nil {
		return "", errors.New("propose this plan before adding another draft of it")
	}
	var set, without []string
	for _, term := range slices.Sorted(maps.Keys(values)) {
		if value, err := readValue(c.s, term, values[term]); err != nil {
			return "", err
		} else if value == "" {
			without = append(without, scenarios.WriteText(term))
		} else {
			set = append(set, scenarios.WriteText(term)+": "+value)
		}
	}
	id, title := nextPlan(c.s, "Draft")
	plan := fmt.Sprintf("title: %s, based_on: %s, working: true", title, scenarios.WriteText(base))
	if set != nil {
		plan += ", terms: {" + strings.Join(set, ", ") + "}"
	}
	if without != nil {
		plan += ", without: [" + strings.Join(without, ", ") + "]"
	}
	by, noConsent := c.neutralProposer(proposal)
	step := fmt.Sprintf("{at: %s, propose: %s, by: %s%s}", c.s.WriteTime(proposal.Time.Sub(c.s.Start)), id, scenarios.WriteText(by), map[bool]string{true: ", consents: false"}[noConsent])
	f.change(scenarios.Edit{Path: []string{"plans", id}, Values: []string{"{" + plan + "}"}, Last: true},
		scenarios.Edit{Path: []string{"script", strconv.Itoa(len(c.s.Script))}, Values: []string{step}})
	return id, nil
}

// nextPlan names a new plan with a noun and a number.
func nextPlan(s *scenarios.Scenario, noun string) (id, title string) {
	isTaken := func(p scenarios.Plan) bool { return p.Draft.Title == title }
	for n := len(s.Plans) + 1; title == "" || slices.ContainsFunc(s.Plans, isTaken); n++ {
		title = fmt.Sprint(noun, " ", n)
	}
	return idsOf(s).New(title, ""), title
}

// pressed returns the scenario that a press makes if it gives some terms of a plan their values in a
// text, and the plan that then has them. It is much faster than to edit and parse the file, and
// can lack the moves on other plans.
func (c *Conference) pressed(plan string, settings []terms.Setting, changed ...string) (*scenarios.Scenario, string) {
	if !c.needsCopy(plan) {
		return alone(c.edited(c.s, plan, settings, changed...), plan), plan
	}
	s, proposal := *c.s, c.proposal(plan)
	copied, at := scenarios.Plan{Draft: s.Plan(plan).Draft, Working: true}, proposal.Time.Sub(s.Start)
	copied.ID, copied.Draft.Title = nextPlan(c.s, "Draft")
	by, noConsent := c.neutralProposer(proposal)
	s.Plans = append(slices.Clip(s.Plans), copied)
	s.Script = append(slices.Clip(s.Script), scenarios.Step{At: &scenarios.Span{Min: at, Max: at}, By: []string{by},
		Move: &terms.Move{Verb: terms.VerbPropose, Plan: copied.ID, NoConsent: noConsent}})
	return alone(c.edited(&s, copied.ID, settings, changed...), copied.ID), copied.ID
}

// alone takes the proposals of other plans out of a scenario, if they cannot affect a plan: the script
// has only proposals at fixed times, no plan replaces another, and the plan waits for no condition.
func alone(s *scenarios.Scenario, plan string) *scenarios.Scenario {
	if slices.ContainsFunc(s.Plans, func(p scenarios.Plan) bool { return len(p.Draft.Replaces) > 0 }) {
		return s
	}
	if d := &s.Plan(plan).Draft; len(d.Requires)+len(d.Steps)+len(d.LongestOf) == 0 && !s.Bargains() && !slices.ContainsFunc(s.Script, func(x scenarios.Step) bool {
		return x.Move == nil || x.Move.Verb != terms.VerbPropose || x.When != nil || x.At == nil || x.At.Min != x.At.Max
	}) {
		s.Script = slices.DeleteFunc(s.Script, func(x scenarios.Step) bool {
			return x.Move.Plan != plan && (s.Plan(x.Move.Plan).Working || !isAsked(&s.Charter, d, x.By[0])) // its own paper tells what suits a party
		})
	}
	return s
}

// neutralProposer returns who proposes the copy of a plan. To propose is to consent, but a working
// text must be judged by the limits of all. So a capital without a vote proposes it, or the author
// of the paper leaves its answer to its policy.
//
// Only a plan that the script proposes can be run, so each working text gets a proposal, which exists only for
// the simulation. If its proposer has a vote, "consents: false" keeps the proposal from counting as a consent.
func (c *Conference) neutralProposer(proposal *sim.Played) (id string, noConsent bool) {
	draft := &c.s.Plan(proposal.Plan).Draft
	procedure, author := c.s.Charter.Procedure(draft.Procedure), proposal.Capital
	votes := func(id string) bool { return isAsked(&c.s.Charter, draft, id) }
	mediators := capitalsThat(&c.s.Charter, func(id string) bool {
		return c.s.Charter.Capital(id).Role == terms.Mediator && !votes(id) && (procedure.Proposers == nil || slices.Contains(procedure.Proposers, id))
	})
	switch {
	case !votes(author):
	case len(mediators) > 0:
		author = mediators[0]
	case proposal.NoConsent || feasible.PartyOf(c.s, author).Policy != nil:
		noConsent = true
	}
	return author, noConsent
}

// isAsked reports whether a capital has a vote on a draft.
func isAsked(c *terms.Charter, draft *terms.Draft, id string) bool {
	return slices.Contains(c.Reserved(draft.Terms), id) ||
		slices.ContainsFunc(c.Procedure(draft.Procedure).Stages, func(x terms.Stage) bool { return slices.Contains(x.Members, id) })
}

// addDraft adds a working text with the present values of a plan.
//
// The page's "Add a draft" does this. "Show this text" and "New form" also make working texts.
func (c *Conference) addDraft(f *sourceFile, plan string) (string, error) {
	return c.addWorkingText(f, plan, c.valuesOf(plan, differing(c.s.Plan(plan).Draft.Terms, c.textOf(plan))))
}

// table makes a paper of a working text, with the values that the page shows: those of bargainers, too.
func (c *Conference) table(f *sourceFile, plan string) error {
	if !c.s.Plan(plan).Working {
		return errors.New("this plan has already been proposed")
	}
	f.remove("plans", plan, "working")
	if !c.isBargained(plan) {
		return nil
	}
	return c.setValues(f, plan, c.valuesOf(plan, differing(c.s.Plan(plan).Draft.Terms, c.textOf(plan))))
}

// discard removes a working text, with the script's moves on it. It returns the plan that the text
// was based on, or "".
func (c *Conference) discard(f *sourceFile, plan string) (string, error) {
	if !c.s.Plan(plan).Working || len(c.s.Plans) == 1 {
		return "", errors.New("only a private draft can be discarded, and at least one plan must remain")
	}
	base := baseOf(f, plan)
	for i := range c.s.Plans {
		if id := c.s.Plans[i].ID; baseOf(f, id) == plan {
			return "", fmt.Errorf("cannot discard this draft, because %s is based on it; discard that plan first", c.words.Plan(id))
		}
	}
	if steps := stepsAbout(c.s, plan); len(steps) == len(c.s.Script) {
		f.remove("script")
	} else {
		for _, i := range slices.Backward(steps) {
			f.remove("script", strconv.Itoa(i))
		}
	}
	f.remove("plans", plan)
	return base, nil
}

// baseOf returns the plan that a plan is based on, or "".
func baseOf(f *sourceFile, plan string) string {
	_, base := f.find("plans", plan, "based_on")
	return strings.Trim(base, `"'`)
}

// takeFile replaces the file by another version of it, such as that of a [Way]. If a paper has other
// values there, they go where a press would put them. It returns the plan to show in place of plan.
func (c *Conference) takeFile(ctx context.Context, f *sourceFile, file, plan string) (string, error) {
	f.replace(file)
	if err := c.removeIdleRepairs(f); err != nil {
		return "", err
	}
	for _, id := range slices.DeleteFunc(c.plans(), func(id string) bool { return !c.isTabled(id) }) {
		now, err := f.play(ctx)
		if err != nil {
			return "", err
		} else if now.s.Plan(id) == nil {
			continue
		}
		switch changed := differing(c.saidText(id), now.saidText(id)); {
		case changed == nil:
		case differing(c.s.Plan(id).Draft.Terms, now.s.Plan(id).Draft.Terms) == nil: // only its amendments differ
		case now.needsCopy(id) && c.needsCopy(id):
			values, old := map[string]string{}, map[string]string{}
			for _, term := range changed {
				values[term], old[term] = written(feasible.ValueIn(now.saidText(id), term)), written(feasible.ValueIn(c.saidText(id), term))
			}
			if err := now.setValues(f, id, old); err != nil {
				return "", err
			}
			if plan, err = now.addWorkingText(f, id, values); err != nil {
				return "", err
			}
		default:
			now.markChanged(f, id)
		}
	}
	return plan, nil
}

// removeIdleRepairs removes from a changed file the steps that ended the faults which it no longer has.
func (c *Conference) removeIdleRepairs(f *sourceFile) error {
	s, err := f.parse()
	if err != nil {
		return err
	}
	steps := faultfile.Steps{File: &faultfile.File{Text: f.text, Scenario: s}, Places: f.places()}
	changed, err := steps.WithoutIdleRepairs(&faultfile.File{Scenario: c.s})
	if err != nil {
		return err
	}
	kept, err := changed.KeepTimes(s.Seed)
	if err != nil {
		return err
	}
	f.replace(kept.Text)
	return nil
}

// saidText returns the text of a plan without the amendments of bargainers.
func (c *Conference) saidText(plan string) []terms.Setting {
	if c.isBargained(plan) {
		return c.s.Plan(plan).Draft.Terms
	}
	return c.textOf(plan)
}
