package clustercmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// membersText has the rule for new plans once the members have changed, and the open proposals to change them.
func membersText(ctx context.Context, s *connect.Session, st *host.ConferenceStatus) (notes string) {
	at := slices.IndexFunc(s.Peers, func(p host.Peer) bool { return p.Capital == st.ReadAt })
	if at < 0 {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, connect.LookUpTime)
	defer cancel()
	reader := s.Interfaces(s.Peers[at]) // it has sent the plans
	list, err := reader.Capitals(ctx, node.Local)
	hasChanged := list.Voting != nil || len(st.Network.Expelled) > 0
	if err != nil || !hasChanged && len(list.Motions) == 0 {
		return ""
	}
	charter, err := reader.Charter(ctx, node.Local)
	if err != nil || charter == nil {
		return ""
	}
	cure := ""
	if hasChanged {
		next := connect.CharterForNewPlans(ctx, reader, list)
		if next == nil {
			return ""
		}
		notes += "New plans need: " + strings.Join(connect.NeedsOf(next), "; ") + ".\n"
		cure = s.CureText(next, list, "")
	}
	isCounted := func(id string) bool { return connect.HasVote(charter, list.Voting, id) }
	if counted := console.Those(st.Network.Expelled, isCounted); len(counted) > 0 {
		notes += "Expelled, but still counted by the voting rule: " + console.And(counted) + ".\n"
	}
	for _, o := range list.Motions {
		aim := string(o.Verb) + " " + o.Capital
		isMember := slices.Contains(connect.MembersOf(list), o.Capital)
		if isMember && o.Verb == terms.VerbAdmit {
			aim = "give " + o.Capital + " a vote"
		} else if !isMember && o.Verb == terms.VerbExpel {
			aim = "remove " + o.Capital + " from the voters"
		}
		agreed := cmp.Or(strings.Join(o.By, ", "), "nobody")
		notes += fmt.Sprintf("Open proposal to %s (agreed: %s). %s\n", aim, agreed, connect.WouldNeed(*charter, list, &o))
	}
	return wording.Clean(notes) + "\n" + cure
}
