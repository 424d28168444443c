package connect

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// ownNodeTime is how long parley plan waits for the capital's own node before it asks the others.
// That is enough to find a relay.
const ownNodeTime = 3 * time.Second

// ReadPlan is like readAnyPlan. If a local read finds no such plan, it says that the id can be right all the same.
func ReadPlan(ctx context.Context, e *console.Env, c *cli.Context, s *Session, id string) (api.PlanAnswer, error) {
	a, err := readAnyPlan(ctx, e, c, s, id)
	p, isProblem := errors.AsType[*api.Problem](err)
	_, isFailure := errors.AsType[*console.Failure](err)
	if isMissing := isFailure || isProblem && p.Code == api.CodeNotFound; !isMissing {
		return a, err
	}
	hint := s.PlanHint(ctx, id)
	switch {
	case s.Consistency == node.Local:
		return a, &console.Failure{Status: sim.StatusFailed, Text: s.notReadLocally(ctx, id) + hint}
	case hint != "":
		return a, &console.Failure{Status: sim.StatusFailed, Text: fmt.Sprintf("unknown plan %.64q%s", id, hint)}
	}
	return a, err
}

// PlanHint returns "; did you mean truce?" if the record has no plan with an id, but has a similar one. Otherwise it returns "".
func (s *Session) PlanHint(ctx context.Context, id string) string {
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	state, err := s.Reader.State(ctx, s.Consistency)
	if _, found := PlanIn(&state, id); found || err != nil {
		return ""
	}
	var names []string
	for _, v := range state.Plans {
		if names = append(names, v.ID); v.Title != "" {
			names = append(names, v.Title)
		}
	}
	return text.OneLine(console.DidYouMean(id, names, ""))
}

// notReadLocally says that a local read found no such plan. It advises a read from the leader only if that works.
func (s *Session) notReadLocally(ctx context.Context, id string) string {
	if s.fromDisk != nil {
		return fmt.Sprintf("plan %.64q not found in the stopped cluster's record. Check the id", id)
	}
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	step := "Try again without --local, or check the id"
	if _, err := s.Reader.Capitals(ctx, node.Linearizable); err != nil {
		step = "Check the id"
	}
	return fmt.Sprintf("plan %.64q not found on this node, whose copy may be stale. %s", id, step)
}

// readAnyPlan reads a plan for a person. It prefers the capital's own node, since that node gives a
// consent without a version to the text that it has shown. It says so if another node has answered.
func readAnyPlan(ctx context.Context, e *console.Env, c *cli.Context, s *Session, id string) (api.PlanAnswer, error) {
	if !s.actsForOne() {
		return s.readPlanForNobody(ctx, id)
	}
	if s.At == "" {
		own, cancel := context.WithTimeout(ctx, min(ownNodeTime, c.Duration("wait")/2))
		defer cancel()
		a, err := s.OwnInterface().Plan(own, id, s.Consistency)
		var p *api.Problem
		if err == nil || errors.As(err, &p) && p.Code == api.CodeNotFound {
			return a, err
		}
	}
	a, err := s.Reader.Plan(ctx, id, s.Consistency)
	if err == nil && a.Capital != s.Config.Capital {
		flags := append([]string{"--version", strconv.Itoa(a.Plan.Version)}, s.As(s.Config.Capital)...)
		e.PrintErr("parley: the plan was read from %s's node instead of %s's. To consent to exactly this version, run %s",
			a.Capital, s.Config.Capital, advice.CommandOn("consent", a.Plan.ID, flags...))
	}
	return a, err
}

// readPlanForNobody takes a plan from the state. The session has the keys of all capitals, so
// the node that was asked for this one plan would note that its own capital has read it.
func (s *Session) readPlanForNobody(ctx context.Context, id string) (api.PlanAnswer, error) {
	state, err := s.Reader.StateFor(ctx, id, s.Consistency)
	if err != nil {
		return api.PlanAnswer{}, err
	}
	plan, found := PlanIn(&state, id)
	if !found {
		return api.PlanAnswer{}, &console.Failure{Status: sim.StatusFailed,
			Text: fmt.Sprintf("plan %.64q not found on %s's node. To list the plans, run %s", id, state.Capital, s.Command("plans"))}
	}
	return api.PlanAnswer{ReadInfo: state.ReadInfo, Plan: plan}, nil
}

func PlanIn(state *api.State, id string) (plan terms.PlanView, found bool) {
	i := slices.IndexFunc(state.Plans, func(p terms.PlanView) bool { return p.ID == id })
	if i < 0 {
		return plan, false
	}
	return state.Plans[i], true
}

// actsForOne reports whether it is clear which capital the user speaks for.
func (s *Session) actsForOne() bool { return s.Named || len(s.Configs)+len(s.unusableCapitals()) <= 1 }

// ReadOpenPlans reads each open plan of a state again at the capital's own node, which then knows
// what the capital has seen. It keeps a plan of which that node has only an earlier version.
func (s *Session) ReadOpenPlans(ctx context.Context, state *api.State) {
	ctx, cancel := context.WithTimeout(ctx, ownNodeTime)
	defer cancel()
	for i, plan := range state.Plans {
		if !s.actsForOne() || plan.Outcome != terms.Open {
			continue
		}
		a, err := s.OwnInterface().Plan(ctx, plan.ID, node.Local)
		if err == nil && a.Plan.Version > plan.Version {
			state.Plans[i] = a.Plan
		}
	}
}

// VersionForAll returns the current version of a plan if the user has named the whole cluster's directory, and so
// plays every capital. Otherwise it returns 0. It waits for no leader.
func (s *Session) VersionForAll(ctx context.Context, id string) int {
	if s.Folder == "" {
		return 0
	}
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	state, _ := s.latestReader().StateFor(ctx, id, node.Local) // if no node answers, the move will say so
	held := append(console.NamesOf(s.Configs, func(x *host.Config) string { return x.Capital }), s.unusableCapitals()...)
	isElsewhere := func(x api.CapitalView) bool { return !x.Expelled && !slices.Contains(held, x.ID) }
	if slices.ContainsFunc(state.Capitals, isElsewhere) {
		return 0
	}
	plan, _ := PlanIn(&state, id)
	return plan.Version
}
