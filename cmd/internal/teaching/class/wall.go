package class

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/teaching/class/web"
	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/sim/text"
)

// wallPages serves the page that a projector shows to the whole class. The wall has the code of the
// class. So where everybody on the internet can reach it (public is true), it shows the code only
// to students, and to those who give it, as in /wall?code=4271.
func (c *Class) wallPages(ctx context.Context, mux *http.ServeMux, public bool) {
	mux.Handle("GET /wall", web.Wall)
	mux.HandleFunc("GET /wall/events", func(w http.ResponseWriter, r *http.Request) {
		reader, _, _ := net.SplitHostPort(r.RemoteAddr)
		most, invites := mostPages, !public
		if name := c.senderOf(r); name != "" {
			reader, invites = "of "+name, true
		} else if public {
			most = mostPeople // behind a proxy, all have one address
			if code := r.FormValue("code"); code != "" {
				c.mu.Lock()
				invites = c.checkCode(w, r, code) == nil
				c.mu.Unlock()
			}
		}
		c.streamTo(ctx, w, r, "wall "+reader, most, func() any {
			s := c.wallState()
			if !invites {
				s.Code, s.QR = "", ""
			}
			return s
		})
	})
}

// wallState returns everything that the page on the wall shows.
func (c *Class) wallState() *WallState {
	c.mu.Lock()
	defer c.mu.Unlock()
	s, yes, no, lost := &WallState{Overview: c.overview()}, 0, 0, 0
	for _, r := range c.playingRooms() {
		x := c.textIn(r, r.table(""))
		refusals := slices.DeleteFunc(slices.Clone(x.Parties), func(p recap.Party) bool { return p.Symbol != recap.No })
		if len(refusals) > 0 && !x.Signed && x.Lost == "" {
			first := x.Answers[refusals[0].ID]
			same := !slices.ContainsFunc(refusals, func(p recap.Party) bool { return x.Answers[p.ID].Yours != first.Yours })
			if same && first.Ground != "" && !first.Still {
				x.Reason = text.UpperFirst(first.Ground) + "." // this follows a headline such as "South says no."
			} else if len(refusals) > 1 || !first.Still {
				x.Reason = "" // then the page shows the reason of each party beside its name
			}
		}
		if x.Lost != "" {
			lost++
		}
		switch {
		case x.Signed:
			yes++
		case c.state.Unplayed:
			s.Reason = unplayedWords
		case !x.Open || len(refusals) > 0:
			no++
		}
		s.Rooms, s.Machines = append(s.Rooms, x), append(s.Machines, c.wallMachines(r))
	}
	s.Headline = roomsSigned(yes, len(s.Rooms))
	if no > 0 {
		s.Reason = "The plan faces an objection or has failed in " + text.Count(no, "room") + "."
	}
	if lost > 0 {
		s.Reason = strings.TrimSpace(s.Reason + " A vote was lost to a fault in " + text.Count(lost, "room") + ".")
	}
	return s
}

// playingRooms returns the rooms that have or had students or, if there is none, all rooms. The
// caller holds c.mu.
func (c *Class) playingRooms() []*room {
	if rooms := slices.DeleteFunc(slices.Clone(c.rooms), func(r *room) bool { return !c.hadStudents(r) }); len(rooms) > 0 {
		return rooms
	}
	return c.rooms
}

// hadStudents reports whether a student sits in a room, or has made a move or sent a note there.
// The caller holds c.mu.
func (c *Class) hadStudents(r *room) bool {
	return slices.ContainsFunc(c.state.People, func(p *person) bool { return p.Room == r.number }) ||
		slices.ContainsFunc(c.state.Notes, func(n Message) bool { return n.Room == r.number }) ||
		slices.ContainsFunc(r.table("").Story, func(x recap.Event) bool { return !c.byComputer(r, &x) })
}

// roomsSigned writes how many rooms have signed: "2 of 5 rooms signed."
func roomsSigned(n, of int) string { return fmt.Sprintf("%d of %s signed.", n, text.Count(of, "room")) }
