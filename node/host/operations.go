package host

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
)

// Backup is like [Client.FetchBackup], but replaces the content of a file with the backup.
func (c *Client) Backup(ctx context.Context, id string, consistency node.Consistency, f *os.File) error {
	b, err := c.FetchBackup(ctx, id, consistency)
	if err != nil {
		return err
	}
	if _, err = f.WriteAt(b, 0); err == nil {
		_, err = f.Seek(0, io.SeekStart)
	}
	return errors.Join(err, f.Truncate(int64(len(b))))
}

// FetchBackup returns a backup of the record. The parameter "id" names the capital that makes the
// backup. If id is "", FetchBackup asks the nodes of [Client.Sources] in turn until it gets a backup.
func (c *Client) FetchBackup(ctx context.Context, id string, consistency node.Consistency) ([]byte, error) {
	peers := c.Peers
	if id == "" {
		peers = c.Sources(ctx)
	}
	var errs []error
	for _, p := range peers {
		if id != "" && p.Capital != id {
			continue
		}
		var b bytes.Buffer
		err := c.Interfaces(p).Backup(ctx, consistency, &b)
		if err == nil {
			return b.Bytes(), nil
		}
		errs = append(errs, err)
	}
	return nil, errors.Join(errs...)
}

// leaderTime is how long MakeLeader waits for the answer of one capital. A capital can hang.
const leaderTime = 2 * time.Second

// MakeLeader makes a capital the leader. Only the present leader can hand over the leadership, so
// MakeLeader sends the request to one capital after another until it has found the leader.
func (c *Client) MakeLeader(ctx context.Context, to string) (a api.LeaderAnswer, err error) {
	var running []Peer
	for i, x := range c.Machines(ctx, c.Peers) {
		switch {
		case x.Answered(), x.Refuses:
			running = append(running, c.Peers[i])
		case x.ID == to:
			return a, inputf("%s is down, so it cannot become leader: %s", to, x.Why)
		}
	}
	for {
		for _, p := range running {
			once, cancel := context.WithTimeout(ctx, leaderTime)
			a, err = c.Interfaces(p).MakeLeader(once, to)
			cancel()
			var problem *api.Problem
			errors.As(err, &problem)
			switch {
			case err == nil:
				return a, nil
			case problem == nil, problem.Status >= 500, problem.Code == api.CodeNotLeader:
			case problem.Code == api.CodeClientExpelled && len(c.others) > 0: // the next capital gets another certificate
			default:
				return a, err
			}
		}
		if !Pause(ctx, 100*time.Millisecond) {
			return a, errors.Join(err, ctx.Err())
		}
	}
}
