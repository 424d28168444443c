package host

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/internal/system"
	"github.com/parley-sim/parley/node/record"
)

// Old data is set aside, never deleted. Usually the data folder is renamed. But a link or a mount
// point must keep its name, or the new data would be on another disk. Then the files move to a
// folder inside it.

// restoringSuffix ends the name of a data folder that Restore has not put in its place yet.
const restoringSuffix = ".restoring"

// The folders inside a data folder that keeps its name. The name of the restored data says how far
// the restore has come, so that finishRestore can go on after a crash.
const (
	insideWriting  = "restore.0"   // the restored data is incomplete
	insideClearing = "restore.1"   // it is complete; the old files move to insideOld
	insideMoving   = "restore.2"   // the old files are gone; the restored ones move up
	insideOld      = "restore.old" // the old files
)

// restoreOne writes the record into a new data folder, which then takes the place of the old one.
// restoreOne returns where the old data is, or "" if there was none.
func restoreOne(c *Config, b *record.Backup, servers []node.RaftServer, r record.HistoryStart) (replaced string, err error) {
	folder := c.DataFolder()
	newFolder, inside := folder+restoringSuffix, keepsName(folder)
	if inside {
		if err := makeDataFolder(folder); err != nil { // a link can lead nowhere
			return "", err
		}
		newFolder = filepath.Join(folder, insideWriting)
	}
	stores, err := disk.Open(newFolder, zap.NewNop())
	if err != nil {
		return "", err
	}
	restoreErr := b.Restore(stores, node.Configuration(servers), r)
	dataFormat, err := restoredDataFormat(stores)
	if err := errors.Join(restoreErr, err, stores.Close()); err != nil {
		return "", err
	}
	system.OwnTreeLike(newFolder, folder, filepath.Dir(folder))
	// ownerFile is written last: it shows finishRestore that the new folder is complete.
	if err := writeJSON(filepath.Join(newFolder, ownerFile), owner{dataFormat, c.Conference, c.Capital}); err != nil {
		return "", err
	}
	if inside {
		if err := rename(newFolder, filepath.Join(folder, insideClearing)); err != nil {
			return "", err
		}
		return replaceInside(folder)
	}
	if replaced, err = moveAway(folder); err != nil {
		return "", err
	}
	return replaced, rename(newFolder, folder)
}

// HasUnfinishedRestore reports whether an interrupted restore has left data that the next start may put in place.
func (c *Config) HasUnfinishedRestore() bool {
	folder := c.DataFolder()
	return exists(filepath.Join(folder+restoringSuffix, ownerFile)) ||
		exists(filepath.Join(folder, insideClearing)) || exists(filepath.Join(folder, insideMoving))
}

// finishRestore completes the work of restoreOne after a crash, or deletes what it has left.
func finishRestore(folder string) error {
	if _, err := replaceInside(folder); err != nil {
		return err
	}
	newFolder := folder + restoringSuffix
	if !exists(folder) && exists(filepath.Join(newFolder, ownerFile)) {
		return rename(newFolder, folder)
	}
	for _, unfinished := range []string{newFolder, filepath.Join(folder, insideWriting)} {
		if exists(unfinished) { // on a read-only file system, RemoveAll would return an error even so
			if err := os.RemoveAll(unfinished); err != nil {
				return err
			}
		}
	}
	return nil
}

// replaceInside puts complete restored data in the place of a data folder's files, if there is such
// data. It returns where the old files are, or "" if there were none.
func replaceInside(folder string) (replaced string, err error) {
	clearing, moving, old := filepath.Join(folder, insideClearing), filepath.Join(folder, insideMoving), filepath.Join(folder, insideOld)
	if exists(clearing) {
		if err := moveData(folder, old); err != nil {
			return "", err
		}
		if err := rename(clearing, moving); err != nil {
			return "", err
		}
	}
	if !exists(moving) {
		return "", nil
	}
	if err := moveData(moving, folder); err != nil {
		return "", err
	}
	if exists(old) {
		replaced = filepath.Join(folder, asideName("replaced"))
		if err := rename(old, replaced); err != nil {
			return "", err
		}
	}
	return replaced, os.Remove(moving)
}

// keepsName reports whether a folder must not or cannot be renamed: it is a link or a mount point,
// or its parent is read-only.
func keepsName(folder string) bool {
	info, err := os.Lstat(folder)
	if err != nil || !info.IsDir() {
		return err == nil && !info.Mode().IsRegular()
	}
	// A file can be renamed only within one mount. This also finds bind mounts, which have the
	// device number of their source.
	probe, err := os.CreateTemp(folder, ".probe-*")
	if err != nil {
		return false
	}
	_ = probe.Close()
	outside := folder + filepath.Base(probe.Name())
	err = os.Rename(probe.Name(), outside)
	_, _ = os.Remove(probe.Name()), os.Remove(outside) // one of the two exists
	return err != nil
}

// moveAway sets a data folder aside as replaced: see setAside.
func moveAway(folder string) (replaced string, err error) { return setAside(folder, "replaced") }

// setAside moves the data of a folder to a new name that says why: "replaced", "forked" or "rescued". The
// result is the new path, or "" if there was nothing to move.
func setAside(folder, why string) (aside string, err error) {
	if _, err := os.Stat(folder); err != nil {
		return "", nil
	}
	if aside = folder + "." + asideName(why); !keepsName(folder) && rename(folder, aside) == nil {
		return aside, nil
	}
	aside = filepath.Join(folder, asideName(why))
	if err = moveData(folder, aside); !exists(aside) {
		aside = ""
	}
	return aside, err
}

// setAsideAs returns the paths to which setAside has moved data of a folder, the oldest first.
func setAsideAs(folder, why string) (paths []string) {
	for _, prefix := range []string{folder + "." + why + "-", filepath.Join(folder, why+"-")} {
		files, _ := os.ReadDir(filepath.Dir(prefix))
		for _, f := range files {
			if strings.HasPrefix(f.Name(), filepath.Base(prefix)) {
				paths = append(paths, filepath.Join(filepath.Dir(prefix), f.Name()))
			}
		}
	}
	return paths
}

func asideName(why string) string {
	return why + "-" + time.Now().UTC().Format("20060102T150405.000000000")
}

// moveData moves the files of a capital from one folder to another, which it creates if there is a
// file to move. Data that was set aside earlier stays.
func moveData(from, to string) error {
	files, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	// The last names are moved first, so the snapshots are moved before raft.db. If only the
	// snapshots were left after a crash, the capital could not start.
	for _, f := range slices.Backward(files) {
		if slices.ContainsFunc([]string{"forked-", "replaced-", "rescued-", "restore.", lostAndFound}, func(p string) bool { return strings.HasPrefix(f.Name(), p) }) {
			continue
		}
		if err := makeDataFolder(to); err != nil {
			return err
		}
		if err := rename(filepath.Join(from, f.Name()), filepath.Join(to, f.Name())); err != nil {
			return err
		}
	}
	return nil
}

// lostAndFound is the folder that a new file system has.
const lostAndFound = "lost+found"

// oldRecords returns a sentence that says where Restore has kept the old records of data folders.
// If a data folder has several old records, the sentence names only the latest. If there are no old
// records, oldRecords returns "".
func oldRecords(folders ...string) string {
	var old []string
	for _, folder := range folders {
		if all := setAsideAs(folder, "replaced"); len(all) > 0 {
			old = append(old, all[len(all)-1])
		}
	}
	if len(old) == 0 {
		return ""
	}
	slices.Sort(old)
	return fmt.Sprintf(". An earlier restore kept an old record here: %s", strings.Join(slices.Compact(old), ", "))
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// rename renames a folder, and asks the system to write the new name to the disk at once. Without
// this, a power cut could undo the renaming.
func rename(folder, name string) error {
	err := os.Rename(folder, name)
	if parent, openErr := os.Open(filepath.Dir(name)); openErr == nil {
		_ = parent.Sync() // some systems do not support this
		_ = parent.Close()
	}
	return err
}
