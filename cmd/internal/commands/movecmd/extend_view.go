package movecmd

import (
	"context"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
)

const (
	// followerLag is how long a healthy node may need to receive what was committed just before a command.
	followerLag = 100 * time.Millisecond
	// lateAnswer is the time after which a node's first answer no longer tells what it had when the command began.
	lateAnswer = time.Second
)

// ownView is what a capital's own node had when "parley extend" began. The move agrees to nothing else.
type ownView struct {
	state  api.State
	later  *api.State // a state with moves that the node has received since, or nil
	isLate bool       // the node has answered so late that state can have such moves, too
	err    error      // why the node has not answered
}

// readOwnView reads the state of the capital's own node. It gives the node a moment to apply what was
// committed just before the command, but does not wait for a quorum.
func readOwnView(ctx context.Context, c *cli.Context, own *api.Client, began time.Time) (v ownView) {
	ctx, cancel := context.WithTimeout(ctx, agendaTime+connect.LookUpTime)
	defer cancel()
	if v.state, v.err = own.State(ctx, node.Local); v.err != nil {
		return v
	}
	atStart, _ := own.Status(ctx) // without it, no entry counts as stored
	v.isLate = time.Since(began) > lateAnswer
	brief, cancelBrief := context.WithTimeout(ctx, min(agendaTime, c.Duration("wait")/4))
	defer cancelBrief()
	latest, err := own.State(brief, node.Linearizable)
	switch {
	case err != nil, latest.Sequence == v.state.Sequence:
	case time.Since(began) <= followerLag, hadStored(ctx, own, &atStart, latest.AppliedIndex):
		v.state = latest
	default:
		v.later = &latest
	}
	return v
}

// hadStored reports whether a node's log had a committed entry at the time of a status. A follower stores an entry
// before it learns that it is committed. Another leader could have replaced it.
func hadStored(ctx context.Context, own *api.Client, then *api.Status, index uint64) bool {
	if then.Leader == "" || index > then.LastIndex {
		return false
	}
	now, err := own.Status(ctx)
	return err == nil && now.RaftTerm == then.RaftTerm
}

// requested returns the length of the open request that a move would agree to. It is zero if there is none.
func requested(state *api.State, m *terms.Move) terms.Moment {
	for _, p := range state.Plans {
		switch a := p.Agreement; {
		case m.Step != "" && a != nil:
			if i := slices.IndexFunc(a.Delays, func(d terms.Delay) bool { return d.Step == m.Step }); i >= 0 {
				return a.Delays[i].For
			}
		case m.Step != "" || p.ID != m.Plan:
		case p.MoreTime != nil:
			return p.MoreTime.For
		case a != nil && a.Extension != nil && !m.ExtendsVote():
			return a.Extension.For
		}
	}
	return terms.Moment{}
}

// fixedDuration returns the duration of the agreement that a move extends, or 0. The record ends with the view.
func (v *ownView) fixedDuration(record []terms.Entry, m *terms.Move, zone terms.Zone) terms.Duration {
	plan, _ := connect.PlanIn(&v.state, m.Plan)
	if m.Step != "" || m.ExtendsVote() || plan.Agreement == nil {
		return 0
	}
	for i := range slices.Backward(record) {
		if x := &record[i]; x.Move.Verb == terms.VerbPropose && x.Move.Plan == m.Plan && !x.Result.Refused {
			return x.Move.Draft.FixedDuration(plan.Terms, max(plan.Agreement.Until, v.state.Now), zone)
		}
	}
	return 0
}
