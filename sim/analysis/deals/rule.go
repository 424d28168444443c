package deals

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
)

// lastStage returns the last stage of the procedure.
func (m *space) lastStage() *terms.Stage { return &m.procedure.Stages[len(m.procedure.Stages)-1] }

// setVotes prepares the votes. A capital with a score sheet goes by it, also without a policy.
func (m *space) setVotes(ctx context.Context) error {
	calls, err := m.calls(ctx)
	if err != nil {
		return err
	}
	parties := m.scenario.Parties
	goesBySheet := func(i int) bool { return parties[i].Policy == nil && m.isJudged(parties[i].Capital) }
	m.vote = feasible.NewVote(m.scenario, m.plan, m.procedure, calls).With(goesBySheet)
	m.hopeful = m.vote.With(func(i int) bool { return !m.isJudged(parties[i].Capital) })
	return nil
}

// calls returns the calls of the plan's vote. It plays the scenario only if the script has one.
func (m *space) calls(ctx context.Context) ([]feasible.Call, error) {
	isCall := func(step model.Step) bool { return step.Move != nil && step.Move.Verb == terms.VerbCall }
	if !slices.ContainsFunc(m.scenario.Script, isCall) {
		return nil, nil
	}
	talks, err := briefing.Play(ctx, m.scenario)
	if err != nil {
		return nil, err
	}
	return talks.Calls(m.plan), nil
}

// isJudged reports whether the file says what a capital with a vote accepts.
func (m *space) isJudged(capital string) bool {
	_, known := m.judgeOf[capital]
	return known
}

// reservedTerms returns the reserved terms of a deal, each of which counts as a broken condition.
// For nil, it returns all that a deal can set.
func (m *space) reservedTerms(broken set) (ids []string) {
	for i, c := range m.conditions {
		if c.kind == reserved && (broken == nil || broken.has(i)) {
			ids = append(ids, c.tests[0].Term)
		}
	}
	return ids
}

// passes reports whether a deal that breaks some conditions passes all stages, and whether it does
// if the capitals consent of which the file does not say what they accept. Else these answer as in
// the script, and a program objects.
func (m *space) passes(broken set) (asInRun, ifConsent bool) {
	stances := slices.Repeat([]policy.Stance{policy.Accepts}, len(m.judges))
	for _, kind := range []string{walkAway, need, redLine} { // the last decides
		for i, c := range m.conditions {
			if c.kind == kind && broken.has(i) {
				if stances[c.judge] = policy.Refuses; kind == need {
					stances[c.judge] = policy.HoldsBack
				}
			}
		}
	}
	stance := func(other policy.Stance) func(int) policy.Stance {
		return func(party int) policy.Stance {
			if j, known := m.judgeOf[m.scenario.Parties[party].Capital]; known {
				return stances[j]
			}
			return other
		}
	}
	ids := m.reservedTerms(broken)
	return m.vote.Passes(ids, stance(policy.Refuses)), m.hopeful.Passes(ids, stance(policy.Accepts))
}

// unscored returns the capitals that can vote, although the file does not say what they accept.
func (m *space) unscored() (all []string) {
	var text []terms.Setting
	for _, id := range m.reservedTerms(nil) {
		text = append(text, terms.Setting{Term: id})
	}
	var asked []string
	for _, stage := range slices.Backward(m.procedure.Stages) {
		asked = append(asked, stage.Members...)
	}
	for _, id := range append(asked, m.scenario.Charter.Reserved(text)...) {
		if !m.isJudged(id) && !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	return all
}
