package class

import (
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// stateVersion is the version of the format of [state]. The first release that had classes wrote no
// number, and its state is valid in version 1. Version 2 differs only in how the scenario is read.
const stateVersion = 2

func (s *state) origin() model.Origin {
	switch {
	case s.Version == stateVersion && s.Edition.HearsVetoers():
		return model.Stored
	case s.Version == stateVersion:
		return model.StoredBy21
	case s.KeepsWords:
		return model.StoredUpTo20
	}
	return model.StoredUpTo9
}

// state is everything about a class that is not in the records of its rooms. It is stored on the
// disk as JSON.
type state struct {
	Version    int           // see stateVersion
	Edition    terms.Edition // as in the charter with which the class began
	KeepsWords bool          // false in a class that 0.9.0 or an earlier release began: see model.StoredUpTo9
	Scenario   string        // the text of the scenario's file
	Code       string        // the code with which students join
	Desk       string        // the address of the lecturer's pages; a part of it is secret
	Port       int           // the port to which phones connect
	Address    string        // the address that the lecturer has chosen for phones, or ""
	Rooms      int           // how many rooms the class has
	Added      int           // how many of them the lecturer has added at the desk
	Closed     bool          // nobody new can join
	Phase      string        // Lobby, Talk, Paused or Over
	Total      int           // how long the talk lasts, in seconds
	Elapsed    int           // how many seconds the rooms had talked at the time in Since
	Since      time.Time     // when Elapsed was last stored, or when the class was last continued
	People     []*person
	Former     []*person // those whom the lecturer has taken out of the class
	Seats      []*seat
	Notes      []Message // the private notes between seats
	NotesOn    bool      // students can send private notes
	News       []News    // sent already, or prepared
	Requests   []string  // the ids of the last requests that must not be carried out twice
	Messages   []Message // for the lecturer
	Ended      bool      // the lecturer has ended the class

	Incidents []incident `json:",omitempty"` // what has happened to the machines, in order

	SeatChanges []seatChange `json:",omitempty"` // in order
	Unplayed    bool         `json:",omitempty"` // the lecturer has ended the class in its lobby, so no vote was held
}

// seatChange says that the lecturer has taken a student from a seat.
type seatChange struct {
	Person   string
	At       int   // how many seconds the rooms had talked
	From, To place // To is the zero value for a student who was taken out of the class
}

// place is a seat in a room. The zero value is the place of those who wait for a seat.
type place struct {
	Room int    `json:"room,omitempty"` // the number of the room, from 1; 0 for a person who waits for a seat
	Seat string `json:"seat,omitempty"` // the id of the capital that is played there; "" for a person who waits for a seat
}

// person is somebody who has joined.
type person struct {
	place
	Name string
	Keys []string // hashes of the secrets in the cookies of the person's phones

	Claim   *claim `json:",omitempty"` // the last request of another phone to join as this person, until it is decided
	Guarded bool   `json:",omitempty"` // such a request was refused, so each new one needs an answer
}

// seat has everything about a seat that is not in the record of its room.
type seat struct {
	place
	Pen     string                // the person who can make moves for the capital
	Asked   string                // the person who has asked for the pen
	AskedAt time.Time             // when that person asked
	Draft   Draft                 // the text that the seat prepares
	Hand    string                // the person who has a question for the lecturer
	Policy  bool                  // the lecturer lets the computer play the seat by a policy
	Moves   map[uint64]moveOrigin // who made each move of the capital, by the number of the move

	Unrecorded *terms.Move `json:",omitempty"` // the students' last vote or proposal, if they were told that it was not recorded
}

// moveOrigin says who made a move, and when.
type moveOrigin struct {
	Person string // "" if no student made the move
	At     int    // how many seconds the rooms had talked at that time
	Closer closer `json:",omitempty"` // for a move that closes a vote; "" in a class of 0.19.0 or earlier

	Automatic bool `json:",omitempty"` // the move keeps the student's "Accept if"; false in a class of 0.21.0 or earlier
	Failed    bool `json:",omitempty"` // the sender was told so, and the record may have an earlier attempt under this number
}

// seatAt returns the state of a seat. If there is none yet, seatAt adds it.
func (s *state) seatAt(p place) *seat {
	i := slices.IndexFunc(s.Seats, func(x *seat) bool { return x.place == p })
	if i < 0 {
		i = len(s.Seats)
		s.Seats = append(s.Seats, &seat{place: p, Moves: map[uint64]moveOrigin{}})
	}
	return s.Seats[i]
}

// peopleAt returns the names of the people at a seat.
func (s *state) peopleAt(p place) []string {
	names := []string{}
	for _, x := range s.People {
		if x.place == p {
			names = append(names, x.Name)
		}
	}
	return names
}

// person finds a person by name, or returns nil. "Mina" and "MINA" are the same name.
func (s *state) person(name string) *person {
	if i := slices.IndexFunc(s.People, func(p *person) bool { return strings.EqualFold(p.Name, name) }); i >= 0 {
		return s.People[i]
	}
	return nil
}

// withKey finds a person by the hash of a phone's secret, or returns nil.
func (s *state) withKey(key string) *person {
	if i := slices.IndexFunc(s.People, func(p *person) bool { return slices.Contains(p.Keys, key) }); i >= 0 {
		return s.People[i]
	}
	return nil
}

// notesFrom returns how many notes a seat has sent.
func (s *state) notesFrom(p place) (n int) {
	for _, note := range s.Notes {
		if note.Room == p.Room && note.From == p.Seat {
			n++
		}
	}
	return n
}

// sit gives a person a seat. If the parameter "at" is the zero value, the person waits for a seat.
// A person with a new name joins the class. key is the hash of the secret in a new cookie of the
// person's phone, or "" if the lecturer gives the seat.
func (s *state) sit(name string, at place, key string) {
	p := s.person(name)
	if p == nil {
		p = &person{Name: name}
		s.People = append(s.People, p)
		s.Former = slices.DeleteFunc(s.Former, func(x *person) bool { return strings.EqualFold(x.Name, name) })
	}
	if key != "" {
		p.Keys = append(p.Keys, key)
		p.Keys = p.Keys[max(0, len(p.Keys)-mostPhones):]
	}
	if before := p.place; before != at {
		p.place = at
		s.leave(before, p.Name)
	}
	x := s.seatAt(at)
	if x.Policy = false; x.Pen == "" {
		x.Pen = p.Name
	}
}

// noteSeatChange keeps for the discussion that a person is about to leave their seat, if they have one.
func (s *state) noteSeatChange(p *person, to place, at int) {
	if p.Seat != "" && p.place != to {
		s.SeatChanges = append(s.SeatChanges, seatChange{p.Name, at, p.place, to})
	}
}

// leave deletes the question of a person who has left a seat, and their request for the pen (the
// right to make moves for the seat). If the person had the pen, another person at the seat gets it.
func (s *state) leave(from place, name string) {
	x := s.seatAt(from)
	if x.Asked == name {
		x.Asked = ""
	}
	if x.Hand == name {
		x.Hand = ""
	}
	if x.Pen == name {
		x.Pen = ""
		if others := s.peopleAt(from); len(others) > 0 {
			x.Pen = others[0]
		}
	}
}

// send marks news as sent. The parameter "minute" is the present minute of the talk.
func (s *state) send(n *News, minute int) {
	last := 0
	for i := range s.News {
		last = max(last, s.News[i].Number)
	}
	n.Number, n.Sent, n.Minute = last+1, true, minute
}

// storeIfNew stores the id of a request that is carried out now. It returns false if the id was
// already stored: then the request must not be carried out again.
func (s *state) storeIfNew(id string) (isNew bool) {
	if slices.Contains(s.Requests, id) {
		return false
	}
	s.Requests = append(s.Requests[max(0, len(s.Requests)-mostRequests+1):], id)
	return true
}
