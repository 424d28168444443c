//go:build linux || darwin

package processes

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// TestRemoveOldFolders checks that a new run removes the old folders of killed runs, and no others.
func TestRemoveOldFolders(t *testing.T) {
	dir := t.TempDir()
	killed, release, err := newFolder(dir)
	if err != nil {
		t.Fatal(err)
	}
	release() // the system does the same when a process ends
	running, release, err := newFolder(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	other := filepath.Join(dir, folderPrefix+"1") // a user's cluster
	if err := os.Mkdir(other, 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(killed); err != nil {
		t.Fatalf("a new folder was removed: %v", err)
	}
	copied := killed + "-saved"
	if err := os.CopyFS(copied, os.DirFS(killed)); err != nil {
		t.Fatal(err)
	}
	hourAgo := time.Now().Add(-time.Hour)
	for _, folder := range []string{killed, running, other, copied} {
		if err := os.Chtimes(folder, hourAgo, hourAgo); err != nil {
			t.Fatal(err)
		}
	}
	_, releaseLast, err := newFolder(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer releaseLast()
	if _, err := os.Stat(killed); !os.IsNotExist(err) {
		t.Errorf("the folder of the killed run was not removed: Stat returned the error %v, want ErrNotExist", err)
	}
	for _, folder := range []string{running, other, copied} {
		if _, err := os.Stat(folder); err != nil {
			t.Errorf("a folder was removed that must stay: %v", err)
		}
	}
}
