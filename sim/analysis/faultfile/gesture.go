package faultfile

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// Action is what a gesture does.
type Action string

// The actions on a step. A fault and the step that ends it, and no other, change together.
const (
	Move    Action = "move"    // the step happens at Gesture.At; a fault keeps its length
	Start   Action = "start"   // the fault begins at Gesture.At, and keeps its end
	End     Action = "end"     // the fault ends at Gesture.At
	Add     Action = "add"     // a new step with Gesture.Verb at Gesture.At
	Remove  Action = "remove"  // the step goes
	Turn    Action = "turn"    // the step gets Gesture.Verb, and what else the gesture names
	TypeAt  Action = "type-at" // its key "at" gets Gesture.Typed
	TypeFor Action = "type-for"

	TypeAfter Action = "type-after" // likewise, the delay of a step that waits for a condition
)

// Gesture is a change of one step or one vote, as somebody makes it on the timeline.
type Gesture struct {
	Do   Action         `json:"do"`
	Step int            `json:"step"` // its index in the script; not for Add
	At   terms.Duration `json:"-"`    // since the start
	For  terms.Duration `json:"-"`    // for Add: the length of a fault; 0: it lasts

	Verb   string   `json:"verb"`   // one of [Moves] or [NodeFaults]
	Nodes  []string `json:"nodes"`  // who moves, whose nodes fail, and so on: see [NodesOf]
	Plan   string   `json:"plan"`   // of the move, or of the vote
	Term   string   `json:"term"`   // that a proposal or an amendment sets
	Value  string   `json:"value"`  // "" takes the term out of the proposal or the amendment
	Drop   bool     `json:"drop"`   // the amendment drops the term
	Citing []string `json:"citing"` // the terms that a veto or an objection cites; nil: they stay
	Alone  bool     `json:"-"`      // for Turn and Remove: the step that ends the fault stays as it is

	NewPlan bool   `json:"newPlan"` // a new proposal gets a copy of Plan, even if no step proposes that
	Title   string `json:"title"`   // for Turn: names the plan of a proposal, and changes nothing else

	Rivals []string `json:"rivals"` // for Turn: likewise, all the rivals of that plan; nil: they stay

	Typed    string `json:"typed"`    // as the file would write it; "" takes a length away; for Add: in place of At
	TypedFor string `json:"typedFor"` // for Add: in place of For

	Stage  string         `json:"stage"` // the name of the vote's stage
	Opened terms.Duration `json:"-"`     // for Deadline: when the vote began

	fraction model.Millis // of a second after At, if the gesture stands for a typed time
}

// The verbs that a gesture can give to a step. One of a list can turn into another of the same list.
var (
	Moves      = []string{"consent", "veto", "object", "abstain", "propose", "amend"}
	NodeFaults = []string{"crash", "pause", "isolate", "partition", "cut"}
)

// Steps is the script of a file, with how each step is written.
type Steps struct {
	*File
	Places *edit.Places
}

// Changed is a file after a gesture.
type Changed struct {
	*File
	Step int // the index that the gesture's step has in it

	keyed []model.Step // for each of its steps, the one that it was
}

// Apply returns the file after a gesture. All that the gesture is not about stays, also comments and anchors.
func (s Steps) Apply(g Gesture) (*Changed, error) {
	switch {
	case g.Do == Add:
		return s.add(g)
	case g.Do == Join, g.Do == Rename, g.Do == Dismiss:
		return s.changeCapital(g)
	case slices.Contains(actionsOnVotes, g.Do):
		return s.changeVote(g)
	}
	if err := s.check(g); err != nil {
		return nil, err
	}
	switch g.Do {
	case Remove:
		return s.remove(g.Step, g.Alone)
	case Turn:
		if g.Title != "" {
			return s.namePlan(g)
		}
		if g.Rivals != nil {
			return s.chooseRivals(g)
		}
		return s.turn(g)
	case TypeAt, TypeFor, TypeAfter:
		return s.typed(g)
	}
	return s.drag(g)
}

// check returns why a gesture cannot change its step, or nil.
func (s Steps) check(g Gesture) error {
	if g.Step < 0 || g.Step >= len(s.Scenario.Script) {
		return fmt.Errorf("the script has no step %d", g.Step+1)
	}
	if lock := s.LockOf(g.Step, g.Do); lock != Free {
		return lock
	}
	return nil
}

func pathOf(step int, keys ...string) []string {
	return append([]string{"script", strconv.Itoa(step)}, keys...)
}

// setKey returns the edit that gives a key of a step a value, or removes it if the value is "".
func setKey(step int, key, value string) edit.Edit {
	e := Set(value, pathOf(step, key)...)
	e.Alone = false // what is shared is locked, and never copied
	return e
}

func removal(step int) edit.Edit { return edit.Edit{Path: pathOf(step)} }

func (s Steps) remove(step int, isAlone bool) (*Changed, error) {
	gone := []int{step}
	if end := s.EndOf(step); end.IsOwn && !isAlone {
		gone = append(gone, end.Step)
	}
	slices.Sort(gone)
	var edits []edit.Edit
	for _, i := range slices.Backward(gone) {
		edits = append(edits, removal(i))
	}
	return s.changed(step, edits...)
}

// changed makes edits one after the other, and checks that the steps which they do not name have stayed.
// Edits that remove a step come last, the later step first.
func (s Steps) changed(step int, edits ...edit.Edit) (*Changed, error) {
	c := &Changed{File: s.File, Step: step, keyed: replay.Keyed(s.Scenario.Script)}
	if len(edits) == 0 {
		return c, nil
	}
	isNamed := make([]bool, len(c.keyed))
	text, places := s.Text, s.Places
	for n, e := range edits {
		if e.Path[0] == "script" {
			i, _ := strconv.Atoi(e.Path[1])
			isNamed = c.follow(&e, i, isNamed)
			if len(c.keyed) == 0 {
				e.Path, e.Values = []string{"script"}, []string{"[]"}
			}
		}
		if n > 0 {
			places = edit.Locate("", []byte(text))
		}
		var err error
		if text, err = places.Edited(e); err != nil {
			return nil, fmt.Errorf("cannot edit the file: %w", err)
		}
	}
	return c, c.read(text, isNamed)
}

// follow notes what an edit does to the step with an index. isNamed says of each step whether it is edited.
func (c *Changed) follow(e *edit.Edit, i int, isNamed []bool) []bool {
	switch {
	case len(e.Path) > 2:
		isNamed[i] = true
		return isNamed
	case len(e.Values) > 0:
		c.keyed = slices.Insert(c.keyed, i, model.Step{})
		return slices.Insert(isNamed, i, true)
	}
	if i < c.Step {
		c.Step--
	}
	c.keyed = slices.Delete(c.keyed, i, i+1)
	return slices.Delete(isNamed, i, i+1)
}

// read takes the edited text. A new capital or a new kind of value changes what steps with the same words mean,
// so it is enough that a step has its words.
func (c *Changed) read(text string, isNamed []bool) (err error) {
	capitals := len(c.Scenario.Charter.Capitals)
	if c.File, err = ReadFrom(c.Scenario.Origin, text); err != nil {
		return err
	}
	script := c.Scenario.Script
	if len(script) != len(c.keyed) {
		return errOtherScript
	}
	hasJoined := len(c.Scenario.Charter.Capitals) != capitals
	for i := range script {
		isSame := script[i].Text == c.keyed[i].Text || sameStep(script[i], c.keyed[i])
		if !isSame && !isNamed[i] && !hasJoined {
			return errOtherScript
		}
	}
	return nil
}
