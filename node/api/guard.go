package api

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/internal/panics"
)

// guard returns an http.Handler for a route. The handler checks the client's certificate, the
// limits and the parameters, and then calls the route. If there is an error, it calls sendError.
func (s *server) guard(rt route) http.Handler {
	limits := &s.opt.Limits
	return http.HandlerFunc(func(inner http.ResponseWriter, plain *http.Request) {
		w := &response{ResponseWriter: inner, control: http.NewResponseController(inner), timeout: limits.WriteTimeout}
		r := &request{Request: plain}
		start := time.Now()
		defer func() { s.meters.countRequest(rt, w.status, time.Since(start)) }()
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		_ = w.control.SetWriteDeadline(start.Add(limits.MaxWait + limits.WriteTimeout)) // fails only if the connection is closed, or in tests whose ResponseWriter has no deadlines
		if r.Body != nil && r.Body != http.NoBody {
			_ = w.control.SetReadDeadline(start.Add(limits.BodyTimeout))
			r.Body = http.MaxBytesReader(w, r.Body, limits.BodyBytes)
		}
		if err := s.handle(rt, w, r); err != nil {
			s.sendError(w, r, err)
		}
	})
}

// handle checks a request, and then calls the route. If the request is refused, or if the route
// fails or panics, handle returns an error. But it does not stop the panic http.ErrAbortHandler.
func (s *server) handle(rt route, w *response, r *request) (err error) {
	defer func() {
		if fault := recover(); fault == http.ErrAbortHandler {
			panic(fault) // net/http ends the connection
		} else if fault != nil {
			panics.Log(s.opt.Logger, fault)
			err = problem(http.StatusInternalServerError, CodeInternal,
				"internal error; see %s's log. Your request may have been carried out", s.capital.ID())
		}
	}()
	// HEAD can be used like GET, because net/http leaves out the body. But /v1/events and
	// /v1/backup refuse HEAD, because their answers take long or never end.
	if isHead := r.Method == http.MethodHead && rt.method == http.MethodGet && !rt.streams; r.Method != rt.method && !isHead && rt.method != "" {
		w.Header().Set("Allow", rt.method)
		return problem(http.StatusMethodNotAllowed, CodeMethod, "%s needs the method %s, not %.16q", rt.path, rt.method, r.Method)
	}
	if s.opt.Ending != nil {
		if err := s.opt.Ending(); err != nil {
			return problem(http.StatusServiceUnavailable, CodeBusy, "%v", err)
		}
	}
	var certificateErr error
	r.client, certificateErr = s.opt.Identify(r.Request)
	from := cmp.Or(r.client, host(r.RemoteAddr))
	pending, most, kind := s.requests, s.opt.Limits.Requests, "requests"
	if rt.streams {
		pending, most, kind = s.streams, s.opt.Limits.Streams, "event streams or backups"
	}
	defer pending.add(from, -1)
	if pending.add(from, 1) > most {
		return problem(http.StatusTooManyRequests, CodeTooMany,
			"%s has reached its limit of %d open %s; close one, or wait for one to finish",
			from, most, kind).retryIn(time.Second)
	}
	if rt.access != anyone {
		if certificateErr != nil {
			w.Header().Set("Connection", "close") // the client may have new files, and use them for its next connection
			return problem(http.StatusForbidden, CodeUnknownClient,
				"certificate rejected: %s. %s requires a valid certificate for one of this cluster's capitals",
				fault.Why(certificateErr), rt.path)
		}
		if err := s.checkMember(rt, r); err != nil {
			return err
		}
		if rt.method != http.MethodPost { // what was carried out is answered
			w.mayWrite = func() error { return s.checkAgain(rt, r) }
		}
	}
	if rt.streams {
		defer s.endWithAccess(rt, r)()
	}
	if me := s.capital.ID(); rt.access == thisCapital && r.client != me {
		return problem(http.StatusForbidden, CodeNotYours,
			"your certificate belongs to %s, and this is %s's API: only %s may use %s here. Use %s's API",
			r.client, me, me, rt.path, r.client)
	}
	takesMove := rt.path == "/v1/moves" || rt.path == "/v1/waiting"
	if takesMove && s.opt.IsOwnCertificate != nil && !s.opt.IsOwnCertificate(r.TLS) {
		w.Header().Set("Connection", "close")
		return problem(http.StatusForbidden, CodeNotYours,
			"%s's node takes moves only with the certificate in its own directory, and yours is another one. "+
				"If the certificate was replaced, copy the new capital.key and capital.crt to the node and to its clients", r.client)
	}
	if rt.parameters != nil {
		r.readQuery(rt.parameters)
	}
	if slices.Contains(rt.parameters, "wait") {
		ctx, cancel := context.WithTimeout(r.Context(), r.wait(&s.opt.Limits))
		defer cancel()
		r.Request = r.WithContext(ctx)
	}
	if r.err != nil {
		return r.err
	}
	return rt.handle(w, r)
}

// sendError logs an error. If the answer has not begun, it also sends the error to the client.
func (s *server) sendError(w *response, r *request, err error) {
	p := s.problemOf(err)
	level := zap.DebugLevel
	if p.Status == http.StatusForbidden || p.Code == CodeInternal {
		level = zap.WarnLevel
	}
	s.opt.Logger.Log(level, "request failed",
		zap.String("method", r.Method), zap.String("path", r.URL.Path), zap.String("client", r.client),
		zap.String("from", r.RemoteAddr), zap.Int("status", p.Status), zap.String("code", p.Code), zap.String("detail", p.Detail))
	if w.status != 0 { // a part of the answer was sent: end the connection, so that the client notices the error
		panic(http.ErrAbortHandler)
	}
	p.write(w)
}

// host returns the part of an address before the port.
func host(address string) string {
	if h, _, err := net.SplitHostPort(address); err == nil {
		return h
	}
	return address
}

// response gives each write of an answer a time limit, and records the status.
type response struct {
	http.ResponseWriter
	control *http.ResponseController // sets the time limits
	timeout time.Duration            // the time limit of one write
	status  int                      // HTTP status of the answer; 0 until the answer begins

	// mayWrite, if set, is asked before each write. The client may have been expelled, or its
	// certificate replaced, since the request was allowed.
	mayWrite func() error
}

// WriteHeader begins the answer, and records its status.
func (w *response) WriteHeader(status int) {
	if w.status == 0 {
		w.status = status
	}
	w.ResponseWriter.WriteHeader(status)
}

// maxWrite is the greatest number of bytes that Write sends at once. Write sends longer data in
// parts. Each part has its own time limit, so slow clients can receive large answers, too.
const maxWrite = 64 << 10

// Write writes a part of the answer. The error wraps os.ErrDeadlineExceeded if the client was too
// slow.
func (w *response) Write(b []byte) (written int, err error) {
	if w.status == 0 {
		w.status = http.StatusOK
	}
	if w.mayWrite != nil {
		if err := w.mayWrite(); err != nil {
			return 0, err
		}
	}
	for part := range slices.Chunk(b, maxWrite) {
		if err := w.control.SetWriteDeadline(time.Now().Add(w.timeout)); err != nil && !errors.Is(err, http.ErrNotSupported) {
			return written, err
		}
		n, err := w.ResponseWriter.Write(part)
		if written += n; err != nil {
			return written, err
		}
	}
	return written, nil
}

// Unwrap returns the original writer. http.ResponseController needs this method.
func (w *response) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// send writes a whole answer.
func send(w http.ResponseWriter, status int, contentType string, body []byte) {
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(status)
	_, _ = w.Write(body) // the client may have closed the connection
}

// requestCounter counts, for each client, the requests that have not ended.
type requestCounter struct {
	mu       sync.Mutex     // protects byClient
	byClient map[string]int // how many requests are open; the key is the capital in the client's certificate or, without a certificate, the client's IP address
}

// add changes a client's number of requests by n, and returns the new number. n is 1 when a request
// begins, and -1 when it ends.
func (t *requestCounter) add(client string, n int) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.byClient[client] += n; t.byClient[client] == 0 {
		delete(t.byClient, client)
	}
	return t.byClient[client]
}

// count returns how many requests of all clients have not ended.
func (t *requestCounter) count() (all int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range t.byClient {
		all += n
	}
	return all
}
