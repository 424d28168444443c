package host

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/api"
)

// pausedFile exists in a capital's folder from Pause until Resume, or until the next process starts.
const pausedFile = "paused.json"

// pauseNote is the content of pausedFile.
type pauseNote struct {
	PID     int      `json:"pid"`
	Changed []string `json:"changed,omitempty"` // the capitals to which its lines have changed since; the process does not know that yet
}

// errPaused is why a client does not connect to a node. The system would accept the connection, and the request would hang.
var errPaused = errors.New("the node is paused")

// CanPause returns why the capital's node cannot be paused or resumed, or nil.
func (c *Conference) CanPause(config *Config) error {
	switch {
	case runtime.GOOS == "windows":
		return inputf(`Windows has no signal that pauses a process; use "isolate" or "crash"`)
	case c.runsInMemory(config):
		return inputf(`with "parley up --dev", all nodes share one process, so none can be paused alone; start the cluster without --dev`)
	}
	return nil
}

// Pause stops the capital's process on this machine, like SIGSTOP. The process keeps its memory and its connections.
func (c *Config) Pause(ctx context.Context) error {
	pid, err := c.PID()
	if err != nil {
		return err
	}
	if pid == 0 {
		return fmt.Errorf("cannot pause %s: its process was not started from %s", c.Capital, c.folder)
	}
	if c.readPauseNote().PID != pid {
		if err := writeJSON(c.path(pausedFile), pauseNote{PID: pid}); err != nil {
			return err
		}
	}
	if err := suspend(pid); err != nil {
		return errors.Join(fmt.Errorf("cannot pause %s: %w", c.Capital, err), removeIfThere(c.path(pausedFile)))
	}
	for isAwake(pid) { // a signal takes a moment
		if !Pause(ctx, time.Millisecond) {
			return fmt.Errorf("%s's process has not paused yet: %w", c.Capital, context.Cause(ctx))
		}
	}
	return nil
}

// Resume continues the capital's process, whoever has stopped it, and gives it the faults of lines that it has missed.
func (c *Config) Resume(ctx context.Context) error {
	pid, err := c.PID()
	if err != nil {
		return err
	}
	note := c.readPauseNote()
	if pid != 0 {
		if err := resume(pid); err != nil {
			return fmt.Errorf("cannot resume %s: %w", c.Capital, err)
		}
	}
	if err := removeIfThere(c.path(pausedFile)); err != nil || note.PID != pid {
		return err
	}
	if err := c.resendLines(ctx, note.Changed); err != nil {
		return fmt.Errorf("%s has resumed, but has not confirmed the changes to its links: %w", c.Capital, err)
	}
	return nil
}

// Paused reports whether Pause has stopped the process that runs the capital now.
func (c *Config) Paused() bool {
	noted := c.readPauseNote().PID
	if noted == 0 || noted == os.Getpid() || isAwake(noted) {
		return false
	}
	pid, _ := c.PID() // after an error, it is 0
	return pid == noted
}

// readPauseNote returns an empty note if the file is missing or damaged. The process then counts as frozen, and can still be resumed.
func (c *Config) readPauseNote() (note pauseNote) {
	_ = readJSON(c.path(pausedFile), &note)
	return note
}

// isAwake reports whether a process is known not to be stopped, as after a SIGCONT from elsewhere. Only Linux tells.
func isAwake(pid int) bool {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	afterName := bytes.Fields(stat[bytes.LastIndexByte(stat, ')')+1:])
	return err == nil && len(afterName) > 0 && !bytes.EqualFold(afterName[0], []byte("T"))
}

// deferLines notes that the lines of a paused capital to some others have changed.
func (c *Config) deferLines(to []string) error {
	note := c.readPauseNote()
	note.Changed = slices.Compact(slices.Sorted(slices.Values(append(note.Changed, to...))))
	return writeJSON(c.path(pausedFile), note)
}

// resendLines replaces the faults of the process's lines to some capitals by those that its folder notes.
func (c *Config) resendLines(ctx context.Context, to []string) error {
	if len(to) == 0 {
		return nil
	}
	l, err := c.readLineFaults()
	if err != nil {
		return err
	}
	faults := []api.Fault{{Do: api.FaultHeal, To: to}}
	if len(l.cuts) > 0 {
		faults = append(faults, api.Fault{Do: api.FaultCut, To: l.cuts})
	}
	for _, f := range append(faults, l.impaired...) {
		if err := c.sendFault(ctx, f); err != nil {
			return err
		}
	}
	return nil
}
