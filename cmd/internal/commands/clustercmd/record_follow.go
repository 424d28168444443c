package clustercmd

import (
	"context"
	"sync"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// follower prints the record of whatever cluster a folder holds. Meanwhile, parley up can give that other ports,
// and parley up --fresh and parley play can replace it.
type follower struct {
	e *console.Env

	folder  string // "" if the user has named an address
	holding holding
	show    func(*terms.Entry) error // nil until a cluster is followed
	next    uint64                   // the move that show gets next
}

// holding tells the clusters in a folder apart. It is empty if there is none.
type holding struct {
	charter   string // with the founders' keys, which are new at each founding
	addresses string
}

func holdingOf(folder string) (h holding) {
	configs, err := host.Configs(folder)
	if err != nil {
		return h
	}
	charter, _ := configs[0].LoadCharter() // without it, only the addresses tell
	return holding{console.JSONLine(charter), configs[0].API.Address()}
}

func followFolder(e *console.Env, c *cli.Context) error {
	f := &follower{e: e}
	for {
		err := connect.InCluster(f.followCluster)(c)
		switch {
		case c.Err() != nil:
			return nil
		case f.folder == "", err != nil && !f.hasChanged():
			return err
		}
		now := f.awaitFolder(c.Context)
		switch {
		case c.Err() != nil:
			return nil
		case now == holding{}:
			e.PrintErr("parley: %s no longer contains a cluster; exiting", f.folder)
			return nil
		case now.charter != f.holding.charter:
			e.PrintErr("parley: %s now contains a different cluster; following its record from the start", f.folder)
			f.show = nil
		}
		f.holding = now
	}
}

func (f *follower) hasChanged() bool { return f.folder != "" && holdingOf(f.folder) != f.holding }

// awaitFolder gives another command the time to write the folder, and returns what it then holds.
func (f *follower) awaitFolder(ctx context.Context) holding {
	ctx, cancel := context.WithTimeout(ctx, leaderlessWarning)
	defer cancel()
	for before := (holding{}); ; {
		now := holdingOf(f.folder)
		isWritten := now == before && now != holding{}
		if isWritten || !host.Pause(ctx, connect.WatchPause) {
			return now
		}
		before = now
	}
}

// followCluster returns nil at Ctrl-C, and when the folder has changed.
func (f *follower) followCluster(limited context.Context, c *cli.Context, s *connect.Session) (err error) {
	from := uint64(1)
	if f.folder == "" {
		from = max(c.Uint64("from"), 1)
		f.folder, f.holding = s.Given, holdingOf(s.Given)
	}
	if f.show == nil {
		if f.show, err = movePrinter(limited, f.e, c, s, from); err != nil {
			return err
		}
		if f.next = from; !c.Bool("json") {
			f.next = f.catchUp(limited, s, from)
		}
	}
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, stop := context.WithCancel(c.Context)
	defer stop()
	watching.Go(func() {
		f.watch(ctx, s)
		stop()
	})
	return follow(ctx, f.e, s, f.next, func(x *terms.Entry) error {
		f.next = x.Result.Sequence + 1
		return f.show(x)
	})
}

// catchUp gives show what explains the moves from a number on, as far as a node has it. It returns the move that must come next.
func (f *follower) catchUp(ctx context.Context, s *connect.Session, from uint64) uint64 {
	if from == 1 {
		return 1
	}
	excerpt, _ := s.Excerpt(ctx, record.Focus{All: true}, node.Local) // the stream has the rest
	for _, x := range connect.UpTo(excerpt, from-1) {
		_ = f.show(&x) // it prints nothing yet
	}
	return min(from, connect.LastMove(excerpt)+1)
}

// watch returns when the folder has changed. Until then, it says if no node answers.
func (f *follower) watch(ctx context.Context, s *connect.Session) {
	answered, hasWarned := time.Now(), false
	for host.Pause(ctx, 2*connect.WatchPause) && !f.hasChanged() {
		limited, cancel := context.WithTimeout(ctx, leaderlessWarning)
		_, err := s.Reader.Capitals(limited, node.Local)
		cancel()
		switch {
		case err == nil:
			answered, hasWarned = time.Now(), false
		case ctx.Err() == nil && !hasWarned && time.Since(answered) > leaderlessWarning:
			f.e.PrintErr("parley: warning: none of the queried nodes is responding. %s.\n"+
				"Still waiting; press Ctrl-C to stop", s.DownAdvice(s.Network(ctx).Down...))
			hasWarned = true
		}
	}
}

// leaderlessWarning is how long follow reads from capitals without a leader before it says so. That
// is long enough for an election, and to go on at another capital.
const leaderlessWarning = 5 * time.Second

// follow calls show with each move of the record, until ctx ends. The parameter "first" is the
// number of the move with which it begins.
func follow(ctx context.Context, e *console.Env, s *connect.Session, first uint64, show func(*terms.Entry) error) error {
	var warning *time.Timer // nil while there is a leader
	defer func() {
		if warning != nil {
			warning.Stop()
		}
	}()
	for event, err := range s.Reader.Follow(ctx, first-1) {
		switch raft := event.Raft; {
		case ctx.Err() != nil:
			return nil
		case err != nil:
			return err
		case event.Move != nil:
			if err := show(event.Move); err != nil {
				return err
			}
		case raft == nil || raft.Kind != node.EventLeader:
		case raft.Leader == "" && warning == nil:
			warning = time.AfterFunc(leaderlessWarning, func() {
				e.PrintErr("parley: warning: %s's node has no leader, so newer moves may be missing. Still waiting; "+
					"run %s to see which nodes are reachable", raft.Capital, s.Command("status"))
			})
		case raft.Leader != "" && warning != nil:
			if !warning.Stop() {
				e.PrintErr("parley: %s's node has a leader again; resuming", raft.Capital)
			}
			warning = nil
		}
	}
	return nil
}
