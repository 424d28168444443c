package wire

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/format"
)

// A program says in its hello which formats of log entries it reads. The wire remembers that, so
// that a capital which is down counts with what it ran last.

// ProgramOptions are the settings for Wire.Reads and Wire.Refresh. The zero value is valid.
type ProgramOptions struct {
	// Least is a format that every program reads which can run a capital of this conference.
	Least int

	// Save, if set, stores what the wire knows. Known is the text that Save has got last.
	Save  func(text string) error
	Known string
}

// sighting is what a capital ran when it was seen last.
type sighting struct {
	Reads int       `json:"reads"`
	Seen  time.Time `json:"seen"`

	saved bool // this process has stored a sighting of the capital
}

// programs has the last sighting of each capital.
type programs struct {
	opts ProgramOptions
	log  *zap.Logger

	mu   sync.Mutex // protects last, and keeps the calls of Save in order
	last map[string]sighting
}

var _ node.Programs = (*Wire)(nil)

func (p *programs) load(o ProgramOptions, log *zap.Logger) {
	p.opts, p.log = o, log
	if json.Unmarshal([]byte(o.Known), &p.last) != nil || p.last == nil { // then the capitals are asked again
		p.last = map[string]sighting{}
	}
}

func (p *programs) least() int { return max(p.opts.Least, format.Required) }

func (p *programs) get(capital string) (sighting, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s, seen := p.last[capital]
	return s, seen
}

func (p *programs) encode() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	b, _ := json.Marshal(p.last) // every field can be encoded
	return b
}

// update changes the sighting of a capital, and stores it if that is news.
func (p *programs) update(capital string, change func(*sighting)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	old := p.last[capital]
	s := old
	if change(&s); s == old {
		return
	}
	s.saved = true
	p.last[capital] = s
	if p.opts.Save == nil || old.saved && s.Reads == old.Reads {
		return
	}
	b, _ := json.Marshal(p.last) // every field can be encoded
	if err := p.opts.Save(string(b)); err != nil {
		p.log.Warn("this node cannot store which version of Parley "+capital+" runs", zap.Error(err))
	}
}

// meet notes the hello of a capital.
func (p *programs) meet(capital string, reads int) {
	p.update(capital, func(s *sighting) { s.Reads, s.Seen = reads, time.Now().UTC() })
}

// Reads implements node.Programs.
func (w *Wire) Reads(capital string) (format int, seen bool) {
	s, seen := w.programs.get(capital)
	return max(s.Reads, w.programs.least()), seen
}

// Refresh implements node.Programs. For a capital that does not answer, the latest sighting counts,
// whoever has made it.
func (w *Wire) Refresh(ctx context.Context, capitals []string) {
	told, reached := make([]map[string]sighting, len(capitals)), make([]bool, len(capitals))
	var work sync.WaitGroup
	for i, id := range capitals {
		work.Go(func() { told[i], reached[i] = w.askSightings(ctx, id) })
	}
	work.Wait()
	now := time.Now()
	for _, sightings := range told {
		for id, theirs := range sightings {
			if at := slices.Index(capitals, id); at >= 0 && !reached[at] {
				w.programs.update(id, func(s *sighting) {
					if theirs.Seen.After(s.Seen) && theirs.Seen.Before(now.Add(maxClockLead)) {
						s.Reads, s.Seen = theirs.Reads, theirs.Seen
					}
				})
			}
		}
	}
}

// maxClockLead limits how far in the future another capital's sighting may be. A wrong clock must
// not make a sighting the latest for good.
const maxClockLead = time.Minute

// askSightings connects to a capital, which brings its own sighting up to date, and returns the
// sightings that it has.
func (w *Wire) askSightings(ctx context.Context, capital string) (theirs map[string]sighting, reached bool) {
	if w.Connect(ctx, capital) != nil {
		return nil, false
	}
	if answer, err := w.call(ctx, http.MethodGet, capital, nil); err != nil || json.Unmarshal(answer, &theirs) != nil {
		return nil, true
	}
	return theirs, true
}

// checkReads returns an error unless the program at the other end of a dialed connection reads a format.
func (w *Wire) checkReads(c *conn, needed int) error {
	if c.greeting.Reads < needed {
		w.log.Warn(c.peer + " must be upgraded: its version of Parley cannot read the latest entries of the record, so it does not get them")
		return fmt.Errorf("%w: %s must be upgraded before it gets further entries", ErrOtherVersion, c.peer)
	}
	return nil
}
