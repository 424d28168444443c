package live

import (
	"context"
	"slices"
	"sync"

	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
)

// follower puts new moves on the page.
type follower struct {
	client  *host.Client
	live    *page.Live
	sources []host.Peer
	last    uint64 // the number of the last move that the page has
	stop    func() // returns once it has stopped
}

func (f *follower) start(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	capitals := f.client.Interfaces(f.sources...)
	var work sync.WaitGroup
	work.Go(func() { f.follow(ctx, capitals) })
	f.stop = func() {
		cancel()
		work.Wait()
	}
}

// include adds the nodes of new members to the sources, since all the earlier ones can fail or be expelled.
func (f *follower) include(ctx context.Context, members []string) {
	for _, p := range f.client.Peers {
		isSource := slices.ContainsFunc(f.sources, func(s host.Peer) bool { return s.Capital == p.Capital })
		if !isSource && slices.Contains(members, p.Capital) {
			f.stop()
			f.sources = append(slices.Clip(f.sources), p)
			f.start(ctx)
		}
	}
}

func (f *follower) follow(ctx context.Context, capitals *api.Client) {
	for ctx.Err() == nil {
		for e, err := range capitals.Follow(ctx, f.last) {
			if err != nil {
				break // try again after a pause, unless ctx has ended
			}
			if e.HistoryChange != nil { // for example, the conference was restored from a backup that lacks the last moves
				f.live.RemoveAfter(e.HistoryChange.After)
				f.last = e.HistoryChange.After
			}
			if e.Move != nil {
				f.live.Move(e.Move)
				f.last = e.Sequence
			}
		}
		host.Pause(ctx, pollPause)
	}
}
