package class

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	qr "github.com/piglig/go-qr"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/sim/text"
)

// deskRequests returns the functions that carry out the requests of the lecturer, by path.
func (c *Class) deskRequests() map[string]requestFunc {
	// changing returns a function that calls f to change the state of the class, unless that has ended.
	changing := func(f func(s *state, q *request) error) requestFunc {
		return func(_ context.Context, q *request) error {
			return c.change(func(s *state) error {
				if s.Ended {
					return refusef(409, "The class has ended.")
				}
				return f(s, q)
			})
		}
	}
	// inRoom returns a function that calls f with the room that the request names.
	inRoom := func(f func(ctx context.Context, r *room, q *request) error) requestFunc {
		return func(ctx context.Context, q *request) error {
			rooms := c.allRooms()
			if q.Room < 1 || q.Room > len(rooms) {
				return refusef(400, "Room %d does not exist.", q.Room)
			}
			return f(ctx, rooms[q.Room-1], q)
		}
	}
	return map[string]requestFunc{
		"clock": changing(c.setClock),
		"news":  changing(c.sendNews),
		"seat":  changing(c.setSeat),
		"notes": changing(func(s *state, q *request) error {
			s.NotesOn = q.On
			return nil
		}),
		"address": changing(func(s *state, q *request) error {
			s.Address = q.Text
			return nil
		}),
		"joining": changing(func(s *state, q *request) error {
			s.Closed = !q.On
			return nil
		}),
		"claim": changing(func(s *state, q *request) error { return c.decideClaim(s.person(q.Person), q) }),
		"room":  c.addRoom,
		"fault": inRoom(c.fault),
		"close": inRoom(c.closeEarly),
		"end":   c.end,
	}
}

// closeEarly closes the vote of a room for the lecturer.
func (c *Class) closeEarly(ctx context.Context, r *room, _ *request) error {
	c.mu.Lock()
	hasStarted := c.state.Phase != Lobby && !c.state.Unplayed
	c.mu.Unlock()
	if !hasStarted {
		return refusef(409, "The talks have not started, so there is no vote to close.")
	}
	return c.closeVote(ctx, r, byTeacher)
}

// fault carries out a fault of the lecturer, and keeps it for the discussion.
func (c *Class) fault(ctx context.Context, r *room, q *request) error {
	changed, err := r.fault(ctx, q.Do, q.Capitals)
	if !changed {
		return err
	}
	return c.change(func(*state) error {
		kind := q.Do
		if len(q.Capitals) == 2 && kind != "cut" {
			kind = "heal"
		}
		c.addIncident(r, incident{Kind: kind, Capitals: q.Capitals})
		return nil
	})
}

// addRoom opens one more room.
func (c *Class) addRoom(ctx context.Context, q *request) error {
	c.adding.Lock()
	defer c.adding.Unlock()
	c.mu.Lock()
	number, ended, repeated := c.state.Rooms+1, c.state.Ended, slices.Contains(c.state.Requests, q.id)
	c.mu.Unlock()
	switch {
	case repeated:
		return nil
	case ended:
		return refusef(409, "The class has ended.")
	case !c.canHave(number):
		return refusef(409, "Cannot add a room: a class can have at most %d nodes (one per capital in each room).", mostMachines)
	case len(c.allRooms()) < number: // otherwise the room is open, but the state could not be stored
		r, err := c.openRoom(ctx, number)
		if err != nil {
			return err
		}
		c.mu.Lock()
		c.rooms = append(c.rooms, r)
		c.mu.Unlock()
	}
	return c.change(func(s *state) error {
		s.storeIfNew(q.id)
		s.Rooms, s.Added = number, s.Added+1
		return nil
	})
}

// canHave reports whether the nodes of so many rooms are within the limit.
func (c *Class) canHave(rooms int) bool {
	return rooms*len(c.scenario.Charter.Capitals) <= mostMachines
}

// end ends the class. It closes all votes, and saves the page for the discussion that follows.
func (c *Class) end(ctx context.Context, _ *request) error {
	err := c.change(func(s *state) error {
		s.Ended, s.Unplayed = true, s.Unplayed || s.Phase == Lobby
		for _, r := range c.rooms {
			c.addElections(r)
		}
		c.setPhase(Over)
		return nil
	})
	if err != nil {
		return err
	}
	c.closeVotes(ctx, true)
	c.work.Go(func() {
		if err := c.save(context.Background()); err != nil { // the lecturer can still save the page
			_ = c.change(func(*state) error {
				c.tell(fmt.Sprintf("Could not save the discussion page: %v. To save it manually, click “Discuss”, "+
					"then “Save page and CSV”.", err))
				return nil
			})
		}
	})
	return nil
}

// endAgain ends a class again if the lecturer has ended it before. This saves the page for the
// discussion, which is missing if, for example, the process was killed. Once the class has this
// page, the next start begins a new class: see Folder.
func (c *Class) endAgain(ctx context.Context) error {
	if !c.state.Ended {
		return nil
	}
	err := c.change(func(*state) error {
		c.tell("This class has ended, so nobody can join it. To discuss it, click “Discuss”. To start another class, " +
			"press Ctrl-C in the terminal and rerun the command with --new.")
		return nil
	})
	return errors.Join(err, c.end(ctx, nil))
}

// setClock begins, pauses or continues the talk, or changes how long it lasts.
func (c *Class) setClock(s *state, q *request) error {
	phase := s.Phase
	switch {
	case q.Do == "go" && s.Phase != Over:
		phase = Talk
	case q.Do == "pause" && s.Phase == Talk:
		phase = Paused
	case q.Do == "add" && s.storeIfNew(q.id):
		more := min(max(q.Seconds, -mostSeconds), mostSeconds)
		s.Total = min(max(s.Total+more, c.elapsed()), mostSeconds)
		if s.Phase == Over && s.Total > c.elapsed() {
			phase = Talk
		}
	}
	c.setPhase(phase)
	return nil
}

// sendNews sends prepared news, or a new message of the lecturer. If q.Seconds is 300, the new
// message waits until at most 5 minutes of the talk are left.
func (c *Class) sendNews(s *state, q *request) error {
	if q.Text == "" {
		if q.Index < 0 || q.Index >= len(s.News) || s.News[q.Index].Sent {
			return refusef(400, "This news item has already been sent or does not exist.")
		}
		s.send(&s.News[q.Index], c.elapsed()/60)
		return nil
	}
	words, err := oneLine(q.Text, "News", 4*longestNote)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(c.places(), func(p place) bool { return isFor(q.To, p) }) {
		return refusef(400, `Invalid recipient: expected "all", a room such as "2", or a seat such as "2/%s".`, c.seats[0].ID)
	}
	if s.storeIfNew(q.id) {
		n := News{Text: words, To: q.To, Left: max(0, q.Seconds)}
		if n.Left == 0 {
			s.send(&n, c.elapsed()/60)
		}
		s.News = append(s.News, n)
	}
	return nil
}

// setSeat carries out a request of the lecturer about a student or a seat: for example, it moves a
// student to another seat, or lets a policy play a seat.
func (c *Class) setSeat(s *state, q *request) error {
	p, here := s.person(q.Person), s.seatAt(q.place)
	switch {
	case q.Do == "deal": // give seats to the people who wait
		for _, name := range s.peopleAt(place{}) {
			s.sit(name, slices.MinFunc(c.places(), func(a, b place) int {
				return c.turnOf(a, len(s.peopleAt(a))) - c.turnOf(b, len(s.peopleAt(b)))
			}), "")
		}
	case q.Do == "remove" && p != nil:
		s.noteSeatChange(p, place{}, c.elapsed())
		s.People = slices.DeleteFunc(s.People, func(other *person) bool { return other == p })
		s.Former = append(s.Former, &person{place: p.place, Name: p.Name})
		s.leave(p.place, p.Name)
	case !slices.Contains(c.places(), q.place):
		return refusef(400, "That seat does not exist.")
	case q.Do == "move" && p != nil:
		s.noteSeatChange(p, q.place, c.elapsed())
		s.sit(p.Name, q.place, "")
	case q.Do == "pen" && p != nil && p.place == q.place: // give this person the right to make moves for the seat
		here.Pen, here.Asked = p.Name, ""
	case q.Do == "policy", q.Do == "people":
		here.Policy = q.Do == "policy"
	case q.Do == "hand": // the question of a student at this seat was answered
		here.Hand = ""
	default:
		return refusef(400, "The seat was not changed. The student may have left the class or moved to another seat.")
	}
	return nil
}

// overview returns what the lecturer's page and the page on the wall say about the whole class. The
// caller holds c.mu.
func (c *Class) overview() Overview {
	o := Overview{Title: c.public.Title, Clock: c.clock(), People: len(c.state.People), Closed: c.state.Closed, Ended: c.state.Ended}
	if o.Ended {
		return o
	}
	address, code := c.invitation()
	svg, _ := code.ToSVGBytes(qr.NewQrCodeImgConfig(1, 4, qr.WithOptimalSVG())) // never fails with these sizes
	o.Code, o.Address, o.QR = c.state.Code, address, "data:image/svg+xml;base64,"+base64.StdEncoding.EncodeToString(svg)
	return o
}

// Invitation returns what students need to join: the address, the code of the class, and a QR code.
// The QR code is a text that a terminal can show.
func (c *Class) Invitation() (address, code, qrCode string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	address, picture := c.invitation()
	// Each character shows two squares of the QR code, one above the other. Terminals are usually
	// dark, so "█" stands for two light squares, and a space for two dark ones.
	blocks := map[[2]bool]string{{false, false}: "█", {false, true}: "▀", {true, false}: "▄", {true, true}: " "}
	var b strings.Builder
	for y := -2; y < picture.Size()+2; y += 2 {
		for x := -2; x < picture.Size()+2; x++ {
			b.WriteString(blocks[[2]bool{picture.Module(x, y), picture.Module(x, y+1)}])
		}
		b.WriteByte('\n')
	}
	return address, c.state.Code, b.String()
}

// deskState returns what the lecturer's page shows.
func (c *Class) deskState() any {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := &DeskState{Overview: c.overview(), Addresses: c.addresses(), Network: c.options.Network || c.url != nil, Waiting: c.state.peopleAt(place{}),
		News: slices.Clone(c.state.News), NotesOn: c.state.NotesOn, Messages: c.state.Messages, Full: !c.canHave(c.state.Rooms + 1)}
	if c.options.Network && c.url == nil && s.Clock.Phase == Lobby && s.People == 0 && c.now().Sub(c.state.Since).Minutes() >= 1 {
		s.Hint = "Nobody has joined yet. Many school networks isolate devices, so phones may be unable to reach this laptop. " +
			"Start a hotspot on this laptop or on a phone, and connect all devices to it. " +
			"Then click “QR code” and choose the new address."
	}
	for _, p := range c.state.People {
		if p.Claim != nil && !p.Claim.Admitted && !s.Ended {
			s.Claims = append(s.Claims, Claim{Person: p.Name, Number: p.Claim.Number})
		}
	}
	for _, r := range c.rooms {
		s.Rooms = append(s.Rooms, c.deskRoom(r))
	}
	if s.Clock.Phase == Talk {
		s.Needs = c.firstNeed(s.Rooms)
	}
	return s
}

// deskRoom returns a room, as the lecturer sees it. The caller holds c.mu.
func (c *Class) deskRoom(r *room) DeskRoom {
	t, now := r.table(""), c.elapsed()/60
	proposed := c.madeBy(r, lastProposal(t)).At / 60
	d := DeskRoom{Room: r.number, Text: c.textIn(r, t), Since: "after " + c.timeOfLastMove(r, t), Notes: c.notes(r.number, "")}
	d.Machines, d.Lines = r.machines()
	outages, repaired := r.outages(), c.repairTimes(r)
	if c.state.Unplayed {
		d.Since = ""
	} else if d.Text.Open {
		d.Since = text.Count(now-proposed, "minute") + " old"
		d.Stuck = c.state.Phase == Talk && now-proposed >= stuckMinutes && c.hadStudents(r)
	}
	for _, name := range c.seats {
		id, at := name.ID, place{r.number, name.ID}
		x := c.state.seatAt(at)
		seat := DeskSeat{Party: recap.Party{ID: id, Name: name.Name, Symbol: recap.None}, People: c.state.peopleAt(at), Pen: x.Pen, Policy: c.policyPlays(at),
			Hand: x.Hand != "", Minutes: now - max(proposed, repaired[id]/60), isOut: outages[id] != ""}
		if i := slices.IndexFunc(d.Text.Parties, func(p recap.Party) bool { return p.ID == id }); i >= 0 {
			seat.Party = d.Text.Parties[i]
			seat.Party.Name = name.Name // the desk says beside it who plays
		}
		if seat.notAsked = d.Text.Open && !t.State.IsAsked(t.Plan.ID, id); !c.hasVote(id) {
			seat.Word = "does not vote"
		} else if seat.notAsked && seat.Word == "" {
			seat.Word = "does not vote in this stage"
		}
		if sheet := c.sheetOf(c.party(id), t.Plan.Terms); sheet != nil {
			seat.Points, seat.WalkAway, seat.Best = sheet.Points, sheet.WalkAway, sheet.Best
		}
		seat.Online = slices.ContainsFunc(seat.People, c.online)
		if e := answerOf(t, id); e != nil {
			seat.Minutes = now - c.madeBy(r, e.Entry).At/60
			if len(seat.People) > 0 && c.byComputer(r, e) {
				seat.Word += " (the computer)"
			}
		}
		isDrafting := len(c.unproposed(x.Draft, t.Plan.Terms)) > 0
		if isDrafting && seat.Symbol == recap.None && d.Text.Open && !seat.isOut {
			seat.Word = "is drafting"
		}
		d.Seats = append(d.Seats, seat)
	}
	return d
}

// How many minutes must pass before the lecturer's page says that a room or a seat needs help.
const (
	stuckMinutes  = 10 // a room without a new text
	silentMinutes = 5  // a seat without an answer
)

// firstNeed returns the problem that the lecturer should look at first, or nil if there is none.
// The order is: a question, a room without a new text, a seat without an answer, an empty seat
// while another seat has three students or more. After a hint to a room or a seat, the students get
// silentMinutes to react. The caller holds c.mu.
func (c *Class) firstNeed(rooms []DeskRoom) (most *Need) {
	crowded := slices.ContainsFunc(c.places(), func(p place) bool { return len(c.state.peopleAt(p)) > 2 })
	rank := 4 // how urgent the problem found so far is, from 0 (the most urgent) to 3; 4 while there is none
	add := func(r int, n Need) {
		if r < rank {
			rank, most = r, &n
		}
	}
	for i := range rooms {
		r := &rooms[i]
		for j := range r.Seats {
			x := &r.Seats[j]
			here, name, hint := place{r.Room, x.ID}, x.Name, Action{"Write to them", "hint", x.ID}
			helped := slices.ContainsFunc(c.state.News, func(n News) bool {
				return n.Sent && n.To != "all" && isFor(n.To, here) && c.elapsed()/60-n.Minute < silentMinutes
			})
			switch {
			case x.Hand:
				add(0, Need{r.Room, c.state.seatAt(here).Hand + " has a question", fmt.Sprintf("Room %d, %s.", r.Room, name), []Action{{"Question answered", "hand", x.ID}, hint}})
			case r.Stuck && !helped:
				add(1, Need{r.Room, fmt.Sprintf("Room %d is stuck", r.Room), fmt.Sprintf("%s The current version is %s.",
					r.Text.Headline, r.Since),
					[]Action{{"Send a hint", "hint", ""}, {"Close the vote", "close", ""}}})
			case len(x.People) == 0 && crowded && !c.state.seatAt(here).Policy:
				add(3, Need{r.Room, "Nobody is playing " + name, fmt.Sprintf("In room %d, the computer is negotiating for %s. "+
					"Another seat has three or more students, so you could move one to %s.", r.Room, name, name),
					[]Action{{"Let the computer take over", "policy", x.ID}}})
			case r.Text.Open && x.Symbol == recap.None && !x.notAsked && !x.isOut && !x.Policy && x.Minutes >= silentMinutes && !helped:
				title := name + " has not voted"
				if r.Text.Faults[x.ID] != "" {
					title = name + " has no vote recorded"
				}
				add(2, Need{r.Room, title, fmt.Sprintf("Room %d has been waiting %s for %s.",
					r.Room, text.Count(x.Minutes, "minute"), text.Join(x.People, "and")),
					[]Action{hint, {"Let the computer play", "policy", x.ID}}})
			}
		}
	}
	return most
}
