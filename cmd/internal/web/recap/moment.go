package recap

import (
	"encoding/json"
	"io"

	"github.com/parley-sim/parley/sim/report/wording"
)

// Film is the data of the page that shows a run step by step. It can be encoded as JSON.
type Film interface {
	Write(w io.Writer) error // writes the page as one HTML file
}

// Symbol is what the page draws beside some words, such as ✓ for Yes. The words must also say what
// the symbol shows.
type Symbol string

// The symbols.
const (
	Yes    Symbol = "yes"    // drawn as ✓
	No     Symbol = "no"     // drawn as ✕
	Unsure Symbol = "unsure" // drawn as …, for an answer that is neither yes nor no
	Fault  Symbol = "fault"  // drawn as !, for an answer that a fault has kept out
	None   Symbol = "none"   // nothing is drawn
	Open   Symbol = "open"   // drawn as …, for the badge of a plan that is not decided, or of an agreement that has expired
)

// Moment describes a plan after something has happened.
type Moment struct {
	Time        string  `json:"time"`            // the day, such as "9 March 2025" or "day 8"
	At          int64   `json:"at"`              // the same time, in seconds since the start of the scenario
	Story       string  `json:"story,omitempty"` // what has happened, in a sentence
	Symbol      Symbol  `json:"sign"`            // the symbol of the story
	Badge       string  `json:"badge"`           // the state of the plan in one word, such as ADOPTED
	BadgeSymbol Symbol  `json:"badgeSign"`       // drawn beside the badge
	Plan        string  `json:"plan"`            // its id; "" if nobody has proposed a plan
	Title       string  `json:"title,omitempty"` // of the plan
	Headline    string  `json:"headline"`        // how the vote stands, in a few words
	Reason      string  `json:"reason"`          // the details, such as why a capital says no; "" if there are none
	Parties     []Party `json:"parties"`         // the answers of the capitals
	Text        []Row   `json:"text"`            // the terms of the plan with their values

	// Only [Conference.Recorded] sets these parts, for a page that shows the badge beside the headline.
	Opening  string `json:"opening,omitempty"`  // the outcome as a sentence, if the badge says the same
	Why      string `json:"why,omitempty"`      // what the headline says apart from Opening
	Harmless string `json:"harmless,omitempty"` // the sentence of Reason which says that the faults changed no outcome

	Rest []wording.Line `json:"-"` // the lines of the plan's ending that Reason lacks
}

// Party describes the answer of a capital to the text.
type Party struct {
	ID       string      `json:"id"`
	Name     string      `json:"name"`
	Symbol   Symbol      `json:"sign"`
	Word     string      `json:"word"`               // its answer, such as "accepts"
	Points   json.Number `json:"points,omitempty"`   // what the text is worth to the capital; "" if WalkAway is ""
	WalkAway json.Number `json:"walkAway,omitempty"` // the lowest number of points with which it accepts a text; "" if the file does not say this
	Best     json.Number `json:"best,omitempty"`     // an upper limit for the points of any text; "" if WalkAway is ""
	Why      string      `json:"why,omitempty"`      // why it does not accept, in a sentence; "" if the points show it

	Detail    string `json:"detail,omitempty"`    // what follows the word, such as the articles or the condition
	Simulated bool   `json:"simulated,omitempty"` // nobody has said this answer: Parley computed it
	Fault     string `json:"fault,omitempty"`     // what a technical fault did to the capital

	Reason string `json:"-"` // like Why, but also set if the points show the reason
	Term   string `json:"-"` // the term that is the reason; "" if this is not known

	Refuses  bool `json:"-"` // it says no, or holds back
	SaysNo   bool `json:"-"` // also if that is unsure
	Articles int  `json:"-"` // on how many articles the text is then outside its limits
}
