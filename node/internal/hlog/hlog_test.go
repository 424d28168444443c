package hlog_test

import (
	"errors"
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node/internal/hlog"
)

func TestMessagesKeepLevelNameAndArguments(t *testing.T) {
	core, logs := observer.New(zapcore.DebugLevel)
	raft := hlog.New(zap.New(core)).With("capital", "kyiv").Named("raft").Named("snapshot")
	raft.Warn("falling behind", "entries", 3, "error", errors.New("disk full"), "peer", hclog.Fmt("%s:%d", "london", 7))
	got := logs.All()[0]
	if got.Level != zapcore.WarnLevel || got.Message != "falling behind" || got.LoggerName != "raft.snapshot" {
		t.Errorf(`got %v %q from logger %q, want warn "falling behind" from "raft.snapshot"`, got.Level, got.Message, got.LoggerName)
	}
	want := map[string]any{"capital": "kyiv", "entries": int64(3), "error": "disk full", "peer": "london:7"}
	if !reflect.DeepEqual(got.ContextMap(), want) {
		t.Errorf(`the fields of "falling behind" are %v, want %v`, got.ContextMap(), want)
	}

	raft.Info("odd", "a", 1, "left over")
	if got := logs.All()[1].ContextMap(); got[hclog.MissingKey] != "left over" || got["a"] != int64(1) {
		t.Errorf(`the fields are %v, want a = 1, and "left over" under the key %q`, got, hclog.MissingKey)
	}
	raft.Trace("too much")
	raft.Debug("debug")
	raft.Error("error")
	raft.Log(hclog.NoLevel, "no level")
	levels := []zapcore.Level{zapcore.DebugLevel, zapcore.ErrorLevel, zapcore.InfoLevel}
	if logs.Len() != 5 {
		t.Fatalf("got %d messages, want 5, without the trace message: %v", logs.Len(), logs.All())
	}
	for i, want := range levels {
		if got := logs.All()[2+i]; got.Level != want {
			t.Errorf("%q has the level %v, want %v", got.Message, got.Level, want)
		}
	}
}

func TestLogLevelComesFromZap(t *testing.T) {
	core, logs := observer.New(zapcore.WarnLevel)
	l := hlog.New(zap.New(core))
	l.Info("no", "error", "some")
	l.Warn("yes")
	if logs.Len() != 1 {
		t.Errorf("got %d messages, want only the warning: %v", logs.Len(), logs.All())
	}
	hlog.New(nil).Error("written nowhere")
}

// clock is a zapcore.Clock whose time changes only when a test sets it.
type clock struct{ now time.Time }

func (c *clock) Now() time.Time                         { return c.now }
func (c *clock) NewTicker(d time.Duration) *time.Ticker { return time.NewTicker(d) }

func TestRepeatedErrorIsWrittenOncePerMinute(t *testing.T) {
	core, logs := observer.New(zapcore.InfoLevel)
	c := &clock{time.Unix(0, 0)}
	raft := hlog.New(zap.New(core, zap.WithClock(c))).With("capital", "kyiv").Named("raft")
	refused, expired := errors.New("connection refused"), errors.New("the certificate has expired")
	type peer struct{ ID string }
	for range 100 { // for ten seconds
		raft.Error("failed to heartbeat to", "peer", peer{"london"}, "backoff time", c.now, "error", refused)
		raft.Error("failed to heartbeat to", "peer", peer{"moscow"}, "error", refused)
		c.now = c.now.Add(100 * time.Millisecond)
	}
	raft.Error("failed to heartbeat to", "peer", peer{"london"}, "error", expired)
	raft.Error("failed to appendEntries to", "peer", peer{"london"}, "error", expired)
	if logs.Len() != 4 {
		t.Errorf("got %d messages, want 4 with different texts, capitals or errors: %v", logs.Len(), logs.All())
	}
	c.now = c.now.Add(time.Minute)
	raft.Error("failed to heartbeat to", "peer", peer{"london"}, "error", refused)
	if logs.Len() != 5 {
		t.Errorf("an error was repeated after a minute: got %d messages, want 5: %v", logs.Len(), logs.All())
	}

	logs.TakeAll()
	for i := range 300 { // more errors than the logger remembers
		raft.Warn("heartbeat timeout reached, starting election", "last-leader-id", "london")
		raft.Error("failed to heartbeat to", "peer", peer{fmt.Sprint(i)}, "error", refused)
	}
	if logs.Len() != 600 {
		t.Errorf("got %d messages, want all 600: the logger may leave out only an error that it repeats about the same capital", logs.Len())
	}
}
