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

// ownView is what a capital's own node had when "parley extend" began. The move agrees to nothing else.
type ownView struct {
	state api.State
	err   error         // why the node has not answered
	began terms.Instant // when the command began, if the state is from so much later that it can have newer requests; otherwise 0
}

// readOwnView reads the state of the capital's own node. It gives the node a moment to apply what was
// committed just before the command, but does not wait for a quorum.
func readOwnView(ctx context.Context, c *cli.Context, own *api.Client, began time.Time) (v ownView) {
	ctx, cancel := context.WithTimeout(ctx, agendaTime+connect.LookUpTime)
	defer cancel()
	brief, cancelBrief := context.WithTimeout(ctx, min(agendaTime, c.Duration("wait")/4))
	defer cancelBrief()
	if v.state, v.err = own.State(brief, node.Linearizable); v.err != nil {
		v.state, v.err = own.State(ctx, node.Local)
	}
	if v.err == nil && time.Since(began) > time.Second { // the times of moves are whole seconds
		var status api.Status
		status, v.err = own.Status(ctx)
		v.began = terms.Instant(began.Unix() + status.SkippedSeconds)
	}
	return v
}

// requested returns the length of the open request that a move would agree to. It is zero if there is none.
func (v *ownView) requested(m *terms.Move) terms.Moment {
	for _, p := range v.state.Plans {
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
