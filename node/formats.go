package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/internal/format"
	"github.com/parley-sim/parley/node/terms"
)

// Capitals upgrade one at a time. So an entry gets into the log only if the programs of all members
// read its format. Every capital that a move passes checks this, because each may know of another
// downgrade. docs/engineers/upgrade.md has the view of an operator, and DESIGN.md the other guards.

// Programs knows up to which format of log entries the other capitals' programs read.
type Programs interface {
	// Reads returns the format of the program that a capital ran last, and whether the capital has
	// been seen at all. If not, it returns the lowest format that is possible.
	Reads(capital string) (format int, seen bool)

	// Refresh asks the capitals what they run, and what they know about the others.
	Refresh(ctx context.Context, capitals []string)
}

var (
	// ErrMustUpgrade: the move was not given to Raft, because the program of a member could not
	// read it. The error also wraps ErrNotRecorded or, if an earlier copy may be recorded, ErrUnknown.
	ErrMustUpgrade = errors.New("a node must be upgraded before this move can be recorded")

	// ErrOutdated: the record has an entry of a later version of Parley. This capital has stopped
	// before that entry. It serves no reads and takes no part in Raft until it is upgraded.
	ErrOutdated = format.ErrLater
)

// refusedFormat marks a reply or a receipt that leads to ErrMustUpgrade. It is never in the record.
const refusedFormat terms.Refusal = "must-upgrade"

// newestFormat returns the highest format that this program reads, of those that the cluster can have.
func (n *Node) newestFormat() int { return max(format.NewestMove, n.fsm.Format()) }

// commonFormat returns the highest format that new entries may have: the lowest that a member reads.
// But a format that is in the record stays, because a member that goes back then is cut off anyway.
func (n *Node) commonFormat() int {
	common := n.newestFormat()
	for _, id := range n.membersBelow(n.newestFormat()) {
		reads, _ := n.cfg.Programs.Reads(id)
		common = min(common, reads)
	}
	return max(common, n.fsm.Format())
}

// otherMembers returns the capitals that receive the log, except this one.
func (n *Node) otherMembers() (ids []string) {
	n.fsm.View(func(s *terms.State) {
		for _, c := range s.Members() {
			ids = append(ids, c.ID)
		}
	})
	if ids == nil && n.cfg.Links != nil { // this capital does not have the record yet
		ids = n.cfg.Links.Peers()
	}
	return n.others(ids)
}

// membersBelow returns the other members whose programs do not read a format.
func (n *Node) membersBelow(needed int) []string {
	if n.cfg.Programs == nil {
		return nil
	}
	return slices.DeleteFunc(n.otherMembers(), func(id string) bool {
		reads, _ := n.cfg.Programs.Reads(id)
		return reads >= needed
	})
}

// notUpgraded returns the members that may need an upgrade. It leaves out those of a new cluster that
// have only not started yet.
func (n *Node) notUpgraded() []string {
	return slices.DeleteFunc(n.membersBelow(n.newestFormat()), func(id string) bool {
		_, seen := n.cfg.Programs.Reads(id)
		return !seen
	})
}

// refreshFormats asks the members what they run.
func (n *Node) refreshFormats(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, compareTimeout)
	defer cancel()
	n.cfg.Programs.Refresh(ctx, n.otherMembers())
}

// awaitUpgrades calls refreshFormats as long as some member is not known to read the newest format.
func (n *Node) awaitUpgrades(ctx context.Context) {
	if len(n.membersBelow(n.newestFormat())) > 0 {
		n.refreshFormats(ctx)
	}
}

// checkFormat returns an error that names who must upgrade, if an entry must not get into the log.
func (n *Node) checkFormat(ctx context.Context, entry []byte) error {
	needed := format.Of(entry)
	switch {
	case needed > format.Newest:
		return fmt.Errorf("the move comes from a later version of Parley, and %s cannot read it; upgrade %[1]s, "+
			"and send the move again", n.cfg.ID)
	case needed == format.Oldest, n.cfg.Programs == nil:
		return nil
	case needed <= n.fsm.Format(): // see commonFormat
		return nil
	case format.CharterIn(entry) != nil: // each capital has read the charter from its own folder
		return nil
	}
	n.refreshFormats(ctx) // do not rely on old news: the first entry of a format ends the way back
	below := n.membersBelow(needed)
	if len(below) == 0 {
		return nil
	}
	unseen := slices.DeleteFunc(slices.Clone(below), func(id string) bool {
		_, seen := n.cfg.Programs.Reads(id)
		return seen
	})
	text := fmt.Sprintf("the move needs a newer version of Parley at %s. Upgrade and start %[1]s, then send the move again", strings.Join(below, " and "))
	if len(unseen) > 0 {
		text += fmt.Sprintf(". The version running at %s is unknown, so the oldest is assumed", strings.Join(unseen, " and "))
	}
	return errors.New(text)
}

// mustUpgrade returns the reply for an error of checkFormat. It is no answer, because earlier
// releases would show a refusal as a decision of the rules.
func mustUpgrade(why error) reply {
	a := failed(notStored, why)
	a.Result = terms.Result{Refused: true, Code: refusedFormat, Reason: a.Reason}
	return a
}

// needsUpgrade reports whether the reply comes from mustUpgrade.
func (a *reply) needsUpgrade() bool { return a.Fate != answered && a.Result.Code == refusedFormat }

// outdated returns an error that wraps ErrOutdated if the state machine has stopped before an entry
// or a snapshot of a later format.
func (n *Node) outdated() error {
	if !n.fsm.Stopped() {
		return nil
	}
	return fault.Errorf(ErrOutdated, "%s must be upgraded: the record contains entries that only a later version of Parley can "+
		"read. Stop %[1]s, replace its binary, and start it with the same data directory", n.cfg.ID)
}

// stopOutdated stops Raft permanently, because a capital that applies nothing must not lead.
func (n *Node) stopOutdated() {
	n.group.run(func() {
		why := n.outdated()
		n.log.Error("this node has stopped serving reads and taking part in Raft: " + fault.Why(why))
		n.stopForGood(why)
	})
}
