// Package notes has what the record of a local cluster lacks: the faults that were typed, and the moves that
// were not recorded. The commands append them to a file in the conference's folder. It is no evidence, so no node reads it.
// The package does not know the syntax of scenarios.
package notes

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

const format = 1

// File returns the path of the notes in the folder of a conference.
func File(folder string) string { return filepath.Join(folder, "typed.jsonl") }

// heading is the first line of the file.
type heading struct {
	Format int  `json:"format"`
	Late   bool `json:"late,omitempty"` // the file is younger than the conference
}

// Note is one line of the file. It has a fault or a move, or marks a backup or a restore.
type Note struct {
	Time    terms.Instant `json:"time,omitzero"`     // by the nodes' clocks; 0 if they do not go by the clock
	History string        `json:"history,omitempty"` // of the record; "" if no node has answered
	Length  uint64        `json:"length,omitempty"`  // of the record before the command

	Fault *model.Fault `json:"fault,omitempty"`
	Move  *terms.Move  `json:"move,omitempty"` // it has a number if it may have been recorded all the same
	Mark  Mark         `json:"mark,omitempty"`

	Refused terms.Refusal `json:"refused,omitempty"` // why the move was refused without an entry in the record
	Unseen  bool          `json:"unseen,omitempty"`  // how releases up to 0.13.0 wrote the refusal "unseen"

	Queued bool `json:"queued,omitempty"` // a script holds the move, and retries it if the repair comes during the run

	// What the command saw at its end.
	Ended    terms.Instant `json:"ended,omitzero"`
	Down     []string      `json:"down,omitempty"`
	NoQuorum []string      `json:"no_quorum,omitempty"` // the nodes that ran, but could not record

	// Place derives these. They are not stored.
	Stopped  []string `json:"-"` // those of Down that have not run since the whole cluster was stopped
	IsRepeat bool     `json:"-"` // the move is a vote that counted already, so its failure has lost nothing

	Retry *terms.Entry `json:"-"` // the entry of a queued move that was committed later
}

// IsRefused reports whether the note's move was refused, as opposed to lost through a failure.
func (n *Note) IsRefused() bool { return n.Refused != "" || n.Unseen }

// Mark says what was done with the record that a note describes.
type Mark string

// The marks.
const (
	Backup  Mark = "backup"
	Restore Mark = "restore"
)

// Begin writes the file of a new conference.
func Begin(folder string) error { return write(folder, os.O_CREATE|os.O_EXCL, heading{Format: format}) }

// Add appends a note.
func Add(folder string, n *Note) error {
	err := write(folder, os.O_CREATE|os.O_EXCL, heading{Format: format, Late: true})
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	return write(folder, 0, n)
}

// write appends a line in one piece, so that commands can run side by side.
func write(folder string, flags int, v any) error {
	line, err := json.Marshal(v)
	if err != nil {
		return err
	}
	f, err := os.OpenFile(File(folder), os.O_RDWR|os.O_APPEND|flags, 0o600)
	if err != nil {
		return err
	}
	if isTorn(f) {
		line = append([]byte{'\n'}, line...)
	}
	_, err = f.Write(append(line, '\n'))
	return errors.Join(err, f.Close())
}

// isTorn reports whether a file ends inside a line.
func isTorn(f *os.File) bool {
	info, err := f.Stat()
	if err != nil {
		return false
	}
	last := []byte{0}
	_, err = f.ReadAt(last, info.Size()-1)
	return err == nil && last[0] != '\n'
}
