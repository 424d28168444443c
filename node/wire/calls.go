package wire

import (
	"bytes"
	"context"
	"encoding/hex"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/internal/panics"
)

// maxCallConns limits how many connections this capital opens for calls to one other capital.
// Further calls wait for a free connection.
const maxCallConns = 16

// handler answers a call. The parameter "from" is the capital that calls, and "body" is the message
// of that capital.
type handler = func(ctx context.Context, from string, body []byte) []byte

type peerKey struct{} // finds the calling capital in the context of an HTTP request

// openCalls prepares the HTTP client that sends calls, and the HTTP server that answers them.
func (w *Wire) openCalls() {
	w.calls = &http.Transport{DialContext: w.dialForCalls, DisableCompression: true, MaxConnsPerHost: maxCallConns,
		MaxIdleConnsPerHost: maxCallConns, IdleConnTimeout: time.Minute}
	w.callConns = w.newQueue(0)
	w.callServer = &http.Server{
		Handler:           panics.Logged(http.HandlerFunc(w.answer), w.opts.Logger.Named("wire")),
		ReadHeaderTimeout: w.opts.limits.handshakeTime,
		ReadTimeout:       w.opts.limits.callTime,
		WriteTimeout:      2 * time.Minute, // includes the time of the handler
		IdleTimeout:       2 * time.Minute,
		ConnContext: func(ctx context.Context, c net.Conn) context.Context {
			return context.WithValue(ctx, peerKey{}, c.(*conn).peer)
		},
		ErrorLog: zap.NewStdLog(w.log),
	}
	w.group.Go(func() { _ = w.callServer.Serve(w.callConns) }) // until the wire closes
}

// dialForCalls connects to a capital. The host in the address is the capital's id in hexadecimal,
// as Wire.call has encoded it.
func (w *Wire) dialForCalls(ctx context.Context, _, address string) (net.Conn, error) {
	name, _, _ := strings.Cut(address, ":")
	id, _ := hex.DecodeString(name) // cannot fail, because Wire.call has encoded the id
	at := w.addressOf(string(id))
	if at == "" {
		return nil, fmt.Errorf("the address of %q is not known: if the cluster has a capital with this id, add the capital to \"peers\" in config.json", id)
	}
	return w.dial(ctx, string(id), at, callProtocol)
}

// Handle implements node.Links: it sets the function that answers the calls of other capitals. The
// function receives the id of the capital that calls, and a context that ends when the wire closes.
func (w *Wire) Handle(h handler) { w.handler.Store(&h) }

// answer answers a call. The status is 503 if there is no handler yet, and 400 if the call could
// not be read. Both tell the caller that the handler has not received the call.
func (w *Wire) answer(rw http.ResponseWriter, r *http.Request) {
	from, h := r.Context().Value(peerKey{}).(string), w.handler.Load()
	if r.Method == http.MethodHead { // see Connect
		return
	}
	if r.Method == http.MethodGet { // see Refresh
		_, _ = rw.Write(w.programs.encode())
		return
	}
	if h == nil {
		http.Error(rw, w.capital+" is not ready yet", http.StatusServiceUnavailable)
		return
	}
	body, err := io.ReadAll(http.MaxBytesReader(rw, r.Body, int64(w.opts.limits.request)))
	if err != nil {
		http.Error(rw, err.Error(), http.StatusBadRequest)
		return
	}
	answer := (*h)(w.ctx, from, body)
	if len(answer) > w.opts.limits.answer {
		http.Error(rw, fmt.Sprintf("the response has %d bytes; at most %d are allowed", len(answer), w.opts.limits.answer),
			http.StatusInternalServerError)
		return
	}
	if err := w.waitForFaults(r.Context(), from); err != nil {
		panic(http.ErrAbortHandler) // the answer is lost: end the connection
	}
	_, _ = rw.Write(answer) // the caller may have closed the connection
}

// Call implements node.Links: it sends a request to a capital and returns its answer. If the error
// wraps node.ErrNotDelivered, the request has certainly not reached the capital's handler.
func (w *Wire) Call(ctx context.Context, to string, body []byte) ([]byte, error) {
	if len(body) > w.opts.limits.request {
		return nil, fmt.Errorf("the call to %s failed: %w: the request has %d bytes; at most %d are allowed", to, node.ErrNotDelivered,
			len(body), w.opts.limits.request)
	}
	if _, bounded := ctx.Deadline(); !bounded {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, w.opts.limits.callTime)
		defer cancel()
	}
	if w.faults.isFaultFree(to) {
		return w.call(ctx, http.MethodPost, to, body)
	}
	body = bytes.Clone(body)
	return sendWithFaults(ctx, w, to, func() ([]byte, error) {
		// A simulation can hold or delay the message until the caller no longer waits. The message
		// is sent nevertheless, so it has a context of its own.
		ctx, cancel := context.WithTimeout(w.ctx, w.opts.limits.callTime)
		defer cancel()
		return w.call(ctx, http.MethodPost, to, body)
	})
}

// call sends a request and returns the answer. It does not apply the faults of a simulation: Call
// does that.
func (w *Wire) call(ctx context.Context, method, to string, body []byte) ([]byte, error) {
	if w.ctx.Err() != nil {
		return nil, fmt.Errorf("the call to %s failed: %w: %w", to, node.ErrNotDelivered, w.closedError())
	}
	connected := false // once this is true, the capital may receive the request
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected = true }})
	// A call is an HTTP request, and its body is the message. The host in the URL is the id in
	// hexadecimal, because an id can have characters that a host cannot have. So the URL is always
	// valid, and there is no error.
	r, _ := http.NewRequestWithContext(ctx, method, "http://"+hex.EncodeToString([]byte(to)), bytes.NewReader(body))
	a, err := w.calls.RoundTrip(r)
	if err != nil && !connected {
		return nil, fmt.Errorf("the call to %s failed: %w: %w", to, node.ErrNotDelivered, fault.Plain(err))
	}
	if err != nil {
		return nil, fmt.Errorf("the call to %s failed: there was no response, but the node may have carried out the request: %w",
			to, fault.Plain(err))
	}
	defer func() { _ = a.Body.Close() }()
	answer, err := io.ReadAll(io.LimitReader(a.Body, int64(w.opts.limits.answer)))
	switch {
	case err != nil:
		return nil, fmt.Errorf("the call to %s failed: the response could not be read: %w", to, fault.Plain(err))
	case a.StatusCode == http.StatusServiceUnavailable, a.StatusCode == http.StatusBadRequest: // see answer
		return nil, fmt.Errorf("the call to %s failed: %w: the node responded with %.300q",
			to, node.ErrNotDelivered, bytes.TrimSpace(answer))
	case a.StatusCode != http.StatusOK:
		return nil, fmt.Errorf("the call to %s failed: the node reports an error: %.300q", to, bytes.TrimSpace(answer))
	}
	return answer, nil
}

// Connect connects to a capital, unless there is already a free connection for calls. After that,
// Wire.API returns the address of the capital's HTTP interface, if the capital has one.
func (w *Wire) Connect(ctx context.Context, capital string) error {
	_, err := w.call(ctx, http.MethodHead, capital, nil)
	return err
}

// sendWithFaults calls the function f, which sends a message to a capital and returns the answer.
// The faults that a simulation has set for messages to this capital decide whether f is called at
// once, later or never. If ctx ends before there is an answer, sendWithFaults returns an error, but
// a delayed message is still sent.
func sendWithFaults[T any](ctx context.Context, w *Wire, to string, f func() (T, error)) (answer T, err error) {
	type outcome struct {
		answer T
		err    error
	}
	done := make(chan outcome, 1) // buffered: the caller may have stopped waiting
	w.faults.pass(to, func() {
		a, err := f()
		done <- outcome{a, err}
	})
	select {
	case o := <-done:
		return o.answer, o.err
	case <-ctx.Done():
		return answer, fmt.Errorf("%s has received no response from %s: %w", w.capital, to, fault.Plain(context.Cause(ctx)))
	case <-w.ctx.Done():
		return answer, w.closedError()
	}
}

// waitForFaults is called before an answer is sent to a capital. It waits as long as the faults of
// a simulation delay the answer. If the answer is lost, waitForFaults waits until ctx ends, and
// returns an error.
func (w *Wire) waitForFaults(ctx context.Context, to string) error {
	if w.faults.isFaultFree(to) {
		return nil
	}
	_, err := sendWithFaults(ctx, w, to, func() (struct{}, error) { return struct{}{}, nil })
	return err
}
