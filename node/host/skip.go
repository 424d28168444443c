package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
)

// Files in the folder of a conference.
const (
	skippingFile = "skipping.json" // has a Skip from before the first capital gets it until all have it
	skipLockFile = "skip.lock"     // locked by the process that makes or finishes a skip
)

// tellTime is how long a skip waits for a running capital. One that takes longer finds the note by itself.
const tellTime = 3 * time.Second

// Skip sets the clocks of all capitals ahead, whether they run or not. The function "to" gets the time
// of the conference, and returns the time to go to. If that is not later, nothing changes. All capitals
// must allow faults. If Skip is interrupted, [FinishSkip] does the rest.
func (c *Conference) Skip(ctx context.Context, to func(now terms.Instant) terms.Instant) (Skip, error) {
	if err := c.checkSkippable(ctx); err != nil {
		return Skip{}, err
	}
	held, err := c.lockSkips(ctx)
	if err != nil {
		return Skip{}, err
	}
	defer func() { _ = held.Close() }()
	before, _, err := c.furthestSkip()
	if err != nil {
		return Skip{}, err
	}
	now := terms.Instant(before.Now().Unix())
	target := to(now)
	if target <= now {
		return before, nil
	}
	if target.Sub(now) > maxSkip-terms.Duration(before.Seconds) {
		return before, inputf("the clocks can be at most 100 years ahead, so nothing was done")
	}
	s := Skip{Seconds: before.Seconds + int64(target.Sub(now)), To: target}
	if err := writeJSON(filepath.Join(c.Folder, skippingFile), s); err != nil {
		return before, err
	}
	return s, c.spreadSkip(ctx, s)
}

// FinishSkip gives all capitals in the folder of a conference the same skip, after one was interrupted,
// or if the folder of a capital is an older copy. It reports whether there was anything to do.
func FinishSkip(ctx context.Context, folder string) (finished bool, err error) {
	notes, _ := fs.Glob(os.DirFS(folder), "*/"+skippedFile)
	if !IsConference(folder) || len(notes) == 0 && !exists(filepath.Join(folder, skippingFile)) {
		return false, nil
	}
	c, err := OpenConference(folder)
	if err != nil {
		return false, err
	}
	if _, everywhere, err := c.furthestSkip(); everywhere || err != nil {
		return false, err
	}
	held, err := c.lockSkips(ctx)
	if err != nil {
		return false, err
	}
	defer func() { _ = held.Close() }()
	s, everywhere, err := c.furthestSkip() // again: a skip may just have been at work
	if everywhere || err != nil {
		return false, err
	}
	return true, c.spreadSkip(ctx, s)
}

// checkSkippable returns an error if the clock of a capital would stay behind.
func (c *Conference) checkSkippable(ctx context.Context) error {
	for _, config := range c.Configs {
		switch {
		case !config.Chaos:
			return inputf("%s does not allow faults, so nothing was done", config.Capital)
		case !config.KeepsTime:
			return inputf(`%s does not follow the clock (for example, because of "parley up --chaos"), so nothing was done; `+
				"use --time to set the time of the next move", config.Capital)
		case !IsLoopback(config.API.Address()):
			return inputf("%s has the address %s, and skip works only on a loopback address such as 127.0.0.1, so nothing was done",
				config.Capital, config.API.Address())
		}
	}
	for i, err := range c.tellSkip(ctx) { // no clock changes yet
		var problem *api.Problem
		switch {
		case !errors.As(err, &problem):
		case problem.Code == api.CodeNotFound:
			return inputf("%s was started before its config.json allowed faults, so nothing was done; restart it",
				c.Configs[i].Capital)
		case problem.Code == api.CodeInvalid:
			return inputf("%s runs an earlier version of Parley, which cannot skip, so nothing was done; "+
				"restart it with this version", c.Configs[i].Capital)
		}
	}
	return nil
}

// lockSkips waits until no other process makes or finishes a skip.
func (c *Conference) lockSkips(ctx context.Context) (io.Closer, error) {
	for {
		held, err := lock(filepath.Join(c.Folder, skipLockFile))
		if !errors.As(err, new(*RunningError)) {
			return held, err
		}
		if !Pause(ctx, retryPause) {
			return nil, errors.New(`another "parley skip" is still running in this directory; wait for it to finish, or stop it`)
		}
	}
}

// furthestSkip returns the furthest skip that was begun, and whether all capitals have got it.
func (c *Conference) furthestSkip() (furthest Skip, everywhere bool, err error) {
	begun, err := readSkip(filepath.Join(c.Folder, skippingFile))
	if err != nil {
		return Skip{}, false, err
	}
	furthest = begun
	var notes []Skip
	for _, config := range c.Configs {
		own, err := config.skipped()
		if err != nil {
			return Skip{}, false, err
		}
		notes = append(notes, own)
		furthest = furthest.later(own)
	}
	lags := func(own Skip) bool { return own.Seconds < furthest.Seconds }
	return furthest, begun.Seconds == 0 && !slices.ContainsFunc(notes, lags), nil
}

// spreadSkip notes a skip for all capitals, and only then tells those that run: they compare their clocks at once.
func (c *Conference) spreadSkip(ctx context.Context, s Skip) error {
	for _, config := range c.Configs {
		if err := config.noteSkip(s); err != nil {
			return fmt.Errorf("the skip has not reached %s; the next command will retry: %w", config.Capital, err)
		}
	}
	c.tellSkip(context.WithoutCancel(ctx)) // who does not answer reads the note by itself
	// A follower can forget the time, and then get the old one from a leader that has not yet forgotten it.
	// By now the leader has, so the second call makes that follower forget it for good.
	c.tellSkip(context.WithoutCancel(ctx))
	return removeIfThere(filepath.Join(c.Folder, skippingFile))
}

// tellSkip makes the running capitals read their notes. It returns their errors, in the order of c.Configs.
func (c *Conference) tellSkip(ctx context.Context) []error {
	ctx, cancel := context.WithTimeout(ctx, tellTime)
	defer cancel()
	errs := make([]error, len(c.Configs))
	var work sync.WaitGroup
	for i, config := range c.Configs {
		work.Go(func() { errs[i] = config.sendFault(ctx, api.Fault{Do: api.FaultSkip}) })
	}
	work.Wait()
	return errs
}

// findSkip sets d.skip, the skip with which the restored capitals go on. Folders that were kept in a safe
// place may lack it. Then it comes from the folders of the source or, where faults are allowed, from the record's end.
func (d *RestoreResult) findSkip(configs []*Config, source string) {
	d.skip = SkippedIn(configs)
	refusesFaults := func(c *Config) bool { return !c.Chaos || !c.KeepsTime }
	if len(configs) == 0 || slices.ContainsFunc(configs, refusesFaults) {
		return
	}
	others, _ := Configs(source) // a backup has none
	d.skip = d.skip.later(SkippedIn(others))
	end := d.Info.Now
	ahead := end.Sub(terms.Instant(time.Now().Unix()))
	if d.Record.EndsAfter(d.skip.Now()) && ahead <= maxSkip {
		d.skip = Skip{Seconds: int64(ahead), To: end}
		d.Warnings = append(d.Warnings, fmt.Sprintf(`this record ends in the future, at %s, possibly because of "parley skip". `+
			"A restore sets the nodes' clocks ahead to that time", end))
	}
}
