package connect

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/proof"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// ToldPlans is what a command can print of plans.
type ToldPlans struct {
	Text string
	JSON []any

	// The table of the terms in force among these plans. The text is "" if there are none.
	InForceText string
	InForceJSON any

	Requests []terms.Request // on all plans; those that were not granted
}

// PlanText returns the Text and the JSON of [TellPlans].
func PlanText(ctx context.Context, e *console.Env, c *cli.Context, s *Session, plans []terms.PlanView,
	pledges []terms.PledgeView, n *host.Network) (string, []any, error) {
	told, err := TellPlans(ctx, e, c, s, plans, pledges, n)
	return told.Text, told.JSON, err
}

// WithTerms returns the text, followed by the terms in force.
func (t ToldPlans) WithTerms() string {
	if t.InForceText == "" {
		return t.Text
	}
	return t.Text + "\n" + t.InForceText
}

// TellPlans words the accounts of plans and the pledges for people, and returns the plans as --json
// prints them. If n is nil and an answer is missing, it finds out who reaches whom.
func TellPlans(ctx context.Context, e *console.Env, c *cli.Context, s *Session, plans []terms.PlanView,
	pledges []terms.PledgeView, n *host.Network) (ToldPlans, error) {
	charter, err := s.ReadCharter(ctx)
	if err != nil {
		return ToldPlans{}, err
	}
	words := s.Words(charter)
	excerpt, err := s.TellRecord(ctx, words, plans)
	if err != nil {
		return ToldPlans{}, err
	}
	network := s.lazyNetwork(c, n)
	words = words.WithAdviser(adviser{s, network})
	lost, asJSON := s.lostMoves(plans, excerpt), []any{}
	incidents := slices.DeleteFunc(slices.Clone(excerpt), func(x terms.Entry) bool { return x.Move.Incident == "" })
	var blocks []string
	for i := range plans {
		asJSON = append(asJSON, report.PlanJSON(words, &plans[i]))
		v := proof.WithDenials(plans[i], incidents)
		var b strings.Builder
		_ = report.WriteVotes(words, &b, &v, faultNotes(words, &v, lost[v.ID], network), e.Style(c)) // a Builder does not fail
		blocks = append(blocks, b.String()+s.retryText(words, &v, lost[v.ID], network, e.Style(c)))
	}
	if len(plans) == 0 {
		blocks = append(blocks, "No plan has been proposed.\n")
	}
	note := ""
	for _, line := range words.Pledges(pledges) {
		note += text.OneLine(line) + "\n"
	}
	note += partialNote(words, plans)
	if s.IsPlayed() {
		note += "Faults are not shown here. To see which moves they delayed, check the \"parley play\" timeline.\n"
	}
	if note != "" {
		blocks = append(blocks, e.Wrap(c, note))
	}
	table := words.TermsInForce(plans)
	return ToldPlans{strings.Join(blocks, "\n"), asJSON, table.Text(e.Style(c)), table.JSON(), words.Book.Requests()}, nil
}

// lazyNetwork returns n or, if that is nil, finds out at the first call who reaches whom.
func (s *Session) lazyNetwork(c *cli.Context, n *host.Network) func() *host.Network {
	return sync.OnceValue(func() *host.Network {
		if n != nil {
			return n
		}
		limited, cancel := context.WithTimeout(c.Context, DefaultWait) // ctx may be nearly over, and then all nodes seem down
		defer cancel()
		return s.Network(limited)
	})
}

// TermsText returns the table of the terms in force, as text and as --json prints it. The text is for a reader
// who does not see the plans, so it also names the replacements that wait.
func TermsText(ctx context.Context, e *console.Env, c *cli.Context, s *Session,
	plans []terms.PlanView) (string, any, error) {
	charter, err := s.ReadCharter(ctx)
	if err != nil {
		return "", nil, err
	}
	words := s.Words(charter)
	if _, err := s.TellRecord(ctx, words, plans); err != nil {
		return "", nil, err
	}
	words = words.WithAdviser(adviser{s, s.lazyNetwork(c, nil)})
	table := words.TermsInForce(plans)
	return words.WithWaitingReplacements(table, plans).Text(e.Style(c)), table.JSON(), nil
}

// TellRecord gives words the moves about some plans, since a tally does not tell a consent from a silence.
// It returns that excerpt of the record.
func (s *Session) TellRecord(ctx context.Context, words wording.Words, plans []terms.PlanView) (excerpt []terms.Entry, err error) {
	if len(plans) == 0 {
		return nil, nil
	}
	latest := *s
	latest.Reader = s.latestReader()
	if excerpt, err = latest.Excerpt(ctx, FocusOn(plans...), node.Local); err != nil { // status must work without a leader
		return nil, err
	}
	for i := range excerpt {
		words.Take(&excerpt[i])
	}
	if taken := len(excerpt); withoutDraft(words, plans) != nil { // another node has sent the plans
		excerpt = s.WithNewest(ctx, FocusOn(plans...), excerpt) // otherwise there is a partialNote
		for i := range excerpt[taken:] {
			words.Take(&excerpt[taken+i])
		}
	}
	return excerpt, nil
}

// withoutDraft lists the plans whose present version is newer than the record that words have taken.
func withoutDraft(words wording.Words, plans []terms.PlanView) (ids []string) {
	for _, v := range plans {
		if words.DraftOf(v.ID, v.Version) == nil {
			ids = append(ids, wording.Clean(v.ID))
		}
	}
	return ids
}

func partialNote(words wording.Words, plans []terms.PlanView) string {
	ids := withoutDraft(words, plans)
	if ids == nil {
		return ""
	}
	return "Could not read the provisions of " +
		console.And(ids) + ", such as the duration and obligations. Try again before you vote.\n"
}

// VoteNote tells the maker of a move that is not known to be recorded that the vote does not wait for it.
func (s *Session) VoteNote(ctx context.Context, m *terms.Move) string {
	if !report.IsOnVote(m) || ctx.Err() != nil {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, 2*LookUpTime)
	defer cancel()
	words := wording.WordsForCommands(s.Charter)
	ahead, reader := s.FurthestNode(ctx)
	state, _ := reader.StateFor(ctx, m.Plan, node.Local) // unlike the plan alone, this does not count as having read the text
	plan, found := PlanIn(&state, m.Plan)
	now := terms.Instant(host.Skip{Seconds: ahead.SkippedSeconds}.Now().Unix())
	switch {
	case !found:
		return words.VoteGoesOn(nil, m.Capital)
	case isOnOpenExtension(&plan, m):
		return "The vote on extending " + wording.Clean(plan.ID) + " does not wait for this move."
	case plan.Outcome != terms.Open:
		return "The vote on " + wording.Clean(plan.ID) + " has closed. Outcome: " + string(plan.Outcome) + "."
	case plan.Closes != 0 && plan.Closes <= now:
		return overdueText(s.Charter, &plan)
	}
	return words.VoteGoesOn(&plan, m.Capital)
}

// overdueText says that the clocks are past the deadline of a plan's present stage.
func overdueText(charter *terms.Charter, v *terms.PlanView) string {
	stages := charter.ProcedureOf(v).Stages
	if stages[len(stages)-1].Name == v.Stage {
		return "The voting deadline has passed. The vote will close as soon as there is a quorum."
	}
	return "The deadline for stage “" + wording.Clean(v.Stage) + "” has passed. If the plan cleared that stage, " +
		"the next stage is timed from that deadline."
}

// FurthestNode returns the node with the longest record, and a client for it.
func (s *Session) FurthestNode(ctx context.Context) (host.Machine, *api.Client) {
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	ahead := Furthest(s.Machines(ctx, s.Peers))
	i := slices.IndexFunc(s.Peers, func(p host.Peer) bool { return p.Capital == ahead.ID })
	return ahead, s.Interfaces(s.Peers[i])
}
