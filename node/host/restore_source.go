package host

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
)

// readSource reads the record that will be restored. If d.From is a file, it is a backup. If d.From
// is a folder, readSource takes the longest record in the data folders.
func (d *RestoreResult) readSource(configs []*Config, o RestoreOptions) (*record.Backup, error) {
	if o.Backup != nil {
		return o.Backup, nil
	}
	if info, err := os.Stat(d.From); err != nil {
		return nil, fmt.Errorf("%w%s", err, oldRecords(filepath.Clean(d.From)))
	} else if info.IsDir() {
		return d.longestRecord(configs, o)
	}
	f, err := os.Open(d.From)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // the file was only read
	return record.ReadBackup(f)
}

// longestRecord returns the longest record in the data folders that [Restore] reads. It changes
// d.From to the folder of this record.
func (d *RestoreResult) longestRecord(configs []*Config, o RestoreOptions) (best *record.Backup, err error) {
	source := d.From
	folders, err := dataFolders(source, o.Without)
	if err != nil {
		return nil, err
	}
	if len(o.Without) > 0 {
		for _, c := range configs {
			folders = append(folders, c.DataFolder())
		}
	}
	if best, err = d.longestOf(folders, o); best == nil && err == nil {
		best, err = d.longestOf(rescuedBefore(folders...), o)
	}
	switch {
	case err != nil:
		return nil, err
	case best == nil:
		return nil, fmt.Errorf("%s contains no record; specify a backup or a node's data directory%s",
			source, oldRecords(folders...))
	case !hasData(d.From):
		d.Warnings = append(d.Warnings, fmt.Sprintf("raft.db is missing in %s, so this record ends with the last snapshot there", d.From))
	}
	return best, nil
}

// longestOf returns the longest record in some data folders, or nil if they have none.
func (d *RestoreResult) longestOf(folders []string, o RestoreOptions) (best *record.Backup, err error) {
	var longest record.LogPosition
	var unreadable error
	for _, folder := range folders {
		if !hasRecord(folder) || slices.Contains(d.read, folder) {
			continue
		}
		d.read = append(d.read, folder)
		b, end, err := d.readRecord(folder)
		switch {
		case errors.Is(err, disk.ErrInUse):
			return nil, err
		case errors.Is(err, record.ErrNoRecord):
		case err != nil:
			unreadable = errors.Join(unreadable, fmt.Errorf("%s: %w", folder, err))
		case best == nil || end.IsAfter(longest):
			best, longest, d.From = b, end, folder
		}
	}
	switch {
	case unreadable != nil && best == nil:
		return nil, fmt.Errorf("%w. Specify another source, such as a backup", unreadable)
	case unreadable != nil && !o.Replace:
		return nil, fmt.Errorf("%w. A record that cannot be read may be the longest one. If this data cannot be repaired, add --force: then the longest of the other records is used", unreadable)
	}
	return best, nil
}

// readRecord returns the record in a data folder, and the position of the record's last log entry.
// It can also raise d.raftTerm: see withStores.
func (d *RestoreResult) readRecord(folder string) (b *record.Backup, end record.LogPosition, err error) {
	if known, found := d.records[folder]; found {
		return known.backup, known.end, nil
	}
	var o owner
	if err := readJSON(filepath.Join(folder, ownerFile), &o); err != nil {
		return nil, end, err
	}
	if err := ensureOwner(folder, o.Conference, o.Capital); err != nil {
		return nil, end, err
	}
	err = d.withStores(folder, func(stores storage.Stores) (err error) {
		b, end, err = record.Salvage(stores, o.Capital)
		return err
	})
	if err == nil {
		d.records[folder] = storedRecord{b, end}
	}
	return b, end, err
}

// storedRecord is a result of readRecord.
type storedRecord struct {
	backup *record.Backup
	end    record.LogPosition
}

// withStores opens a data folder, calls f with the stores in it, and closes them. If the folder has
// a higher Raft term than d.raftTerm, withStores sets d.raftTerm to the higher one.
func (d *RestoreResult) withStores(folder string, f func(storage.Stores) error) error {
	stores, err := disk.InspectWithout(folder, record.ForeignSnapshot)
	if errors.Is(err, disk.ErrInUse) {
		return fmt.Errorf("%w; stop the node first", err)
	}
	if err != nil {
		return err
	}
	raftTerm, err := stores.LastRaftTerm()
	d.raftTerm = max(d.raftTerm, raftTerm)
	return errors.Join(err, f(stores), stores.Close())
}

// hasData reports whether a folder has the Raft log of a capital.
func hasData(folder string) bool {
	_, err := os.Stat(filepath.Join(folder, "raft.db"))
	return !errors.Is(err, os.ErrNotExist)
}

// hasRecord reports whether a folder has the Raft log of a capital, or at least its snapshots.
func hasRecord(folder string) bool { return hasData(folder) || disk.HasSnapshots(folder) }

// dataFolders returns the data folders in a source. The source is a data folder, the folder of a
// capital, or the folder of a conference. Unless the source is a data folder, dataFolders ignores
// the capitals in leftOut.
func dataFolders(source string, leftOut []string) (folders []string, err error) {
	if err := CheckReadable(source); err != nil {
		return nil, err
	}
	if hasRecord(source) {
		folder, err := filepath.Abs(source)
		return []string{folder}, err
	}
	configs, err := Configs(source)
	for _, c := range configs {
		if !slices.Contains(leftOut, c.Capital) {
			folders = append(folders, c.DataFolder())
		}
	}
	return folders, err
}
