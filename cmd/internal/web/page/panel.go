package page

import "context"

type panelKey struct{}

// WithPanel returns a context for a page whose panel begins with start, which is encoded as JSON.
func WithPanel(ctx context.Context, start any) context.Context {
	return context.WithValue(ctx, panelKey{}, start)
}

// panelStart returns what the panel begins with, or nil if the page is read-only.
func panelStart(ctx context.Context) any { return ctx.Value(panelKey{}) }
