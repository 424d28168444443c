package releases

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// testReplacement replaces an agreement in a cluster of the last release that cannot do that.
func testReplacement(t *testing.T, release, present version) {
	c := newCluster(t, release)
	then, now := c.user, user{present, t, c.folder}
	cluster := " --data talks --wait " + patience.String()
	proposePeace := func() error {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		draft := &terms.Draft{Procedure: "plan", Replaces: []string{"truce"}}
		_, err := c.at("kyiv").SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbPropose, Plan: "peace", Draft: draft})
		return err
	}
	mustWait := func() {
		t.Helper()
		err := proposePeace()
		waits := errors.Is(err, node.ErrNotRecorded) && errors.Is(err, node.ErrMustUpgrade)
		if !waits || !strings.Contains(err.Error(), "Upgrade and start london,") {
			t.Fatalf("the proposal: %v; want that it is not recorded, and that london must upgrade", err)
		}
		c.mustRecord("kyiv", true)
	}

	then.do("propose truce --as kyiv" + cluster)
	then.do("consent truce --as moscow" + cluster)
	c.replace(present, "kyiv", "moscow")
	for _, leader := range []string{"london", "moscow"} {
		c.chair(leader)
		c.mustRecord("london", true)
		c.checkAll()
		mustWait()
	}
	if out, _, _ := now.try("status", "--data", "talks"); !strings.Contains(out, "May need an upgrade: london.") {
		t.Errorf("the status does not name london:\n%s", out)
	}
	c.stop("london", os.Interrupt)
	mustWait()

	// An upgrade alone changes no format.
	c.replace(present, "london")
	c.mustRecord("london", true)
	c.snapshot("london")
	now.do("backup -o before.backup" + cluster)
	then.do("verify before.backup")
	c.replace(release, "london")
	c.checkAll()

	c.replace(present, "london")
	c.await("the proposal is recorded", func(context.Context) error { return proposePeace() })
	now.do("consent peace --as moscow" + cluster)
	now.do("backup -o after.backup" + cluster)
	now.do("verify after.backup")
	then.mustRefuse("verify after.backup", "format version 5")
	checkAndStop := func() {
		t.Helper()
		c.checkAll()
		if out := now.do("plans --json" + cluster); !strings.Contains(fmt.Sprint(decode(t, out)), "replaced_by:peace") {
			t.Errorf("no agreement was replaced by peace:\n%s", out)
		}
		for _, id := range capitals {
			c.stop(id, os.Kill)
			then.mustRefuse("node --config talks/"+id+"/config.json", "its format is 6")
		}
	}
	checkAndStop()

	for _, id := range capitals {
		check(t, os.RemoveAll(c.path(id, "data")))
	}
	now.do("restore after.backup --data talks")
	then.mustRefuse("node --config talks/london/config.json", "its format is 6")
	c.replace(present, capitals...)
	c.mustRecord("london", true)
	checkAndStop()
}
