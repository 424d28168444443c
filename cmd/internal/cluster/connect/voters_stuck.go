package connect

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// This file says how to go on if the voting rule needs a capital that was expelled.

// CharterForNewPlans reads [terms.Charter.ForNewPlans] from the node that has sent the list. It returns nil if it cannot.
func CharterForNewPlans(ctx context.Context, reader *api.Client, list api.CapitalList) *terms.Charter {
	charter, err := reader.Charter(ctx, node.Local)
	if err != nil || charter == nil {
		return nil
	}
	first, err := reader.Record(ctx, 1, 1, node.Local)
	if err != nil || len(first.Entries) == 0 {
		return nil
	}
	return charter.ForNewPlans(cmp.Or(first.Entries[0].Move.Charter, charter), list.Voting, ExpelledOf(list.Capitals))
}

// ReadCure is [Session.CureText] for the procedure of an open plan. It is "" if the record cannot be read at once.
func (s *Session) ReadCure(ctx context.Context, plan string) string {
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	reader := s.latestReader()
	list, err := reader.Capitals(ctx, node.Local)
	if err != nil || len(ExpelledOf(list.Capitals)) == 0 {
		return ""
	}
	state, _ := s.Reader.StateFor(ctx, plan, s.Consistency) // unlike the plan alone, this does not count as having read the text
	v, found := PlanIn(&state, plan)
	charter := CharterForNewPlans(ctx, reader, list)
	if !found || v.Outcome != terms.Open || charter == nil {
		return ""
	}
	return s.CureText(charter, list, v.Procedure)
}

// CureText names the commands that let new plans pass again, if an expulsion has made that impossible. Otherwise it is "".
// The charter comes from [CharterForNewPlans]. If procedure is "", it looks at all procedures.
func (s *Session) CureText(charter *terms.Charter, list api.CapitalList, procedure string) string {
	expelled := ExpelledOf(list.Capitals)
	var stuck []terms.Procedure
	for _, p := range charter.Procedures {
		if (procedure == "" || p.Name == procedure) && !charter.CanPassWithout(p, expelled) {
			stuck = append(stuck, p)
		}
	}
	counted := console.Those(expelled, func(id string) bool { return HasVote(&terms.Charter{Procedures: stuck}, nil, id) })
	if len(counted) == 0 {
		return ""
	}
	which := ""
	if len(stuck) < len(charter.Procedures) {
		which = " under " + strings.Join(console.NamesOf(stuck, func(p terms.Procedure) string { return p.Name }), " or ")
	}
	aim, verb, flags := "Open plans keep their voters. To change the voters for new plans", "expel", []string{"--change-voters"}
	staysStuck := func(p terms.Procedure) bool {
		return !charter.CanPassWithout(charter.WithoutSeatsOf(p, counted), expelled)
	}
	if slices.ContainsFunc(stuck, staysStuck) {
		aim, verb, flags = "A change of the voters would not help. To undo the expulsion", "admit", nil
	}
	who, as := s.whoChangesMembers(list)
	told := wording.Clean(fmt.Sprintf("No new plan can pass%s since the expulsion of %s. %s%s", which, console.And(counted), aim, who)) + "\n"
	for _, id := range counted {
		told += "  " + advice.LineOn(verb, id, slices.Concat(flags, s.As(as))...) + "\n"
		if verb == "admit" && who == youRun && !isObserver(list, id) { // it has a say in the next admission
			as += "," + id
		}
	}
	return told
}

const youRun = ", run:"

// whoChangesMembers returns the end of the sentence before a command for all members, and that command's --as.
func (s *Session) whoChangesMembers(list api.CapitalList) (who, as string) {
	deciders := console.Those(MembersOf(list), func(id string) bool { return !isObserver(list, id) })
	own := console.Those(deciders, s.CanActAs)
	if len(own) == len(deciders) {
		return youRun, strings.Join(own, ",")
	}
	return ", each member runs this, with its own id:", append(own, "ID")[0]
}

func isObserver(list api.CapitalList, id string) bool {
	return slices.ContainsFunc(list.Capitals, func(x api.CapitalView) bool { return x.ID == id && x.Role == terms.Observer })
}
