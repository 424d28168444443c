package stage

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
)

// mostStages is how many pages can have a stage at once. The one that was pressed least recently ends.
const mostStages = 8

// House keeps a stage for each page that is open. The zero value is usable, and safe for concurrent use.
type House struct {
	mu     sync.Mutex
	stages []named // the one that was pressed last is the last
}

type named struct {
	id string
	*Stage
}

// Question is a press of a page. With Do "open", the page gets a new stage in place of its old one.
type Question struct {
	Press
	Stage string `json:"stage"` // the id from the last answer
	Scene string `json:"scene"` // for "open"
}

// Answer has the steps that a press has made.
type Answer struct {
	Stage  string  `json:"stage"`
	Frames []Frame `json:"frames,omitempty"`
	Note   string  `json:"note,omitempty"`   // why there is no step
	Scenes []Scene `json:"scenes,omitempty"` // only for "open"
}

// Ask answers a [Question] in JSON. The page can show the text of an error.
func (h *House) Ask(data []byte) (a *Answer, err error) {
	var q Question
	if err := json.Unmarshal(data, &q); err != nil {
		return nil, fmt.Errorf("the press cannot be read: %w", err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	defer func() { // a stage that has failed does not return into the list
		if r := recover(); r != nil {
			a, err = nil, fmt.Errorf("the stage has failed (%v). This is an error in Parley: please report it (see “Report a fault” in Parley's CONTRIBUTING.md). To go on, press “Start again”", r)
		}
	}()
	s := h.take(q.Stage)
	if q.Do == "open" {
		return h.open(s, q.Scene)
	}
	if s == nil {
		return nil, errors.New("the nodes of this stage have ended. Press “Start again”, or choose a scene")
	}
	a = &Answer{Stage: q.Stage}
	a.Frames, a.Note, err = s.Press(q.Press)
	h.stages = append(h.stages, named{q.Stage, s})
	return a, err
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

func (h *House) open(old *Stage, scene string) (*Answer, error) {
	if len(h.stages) >= mostStages {
		old = h.take(h.stages[0].id)
	}
	if old != nil {
		old.Close()
	}
	s, first, err := Open(scene)
	if err != nil {
		return nil, err
	}
	id := rand.Text()
	h.stages = append(h.stages, named{id, s})
	return &Answer{Stage: id, Frames: []Frame{first}, Scenes: Scenes()}, nil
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
