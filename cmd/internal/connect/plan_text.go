package connect

import (
	"context"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/cmd/internal/proof"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
)

// PlanText words the accounts of plans and the pledges for people, and returns the plans as --json
// prints them. If n is nil and an answer is missing, it finds out who reaches whom.
func PlanText(ctx context.Context, e *console.Env, c *cli.Context, s *Session, plans []terms.PlanView,
	pledges []terms.PledgeView, n *host.Network) (string, []any, error) {
	charter, err := s.ReadCharter(ctx)
	if err != nil {
		return "", nil, err
	}
	words := s.Words(charter)
	incidents, err := s.TellRecord(ctx, words, plans)
	if err != nil {
		return "", nil, err
	}
	note := partialNote(words, plans) + s.lostNote(ctx, charter, plans) + s.networkNote(ctx, words, plans, n)
	if s.IsPlayed() {
		note += "The record shows no faults: the rows of parley play say which moves they have delayed.\n"
	}
	asJSON, told := []any{}, slices.Clone(plans)
	for i := range plans {
		asJSON, told[i] = append(asJSON, words.PlanJSON(&plans[i])), proof.WithDenials(plans[i], incidents)
	}
	var b strings.Builder
	err = words.WritePlans(&b, told, pledges, e.Style(c))
	return b.String() + e.Wrap(c, note), asJSON, err
}

// TellRecord gives words the record, since a tally does not tell a consent from a silence. It returns
// the moves about reported incidents: some denials came too late for the rules, and only the record has them.
func (s *Session) TellRecord(ctx context.Context, words report.Words, plans []terms.PlanView) (incidents []terms.Entry, err error) {
	if len(plans) == 0 {
		return nil, nil
	}
	next := uint64(1)
	take := func(x *terms.Entry) error {
		words.Take(x)
		if next++; x.Move.Incident != "" {
			incidents = append(incidents, *x)
		}
		return nil
	}
	err = s.EachMove(ctx, next, node.Local, take)        // status must work without a leader
	if err == nil && withoutDraft(words, plans) != nil { // another node has sent the plans
		limited, cancel := context.WithTimeout(ctx, LookUpTime)
		defer cancel()
		_ = s.EachMove(limited, next, node.Linearizable, take) // otherwise there is a partialNote
	}
	return incidents, err
}

// withoutDraft lists the plans whose present version is newer than the record that words have taken.
func withoutDraft(words report.Words, plans []terms.PlanView) (ids []string) {
	for _, v := range plans {
		if words.DraftOf(v.ID, v.Version) == nil {
			ids = append(ids, report.Clean(v.ID))
		}
	}
	return ids
}

func partialNote(words report.Words, plans []terms.PlanView) string {
	ids := withoutDraft(words, plans)
	if ids == nil {
		return ""
	}
	return "The provisions of " + console.And(ids) + " could not be read, such as length and steps: try again before you answer.\n"
}

// networkNote says who lacks an answer in the record, and may be unable to record one now. A cluster
// cannot know whether such a capital has tried, nor how things were during a vote that has closed.
func (s *Session) networkNote(ctx context.Context, words report.Words, plans []terms.PlanView, n *host.Network) string {
	var lacking []string
	for i := range plans {
		v := &plans[i]
		for _, stage := range words.Book().Plan(v).Stages {
			isUnmet := !stage.Passed && (v.Outcome == terms.Open || v.Outcome == terms.Lapsed)
			for _, a := range stage.Answers {
				isMissed := isUnmet || a.BySilence() || stage.Passed && !stage.Early
				if !a.IsMove() && isMissed && !slices.Contains(lacking, a.Capital) {
					lacking = append(lacking, a.Capital)
				}
			}
		}
	}
	if lacking == nil {
		return ""
	}
	if n == nil {
		n = s.Network(ctx)
	}
	isSlow := func(id string) bool {
		return slices.ContainsFunc(n.Impaired(id), func(f api.Fault) bool { return f.Do == api.FaultSlow })
	}
	var states []string
	add := func(state string, is func(id string) bool) {
		if ids := console.Those(lacking, is); len(ids) > 0 {
			states = append(states, state+": "+console.And(ids))
		}
	}
	add("partitioned", func(id string) bool { return n.CutOff(id) && !isSlow(id) })
	add("too slow for Raft", func(id string) bool { return n.CutOff(id) && isSlow(id) })
	add("not answering this command", func(id string) bool { return slices.Contains(n.Down, id) })
	if states == nil || ctx.Err() != nil {
		return ""
	}
	return "Now " + strings.Join(states, "; ") + " (see parley status). So a fault may have kept an answer out of the record.\n"
}

// VoteNote tells the maker of a move that is not known to be recorded that the vote does not wait for it.
func (s *Session) VoteNote(ctx context.Context, m *terms.Move) string {
	if !report.IsOnVote(m) || ctx.Err() != nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, 2*LookUpTime)
	defer cancel()
	words := report.WordsForCommands(s.Charter)
	ahead, reader := s.FurthestNode(ctx)
	state, _ := reader.State(ctx, node.Local) // unlike the plan alone, this does not count as having read the text
	plan, found := PlanIn(&state, m.Plan)
	now := terms.Instant(host.Skip{Seconds: ahead.SkippedSeconds}.Now().Unix())
	switch {
	case !found:
		return words.VoteGoesOn(nil, m.Capital)
	case plan.Outcome != terms.Open:
		return "The vote is over: " + report.Clean(plan.ID) + " has the outcome " + string(plan.Outcome) + "."
	case plan.Closes != 0 && plan.Closes <= now:
		return overdueText(s.Charter, &plan)
	}
	return words.VoteGoesOn(&plan, m.Capital)
}

// overdueText says that the clocks are past the deadline of a plan's present stage.
func overdueText(charter *terms.Charter, v *terms.PlanView) string {
	stages := charter.Procedure(v.Procedure).Stages
	if stages[len(stages)-1].Name == v.Stage {
		return "By the clocks, the deadline of the vote has passed. That is recorded as soon as there is a quorum."
	}
	return "By the clocks, the deadline of the stage “" + report.Clean(v.Stage) + "” has passed. " +
		"If the plan has passed that stage, the time of the next one runs from then."
}

// FurthestNode returns the node with the longest record, and a client for it.
func (s *Session) FurthestNode(ctx context.Context) (host.Machine, *api.Client) {
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	ahead := Furthest(s.Machines(ctx, s.Peers))
	i := slices.IndexFunc(s.Peers, func(p host.Peer) bool { return p.Capital == ahead.ID })
	return ahead, s.Interfaces(s.Peers[i])
}
