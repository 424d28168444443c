// Package hlog writes the log messages of hashicorp's libraries to a zap logger. It also has a
// logger that leaves out repeated messages.
package hlog

import (
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
)

// New returns a logger for hashicorp's libraries that writes to z. If z is nil, it writes nothing.
//
// While a machine is down, hashicorp/raft reports this at every heartbeat. So the logger writes the
// same error about the same machine at most once a minute: see OncePerMinute.
func New(z *zap.Logger) hclog.Logger {
	if z == nil || !z.Core().Enabled(zapcore.ErrorLevel) {
		return hclog.NewNullLogger()
	}
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Level: hclog.Off, Output: io.Discard})
	l.RegisterSink(&sink{z, OncePerMinute(z)})
	return l
}

// sink is a hclog.SinkAdapter: it receives the messages of a logger, and writes them with zap.
type sink struct {
	all           *zap.Logger // writes all messages; used for messages without an error
	oncePerMinute *zap.Logger // leaves out repetitions; used for messages with an error
}

// Accept writes a message. Trace messages are left out.
func (s *sink) Accept(name string, level hclog.Level, message string, args ...any) {
	if level == hclog.NoLevel {
		level = hclog.Info
	}
	zapLevel := zapcore.Level(level - hclog.Info) // the levels of both libraries have the same order and the same steps
	if level < hclog.Debug || !s.all.Core().Enabled(zapLevel) {
		return
	}
	if len(args)%2 != 0 {
		args = slices.Insert(slices.Clone(args), len(args)-1, any(hclog.MissingKey))
	}
	logger, key := s.all, message // oncePerMinute recognizes a repetition by the key
	var fields []zap.Field
	for pair := range slices.Chunk(args, 2) {
		name, value := fmt.Sprint(pair[0]), pair[1]
		if f, ok := value.(hclog.Format); ok && len(f) > 0 {
			value = fmt.Sprintf(fmt.Sprint(f[0]), f[1:]...)
		}
		fields = append(fields, zap.Any(name, value))
		switch name {
		case "error":
			logger = s.oncePerMinute
			fallthrough
		case "peer", "target", "server-id":
			key += fmt.Sprintf("\x00%v", value)
		}
	}
	if entry := logger.Named(name).Check(zapLevel, key); entry != nil {
		entry.Message = message
		entry.Write(fields...)
	}
}

// OncePerMinute returns a logger that writes the same message at most once a minute, whatever its
// fields are. For an exception, see maxMessages.
func OncePerMinute(z *zap.Logger) *zap.Logger {
	return z.WithOptions(zap.WrapCore(func(c zapcore.Core) zapcore.Core {
		return sparseCore{c, &sync.Mutex{}, map[string]time.Time{}}
	}))
}

// sparseCore is a zapcore.Core that writes the same message at most once a minute.
type sparseCore struct {
	zapcore.Core
	mu      *sync.Mutex          // protects written
	written map[string]time.Time // when each message was last written
}

// maxMessages limits how many messages a sparseCore remembers. At this limit, it forgets them all,
// so it can write a message twice within a minute.
const maxMessages = 256

// With implements zapcore.Core.
func (c sparseCore) With(fields []zap.Field) zapcore.Core {
	c.Core = c.Core.With(fields)
	return c
}

// Check implements zapcore.Core. It leaves out a message that was written less than a minute ago.
func (c sparseCore) Check(e zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	if last, found := c.written[e.Message]; !c.Enabled(e.Level) || found && e.Time.Sub(last) < time.Minute {
		return checked
	}
	if len(c.written) >= maxMessages {
		clear(c.written)
	}
	c.written[e.Message] = e.Time
	return c.Core.Check(e, checked)
}
