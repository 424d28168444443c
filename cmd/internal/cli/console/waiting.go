package console

import (
	"context"
	"fmt"
	"strings"
	"time"
)

// Await does work that cannot say how far it is, counts the seconds, and abandons the work at Ctrl-C.
// So the work must not write files or print.
func Await[T any](ctx context.Context, e *Env, label string, work func() (T, error)) (value T, err error) {
	defer e.CountSeconds(label)()
	result, err := UntilInterrupted(ctx, func() (*T, error) {
		value, err := work()
		return &value, err
	})
	if result != nil {
		value = *result
	}
	return value, err
}

// CountSeconds shows on a terminal how long some work has taken so far. The function stop removes
// the line again.
func (e *Env) CountSeconds(label string) (stop func()) {
	if _, ok := Terminal(e.Stderr); !ok {
		return func() {}
	}
	end, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		started, line := time.Now(), ""
		ticker := time.NewTicker(time.Second)
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				line = fmt.Sprintf("%s: %d s", label, time.Since(started)/time.Second)
				fmt.Fprint(e.Stderr, "\r"+line)
			case <-end:
				if line != "" {
					fmt.Fprintf(e.Stderr, "\r%s\r", strings.Repeat(" ", len(line)))
				}
				return
			}
		}
	}()
	return func() {
		close(end)
		<-ended
	}
}

// UntilInterrupted does work that only reads, and abandons it at Ctrl-C.
func UntilInterrupted[T any](ctx context.Context, work func() (*T, error)) (*T, error) {
	var result *T
	done := make(chan error, 1)
	go func() {
		var err error
		result, err = work()
		done <- err
	}()
	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}
