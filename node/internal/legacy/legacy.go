// Package legacy reads the record in the forms in which the first release of Parley stored it: log
// entries as JSON, and snapshots of version 1. It only reads. The rules and the signatures of that
// release are edition 1 in package terms, so nothing has to be signed again.
package legacy

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
)

// edition is the edition of the rules under which all these records were written.
const edition terms.Edition = 1

// Is reports whether a log entry or a snapshot has the old form. Today's forms begin with a name.
func Is(stored []byte) bool { return bytes.HasPrefix(stored, []byte("{")) }

// DecodeEntry reads a log entry, which has one move.
func DecodeEntry(entry []byte) (*terms.Submission, error) {
	if len(entry) > terms.MaxMoveBytes {
		return nil, fmt.Errorf("the move has %d bytes; at most %d are allowed", len(entry), terms.MaxMoveBytes)
	}
	var m terms.Move
	if err := json.Unmarshal(entry, &m); err != nil {
		return nil, fmt.Errorf("cannot read the move: %w", err)
	}
	encoded, err := encode(m)
	if err != nil {
		return nil, err
	}
	return terms.DecodeSubmission(encoded) // which checks the ranges that JSON does not
}

// encode returns a move as a log entry of today.
func encode(m terms.Move) ([]byte, error) {
	if m.Verb == terms.VerbCharter && m.Charter != nil {
		m.Charter.Edition = edition // the founding move has no signature
	}
	return m.AsSubmission().Encode()
}

// Snapshot is what a snapshot of version 1 holds.
type Snapshot struct {
	Index    uint64     // log index of the last applied move
	RaftTerm uint64     // Raft term of that move
	Log      []raft.Log // the record, as log entries of today

	refused []bool // for each move: whether the first release refused it
	plans   []plan // what the first release made of the plans
}

// plan is the part of a stored plan that says what the parties agreed.
type plan struct {
	ID        string
	Version   int
	Outcome   terms.Outcome
	Agreement agreement
}

type agreement struct {
	Status                 terms.Status
	Since, Until           terms.Instant
	Extensions, Violations int
}

// ReadSnapshot reads a snapshot. It has lines of JSON: a header, the state, and one for each move.
// The last line is the SHA-256 of the others, in hexadecimal.
func ReadSnapshot(stored []byte) (*Snapshot, error) {
	end := max(0, len(stored)-2*sha256.Size-1)
	if fmt.Sprintf("%x\n", sha256.Sum256(stored[:end])) != string(stored[end:]) {
		return nil, errors.New("the record is damaged: checksum mismatch. Use another copy of the record")
	}
	var header struct {
		Format   string
		Version  int
		Index    uint64
		RaftTerm uint64 `json:"raft_term"`
		Entries  int
	}
	var state struct{ Plans []plan }
	lines := json.NewDecoder(bytes.NewReader(stored[:end]))
	if err := errors.Join(lines.Decode(&header), lines.Decode(&state)); err != nil {
		return nil, fmt.Errorf("cannot read the record: %w", err)
	}
	if header.Format != "parley-snapshot" || header.Version != 1 {
		return nil, fmt.Errorf("the record has version %d of the format %.32q, which this version of Parley cannot read; "+
			"use the version that wrote it", header.Version, header.Format)
	}
	s := &Snapshot{Index: header.Index, RaftTerm: header.RaftTerm, plans: state.Plans}
	for n := 1; n <= header.Entries; n++ {
		var e terms.Entry
		var encoded []byte
		err := lines.Decode(&e)
		if err == nil {
			encoded, err = encode(e.Move)
		}
		if err != nil {
			return nil, fmt.Errorf("cannot read move %d of the record: %w", n, err)
		}
		s.Log = append(s.Log, raft.Log{Index: e.Index, Term: e.RaftTerm, Data: encoded})
		s.refused = append(s.refused, e.Result.Refused)
	}
	return s, nil
}

// Compare returns an error unless the moves of s.Log, applied again, have led to the results and
// agreements that the snapshot names. The hash of the state cannot show this: it has changed.
func (s *Snapshot) Compare(record []terms.Entry, state *terms.State) error {
	const cure = ". Use the version of Parley that wrote the record. If that version also rejects it, the record has been modified"
	for i, refused := range s.refused {
		if record[i].Result.Refused != refused {
			return fmt.Errorf("move %d has a different result than when the record was written%s", i+1, cure)
		}
	}
	for _, was := range s.plans {
		v, _ := state.Plan(was.ID)
		is := plan{ID: v.ID, Version: v.Version, Outcome: v.Outcome}
		if a := v.Agreement; a != nil {
			is.Agreement = agreement{a.Status, a.Since, a.Until, a.Extensions, len(a.Violations)}
		}
		if is != was {
			return fmt.Errorf("the moves lead to a different state of the plan %.64q than when the record was written%s",
				was.ID, cure)
		}
	}
	return nil
}
