package stage

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Puzzle is a start, some allowed clicks and a goal. Its id stands in an address in place of a scene.
//
// Hand-ins hold addresses and answers. So a released id keeps its number, its start and the words of its options,
// and its goal and allowed clicks can only become wider. Any other change needs a new id.
type Puzzle struct {
	ID       string   `json:"id"`
	Number   int      `json:"number"`
	Group    string   `json:"group"`
	Title    string   `json:"title"`
	Paper    string   `json:"paper"` // where the Raft paper treats it
	Task     string   `json:"task"`
	Allowed  []string `json:"allowed"` // the clicks besides Next
	Hints    []string `json:"hints"`
	Solution string   `json:"solution"` // an address: see shownSuffix
	Ask      string   `json:"ask"`
	Options  []Option `json:"options"`
	Answer   string   `json:"answer"` // the right option
	Remark   string   `json:"remark"`
	Without  Rule     `json:"without,omitempty"` // the rule that is switched off
	Forgets  bool     `json:"forgets,omitempty"` // Without is voteStorage

	start    start
	amenders []int // who can make its one amendment; with more, the buffers would come round again
	goal     func(*Stage) []Tick
	deadEnd  func(*Stage) string // names only what no click can mend; can be nil
}

// start is the free play with which a puzzle begins, and its first caption.
type start struct {
	size       int
	clicks     string
	head, more string
}

// Option is an answer to the question of a puzzle.
type Option struct {
	Is   string `json:"is"` // the word that a hand-in has
	Says string `json:"says"`
	Why  string `json:"why"` // why it is right or wrong
}

// Tick is a clause of a goal at one step.
type Tick struct {
	Text string `json:"text"`
	Held bool   `json:"held"`
	Now  string `json:"now,omitempty"` // a reading, such as "2 of 3"

	stays bool // it need only have held once
}

// Verdict is how a puzzle stands after a click. Frames share it, so a click replaces it.
type Verdict struct {
	Ticks   []Tick `json:"ticks"`
	Solved  bool   `json:"solved,omitempty"`  // all clauses have held together, after this click or an earlier one
	DeadEnd string `json:"deadEnd,omitempty"` // why no click can solve it
	End     string `json:"end,omitempty"`     // why play cannot go on

	// WithAllRules says, once play has ended, what the same clicks do when no rule is switched off.
	WithAllRules string `json:"withAllRules,omitempty"`
}

// shownSuffix follows the id in the address of a shown solution, and so in all that is played on from it.
// Such an address solves nothing, even after a reload.
const shownSuffix = "-solution"

// Puzzles returns the puzzles in the order of the list. The caller must not change them.
func Puzzles() []*Puzzle { return puzzles }

// PuzzleNamed returns the puzzle with an id, or nil.
func PuzzleNamed(id string) *Puzzle {
	for _, p := range puzzles {
		if p.ID == id {
			return p
		}
	}
	return nil
}

func puzzleIn(scene string) *Puzzle { return PuzzleNamed(strings.TrimSuffix(scene, shownSuffix)) }

// play makes the clicks of a start in free play. The caller must call Close.
func (st start) play() (*Stage, []Frame) {
	clicks, err := parseClicks(st.clicks, st.size)
	must(err)
	s, frames, err := replay(address{scene: fmt.Sprint(noScene, st.size), clicks: clicks}, false)
	must(err)
	return s, frames
}

// open plays the start. Its messages keep their numbers, and the first frame has their contents.
func (p *Puzzle) open(scene string) (*Stage, Frame) {
	s, frames := p.start.play()
	s.puzzle, s.began = p, scene
	s.clicks, s.ended, s.isStill = nil, nil, false
	s.steps, s.lastClick = 1, 0
	s.columns = max(Columns, s.longestLog())
	if p.Without != "" {
		s.switchOff(p.Without)
		s.keepsPlayed = true
	}
	s.judge()
	first := s.tell(raftsteps.Step{Head: p.start.head}.And("%s", p.start.more))
	for _, f := range frames {
		first.Messages = append(first.Messages, f.Messages...)
	}
	s.announceTimer(first)
	return s, *first
}

// allows reports whether the puzzle and the missing rule, if there are any, allow a click.
func (s *Stage) allows(do string, capital int) bool {
	switch {
	case s.off != "" && (do == "snapshot" || do == "remove" || do == "add"):
		return false
	case s.puzzle == nil || do == "next":
		return true
	case do == "amend":
		return s.amendments == 0 && slices.Contains(s.puzzle.amenders, capital)
	}
	return slices.Contains(s.puzzle.Allowed, do)
}

func (s *Stage) isSolved() bool { return s.verdict != nil && s.verdict.Solved }

func (s *Stage) hasEnded() bool { return s.safety != nil && s.safety.violation != nil }

// whyEnded says why play cannot go on, or returns "".
func (s *Stage) whyEnded() string {
	switch {
	case !s.hasEnded():
		return ""
	case s.puzzle == nil:
		return s.safety.violation.step.Text() + " Play ends here. Go back, or start again."
	}
	return s.safety.violation.step.Text() + " The puzzle ends here."
}

// judge tests the goal after a click.
func (s *Stage) judge() {
	if s.puzzle == nil {
		return
	}
	ticks, holds := s.puzzle.goal(s), true
	for i := range ticks {
		t := &ticks[i]
		hasHeld := t.Held || s.verdict != nil && s.verdict.Ticks[i].Held
		if t.stays && hasHeld {
			t.Held, t.Now = true, "done"
		}
		holds = holds && t.Held
	}
	s.verdict = &Verdict{Ticks: ticks, Solved: holds || s.isSolved(), End: s.whyEnded()}
	if s.hasEnded() {
		s.verdict.WithAllRules = s.withAllRules()
	}
	if !s.isSolved() && s.puzzle.deadEnd != nil {
		s.verdict.DeadEnd = s.puzzle.deadEnd(s)
	}
}

// ErrFailed marks an error of Parley, as opposed to one in an address.
var ErrFailed = errors.New("the visualizer failed")

// Judge replays all clicks of an address, and returns the verdict after the last. It keeps no frames.
func (p *Puzzle) Judge(written string) (v *Verdict, err error) {
	defer func() {
		if r := recover(); r != nil {
			v, err = nil, fmt.Errorf("%w (%v). This is a bug in Parley, not a mistake in the student's work", ErrFailed, r)
		}
	}()
	a, err := parseAddress(strings.TrimSpace(written))
	switch {
	case err != nil:
		return nil, err
	case a.scene == p.ID+shownSuffix:
		return nil, errors.New("this link replays the built-in solution, so it does not count")
	case a.scene != p.ID:
		return nil, fmt.Errorf("link %.40q does not belong to this puzzle (expected it to start with %s)", written, p.ID)
	}
	s, _ := p.open(p.ID)
	defer s.Close()
	s.isUnwatched = true
	if err := s.follow(a, false, func([]Frame) {}); err != nil {
		return nil, err
	}
	return s.verdict, nil
}
