package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/node/wire"
)

const (
	startTimeout = 30 * time.Second // how long Parley, or Raft alone, may take to elect a leader
	stopTimeout  = 30 * time.Second // how long the capitals of Parley may take to stop
)

// text is the text of every move in the measurement.
const text = "We are ready to talk, here and now, and about everything."

// newConference creates a conference of n capitals in a folder, and opens the conference.
func newConference(folder string, n int) (*host.Conference, error) {
	// All moves have the time of the start. It lies ahead, because a leader refuses moves that are dated back.
	charter := &terms.Charter{Conference: "bench", Start: terms.Instant(time.Now().AddDate(1, 0, 0).Unix())}
	var ids []string
	for i := range n {
		id := fmt.Sprintf("capital-%d", i+1)
		ids = append(ids, id)
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: id, Name: id, Role: terms.Belligerent})
	}
	charter.Procedures = []terms.Procedure{{Name: "all", Stages: []terms.Stage{{Name: "all", Members: ids,
		Rule: terms.Rule{Kind: terms.RuleUnanimous}}}}}
	places, err := host.Loopback(ids)
	if err != nil {
		return nil, err
	}
	if err := host.Init(folder, charter, places, false); err != nil {
		return nil, err
	}
	return host.OpenConference(folder)
}

// parleySystem runs the capitals of a conference in the same way as the command parley node.
type parleySystem struct {
	hosts       []*host.Host  // the leader comes first
	clientHosts []*host.Host  // the capitals that get the clients' moves
	start       terms.Instant // the start of the conference, which is the time of all moves
}

// startParley starts a new conference and waits until it has a leader. The parameter "through" says
// which capitals receive the moves: All, Leader or Followers.
func startParley(ctx context.Context, folder string, capitals int, through string) (_ *parleySystem, err error) {
	c, err := newConference(filepath.Join(folder, "parley"), capitals)
	if err != nil {
		return nil, err
	}
	p := &parleySystem{start: c.Charter.Start}
	defer func() {
		if err != nil {
			err = errors.Join(err, p.stop())
		}
	}()
	for _, config := range c.Configs {
		h, err := host.Start(ctx, config, host.Options{})
		if err != nil {
			return nil, err
		}
		p.hosts = append(p.hosts, h)
	}
	err = await(ctx, "Parley", func() bool {
		for i, h := range p.hosts {
			if h.Node().IsLeader() && h.Node().Moves().Len() > 0 {
				p.hosts[0], p.hosts[i] = p.hosts[i], p.hosts[0]
				return true
			}
		}
		return false
	})
	switch p.clientHosts = p.hosts; through {
	case Leader:
		p.clientHosts = p.hosts[:1]
	case Followers:
		p.clientHosts = p.hosts[1:]
	}
	return p, err
}

func (p *parleySystem) commit(ctx context.Context, client int) error {
	n := p.clientHosts[client%len(p.clientHosts)].Node()
	r, err := n.Submit(ctx, terms.Move{Verb: terms.VerbSay, Time: p.start, Text: text})
	if err != nil {
		return fmt.Errorf("%s's move failed: %w", n.ID(), err)
	}
	if r.Outcome != node.Recorded {
		return fmt.Errorf("%s's move was %s: %s", n.ID(), r.Outcome, r.Result.Reason)
	}
	return nil
}

func (p *parleySystem) stop() error {
	ctx, cancel := context.WithTimeout(context.Background(), stopTimeout)
	defer cancel()
	var errs []error
	for _, h := range p.hosts {
		errs = append(errs, h.Close(ctx))
	}
	return errors.Join(errs...)
}

// bareSystem is Raft alone. It uses the same kind of connections and stores as Parley, and the same
// timeouts: those of [node.LiveConfig]. All clients use the leader.
type bareSystem struct {
	rafts  []*raft.Raft   // one for each capital
	closes []func() error // close the connections and stores
	leader *raft.Raft     // the element of rafts that leads
	data   []byte         // the encoded move that the clients commit
}

// startBare starts Raft alone, once for each capital, and waits until there is a leader.
func startBare(ctx context.Context, folder string, capitals int) (_ *bareSystem, err error) {
	c, err := newConference(filepath.Join(folder, "bare"), capitals)
	if err != nil {
		return nil, err
	}
	b := &bareSystem{}
	defer func() {
		if err != nil {
			err = errors.Join(err, b.stop())
		}
	}()
	for _, config := range c.Configs {
		if err := b.start(c.Charter, config); err != nil {
			return nil, err
		}
	}
	if b.data, err = encodedMove(c.Charter, c.Configs[0]); err != nil {
		return nil, err
	}
	err = await(ctx, "bare Raft", func() bool {
		for _, r := range b.rafts {
			if r.State() == raft.Leader {
				b.leader = r
			}
		}
		return b.leader != nil
	})
	return b, err
}

// start starts one capital's Raft.
func (b *bareSystem) start(charter *terms.Charter, c *host.Config) error {
	id, err := identity.Open(c.IdentityFolder(), nil)
	if err != nil {
		return err
	}
	servers := node.Servers(charter.Capitals)
	for i := range servers {
		servers[i].Address, _ = c.RaftAddress(servers[i].ID)
	}
	w, err := wire.Listen(wire.Options{Identity: id, Listen: c.Raft.Listen})
	if err != nil {
		return err
	}
	b.closes = append(b.closes, w.Close)
	stores, err := disk.Open(c.DataFolder(), zap.NewNop())
	if err != nil {
		return err
	}
	b.closes = append(b.closes, stores.Close)
	cfg := node.LiveConfig()
	cfg.ID, cfg.Transport, cfg.Stores = c.Capital, w.Transport(), stores
	if err := node.Bootstrap(cfg, servers); err != nil {
		return err
	}
	r, err := raft.NewRaft(cfg.Raft(), emptyFSM{}, stores.Log, stores.Stable, stores.Snapshots, w.Transport())
	if err != nil {
		return err
	}
	b.rafts = append(b.rafts, r)
	return nil
}

// encodedMove returns the bytes that Parley stores for a move.
func encodedMove(charter *terms.Charter, c *host.Config) ([]byte, error) {
	keys, err := identity.Load(c.IdentityFolder())
	if err != nil {
		return nil, err
	}
	m := terms.Move{Conference: charter.Conference, Capital: c.Capital, Number: 1000, Time: charter.Start, Verb: terms.VerbSay,
		Text: text}
	m.Sign(keys.Signing.Ed25519())
	return m.AsSubmission().Encode()
}

func (b *bareSystem) commit(context.Context, int) error {
	if err := b.leader.Apply(b.data, time.Minute).Error(); err != nil {
		return fmt.Errorf("bare Raft returned an error for a move: %w", err)
	}
	return nil
}

func (b *bareSystem) stop() error {
	var stopping []raft.Future
	for _, r := range b.rafts {
		stopping = append(stopping, r.Shutdown())
	}
	var errs []error
	for _, f := range stopping {
		errs = append(errs, f.Error())
	}
	for _, end := range b.closes {
		errs = append(errs, end())
	}
	return errors.Join(errs...)
}

// emptyFSM is a state machine that ignores all entries.
type emptyFSM struct{}

func (emptyFSM) Apply(*raft.Log) any                 { return nil }
func (emptyFSM) ApplyBatch(logs []*raft.Log) []any   { return make([]any, len(logs)) }
func (emptyFSM) Snapshot() (raft.FSMSnapshot, error) { return emptySnapshot{}, nil }
func (emptyFSM) Restore(r io.ReadCloser) error       { return r.Close() }

type emptySnapshot struct{}

func (emptySnapshot) Persist(sink raft.SnapshotSink) error { return sink.Close() }
func (emptySnapshot) Release()                             {}

// await waits until ready returns true, but at most for startTimeout. The error begins with the
// name of the system, such as "Parley".
func await(ctx context.Context, name string, ready func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for !ready() {
		if !host.Pause(ctx, 5*time.Millisecond) {
			return fmt.Errorf("%s has no leader after %v; choose a smaller number with --capitals, or close other programs (%w)",
				name, startTimeout, ctx.Err())
		}
	}
	return nil
}
