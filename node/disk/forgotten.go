package disk

import (
	"encoding/binary"
	"errors"
	"hash/fnv"
	"os"

	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"github.com/parley-sim/parley/node/internal/system"
	"github.com/parley-sim/parley/node/storage"
)

// This file looks for two signs that a data file has forgotten a write: see storage.ForgottenKey.

// identityKey is the key, in the stable store, of the identity of the file that was last opened for writing.
const identityKey = "parley/file"

// zeroBirthTime is the identity that older versions of btrfs give a file after a power cut.
const zeroBirthTime = "0.000000000"

// isCopy compares the stored identity with the file's own. A file of an earlier release has no stored identity.
func isCopy(stored, identity string) bool {
	return stored != "" && identity != stored && identity != zeroBirthTime
}

// markIfCopied stores the sign if the file is not the one that was last opened.
func (f *ownFile) markIfCopied() error {
	stored, err := f.Get([]byte(identityKey))
	if err != nil && !errors.Is(err, raftboltdb.ErrKeyNotFound) {
		return err
	}
	identity := system.FileIdentity(f.file)
	if identity == string(stored) {
		return nil
	}
	if isCopy(string(stored), identity) {
		if err := f.Set([]byte(storage.ForgottenKey), []byte("its data file is a copy")); err != nil {
			return err
		}
	}
	return f.Set([]byte(identityKey), []byte(identity))
}

// markIfHeaderIsInvalid stores the sign if one of bbolt's two headers is invalid. bbolt then silently uses the
// other, which may be the older one. Its next commit replaces the invalid header, so that commit must be this one:
// raft-boltdb commits as soon as it opens a file.
func markIfHeaderIsInvalid(path string, options bbolt.Options) error {
	if valid, err := hasValidHeaders(path); valid || err != nil {
		return err
	}
	db, err := bbolt.Open(path, 0o600, &options)
	if err != nil {
		return err
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		if _, err := tx.CreateBucketIfNotExists(logBucket); err != nil {
			return err
		}
		stable, err := tx.CreateBucketIfNotExists(stableBucket)
		if err != nil {
			return err
		}
		return stable.Put([]byte(storage.ForgottenKey), []byte("its data file had an invalid header"))
	})
	return errors.Join(err, db.Close())
}

// The layout of a header in each of the first two pages. bbolt does not export its own check.
const (
	headerOffset = 16 // in its page
	headerFields = 56 // the number of bytes before their checksum
)

func hasValidHeaders(path string) (bool, error) {
	db, err := openToRead(path)
	if err != nil {
		return false, err
	}
	defer func() { _ = db.Close() }() // it was only read
	f, err := os.Open(path)
	if err != nil {
		return false, err
	}
	defer func() { _ = f.Close() }()
	for page := range 2 {
		var header [headerFields + 8]byte
		if _, err := f.ReadAt(header[:], int64(page*db.Info().PageSize+headerOffset)); err != nil {
			return false, err
		}
		sum := fnv.New64a()
		_, _ = sum.Write(header[:headerFields]) // never fails
		if sum.Sum64() != binary.NativeEndian.Uint64(header[headerFields:]) {
			return false, nil
		}
	}
	return true, nil
}
