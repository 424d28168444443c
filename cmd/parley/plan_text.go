package main

import (
	"context"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/proof"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
)

// planText words the accounts of plans and the pledges for people, and returns the plans as --json
// prints them. If n is nil and an answer is missing, it finds out who reaches whom.
func (e *env) planText(ctx context.Context, c *cli.Context, s *session, plans []terms.PlanView, pledges []terms.PledgeView, n *host.Network) (string, []any, error) {
	charter, err := s.readCharter(ctx)
	if err != nil {
		return "", nil, err
	}
	words := report.WordsForCommands(charter)
	incidents, err := s.tellRecord(ctx, words, plans)
	if err != nil {
		return "", nil, err
	}
	note := s.tellOutages(ctx, words, plans, n)
	asJSON, told := []any{}, slices.Clone(plans)
	for i := range plans {
		asJSON, told[i] = append(asJSON, words.PlanJSON(&plans[i])), proof.WithDenials(plans[i], incidents)
	}
	var b strings.Builder
	err = words.WritePlans(&b, told, pledges, e.style(c))
	return b.String() + e.wrap(c, note), asJSON, err
}

// tellRecord gives words the record, since a tally does not tell a consent from a silence. It returns
// the moves about reported incidents: some denials came too late for the rules, and only the record has them.
func (s *session) tellRecord(ctx context.Context, words report.Words, plans []terms.PlanView) (incidents []terms.Entry, err error) {
	if len(plans) == 0 {
		return nil, nil
	}
	// The reader has just sent the plans, so its own record is new enough. And status must work without a leader.
	err = s.eachMove(ctx, 1, node.Local, func(x *terms.Entry) error {
		words.Take(x)
		if x.Move.Incident != "" {
			incidents = append(incidents, *x)
		}
		return nil
	})
	return incidents, err
}

// tellOutages tells words who owes an answer and cannot record one now. Nothing shows whether that
// was so during a vote that has closed, so for those votes it only returns a note.
func (s *session) tellOutages(ctx context.Context, words report.Words, plans []terms.PlanView, n *host.Network) (note string) {
	var awaited, missed []string
	var now terms.Instant
	for i := range plans {
		v := &plans[i]
		now = max(now, v.Opened, v.DecidedAt)
		for _, a := range words.Book().Plan(v).Present().Answers {
			switch {
			case a.IsMove():
			case v.Outcome == terms.Open:
				awaited = append(awaited, a.Capital)
			case a.BySilence() || v.Outcome == terms.Lapsed:
				missed = append(missed, a.Capital)
			}
		}
	}
	if awaited == nil && missed == nil {
		return ""
	}
	if n == nil {
		n = s.Network(ctx)
	}
	isUnable := func(id string) bool { return ctx.Err() == nil && (n.CutOff(id) || slices.Contains(n.Down, id)) }
	words.Book().Reach(now)
	for _, id := range those(awaited, isUnable) {
		words.Book().Observe(id, false, now)
	}
	unable := those(slices.Compact(slices.Sorted(slices.Values(slices.Concat(awaited, missed)))), isUnable)
	if len(unable) == 0 {
		return ""
	}
	return "Now cut off or not answering: " + and(unable) + " (see parley status). An answer counts only once it is recorded.\n"
}
