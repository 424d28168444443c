package clustercmd

import (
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

// readMembers returns the rule for new plans once the members have changed, and the open proposals to change them.
// It also sets these for --json, since the record is not read while there is no plan.
func (shown *shownStatus) readMembers(ctx context.Context, s *connect.Session) (notes string) {
	st := shown.ConferenceStatus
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
	shown.Requests = slices.DeleteFunc(shown.Requests, func(r terms.Request) bool { return r.Plan == "" })
	isMember := func(id string) bool { return slices.Contains(connect.MembersOf(list), id) }
	for _, o := range list.Motions {
		if len(o.By) == 0 {
			continue
		}
		request, aim := charter.RequestOf(&o, isMember), string(o.Verb)+" "+o.Capital
		shown.Requests = append(shown.Requests, request)
		if request.OnlyVoters && o.Verb == terms.VerbAdmit {
			aim = "give " + o.Capital + " a vote"
		} else if request.OnlyVoters {
			aim = "remove " + o.Capital + " from the voters"
		}
		notes += fmt.Sprintf("Open proposal to %s (agreed: %s). %s %s\n", aim, strings.Join(o.By, ", "),
			connect.WouldNeed(*charter, list, &o), wording.WordsForCommands(charter).Lacks(request))
	}
	return wording.Clean(notes) + "\n" + cure
}
