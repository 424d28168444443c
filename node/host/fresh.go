package host

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// Retire stops the processes of the conference in a folder, and renames the folder, so that a new
// conference can take its place. It returns the new name, or "" if the folder has no conference. The
// conference may be damaged. The parameter "notices" is that of [Conference.Stop].
func Retire(ctx context.Context, folder string, notices io.Writer) (kept string, err error) {
	_, err = OpenConference(folder)
	if wasUp := exists(filepath.Join(folder, lockFile)); err != nil && !wasUp {
		return "", nil
	}
	target, err := renameable(folder)
	if err != nil {
		return "", err
	}
	// The locks are enough to find the processes, even if no settings can be read.
	old := &Conference{Folder: target}
	locks, _ := fs.Glob(os.DirFS(target), "*/"+nodeLockFile)
	for _, lock := range locks {
		name := filepath.Dir(lock)
		old.Configs = append(old.Configs, &Config{Capital: name, folder: filepath.Join(target, name)})
	}
	if _, _, err := old.stop(ctx, folder, notices); err != nil {
		return "", err
	}
	stamped := target + ".old-" + time.Now().Format("20060102-150405")
	kept = stamped
	for n := 2; exists(kept); n++ {
		kept = fmt.Sprintf("%s-%d", stamped, n)
	}
	err = rename(target, kept)
	for end := time.Now().Add(lockTime); err != nil && time.Now().Before(end) && Pause(ctx, retryPause); {
		err = rename(target, kept) // Windows refuses until the processes have closed their logs, after their locks
	}
	if err != nil {
		return "", fmt.Errorf("the nodes are stopped, but their directory cannot be renamed: %w", err)
	}
	if exists(filepath.Clean(folder)) { // a link, which must lead somewhere again
		return kept, os.Mkdir(target, 0o700)
	}
	return kept, nil
}

// renameable returns the path by which a folder can be renamed: its own, or the target of a link.
func renameable(folder string) (target string, err error) {
	if target, err = filepath.EvalSymlinks(folder); err != nil {
		return "", err
	}
	if holdsWorkingFolder(target) {
		return "", inputf("%s cannot be renamed while you are in it, so nothing was done; run the command from another directory",
			folder)
	}
	if keepsName(target) {
		return "", inputf("%s cannot be renamed, because it is a mount point or its parent is read-only. Nothing was done; "+
			"specify a new directory with --data", folder)
	}
	return target, nil
}

// holdsWorkingFolder reports whether the working folder is a folder, or lies inside it.
func holdsWorkingFolder(folder string) bool {
	info, _ := os.Stat(folder)
	here, _ := os.Getwd()
	here, _ = filepath.EvalSymlinks(here)
	for ; here != filepath.Dir(here); here = filepath.Dir(here) {
		if other, err := os.Stat(here); err == nil && os.SameFile(info, other) {
			return true
		}
	}
	return false
}
