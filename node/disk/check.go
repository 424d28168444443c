package disk

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"os/exec"
	"strings"
	"syscall"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
	"go.uber.org/zap"
)

// The library bbolt maps the data file into memory without a full check. A damaged file can end the
// process that reads it, with a SIGBUS or with a panic on a goroutine of bbolt. So another process
// reads the file first: this program, started under the name checkerName.
const checkerName = "parley-check-data-file"

// init checks the data file and exits, if this program was started under the name checkerName.
func init() {
	if len(os.Args) != 2 || os.Args[0] != checkerName {
		return
	}
	if err := readDataFile(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(exitDamaged)
	}
	os.Exit(0)
}

// exitDamaged is the status with which the checker exits if it finds damage. If the file makes the
// checker panic, Go exits with the same status.
const exitDamaged = 2

// checkDataFile returns an error if it finds damage in a data file, or if another process uses the
// file. The parameter "size" is the length of the file in bytes.
func checkDataFile(path string, size int64, logger *zap.Logger) error {
	db, err := openToRead(path) // this reads only the headers; no process can write until Close
	switch {
	case errors.Is(err, bolterrors.ErrTimeout):
		return ErrInUse
	case errors.Is(err, os.ErrPermission), errors.Is(err, syscall.ENOMEM), errors.Is(err, syscall.EMFILE):
		return err
	case err != nil:
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	defer func() { _ = db.Close() }() // the file was only read
	var used int64
	if err := db.View(func(tx *bbolt.Tx) error { used = tx.Size(); return nil }); err != nil {
		return err
	}
	if size < used {
		return fmt.Errorf("%w: the file is truncated (%d of %d bytes)", ErrDamaged, size, used)
	}
	program, err := os.Executable()
	if err != nil {
		program = os.Args[0]
	}
	checker := exec.Command(program)
	checker.Args = []string{checkerName, path}
	// This program may have set a GODEBUG with which Go refuses to start, and that would look like damage.
	checker.Env = append(os.Environ(), "GOTRACEBACK=none", "GODEBUG=")
	output, err := checker.CombinedOutput()
	first, _, _ := strings.Cut(string(output), "\n")
	noThread := strings.Contains(first, "pthread_create failed") || strings.Contains(first, "failed to create new OS thread") // Go also exits with exitDamaged then
	if checker.ProcessState != nil && checker.ProcessState.ExitCode() == exitDamaged && !noThread {
		return fmt.Errorf("%w: %s", ErrDamaged, first)
	}
	if err != nil { // the checker was killed or could not start, so the file may be good
		logger.Warn("could not check the data file for damage; using it anyway", zap.String("path", path), zap.Error(err))
	}
	return nil
}

// openToRead opens a data file for reading.
func openToRead(path string) (*bbolt.DB, error) {
	return bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: lockTimeout})
}

// The buckets of raft-boltdb. A file has both or none: see checkUsed.
var logBucket, stableBucket = []byte("logs"), []byte("conf")

// numberBytes is the size of a number in raft-boltdb, which panics if one is shorter.
const numberBytes = 8

// readDataFile reads everything in a data file, and runs bbolt's own check. A damaged file can make
// readDataFile return an error or crash the process: see checkerName.
func readDataFile(path string) error {
	db, err := openToRead(path)
	if err != nil {
		return err
	}
	return db.View(func(tx *bbolt.Tx) error {
		s := tx.Cursor().Bucket().Stats()
		// A damaged file can claim to have billions of pages, and bbolt's check would list each of
		// them.
		if pages := s.BranchPageN + s.BranchOverflowN + s.LeafPageN + s.LeafOverflowN; int64(pages) > tx.Size()/int64(db.Info().PageSize) {
			return fmt.Errorf("the file should have %d pages, but it has fewer", pages)
		}
		for err := range tx.Check() {
			return err
		}
		if name, _ := tx.Cursor().First(); name != nil && (tx.Bucket(logBucket) == nil || tx.Bucket(stableBucket) == nil) {
			return errors.New("the log or the table of single values is missing")
		}
		return tx.ForEach(func(name []byte, b *bbolt.Bucket) error {
			return b.ForEach(func(key, value []byte) error {
				if bytes.Equal(name, logBucket) && len(key) != numberBytes {
					return fmt.Errorf("the index of a log entry has %d bytes", len(key))
				}
				crc32.ChecksumIEEE(value) // only to read the value
				return nil
			})
		})
	})
}
