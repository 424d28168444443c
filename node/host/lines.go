package host

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"slices"

	"github.com/parley-sim/parley/node/api"
)

// As in a simulated run, a fault of a line outlasts the process that it hits. So it is noted in the
// capital's folder. Cuts have a file of their own, which earlier releases read, too.
const (
	cutsFile     = "cuts.json"     // the ids of the capitals to which its lines are cut
	impairedFile = "impaired.json" // its slow and lossy lines: a list of api.Fault, each to one capital
)

// lineFaults are the faults that a capital's folder notes.
type lineFaults struct {
	cuts     []string
	impaired []api.Fault
}

func (c *Config) readLineFaults() (l lineFaults, err error) {
	read := func(file string, list any) error {
		if err := readJSON(c.path(file), list); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("%w; it only lists link faults, so you can delete it", err)
		}
		return nil
	}
	err = errors.Join(read(cutsFile, &l.cuts), read(impairedFile, &l.impaired))
	return l, err
}

func (c *Config) writeLineFaults(l lineFaults) error {
	return errors.Join(writeList(c.path(cutsFile), l.cuts), writeList(c.path(impairedFile), l.impaired))
}

// writeList writes a list to a file. For an empty list, it removes the file.
func writeList[T any](file string, list []T) error {
	if len(list) == 0 {
		return removeIfThere(file)
	}
	return writeJSON(file, list)
}

// apply notes a fault of the line to one capital. It replaces an earlier one of its kind.
func (l *lineFaults) apply(f api.Fault, to string) {
	ends := func(kind string) bool { return f.Do == kind || f.Do == api.FaultHeal }
	l.cuts = slices.DeleteFunc(l.cuts, func(id string) bool { return id == to && ends(api.FaultCut) })
	l.impaired = slices.DeleteFunc(l.impaired, func(old api.Fault) bool { return slices.Contains(old.To, to) && ends(old.Do) })
	switch f.Do {
	case api.FaultCut:
		l.cuts = append(l.cuts, to)
	case api.FaultSlow, api.FaultDrop:
		f.To = []string{to}
		l.impaired = append(l.impaired, f)
	}
}

// receivers returns the capitals to which a line has a fault.
func (l *lineFaults) receivers() []string {
	ids := slices.Clone(l.cuts)
	for _, f := range l.impaired {
		ids = append(ids, f.To...)
	}
	return ids
}

// restoreLineFaults causes the faults that the lines had when the capital ended. Call it before the
// node starts.
func (h *Host) restoreLineFaults() error {
	if !h.config.Chaos {
		return nil
	}
	l, err := h.config.readLineFaults()
	if len(l.cuts) > 0 {
		h.causeFault(api.Fault{Do: api.FaultCut, To: l.cuts})
	}
	for _, f := range l.impaired {
		h.causeFault(f)
	}
	return err
}

// SetLines cuts or heals the lines from the capital to others: see [Config.ChangeLines].
func (c *Config) SetLines(ctx context.Context, to []string, cut bool) error {
	if cut {
		return c.ChangeLines(ctx, api.Fault{Do: api.FaultCut, To: to})
	}
	return c.ChangeLines(ctx, api.Fault{Do: api.FaultHeal, To: to})
}

// ChangeLines causes or ends a fault of the lines from the capital to those in f.To, in that
// direction. It does not matter whether the capital runs. Healing ends all faults of these lines.
func (c *Config) ChangeLines(ctx context.Context, f api.Fault) error {
	if err := f.Validate(); err != nil {
		return inputf("%v", err)
	}
	l, err := c.readLineFaults()
	if err != nil {
		return err
	}
	for _, to := range f.To {
		l.apply(f, to)
	}
	if err := c.writeLineFaults(l); err != nil {
		return err
	}
	if c.Paused() {
		return c.deferLines(f.To)
	}
	err = c.sendFault(ctx, f)
	var problem *api.Problem
	var op *net.OpError
	nobodyListens := errors.As(err, &op) && op.Op == "dial" && IsLoopback(c.API.Address())
	switch {
	case nobodyListens, errors.As(err, new(*ElsewhereError)): // it is down, and reads the files when it starts
		return nil
	case errors.As(err, &problem) && problem.Code == api.CodeNotFound:
		return inputf("%s was started before its config.json allowed faults; restart it", c.Capital)
	case err != nil:
		return fmt.Errorf("%s has not confirmed the change to its links: %w", c.Capital, err)
	}
	return nil
}

// sendFault sends a fault to the node that runs from the capital's folder.
func (c *Config) sendFault(ctx context.Context, f api.Fault) error {
	client, err := c.Client()
	if err != nil {
		return err
	}
	defer client.Close()
	client.StayIn(c)
	return client.OwnInterface().CauseFault(ctx, f)
}
