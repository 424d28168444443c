// Package panel marks a request for a live page that has the control panel. The mark is in the request's
// context, so only the server can set it.
package panel

import "context"

type key struct{}

// With returns a context for a page whose panel begins with start, which is encoded as JSON.
func With(ctx context.Context, start any) context.Context {
	return context.WithValue(ctx, key{}, start)
}

// Start returns what the panel begins with, or nil if the page is read-only.
func Start(ctx context.Context) any { return ctx.Value(key{}) }
