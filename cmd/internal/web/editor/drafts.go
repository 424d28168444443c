package editor

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// Outside an exercise, a press on a value changes only a private draft. A new one is based on the plan on the screen,
// and has its obligations. It gets none of the script's moves on that plan, and changes no other plan's outcome.

// needsCopy reports whether a press must leave a plan as it is. It changes only a private draft that is no party's
// assumed position, and that neither a scripted move nor another plan depends on.
func needsCopy(c *recap.Conference, plan string) bool {
	s := c.Scenario
	p, steps := s.Plan(plan), stepsAbout(s, plan)
	isAnswered := len(steps) > 1 || len(steps) == 1 && s.Script[steps[0]].Move.Verb != terms.VerbPropose
	if !p.Working || isAnswered || len(p.Draft.Replaces)+len(s.Rivals(plan)) > 0 {
		return true
	}
	m := proposal(c, plan)
	return m != nil && !m.NoConsent && isAsked(&s.Charter, &p.Draft, m.Capital) && feasible.PartyOf(s, m.Capital).Policy != nil
}

// press gives terms other values, as the file writes them; "" leaves a term out. It returns the private draft
// that then has these values.
func (e *Engine) press(ctx context.Context, q *question, end *recap.Conference, f *sourceFile, typed map[string]string) (string, error) {
	plan, values := q.Change.Plan, map[string]string{}
	for _, term := range slices.Sorted(maps.Keys(typed)) {
		value, err := readValue(q.s, term, typed[term])
		if err != nil {
			return "", err
		}
		values[term] = value
	}
	if needsCopy(end, plan) {
		return e.addDraft(ctx, q, f, values)
	}
	if err := setValues(end, f, plan, typed); err != nil {
		return "", err
	}
	if changes, err := e.changesOthers(ctx, q, f, plan); err != nil || !changes {
		return plan, err
	}
	*f = *q.file() // the file can name this draft in a condition, so it stays as it is
	return e.addDraft(ctx, q, f, values)
}

// addDraft adds a private draft with the terms on the screen, and some other values.
func (e *Engine) addDraft(ctx context.Context, q *question, f *sourceFile, values map[string]string) (string, error) {
	end, err := q.end(ctx)
	if err != nil {
		return "", err
	}
	seen := q
	if q.paper {
		seen = q.unbargained()
	}
	shown, err := e.shown(ctx, seen)
	if err != nil {
		return "", err
	}
	draft, err := addWorkingText(end, f, q.Change.Plan, versionOf(shown, q.Change.Plan, q.Change.Version), values)
	if err != nil {
		return "", err
	}
	return draft, e.setApart(ctx, q, f, draft)
}

// shown returns the end of the run that the board shows: that on nodes, if the script has faults.
func (e *Engine) shown(ctx context.Context, q *question) (*recap.Conference, error) {
	if !q.s.HasFaults() || e.player == nil {
		return q.end(ctx)
	}
	run, err := e.onNodes(ctx, q)
	if err != nil {
		return nil, err
	}
	return after(q.s, run.Report), nil
}

// versionOf returns the terms of one version of a plan; for 0, of the last.
func versionOf(c *recap.Conference, plan string, version int) []terms.Setting {
	if version == 0 {
		return textOf(c, plan)
	}
	now := recap.NewConference(c.Scenario)
	for i := 0; i < len(c.Record) && now.State.Version(plan) < version; i++ {
		now.Take(&c.Record[i])
	}
	return textOf(now, plan)
}

// addWorkingText adds a copy of a plan with the terms of one of its versions and some other values, and returns its id.
// The copy is proposed when the plan is, if the plan is.
func addWorkingText(c *recap.Conference, f *sourceFile, base string, version []terms.Setting, values map[string]string) (string, error) {
	s, draft := c.Scenario, &c.Scenario.Plan(base).Draft
	own := map[string]string{}
	for _, term := range differing(draft.Terms, version) {
		own[term] = written(feasible.ValueIn(version, term))
	}
	maps.Copy(own, values)
	var set, without []string
	for _, term := range slices.Sorted(maps.Keys(own)) {
		if own[term] != "" {
			set = append(set, f.places().Setting(term, own[term]))
		} else if feasible.ValueIn(draft.Terms, term) != nil {
			without = append(without, scenarios.WriteText(term))
		}
	}
	id, title := nextPlan(s, "Draft")
	keys := []string{"title: " + title, "based_on: " + scenarios.WriteText(base), "working: true"}
	if len(draft.Replaces) > 0 {
		keys = append(keys, "replaces: []")
	}
	if len(draft.RivalOf) > 0 {
		keys = append(keys, "rival_of: []")
	}
	if set != nil {
		keys = append(keys, "terms: {"+strings.Join(set, ", ")+"}")
	}
	if without != nil {
		keys = append(keys, "without: ["+strings.Join(without, ", ")+"]")
	}
	keys = append(keys, f.places().Obligations(base, namesInCopy(s, base, id))...)
	edits := []edit.Edit{{Path: []string{"plans", id}, Values: []string{"{" + strings.Join(keys, ", ") + "}"}, Last: true}}
	if proposal := proposal(c, base); proposal != nil {
		by, noConsent := neutralProposer(c, proposal)
		step := fmt.Sprintf("at: %s, propose: %s, by: %s", s.WriteTime(proposal.Time.Sub(s.Start)), id, scenarios.WriteText(by))
		if noConsent {
			step += ", consents: false"
		}
		edits = append(edits, edit.Edit{Path: []string{"script", strconv.Itoa(len(s.Script))}, Values: []string{"{" + step + "}"}})
	}
	f.change(edits...)
	return id, nil
}

// namesInCopy returns the ids that a plan and its obligations have in its copy. No two plans can share an obligation's id.
func namesInCopy(s *model.Scenario, base, copy string) map[string]string {
	names, ids := map[string]string{base: copy}, idsOf(s)
	for _, step := range s.Plan(base).Draft.Steps {
		if names[step.ID] == "" {
			names[step.ID] = ids.New(cmp.Or(step.Title, step.ID)+" "+copy, copy+"-step")
		}
	}
	return names
}

// pressed returns the scenario that a press makes if it gives some terms of a plan their values in a
// text, and the plan that then has them. It is much faster than to edit and parse the file, and
// can lack the moves on other plans.
func pressed(c *recap.Conference, plan string, settings []terms.Setting, changed ...string) (*model.Scenario, string) {
	if !needsCopy(c, plan) {
		return alone(edited(c, c.Scenario, plan, settings, changed...), plan), plan
	}
	s := *c.Scenario
	id, title := nextPlan(&s, "Draft")
	names := namesInCopy(&s, plan, id)
	renamed := func(old string) string { return cmp.Or(names[old], old) }
	draft := terms.Rewriter{Plan: renamed, Visit: func(c *terms.Condition) { c.Step = renamed(c.Step) }}.Draft(s.Plan(plan).Draft)
	draft.Title, draft.Terms, draft.Replaces, draft.RivalOf = title, settings, nil, nil
	for i := range draft.Steps {
		draft.Steps[i].ID = renamed(draft.Steps[i].ID)
	}
	s.Plans, s.Script = append(slices.Clip(s.Plans), model.Plan{ID: id, Draft: draft, Working: true}), slices.Clone(s.Script)
	if proposal := proposal(c, plan); proposal != nil {
		at := proposal.Time.Sub(s.Start)
		by, noConsent := neutralProposer(c, proposal)
		s.Script = append(s.Script, model.Step{At: &model.Span{Min: at, Max: at}, By: []string{by},
			Move: &terms.Move{Verb: terms.VerbPropose, Plan: id, NoConsent: noConsent}})
	}
	return alone(&s, id), id
}

// setApart keeps the simulated vote on a new draft from changing another plan, as it can if a step waits for any veto.
// The vote then comes after all other moves or, if that does not help, not at all.
func (e *Engine) setApart(ctx context.Context, before *question, f *sourceFile, draft string) error {
	if changes, err := e.changesOthers(ctx, before, f, draft); err != nil || !changes {
		return err
	}
	end, err := before.end(ctx)
	if err != nil {
		return err
	}
	s, _ := f.parse()
	steps := stepsAbout(s, draft)
	if len(steps) == 0 || len(end.Record) == 0 {
		return nil
	}
	step, later := strconv.Itoa(steps[0]), end.Record[len(end.Record)-1].Move.Time.Sub(s.Start)/terms.Hour*terms.Hour+terms.Hour
	postponed := *f
	postponed.set(s.WriteTime(later), "script", step, "at")
	if changes, err := e.changesOthers(ctx, before, &postponed, draft); err == nil && !changes {
		*f = postponed
		return nil
	}
	f.remove("script", step)
	f.note = "No vote on this draft is simulated, because the script would react to it and change another plan."
	return nil
}

// changesOthers reports whether a plan other than a draft fares otherwise in a changed file. The board asks for
// the same runs next, so they cost nothing more.
func (e *Engine) changesOthers(ctx context.Context, before *question, f *sourceFile, draft string) (bool, error) {
	if _, err := f.parse(); err != nil {
		return false, err
	}
	now := &question{Text: f.text}
	now.read(f.readings)
	var fates [2][]string
	for i, q := range []*question{before, now} {
		direct, err := q.end(ctx)
		if err != nil {
			return false, err
		}
		shown, err := e.shown(ctx, q)
		if err != nil {
			return false, err
		}
		for _, p := range before.s.Plans {
			if p.ID != draft {
				v, _ := direct.State.Plan(p.ID) // on nodes, any entry can shift a time by some seconds
				fates[i] = append(fates[i], fmt.Sprintln(v.DecidedAt, standingOf(direct, p.ID), standingOf(shown, p.ID)))
			}
		}
	}
	return !slices.Equal(fates[0], fates[1]), nil
}

func standingOf(c *recap.Conference, plan string) string {
	v, _ := c.State.Plan(plan)
	if v.Agreement == nil {
		return fmt.Sprintln(v.Outcome, v.Version)
	}
	return fmt.Sprintln(v.Outcome, v.Version, v.Agreement.Status)
}
