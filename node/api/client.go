package api

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// Client submits a capital's moves and reads the record over HTTP. Any goroutine may call its
// methods.
//
// If a capital answers with an error, the returned error wraps a [*Problem]. To find out what an
// error means, use errors.Is:
//   - node.ErrUnknown: the move may be in the record.
//   - node.ErrNotRecorded: the move is not in the record.
//   - node.ErrUnavailable: the request did not succeed in time, usually because no leader answered.
type Client struct {
	bases []string // the base URLs of the capitals' interfaces; the first is that of the client's own capital
	http  *http.Client

	preferred atomic.Int32 // index in bases of the capital that the next read asks first

	capital atomic.Pointer[string] // id of the client's own capital; nil until a move has named a capital

	pause func(ctx context.Context, tries int) error // waits before the next try; tries is the number of failed tries in a row
}

// NewClient returns a client of the capitals at these base URLs, such as https://127.0.0.1:7001.
// The first URL is that of the client's own capital, which receives the client's moves. If a
// capital does not answer, State, Capitals, Plan, Charter, Record and Follow ask the next one. The
// parameter "hc" has the client's certificate. If you call Follow, hc.Timeout should be 0, because
// a timeout would end the stream.
func NewClient(hc *http.Client, bases ...string) *Client {
	return &Client{http: hc, bases: bases, pause: backOff}
}

// The shortest and the longest pause before a failed request is tried again.
const (
	minPause = 50 * time.Millisecond
	maxPause = 2 * time.Second
)

// backOff waits before the next try. The parameter "tries" is the number of failed tries in a
// row. Each pause is twice as long as the one before, up to maxPause.
func backOff(ctx context.Context, tries int) error {
	select {
	case <-time.After(min(minPause<<min(tries-1, 10), maxPause)):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// maxAnswerBytes limits how much of an answer the client reads into memory.
const maxAnswerBytes = 256 << 20

// begin sends a request and returns the answer, whose Body the caller must close. If the status is
// not 2xx, begin returns an error.
func (c *Client) begin(ctx context.Context, method, url string, header http.Header, body any) (*http.Response, error) {
	var content io.Reader
	if body != nil {
		b, err := json.Marshal(body)
		if err != nil {
			return nil, fmt.Errorf("api: cannot encode the request: %w", err)
		}
		content = bytes.NewReader(b)
	}
	q, err := http.NewRequestWithContext(ctx, method, url, content)
	if err != nil {
		return nil, fmt.Errorf("api: %w", err)
	}
	maps.Copy(q.Header, header)
	if body != nil {
		q.Header.Set("Content-Type", "application/json")
	}
	answer, err := c.http.Do(q)
	if err == nil && answer.StatusCode == http.StatusForbidden && answer.Close {
		// The node has refused the certificate of this connection, which may be older than the client's files.
		_ = answer.Body.Close()
		c.http.CloseIdleConnections()
		if q = q.Clone(ctx); q.GetBody != nil {
			q.Body, _ = q.GetBody() // the body is in memory
		}
		answer, err = c.http.Do(q)
	}
	if err != nil {
		return nil, fmt.Errorf("api: %w", err)
	}
	if answer.StatusCode/100 == 2 {
		return answer, nil
	}
	defer func() { _ = answer.Body.Close() }()
	return nil, fmt.Errorf("api: %s %s: %w", method, url, decodeProblem(answer.StatusCode, io.LimitReader(answer.Body, maxAnswerBytes)))
}

// decodeProblem reads the error in an answer. Any other text, such as the page of a proxy, becomes
// a Problem, too.
func decodeProblem(status int, r io.Reader) *Problem {
	b, err := io.ReadAll(r)
	p := &Problem{}
	if err != nil || json.Unmarshal(b, p) != nil || p.Code == "" {
		return problem(status, CodeInternal, "the response (status %d) seems to come from a proxy or another service, "+
			"not a Parley node. Check the node's address. Response: %.200q", status, b)
	}
	p.Status = status
	return p
}

// fetch sends a request to one capital and decodes the JSON of the answer. It ignores unknown
// fields, because newer versions of Parley may send more fields.
func fetch[T any](ctx context.Context, c *Client, method, url string, body any) (T, error) {
	return fetchWith[T](ctx, c, method, url, nil, body)
}

// fetchWith is fetch for a request with headers.
func fetchWith[T any](ctx context.Context, c *Client, method, url string, header http.Header, body any) (result T, err error) {
	ctx, cancel := forOneAnswer(ctx)
	defer cancel()
	answer, err := c.begin(ctx, method, url, header, body)
	if err != nil {
		return result, err
	}
	defer func() { _ = answer.Body.Close() }()
	b, err := io.ReadAll(io.LimitReader(answer.Body, maxAnswerBytes))
	if err == nil && answer.StatusCode != http.StatusNoContent {
		err = json.Unmarshal(b, &result)
	}
	if err != nil {
		return result, fmt.Errorf("api: %s %s: cannot read the response: %w", method, url, err)
	}
	return result, nil
}

// withQuery adds parameters to a path: a name, its value, the next name, and so on. If ctx ends
// soon, it also adds the parameter "wait", so that the capital answers before ctx ends, even if it
// finds no leader. Without this answer, the capital would seem to be down.
func withQuery(ctx context.Context, path string, parameters ...string) string {
	q := url.Values{}
	for i := 0; i+1 < len(parameters); i += 2 {
		q.Set(parameters[i], parameters[i+1])
	}
	end, limited := ctx.Deadline()
	if left := time.Until(end); limited && left < 2*DefaultLimits().Wait && left >= time.Millisecond {
		q.Set("wait", min(left*3/4, DefaultLimits().Wait).String())
	}
	return path + "?" + q.Encode()
}

// nextDelay is how long a read waits for a capital before it also asks the next one.
const nextDelay = 200 * time.Millisecond

// read asks the capitals one after another, and returns the first answer that is not an error. The
// next read begins with the capital that gave this answer. After an error for which canRetry is
// false, read asks no further capital.
func read[T any](ctx context.Context, c *Client, header http.Header, path string, consistency node.Consistency,
	parameters ...string) (result T, err error) {
	ctx, cancel := forOneAnswer(ctx)
	defer cancel()
	path = withQuery(ctx, path, append(parameters, "consistency", nameOf(consistency))...)
	type answer struct {
		base   int // index in c.bases of the capital that was asked
		result T
		err    error
	}
	answers := make(chan answer, len(c.bases)) // buffered, so that late answers, which nobody receives, block no goroutine
	first := int(c.preferred.Load())
	var failed []error
	for asked := 0; len(failed) < len(c.bases); {
		if asked < len(c.bases) {
			base := (first + asked) % len(c.bases)
			asked++
			go func() {
				result, err := fetchWith[T](ctx, c, http.MethodGet, c.bases[base]+path, header, nil)
				answers <- answer{base, result, err}
			}()
		}
		select {
		case <-time.After(nextDelay):
		case a := <-answers:
			if a.err == nil {
				c.preferred.Store(int32(a.base))
				return a.result, nil
			}
			if failed = append(failed, a.err); !canRetry(a.err) || ctx.Err() != nil {
				return result, errors.Join(failed...)
			}
		}
	}
	return result, errors.Join(failed...)
}

// canRetry reports whether a request that failed with this error may succeed later, or at another
// capital.
func canRetry(err error) bool {
	var p *Problem
	if errors.As(err, &p) {
		return p.Status >= 500 || p.Code == CodeTooMany || p.Code == CodeExpelled || p.Code == CodeNotFounded
	}
	return true
}

// State reads the capitals, plans and pledges of the conference, and who leads.
func (c *Client) State(ctx context.Context, consistency node.Consistency) (State, error) {
	return read[State](ctx, c, nil, "/v1/state", consistency)
}

// Capitals reads the capitals of the conference.
func (c *Client) Capitals(ctx context.Context, consistency node.Consistency) (CapitalList, error) {
	return read[CapitalList](ctx, c, nil, "/v1/capitals", consistency)
}

// Plan reads one plan. If no plan with this id has been proposed, the error wraps a Problem with
// CodeNotFound.
func (c *Client) Plan(ctx context.Context, id string, consistency node.Consistency) (PlanAnswer, error) {
	return read[PlanAnswer](ctx, c, nil, "/v1/plans/"+url.PathEscape(id), consistency)
}

// NoteShown tells the client's own node that its capital has been shown a version of a plan, as a vote on that
// version can require after a restore. It has no effect if the plan has a later version by now.
func (c *Client) NoteShown(ctx context.Context, id string, version int) error {
	for _, consistency := range []node.Consistency{node.Local, node.Linearizable} {
		path := withQuery(ctx, "/v1/plans/"+url.PathEscape(id), "shown", strconv.Itoa(version), "consistency", nameOf(consistency))
		a, err := fetch[PlanAnswer](ctx, c, http.MethodGet, c.bases[0]+path, nil)
		if a.Plan.Version >= version || err != nil && !isNotFound(err) {
			return err
		}
	}
	return nil
}

// Terms reads the terms in force.
func (c *Client) Terms(ctx context.Context, consistency node.Consistency) (TermList, error) {
	return read[TermList](ctx, c, nil, "/v1/terms", consistency)
}

// Charter reads the conference's charter.
func (c *Client) Charter(ctx context.Context, consistency node.Consistency) (*terms.Charter, error) {
	a, err := read[CharterAnswer](ctx, c, nil, "/v1/charter", consistency)
	return a.Charter, err
}

// Record reads a page of the record. The parameter "from" is the number of the first entry. The
// parameter "limit" is the greatest number of entries; if it is 0, the capital chooses. If
// Page.Next is not 0, there is another page: to read it, call Record with Page.Next as "from".
func (c *Client) Record(ctx context.Context, from uint64, limit int, consistency node.Consistency) (Page, error) {
	parameters := []string{"from", strconv.FormatUint(max(from, 1), 10)}
	if limit > 0 {
		parameters = append(parameters, "limit", strconv.Itoa(limit))
	}
	return read[Page](ctx, c, nil, "/v1/record", consistency, parameters...)
}

// Status reads the status of the client's own capital.
func (c *Client) Status(ctx context.Context) (Status, error) {
	return fetch[Status](ctx, c, http.MethodGet, c.bases[0]+"/v1/status", nil)
}

// MakeLeader hands the leadership in Raft to another capital. Only the leader can do this, so the
// client's own capital must lead.
func (c *Client) MakeLeader(ctx context.Context, to string) (LeaderAnswer, error) {
	return fetch[LeaderAnswer](ctx, c, http.MethodPost, c.bases[0]+withQuery(ctx, "/v1/leader"), LeaderRequest{To: to})
}

// Snapshot makes the client's own capital write a snapshot.
func (c *Client) Snapshot(ctx context.Context) (SnapshotAnswer, error) {
	return fetch[SnapshotAnswer](ctx, c, http.MethodPost, c.bases[0]+withQuery(ctx, "/v1/snapshot"), nil)
}

// Reach makes the client's own capital try its lines to other capitals.
func (c *Client) Reach(ctx context.Context, capitals []string) (Reach, error) {
	query := url.Values{"reach": {strings.Join(capitals, ",")}}
	return fetch[Reach](ctx, c, http.MethodGet, c.bases[0]+"/v1/status?"+query.Encode(), nil)
}

// CauseFault causes or ends a fault of the messages that the client's own capital sends: see
// [Fault].
func (c *Client) CauseFault(ctx context.Context, f Fault) error {
	_, err := fetch[struct{}](ctx, c, http.MethodPost, c.bases[0]+"/v1/chaos", f)
	return err
}

// Backup reads a backup from the client's own capital and writes it to a writer. After an error,
// the written data is useless. record.ReadBackup reads what Backup has written.
func (c *Client) Backup(ctx context.Context, consistency node.Consistency, to io.Writer) error {
	first, stop := forOneAnswer(ctx)
	path := withQuery(first, "/v1/backup", "consistency", nameOf(consistency))
	stop()
	ctx, progress, cancel := forEachPart(ctx)
	defer cancel()
	answer, err := c.begin(ctx, http.MethodGet, c.bases[0]+path, nil, nil)
	if err != nil {
		return err
	}
	defer func() { _ = answer.Body.Close() }()
	if _, err := io.Copy(io.MultiWriter(to, progress), answer.Body); err != nil {
		return fmt.Errorf("api: the backup from %s is incomplete: %w", c.bases[0], err)
	}
	return nil
}

// Submit submits a move of the client's own capital, in one request. A move without a Time gets
// one: see [MoveRequest]. If the move is recorded or refused, the error is nil. Otherwise it wraps
// one of these:
//   - node.ErrNotRecorded: the move is not in the record.
//   - node.ErrUnknown: the move may be in the record. Submit the same move again with the Number in
//     the MoveAnswer. If this Number is 0, search the record for the move instead.
//
// An empty Capital means the client's own. A move that names another capital is not submitted, and
// the error wraps node.ErrNotRecorded. To check this, the client asks its node once for its status.
//
// Any other move that already has a Number may have been sent and recorded before. So for such a
// move, the error wraps node.ErrNotRecorded only if it also wraps node.ErrWrongNumber.
func (c *Client) Submit(ctx context.Context, move terms.Move) (MoveAnswer, error) {
	return c.submit(ctx, move, move.Number != 0, nil)
}

// submit is like Submit, but the parameter "tried" says whether the move may have been sent before.
func (c *Client) submit(ctx context.Context, move terms.Move, tried bool, header http.Header) (MoveAnswer, error) {
	if err := c.checkCapital(ctx, &move); err != nil {
		if tried && !errors.Is(err, errOtherCapital) {
			return mayBeRecorded(move.Number, err)
		}
		return notRecorded(err)
	}
	request := requestFor(move)
	var sent atomic.Bool // whether the capital may have received the request; another goroutine sets it
	traced := httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{WroteHeaders: func() { sent.Store(true) }})
	target := c.bases[0] + withQuery(ctx, "/v1/moves")
	answer, err := fetchWith[MoveAnswer](traced, c, http.MethodPost, target, header, request)
	var p *Problem
	switch {
	case err == nil && (answer.Outcome == node.Recorded || answer.Outcome == node.Refused):
		return answer, nil
	case err == nil && !tried && answer.Code == terms.RefusedTime:
		// This request has not recorded the move, and there was no earlier request.
		answer.Outcome, answer.Refused, answer.MayBeRecorded = node.Refused, true, false
		return answer, nil
	case err == nil:
		return answer, fmt.Errorf("%w: %s", node.ErrUnknown, answer.Reason)
	case errors.Is(err, node.ErrWrongNumber), // then no earlier try was recorded either
		!tried && errors.As(err, &p) && p.Code != CodeInternal, // the capital says that it did not record the move
		!tried && p == nil && !sent.Load():                     // the request was never sent
		return notRecorded(err)
	}
	return mayBeRecorded(move.Number, err)
}

func requestFor(move terms.Move) *MoveRequest {
	request := &MoveRequest{Move: move}
	request.Conference, request.History, request.Capital, request.Signature, request.Vouch = "", "", "", nil, nil // the capital adds these fields
	if move.Time != 0 {
		request.Time = &move.Time
	}
	return request
}

// notRecorded returns the results of Submit for a move that is not in the record because of err.
func notRecorded(err error) (MoveAnswer, error) {
	return MoveAnswer{Outcome: node.Unknown, Result: terms.Result{Reason: err.Error()}}, fmt.Errorf("%w: %w", node.ErrNotRecorded, err)
}

// mayBeRecorded returns the results of Submit for a move whose outcome is unknown because of err.
func mayBeRecorded(number uint64, err error) (MoveAnswer, error) {
	return MoveAnswer{Outcome: node.Unknown, MayBeRecorded: true, Number: number, Result: terms.Result{Reason: err.Error()}},
		fmt.Errorf("%w: %w", node.ErrUnknown, err)
}

func isNotFound(err error) bool {
	var p *Problem
	return errors.As(err, &p) && p.Code == CodeNotFound
}
