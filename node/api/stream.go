package api

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strconv"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/terms"
)

// The types of the events that GET /v1/events sends.
const (
	eventMove     = "move"     // its data is a terms.Entry
	eventRaft     = "raft"     // its data is a node.RaftEvent
	eventStanding = "standing" // says who leads now, if the reader's last event came from another capital or is not known; its data is a node.RaftEvent
	eventGap      = "gap"      // the reader has missed Raft events, or may have missed some; its data is a RaftGap
	eventHistory  = "history"  // the reader has followed another record; its data is a HistoryChange
)

// headerLastID is the request header with the id of the last event that the reader has received.
const headerLastID = "Last-Event-ID"

// events answers GET /v1/events. Each reader gets the events directly from the record and the Feed,
// at its own speed. If a write to a reader takes longer than Limits.WriteTimeout, the reader is
// disconnected.
func (s *server) events(w http.ResponseWriter, r *request) error {
	from, err := s.requestedPosition(r)
	if err != nil {
		return err
	}
	from, change, err := s.findPosition(r.Context(), from)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "text/event-stream")
	w.WriteHeader(http.StatusOK) // also if there is nothing to send yet
	out := &stream{bufio.NewWriterSize(w, maxWrite)}
	err = s.follow(r.Context(), out, http.NewResponseController(w), s.beginStream(out, from, change))
	if errors.Is(err, os.ErrDeadlineExceeded) {
		s.meters.dropped.Inc()
		s.opt.Logger.Info("disconnected a client of /v1/events, because it did not read the events in time", zap.String("client", r.client),
			zap.String("from", r.RemoteAddr), zap.Duration("timeout", s.opt.Limits.WriteTimeout))
		panic(http.ErrAbortHandler)
	}
	return nil // the connection has ended, or this capital closes
}

// requestedPosition returns the position that the reader has sent in the header Last-Event-ID. If
// there is no such header, it reads the position from the query, as in ?after=17.
func (s *server) requestedPosition(r *request) (position, error) {
	name, text := "after", r.query.Get("after")
	if id := r.Header.Get(headerLastID); id != "" {
		name, text = headerLastID, id
	}
	if text == "" {
		return position{}, nil
	}
	from, err := parsePosition(text)
	if err != nil {
		r.refuse("%s: %v", name, err)
	}
	return from, r.err
}

// beginStream sends what the reader must know first:
//   - a history event, if the reader's last move is only in another record
//   - a gap event, if this capital was restarted after it sent the reader's last event
//   - a standing event, if the reader's last event came from another capital or is not known
//
// It returns the position after which the stream continues.
func (s *server) beginStream(out *stream, from position, change *HistoryChange) position {
	at := from
	at.capital, at.process = s.capital.ID(), s.opt.Feed.process
	if change != nil {
		_ = out.event(eventHistory, from, change)
	}
	switch {
	case from.sameProcess(at):
	case from.capital == at.capital:
		_, at.raft, _ = s.opt.Feed.since(0)
		_ = out.event(eventGap, at, RaftGap{Capital: at.capital, Cause: GapRestarted, Process: at.process, Missed: at.raft,
			EarlierProcess: from.process, EarlierSeen: from.raft})
	default:
		at.raft = s.opt.Feed.count() // counted before Stats, so that no later change of the leader is missed
		stats := s.capital.Stats()
		_ = out.event(eventStanding, at, node.RaftEvent{Capital: stats.Capital, Kind: node.EventLeader, RaftTerm: stats.RaftTerm, Leader: stats.Leader})
	}
	return at
}

// follow sends all events after a position, until the connection ends or the capital closes.
func (s *server) follow(ctx context.Context, out *stream, control *http.ResponseController, at position) error {
	beat := time.NewTicker(s.opt.Limits.Heartbeat)
	defer beat.Stop()
	ending, _ := ctx.Value(endingKey{}).(<-chan struct{}) // nil if the handler runs without Serve
	for {
		moved := s.capital.Changed() // before reading the record, so that no change is missed
		observed, err := s.catchUp(out, &at)
		if err = errors.Join(err, out.Flush()); err == nil {
			err = control.Flush()
		}
		if err != nil {
			return err
		}
		select {
		case <-moved:
		case <-observed:
		case <-beat.C:
			_, _ = out.WriteString(": still here\n\n") // Flush returns the error
		case <-ctx.Done():
			return ctx.Err()
		case <-ending:
			return nil
		}
	}
}

// catchUp sends all events after a position, and updates the position. It returns a channel that is
// closed at the next Raft event.
func (s *server) catchUp(out *stream, at *position) (observed <-chan struct{}, err error) {
	events, missed, observed := s.opt.Feed.since(at.raft)
	if missed > 0 {
		at.raft += missed
		_ = out.event(eventGap, *at, RaftGap{Capital: at.capital, Cause: GapOverrun, Process: at.process, Missed: missed})
	}
	for i := range events {
		at.raft++
		_ = out.event(eventRaft, *at, &events[i])
	}
	moves := s.capital.Moves()
	for _, entry := range moves.From(int(min(at.moves, uint64(moves.Len())))) {
		if at.moves++; entry.Move.Verb.HasNoCapital() { // only a move without a capital can begin a history
			at.history = entry.Move.History
		}
		if err = out.event(eventMove, *at, entry); err != nil {
			break
		}
	}
	return observed, err
}

// stream writes server-sent events.
type stream struct{ *bufio.Writer }

// event writes an event. Its id is the reader's position after this event. The caller can ignore an
// error, because Flush returns the same error again.
func (o *stream) event(kind string, at position, data any) error {
	b, err := json.Marshal(data)
	if err != nil { // never happens, because every field of these types can be encoded
		panic(fmt.Sprintf("api: a %s event cannot be encoded: %v", kind, err))
	}
	_, err = fmt.Fprintf(o, "id: %s\nevent: %s\ndata: %s\n\n", at, kind, b)
	return err
}

// Feed keeps the latest Raft events of a capital for the readers of its stream.
type Feed struct {
	process string // a random name, which is new at each start of the capital
	limit   int    // how many events are kept

	mu      sync.Mutex       // protects the fields below
	events  []node.RaftEvent // the latest events; never overwritten, because readers use parts of this slice
	last    uint64           // number of the last event; 0 if there is none
	changed chan struct{}    // closed at the next event
}

// maxFeedEvents is how many Raft events a capital keeps for readers that are late. A change of the
// leader usually causes two to four events, so these are the events of several hundred changes.
const maxFeedEvents = 1024

// NewFeed returns a feed without events.
func NewFeed() *Feed { return newFeed(maxFeedEvents) }

// newFeed returns a feed that keeps at most limit events.
func newFeed(limit int) *Feed {
	return &Feed{process: fmt.Sprintf("%016x", rand.Uint64()), limit: limit, changed: make(chan struct{})}
}

// Observe adds an event. It never waits for a reader, because Raft may have to wait until Observe
// returns.
func (f *Feed) Observe(e node.RaftEvent) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.events) == f.limit {
		f.events = f.events[1:] // drops the oldest event; its memory is freed when append copies the slice
	}
	f.events = append(f.events, e)
	f.last++
	close(f.changed)
	f.changed = make(chan struct{})
}

// count returns how many events there were, including those that are no longer in memory.
func (f *Feed) count() uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.last
}

// since returns the events that came after the event with the given number. Some of them may no
// longer be in memory: the second result says how many. The third result is a channel that is
// closed at the next event. The caller must not change the events.
func (f *Feed) since(number uint64) (events []node.RaftEvent, missed uint64, changed <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	gone := f.last - uint64(len(f.events)) // number of events that are no longer in memory
	missed = gone - min(number, gone)
	n := len(f.events)
	return f.events[min(number+missed-gone, uint64(n)):n:n], missed, f.changed
}

// position says how far a reader of the stream has read: up to which move of the record, and up to
// which Raft event of one process of one capital. If the field capital is "", the position counts
// only moves.
type position struct {
	history string // id of the history to which the reader's last move belongs; "" if it is not known, or if the reader has no move
	moves   uint64 // the number that the reader's last move has in the record; 0 if the reader has no move
	capital string // id of the capital whose Raft events are counted; "" if no Raft events are counted
	process string // name of this capital's process: see Feed.process
	raft    uint64 // number of this process's last Raft event before the position; 0 if there is none
}

// String returns the position as the id of an event: HISTORY:MOVES@CAPITAL:PROCESS:RAFT, such as
// 9c41e07f5b2a68d3:17@kyiv:3f2ac01d9be45a77:42. If the history is "", the id begins with the moves.
// If the capital is "", the id ends after the moves.
func (p position) String() string {
	text := strconv.FormatUint(p.moves, 10)
	if p.history != "" {
		text = p.history + ":" + text
	}
	if p.capital != "" {
		text += fmt.Sprintf("@%s:%s:%d", url.QueryEscape(p.capital), p.process, p.raft)
	}
	return text
}

// positionPattern matches the text that position.String returns. The groups of the pattern are the
// fields of a position, in the same order.
var positionPattern = regexp.MustCompile(`^(?:([0-9a-f]{16}):)?([0-9]{1,18})(?:@([^@: ]+):([0-9a-f]{16}):([0-9]{1,18}))?$`)

// parsePosition reads the id of an event, as the method position.String writes it. The text can
// also be only the number of a move in the record, such as 17.
func parsePosition(text string) (p position, err error) {
	if m := positionPattern.FindStringSubmatch(text); m != nil {
		p.history, p.process = m[1], m[4]
		p.moves, _ = strconv.ParseUint(m[2], 10, 64)
		p.capital, _ = url.QueryUnescape(m[3])
		p.raft, _ = strconv.ParseUint(m[5], 10, 64) // 0 if it is missing
		if m[3] == "" || p.String() == text {
			return p, nil
		}
	}
	return position{}, fmt.Errorf("invalid position %.128q; use an event id, "+
		"such as 9c41e07f5b2a68d3:17@kyiv:3f2ac01d9be45a77:42, or a move number, such as 17", text)
}

// sameProcess reports whether two positions count the Raft events of the same process.
func (p position) sameProcess(other position) bool {
	return p.capital != "" && p.capital == other.capital && p.process == other.process
}

// HistoryChange is the data of a history event. It says that the reader has followed another record
// than the present one, for example because the conference was restored from a backup. Each restore
// begins a new history: see [terms.History]. The stream continues after the last move that both
// records have.
type HistoryChange struct {
	Earlier string `json:"earlier"` // id of the history that the reader followed
	Present string `json:"present"` // id of the current history
	After   uint64 `json:"after"`   // number of the last move that both records have; 0 if no such move is known
}

// leaderWait limits how long findPosition waits for a leader.
const leaderWait = time.Second

// findPosition takes the position that a reader has reached, and returns the position after which
// the stream continues. Usually, this is after the reader's last move. But if the reader's last
// move is only in another record, the stream continues after the last move that both records have.
//
// The reader may have moves that this capital does not have yet. So findPosition first waits until
// this capital has all moves that the leader has. If the stream would continue after a move that
// this capital still does not have, findPosition returns an error. If no leader answers, the stream
// waits for the missing moves. But if the reader's last move seems to be only in another record,
// findPosition returns an error, because only the leader's record can confirm this.
func (s *server) findPosition(ctx context.Context, from position) (at position, change *HistoryChange, err error) {
	var leaderErr error
	if from.moves > 0 { // another capital may have sent the reader moves that this capital does not have yet
		limited, cancel := context.WithTimeout(ctx, leaderWait)
		defer cancel()
		_, leaderErr = s.capital.Read(limited, node.Linearizable, func(*terms.State) {})
	}
	var histories []terms.History
	if _, err := s.capital.Read(ctx, node.Local, func(state *terms.State) { histories = state.Histories() }); err != nil {
		return from, nil, err
	}
	// common is the number of the last move that both records have. If the reader has followed the
	// current history, all the reader's moves are common. present is the id of the current history.
	common, present := uint64(0), ""
	for i, h := range histories {
		if present = h.ID; h.ID != from.history {
			continue
		}
		if common = math.MaxUint64; i+1 < len(histories) {
			common = histories[i+1].Since - 1
		}
	}
	at = from
	if from.history != "" && from.moves > common {
		at.moves, change = common, &HistoryChange{Earlier: from.history, Present: present, After: common}
	}
	at.history = ""
	for _, h := range histories {
		if h.Since <= at.moves {
			at.history = h.ID
		}
	}
	length := uint64(s.capital.Moves().Len())
	switch {
	case change != nil && leaderErr != nil:
		return from, nil, problem(http.StatusServiceUnavailable, CodeUnavailable, "%s does not have the last move that you received "+
			"(move %d of history %s), and could not ask a leader for it: %s. Try again in a moment",
			s.capital.ID(), from.moves, from.history, fault.Why(leaderErr)).retryIn(time.Second)
	case at.moves > length && leaderErr == nil:
		return from, nil, problem(http.StatusConflict, CodeAhead, "the stream cannot continue after move %d, because the record ends at move %d. "+
			"The number is wrong, or you have followed another record. Start again with ?after=0", from.moves, length)
	}
	return at, change, nil
}
