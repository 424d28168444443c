package page

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// expelledRole is the role of a node that no longer counts, whether it runs or not. See roleCode.
const expelledRole = 5

// startingRole is the role of a node between its admission and its first answer, for at most startTime.
const (
	startingRole = 6
	startTime    = 30 * time.Second
)

// pausedRole is the role of a paused node on a live page, which cannot ask it for its true one.
const pausedRole = 8

// isSilent reports whether a node in a role tells a live page nothing.
func isSilent(role float64) bool {
	return role == 0 || role == expelledRole || role == startingRole || role == pausedRole
}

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
			l.machines[c], l.heard[c], l.starting[c] = Machine{}, false, false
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
	name, words := l.charter.Procedures[0].Name, l.words()
	first = words.Needs(name, nil)
	for i := range l.entries {
		e := &l.entries[i]
		words.Take(e)
		if e.Move.Verb == terms.VerbCharter && !e.Result.Refused { // the page's charter can have later weights
			first = words.Needs(name, nil)
		} else if hasEvent(e, terms.EventAdmitted, terms.EventExpelled, terms.EventSeated) {
			later = append(later, laterNeeds{e.Result.Sequence, words.Needs(name, nil)})
		}
	}
	return first, later
}

func hasEvent(e *terms.Entry, kinds ...terms.EventKind) bool {
	return slices.ContainsFunc(e.Result.Events, func(x terms.Event) bool { return slices.Contains(kinds, x.Kind) })
}

// isStarting reports whether a capital was admitted a moment ago, and its node has not answered yet.
func (l *Live) isStarting(c int, at time.Time) bool {
	if l.heard[c] && !l.starting[c] {
		return false
	}
	for i := len(l.entries) - 1; i >= 0 && at.Sub(l.entries[i].Move.Time.Time()) < startTime; i-- {
		if e := &l.entries[i]; hasEvent(e, terms.EventAdmitted) && e.Move.Admit.ID == l.capitals[c].ID {
			return true
		}
	}
	return false
}

// showStarting gives a node its first role.
func (l *Live) showStarting(c int, at time.Time) {
	if l.starting[c] {
		return
	}
	l.starting[c], l.heard[c] = true, true
	t := l.raftTime(at)
	l.add(t, nil, &happenings{Roles: [][4]float64{{millis(t), float64(c), startingRole, 0}}})
}
