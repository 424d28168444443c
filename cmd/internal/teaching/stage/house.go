package stage

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
)

// mostStages is how many pages can have a stage at once. The one that was clicked least recently ends.
const mostStages = 8

// House keeps a stage for each page that is open. The zero value is usable, and safe for concurrent use.
type House struct {
	mu     sync.Mutex
	stages []named // the one that was clicked last is the last
}

type named struct {
	id string
	*Stage
}

// Question is a click on a page. With Do "open", the page gets a new stage in place of its old one.
// With Do "puzzles", it gets only their list. "rules" is like "open", but starts Scene, and repeats in it the
// clicks up to the step of Address.
type Question struct {
	Press
	Stage string `json:"stage"` // the id from the last answer
	Scene string `json:"scene"` // for "open" without an address, and for "rules"

	// Address is the moment that the page shows, as SCENE.STEP.CLICKS. "open" replays all its clicks. Any
	// other click goes on from its step, or without an address from the last step.
	Address string `json:"address"`
}

// Answer has the steps that a click has made.
type Answer struct {
	Stage  string  `json:"stage"`
	Frames []Frame `json:"frames,omitempty"`
	From   int     `json:"from"`             // the number of the first of them; they replace all from there on
	Scene  string  `json:"scene"`            // the first part of the address
	Clicks string  `json:"clicks"`           // its last part
	Step   int     `json:"step,omitempty"`   // only for "open": the one to show
	Note   string  `json:"note,omitempty"`   // why there is no step, or how far "rules" got
	Scenes []Scene `json:"scenes,omitempty"` // only for "open"

	Unlisted []task   `json:"unlisted,omitempty"` // only for "open": the scenes that the menu does not offer
	Switches []Switch `json:"switches,omitempty"` // only for "open" and "puzzles"

	Puzzles []*Puzzle `json:"puzzles,omitempty"`
}

// Ask answers a [Question] in JSON. The page can show the text of an error.
func (h *House) Ask(data []byte) (a *Answer, err error) {
	var q Question
	if err := json.Unmarshal(data, &q); err != nil {
		return nil, fmt.Errorf("invalid click: %w", err)
	}
	if q.Do == "puzzles" {
		return &Answer{Puzzles: puzzles, Switches: switches}, nil
	}
	at := address{scene: q.Scene}
	if q.Address != "" {
		if at, err = parseAddress(q.Address); err != nil {
			return nil, err
		}
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	defer func() { // a stage that has failed does not return into the list
		if r := recover(); r != nil {
			a, err = nil, fmt.Errorf("the visualizer failed (%v). This is a bug in Parley; "+
				"please report it (see “Report a bug” in Parley's CONTRIBUTING.md). To continue, click “Start again”", r)
		}
	}()
	s := h.take(q.Stage)
	a = &Answer{Stage: q.Stage}
	if s == nil {
		a.Stage = rand.Text()
	}
	switch {
	case q.Do == "open":
		s, a.Frames, err = h.replace(s, at, false)
		a.Step = at.step
	case q.Do == "rules":
		s, err = h.changeRules(s, at, q.Scene, a)
	case q.Address != "" && (s == nil || !s.isAt(at)):
		s, _, err = h.replace(s, at, true)
	case s == nil:
		err = errors.New("the visualizer's nodes have shut down. Click “Start again”, or choose a scene")
	}
	if err != nil {
		return nil, err
	}
	if q.Do == "open" || q.Do == "rules" {
		a.Scenes, a.Unlisted, a.Switches = Scenes(), exerciseScenes(), switches
	} else {
		a.From = s.steps
		a.Frames, a.Note, err = s.Press(q.Press)
	}
	a.Scene, a.Clicks = cmp.Or(s.began, noScene), writeClicks(s.clicks)
	h.stages = append(h.stages, named{a.Stage, s})
	return a, err
}

// Judge is like [Puzzle.Judge], but needs no replay if a page's stage is at the address.
func (h *House) Judge(p *Puzzle, written string) (*Verdict, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if at, err := parseAddress(written); err == nil && at.scene == p.ID {
		for _, s := range h.stages {
			if s.isAt(at) {
				return s.verdict, nil
			}
		}
	}
	return p.Judge(written)
}

// take takes a stage out of the list. It returns nil if there is none.
func (h *House) take(id string) *Stage {
	i := slices.IndexFunc(h.stages, func(n named) bool { return n.id == id })
	if i < 0 {
		return nil
	}
	s := h.stages[i].Stage
	h.stages = slices.Delete(h.stages, i, i+1)
	return s
}

// replace ends a page's stage, if it has one, and replays an address on a new one.
func (h *House) replace(old *Stage, at address, toStep bool) (*Stage, []Frame, error) {
	if len(h.stages) >= mostStages {
		old = h.take(h.stages[0].id)
	}
	if old != nil {
		old.Close()
	}
	return replay(at, toStep)
}

// changeRules replaces a page's stage with one for a scene, repeats a run on it, and puts the steps into the answer.
func (h *House) changeRules(old *Stage, run address, scene string, a *Answer) (*Stage, error) {
	s, first, err := h.replace(old, address{scene: scene}, false)
	if err != nil {
		return nil, err
	}
	more, note, err := s.rerun(run)
	if err != nil {
		s.Close()
		return nil, err
	}
	a.Frames, a.Step, a.Note = append(first, more...), len(more), note
	return s, nil
}

// Close ends all stages.
func (h *House) Close() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, s := range h.stages {
		s.Close()
	}
	h.stages = nil
}
