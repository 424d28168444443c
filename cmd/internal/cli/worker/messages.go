package worker

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/trace"
)

// messageLog collects what the machines of a run send and do.
type messageLog struct {
	mu    sync.Mutex // protects the other fields
	log   packedLog
	last  network.Message
	index map[string]uint64 // of each id in log.IDs
}

// packedLog is a messageLog as it is sent. A large run has a million messages, for which even gob
// takes a fifth of the run's time. So each is a row of varints: see addMessage.
type packedLog struct {
	IDs    []string // of capitals and failures
	Count  int
	Rows   [][]byte      // in chunks, none of which divides a row
	Events [][]sim.Event // in chunks
}

// The sizes of chunks. One slice that grows would leave four times its size as garbage, and a run
// collects none for a long time.
const (
	chunkBytes  = 64 << 10
	chunkEvents = 256
)

// rowNumbers is how many numbers a row has.
const rowNumbers = 12

// lastWithRoom returns the last of some chunks, after adding one if it has no room for n more items.
func lastWithRoom[T any](chunks *[][]T, n, size int) *[]T {
	if last := len(*chunks) - 1; last < 0 || len((*chunks)[last])+n > size {
		*chunks = append(*chunks, make([]T, 0, size))
	}
	return &(*chunks)[len(*chunks)-1]
}

// The bits of a row's first number, above those of the message's event and kind.
const (
	kindShift   = 2
	answerBit   = 1 << 10
	okBit       = 1 << 11
	transferBit = 1 << 12
)

func (l *messageLog) addMessage(m network.Message) {
	l.mu.Lock()
	defer l.mu.Unlock()
	bits := uint64(m.Event) | uint64(m.Kind)<<kindShift
	if m.Answer {
		bits |= answerBit
	}
	if m.OK {
		bits |= okBit
	}
	if m.Transfer {
		bits |= transferBit
	}
	rows := lastWithRoom(&l.log.Rows, rowNumbers*binary.MaxVarintLen64, chunkBytes)
	for _, n := range [rowNumbers]uint64{bits, m.Seq - l.last.Seq, uint64(m.At - l.last.At), l.indexOf(m.From), l.indexOf(m.To), m.Number, m.Term, m.Index, uint64(m.Entries),
		m.Request, l.indexOf(string(m.Failure)), m.LastTerm} {
		*rows = binary.AppendUvarint(*rows, n)
	}
	l.last = m
	l.log.Count++
}

// indexOf returns the index of an id in log.IDs, and adds a new one. The caller holds l.mu.
func (l *messageLog) indexOf(id string) uint64 {
	i, known := l.index[id]
	if !known {
		if l.index == nil {
			l.index = map[string]uint64{}
		}
		i = uint64(len(l.log.IDs))
		l.index[id], l.log.IDs = i, append(l.log.IDs, id)
	}
	return i
}

func (l *messageLog) addEvent(e sim.Event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	events := lastWithRoom(&l.log.Events, 1, chunkEvents)
	*events = append(*events, e)
}

// bytes returns the log in the format of encoding/gob, or nil if it is empty.
func (l *messageLog) bytes() []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	var b bytes.Buffer
	if l.log.Count+len(l.log.Events) > 0 {
		_ = gob.NewEncoder(&b).Encode(l.log) // numbers and strings can always be written into memory
	}
	return b.Bytes()
}

// unpack returns the messages and events in what [messageLog.bytes] has returned. The messages have
// no Digest, like those of a trace.
func unpack(b []byte) ([]network.Message, []sim.Event, error) {
	var log packedLog
	if err := gob.NewDecoder(bytes.NewReader(b)).Decode(&log); err != nil {
		return nil, nil, err
	}
	all, rows := make([]network.Message, log.Count), []byte(nil)
	var last network.Message
	for i := range all {
		if len(rows) == 0 && len(log.Rows) > 0 {
			rows, log.Rows = log.Rows[0], log.Rows[1:]
		}
		var n [rowNumbers]uint64
		for j := range n {
			x, size := binary.Uvarint(rows)
			if size <= 0 {
				return nil, nil, io.ErrUnexpectedEOF
			}
			n[j], rows = x, rows[size:]
		}
		last = network.Message{Event: network.Event(n[0] % (1 << kindShift)), Kind: network.Kind(n[0] >> kindShift), Answer: n[0]&answerBit != 0, OK: n[0]&okBit != 0,
			Seq: last.Seq + n[1], At: last.At + time.Duration(n[2]), From: log.IDs[n[3]], To: log.IDs[n[4]], Number: n[5], Term: n[6], Index: n[7], Entries: int(n[8]),
			Request: n[9], Failure: network.Failure(log.IDs[n[10]]), LastTerm: n[11], Transfer: n[0]&transferBit != 0}
		all[i] = last
	}
	return all, slices.Concat(log.Events...), nil
}

// Events returns what the nodes did in a job with Watch.
func (r *Result) Events() ([]sim.Event, error) {
	_, events, err := unpack(r.messages)
	return events, err
}

// ReadRuns returns the runs in the traces of some results, with all their messages. It leaves out
// results without a trace, but returns an error if none has one. Errors begin with the name.
func ReadRuns(name string, results []Result) (all []*trace.Run, err error) {
	for _, r := range results {
		if r.Trace == nil {
			continue
		}
		runs, err := trace.Read(name, bytes.NewReader(r.Trace))
		if err != nil {
			return nil, err
		}
		if len(r.messages) > 0 {
			if runs[0].Messages, runs[0].Events, err = unpack(r.messages); err != nil {
				return nil, fmt.Errorf("%s: the messages between the nodes cannot be read: %w", name, err)
			}
		}
		all = append(all, runs...)
	}
	if all == nil {
		return nil, fmt.Errorf("%s: no run produced a trace", name)
	}
	return all, nil
}
