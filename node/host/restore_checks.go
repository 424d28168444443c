package host

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
)

// checkLeftOut checks the data of the capitals that are left out, before Restore moves it away. It
// returns an error if such a capital runs. If some have more moves than the record to restore,
// checkLeftOut returns an error or, if the parameter "replace" is true, adds a warning.
func (d *RestoreResult) checkLeftOut(configs []*Config, replace bool) error {
	var longer []string
	for _, c := range configs {
		if err := d.checkReplaceable(c, true); err != nil {
			return err
		}
		if b, _, err := d.readRecord(c.DataFolder()); err == nil && b.Info.Sequence > d.Info.Sequence { // a record that cannot be read counts as lost
			longer = append(longer, c.Capital)
		}
	}
	if len(longer) == 0 {
		return nil
	}
	text := fmt.Sprintf("--without leaves out %s, but their data directories still have more moves than the record to "+
		"restore, which has %d", strings.Join(longer, ", "), d.Info.Sequence)
	if !replace {
		return fmt.Errorf("%s. To keep all moves, use the directory in --data as SOURCE, "+
			"and do not name these capitals in --without. To continue without these moves, add --force: "+
			"the longer records are kept under another name", text)
	}
	d.Warnings = append(d.Warnings, text+". The longer records were kept under another name")
	return nil
}

// checkAdmitted returns an error that names all capitals that are not in the charter of the record to restore.
func checkAdmitted(charter *terms.Charter, configs []*Config) error {
	var ids, folders []string
	for _, c := range configs {
		if charter.Capital(c.Capital) == nil {
			ids, folders = append(ids, c.Capital), append(folders, c.Folder())
		}
	}
	if len(ids) == 0 {
		return nil
	}
	return fmt.Errorf("these capitals are not yet in this record, so they cannot be restored: %s. "+
		"Move their directories (%s) out of the cluster's directory, and restore the others. Once those are running, "+
		"admit these capitals again, with new directories", strings.Join(ids, ", "), strings.Join(folders, ", "))
}

// checkReplaceable returns an error if the data folder of a capital is in use, belongs to another
// capital, or has a record. If the parameter "replace" is true, the folder may have a record, even
// one that cannot be read.
func (d *RestoreResult) checkReplaceable(c *Config, replace bool) error {
	folder := c.DataFolder()
	if !hasData(folder) {
		return nil
	}
	if err := ensureOwner(folder, c.Conference, c.Capital); err != nil && !replace || errors.Is(err, ErrOtherData) {
		return err
	}
	err := d.withStores(folder, func(stores storage.Stores) error {
		if used, err := stores.Used(); err != nil || !used {
			return err
		}
		return fmt.Errorf("%s: %w", folder, ErrHasRecord)
	})
	if replace && !errors.Is(err, disk.ErrInUse) {
		return nil
	}
	if errors.Is(err, disk.ErrDamaged) {
		return fmt.Errorf("%w. To replace the directory, add --force: the old one is kept under another name", err)
	}
	return err
}

// checkExpulsions returns an error if the restore would undo an expulsion that one of the present
// records shows, unless readmit names the capital. A present record can be nil.
func (d *RestoreResult) checkExpulsions(present []*record.Backup, readmit []string) error {
	var undone []string
	for _, id := range d.memberIDs() {
		showsExpulsion := func(old *record.Backup) bool { return d.dropsExpulsion(old, id) && !isReadmitted(id, old, present) }
		if slices.ContainsFunc(present, showsExpulsion) {
			undone = append(undone, id)
		}
	}
	if !slices.ContainsFunc(undone, func(id string) bool { return !slices.Contains(readmit, id) }) {
		return nil
	}
	return fmt.Errorf("this would undo the expulsion of %s, because %s lacks that move. Capitals that are members again "+
		"can read new moves and vote. Use a source that has the expulsion. Or add %s, and repeat the expulsion "+
		"before you make other moves", strings.Join(undone, ", "), d.From, "--readmit "+child.Quote(strings.Join(undone, ",")))
}

// dropsExpulsion reports whether a capital is expelled in an old record, by a move that the restored record lacks.
func (d *RestoreResult) dropsExpulsion(old *record.Backup, id string) bool {
	if old == nil || !old.State.IsExpelled(id) {
		return false
	}
	expels := func(e terms.Event) bool { return e.Kind == terms.EventExpelled && slices.Contains(e.Capitals, id) }
	return slices.ContainsFunc(old.NotIn(d.Record), func(e terms.Entry) bool { return slices.ContainsFunc(e.Result.Events, expels) })
}

// isReadmitted reports whether one of some records continues the old one, and has admitted an expelled capital again.
func isReadmitted(id string, old *record.Backup, records []*record.Backup) bool {
	return slices.ContainsFunc(records, func(later *record.Backup) bool {
		return later != nil && !later.State.IsExpelled(id) && len(old.NotIn(later)) == 0
	})
}

// Dropped has moves that capitals had before a restore, and that the restored record lacks.
type Dropped struct {
	Capitals []string      // the ids of the capitals that have exactly these moves
	Moves    []terms.Entry // the end of their record, from the first move that is not restored
}

// findDropped sets d.Dropped, and warns about the moves of capitals that are not left out.
// The parameter "present" has the result of presentRecord for each capital.
func (d *RestoreResult) findDropped(configs []*Config, present []*record.Backup, o RestoreOptions) {
	for at, c := range configs {
		old := present[at]
		if old == nil {
			continue
		}
		moves := old.NotIn(d.Record)
		if !slices.ContainsFunc(moves, func(e terms.Entry) bool { return !e.Move.Verb.HasNoCapital() }) {
			continue // only the clock, or an earlier restore
		}
		i := slices.IndexFunc(d.Dropped, func(x Dropped) bool { return slices.EqualFunc(x.Moves, moves, record.SameMove) })
		if i < 0 {
			i, d.Dropped = len(d.Dropped), append(d.Dropped, Dropped{Moves: moves})
		}
		d.Dropped[i].Capitals = append(d.Dropped[i].Capitals, c.Capital)
	}
	for _, x := range d.Dropped {
		if slices.ContainsFunc(x.Capitals, func(id string) bool { return !slices.Contains(o.Without, id) }) && !o.DryRun {
			d.Warnings = append(d.Warnings, fmt.Sprintf("the record on %s has later moves missing from the restored record (%d, "+
				"starting at move %d). They stay in the old data. To continue with them instead, "+
				"restore from the directory with the old data",
				strings.Join(x.Capitals, ", "), len(x.Moves), x.Moves[0].Result.Sequence))
		}
	}
}

// presentRecord returns the record that a capital has now, or nil if it has none that can be read.
// If mayRun is true and the capital runs, presentRecord asks it.
func (d *RestoreResult) presentRecord(c *Config, mayRun bool) *record.Backup {
	if !hasRecord(c.DataFolder()) {
		return nil
	}
	b, _, err := d.readRecord(c.DataFolder())
	if mayRun && errors.Is(err, disk.ErrInUse) {
		b, err = c.askForRecord()
	}
	if err != nil && mayRun && !errors.Is(err, record.ErrNoRecord) {
		d.Warnings = append(d.Warnings, fmt.Sprintf("the current record of %s cannot be read, so it was not compared: %v",
			c.Capital, err))
	}
	if err != nil {
		return nil
	}
	return b
}

// Record returns the record of this capital: from its data folder or, if it runs, from its node.
// The data folder of a capital that has crashed can end with moves that were never committed.
func (c *Config) Record() (*record.Backup, error) {
	if !hasData(c.DataFolder()) {
		return nil, record.ErrNoRecord
	}
	b, _, err := (&RestoreResult{records: map[string]storedRecord{}}).readRecord(c.DataFolder())
	if errors.Is(err, disk.ErrInUse) {
		b, err = c.askForRecord()
	}
	if err == nil && b.Info.Sequence == 0 {
		err = record.ErrNoRecord
	}
	return b, err
}

// askForRecord returns the record of a running capital.
func (c *Config) askForRecord() (*record.Backup, error) {
	client, err := c.Client()
	if err != nil {
		return nil, err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), startTime)
	defer cancel()
	var b bytes.Buffer
	if err := client.OwnInterface().Backup(ctx, node.Local, &b); err != nil {
		return nil, err
	}
	return record.ReadBackup(&b)
}

// checkKeys checks that the members have the signing keys that the restored record names, because
// they can make no move without them. It also warns about capitals that are left out and have no
// folder here.
func (d *RestoreResult) checkKeys(configs []*Config, o RestoreOptions) error {
	var keyless, earlier, elsewhere []string
	members, refuse, replaces := d.Record.State.Members(), false, false
	for _, m := range members {
		i := slices.IndexFunc(configs, func(c *Config) bool { return c.Capital == m.ID })
		leftOut := slices.Contains(o.Without, m.ID)
		if i < 0 && leftOut {
			elsewhere = append(elsewhere, m.ID)
		}
		if i < 0 || len(m.Key) == 0 {
			continue
		}
		replaces = replaces || hasData(configs[i].DataFolder())
		if replaced, err := identity.CheckSigningKey(configs[i].IdentityFolder(), m.Key); err != nil {
			keyless, refuse = append(keyless, m.ID), refuse || !leftOut && !o.Replace
		} else if replaced {
			earlier = append(earlier, m.ID)
		}
	}
	if len(elsewhere) > 0 {
		d.Warnings = append(d.Warnings, fmt.Sprintf("these capitals' directories were not found: %s. "+
			"If they still have a data directory, rename it before you start them. "+
			"Otherwise they could continue the old record, and the cluster would have two records. "+
			"Each needs its signing.key to make moves. %s",
			strings.Join(elsewhere, ", "), WithoutKeys(d.Record.State.Charter(), d.memberIDs(), elsewhere)))
	}
	if len(earlier) > 0 {
		d.Warnings = append(d.Warnings, fmt.Sprintf("this record is older than the latest signing key of %s. "+
			"Each such node records its latest key again as soon as it is running and there is a leader. "+
			"Until then, the earlier key is valid", strings.Join(earlier, ", ")))
	}
	if len(keyless) == 0 {
		return nil
	}
	text := fmt.Sprintf("these capitals cannot make moves, because their directories do not have the signing keys that belong "+
		"to the record: %s. Copy the file signing.key from the old directory of each capital to its current directory. %s",
		strings.Join(keyless, ", "), WithoutKeys(d.Record.State.Charter(), d.memberIDs(), keyless))
	switch {
	case len(keyless) == len(members) && replaces:
		return fmt.Errorf("%s. Even --force does not replace a record with this one. To read it, "+
			`restore it with --force into new directories from "parley init", which also accepts a backup`, text)
	case refuse:
		return fmt.Errorf("%s. To restore without these keys, add --force", text)
	}
	d.Warnings = append(d.Warnings, text)
	return nil
}

func (d *RestoreResult) memberIDs() (ids []string) {
	for _, m := range d.Record.State.Members() {
		ids = append(ids, m.ID)
	}
	return ids
}

// WithoutKeys says how a conference goes on if some of its members have lost their signing keys, or
// that it cannot: such members cannot agree to each other's expulsion.
func WithoutKeys(charter *terms.Charter, members, lost []string) string {
	others := slices.DeleteFunc(slices.Clone(members), func(id string) bool { return slices.Contains(lost, id) })
	stay := slices.Clone(lost)
	var order []string
	for len(others) > 0 {
		i := slices.IndexFunc(stay, func(id string) bool { return charter.ChangesMembers(slices.Concat(others, stay), id, others) })
		if i < 0 {
			break
		}
		order, stay = append(order, stay[i]), slices.Delete(stay, i, i+1)
	}
	if len(stay) == 0 {
		return fmt.Sprintf("If there is no copy of signing.key, expel %s, "+
			"and admit it again with a new directory", strings.Join(order, ", then "))
	}
	return fmt.Sprintf("If no copy of signing.key is left for any of %s, these capitals cannot make moves again: "+
		"too few capitals can vote to expel and readmit them under the membership rule. The record can still be read. "+
		"Keep a backup of it, and create a new cluster", strings.Join(stay, ", "))
}
