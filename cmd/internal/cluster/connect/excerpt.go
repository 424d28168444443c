package connect

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// This file reads only as much of the record as a command explains.

// FocusOn returns the focus that explains some plans.
func FocusOn(plans ...terms.PlanView) record.Focus {
	return record.Focus{Topics: console.NamesOf(plans, func(v terms.PlanView) string { return v.ID })}
}

// ReadExcerpt adds to an excerpt the entries that a node has after it.
func ReadExcerpt(ctx context.Context, from *api.Client, f record.Focus, consistency node.Consistency, known []terms.Entry) ([]terms.Entry, error) {
	for next := LastMove(known) + 1; next > 0; {
		page, err := from.Excerpt(ctx, f, next, consistency)
		if err != nil {
			return known, err
		}
		known, next = append(known, page.Entries...), page.Next
	}
	return known, nil
}

// Excerpt reads an excerpt at any node. A stopped cluster's record is in memory, and is returned whole.
func (s *Session) Excerpt(ctx context.Context, f record.Focus, consistency node.Consistency) ([]terms.Entry, error) {
	if s.fromDisk != nil {
		return slices.Clip(s.fromDisk.Entries()), nil
	}
	return ReadExcerpt(ctx, s.Reader, f, consistency, nil)
}

// WithNewest adds to an excerpt what the leader has after it, if one answers soon.
func (s *Session) WithNewest(ctx context.Context, f record.Focus, known []terms.Entry) []terms.Entry {
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	known, _ = ReadExcerpt(ctx, s.Reader, f, node.Linearizable, known) // what was read is still true
	return known
}

// LastMove returns the number of the last move of an excerpt, or 0.
func LastMove(excerpt []terms.Entry) uint64 {
	if len(excerpt) == 0 {
		return 0
	}
	return excerpt[len(excerpt)-1].Result.Sequence
}

// UpTo returns the part of an excerpt that ends with a move, or before it.
func UpTo(excerpt []terms.Entry, move uint64) []terms.Entry {
	end, _ := slices.BinarySearchFunc(excerpt, move+1, func(e terms.Entry, n uint64) int { return int(e.Result.Sequence) - int(n) })
	return excerpt[:end:end]
}

// EachMoveExplained is like EachMove, but first calls show with the earlier moves that are needed to explain these,
// and some further plans.
func (s *Session) EachMoveExplained(ctx context.Context, from uint64, show func(*terms.Entry) error, plans ...string) error {
	page, err := s.pageFrom(ctx, from, s.Consistency)
	if err != nil || len(page.Entries) == 0 {
		return err
	}
	var earlier []terms.Entry
	if focus := record.FocusOn(page.Entries...); from > 1 {
		focus.Topics, focus.All = append(focus.Topics, plans...), focus.All || page.Next > 0
		if earlier, err = s.Excerpt(ctx, focus, s.Consistency); err != nil {
			return err
		}
	}
	if err := each(UpTo(earlier, from-1), show); err != nil {
		return err
	}
	if err := each(page.Entries, show); err != nil {
		return err
	}
	return s.EachMove(ctx, page.Next, s.Consistency, show)
}

// EachMove calls show with the moves of the record, from a number on.
func (s *Session) EachMove(ctx context.Context, from uint64, consistency node.Consistency, show func(*terms.Entry) error) error {
	for from > 0 {
		page, err := s.pageFrom(ctx, from, consistency)
		if err != nil {
			return err
		}
		if err := each(page.Entries, show); err != nil {
			return err
		}
		from = page.Next
	}
	return nil
}

func each(entries []terms.Entry, show func(*terms.Entry) error) error {
	for i := range entries {
		if err := show(&entries[i]); err != nil {
			return err
		}
	}
	return nil
}
