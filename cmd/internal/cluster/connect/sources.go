package connect

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// This file keeps commands from choosing an expelled capital's node, whose record ends at the expulsion.

// avoidExpelled makes the session read only from members, unless the user has chosen a node.
func (s *Session) avoidExpelled(ctx context.Context) {
	if s.At == "" {
		s.Reader = s.Interfaces(s.Sources(ctx)...)
	}
}

// DefaultNode returns the node of the capital that the user has named, or else that of a member.
func (s *Session) DefaultNode(ctx context.Context) host.Peer {
	if s.actsForOne() || s.Given == "" {
		return s.Peers[0]
	}
	return s.Sources(ctx)[0]
}

// FetchMembersBackup gets a backup from the node of --at, or else from a member's node.
func (s *Session) FetchMembersBackup(ctx context.Context) ([]byte, error) {
	expelled := s.expelledRunningAlone(ctx)
	if expelled != nil {
		cause := fmt.Sprintf("no member's node is running, and %s has been expelled, so its record may lack later moves",
			expelled[0])
		return nil, errors.New(Sentences(cause, s.DownAdvice(s.idleNodes()...)) +
			".\nTo save that record anyway, use --local --at " + expelled[0])
	}
	return s.FetchBackup(ctx, s.At, s.Consistency)
}

// expelledRunningAlone returns the running capitals if a stopped node's record shows that all of them are expelled.
// They may not know that themselves. It returns nil if the user has chosen one of them.
func (s *Session) expelledRunningAlone(ctx context.Context) (running []string) {
	if s.Given == "" || s.At != "" {
		return nil
	}
	idle := s.idleNodes()
	for _, p := range s.Peers {
		if !slices.Contains(idle, p.Capital) {
			running = append(running, p.Capital)
		}
	}
	if running == nil || s.actsForOne() && slices.Contains(running, s.Config.Capital) {
		return nil
	}
	stopped := s.configsWithout(running)
	isRunning := func(x terms.Capital) bool { return slices.Contains(running, x.ID) }
	if slices.ContainsFunc(storedMembers(stopped), isRunning) { // the usual case, which needs no replay
		return nil
	}
	stored := latestRecord(readNodes(stopped), "")
	if stored == nil || len(console.Those(running, stored.State.IsExpelled)) < len(running) {
		return nil
	}
	ahead, _ := s.FurthestNode(ctx)
	if ahead.Sequence > stored.Info.Sequence { // that capital may have been admitted again
		return nil
	}
	return running
}

func (s *Session) configsWithout(ids []string) []*host.Config {
	return slices.DeleteFunc(slices.Clone(s.Configs), func(x *host.Config) bool { return slices.Contains(ids, x.Capital) })
}
