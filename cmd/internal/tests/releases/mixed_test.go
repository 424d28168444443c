package releases

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// sequences is the number of random upgrades. atOnce clusters run at the same time, because they
// mostly wait for elections.
const sequences, atOnce = 50, 5

// testMixed runs clusters of the present version and of the releases that can connect to it: oldest
// cannot read months, calendar can, vouching also reads moves that vouch, and latest is the last release.
func testMixed(t *testing.T, oldest, calendar, vouching, latest, present version) {
	var work sync.WaitGroup
	free := make(chan struct{}, atOnce)
	run := func(name string, test func(*testing.T)) {
		free <- struct{}{}
		work.Go(func() { t.Run(name, test); <-free })
	}
	for name, release := range map[string]version{"oldest": oldest, "calendar": calendar, "vouching": vouching, "latest": latest} {
		run("one by one from the "+name, func(t *testing.T) { testOneByOne(t, release, present, release != oldest) })
	}
	run("three versions", func(t *testing.T) { testThreeVersions(t, oldest, calendar, present) })
	run("back while down", func(t *testing.T) { testBackWhileDown(t, oldest, present) })
	run("harm that is done", func(t *testing.T) { testHarmThatIsDone(t, oldest, calendar, present) })
	run("an older edition", func(t *testing.T) { testOlderEdition(t, oldest, present) })
	for seed := range uint64(sequences) {
		run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			testSequence(t, seed, []version{oldest, calendar, vouching, latest}[seed%4], present)
		})
	}
	work.Wait()
}

// testMixedWithLatest is the part of testMixed that needs no other release.
func testMixedWithLatest(t *testing.T, latest, present version) {
	t.Run("one by one from the latest", func(t *testing.T) { testOneByOne(t, latest, present, true) })
	for seed := uint64(3); seed < depth.Cases(uint64(sequences)); seed += 4 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { testSequence(t, seed, latest, present) })
	}
}

func testOneByOne(t *testing.T, release, present version, readsMonths bool) {
	c := newCluster(t, release)
	for _, upgraded := range []int{1, 2} {
		c.replace(present, capitals[upgraded-1])
		for _, leader := range []string{"kyiv", "london"} {
			c.chair(leader)
			c.mustRecord("london", false)
			if c.mustRecord("kyiv", readsMonths); !readsMonths {
				c.mustWaitFor("kyiv", capitals[upgraded:]...)
			}
		}
		c.checkAll()
		for _, id := range capitals {
			c.snapshot(id)
		}
	}
	c.replace(release, "moscow") // the way back is still open
	c.checkAll()

	c.replace(present, "moscow")
	c.stop("london", os.Kill)
	if c.replace(present, "kyiv"); !readsMonths { // it remembers what london ran
		c.mustWaitFor("kyiv", "london")
	}
	c.replace(present, "london")
	c.mustRecord("london", true)
	c.checkAll()
	for _, id := range capitals {
		c.stop(id, os.Interrupt)
	}
	for _, id := range capitals {
		if !c.start(id, release) {
			c.replace(present, id)
		}
	}
	c.checkAll()
}

// testThreeVersions has a leader that reads months, and would send them to one that does not.
func testThreeVersions(t *testing.T, oldest, calendar, present version) {
	c := newCluster(t, oldest)
	c.replace(present, "kyiv")
	c.replace(calendar, "moscow")
	c.chair("moscow")
	c.mustWaitFor("kyiv", "london")
	c.chair("kyiv")
	if err := c.submit("moscow", true, glance); err == nil {
		t.Error("the leader has taken a move that london cannot read")
	}
	c.replace(calendar, "london")
	c.chair("kyiv")
	c.mustRecord("moscow", true)
	c.checkAll()
}

// testBackWhileDown starts an older program at a member that the others count as upgraded.
func testBackWhileDown(t *testing.T, oldest, present version) {
	c := newCluster(t, oldest)
	c.replace(present, capitals...)
	c.checkAll()
	c.stop("london", os.Interrupt)
	c.mustRecord("kyiv", true)
	c.snapshot("kyiv")
	c.replace(oldest, "london")
	c.await("the leader notices", func(context.Context) error {
		kyiv, _ := os.ReadFile(c.path("kyiv", "log"))
		moscow, _ := os.ReadFile(c.path("moscow", "log"))
		if !strings.Contains(string(kyiv)+string(moscow), "london must be upgraded") {
			return errors.New("no log says that london must be upgraded")
		}
		return nil
	})
	c.mustRecord("moscow", false)
	ctx, cancel := context.WithTimeout(t.Context(), glance)
	defer cancel()
	if c.checkRecord(ctx, "london") == nil {
		t.Error("london serves reads")
	}
	c.replace(present, "london")
	c.checkAll()
}

// testHarmThatIsDone upgrades the only node that has a move, which the other two have skipped.
func testHarmThatIsDone(t *testing.T, oldest, calendar, present version) {
	c := newCluster(t, oldest)
	c.replace(calendar, "kyiv")
	c.chair("kyiv")
	c.mustRecord("kyiv", true)
	c.stop("kyiv", os.Kill) // before it can repair itself
	c.replace(present, "kyiv")
	if c.stop("kyiv", os.Interrupt); c.start("kyiv", oldest) {
		t.Fatal("a release starts with a data folder whose entries it skips")
	}
	c.replace(present, "kyiv")
	c.mustRecord("moscow", false)
	c.mustWaitFor("kyiv", "moscow", "london")
	c.await("the status shows the fork", func(context.Context) error {
		if out, _, status := (user{present, t, c.folder}).try("status", "--data", "talks"); status != 1 {
			return fmt.Errorf("status %d:\n%s", status, out)
		}
		return nil
	})
	c.replace(present, "moscow", "london")
	c.checkAll()
}

func testOlderEdition(t *testing.T, oldest, present version) {
	c := newCluster(t, oldest)
	c.replace(present, "kyiv")
	c.chair("moscow")
	c.checkAll()
	answer, err := c.at("kyiv").SubmitUntilKnown(t.Context(), terms.Move{Verb: terms.VerbExtend, Step: "pull", For: terms.Day})
	if err != nil || answer.Outcome != node.Refused || answer.Sequence != 0 || !strings.Contains(answer.Reason, "rules version 2") {
		t.Errorf("more time for a step: %+v, %v; want a refusal that is not in the record", answer, err)
	}
	now := user{present, t, c.folder}
	out, _, status := now.try(strings.Fields("extend plan-1 --for 3mo --as kyiv --data talks")...)
	if out = strings.Join(strings.Fields(out), " "); status != 3 || !strings.HasPrefix(out, "NOT RECORDED") || !strings.HasSuffix(out, "moscow and london, then send the move again.") {
		t.Errorf("a move with months: status %d: %s", status, out)
	}
	for command, wants := range map[string][]string{
		"status":        {"Rules version: 2", "May need an upgrade: moscow, london."},
		"status --json": {`"edition"`, `"not_upgraded"`},
	} {
		out := now.do(command + " --data talks")
		for _, want := range wants {
			if !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
				t.Errorf("parley %s does not say %q:\n%s", command, want, out)
			}
		}
	}
}

// testSequence replaces nodes in random order, forward and back, between random moves.
func testSequence(t *testing.T, seed uint64, release, present version) {
	random, c := rand.New(rand.NewPCG(seed, 0)), newCluster(t, release)
	bring := func(id string, v version) {
		if !c.start(id, v) {
			t.Logf("%s cannot go back", id)
			c.replace(present, id)
		}
	}
	down := ""
	for range 16 {
		id, step := capitals[random.IntN(len(capitals))], random.IntN(10)
		next, signal := []version{present, present, release}[random.IntN(3)], []os.Signal{os.Interrupt, os.Kill}[random.IntN(2)]
		ctx, cancel := context.WithTimeout(t.Context(), glance)
		switch {
		case id == down || step < 4:
			t.Logf("%s runs the present version: %t", id, next == present)
			c.stop(id, signal)
			if bring(id, next); id == down {
				down = ""
			}
		case step < 7:
			newWords := random.IntN(2) == 0
			err := c.submit(id, newWords, 2*glance)
			t.Logf("%s makes move %d (new words: %t): %v", id, c.moves, newWords, err)
			for _, id := range capitals {
				if c.runs(id) {
					_ = c.checkRecord(ctx, id) // a node need not serve reads
				}
			}
		case step == 7:
			_, err := c.clients[id].MakeLeader(ctx, id)
			t.Logf("%s leads: %v", id, err)
		case step == 8:
			_, err := c.at(id).Snapshot(ctx)
			t.Logf("%s writes a snapshot: %v", id, err)
		case down == "":
			t.Logf("%s is down", id)
			c.stop(id, signal)
			down = id
		}
		cancel()
	}
	for _, id := range capitals {
		if !c.runs(id) || c.nodes[id].version != present {
			c.replace(present, id)
		}
	}
	c.mustRecord("kyiv", true)
	c.checkAll()
}
