package movecmd

import (
	"context"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// agendaTime is how long a move waits for the leader's agenda.
const agendaTime = 500 * time.Millisecond

// refreshAgenda reads the terms that were tabled a moment ago, if a move can name one.
func refreshAgenda(ctx context.Context, s *connect.Session, c *cli.Context, verb terms.Verb) {
	takesTerms := verb == terms.VerbPropose || verb == terms.VerbPledge || verb == terms.VerbUnpledge
	if !takesTerms && !slices.ContainsFunc([]string{"set", "drop", "citing", "of", "if"}, c.IsSet) {
		return
	}
	if s.HeldSince.IsZero() {
		s.HeldSince = time.Now()
	}
	ctx, cancel := context.WithTimeout(ctx, min(agendaTime, c.Duration("wait")/4))
	defer cancel()
	if charter, err := s.Reader.Charter(ctx, node.Linearizable); err == nil && charter != nil {
		s.Charter = charter
	}
}

// keepSpellings gives an amendment the plan's own spelling of a value that the agenda has in several.
func keepSpellings(ctx context.Context, s *connect.Session, m *terms.Move) {
	for i, x := range m.Set {
		spellings := agenda.Spellings(s.Charter, x.Term, x.Value.Choice)
		if len(spellings) < 2 {
			continue
		}
		plan, _ := latestPlan(ctx, s, m.Plan)
		for _, present := range plan.Terms {
			if present.Term == x.Term && slices.Contains(spellings, present.Value.Choice) {
				m.Set[i] = present
			}
		}
	}
}

// warnOfLasts warns of words that look as if they ended the agreement.
func warnOfLasts(e *console.Env, charter *terms.Charter, m *terms.Move) {
	if connect.SetsTerm(connect.OfferOf(m), "lasts") && agenda.TakesWords(charter, "lasts") {
		e.PrintErr(`parley: warning: a term named "lasts" does not set the agreement's duration; ` +
			"propose the plan with --lasts instead")
	}
}
