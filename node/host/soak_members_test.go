//go:build unix && !short

package host_test

import (
	"context"
	"math/rand/v2"
	"path/filepath"
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

// What operators do during the soak test. A later restore must work after each of these.

// newcomer is the capital that the soak test admits. It has no clients, but suffers all faults.
const newcomer = "oslo"

// must ends the test after an error.
func (s *soak) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// admit admits the newcomer, unless it is a member. Then it restores all capitals.
func (s *soak) admit(ctx context.Context, r *rand.Rand, target string) {
	if !slices.Contains(s.ids, newcomer) {
		s.log("%s is admitted", newcomer)
		conference := filepath.Dir(s.configs[target].Folder())
		folder := filepath.Join(conference, newcomer)
		authority, err := identity.LoadAuthority(filepath.Join(conference, "ca"))
		s.must(err)
		places, err := host.Loopback([]string{newcomer})
		s.must(err)
		s.must(s.configs[target].InitCapital(folder, newcomer, places[newcomer], authority))
		config, err := host.LoadConfig(filepath.Join(folder, host.ConfigFile))
		s.must(err)
		keys, err := identity.Load(folder)
		s.must(err)
		x := &terms.Capital{ID: newcomer, Name: newcomer, Role: terms.Mediator, Key: keys.PublicSigningKey(), Address: config.Raft.Address()}
		for _, id := range s.ids {
			s.submitUntil(id, terms.Move{Verb: terms.VerbAdmit, Admit: x}, terms.RefusedState)
		}
		s.admitted(config)
		s.cluster.start(newcomer)
		s.say(newcomer, "the newcomer")
		s.remove(s.backup) // the newcomer cannot be restored from it
		s.backup = s.backUp()
	}
	s.restoreAll(ctx, r, target)
}

// admitted adds a capital to the cluster while clients run.
func (s *soak) admitted(config *host.Config) {
	s.calls.Lock()
	defer s.calls.Unlock()
	s.ids = append(slices.Clip(s.ids), config.Capital)
	s.configs[config.Capital], s.clients[config.Capital] = config, poolClient(s.t, config)
}

// submitUntil submits a move until it is recorded, or refused in the way that shows that an earlier
// try was recorded.
func (s *soak) submitUntil(id string, m terms.Move, repeated terms.Refusal) {
	s.t.Helper()
	s.await("the move "+string(m.Verb)+" of "+id, func(ctx context.Context) bool {
		a, err := s.clients[id].SubmitUntilKnown(ctx, m)
		return err == nil && (a.Outcome == node.Recorded || a.Code == repeated)
	})
}

// rotateKey gives a capital a new signing key while its clients make moves.
func (s *soak) rotateKey(_ context.Context, _ *rand.Rand, target string) {
	s.log("%s gets a new signing key", target)
	s.newKey(target)
}

// newKey does what parley rotate key does.
func (s *soak) newKey(id string) {
	folder := s.configs[id].IdentityFolder()
	next, err := identity.NextSigningKey(folder)
	s.must(err)
	s.submitUntil(id, terms.Move{Verb: terms.VerbRekey, Key: next.PublicKey()}, terms.RefusedNoChange)
	_, err = identity.SigningKeyFor(folder, next.PublicKey())
	s.must(err)
}

// changeAddresses gives a capital the Raft address of another one, which gets the first one's
// address or a new one. All capitals restart. Sometimes they are restored afterwards.
func (s *soak) changeAddresses(ctx context.Context, r *rand.Rand, target string) {
	a, b := s.configs[target], s.configs[s.ids[r.IntN(len(s.ids))]]
	free, err := host.FreePorts(1)
	s.must(err)
	if a.Raft, b.Raft = b.Raft, a.Raft; r.IntN(2) == 0 {
		b.Raft.Listen = free[0]
	}
	s.log("%s moves to %s, and %s to %s", a.Capital, a.Raft.Listen, b.Capital, b.Raft.Listen)
	s.kill(s.ids...)
	for _, c := range s.configs {
		for _, moved := range []*host.Config{a, b} {
			c.Peers = slices.DeleteFunc(c.Peers, func(p host.Peer) bool { return p.Capital == moved.Capital })
			c.Peers = append(c.Peers, host.Peer{Capital: moved.Capital, Raft: moved.Raft.Address(), API: moved.API.Address()})
		}
		s.must(c.Save(c.Folder()))
	}
	s.cluster.start()
	if r.IntN(3) == 0 {
		s.restoreAll(ctx, r, target)
	}
}
