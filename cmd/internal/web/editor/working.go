package editor

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// No click on a value changes a tabled paper. What it tries goes into a working text, which the page calls a private
// draft: see drafts.go.

// isTabled reports whether a plan was proposed as a paper.
func isTabled(c *recap.Conference, plan string) bool {
	return c.State.Version(plan) > 0 && !c.Scenario.Plan(plan).Working
}

// stepsAbout returns the indexes of the script's moves on a plan.
func stepsAbout(s *model.Scenario, plan string) (all []int) {
	for i, step := range s.Script {
		if step.Move != nil && step.Move.Plan == plan {
			all = append(all, i)
		}
	}
	return all
}

// proposal returns the move with which the script last proposed a plan, or nil.
func proposal(c *recap.Conference, plan string) *sim.Played {
	for _, item := range slices.Backward(c.Timeline) {
		if m := item.Move; item.Kind == sim.ItemMove && m.Verb == terms.VerbPropose && m.Plan == plan && m.Code == "" && !m.Policy {
			return m
		}
	}
	return nil
}

// valuesOf returns the present values of some terms in a plan, as [Change.Set] has them.
func valuesOf(c *recap.Conference, plan string, ids []string) map[string]string {
	values, settings := map[string]string{}, textOf(c, plan)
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

// nextPlan names a new plan with a noun and a number.
func nextPlan(s *model.Scenario, noun string) (id, title string) {
	isTaken := func(p model.Plan) bool { return p.Draft.Title == title }
	for n := len(s.Plans) + 1; title == "" || slices.ContainsFunc(s.Plans, isTaken); n++ {
		title = fmt.Sprint(noun, " ", n)
	}
	return idsOf(s).New(title, ""), title
}

// alone takes the proposals of other plans out of a scenario, if they cannot affect a plan: the script
// has only proposals at fixed times, no plan replaces another or has a rival, and the plan waits for no condition.
func alone(s *model.Scenario, plan string) *model.Scenario {
	if slices.ContainsFunc(s.Plans, func(p model.Plan) bool { return len(p.Draft.Replaces)+len(p.Draft.RivalOf) > 0 }) {
		return s
	}
	if d := &s.Plan(plan).Draft; len(d.Requires)+len(d.Steps)+len(d.LongestOf) == 0 && !s.Bargains() && !slices.ContainsFunc(s.Script, func(x model.Step) bool {
		return x.Move == nil || x.Move.Verb != terms.VerbPropose || x.When != nil || x.At == nil || x.At.IsRange()
	}) {
		s.Script = slices.DeleteFunc(s.Script, func(x model.Step) bool {
			return x.Move.Plan != plan && (s.Plan(x.Move.Plan).Working || !isAsked(&s.Charter, d, x.By[0])) // its own paper tells what suits a party
		})
	}
	return s
}

// neutralProposer returns who proposes the copy of a plan. To propose is to consent, but a working
// text must be judged by the limits of all. So a capital without a vote proposes it, or the author
// of the paper leaves its answer to its policy, if it has one.
//
// Only a plan that the script proposes can be run, so each working text gets a proposal, which exists only for
// the simulation. If its proposer has a vote, "consents: false" keeps the proposal from counting as a consent.
func neutralProposer(c *recap.Conference, proposal *sim.Played) (id string, noConsent bool) {
	draft := &c.Scenario.Plan(proposal.Plan).Draft
	procedure, author := c.Scenario.Charter.Procedure(draft.Procedure), proposal.Capital
	votes := func(id string) bool { return isAsked(&c.Scenario.Charter, draft, id) }
	mediators := capitalsThat(&c.Scenario.Charter, func(id string) bool {
		return c.Scenario.Charter.Capital(id).Role == terms.Mediator && !votes(id) && (procedure.Proposers == nil || slices.Contains(procedure.Proposers, id))
	})
	switch {
	case !votes(author):
	case len(mediators) > 0:
		author = mediators[0]
	default:
		noConsent = true
	}
	return author, noConsent
}

// isAsked reports whether a capital has a vote on a draft.
func isAsked(c *terms.Charter, draft *terms.Draft, id string) bool {
	return slices.Contains(c.Reserved(draft.Terms), id) ||
		slices.ContainsFunc(c.Procedure(draft.Procedure).Stages, func(x terms.Stage) bool { return slices.Contains(x.Members, id) })
}

// table makes a paper of a working text, with the values that the page shows: those of bargainers, too.
func table(c *recap.Conference, f *sourceFile, plan string) error {
	if !c.Scenario.Plan(plan).Working {
		return errors.New("this plan has already been proposed")
	}
	f.remove("plans", plan, "working")
	if !isBargained(c, plan) {
		return nil
	}
	return setValues(c, f, plan, valuesOf(c, plan, differing(c.Scenario.Plan(plan).Draft.Terms, textOf(c, plan))))
}

// discard removes a working text, with the script's moves on it. It returns the plan that the text
// was based on, or "".
func discard(c *recap.Conference, f *sourceFile, plan string) (string, error) {
	if !c.Scenario.Plan(plan).Working || len(c.Scenario.Plans) == 1 {
		return "", errors.New("only a private draft can be discarded, and at least one plan must remain")
	}
	base := baseOf(f, plan)
	for i := range c.Scenario.Plans {
		if id := c.Scenario.Plans[i].ID; baseOf(f, id) == plan {
			return "", fmt.Errorf("cannot discard this draft, because %s is based on it; discard that plan first", c.Wording.Plan(id))
		}
	}
	file := faultfile.Steps{File: &faultfile.File{Text: f.text, Scenario: c.Scenario}, Places: f.places()}
	for _, e := range file.SetRivals(plan, nil) {
		f.change(e)
	}
	if steps := stepsAbout(c.Scenario, plan); len(steps) == len(c.Scenario.Script) {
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

// saidText returns the text of a plan without the amendments of bargainers.
func saidText(c *recap.Conference, plan string) []terms.Setting {
	if isBargained(c, plan) {
		return c.Scenario.Plan(plan).Draft.Terms
	}
	return textOf(c, plan)
}
