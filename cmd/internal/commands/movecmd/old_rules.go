package movecmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// Rules versions up to 5 let a call or an expulsion get round a veto, and a cluster keeps its version.
// So the commands try such a move on a copy of the state, and do not send it if it would.

// checkExpulsion refuses an expulsion that would pass a vote.
func checkExpulsion(ctx context.Context, s *connect.Session, id string) error {
	r, err := rehearse(ctx, s)
	if err != nil {
		const told = "nothing was sent: cannot read the record to check whether expelling %s would adopt a plan: %v\n" +
			"Check the nodes with %s, or allow more time with --wait"
		return &console.Failure{Status: sim.StatusUnknown, Text: fmt.Sprintf(told, id, s.UserError(err), s.Command("status"))}
	}
	if r == nil {
		return nil
	}
	if plans := r.passedByExpulsion(id); len(plans) > 0 {
		const told = "nothing was sent: expelling %s would pass the vote on %s\n" +
			"Wait until the vote has closed, or have the proposer withdraw the plan"
		return &console.Failure{Status: sim.StatusFailed, Text: fmt.Sprintf(told, id, console.And(plans))}
	}
	return nil
}

// checkCall refuses a call that would pass a vote before a veto holder has answered.
func checkCall(ctx context.Context, s *connect.Session, m *terms.Move) error {
	latest := new(*s)
	_, latest.Reader = s.FurthestNode(ctx)
	r, err := rehearse(ctx, latest)
	if r == nil {
		return err
	}
	caller := cmp.Or(m.Capital, s.Config.Capital)
	if isRepeat := m.Number != 0 && m.Number <= r.numbers[caller]; isRepeat {
		return nil
	}
	if holders := r.passedOverByCall(m.Plan, caller); len(holders) > 0 {
		const told = "nothing was sent: %s can still veto %s\nWait for that vote, or for the deadline. To see it, run %s"
		return &console.Failure{Status: sim.StatusFailed,
			Text: fmt.Sprintf(told, console.And(holders), m.Plan, advice.CommandOn("plan", m.Plan, s.Flags()...))}
	}
	return nil
}

// rehearsal is a copy of a cluster's state, on which moves need no signature.
type rehearsal struct {
	state *terms.State
	last  terms.Move // of the record

	numbers map[string]uint64 // by capital: that of its last move in the record; the state counts only those of an excerpt
}

func newRehearsal() *rehearsal {
	return &rehearsal{numbers: map[string]uint64{}, state: terms.New(terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }})}
}

// rehearse replays the moves on the open plans. It returns nil if there is none.
func rehearse(ctx context.Context, s *connect.Session) (*rehearsal, error) {
	now, err := s.Reader.State(ctx, node.Local)
	if err != nil {
		return nil, err
	}
	open := slices.DeleteFunc(now.Plans, func(v terms.PlanView) bool { return v.Outcome != terms.Open })
	if len(open) == 0 {
		return nil, nil
	}
	excerpt, err := s.Excerpt(ctx, connect.FocusOn(open...), node.Local)
	if err != nil {
		return nil, err
	}
	r := newRehearsal()
	for i := range excerpt {
		r.state.Follow(&excerpt[i])
		r.last = excerpt[i].Move
		r.numbers[r.last.Capital] = r.last.Number
	}
	return r, nil
}

// after returns the state after some moves. A move without a time is made now.
func (r *rehearsal) after(moves ...terms.Move) *terms.State {
	state := r.state.Clone()
	for _, m := range moves {
		m.Conference, m.History = r.last.Conference, r.last.History
		m.Number, m.Time = state.LastNumber(m.Capital)+1, cmp.Or(m.Time, state.Now())
		state.Apply(&m)
	}
	return state
}

// hasPassed reports whether the stage in which a plan was open has passed in a later state.
func hasPassed(before *terms.PlanView, later *terms.State) bool {
	after := later.Outline(before.ID)
	return after.Outcome == terms.Adopted || after.Stage != before.Stage
}

// passedByExpulsion returns the plans whose stage passes because a capital is expelled: at once or, over its no,
// at the deadline. Other vetoes do not count, or a stolen key could always block its own expulsion.
func (r *rehearsal) passedByExpulsion(id string) (plans []string) {
	var expulsion []terms.Move
	for _, x := range r.state.Members() {
		expulsion = append(expulsion, terms.Move{Verb: terms.VerbExpel, Capital: x.ID, Against: id})
	}
	expelled := &rehearsal{state: r.after(expulsion...), last: r.last}
	for _, v := range r.state.Plans() {
		if v.Outcome != terms.Open {
			continue
		}
		passes := hasPassed(&v, expelled.state)
		if !passes && v.Closes != 0 && slices.Contains(v.Tally.Object, id) {
			deadline := terms.Move{Verb: terms.VerbClock, Capital: id, Time: v.Closes}
			passes = hasPassed(&v, expelled.after(deadline)) && !hasPassed(&v, r.after(deadline))
		}
		if passes {
			plans = append(plans, v.ID)
		}
	}
	return plans
}

// passedOverByCall returns the veto holders without whose vote a call would pass a stage. A stage without a deadline
// has none: only a call can close it, and a cluster cannot add callers.
func (r *rehearsal) passedOverByCall(plan, caller string) (holders []string) {
	v, _ := r.state.Plan(plan)
	if v.Outcome != terms.Open || v.Closes == 0 || len(r.state.Charter().ProcedureOf(&v).Callers) > 0 {
		return nil
	}
	called := r.after(terms.Move{Verb: terms.VerbCall, Capital: caller, Plan: plan, Version: v.Version})
	if !hasPassed(&v, called) {
		return nil
	}
	for _, id := range v.Tally.Absent {
		isAway := r.state.HasLeft(id) || r.state.IsExpelled(id)
		consentsInTheEnd := called.Holds(terms.Condition{Consented: []string{id}, To: plan}) // its condition was met by the call
		isAwaited := !isAway && !consentsInTheEnd
		if isAwaited && id != caller && r.state.MayVeto(plan, id) {
			holders = append(holders, id)
		}
	}
	return holders
}
