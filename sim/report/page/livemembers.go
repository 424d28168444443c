package page

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// expelledRole is the role of a node that no longer counts, whether it runs or not. See roleCode.
const expelledRole = 5

// liveMembers has the places of capitals. It is the zero value before the first call of SetMembers.
type liveMembers struct{ voters, expelled []int }

// SetMembers tells the page whose nodes voted in Raft at a certain time, and which expelled capitals
// had no vote any more. The page ignores the nodes of those.
func (l *Live) SetMembers(voters, expelled []string, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	voters, expelled = slices.Clone(voters), slices.Clone(expelled)
	l.observe(at, func() { l.showMembers(voters, expelled, at) })
}

func (l *Live) showMembers(voters, expelled []string, at time.Time) {
	before, now := l.members, liveMembers{l.placesOf(voters), l.placesOf(expelled)}
	if slices.Equal(before.voters, now.voters) && slices.Equal(before.expelled, now.expelled) {
		return
	}
	l.members = now
	t, part := l.raftTime(at), &happenings{}
	for _, c := range now.expelled {
		if !slices.Contains(before.expelled, c) {
			part.Roles = append(part.Roles, [4]float64{millis(t), float64(c), expelledRole, float64(l.machines[c].RaftTerm)})
			l.machines[c], l.heard[c] = Machine{}, false
		}
	}
	if slices.Contains(l.heard, true) { // otherwise it would say that nobody can record
		part.Reach = []filmReach{l.reach(t)}
	}
	l.add(t, nil, part)
}

// SetBlockedElection tells the page that a connected quorum could elect no leader at a certain time. The notice
// says why, and what to do. An empty notice ends that state.
func (l *Live) SetBlockedElection(notice string, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.observe(at, func() {
		if notice == l.blocked {
			return
		}
		l.blocked = notice
		t := l.raftTime(at)
		l.add(t, nil, &happenings{Reach: []filmReach{l.reach(t)}})
	})
}

// placesOf returns the places of those capitals that the page has, in order.
func (l *Live) placesOf(ids []string) (places []int) {
	for c := range l.capitals {
		if slices.Contains(ids, l.capitals[c].ID) {
			places = append(places, c)
		}
	}
	return places
}

// votes reports whether a capital's node votes in Raft. Until the nodes have said it, the charter does.
func (l *Live) votes(c int) bool {
	if l.members.voters == nil {
		return l.capitals[c].Votes
	}
	return slices.Contains(l.members.voters, c)
}

// raftTime returns the Raft time of an observation. It never goes back.
func (l *Live) raftTime(at time.Time) time.Duration {
	return max(at.Sub(l.charter.Start.Time()), 0, l.raftEnd)
}

// laterNeeds is the voting rule for new plans, once the record has a certain number of moves.
type laterNeeds struct {
	Moves uint64   `json:"moves"`
	Needs []string `json:"needs"`
}

// needs returns the first voting rule and its changes, if the cluster has only one procedure. The caller holds mu.
func (l *Live) needs() (first []string, later []laterNeeds) {
	if len(l.charter.Procedures) != 1 {
		return nil, nil
	}
	name := l.charter.Procedures[0].Name
	for i := range l.entries {
		result := &l.entries[i].Result
		for _, e := range result.Events {
			if e.Facts != nil && e.Facts.Voting != nil {
				plan := &terms.PlanView{Procedure: name, Voting: &(*e.Facts.Voting)[0]}
				later = append(later, laterNeeds{result.Sequence, l.words().NeedsOf(plan)})
			}
		}
	}
	return l.words().Needs(name, nil), later
}

// addExpulsions adds a span for each time in which a capital is expelled. Call it after addPlans.
func (l *Live) addExpulsions(p *plotter) {
	open := map[string]int{} // by capital: the index of its span
	for i := range l.entries {
		for _, e := range l.entries[i].Result.Events {
			switch e.Kind {
			case terms.EventExpelled:
				open[e.Capitals[0]] = len(p.Spans)
				p.Spans = append(p.Spans, span{Kind: spanExpelled, Lanes: l.placesOf(e.Capitals), Words: []string{"expelled"},
					From: int64(e.Time), FromOrder: p.entryOrders[i], To: p.run.EndsAt, Open: true})
			case terms.EventAdmitted:
				if at, wasExpelled := open[e.Capitals[0]]; wasExpelled {
					p.Spans[at].endAt(int64(e.Time), p.entryOrders[i])
				}
			}
		}
	}
}
