package host

import (
	"sync"

	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
)

// asideRecords compares the records that repairs have set aside with a record that only grows.
// It reads each folder once, because clients ask for the status often.
type asideRecords struct {
	mu       sync.Mutex
	byFolder map[string]*asideRecord
}

type asideRecord struct {
	dropped  map[[32]byte]bool // the digests of the capitals' moves that the present record lacks
	compared int               // how many entries of the present record were compared
}

// compare returns the folders that a data folder's repairs have left, if they have moves that a record lacks.
func (a *asideRecords) compare(dataFolder string, present []terms.Entry) (all []api.SetAside) {
	a.mu.Lock()
	defer a.mu.Unlock()
	known := map[string]*asideRecord{}
	for _, folder := range setAsideAs(dataFolder, "forked") {
		r := a.byFolder[folder]
		if r == nil {
			r = readAside(folder)
		}
		for ; r.compared < len(present) && len(r.dropped) > 0; r.compared++ {
			delete(r.dropped, present[r.compared].Move.Digest())
		}
		if len(r.dropped) > 0 {
			all = append(all, api.SetAside{Folder: folder, Moves: len(r.dropped)})
		}
		known[folder] = r
	}
	a.byFolder = known
	return all
}

func readAside(folder string) *asideRecord {
	r := &asideRecord{dropped: map[[32]byte]bool{}}
	for _, e := range recordIn(folder) {
		if !e.Move.Verb.HasNoCapital() {
			r.dropped[e.Move.Digest()] = true
		}
	}
	return r
}

// setAside is for [api.Status.SetAside]. A node that has not received the record yet cannot tell what the cluster lacks.
func (h *Host) setAside() []api.SetAside {
	present := h.node.Record()
	if h.options.Memory || len(present) == 0 {
		return nil
	}
	return h.aside.compare(h.config.DataFolder(), present)
}

// SetAside is like [api.Status.SetAside], for a capital whose node is not running.
func (c *Config) SetAside() []api.SetAside {
	if len(setAsideAs(c.DataFolder(), "forked")) == 0 {
		return nil
	}
	present := recordIn(c.DataFolder())
	if len(present) == 0 {
		return nil
	}
	return new(asideRecords).compare(c.DataFolder(), present)
}
