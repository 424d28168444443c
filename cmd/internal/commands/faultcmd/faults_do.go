package faultcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/launch"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/scenarios/model"
)

var errNoFolder = errors.New("the data directory is missing")

// folderOf returns the settings of a capital that a fault hits.
func folderOf(conference *host.Conference, id string) (*host.Config, error) {
	i := slices.IndexFunc(conference.Configs, func(x *host.Config) bool { return x.Capital == id })
	if i < 0 {
		if slices.Contains(slices.Concat(conference.WithoutSettings()), id) {
			return nil, console.Usagef("cannot restart %s, because its settings cannot be read", id)
		}
		if err := host.CheckReadable(filepath.Join(conference.Folder, id)); err != nil {
			return nil, err
		}
		return nil, errNoFolder
	}
	config := conference.Configs[i]
	if !host.IsLoopback(config.API.Address()) {
		return nil, console.Usagef("%s's node is at %s, but this command works only on loopback addresses such as 127.0.0.1.\n"+
			"Stop or start the node manually", id, config.API.Address())
	}
	return config, nil
}

func missingDirectories(s *connect.Session, conference *host.Conference, ids ...string) error {
	whose := console.NamesOf(ids, func(id string) string { return id + "'s" })
	return console.Usagef("%s is missing %s data directory.\n%s", conference.Folder, console.And(whose), s.MissingAdvice(ids...))
}

// partlyDone is the error of a command that had to skip nodes. Its fault then names only those that it has changed.
type partlyDone struct{ error }

func (p partlyDone) Unwrap() error { return p.error }

// crashOrRestart carries out a fault of machines, and returns what it did.
func crashOrRestart(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session,
	conference *host.Conference, f *model.Fault) (string, error) {
	var rebuilt []string
	if f.Kind == model.FaultRestart {
		rebuilt = launch.RebuildLost(e, s, conference, f.Capitals...)
	}
	st := s.Status(ctx, nil, node.Local)
	ids := f.Capitals
	if len(ids) == 0 {
		ids = s.DownMembers(st)
	}
	ids = slices.Concat(ids, console.Those(rebuilt, func(id string) bool { return !slices.Contains(ids, id) }))
	var configs []*host.Config
	var skipped []error
	var missing []string
	for _, id := range ids {
		config, err := folderOf(conference, id)
		switch {
		case errors.Is(err, errNoFolder):
			missing = append(missing, id)
		case err != nil:
			skipped = append(skipped, err)
		default:
			configs = append(configs, config)
		}
	}
	if len(missing) > 0 {
		skipped = append(skipped, missingDirectories(s, conference, missing...))
	}
	canDoPart := f.Kind == model.FaultRestart && len(configs) > 0
	if len(skipped) > 0 && !canDoPart {
		return "", fmt.Errorf("%w.\nNothing was changed", errors.Join(skipped...))
	}
	if f.Kind == model.FaultRestart {
		if err := s.HoldBackForgetful(c.Context, e, configs); err != nil {
			return "", err
		}
	}
	var changed, unchanged, frozen []string
	for _, config := range configs {
		isDown := !slices.ContainsFunc(st.Capitals, func(x host.Machine) bool { return x.ID == config.Capital && x.Answered() })
		hasProcess := connect.PIDOf(configs, config.Capital) != 0
		isFrozen := isDown && hasProcess && !config.Paused()
		var err error
		switch {
		case f.Kind == model.FaultCrash && (!isDown || hasProcess):
			err = conference.Crash(ctx, config)
		case f.Kind == model.FaultRestart && isDown:
			options := launch.StartOptions(e, true, launch.LastLogLevel(config))
			err = conference.Restart(c.Context, config, options) // a long record takes longer than --wait
		default:
			unchanged = append(unchanged, config.Capital)
			continue
		}
		if err != nil && isFrozen && f.Kind == model.FaultRestart { // the other nodes can start all the same
			frozen = append(frozen, config.Capital)
			continue
		}
		if err != nil {
			skipped = append(skipped, err)
			continue
		}
		changed = append(changed, config.Capital)
	}
	did, already := "Crashed: ", "Already down: "
	if f.Kind == model.FaultRestart {
		did, already = "Restarted: ", "Already running: "
	}
	var sentences []string
	if len(changed) > 0 {
		sentences = append(sentences, did+console.And(changed)+".")
	}
	if len(unchanged) > 0 {
		sentences = append(sentences, already+console.And(unchanged)+".")
	}
	if len(frozen) > 0 {
		skipped = append(skipped, errors.New("cannot restart "+console.And(frozen)+". "+s.DownAdvice(frozen...)))
	}
	if len(skipped) > 0 && len(sentences) == 0 {
		return "", errors.Join(skipped...)
	}
	if len(skipped) > 0 {
		f.Capitals = changed
		return "", partlyDone{fmt.Errorf("%w.\n%s", errors.Join(skipped...), strings.Join(sentences, " "))}
	}
	if len(sentences) == 0 {
		return "No nodes were down.", nil
	}
	return strings.Join(sentences, " "), nil
}

// expelledText names the capitals that a fault hits by name, although they are no members any more.
func expelledText(n *host.Network, f *model.Fault) string {
	named := slices.Concat(f.Capitals, slices.Concat(f.Sides...))
	for _, l := range f.Links {
		named = append(named, l.From, l.To)
	}
	gone := console.Those(n.Expelled, func(id string) bool { return slices.Contains(named, id) && !slices.Contains(n.Voters, id) })
	if len(gone) == 0 {
		return ""
	}
	return "Expelled (not counted toward the quorum): " + console.And(gone) + ".\n"
}

// changeLines carries out a fault of lines, and returns what it did. A node loses only what it
// sends, so both ends of a line are told.
func changeLines(ctx context.Context, c *cli.Context, s *connect.Session, conference *host.Conference,
	f *model.Fault) (string, error) {
	ids := append(console.NamesOf(conference.Configs, func(x *host.Config) string { return x.Capital }), conference.Missing()...)
	receivers := map[string][]string{}
	for _, l := range f.AffectedLinks(ids) {
		if !slices.Contains(receivers[l.From], l.To) {
			receivers[l.From] = append(receivers[l.From], l.To)
		}
	}
	errs := make([]error, len(conference.Configs))
	var changes sync.WaitGroup
	for i, config := range conference.Configs { // all at once, as in a run
		if to := receivers[config.Capital]; len(to) > 0 {
			changes.Go(func() { errs[i] = config.ChangeLines(ctx, lineFault(f, to)) })
		}
	}
	changes.Wait()
	if errors.Join(errs...) == nil {
		return linesDone(f), nil
	}
	step := cmp.Or(s.DownText(s.Network(c.Context)), "Run "+s.Command("status")+" to check the links")
	return "", fmt.Errorf("%s was only partly applied: %s\n%s", f.Kind, whyUnchanged(conference, errs), step)
}

// whyUnchanged words the errors of changeLines, which has one for each of the conference's nodes.
func whyUnchanged(conference *host.Conference, errs []error) string {
	var reasons []string
	for i, err := range errs {
		switch {
		case connect.IsUnanswered(err), connect.IsUnreachable(err):
			reasons = append(reasons, conference.Configs[i].Capital+" has not confirmed the change to its links")
		case err != nil:
			reasons = append(reasons, err.Error())
		}
	}
	return strings.Join(reasons, "\n")
}

// lineFault returns what a fault of lines does to the messages from one capital to some others.
func lineFault(f *model.Fault, to []string) api.Fault {
	switch {
	case f.Kind.Traits().Cuts:
		return api.Fault{Do: api.FaultCut, To: to}
	case f.Kind == model.FaultSlow:
		return api.Fault{Do: api.FaultSlow, To: to, By: f.By.String()}
	}
	return api.Fault{Do: string(f.Kind), To: to, Rate: f.Rate} // the API names the others as a script does, and refuses what it lacks
}

// linesDone says what a fault of lines did.
func linesDone(f *model.Fault) string {
	var links [][2]string
	for _, l := range f.Links {
		links = append(links, [2]string{l.From, l.To})
	}
	lines := connect.LinksText(links)
	switch {
	case f.Kind == model.FaultIsolate:
		return "Isolated: " + console.And(f.Capitals) + "."
	case f.Kind == model.FaultPartition:
		sides := console.NamesOf(f.Sides, func(side []string) string { return strings.Join(side, ", ") })
		return "Partitioned: " + strings.Join(sides, " | ") + "."
	case f.Kind == model.FaultCut:
		return "Cut: " + lines + "."
	case f.Kind == model.FaultSlow, f.Kind == model.FaultDrop:
		return "Now " + connect.Impairment(lineFault(f, nil)) + ": " + lines + "."
	case lines != "":
		return "Healed: " + lines + "."
	case len(f.Capitals) > 0:
		return "Healed: all links to and from " + console.And(f.Capitals) + "."
	}
	return "Healed: all links."
}
