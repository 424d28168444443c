package api

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
)

// headerFocus lets /v1/state and /v1/record leave out what a [record.Focus] does not need. It is a header and not a
// parameter, because nodes of earlier releases ignore it and send everything.
const headerFocus = "Parley-Focus"

// maxFocusBytes keeps a request within Limits.HeaderBytes. A longer focus becomes one on all topics.
const maxFocusBytes = 16 << 10

func headerFor(f record.Focus) http.Header {
	value := url.Values{"topic": f.Topics, "in_force_at": {strconv.FormatUint(f.InForceAt, 10)}}.Encode()
	if f.All || len(value) > maxFocusBytes {
		value = "all"
	}
	return http.Header{headerFocus: {value}}
}

// focus returns the focus of a request, if it has one that can be read.
func (r *request) focus() (f record.Focus, isSet bool) {
	values, err := url.ParseQuery(r.Header.Get(headerFocus))
	f.Topics, f.All = values["topic"], values.Has("all")
	f.InForceAt, _ = strconv.ParseUint(values.Get("in_force_at"), 10, 64) // without it, 0 is right
	return f, err == nil && len(values) > 0
}

// StateFor is like State, but the answer may lack all plans except one. Unlike Plan, it does not count as having
// read the plan's text.
func (c *Client) StateFor(ctx context.Context, plan string, consistency node.Consistency) (State, error) {
	return read[State](ctx, c, headerFor(record.Focus{Topics: []string{plan}}), "/v1/state", consistency)
}

// Excerpt is like Record, but the page may lack the entries that a focus does not need: see [record.Moves.Excerpt].
func (c *Client) Excerpt(ctx context.Context, f record.Focus, from uint64, consistency node.Consistency) (Page, error) {
	return read[Page](ctx, c, headerFor(f), "/v1/record", consistency,
		"from", strconv.FormatUint(from, 10), "limit", strconv.Itoa(DefaultLimits().PageEntries))
}
