package api

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// StreamEvent is an event that Follow returns. Exactly one of Move, Raft, Gap and HistoryChange is
// set. If Follow returns an error, the event is empty.
type StreamEvent struct {
	Sequence uint64          // number of the move in the record; 0 if the event is not a move
	Move     *terms.Entry    // a move in the record, with its result; the rules may have refused the move
	Raft     *node.RaftEvent // a Raft event of the followed capital, such as a new leader
	Standing bool            // true: the event in the field Raft is not new, but says who led when Follow connected to this capital
	Gap      *RaftGap        // says that Raft events of the followed capital are missing, or may be missing

	// HistoryChange says that the record is another one now, usually because the conference was
	// restored. Moves with a higher number than HistoryChange.After are no longer in the record,
	// and other moves follow.
	HistoryChange *HistoryChange
}

// errSilent says that Follow has ended a connection because nothing arrived, not even a heartbeat.
var errSilent = errors.New("api: the stream has stalled")

// maxSilence is how long Follow waits for data from a capital before it connects to the next one. A
// capital usually sends a heartbeat every 15 seconds: see Limits.Heartbeat.
const maxSilence = 45 * time.Second

// errNoLeader says that Follow has left a capital that had no leader for maxLeaderless.
var errNoLeader = errors.New("api: the node has no leader")

// maxLeaderless is how long Follow stays at a capital without a leader, if it knows others. Such a
// capital may be cut off while the others go on. An election usually takes half as long.
const maxLeaderless = 2 * time.Second

// Follow returns the moves of the record, in order and each once, with Raft events between them.
// The parameter lastMove is the number of the last move that the caller already has, or 0. If the
// conference is restored from a backup, a HistoryChange says which moves are no longer in the
// record, and the new moves follow.
//
// When a connection ends, or its capital has no leader for two seconds, or does not answer while
// another has new moves, Follow connects to the next URL of the client. If another capital answers
// there, its first Raft event says who leads: see StreamEvent.Standing. If the client has only one
// URL, the Raft events of the same capital continue, or a Gap says that some may be missing. Follow
// ends when ctx ends, or with an error that a retry cannot change, such as CodeAhead: the caller
// has more moves than the record.
func (c *Client) Follow(ctx context.Context, lastMove uint64) iter.Seq2[StreamEvent, error] {
	return func(yield func(StreamEvent, error) bool) {
		last := place{position: position{moves: lastMove}}
		for turn, tries := int(c.preferred.Load()), 1; ; turn, tries = turn+1, tries+1 {
			before := last
			stopped, err := c.followOne(ctx, c.bases[turn%len(c.bases)], &last, func(e StreamEvent) bool { return yield(e, nil) })
			if stopped {
				return
			}
			if last != before {
				tries = 1
			}
			if ctx.Err() != nil {
				err = context.Cause(ctx)
			} else if err == nil || canRetry(err) {
				err = c.pause(ctx, tries)
			}
			if err != nil {
				yield(StreamEvent{}, err)
				return
			}
		}
	}
}

// place is how far Follow has come.
type place struct {
	position
	leaderless bool // the last Raft event about the leader said that there is none
}

// followOne follows one capital until the connection ends. The result stopped is true if the caller
// wants no more events.
func (c *Client) followOne(ctx context.Context, base string, last *place, yield func(StreamEvent) bool) (stopped bool, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	watchdog := time.AfterFunc(maxSilence, func() { cancel(errSilent) })
	defer watchdog.Stop()
	leave := time.AfterFunc(maxLeaderless, func() { cancel(errNoLeader) })
	defer leave.Stop()
	if !last.leaderless || len(c.bases) == 1 {
		leave.Stop()
	}
	var received atomic.Uint64
	received.Store(last.moves)
	if len(c.bases) > 1 {
		go func() { cancel(c.awaitStall(ctx, base, &received)) }()
	}
	header := http.Header{"Accept": {"text/event-stream"}}
	if last.position != (position{}) {
		header.Set(headerLastID, last.String())
	}
	answer, err := c.begin(ctx, http.MethodGet, base+"/v1/events", header, nil)
	if err != nil {
		return false, err
	}
	defer func() { _ = answer.Body.Close() }()
	if kind := answer.Header.Get("Content-Type"); kind != "text/event-stream" {
		return false, fmt.Errorf("api: %s/v1/events returned %.64q instead of an event stream", base, kind)
	}
	events := newEventReader(answer.Body, func() { watchdog.Reset(maxSilence) })
	for {
		sent, err := events.next()
		if errors.Is(err, io.EOF) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
		e, at, err := decodeEvent(&sent)
		if err != nil {
			return false, err
		}
		if e == (StreamEvent{}) { // an unknown kind of event: the capital has a newer version of Parley
			continue
		}
		if !e.follows(at, last.position) {
			return false, fmt.Errorf("api: %s sent an unexpected event: %s was followed by %s", base, last.position, at)
		}
		last.position = at
		received.Store(at.moves)
		if e.Raft != nil && e.Raft.Kind == node.EventLeader {
			if last.leaderless = e.Raft.Leader == ""; last.leaderless && len(c.bases) > 1 {
				leave.Reset(maxLeaderless)
			} else {
				leave.Stop()
			}
		}
		watchdog.Stop() // the caller may need longer than maxSilence for this event
		if !yield(e) {
			return true, nil
		}
		watchdog.Reset(maxSilence)
	}
}

// stallCheck is how long a stream can be without a move before Follow checks its capital.
const stallCheck = time.Second

// awaitStall returns when ctx ends, or when a read passes over the followed capital, and finds moves that
// have not been received. A paused process keeps its connections open.
func (c *Client) awaitStall(ctx context.Context, base string, received *atomic.Uint64) error {
	followed := int32(slices.Index(c.bases, base))
	probe := NewClient(c.http, c.bases...)
	for {
		before := received.Load()
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(stallCheck):
		}
		if received.Load() != before {
			continue
		}
		probe.preferred.Store(followed)
		limited, cancel := context.WithTimeout(ctx, DefaultLimits().Wait)
		found, err := probe.Capitals(limited, node.Local)
		cancel()
		if err == nil && probe.preferred.Load() != followed && found.Sequence > received.Load() {
			return errSilent
		}
	}
}

// follows reports whether an event continues the stream without a missing move. The parameters are
// the reader's positions after the event and before it.
func (e *StreamEvent) follows(after, before position) bool {
	switch {
	case e.HistoryChange != nil:
		return after.moves == e.HistoryChange.After && after.moves <= before.moves
	case e.Move != nil:
		return after.moves == before.moves+1
	}
	return after.moves == before.moves
}

// decodeEvent reads an event and the position after it. It returns an empty event if the kind is
// unknown.
func decodeEvent(sent *serverSentEvent) (e StreamEvent, at position, err error) {
	var data any
	switch sent.kind {
	case eventMove:
		data = &e.Move
	case eventRaft, eventStanding:
		data, e.Standing = &e.Raft, sent.kind == eventStanding
	case eventGap:
		data = &e.Gap
	case eventHistory:
		data = &e.HistoryChange
	default:
		return e, at, nil
	}
	if err = json.Unmarshal(sent.data, data); err == nil {
		at, err = parsePosition(sent.id)
	}
	if err == nil && e.Move != nil {
		if e.Sequence = at.moves; at.moves == 0 || at.moves != e.Move.Result.Sequence {
			err = fmt.Errorf("its id refers to move %d of the record, but it contains move %d", at.moves, e.Move.Result.Sequence)
		}
	}
	if err != nil {
		err = fmt.Errorf("api: cannot read a %s event from the stream: %w", sent.kind, err)
	}
	return e, at, err
}

// serverSentEvent is an event as the capital has sent it. decodeEvent turns it into a StreamEvent.
type serverSentEvent struct {
	id, kind string // id: the reader's position after the event; kind: the event's type, such as eventMove
	data     []byte // JSON
}

// maxEventBytes is the greatest size of an event that a client accepts. It is much more than
// terms.MaxMoveBytes, because an event has a move and its result, and the result can be longer.
const maxEventBytes = 9 << 20

// eventReader reads an event stream. It expects one line of data in each event, as a capital writes
// it.
type eventReader struct {
	lines *bufio.Scanner
	beat  func() // called for every line, also for a heartbeat
}

func newEventReader(r io.Reader, beat func()) *eventReader {
	e := &eventReader{bufio.NewScanner(r), beat}
	e.lines.Buffer(nil, maxEventBytes)
	return e
}

// next returns the next event that has data. At the end of the stream it returns io.EOF, and drops
// an incomplete event.
func (e *eventReader) next() (event serverSentEvent, err error) {
	for e.lines.Scan() {
		e.beat()
		line := e.lines.Bytes()
		if len(line) == 0 && event.data != nil {
			return event, nil
		}
		name, value, _ := bytes.Cut(line, []byte(": "))
		switch string(name) {
		case "id":
			event.id = string(value)
		case "event":
			event.kind = string(value)
		case "data":
			event.data = bytes.Clone(value)
		} // other lines are ignored: unknown fields, and comments, which begin with a colon
	}
	if err := e.lines.Err(); err != nil {
		return serverSentEvent{}, fmt.Errorf("api: cannot continue reading the stream: %w", err)
	}
	return serverSentEvent{}, io.EOF
}
