package editor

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

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// A tabled paper never changes. What the page tries goes into a working text: a plan that is based
// on the paper, and is proposed at the same time.

// isTabled reports whether a plan was proposed as a paper.
func isTabled(c *recap.Conference, plan string) bool {
	return c.State.Version(plan) > 0 && !c.Scenario.Plan(plan).Working
}

// needsCopy reports whether a plan is a paper, or what is assumed of a party, and whether its copy would be
// played alike. A copy gets neither the steps of a plan nor the script's later moves on it.
func needsCopy(c *recap.Conference, plan string) bool {
	proposal := proposal(c, plan)
	if proposal == nil || c.State.Version(plan) == 0 {
		return false
	}
	draft := &c.Scenario.Plan(plan).Draft
	isAssumed := !proposal.NoConsent && isAsked(&c.Scenario.Charter, draft, proposal.Capital) && feasible.PartyOf(c.Scenario, proposal.Capital).Policy != nil
	return (isTabled(c, plan) || isAssumed) && len(draft.Steps) == 0 && len(stepsAbout(c.Scenario, plan)) == 1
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

// press gives terms other values, as the file writes them; "" leaves a term out. It returns the plan
// that then has these values.
func press(c *recap.Conference, f *sourceFile, plan string, values map[string]string) (string, error) {
	if needsCopy(c, plan) {
		return addWorkingText(c, f, plan, values)
	}
	if isTabled(c, plan) && !reflect.DeepEqual(values, valuesOf(c, plan, slices.Collect(maps.Keys(values)))) {
		markChanged(c, f, plan)
	}
	return plan, setValues(c, f, plan, values)
}

// valuesOf returns the present values of some terms in a plan, as [press] takes them.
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

// markChanged says in the title of a paper that it is no longer what was tabled.
func markChanged(c *recap.Conference, f *sourceFile, plan string) {
	const mark = ", changed"
	if title := cmp.Or(c.Scenario.Plan(plan).Draft.Title, plan); !strings.HasSuffix(title, mark) {
		f.set(scenarios.WriteText(title+mark), "plans", plan, "title")
	}
}

// addWorkingText adds a copy of a plan with some other values, and returns its id.
func addWorkingText(c *recap.Conference, f *sourceFile, base string, values map[string]string) (string, error) {
	proposal := proposal(c, base)
	if proposal == nil {
		return "", errors.New("propose this plan before adding another draft of it")
	}
	var set, without []string
	for _, term := range slices.Sorted(maps.Keys(values)) {
		if value, err := readValue(c.Scenario, term, values[term]); err != nil {
			return "", err
		} else if value == "" {
			without = append(without, scenarios.WriteText(term))
		} else {
			set = append(set, scenarios.WriteText(term)+": "+value)
		}
	}
	id, title := nextPlan(c.Scenario, "Draft")
	plan := fmt.Sprintf("title: %s, based_on: %s, working: true", title, scenarios.WriteText(base))
	if len(c.Scenario.Plan(base).Draft.RivalOf) > 0 { // a private draft must not end the vote on a real plan
		plan += ", rival_of: []"
	}
	if set != nil {
		plan += ", terms: {" + strings.Join(set, ", ") + "}"
	}
	if without != nil {
		plan += ", without: [" + strings.Join(without, ", ") + "]"
	}
	by, noConsent := neutralProposer(c, proposal)
	step := fmt.Sprintf("{at: %s, propose: %s, by: %s%s}", c.Scenario.WriteTime(proposal.Time.Sub(c.Scenario.Start)), id, scenarios.WriteText(by), map[bool]string{true: ", consents: false"}[noConsent])
	f.change(edit.Edit{Path: []string{"plans", id}, Values: []string{"{" + plan + "}"}, Last: true},
		edit.Edit{Path: []string{"script", strconv.Itoa(len(c.Scenario.Script))}, Values: []string{step}})
	return id, nil
}

// nextPlan names a new plan with a noun and a number.
func nextPlan(s *model.Scenario, noun string) (id, title string) {
	isTaken := func(p model.Plan) bool { return p.Draft.Title == title }
	for n := len(s.Plans) + 1; title == "" || slices.ContainsFunc(s.Plans, isTaken); n++ {
		title = fmt.Sprint(noun, " ", n)
	}
	return idsOf(s).New(title, ""), title
}

// pressed returns the scenario that a press makes if it gives some terms of a plan their values in a
// text, and the plan that then has them. It is much faster than to edit and parse the file, and
// can lack the moves on other plans.
func pressed(c *recap.Conference, plan string, settings []terms.Setting, changed ...string) (*model.Scenario, string) {
	if !needsCopy(c, plan) {
		return alone(edited(c, c.Scenario, plan, settings, changed...), plan), plan
	}
	s, proposal := *c.Scenario, proposal(c, plan)
	copied, at := model.Plan{Draft: s.Plan(plan).Draft, Working: true}, proposal.Time.Sub(s.Start)
	copied.Draft.RivalOf = nil
	copied.ID, copied.Draft.Title = nextPlan(c.Scenario, "Draft")
	by, noConsent := neutralProposer(c, proposal)
	s.Plans = append(slices.Clip(s.Plans), copied)
	s.Script = append(slices.Clip(s.Script), model.Step{At: &model.Span{Min: at, Max: at}, By: []string{by},
		Move: &terms.Move{Verb: terms.VerbPropose, Plan: copied.ID, NoConsent: noConsent}})
	return alone(edited(c, &s, copied.ID, settings, changed...), copied.ID), copied.ID
}

// alone takes the proposals of other plans out of a scenario, if they cannot affect a plan: the script
// has only proposals at fixed times, no plan replaces another or has a rival, and the plan waits for no condition.
func alone(s *model.Scenario, plan string) *model.Scenario {
	if slices.ContainsFunc(s.Plans, func(p model.Plan) bool { return len(p.Draft.Replaces)+len(p.Draft.RivalOf) > 0 }) {
		return s
	}
	if d := &s.Plan(plan).Draft; len(d.Requires)+len(d.Steps)+len(d.LongestOf) == 0 && !s.Bargains() && !slices.ContainsFunc(s.Script, func(x model.Step) bool {
		return x.Move == nil || x.Move.Verb != terms.VerbPropose || x.When != nil || x.At == nil || x.At.Min != x.At.Max
	}) {
		s.Script = slices.DeleteFunc(s.Script, func(x model.Step) bool {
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
	case proposal.NoConsent || feasible.PartyOf(c.Scenario, author).Policy != nil:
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
func addDraft(c *recap.Conference, f *sourceFile, plan string) (string, error) {
	return addWorkingText(c, f, plan, valuesOf(c, plan, differing(c.Scenario.Plan(plan).Draft.Terms, textOf(c, plan))))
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

// takeFile replaces the file by another version of it, such as that of a [Way]. If a paper has other
// values there, they go where a press would put them. It returns the plan to show in place of plan.
func takeFile(c *recap.Conference, ctx context.Context, f *sourceFile, file, plan string) (string, error) {
	f.replace(file)
	if err := removeIdleRepairs(c, f); err != nil {
		return "", err
	}
	for _, id := range slices.DeleteFunc(plans(c), func(id string) bool { return !isTabled(c, id) }) {
		now, err := f.play(ctx)
		if err != nil {
			return "", err
		} else if now.Scenario.Plan(id) == nil {
			continue
		}
		switch changed := differing(saidText(c, id), saidText(now, id)); {
		case changed == nil:
		case differing(c.Scenario.Plan(id).Draft.Terms, now.Scenario.Plan(id).Draft.Terms) == nil: // only its amendments differ
		case needsCopy(now, id) && needsCopy(c, id):
			values, old := map[string]string{}, map[string]string{}
			for _, term := range changed {
				values[term], old[term] = written(feasible.ValueIn(saidText(now, id), term)), written(feasible.ValueIn(saidText(c, id), term))
			}
			if err := setValues(now, f, id, old); err != nil {
				return "", err
			}
			if plan, err = addWorkingText(now, f, id, values); err != nil {
				return "", err
			}
		default:
			markChanged(now, f, id)
		}
	}
	return plan, nil
}

// removeIdleRepairs removes from a changed file the steps that ended the faults which it no longer has.
func removeIdleRepairs(c *recap.Conference, f *sourceFile) error {
	s, err := f.parse()
	if err != nil {
		return err
	}
	steps := faultfile.Steps{File: &faultfile.File{Text: f.text, Scenario: s}, Places: f.places()}
	changed, err := steps.WithoutIdleRepairs(&faultfile.File{Scenario: c.Scenario})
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
func saidText(c *recap.Conference, plan string) []terms.Setting {
	if isBargained(c, plan) {
		return c.Scenario.Plan(plan).Draft.Terms
	}
	return textOf(c, plan)
}
