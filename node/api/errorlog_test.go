package api

import (
	"log"
	"testing"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node/internal/hlog"
)

func TestFailedHandshakesAreLoggedOnceForEachHostAndReason(t *testing.T) {
	core, logs := observer.New(zapcore.InfoLevel)
	l := log.New(errorLog{hlog.OncePerMinute(zap.New(core))}, "", 0)
	for _, line := range []string{
		"http: TLS handshake error from 192.0.2.1:5001: read tcp 192.0.2.9:7401->192.0.2.1:5001: i/o timeout",
		"http: TLS handshake error from 192.0.2.1:5002: read tcp 192.0.2.9:7401->192.0.2.1:5002: i/o timeout",
		"http: TLS handshake error from 192.0.2.1:5003: tls: client didn't provide a certificate",
		"http: TLS handshake error from [2001:db8::1]:5002: read tcp [2001:db8::9]:7401->[2001:db8::1]:5002: i/o timeout",
		"http: TLS handshake error from 192.0.2.1:5004: EOF", // a client that only checks whether the port is open: this is logged only at the debug level
		"http: Accept error: too many open files; retrying in 5ms",
		"http: Accept error: too many open files; retrying in 5ms",
	} {
		l.Print(line)
	}
	want := []string{
		"http: TLS handshake error from 192.0.2.1: read tcp 192.0.2.9->192.0.2.1: i/o timeout",
		"http: TLS handshake error from 192.0.2.1: tls: client didn't provide a certificate",
		"http: TLS handshake error from [2001:db8::1]: read tcp [2001:db8::9]->[2001:db8::1]: i/o timeout",
		"http: Accept error: too many open files; retrying in 5ms",
	}
	if logs.Len() != len(want) {
		t.Errorf("got %d log messages, want %d", logs.Len(), len(want))
	}
	for i, e := range logs.All() {
		if i < len(want) && e.Message != want[i] {
			t.Errorf("log message %d is %q, want %q", i+1, e.Message, want[i])
		}
	}
}
