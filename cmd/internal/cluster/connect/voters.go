package connect

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// NeedsOf writes what a new plan needs in each stage of each procedure. Once the members have changed, the charter
// must come from [terms.Charter.ForNewPlans].
func NeedsOf(charter *terms.Charter) (lines []string) {
	words := wording.WordsForCommands(charter)
	for _, p := range charter.Procedures {
		for _, stage := range words.Needs(p.Name, nil) {
			if len(charter.Procedures) > 1 {
				stage = p.Name + ": " + stage
			}
			lines = append(lines, stage)
		}
	}
	return lines
}

// WouldNeed says what an open proposal to admit or expel a capital would do to the votes on new plans.
func WouldNeed(charter terms.Charter, list api.CapitalList, o *terms.MotionView) string {
	if o.Voting == nil {
		return "The voters would stay the same."
	}
	expelled := slices.DeleteFunc(ExpelledOf(list.Capitals), func(id string) bool { return id == o.Capital })
	if o.Admit == nil {
		expelled = append(expelled, o.Capital)
	} else {
		isSubject := func(x terms.Capital) bool { return x.ID == o.Capital }
		others := slices.DeleteFunc(slices.Clone(charter.Capitals), isSubject)
		charter.Capitals = append(others, *o.Admit)
	}
	needs := NeedsOf(charter.ForNewPlans(&charter, o.Voting, expelled)) // with a change of the voters, the founding does not count
	return wording.Clean("New plans would need: " + strings.Join(needs, "; ") + ".")
}

// ExpelledOf returns the ids of the capitals that are expelled.
func ExpelledOf(capitals []api.CapitalView) (ids []string) {
	for _, x := range capitals {
		if x.Expelled {
			ids = append(ids, x.ID)
		}
	}
	return ids
}

// MembersOf returns the ids of the capitals that are not expelled.
func MembersOf(list api.CapitalList) (ids []string) {
	for _, x := range list.Capitals {
		if !x.Expelled {
			ids = append(ids, x.ID)
		}
	}
	return ids
}

// LatestCapitals reads the capitals in the longest record. It needs no quorum. The list is empty if no node responds.
func (s *Session) LatestCapitals(ctx context.Context) api.CapitalList {
	_, reader := s.FurthestNode(ctx)
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	list, _ := reader.Capitals(ctx, node.Local)
	return list
}

// preferLatest makes ReadCharter and TellRecord begin at the node with the longest record, because the first node
// may be expelled or lagging. It changes nothing if the user has chosen the copy to read.
func (s *Session) preferLatest(ctx context.Context) {
	s.latest = nil
	if s.At != "" || s.Consistency == node.Local || s.fromDisk != nil || len(s.Peers) < 2 {
		return
	}
	ahead, _ := s.FurthestNode(ctx)
	i := slices.IndexFunc(s.Peers, func(p host.Peer) bool { return p.Capital == ahead.ID })
	s.latest = s.Interfaces(slices.Concat(s.Peers[i:], s.Peers[:i])...)
}

// latestReader returns the client that preferLatest has chosen, or else the usual one.
func (s *Session) latestReader() *api.Client { return cmp.Or(s.latest, s.Reader) }

// HasVote reports whether a capital is a member of any stage, or must consent to any term. For voting, see [terms.State.Voting].
func HasVote(charter *terms.Charter, voting []terms.Procedure, id string) bool {
	if voting == nil {
		voting = charter.Procedures
	}
	for _, p := range voting {
		if slices.ContainsFunc(p.Stages, func(s terms.Stage) bool { return slices.Contains(s.Members, id) }) {
			return true
		}
	}
	return slices.ContainsFunc(charter.Terms, func(t terms.Term) bool { return slices.Contains(t.ReservedTo, id) })
}
