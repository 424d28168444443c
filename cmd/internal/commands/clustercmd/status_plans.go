package clustercmd

import (
	"context"
	"fmt"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/text"
)

// planLines writes a line for each plan. It cannot fail, because the table of nodes must always be printed.
func planLines(ctx context.Context, s *connect.Session, st *host.ConferenceStatus, style report.Options) string {
	if len(st.Plans) == 0 {
		return "No plan has been proposed.\n"
	}
	charter, err := s.ReadCharter(ctx)
	if err != nil {
		return outcomeLines(s, st.Plans)
	}
	words, page := s.Words(charter), text.NewPage(style)
	if _, err := s.TellRecord(ctx, words, st.Plans); err != nil {
		return outcomeLines(s, st.Plans)
	}
	for i := range st.Plans {
		page.Para(text.Plain, "", "  ", report.PlanLine(words, &st.Plans[i]))
	}
	return page.String()
}

// outcomeLines says about each plan only what needs no record.
func outcomeLines(s *connect.Session, plans []terms.PlanView) (lines string) {
	for _, v := range plans {
		state := strings.ToUpper(string(v.Outcome))
		if v.Agreement != nil {
			state += "; agreement: " + string(v.Agreement.Status)
			if end := v.Agreement.Facts.Ending; end != nil && end.ReplacedBy != "" {
				state = "ADOPTED; agreement: replaced by " + text.OneLine(end.ReplacedBy)
			}
		}
		lines += fmt.Sprintf("%s v%d: %s\n", text.OneLine(v.ID), v.Version, state)
	}
	return lines + "Votes are not shown, because the record could not be read. Run " + s.Command("plans") + ".\n"
}

// readPlans sets the plans for --json, and returns their text for --verbose.
func (shown *shownStatus) readPlans(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session) string {
	st := shown.ConferenceStatus
	told, err := connect.TellPlans(ctx, e, c, s, st.Plans, st.Pledges, st.Network)
	if err == nil {
		shown.Plans, shown.InForce, shown.Requests = told.JSON, told.InForceJSON, told.Requests
		return told.Text
	}
	shown.RecordUnread = true
	if charter, err := s.ReadCharter(ctx); err == nil {
		for i := range st.Plans {
			shown.Plans = append(shown.Plans, report.PlanJSONOfCharter(charter, &st.Plans[i]))
		}
	}
	return outcomeLines(s, st.Plans)
}
