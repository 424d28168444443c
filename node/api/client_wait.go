package api

import (
	"context"
	"io"
	"time"
)

type waitKey struct{}

// WithWait limits each wait of a [Client] for an answer, where a deadline would limit all of them together.
func WithWait(ctx context.Context, limit time.Duration) context.Context {
	return context.WithValue(ctx, waitKey{}, limit)
}

// forOneAnswer applies the limit of WithWait, if there is one.
func forOneAnswer(ctx context.Context) (context.Context, context.CancelFunc) {
	if limit, isSet := ctx.Value(waitKey{}).(time.Duration); isSet {
		return context.WithTimeout(ctx, limit)
	}
	return context.WithCancel(ctx)
}

// forEachPart is forOneAnswer for a long answer. The limit begins anew with each write to the returned writer.
func forEachPart(ctx context.Context) (context.Context, io.Writer, context.CancelFunc) {
	limit, isSet := ctx.Value(waitKey{}).(time.Duration)
	ctx, cancel := context.WithCancelCause(ctx)
	if !isSet {
		return ctx, io.Discard, func() { cancel(nil) }
	}
	timer := time.AfterFunc(limit, func() { cancel(context.DeadlineExceeded) })
	return ctx, watchdog{timer, limit}, func() { timer.Stop(); cancel(nil) }
}

type watchdog struct {
	timer *time.Timer
	limit time.Duration
}

func (w watchdog) Write(p []byte) (int, error) {
	w.timer.Reset(w.limit)
	return len(p), nil
}
