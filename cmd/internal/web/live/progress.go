package live

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rogpeppe/go-internal/lockedfile"

	"github.com/parley-sim/parley/cmd/internal/teaching/progress"
	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
)

// maxProgress bounds a request, which can have two files as JSON strings.
const maxProgress = 8 * progress.MaxSize

// progressFile stores a student's puzzles. The browser cannot: it stores by port, and each start takes a new one.
type progressFile struct {
	path   string // "" for none
	house  *stage.House
	keeper progress.Keeper
}

// merge adds a page's changes to the file. If that cannot be read or written, the page still gets its progress.
func (f *progressFile) merge(data []byte) (*progress.Answer, error) {
	var q progress.Question
	if err := json.Unmarshal(data, &q); err != nil {
		return nil, fmt.Errorf("cannot read the request: %w", err)
	}
	unlock, notLocked := f.lock()
	if notLocked == nil {
		defer unlock()
	}
	stored, notRead := f.read()
	q.Stored = stored
	a, err := f.keeper.Merge(f.house, q)
	if err != nil {
		return nil, err
	}
	failure := cmp.Or(notRead, notLocked)
	if a.NotStored != "" {
		failure = fmt.Errorf("cannot read %s, so it will not be updated until you move it elsewhere: %s", f.path, a.NotStored)
	}
	if failure == nil && a.Store != stored && len(a.Puzzles)+len(a.Others) > 0 {
		failure = replace(f.path, []byte(a.Store))
	}
	if failure != nil && q.SwitchTo != nil { // the page has the only copy of the first student's work
		return nil, failure
	}
	if failure != nil {
		a.NotStored = failure.Error()
	}
	return a, nil
}

// lock keeps other requests, and a second parley stage, from writing between a read and its write.
func (f *progressFile) lock() (unlock func(), err error) {
	if f.path == "" {
		return nil, errors.New("the visualizer has no directory to save it in")
	}
	if err := os.MkdirAll(filepath.Dir(f.path), 0o700); err != nil {
		return nil, err
	}
	return lockedfile.MutexAt(f.path + ".lock").Lock()
}

func (f *progressFile) read() (string, error) {
	file, err := os.Open(f.path)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	defer func() { _ = file.Close() }() // it was only read
	text, err := io.ReadAll(io.LimitReader(file, progress.MaxSize+1))
	return string(text), err
}
