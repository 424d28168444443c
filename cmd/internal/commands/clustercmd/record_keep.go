package clustercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/keep"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// typedSource is what parley record --keep reads.
type typedSource struct {
	record []terms.Entry
	unsure []terms.Entry // stored after the record, but not known to be committed
	notes  []notes.Note
	plans  []model.Plan // of the conference's file
	gap    error        // why notes may be missing
}

// keepResult is the JSON of parley record --keep.
type keepResult struct {
	File       string   `json:"file"`
	Moves      int      `json:"moves"`
	Faults     int      `json:"faults"`
	Same       bool     `json:"same"` // played in the simulator, it ends as the cluster did
	Difference string   `json:"difference,omitempty"`
	Lacks      []string `json:"lacks,omitempty"`
}

func keepRecord(e *console.Env, c *cli.Context) error {
	name := c.String("keep")
	_, missing := os.Lstat(name)
	switch {
	case name == "" || name == "-":
		return console.Usagef("record: --keep requires a file name")
	case missing == nil:
		return console.Usagef("%s already exists; remove it or choose a different file name", name)
	case c.NArg() > 1 || slices.ContainsFunc([]string{"follow", "from", "at"}, c.IsSet):
		return console.Usagef("record: --keep cannot be used with --follow, --from, --at or more than one backup")
	case c.NArg() == 0:
		return connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			return keepCluster(ctx, e, c, s)
		})(c)
	case host.IsConference(c.Args().First()):
		return console.Usagef("record: expected a backup file, got a cluster directory; use --data %s",
			child.Quote(c.Args().First()))
	}
	b, err := checkedBackup(e, c.Args().First())
	if err != nil {
		return err
	}
	return keepTyped(e, c, &typedSource{record: b.Entries(), gap: errors.New("backups contain only committed moves")})
}

func keepCluster(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session) error {
	record, unsure, err := committedRecord(ctx, s)
	if err != nil {
		return err
	}
	from := &typedSource{record: record, unsure: unsure, gap: errors.New("no command log was found " +
		"(it requires the whole cluster's directory, with faults enabled)")}
	if folder := connect.NotesFolder(s.Config); folder != "" {
		from.notes, from.gap = notes.Read(folder)
	}
	if written, err := connect.ScenarioOf(e, c, s); err == nil { // the record has all plans that were proposed
		from.plans = written.Plans
	}
	return keepTyped(e, c, from)
}

// committedRecord needs no quorum. Without a leader, a node that is down can have more than those that run.
// It also returns the later entries on such a node's disk that are not known to be committed.
func committedRecord(ctx context.Context, s *connect.Session) (record, unsure []terms.Entry, err error) {
	ahead, reader := s.FurthestNode(ctx)
	if ahead.Sequence > 0 {
		s.Reader = reader
		err = s.EachMove(ctx, 1, node.Local, func(x *terms.Entry) error {
			record = append(record, *x)
			return nil
		})
	}
	if err != nil || ahead.Leader != "" {
		return record, nil, err
	}
	stored, committed, unread := s.StoredMoves()
	if committed > len(record) {
		record = stored[:committed]
	}
	if len(record) == 0 {
		return nil, nil, fmt.Errorf("record: cannot save a scenario: %v",
			cmp.Or(unread, errors.New("no node is responding, and no stored move is known to be committed")))
	}
	return record, stored[min(len(record), len(stored)):], nil
}

func keepTyped(e *console.Env, c *cli.Context, from *typedSource) error {
	name := c.String("keep")
	typed, err := keep.Cluster(from.record, from.notes, from.plans)
	if err != nil {
		return console.Usagef("record: cannot save a scenario: %v%s", err, backupAdvice(c))
	}
	file, played, err := playTyped(e, c, name, typed)
	if err != nil {
		return err
	}
	if err := console.WriteNew(name, inputs.Runnable(e, file)); err != nil {
		return err
	}
	out := keepResult{File: name, Moves: typed.Moves, Faults: typed.Faults, Lacks: lacksOf(from, typed, played)}
	out.Difference = typed.Difference(played.Plans)
	out.Same = out.Difference == ""
	verdict, status := "the outcome matches the cluster's", sim.StatusHeld
	if !out.Same {
		verdict, status = "the result differs: "+out.Difference, sim.StatusFailed
	}
	if len(typed.Inexpressible) > 0 {
		status = sim.StatusFailed
	}
	counts := text.Count(out.Moves, "move") + " and " + text.Count(out.Faults, "fault")
	told := fmt.Sprintf("Saved %s with %s. When simulated, %s.\n", name, counts, verdict)
	for _, x := range typed.Renamed {
		told += x.String() + "\n"
	}
	for _, lack := range out.Lacks {
		told += lack + "\n"
	}
	return errors.Join(e.Output(c, out, e.Wrap(c, text.Clean(told)+"\n")), console.Exit(status))
}

// backupAdvice ends the error about a record that cannot be kept, unless that record is a backup.
func backupAdvice(c *cli.Context) string {
	s, err := connect.FindCapital(c, false)
	if c.NArg() > 0 || err != nil {
		return ""
	}
	return ".\nTo back up the record instead, run " + s.Command("backup", "-o", "FILE")
}

// playTyped returns the file and its run. Its answers name their versions only if it needs that to end as the cluster did.
func playTyped(e *console.Env, c *cli.Context, name string, typed *keep.Typed) (file string, played *sim.Report, err error) {
	defer e.CountSeconds("running " + name)()
	for _, withVersions := range []bool{false, true} {
		file = typed.Text(withVersions)
		if len(file) > scenarios.MaxSize {
			return "", nil, console.Usagef("record: %s would not fit in a scenario file (%d bytes; the limit is %d)%s",
				text.Count(typed.Moves, "move"), len(file), scenarios.MaxSize, backupAdvice(c))
		}
		s, err := scenarios.Parse(name, []byte(file))
		if err != nil {
			return "", nil, console.Usagef("record: this record cannot be saved as a valid scenario:\n%v", err)
		}
		result := e.Pool.Play(c.Context, &worker.Job{Scenario: s, On: sim.Virtual, Brief: true})
		if result.Err != nil {
			return "", nil, fmt.Errorf("record: the scenario failed to run and was not saved: %w", result.Err)
		}
		played = result.Report
		if typed.Difference(played.Plans) == "" {
			break
		}
	}
	return file, played, nil
}

// lacksOf says what a kept file does not tell.
func lacksOf(from *typedSource, typed *keep.Typed, played *sim.Report) (all []string) {
	if from.gap != nil {
		all = append(all, fmt.Sprintf("Faults and unrecorded moves may be missing: %v.", from.gap))
	}
	var unsure []string
	for _, x := range from.unsure {
		if x.Move.Verb != terms.VerbClock && !x.Move.Verb.HasNoCapital() {
			unsure = append(unsure, typed.Noun(&x.Move))
		}
	}
	if len(unsure) > 0 {
		all = append(all, "Not saved as recorded (on a node's disk, but not known to be committed): "+console.And(unsure)+".")
	}
	if n := typed.Lost - played.Moves.Unknown; n > 0 {
		all = append(all, fmt.Sprintf("Running the saved scenario commits %s that the cluster never committed.",
			text.Count(n, "move")))
	}
	return append(all, typed.Omissions()...)
}
