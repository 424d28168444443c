package attach

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// check returns an error with all reasons why the file cannot run. Otherwise it leaves a rehearsal in t.
func (t *target) check(ctx context.Context) error {
	fits := t.checkFile()
	t.checkCluster(ctx)
	if t.state != nil {
		t.checkRecord()
	}
	if len(sim.Programs(t.source.Scenario)) == 0 {
		if err := t.rehearse(ctx, fits); err != nil {
			t.refuse("The simulator cannot finish the file: %v. Try it without --data.", err)
		}
	}
	return cmp.Or(ctx.Err(), t.refusal())
}

func (t *target) refuse(format string, args ...any) {
	reason := fmt.Sprintf(format, args...)
	if !slices.Contains(t.reasons, reason) {
		t.reasons = append(t.reasons, reason)
	}
}

func cannotRun(source *inputs.Source, folder string) string {
	return fmt.Sprintf("run: cannot run %s on %s. Nothing was changed.", source.File, folder)
}

func (t *target) refusal() error {
	if t.reasons == nil && t.trouble == "" {
		return nil
	}
	status := sim.StatusInvalid
	if t.reasons == nil {
		status = sim.StatusUnknown
	}
	lines := slices.Concat([]string{cannotRun(t.source, t.Folder)}, t.reasons, []string{t.trouble})
	return &console.Failure{Status: status, Text: strings.Join(lines, "\n")}
}

// startOver returns the command that replaces the cluster with a new one for the file, and the flags that must go then.
func (t *target) startOver() string {
	file := t.source.File
	if !inputs.CanReadAgain(file) {
		file = "FILE"
	} else if _, err := os.Stat(file); err != nil {
		file = t.source.ID // a built-in scenario
	}
	command := advice.CommandOn("up", file, append([]string{"--fresh", "--detach"}, t.Flags()...)...)
	if t.source.Vote != nil {
		return command + " and leave out --rule, --veto and --window, because the new cluster has the file's own vote"
	}
	return command
}

// checkCluster checks that the cluster takes scripts and has no faults, and reads its record.
func (t *target) checkCluster(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, connect.DefaultWait)
	defer cancel()
	cannotSkip := func(x *host.Config) bool { return !x.Chaos || !x.KeepsTime || !host.IsLoopback(x.API.Address()) }
	if slices.ContainsFunc(t.Configs, cannotSkip) {
		t.refuse(`A script must set the clocks ahead, which a cluster from "parley init" or "parley up --chaos" ` +
			`does not allow. Create a cluster in another directory with "parley up", or run without --data.`)
		return
	}
	missing := t.MissingDirectories()
	if len(missing) > 0 {
		t.refuse("A script needs the directories of all nodes. %s.", t.MissingAdvice(missing...))
		return
	}
	n := t.Network(ctx)
	if len(n.Running)+len(n.Paused) == 0 {
		t.trouble = "The cluster is stopped. To start it, run " + t.Command("up", "--detach") + "."
		return
	}
	consistency, faults := node.Linearizable, t.faults(n)
	if faults != "" {
		t.trouble = "A script can start only on a cluster without faults.\n" + faults
		consistency = node.Local // enough to find the other reasons
	}
	t.checkElections(n)
	t.checkPauses()
	if err := t.readRecord(ctx, consistency); err != nil && t.trouble == "" {
		t.trouble = fmt.Sprintf("Cannot read the record: %v. To see why, run %s.", err, t.Command("status"))
	}
}

func (t *target) checkPauses() {
	if !t.source.HasStep(model.FaultPause) {
		return
	}
	for _, config := range t.conference.Configs {
		if err := t.conference.CanPause(config); err != nil {
			t.refuse("The file pauses a node: %v.", err)
		}
	}
}

// firstRaftTerm is the Raft term of a new cluster's first leader.
const firstRaftTerm = 2

func (t *target) checkElections(n *host.Network) {
	capitals := t.source.Charter.Capitals
	first := slices.IndexFunc(capitals, func(c terms.Capital) bool { return c.VotesInRaft() })
	hasLaterTerm := slices.ContainsFunc(n.Machines(), func(x host.Machine) bool { return x.RaftTerm > firstRaftTerm })
	if !hasLaterTerm && first >= 0 && n.Leader == capitals[first].ID {
		return
	}
	for _, e := range claimsOf(t.source.Scenario) {
		if e.Elections != nil || e.Raft != nil && e.Raft.Term != nil {
			t.refuse("%s counts Raft terms or elections, but this cluster has had elections of its own. "+
				"Remove that condition, or run without --data.", placeOf(t.source.Scenario, e.Pos))
		}
	}
}

// readRecord sets t.state, unless the runner could not follow the record.
func (t *target) readRecord(ctx context.Context, consistency node.Consistency) error {
	isTriedOrSigned := func(s *terms.Submission, key []byte) bool { return len(s.Signature) == 0 || s.SignedBy(key) }
	state := terms.New(terms.Options{NoHashes: true, Verify: isTriedOrSigned})
	index, canFollow := uint64(0), true
	err := t.EachMove(ctx, 1, consistency, func(x *terms.Entry) error {
		result := state.Apply(&x.Move)
		canFollow = canFollow && result.Sequence == x.Result.Sequence && x.Index > index
		index = x.Index
		return nil
	})
	switch {
	case err != nil:
		return err
	case state.Charter() == nil:
		return errors.New("it is still empty")
	case canFollow:
		t.state = state
	default:
		t.refuse("The record was restored or has batched moves, which a script cannot follow. "+
			"To start over, run %s.", t.startOver())
	}
	return nil
}

// checkRecord compares the file with what the cluster has done before.
func (t *target) checkRecord() {
	hasPolicies := slices.ContainsFunc(t.source.Parties, func(p model.Party) bool { return p.Policy != nil })
	var taken []string
	for _, p := range t.state.Plans() {
		if t.isInFile(p.ID) {
			taken = append(taken, fmt.Sprintf("the plan %s (%s)", p.ID, p.Outcome))
		} else if p.Outcome == terms.Open && hasPolicies {
			t.refuse("The file's policies would vote on %s, which is not in the file. Finish that vote first.", p.ID)
		}
	}
	if taken != nil {
		t.refuse("The cluster already has %s, and a script cannot propose or vote on an earlier plan. "+
			"Use a new name in the file, or start over with %s.", console.And(taken), t.startOver())
	}
	ids := console.CapitalIDs(t.state.Charter())
	if len(ids) != len(t.conference.Charter.Capitals) || slices.ContainsFunc(ids, t.state.IsExpelled) {
		t.refuse("The cluster's members have changed, so the run cannot be simulated first. "+
			"To start over, run %s.", t.startOver())
	}
	for _, id := range ids {
		if t.state.HasLeft(id) && !t.state.IsExpelled(id) {
			t.refuse("%s has left the talks, so the run cannot be simulated first. To bring it back, run %s.",
				t.state.Charter().Name(id), t.Command("return", advice.Flag("as", id)...))
		}
	}
	if len(t.state.Pledges()) > 0 {
		t.refuse("The record has pledges, so the run cannot be simulated first. To start over, run %s.", t.startOver())
	}
}

func (t *target) isInFile(plan string) bool { return t.source.Plan(scenarios.IDFrom(plan)) != nil }
