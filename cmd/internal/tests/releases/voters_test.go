package releases

import (
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// testVoters changes the voters in clusters of the last release that cannot do that.
func testVoters(t *testing.T, release, present version) {
	t.Run("upgrade", func(t *testing.T) { testVotersAfterUpgrade(t, release, present) })
	t.Run("expulsion", func(t *testing.T) {
		c := newCluster(t, release)
		c.replace(present, "kyiv", "moscow")
		c.chair("london")
		unseat := terms.Move{Verb: terms.VerbExpel, Against: "london", Seating: &terms.Seating{}}
		c.mustWaitForLondon(unseat)
		c.support(terms.Move{Verb: terms.VerbExpel, Against: "london"}, "kyiv", "moscow")
		c.support(unseat, "kyiv", "moscow")
		c.wantVoters("kyiv", "kyiv", "moscow")
	})
}

func testVotersAfterUpgrade(t *testing.T, release, present version) {
	c := newCluster(t, release)
	then, now := c.user, user{present, t, c.folder}
	cluster := " --data talks --wait " + patience.String()
	config, err := host.LoadConfig(c.path("kyiv", "config.json"))
	check(t, err)
	charter, err := config.LoadCharter()
	check(t, err)
	seating := &terms.Seating{Seats: charter.SeatsOf("kyiv")}
	seat := terms.Move{Verb: terms.VerbAdmit, Admit: charter.Capital("london"), Seating: seating}

	c.replace(present, "kyiv", "moscow")
	for _, leader := range []string{"london", "moscow"} {
		c.chair(leader)
		c.mustWaitForLondon(seat)
	}
	c.stop("london", os.Interrupt)
	c.mustWaitForLondon(seat)

	// Neither an upgrade nor a motion without a seating ends the way back.
	c.replace(present, "london")
	c.support(terms.Move{Verb: terms.VerbExpel, Against: "moscow"}, "london")
	c.snapshot("london")
	now.do("backup -o before.backup" + cluster)
	then.do("verify before.backup")
	c.replace(release, "london")
	c.checkAll()

	// The first move with a seating does, before it is carried.
	c.replace(present, "london")
	c.support(seat, "kyiv")
	c.checkAll()
	c.stop("london", os.Interrupt)
	then.mustRefuse("node --config talks/london/config.json", "its format is 7")

	c.support(seat, "moscow")
	c.mustRecord("kyiv", true)
	c.snapshot("kyiv")
	c.snapshot("moscow")
	c.replace(present, "kyiv", "moscow")
	check(t, os.RemoveAll(c.path("london", "data")))
	c.replace(present, "london")
	now.do("backup -o after.backup" + cluster)
	now.do("verify after.backup")
	then.mustRefuse("verify after.backup", "format version 6")
	checkAndWipe := func() {
		t.Helper()
		c.checkAll()
		c.wantVoters("london", "kyiv", "moscow", "london")
		for _, id := range capitals {
			c.stop(id, os.Kill)
			then.mustRefuse("node --config talks/"+id+"/config.json", "its format is 7")
			check(t, os.RemoveAll(c.path(id, "data")))
		}
	}
	checkAndWipe()

	now.do("restore after.backup --data talks")
	then.mustRefuse("node --config talks/london/config.json", "its format is 7")
	c.replace(present, capitals...)
	c.mustRecord("london", true)
	checkAndWipe()
}

// mustWaitForLondon checks that a move of kyiv is not recorded, because london must upgrade.
func (c *cluster) mustWaitForLondon(move terms.Move) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	_, err := c.at("kyiv").SubmitUntilKnown(ctx, move)
	waits := errors.Is(err, node.ErrNotRecorded) && errors.Is(err, node.ErrMustUpgrade)
	if !waits || !strings.Contains(err.Error(), "Upgrade and start london,") {
		c.t.Fatalf("%s: %v; want that it is not recorded, and that london must upgrade", move.Verb, err)
	}
}

// support has some capitals make a move, which the rules must accept.
func (c *cluster) support(move terms.Move, ids ...string) {
	c.t.Helper()
	for _, id := range ids {
		c.await("the move of "+id+" is recorded", func(ctx context.Context) error {
			answer, err := c.at(id).SubmitUntilKnown(ctx, move)
			if err == nil && answer.Outcome != node.Recorded {
				c.t.Fatalf("the move of %s is refused: %s", id, answer.Reason)
			}
			return err
		})
	}
}

// wantVoters checks who votes on new plans, according to a node.
func (c *cluster) wantVoters(at string, want ...string) {
	c.t.Helper()
	c.await(at+" serves its state", func(ctx context.Context) error {
		state, err := c.at(at).State(ctx, node.Linearizable)
		if err == nil && (state.Voting == nil || !slices.Equal(state.Voting[0].Stages[0].Members, want)) {
			c.t.Fatalf("the procedures at %s are %v, want the voters %q", at, state.Voting, want)
		}
		return err
	})
}
