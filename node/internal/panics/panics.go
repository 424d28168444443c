// Package panics logs the panic of an HTTP handler, in the same way for all servers.
package panics

import (
	"fmt"
	"log"
	"net/http"
	"runtime/debug"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/internal/undertest"
)

const message = "a request failed because of a bug in Parley"

// Log logs what recover has returned. If the logger is silent, it writes to standard error.
func Log(logger *zap.Logger, fault any) {
	stack := debug.Stack()
	report := fmt.Sprintf("%s: %q\n%s", message, fmt.Sprint(fault), stack)
	if logger.Core().Enabled(zap.ErrorLevel) {
		logger.Error(message, zap.Any("panic", fault), zap.ByteString("stack", stack))
	} else {
		log.Print(report)
	}
	undertest.FailOnPanic(report)
}

// Logged returns a handler that logs a panic of h, and then ends the connection.
func Logged(h http.Handler, logger *zap.Logger) http.Handler {
	if h == nil {
		h = http.DefaultServeMux // as in http.Server
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			fault := recover()
			if fault == nil {
				return
			}
			if fault != http.ErrAbortHandler {
				Log(logger, fault)
			}
			panic(http.ErrAbortHandler)
		}()
		h.ServeHTTP(w, r)
	})
}
