// Package trace writes and reads a run as one document, with the scenario, the messages between
// machines, the events of the machines and of the links between them, the record of all moves, and
// the report. The command parley run --trace writes such a document, and parley view reads it.
// This package serves the parley command. To write a run, use [github.com/parley-sim/parley/sim/report].
//
// A document is lines of JSON. The first line is the header:
//
//	{"parley":"trace","version":3,"scenario":"truce","file":"truce.yaml","seed":1,"on":"virtual","text":"scenario: ..."}
//
// Lines of messages have no key "parley". In all other lines the key names the kind of line: "seen"
// (a [sim.Event]), "entry" (a [terms.Entry] of the record), "report" (the [sim.Report], without
// scenario and record) or "failed" (why there is no report). The last line is
//
//	{"parley":"end","lines":812,"sha256":"..."}
//
// with the number of lines before it and a hash of these lines. The number and the hash show
// damage, but not forgery: anybody who changes the document can compute a new hash. A file can
// contain several documents. [Read] refuses a version of the format that is newer than [Version].
package trace

import (
	"bufio"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"hash"
	"io"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
)

// Version is the version of the format that this package writes, and the newest that it reads.
// Versions 1 and 2 differ only in how their scenario is read: see [model.StoredUpTo20] and [model.StoredBy21].
const Version = 3

// Run is a run with its messages and events.
type Run struct {
	File string // name of the scenario's file, for error messages
	Text []byte // text of the scenario's file
	Seed int64
	On   string // where the machines ran: a [sim.Backend], such as "virtual"

	Scenario *model.Scenario
	Report   *sim.Report       // with its Record; nil if the run was not finished
	Failed   string            // why the run was not finished; "" if it was
	Messages []network.Message // one element for each time that a message was sent, held, delivered or lost; empty for a run on a cluster, where messages cannot be seen
	Events   []sim.Event       // what happened to machines, links and the clock
}

// The kinds of lines: the values of their key "parley". Lines about messages do not have this key.
const (
	markTrace  = "trace"  // the header, which is the first line
	markSeen   = "seen"   // an event of a machine, a link or the clock
	markEntry  = "entry"  // a move in the record
	markReport = "report" // the report of the run
	markFailed = "failed" // why there is no report
	markEnd    = "end"    // the last line
)

// header is the first line of a document.
type header struct {
	Parley   string `json:"parley"`   // "trace"
	Version  int    `json:"version"`  // the version of the format, not of Parley
	Scenario string `json:"scenario"` // the id of the scenario
	File     string `json:"file"`     // the name of the scenario's file
	Seed     int64  `json:"seed"`
	On       string `json:"on"`   // where the machines ran: see [Run]
	Text     string `json:"text"` // the text of the scenario's file

	Added []model.Added `json:"added,omitempty"` // the steps of that text which the file does not have

	KeepsDraws bool `json:"keeps_draws,omitempty"` // the other steps drew the file's times; up to 0.8.0, those of the text
}

// resultLine is the line with the report, the line that says why there is no report, or the last
// line of the document. The field Parley says which of them it is.
type resultLine struct {
	Parley string      `json:"parley"` // the kind of line: "report", "failed" or "end"
	Report *sim.Report `json:"report,omitempty"`
	Error  string      `json:"error,omitempty"`  // why there is no report
	Lines  int         `json:"lines,omitempty"`  // in the last line: the number of lines before it
	SHA256 string      `json:"sha256,omitempty"` // in the last line: the hash of all lines before it, in hex
}

// seenLine is a line about one event of a machine, a link or the clock.
type seenLine struct {
	Parley string `json:"parley"` // "seen"
	sim.Event
}

// entryLine is a line with one entry of the record.
type entryLine struct {
	Parley string `json:"parley"` // "entry"
	terms.Entry
}

// messageLine is a line about one event of a message. [network.Message] explains the fields.
type messageLine struct {
	Scenario string  `json:"scenario"`         // the id of the scenario
	Seq      uint64  `json:"seq"`              // the number of this event, from 1
	RaftMS   float64 `json:"raft_ms"`          // when it happened, on the clock of the machines: milliseconds since the run began
	Event    string  `json:"event"`            // sent, held, delivered or lost
	From     string  `json:"from"`             // the id of the capital that sends the message
	To       string  `json:"to"`               // the id of the capital that it is sent to
	Kind     string  `json:"kind"`             // the kind of message, such as "vote"
	Answer   bool    `json:"answer,omitempty"` // the message answers a request of this kind
	Number   uint64  `json:"number"`           // its number among the messages with the same From, To, Kind and Answer
	RaftTerm uint64  `json:"raft_term,omitempty"`
	Index    uint64  `json:"index,omitempty"`   // the last log index in the message
	Entries  int     `json:"entries,omitempty"` // how many log entries the message has
	OK       bool    `json:"ok,omitempty"`      // for an answer: the request was granted or successful

	Request uint64          `json:"request,omitempty"` // for an answer: the number of its request; older traces do not have it
	Failure network.Failure `json:"failure,omitempty"` // for an answer: why it is only an error

	LastTerm uint64 `json:"last_term,omitempty"` // for a request for a vote or a pre-vote: the Raft term of the sender's last log entry
	Transfer bool   `json:"transfer,omitempty"`  // for a request for a vote: the sender was told to start the election
}

// Writer writes one document. Several goroutines can call Message and Event at the same time. After
// an error, these methods do nothing, and Close returns the error.
type Writer struct {
	mu       sync.Mutex // protects the other fields while a line is written
	w        *bufio.Writer
	sum      hash.Hash     // the hash of all lines so far
	enc      *json.Encoder // writes to w and to sum
	scenario string        // the id of the scenario
	lines    int           // how many lines have been written
	err      error         // the first error
}

// NewWriter begins the document of a run. It ignores the fields Report, Failed, Messages and Events
// of the run.
func NewWriter(w io.Writer, run *Run) *Writer {
	out := &Writer{w: bufio.NewWriterSize(w, 64<<10), sum: sha256.New(), scenario: run.Scenario.ID}
	out.enc = json.NewEncoder(io.MultiWriter(out.w, out.sum))
	keepsDraws := slices.ContainsFunc(run.Scenario.Script, func(x model.Step) bool { return x.Key != nil })
	version := Version
	switch {
	case run.Scenario.Origin.IsEarlier():
		version = 1
	case !run.Scenario.Charter.Rules().HearsVetoers():
		version = 2
	}
	out.write(header{markTrace, version, run.Scenario.ID, run.File, run.Seed, run.On, string(run.Text), run.Scenario.Added, keepsDraws})
	return out
}

// write writes a value as one line of JSON, and counts the line.
func (t *Writer) write(v any) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.err == nil {
		t.err = t.enc.Encode(v)
		t.lines++
	}
}

// Message writes what has happened to a message between machines: it was sent, held, delivered or
// lost. To write all messages of a run, set the field Trace of [sim.Options] to this method.
func (t *Writer) Message(m network.Message) {
	t.write(messageLine{
		Scenario: t.scenario, Seq: m.Seq, RaftMS: float64(m.At) / 1e6, Event: m.Event.String(), From: m.From, To: m.To,
		Kind: m.Kind.String(), Answer: m.Answer, Number: m.Number, RaftTerm: m.Term, Index: m.Index, Entries: m.Entries, OK: m.OK,
		Request: m.Request, Failure: m.Failure, LastTerm: m.LastTerm, Transfer: m.Transfer,
	})
}

// Event writes an event of a machine, of a link between machines, or of the clock. To write all
// events of a run, set the field Watch of [sim.Options] to this method.
func (t *Writer) Event(s sim.Event) { t.write(seenLine{markSeen, s}) }

// Close ends the document with the report r of the run. If r is nil, Close writes why there is no
// report: the text of the error in the parameter "failed". Close returns an error if any line could
// not be written.
func (t *Writer) Close(r *sim.Report, failed error) error {
	if failed == nil {
		failed = errors.New("the run was not finished")
	}
	if r != nil {
		for i := range r.Record {
			t.write(entryLine{markEntry, r.Record[i]})
		}
		bare := *r
		bare.Scenario, bare.Record = nil, nil
		t.write(resultLine{Parley: markReport, Report: &bare})
	} else {
		t.write(resultLine{Parley: markFailed, Error: failed.Error()})
	}
	t.write(resultLine{Parley: markEnd, Lines: t.lines, SHA256: hex.EncodeToString(t.sum.Sum(nil))})
	if err := t.w.Flush(); t.err == nil {
		t.err = err
	}
	return t.err
}
