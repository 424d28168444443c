package class

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// claimsPerMinute is how often other phones can ask to join as one person.
const claimsPerMinute = 3

// join answers GET /join/{code}. If the code is right, the answer has the seats of all rooms, so
// that a student can choose one.
func (c *Class) join(w http.ResponseWriter, r *http.Request) {
	answer, err := c.seatsToChoose(w, r)
	reply(w, answer, err)
}

func (c *Class) seatsToChoose(w http.ResponseWriter, r *http.Request) (map[string]any, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.state.Ended {
		return nil, refusef(http.StatusGone, "The class has ended.")
	}
	if err := c.checkCode(w, r, r.PathValue("code")); err != nil {
		return nil, err
	}
	var rooms []map[string]any
	for room := range c.state.Rooms {
		var seats []map[string]any
		for _, seat := range c.seats {
			people := c.state.peopleAt(place{room + 1, seat.ID})
			free := max(0, mostAtSeat-len(people)) // how many more people can choose the seat
			seats = append(seats, map[string]any{"id": seat.ID, "name": seat.Name, "people": people, "free": free})
		}
		rooms = append(rooms, map[string]any{"room": room + 1, "seats": seats})
	}
	return map[string]any{"rooms": rooms, "next": c.nextSeat(0), "closed": c.state.Closed}, nil
}

// nextSeat returns the seat for a student who does not choose one, or the zero value if all are
// full. It is in the given room, unless that is 0. Room by room, each seat gets one student, then
// each a second one. In each round, seats without a vote come last. Once the talk has begun,
// a latecomer is not sent alone into an empty room while a seat of a playing room has fewer than
// two. The caller holds c.mu.
func (c *Class) nextSeat(room int) place {
	people, inRoom := map[place]int{}, map[int]int{}
	for _, p := range c.state.People {
		people[p.place]++
		inRoom[p.Room]++
	}
	free := slices.DeleteFunc(c.places(), func(p place) bool { return people[p] >= mostAtSeat || room != 0 && p.Room != room })
	if len(free) == 0 {
		return place{}
	}
	rank := func(p place) int {
		switch {
		case c.state.seatAt(p).Policy: // the lecturer wants the computer there
			return c.turnOf(p, 2*mostAtSeat)
		case c.state.Phase != Lobby && inRoom[p.Room] == 0:
			return c.turnOf(p, 3)
		}
		return c.turnOf(p, 2*people[p])
	}
	return slices.MinFunc(free, func(a, b place) int { return rank(a) - rank(b) })
}

// turnOf orders the seats that are given to students: by round, and in a round, those with a vote
// first.
func (c *Class) turnOf(p place, round int) int {
	if c.hasVote(p.Seat) {
		return 2 * round
	}
	return 2*round + 1
}

// hasVote reports whether any stage asks a capital about a plan of the scenario.
func (c *Class) hasVote(capital string) bool {
	charter := &c.scenario.Charter
	return slices.ContainsFunc(c.scenario.Plans, func(p model.Plan) bool {
		return slices.Contains(charter.Reserved(p.Draft.Terms), capital) ||
			slices.ContainsFunc(charter.Procedure(p.Draft.Procedure).Stages, func(s terms.Stage) bool { return slices.Contains(s.Members, capital) })
	})
}

// sit carries out a request to join. A new person gets the seat that they chose, or the next free
// one if they ask for any. Without a seat, they wait for one.
func (c *Class) sit(w http.ResponseWriter, r *http.Request, q *request) error {
	name, err := oneLine(q.Person, "A name", longestName)
	return c.change(func(s *state) error {
		p, there := s.person(name), s.peopleAt(q.place)
		if err := cmp.Or(c.checkCode(w, r, q.Code), err); err != nil {
			return err
		}
		switch {
		case s.Ended:
			return refusef(409, "This class has ended.")
		case p != nil && p.Name == q.sender:
			return nil // the person has joined already: the page has sent this request twice
		case p != nil:
			return c.joinAgain(w, r, p, q.Sure)
		case s.Closed:
			return refusef(403, "The class is closed to new students. Ask your teacher to reopen it.")
		case len(s.People) >= mostPeople:
			return refusef(409, "The class is full: the limit is %d students.", mostPeople)
		case q.Any:
			q.place = cmp.Or(c.nextSeat(q.Room), c.nextSeat(0))
		case q.Seat == "":
			q.place = place{} // the person waits for a seat
		case !slices.Contains(c.places(), q.place):
			return refusef(400, "That seat does not exist.")
		case len(there) >= mostAtSeat:
			return refusef(409, "This seat is full: %s took the last place. Choose another seat.", there[len(there)-1])
		}
		s.sit(name, q.place, c.newKey(w, r))
		return nil
	})
}

// claim is the request of another phone to join as a person who is in the class.
type claim struct {
	Key      string // the hash of that phone's secret
	Number   int    // the phone shows it, so that nobody agrees to the wrong phone
	Admitted bool   // the phone has the seat already; the person's other phones can still put it out
}

// joinAgain handles a phone that gives the name of a person who is in the class. While that person
// is connected, they or the lecturer must agree. Otherwise the battery may be empty, so the phone
// gets the seat at once, unless a phone was refused this name before. The caller holds c.mu.
func (c *Class) joinAgain(w http.ResponseWriter, r *http.Request, p *person, sure bool) error {
	if !sure {
		where := "is already waiting for a seat"
		if p.Seat != "" {
			where = fmt.Sprintf("is already playing %s in room %d", c.words.Name(p.Seat), p.Room)
		}
		return &refused{Status: 409, Ask: fmt.Sprintf("%s %s. Is that you?", p.Name, where)}
	}
	if c.countInMinute("claims of "+p.Name, 1) > claimsPerMinute {
		return refusef(429, "Too many attempts to join as %s. Try again in a minute.", p.Name)
	}
	p.Claim = &claim{Key: c.newKey(w, r), Number: 10 + rand.IntN(90)}
	if !p.Guarded && !c.online(p.Name) {
		c.admit(p)
	}
	return nil
}

// admit gives the phone of a person's claim their seat. The caller holds c.mu.
func (c *Class) admit(p *person) {
	if !p.Claim.Admitted {
		c.tell(p.Name + " has rejoined from another phone or browser.")
		c.state.sit(p.Name, p.place, p.Claim.Key)
		p.Claim.Admitted = true
	}
}

// decideClaim lets the phone with the number of the request in, or keeps it out. The caller holds
// c.mu.
func (c *Class) decideClaim(p *person, q *request) error {
	if p == nil || p.Claim == nil || p.Claim.Number != q.Number {
		return refusef(409, "That phone is no longer waiting to join.")
	}
	if q.On {
		c.admit(p)
	} else {
		p.Keys, p.Guarded = slices.DeleteFunc(p.Keys, func(key string) bool { return key == p.Claim.Key }), true
	}
	p.Claim = nil
	return nil
}

// answerClaim carries out a student's answer to the question whether another phone is theirs.
func (c *Class) answerClaim(_ context.Context, q *request) error {
	return c.change(func(s *state) error { return c.decideClaim(s.person(q.sender), q) })
}

// seatEvents answers GET /seat/events: it sends the states of a student's page.
func (c *Class) seatEvents(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	key := keyOf(r)
	if name := c.senderOf(r); name != "" {
		c.streamTo(ctx, w, r, "seat "+name, mostPages, func() any { return c.seatState(key) })
	} else if c.claimState(key) != nil {
		c.streamTo(ctx, w, r, "claim "+key, mostPages, func() any { return c.claimState(key) })
	} else if c.HasEnded() { // the stream breaks when this class stops, and the page then looks for the next one
		c.streamTo(ctx, w, r, "latecomers", mostPeople, func() any { return &SeatState{Ended: true} })
	} else {
		w.WriteHeader(http.StatusNoContent) // the page shows how to join
	}
}

// HasEnded reports whether the lecturer has ended the class.
func (c *Class) HasEnded() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Ended
}

// claimState returns what a phone shows while its claim is not decided, or nil if it has none.
func (c *Class) claimState(key string) any {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.state.People {
		if p.Claim != nil && p.Claim.Key == key && !p.Claim.Admitted && !c.state.Ended {
			return &SeatState{Title: c.public.Title, Rooms: c.state.Rooms, Clock: c.clock(), Person: p.Name, Asks: p.Claim.Number}
		}
	}
	return nil
}
