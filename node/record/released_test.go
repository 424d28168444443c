package record

import (
	"bytes"
	"encoding/hex"
	"errors"
	"os"
	"testing"
)

// The files in testdata were written by release b59976a7, in three Raft terms and with a rotated
// key. No flag rewrites them. Each signed move vouches for all before it, so a change to the bytes
// of the chain makes them unreadable.
func TestVouchesOfAReleaseHold(t *testing.T) {
	content, err := os.ReadFile("testdata/b59976a7.backup")
	if err != nil {
		t.Fatal(err)
	}
	backup, err := ReadBackup(bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	const stateHash = "795d4ae9dceebc70d820454532744e3988911beb28a61f409b4ae8e0cac40dfd"
	if info := backup.Info; info.Version != 4 || info.Sequence != 12 || info.StateHash != stateHash {
		t.Errorf("the backup has %+v, want version 4, 12 moves and the hash %s", info, stateHash)
	}

	content, err = os.ReadFile("testdata/b59976a7.snapshot")
	if err != nil {
		t.Fatal(err)
	}
	f := NewFSM(Options{})
	if err := restore(f, content); err != nil {
		t.Fatal(err)
	}
	// The snapshot ends before move 9, whose vouch the release made of the same eight moves.
	made, signed := f.Vouch(), backup.Entries()[8].Move.Vouch
	if made.Length != 8 || !bytes.Equal(made.Hash, signed.Hash) {
		t.Errorf("the snapshot gives the vouch %d %s, want 8 %s", made.Length, hex.EncodeToString(made.Hash), hex.EncodeToString(signed.Hash))
	}
}

// Release 8f4631b3 wrote these, built with two versions of Go. A veto has an emoji that only the later one knows.
func TestBackupsOfEachGoOpen(t *testing.T) {
	for _, name := range []string{"go126", "go127"} {
		content, err := os.ReadFile("testdata/8f4631b3-" + name + ".backup")
		if err != nil {
			t.Fatal(err)
		}
		backup, err := ReadBackup(bytes.NewReader(content))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if keepsHash := bytes.Contains(content, []byte(backup.Info.StateHash)); keepsHash != (name == "go126") {
			t.Errorf("%s keeps its hash: %v", name, keepsHash)
		}
		for what, forge := range map[string]func(*snapshot){
			"hash":      func(s *snapshot) { s.hash[0]++ },
			"signature": func(s *snapshot) { data := s.record.parts[s.record.partOf(3)].data; data[len(data)-1]++ },
		} {
			forged, _ := ReadBackup(bytes.NewReader(content))
			forge(&forged.snapshot)
			var file bytes.Buffer
			if err := forged.Write(&file); err != nil {
				t.Fatal(err)
			}
			if _, err := ReadBackup(&file); !errors.As(err, new(*ChangedError)) {
				t.Errorf("%s with another %s: got %v, want a forgery", name, what, err)
			}
		}
	}
}
