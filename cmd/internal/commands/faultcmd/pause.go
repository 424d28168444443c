package faultcmd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/scenarios/model"
)

// The outcomes of pause and resume for one node, as they begin a sentence.
const (
	nowPaused      = "Paused"
	nowResumed     = "Resumed"
	alreadyPaused  = "Already paused"
	alreadyRunning = "Already running"
	hasNoProcess   = "Not running"
)

// pauseOrResume signals the processes of a fault, and returns what it did. The fault then names only the nodes that it has changed.
func pauseOrResume(ctx context.Context, s *connect.Session, conference *host.Conference, f *model.Fault) (string, error) {
	configs, err := signalledBy(f, s, conference)
	if err != nil {
		return "", fmt.Errorf("%w.\nNothing was changed", err)
	}
	silent := s.Network(ctx).Down
	nodes := map[string][]string{} // by outcome
	var errs []error
	for _, config := range configs {
		outcome, err := signalNode(ctx, config, f.Kind, slices.Contains(silent, config.Capital))
		if err != nil {
			errs = append(errs, err)
		} else if len(f.Capitals) > 0 || outcome == nowResumed {
			nodes[outcome] = append(nodes[outcome], config.Capital)
		}
	}
	s.HTTP.CloseIdleConnections() // a request on an old connection to a paused node would hang
	f.Capitals = slices.Concat(nodes[nowPaused], nodes[nowResumed])
	var sentences []string
	for _, outcome := range []string{nowPaused, nowResumed, alreadyPaused, alreadyRunning, hasNoProcess} {
		if len(nodes[outcome]) > 0 {
			sentences = append(sentences, outcome+": "+console.And(nodes[outcome])+".")
		}
	}
	done := strings.Join(sentences, " ")
	switch {
	case errs != nil && done != "":
		return "", partlyDone{fmt.Errorf("%w.\n%s", errors.Join(errs...), done)}
	case errs != nil:
		return "", errors.Join(errs...)
	case done == "":
		return "No nodes were paused.", nil
	}
	return done, nil
}

// signalledBy returns the nodes that a fault names, or all in the cluster's directory. It fails unless each can get a signal.
func signalledBy(f *model.Fault, s *connect.Session, conference *host.Conference) (configs []*host.Config, err error) {
	ids := f.Capitals
	if len(ids) == 0 {
		ids = console.NamesOf(conference.Configs, func(x *host.Config) string { return x.Capital })
	}
	for _, id := range ids {
		config, err := folderOf(conference, id)
		if errors.Is(err, errNoFolder) {
			return nil, missingDirectories(s, conference, id)
		}
		if err != nil {
			return nil, err
		}
		if err := conference.CanPause(config); err != nil {
			return nil, err
		}
		configs = append(configs, config)
	}
	return configs, nil
}

// signalNode pauses or resumes one node. A silent one may have been stopped by something else than Parley.
func signalNode(ctx context.Context, config *host.Config, kind model.FaultKind, isSilent bool) (outcome string, err error) {
	pid, err := config.PID()
	switch {
	case err != nil || pid == 0:
		return hasNoProcess, err
	case kind == model.FaultPause && config.Paused():
		return alreadyPaused, nil
	case kind == model.FaultPause:
		return nowPaused, config.Pause(ctx)
	case isSilent || config.Paused():
		return nowResumed, config.Resume(ctx)
	}
	return alreadyRunning, config.Resume(ctx) // after a SIGCONT from elsewhere, it still lacks the faults of its links
}
