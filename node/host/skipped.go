package host

import (
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// skippedFile has the Skip of a capital. It is beside config.json, so that it outlasts a restore and
// a repair, which replace the data folder. Earlier releases do not read it.
const skippedFile = "skipped.json"

// maxSkip keeps the clocks far from the year 2262, from which nodes cannot tell each other their time.
const maxSkip = 100 * 365 * terms.Day

// Skip says how far the clocks of a conference are set ahead: see [Conference.Skip].
type Skip struct {
	Seconds int64         `json:"seconds"` // all skips together
	To      terms.Instant `json:"to"`      // what the clocks showed after the last one; the leader records that this time has come
}

// Now returns what the clocks show.
func (s Skip) Now() time.Time { return time.Now().Add(time.Duration(s.Seconds) * time.Second) }

// later returns the skip that goes further.
func (s Skip) later(other Skip) Skip {
	if other.Seconds > s.Seconds {
		return other
	}
	return s
}

// readSkip reads a file with a Skip. Without the file, nothing was skipped.
func readSkip(file string) (Skip, error) {
	var s Skip
	err := readJSON(file, &s)
	if err == nil && (s.Seconds < 0 || s.Seconds > int64(maxSkip)) {
		err = fmt.Errorf(`%s: "seconds" must be between 0 and %d`, file, int64(maxSkip))
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Skip{}, fmt.Errorf(`%w. This file records how far "parley skip" has set the clocks ahead; `+
			"replace it with the %s of another node", err, skippedFile)
	}
	return s, nil
}

func (c *Config) skipped() (Skip, error) { return readSkip(c.path(skippedFile)) }

// noteSkip sets the capital's clock ahead, unless it is that far already.
func (c *Config) noteSkip(s Skip) error {
	own, err := c.skipped()
	if err != nil || own.Seconds >= s.Seconds {
		return err
	}
	return writeJSON(c.path(skippedFile), s)
}

// SkippedIn returns the furthest skip that the folders of some capitals note. It leaves out a note
// that cannot be read: that capital does not start, and says why.
func SkippedIn(configs []*Config) (furthest Skip) {
	for _, c := range configs {
		own, _ := c.skipped()
		furthest = furthest.later(own)
	}
	return furthest
}

// skippedClock is the clock of a running capital.
type skippedClock struct {
	mu   sync.Mutex
	skip Skip
}

// skipped returns how far the capital's clock is ahead. Where faults are allowed, it reads the note
// each time. So a skip also reaches a process that hangs or is starting. A node seldom reads its
// clock: between two comparisons, it dates moves by the result of the last.
func (h *Host) skipped() Skip {
	var noted Skip
	if h.config.Chaos && h.atHome() {
		noted, _ = h.config.skipped() // after an error, the clock stays as it is
	}
	h.clock.mu.Lock()
	defer h.clock.mu.Unlock()
	h.clock.skip = h.clock.skip.later(noted)
	return h.clock.skip
}

// skippedTo returns Skip.To as it was last read.
func (h *Host) skippedTo() terms.Instant {
	h.clock.mu.Lock()
	defer h.clock.mu.Unlock()
	return h.clock.skip.To
}

// followSkip makes a skip count at once, and not only from the next comparison of the clocks.
func (h *Host) followSkip() {
	if h.skipped().Seconds > 0 && h.config.KeepsTime {
		h.node.ForgetTime()
		h.recordDeadline()
	}
}
