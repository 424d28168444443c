package api

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/internal/hlog"
	"github.com/parley-sim/parley/node/internal/panics"
)

// Serve serves a handler on a listener until ctx ends. Then it closes the listener, ends the
// streams of /v1/events, waits up to Limits.Grace for other requests, and returns nil. If the
// listener fails, Serve returns an error. Errors of connections are logged, if the logger is not
// nil. A handler's panic is always logged: without a logger, to standard error.
func Serve(ctx context.Context, l net.Listener, h http.Handler, limits Limits, logger *zap.Logger) error {
	if logger == nil {
		logger = zap.NewNop()
	}
	ending := make(chan struct{})
	srv := &http.Server{
		Handler:           panics.Logged(h, logger),
		ReadHeaderTimeout: limits.HeaderTimeout, IdleTimeout: limits.IdleTimeout, MaxHeaderBytes: limits.HeaderBytes,
		ErrorLog: log.New(errorLog{hlog.OncePerMinute(logger)}, "", 0), ConnState: limitConnections(limits.Connections),
		// ReadTimeout and WriteTimeout are not set, because they would end streams. Instead, the
		// method guard sets the deadlines for each request.
		BaseContext: func(net.Listener) context.Context {
			return context.WithValue(context.Background(), endingKey{}, (<-chan struct{})(ending))
		},
		HTTP2: &http.HTTP2Config{MaxConcurrentStreams: limits.Requests},
	}
	served := make(chan error, 1)
	go func() { served <- srv.Serve(l) }()
	select {
	case err := <-served:
		close(ending)
		return errors.Join(fmt.Errorf("api: the HTTP service on %s has stopped: %w", l.Addr(), err), srv.Close())
	case <-ctx.Done():
	}
	close(ending)
	grace, cancel := context.WithTimeout(context.WithoutCancel(ctx), limits.Grace)
	defer cancel()
	if err := srv.Shutdown(grace); err != nil {
		logger.Warn("the API shut down with requests in progress, so some clients did not get a complete response", zap.Error(err))
		_ = srv.Close() // ends these requests; an error is only about the listener, which is closed already
	}
	<-served
	return nil
}

// endingKey is the key of a channel in the context of each request. When Serve ends, it closes the
// channel, so that the streams of /v1/events end.
type endingKey struct{}

// limitConnections returns a function for http.Server.ConnState that limits the number of open
// connections. If a new connection is one too many, the function closes the first of these that
// exists:
//
//  1. The oldest other connection that has sent no request yet. So nobody can keep others out with
//     connections that send nothing.
//  2. Another connection without a pending request.
//  3. The new connection.
func limitConnections(limit int) func(net.Conn, http.ConnState) {
	type connection struct {
		net.Conn
		state http.ConnState
	}
	var mu sync.Mutex
	var open []connection // sorted by the time of their last change of state
	return func(c net.Conn, state http.ConnState) {
		mu.Lock()
		defer mu.Unlock()
		before := len(open)
		open = slices.DeleteFunc(open, func(o connection) bool { return o.Conn == c })
		known := len(open) < before || state == http.StateNew // false if this function has closed the connection before
		if known && state != http.StateClosed && state != http.StateHijacked {
			open = append(open, connection{c, state})
		}
		if len(open) <= limit {
			return
		}
		victim := len(open) - 1
		for _, s := range []http.ConnState{http.StateIdle, http.StateNew} {
			if i := slices.IndexFunc(open[:len(open)-1], func(o connection) bool { return o.state == s }); i >= 0 {
				victim = i
			}
		}
		_ = open[victim].Close()
		open = slices.Delete(open, victim, victim+1)
	}
}

// errorLog receives what net/http reports about connections, one line at a time. It logs the same
// fault of the same host at most once a minute. If a client only opens and closes a connection, to
// see whether the port is open, this is logged at the debug level.
type errorLog struct{ oncePerMinute *zap.Logger }

// portPattern finds the port after an IP address. Its group is the end of the address, which stays
// in the text.
var portPattern = regexp.MustCompile(`(\.[0-9]+|\]):[0-9]+`)

// Write logs one line. A log.Logger calls it once for each line that net/http reports.
func (l errorLog) Write(line []byte) (int, error) {
	text := portPattern.ReplaceAllString(strings.TrimSpace(string(line)), "$1") // without the port, which is different each time, the same fault has the same text
	if strings.HasSuffix(text, ": EOF") {
		l.oncePerMinute.Debug(text)
	} else {
		l.oncePerMinute.Warn(text)
	}
	return len(line), nil
}
