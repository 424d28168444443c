package connect

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
)

// NeedsOf writes what a new plan needs in each stage of each procedure. If voting is not nil, it has the
// procedures after a change of the voters.
func NeedsOf(charter terms.Charter, voting []terms.Procedure) (lines []string) {
	if voting != nil {
		charter.Procedures = voting
	}
	words := report.WordsForCommands(&charter)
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
func WouldNeed(charter terms.Charter, o *terms.MotionView) string {
	if o.Voting == nil {
		return "The voters would stay the same."
	}
	if o.Admit != nil {
		isSubject := func(x terms.Capital) bool { return x.ID == o.Capital }
		others := slices.DeleteFunc(slices.Clone(charter.Capitals), isSubject)
		charter.Capitals = append(others, *o.Admit)
	}
	return report.Clean("New plans would need: " + strings.Join(NeedsOf(charter, o.Voting), "; ") + ".")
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

// HasVote reports whether a capital is a member of any stage, or must consent to any term. For voting, see [NeedsOf].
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
