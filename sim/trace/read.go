package trace

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"time"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/network"
)

// A line can have at most maxLine bytes, and a file must have fewer than maxLines lines. Without
// these limits, a file could use up the memory.
const (
	maxLine  = 64 << 20 // in bytes
	maxLines = 20_000_000
)

// ErrNoTrace in an error of [Read] means that the file is empty, or that a valid header is missing.
var ErrNoTrace = errors.New("not a Parley trace")

// IsTrace reports whether a file with this beginning looks like a trace.
func IsTrace(beginning []byte) bool {
	beginning, _ = io.ReadAll(textfile.NewReader(bytes.NewReader(beginning[:min(len(beginning), 4096)]))) // reading from memory cannot fail
	return bytes.HasPrefix(bytes.TrimLeft(beginning, " \t\r\n"), []byte(`{"parley":`))
}

// Read returns all runs in a file. Each run is one document: see the package comment. Errors begin
// with the name of the file. If a line number follows, Read stopped at this line.
func Read(name string, r io.Reader) ([]*Run, error) {
	in := &reader{name: name, r: bufio.NewReaderSize(textfile.NewReader(r), 256<<10), kinds: map[string]network.Kind{}, events: map[string]network.Event{}}
	for k := network.Heartbeat; k <= network.Call; k++ {
		in.kinds[k.String()] = k
	}
	for e := network.Sent; e <= network.Lost; e++ {
		in.events[e.String()] = e
	}
	var runs []*Run
	for {
		line, err := in.nextLine()
		if errors.Is(err, io.EOF) {
			break
		}
		var run *Run
		if err == nil {
			run, err = in.readDocument(line)
		}
		if err != nil {
			return nil, err
		}
		runs = append(runs, run)
	}
	if len(runs) == 0 {
		return nil, fmt.Errorf("%s: %w: the file is empty. To write a trace, run a scenario with --trace FILE", name, ErrNoTrace)
	}
	return runs, nil
}

// reader reads the lines of a file with one or more traces.
type reader struct {
	name   string // the name of the file, for error messages
	r      *bufio.Reader
	number int                      // number of the last line that was read
	kinds  map[string]network.Kind  // the kinds of messages, by their names in a trace
	events map[string]network.Event // the events of messages, by their names in a trace
}

// wrong returns an error that begins with the name of the file and the number of the line that was
// read last.
func (in *reader) wrong(format string, args ...any) error {
	return fmt.Errorf("%s:%d: %w", in.name, in.number, fmt.Errorf(format, args...))
}

// nextLine returns the next line with its line break. At the end of the file, it returns io.EOF.
func (in *reader) nextLine() ([]byte, error) {
	var line []byte
	for {
		part, err := in.r.ReadSlice('\n')
		line = append(line, part...)
		switch {
		case len(line) > maxLine:
			in.number++
			return nil, in.wrong("this line is too long: a trace line can be at most %d MiB. Run a shorter scenario with --trace",
				maxLine>>20)
		case in.number >= maxLines:
			return nil, in.wrong("the file is too long: a trace must have fewer than %d million lines. "+
				"Run a shorter scenario with --trace, or fewer scenarios", maxLines/1_000_000)
		case errors.Is(err, bufio.ErrBufferFull):
			continue
		case errors.Is(err, io.EOF) && len(line) > 0:
			in.number++
			if in.number == 1 && !IsTrace(line) {
				return line, nil // readHeader returns the error
			}
			return nil, in.wrong("the trace is incomplete: its last line is truncated. Run the scenario again with --trace")
		case errors.Is(err, io.EOF):
			return nil, io.EOF
		case err != nil:
			return nil, fmt.Errorf("%s: %w", in.name, err)
		}
		in.number++
		return line, nil
	}
}

// readHeader reads the first line of a trace, which has the scenario of the run.
func (in *reader) readHeader(line []byte) (*Run, error) {
	var h header
	if json.Unmarshal(line, &h) != nil || h.Parley != markTrace {
		var m messageLine
		if json.Unmarshal(line, &m) == nil && m.Event != "" {
			return nil, in.wrong("%w: it starts with a message between nodes, like a trace from an older version of Parley. "+
				"Run the scenario again with --trace", ErrNoTrace)
		}
		return nil, in.wrong(`%w: a trace starts with {"parley":"trace", and its first line is valid JSON. To write a trace, `+
			"run a scenario with --trace FILE", ErrNoTrace)
	}
	switch {
	case h.Version > Version:
		return nil, in.wrong("the trace has version %d, but this version of Parley reads only up to version %d; upgrade Parley",
			h.Version, Version)
	case h.Version < 1:
		return nil, in.wrong("invalid trace version %d; run the scenario again with --trace", h.Version)
	}
	run := &Run{File: h.File, Text: []byte(h.Text), Seed: h.Seed, On: h.On}
	origin := model.Stored
	switch h.Version {
	case 1:
		origin = model.StoredUpTo20
	case 2:
		origin = model.StoredBy21
	}
	var err error
	if run.Scenario, err = scenarios.ParseFrom(origin, h.File, run.Text); err != nil {
		return nil, in.wrong("this version of Parley rejects the scenario in the trace. Correct the scenario, "+
			"and run it again with --trace. Reason: %w", err)
	}
	for _, a := range h.Added {
		if a.Index < 0 || a.Index >= len(run.Scenario.Script) {
			return nil, in.wrong("the trace refers to an added step that is not in its script; run the scenario again with --trace")
		}
	}
	asInText := run.Scenario.Script
	run.Scenario.SetAdded(h.Added)
	if !h.KeepsDraws {
		run.Scenario.Script = asInText
	}
	return run, nil
}

// readDocument reads one document: the trace of one run. The caller has already read its first
// line, and passes it as the parameter line.
func (in *reader) readDocument(line []byte) (*Run, error) {
	first := in.number
	run, err := in.readHeader(line)
	if err != nil {
		return nil, err
	}
	var report *sim.Report
	var record []terms.Entry
	firstRelease := false
	sum := sha256.New()
	for {
		_, _ = sum.Write(line) // never fails
		if line, err = in.nextLine(); errors.Is(err, io.EOF) {
			return nil, in.wrong("the trace is incomplete: its last line is missing. Run the scenario again with --trace")
		} else if err != nil {
			return nil, err
		}
		var l struct {
			resultLine
			Report json.RawMessage `json:"report"` // for readReport
		}
		if err = json.Unmarshal(line, &l); err != nil {
			return nil, in.wrong("invalid trace line: %w. Run the scenario again with --trace", err)
		}
		switch l.Parley {
		case "":
			err = in.readMessage(run, line)
		case markSeen:
			var l seenLine
			err = json.Unmarshal(line, &l)
			run.Events = append(run.Events, l.Event)
		case markEntry:
			var l entryLine
			err = json.Unmarshal(line, &l)
			record = append(record, l.Entry)
		case markReport:
			report, firstRelease, err = readReport(line)
		case markFailed:
			run.Failed = l.Error
		case markEnd:
			switch {
			case l.Lines != in.number-first:
				return nil, in.wrong("the trace was changed after it was written: without the last line, it had %d lines, "+
					"and now it has %d. Run the scenario again with --trace", l.Lines, in.number-first)
			case l.SHA256 != hex.EncodeToString(sum.Sum(nil)):
				return nil, in.wrong("the trace was changed after it was written: its checksum is different. " +
					"Run the scenario again with --trace")
			case report == nil && run.Failed == "":
				return nil, in.wrong("the trace contains neither a report nor an error; run the scenario again with --trace")
			case report != nil:
				run.Report, run.Failed = report, ""
				run.Report.Scenario, run.Report.Record = run.Scenario, record
				if err := run.useItsRules(firstRelease); err != nil {
					return nil, in.wrong("%w", err)
				}
				addEnds(report)
				account.AddFates(report)
			}
			return run, nil
		default:
			return nil, in.wrong("invalid line kind %.20q in a trace of version %d; run the scenario again with --trace",
				l.Parley, Version)
		}
		if err != nil {
			return nil, in.wrong("this line cannot be read: %w. Run the scenario again with --trace", err)
		}
	}
}

// readMessage reads a line about a message, and adds it to the run.
func (in *reader) readMessage(run *Run, line []byte) error {
	var l messageLine
	if err := json.Unmarshal(line, &l); err != nil {
		return err
	}
	kind, knownKind := in.kinds[l.Kind]
	event, knownEvent := in.events[l.Event]
	switch {
	case !knownKind:
		return fmt.Errorf("invalid message kind %.40q", l.Kind)
	case !knownEvent:
		return fmt.Errorf("invalid message event %.40q", l.Event)
	case l.RaftMS < 0 || l.RaftMS > math.MaxInt64/2e6:
		return fmt.Errorf("invalid message time %v ms", l.RaftMS)
	}
	run.Messages = append(run.Messages, network.Message{
		Seq: l.Seq, At: time.Duration(math.Round(l.RaftMS * 1e6)), Event: event, From: l.From, To: l.To, Kind: kind, Answer: l.Answer,
		Number: l.Number, Term: l.RaftTerm, Index: l.Index, Entries: l.Entries, OK: l.OK, Request: l.Request, Failure: l.Failure,
		LastTerm: l.LastTerm, Transfer: l.Transfer,
	})
	return nil
}
