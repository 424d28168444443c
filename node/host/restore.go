package host

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// ErrHasRecord is returned by Restore if a data folder has a record that must not be replaced.
var ErrHasRecord = errors.New("the data directory already has a record")

// addAddresses gives the machines their addresses from the settings, where these have one: an
// address in the record may be older.
func (c *Config) addAddresses(servers []node.RaftServer) {
	for i := range servers {
		if address, known := c.RaftAddress(servers[i].ID); known {
			servers[i].Address = address
		}
	}
}

// RestoreOptions say how data folders are restored.
type RestoreOptions struct {
	// Replace allows Restore to replace existing records, to ignore records that it cannot read,
	// and to restore capitals that lack their signing keys. Restore keeps the old data.
	Replace bool

	// DryRun makes Restore check the source and the capitals, and change nothing. The capitals may
	// run and have records, and there need not be any.
	DryRun bool

	// Without has the ids of the capitals whose machines are lost, or should not run yet. These
	// capitals remain in the conference, but cannot vote in Raft until they start again with an
	// empty data folder. If Restore finds old data of these capitals, it renames their data
	// folders.
	Without []string

	// Readmit has the ids of the capitals whose expulsion the restore may undo.
	Readmit []string

	// Backup is the record to restore, if the caller has read it already. The source is then only its name.
	Backup *record.Backup
}

// RestoreResult describes what was restored.
type RestoreResult struct {
	Info     record.BackupInfo // describes the restored record
	From     string            // the backup or the data folder from which the record was read
	History  string            // id of the history that the restore begins; "" if the capitals choose the id when they start
	Replaced map[string]string // by the id of a capital: the folder to which its old record was moved
	Expelled []string          // ids of the capitals that have not got the record, because it has expelled them
	Changed  bool              // whether a data folder was changed; it can be true after an error
	Warnings []string          // what a person must know or do before the capitals start

	Record  *record.Backup // the restored record; nil if the source could not be read
	Dropped []Dropped      // the moves that the capitals had, and that Record lacks

	records  map[string]storedRecord // by data folder: the records that were read
	read     []string                // the data folders whose records were read; none if the source is a backup
	skip     Skip                    // see findSkip
	raftTerm uint64                  // the highest Raft term in the data folders
}

// Restore writes a record into the data folders of stopped capitals. When they start, the
// conference continues with this record, in a new history: see [record.HistoryStart].
//
// The source is a backup, a data folder, or the folder of a capital or of a conference. From data
// folders, Restore takes the longest record: the one whose last log entry is the latest. It has all
// committed moves that the other records have, unless the records contradict each other. If the
// source is a folder and o.Without is not empty, Restore also reads the data folders of the
// capitals that it restores.
//
// If all capitals that vote in Raft are restored together, they get the id of the new history at
// once. Otherwise they agree on an id when they start. But if the other capitals were not restored
// and have a leader, a restored capital must take their record: see [Host.Repair].
//
// Restore refuses to replace a record, unless o.Replace is true or Restore has read this record as
// a source. Restore changes no record before it has verified the source and the signing keys, and
// found that the capitals are stopped. After a crash, perhaps only some capitals have the new
// record. Then call Restore again. Old data is set aside, and never deleted.
func Restore(configs []*Config, source string, o RestoreOptions) (*RestoreResult, error) {
	done := &RestoreResult{From: source, Replaced: map[string]string{}, records: map[string]storedRecord{}}
	for _, c := range configs {
		if o.DryRun {
			break
		}
		lock, err := c.Lock() // so that the capital does not start while Restore runs
		if held := (*RunningError)(nil); errors.As(err, &held) {
			held.Capital = c.Capital
			return done, fmt.Errorf("stop all nodes first: %w", held)
		} else if err == nil { // other errors are allowed, because the settings can be on a read-only disk
			defer func() { _ = lock.Close() }()
		}
		if err := finishRestore(c.DataFolder()); err != nil {
			return done, err
		}
	}
	servers, err := done.prepare(configs, o)
	if err != nil || o.DryRun {
		return done, err
	}
	return done, done.write(configs, servers, o.Without)
}

// prepare reads the source, and checks that it can be restored. It returns the machines of the
// restored conference.
func (d *RestoreResult) prepare(all []*Config, o RestoreOptions) ([]node.RaftServer, error) {
	var configs, leftOut []*Config
	for _, c := range all {
		if slices.Contains(o.Without, c.Capital) {
			leftOut = append(leftOut, c)
		} else {
			configs = append(configs, c)
		}
	}
	if len(configs) == 0 && (len(all) > 0 || !o.DryRun) {
		return nil, errors.New("nothing to restore: --without excludes every capital; remove some from the list")
	}
	source := d.From // readSource changes it
	b, err := d.readSource(configs, o)
	if err != nil {
		return nil, err
	}
	if b.State.Charter() == nil {
		return nil, fmt.Errorf("%s is empty: the node that made this backup had no record. Use another backup", d.From)
	}
	if err := b.CheckUnsigned(); err != nil {
		return nil, fmt.Errorf("%s cannot be used: %w", d.From, err)
	}
	d.Info, d.Record = b.Info, b
	for _, c := range all {
		if b.State.IsExpelled(c.Capital) {
			d.Expelled = append(d.Expelled, c.Capital)
		}
	}
	if len(configs) > 0 && !slices.ContainsFunc(configs, func(c *Config) bool { return !b.State.IsExpelled(c.Capital) }) {
		return nil, fmt.Errorf("nothing to restore: this record has expelled %s, "+
			"and expelled capitals do not receive the record. Restore the members instead: "+
			"select their directories with --data, or one member with --as", strings.Join(d.Expelled, ", "))
	}
	d.findSkip(all, source)
	if b.EndsAfter(d.skip.Now()) {
		d.Warnings = append(d.Warnings, fmt.Sprintf("this record ends in the future, at %s. Its deadlines up to then have passed already, "+
			"and no move can have an earlier time. Check this machine's clock, and where the record comes from", b.Info.Now))
	}
	for _, c := range configs {
		if c.Conference != b.Info.Conference {
			return nil, fmt.Errorf("%s has the record of the cluster %q, but %s belongs to the cluster %q. "+
				"Specify another source, or another directory with --data. "+
				`To create directories for this record with parley init, its scenario file needs the line "scenario: %[2]s"`,
				d.From, b.Info.Conference, c.Capital, c.Conference)
		}
	}
	if err := checkAdmitted(b.State.Charter(), configs); err != nil {
		return nil, err
	}
	for _, c := range configs {
		err := d.checkReplaceable(c, o.Replace || o.DryRun || slices.Contains(d.read, c.DataFolder()))
		if err != nil && (!o.DryRun || !errors.Is(err, disk.ErrInUse)) {
			return nil, err
		}
	}
	servers, err := restoredServers(b.State, o.Without)
	if err == nil && !o.DryRun {
		err = d.checkLeftOut(leftOut, o.Replace)
	}
	if err == nil {
		err = d.checkKeys(all, o)
	}
	if err != nil {
		return nil, err
	}
	present := make([]*record.Backup, len(all))
	for i, c := range all {
		present[i] = d.presentRecord(c, o.DryRun)
	}
	err = d.checkExpulsions(present, o.Readmit)
	if err == nil || o.DryRun {
		d.findDropped(all, present, o)
	}
	return servers, err
}

// write puts d.Record into the data folders, and sets the data of the capitals in leftOut aside. An expelled
// capital is left out, too, because it must not get the moves after its expulsion.
func (d *RestoreResult) write(all []*Config, servers []node.RaftServer, leftOut []string) error {
	var configs []*Config
	var source *Config // an expelled capital from whose data folder the record was read
	// The capitals that are left out lose their data first. So if Restore is interrupted, they
	// cannot continue the old record while the others continue the restored one.
	for _, c := range all {
		_ = c.WriteFounded() // a folder from the safe place lacks it; if it is read-only, the capital warns when it starts
		getsRecord := !slices.Contains(leftOut, c.Capital) && !slices.Contains(d.Expelled, c.Capital)
		if err := c.noteSkip(d.skip); err != nil && getsRecord {
			return fmt.Errorf("%s: %w", c.Capital, err)
		}
		if getsRecord {
			configs = append(configs, c)
		} else if slices.Contains(d.Expelled, c.Capital) && d.isSource(c) {
			source = c
		} else if err := d.clearData(c); err != nil {
			return err
		}
	}
	together := !slices.ContainsFunc(servers, func(s node.RaftServer) bool {
		return s.Votes && !slices.ContainsFunc(configs, func(c *Config) bool { return c.Capital == s.ID })
	})
	if together {
		d.History = storage.NewHistory()
	}
	r := record.HistoryStart{History: d.History, Text: d.text(leftOut), RaftTerm: d.raftTerm}
	for _, c := range configs {
		own := slices.Clone(servers)
		c.addAddresses(own)
		old, err := restoreOne(c, d.Record, own, r)
		if d.noteReplaced(c, old); err != nil {
			return fmt.Errorf("%s: %w", c.Capital, err)
		}
		d.Changed = true
	}
	if source != nil { // last, so that Restore finds the same record again if it is interrupted
		return d.clearData(source)
	}
	return nil
}

// isSource reports whether the record was read from the data folder of a capital, by whatever path.
func (d *RestoreResult) isSource(c *Config) bool {
	from, fromErr := os.Stat(d.From)
	own, ownErr := os.Stat(c.DataFolder())
	return fromErr == nil && ownErr == nil && os.SameFile(from, own)
}

// clearData sets the data of a capital aside, if it has any.
func (d *RestoreResult) clearData(c *Config) error {
	if files, _ := os.ReadDir(c.DataFolder()); len(files) == 0 {
		return nil
	}
	old, err := moveAway(c.DataFolder())
	if err != nil {
		return fmt.Errorf("%s: %w", c.Capital, err)
	}
	d.noteReplaced(c, old)
	return nil
}

// noteReplaced notes where the old data of a capital is, unless it had none.
func (d *RestoreResult) noteReplaced(c *Config, old string) {
	if old != "" {
		d.Replaced[c.Capital], d.Changed = old, true
	}
}

// restoredServers returns the machines of all members of the restored conference. The parameter
// leftOut lists the capitals whose machines get no vote in Raft.
func restoredServers(state *terms.State, leftOut []string) ([]node.RaftServer, error) {
	servers := node.Servers(state.Members())
	for _, id := range leftOut {
		if state.IsExpelled(id) { // it has no machine in the conference, and so is left out anyway
			continue
		}
		i := slices.IndexFunc(servers, func(s node.RaftServer) bool { return s.ID == id })
		if i < 0 {
			ids := make([]string, len(servers))
			for i := range servers {
				ids[i] = servers[i].ID
			}
			return nil, fmt.Errorf("%q in --without is not a capital in this record. Its capitals are %s", id, strings.Join(ids, ", "))
		}
		servers[i].Votes = false
	}
	if !slices.ContainsFunc(servers, func(s node.RaftServer) bool { return s.Votes }) {
		return nil, errors.New("no Raft voter would remain, so no move could be committed; list fewer capitals in --without")
	}
	return servers, nil
}

// text returns the text of the move that begins the new history. The text says from what the record
// was restored, and which capitals were left out.
func (d *RestoreResult) text(leftOut []string) string {
	what := "a backup that " + d.Info.Capital + " had made"
	if len(d.read) > 0 {
		what = "the data folder of " + d.Info.Capital
	}
	text := fmt.Sprintf("The record was restored from %s, up to move %d.", what, d.Info.Sequence)
	if len(leftOut) > 0 {
		text += fmt.Sprintf(" The nodes of these capitals were not restored: %s.", strings.Join(leftOut, ", "))
	}
	return text
}
