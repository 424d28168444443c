package class

import (
	"encoding/json"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
)

// The phases of a class.
const (
	Lobby  = "lobby"  // students join, and the talk has not begun
	Talk   = "talk"   // students can make moves
	Paused = "paused" // the lecturer has stopped the clock
	Over   = "over"   // the time is up, or the lecturer has ended the class
)

// Clock has the phase of the talk, and times in seconds.
type Clock struct {
	Phase string `json:"phase"` // Lobby, Talk, Paused or Over
	Left  int    `json:"left"`  // how many seconds are left until the talk ends
	Total int    `json:"total"` // how many seconds the whole talk lasts
}

// Name has the id of a capital, and the name that the pages show for it.
type Name struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// Text is the text that a room discusses.
type Text struct {
	Room     int           `json:"room"`
	Version  int           `json:"version"`
	Title    string        `json:"title"`             // such as "Text 2, by North"
	State    string        `json:"state"`             // such as "Text 2" or, after the vote, "Signed"
	Rule     string        `json:"rule"`              // the rule that decides the vote, in a sentence
	Headline string        `json:"headline"`          // how the vote stands, in a sentence
	Reason   string        `json:"reason,omitempty"`  // why the vote stands like this, in a sentence
	Parties  []recap.Party `json:"parties"`           // the answer of each capital
	Rows     []recap.Row   `json:"rows"`              // the terms with their values
	Cited    []string      `json:"cited"`             // the ids of the terms that are a capital's reason to say no
	Open     bool          `json:"open"`              // the vote has not ended
	Signed   bool          `json:"signed"`            // the text was adopted
	Result   string        `json:"result,omitempty"`  // how the vote has ended
	Answer   string        `json:"answer,omitempty"`  // only on the page of a seat: the answer of this seat, "yes", "if" (yes, under a condition), "no" or "abstain"
	Abstain  bool          `json:"abstain,omitempty"` // the page of a seat has a button to abstain
	NoVote   string        `json:"noVote,omitempty"`  // only on the page of a seat that is not asked about the open text: a sentence that says so

	Answers map[string]Answer `json:"answers"`          // by capital, for those that have answered with a move
	Changed map[string]string `json:"changed"`          // by term: the value that this version has replaced, in words
	Vetoes  []string          `json:"vetoes,omitempty"` // while the vote is open: the capitals that can stop the text alone, unless all can
	Veto    string            `json:"veto,omitempty"`   // the same, in a sentence

	// Faults is set in a room that has had faults. It says by capital why a vote is missing: "down",
	// "no-quorum", "unknown" or, once the class has ended, "lost".
	Faults map[string]string `json:"faults,omitempty"`
	Lost   string            `json:"lost,omitempty"` // once the class has ended: whose vote was lost, in a sentence
}

// Answer is the answer of a capital to a text.
type Answer struct {
	Kind   string `json:"kind"`             // "yes", "if", "abstain", "no" or "veto"
	Ground string `json:"ground,omitempty"` // such as "because of “Patrols”" or "if “Patrols” is 2 boats"
	Still  bool   `json:"still,omitempty"`  // it was given to an earlier version, and still counts
	Yours  string `json:"yours"`            // the whole answer, for the place after "You"

	NotYet   bool `json:"notYet,omitempty"`   // a no of the computer, which could live with the text, but still hopes for more
	Computer bool `json:"computer,omitempty"` // the computer has given it
}

// Claim is the request of another phone to join as a person who is in the class.
type Claim struct {
	Person   string `json:"person"`
	Number   int    `json:"number"`             // that phone shows it
	Admitted bool   `json:"admitted,omitempty"` // the phone has joined already, because the person was not connected
}

// Sheet has the points of a text for a capital.
type Sheet struct {
	Points   json.Number `json:"points,omitempty"`   // what the text is worth to the capital
	WalkAway json.Number `json:"walkAway,omitempty"` // the lowest number of points that the capital accepts
	Best     json.Number `json:"best,omitempty"`     // an upper limit for the points of any text
}

// Draft is a text that the students at one seat prepare. They play the same capital in the same
// room, and only they can see the draft.
type Draft struct {
	By        string            `json:"by"`               // the person who changed it last
	Values    map[string]string `json:"values"`           // the values that the students have chosen, by term; the rest is as in the proposed text
	Points    json.Number       `json:"points,omitempty"` // what the draft is worth to the capital
	Forbidden string            `json:"not,omitempty"`    // why the draft is not allowed; "" if it is allowed
}

// Message is a move in words, a note, or something that the lecturer should know.
type Message struct {
	Minute int          `json:"minute"` // the minute of the talk
	Text   string       `json:"text"`
	Symbol recap.Symbol `json:"sign,omitempty"`   // for a move: the symbol of the answer
	Room   int          `json:"room,omitempty"`   // for a note: the room in which it was sent
	From   string       `json:"from,omitempty"`   // for a note: the id of the capital that sent it
	To     string       `json:"to,omitempty"`     // for a note: the id of the capital that gets it, or "all"
	Seat   string       `json:"seat,omitempty"`   // for a move: the id of the capital that made it; "" if the lecturer or the clock closed a vote
	Person string       `json:"person,omitempty"` // for a note: who wrote it; on the page for the discussion: who made the move

	Computer bool                   `json:"computer,omitempty"` // for a move: the computer made it
	Points   map[string]json.Number `json:"points,omitempty"`   // on the page for the discussion, for a move that proposes or changes a text: the points of this text, by capital
	verb     terms.Verb             // the verb of the move, for the table of all moves

	IsVersion bool `json:"isVersion,omitempty"` // on the page for the discussion: the move proposes or changes a text
}

// News is a message from the lecturer or the scenario. It goes to all, to a room, to a seat or to
// some capitals.
type News struct {
	Minute int    `json:"minute"` // the minute of the talk in which it was sent
	Text   string `json:"text"`
	To     string `json:"to"`             // who gets it: "all", a room ("2"), a seat ("2/south"), or capitals in all rooms ("north,south")
	Left   int    `json:"left,omitempty"` // the clock sends it when at most this many seconds of the talk are left, unless it was sent before; 0: only the lecturer sends it
	Sent   bool   `json:"sent"`           // false: it is prepared, but not sent yet
	Number int    `json:"number"`         // 1 for the first news that was sent, 2 for the second
}

// SeatState is everything that a seat's page shows. It has no secrets of other seats.
type SeatState struct {
	Title    string            `json:"title"` // the title of the scenario
	Room     int               `json:"room"`
	Rooms    int               `json:"rooms"` // how many rooms the class has
	Clock    Clock             `json:"clock"`
	Seat     *Name             `json:"seat"`               // null while the person waits for a seat
	Person   string            `json:"person"`             // the student whose page this is
	Others   []string          `json:"others"`             // other people at the same seat
	Capitals []Name            `json:"capitals"`           // all capitals except observers
	Pen      string            `json:"pen"`                // the person who can make moves for the capital
	PenAsked string            `json:"penAsked,omitempty"` // the person who asks for the pen
	Hand     bool              `json:"hand"`               // somebody at the seat has a question for the lecturer
	Sheet    *Sheet            `json:"sheet,omitempty"`    // the points of the proposed text, if the capital has a score sheet
	Text     *Text             `json:"text,omitempty"`     // the text that the room discusses
	Draft    *Draft            `json:"draft,omitempty"`    // the text that the seat prepares
	Brief    map[string]string `json:"brief"`              // what to read before the talk: "common" is for all, "own" only for this capital
	Limits   []string          `json:"limits,omitempty"`   // which texts the capital must not accept, in sentences; only this capital may know them
	Computer bool              `json:"computer,omitempty"` // the computer has given the capital's answer to the text
	NotesOn  bool              `json:"notesOn"`            // students can send private notes
	Notes    []Message         `json:"notes"`              // the private notes that the seat has sent and received
	News     []News            `json:"news"`               // the news that the seat has received
	Story    []Message         `json:"story"`              // the moves in the room, as sentences
	Machine  string            `json:"machine,omitempty"`  // if the capital's machine is down or cannot reach a quorum: a sentence that says so
	AcceptIf string            `json:"acceptIf,omitempty"` // what the seat's "Accept if" waits for, or that a failed move has ended it
	Claim    *Claim            `json:"claim,omitempty"`    // another phone wants to be this person
	Asks     int               `json:"asks,omitempty"`     // this phone waits for an answer to its claim, which has this number; then Seat is null
	Ended    bool              `json:"ended,omitempty"`    // the lecturer has ended the class
}

// Overview is what two pages say about the whole class: the lecturer's page, and the page that a
// projector shows on the wall.
type Overview struct {
	Title   string `json:"title"` // the title of the scenario
	Clock   Clock  `json:"clock"`
	People  int    `json:"people"`           // how many people have joined
	Code    string `json:"code"`             // the code of the class, which students type
	Address string `json:"address"`          // the host and port that students open, or the URL of a proxy
	QR      string `json:"qr"`               // a picture of the QR code, as a data: URL
	Closed  bool   `json:"closed,omitempty"` // nobody new can join
	Ended   bool   `json:"ended"`            // the lecturer has ended the class; then Code, Address and QR are ""
}

// DeskState is everything that the lecturer's page shows.
type DeskState struct {
	Overview
	Addresses []string   `json:"addresses"`      // all addresses at which students can join
	Network   bool       `json:"network"`        // phones can join
	Full      bool       `json:"full,omitempty"` // another room would need too many nodes
	Hint      string     `json:"hint,omitempty"` // what to do if nobody can join
	Rooms     []DeskRoom `json:"rooms"`
	Waiting   []string   `json:"waiting"`          // the people without a seat
	Needs     *Need      `json:"needs,omitempty"`  // the problem that the lecturer should look at first, if there is one
	News      []News     `json:"news"`             // all news, also the news that is not sent yet
	NotesOn   bool       `json:"notesOn"`          // students can send private notes
	Messages  []Message  `json:"messages"`         // what the lecturer should know, the newest last
	Claims    []Claim    `json:"claims,omitempty"` // phones that wait for an answer
}

// DeskRoom is a room, as the lecturer sees it.
type DeskRoom struct {
	Room     int        `json:"room"`
	Since    string     `json:"since"` // how old the text is ("3 minutes old") or, if the vote has ended, when the last move was made ("after 21 minutes")
	Stuck    bool       `json:"stuck"` // the room needs help: nobody has changed the text for a long time
	Text     *Text      `json:"text"`
	Seats    []DeskSeat `json:"seats"`
	Notes    []Message  `json:"notes"` // the private notes between the seats
	Machines []Machine  `json:"machines"`
	Lines    []Line     `json:"lines"` // the lines between the machines
}

// DeskSeat is a seat, as the lecturer sees it.
type DeskSeat struct {
	recap.Party
	People  []string `json:"people"`
	Pen     string   `json:"pen"`     // the person who can make moves for the capital
	Online  bool     `json:"online"`  // at least one person at the seat has the page open
	Policy  bool     `json:"policy"`  // the computer plays the seat by a policy, instead of students
	Minutes int      `json:"minutes"` // how many minutes have passed since the seat answered; if it has not answered: since the text was proposed, or its node was repaired after that
	Hand    bool     `json:"hand"`    // somebody at the seat has a question

	notAsked bool // the open text needs no answer from it
	isOut    bool // its node is down, or cannot reach a quorum
}

// Machine is the machine of a capital: its Raft node in one room.
type Machine struct {
	Name
	Up     bool `json:"up"`     // the machine runs
	Leader bool `json:"leader"` // the machine is the Raft leader

	Votes       bool   `json:"votes"`            // it counts towards Raft's majority
	Role        string `json:"role"`             // follower, candidate, leader or down
	NoVote      bool   `json:"noVote,omitempty"` // it has started, and takes no part in elections yet
	RaftTerm    uint64 `json:"term"`             // this and the indexes are 0 while it is down
	LastIndex   uint64 `json:"last"`             // the index of the last entry in its log
	CommitIndex uint64 `json:"commit"`           // the last index that it knows to be committed
}

// Line is the network connection between the machines of two capitals.
type Line struct {
	A   string `json:"a"`   // the id of one capital
	B   string `json:"b"`   // the id of the other capital
	Cut bool   `json:"cut"` // the lecturer has cut the connection
}

// Need is a problem in the class that the lecturer should look at now.
type Need struct {
	Room    int      `json:"room"`
	Title   string   `json:"title"`   // the problem in a few words
	Text    string   `json:"text"`    // more about the problem
	Actions []Action `json:"actions"` // what the lecturer can do about it
}

// Action is a button with which the lecturer can solve the problem of a [Need].
type Action struct {
	Label string `json:"label"`          // the text on the button
	Do    string `json:"do"`             // "hint": write to the students; "close": close the vote; other values: see Class.setSeat
	Seat  string `json:"seat,omitempty"` // the id of the capital that the action is for; "" if it is for the whole room
}

// WallState is everything that the page on the wall shows. It has no names of people and no points.
type WallState struct {
	Overview
	Headline string  `json:"headline"` // how many rooms have signed, in a sentence
	Reason   string  `json:"reason"`   // in how many rooms somebody says no or the vote has failed, if there are any
	Rooms    []*Text `json:"rooms"`    // the text of each room with students, with its vote; all rooms, until somebody sits down

	Machines []WallMachines `json:"machines"` // of the same rooms
}

// WallMachines are the machines of a room, as the wall shows them.
type WallMachines struct {
	Room     int       `json:"room"`
	Headline string    `json:"headline"` // who leads
	Reason   string    `json:"reason"`   // how many machines run, and how many must
	Machines []Machine `json:"machines"`
	Lines    []Line    `json:"lines"` // only those that are cut
	Story    []Message `json:"story"` // the last crashes, starts and elections
}

// AfterState is everything that the page for the discussion shows after the talk.
type AfterState struct {
	Title     string       `json:"title"`    // the title of the scenario
	About     string       `json:"about"`    // how many rooms, students and minutes, in words
	Minutes   int          `json:"minutes"`  // how long the rooms talked
	Headline  string       `json:"headline"` // the most instructive fact about the rooms
	Reason    string       `json:"reason"`   // more about the headline, and how many rooms have signed; "" if the headline itself says how many rooms have signed
	Texts     []AfterText  `json:"texts"`    // some or all possible texts; if this list is empty, the page shows no map of texts
	Rooms     []AfterRoom  `json:"rooms"`
	Sheets    []AfterSheet `json:"sheets"`          // the score sheets of all capitals
	Questions []string     `json:"questions"`       // for the discussion
	Table     []Refusal    `json:"table,omitempty"` // why capitals said no; shown instead of the map of texts, if there are no score sheets

	Axis     string    `json:"axis,omitempty"`     // the id of a capital that the facts are about; the map begins with it on an axis
	Capitals []Name    `json:"capitals,omitempty"` // the seats of a room
	Students []Student `json:"students,omitempty"` // by room and seat
	Notes    []Message `json:"notes,omitempty"`    // all private notes, by room
	News     []Message `json:"news,omitempty"`     // the news that was sent; To says in words who got it

	SeatChanges []Message `json:"seatChanges,omitempty"` // Room and Seat are those that the student has left
}

// Student is somebody who took part in a class.
type Student struct {
	Name string `json:"name,omitempty"` // "" if the names are left out
	Room int    `json:"room,omitempty"` // of their last seat; 0 if they had none
	Seat string `json:"seat,omitempty"`
	Left bool   `json:"left,omitempty"` // the lecturer took them out of the class
}

// AfterText is a possible text. After the talk, the page for the discussion shows it as a dot on a
// map.
type AfterText struct {
	Points  map[string]json.Number `json:"points"`  // what the text is worth, by capital
	Refused []string               `json:"refused"` // the ids of the capitals that would refuse the text
}

// AfterRoom says how the talk in one room went. The page for the discussion shows this.
type AfterRoom struct {
	Room   int                    `json:"room"`
	Result string                 `json:"result"` // how the vote on the last text ended, or that it has not ended, in sentences
	Symbol recap.Symbol           `json:"sign"`   // whether the room has signed
	Points map[string]json.Number `json:"points"` // what the last text is worth, by capital
	Rows   []recap.Row            `json:"rows"`   // the terms of the last text, with their values
	Story  []Message              `json:"story"`  // all moves in the room, and what happened to its machines, as sentences
	Why    []string               `json:"why"`    // how the last text could have passed, in sentences
	limits []fact                 // which capitals signed at their limit or below it
	steps  int                    // how many values each sentence in Why changes; 0 if Why is empty

	apart    []string // the capitals without which the text was signed or, if it was not signed, those that vetoed it
	apartWhy string   // what speaks against a signed text for these capitals, in sentences

	computers []string    // the capitals whose last answer the computer gave, or that it played without an answer
	held      string      // if the computer has not accepted the last text: who has said what, in sentences
	accepted  bool        // all students have accepted the last text
	machines  *fact       // what happened to the machines; nil if nothing did
	lost      bool        // a fault may explain how the vote on the last text has ended
	hindered  []hindrance // the capitals that a fault kept out of that vote
	faultless bool        // the room has had no fault
}

// AfterSheet is the score sheet of a capital. It was secret during the talk, and the page for the
// discussion shows it to everybody.
type AfterSheet struct {
	Name
	WalkAway json.Number `json:"walkAway,omitempty"` // the lowest number of points that the capital accepts
	Limits   []string    `json:"limits,omitempty"`   // which other texts it must not accept, in sentences
	Terms    []recap.Row `json:"terms"`              // all terms; each value in Row.Values has its points
}

// Refusal says which terms were a capital's reason to say no to the last text of a room.
type Refusal struct {
	Room  int    `json:"room"`
	Seat  string `json:"seat"`  // the name of the capital
	Terms string `json:"terms"` // the titles of the terms, as a list in words
}
