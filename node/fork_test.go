package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
)

// copyStores copies the stores of a capital into memory. It leaves out older snapshots and the
// capital's role in Raft.
func copyStores(t *testing.T, s storage.Stores) storage.Stores {
	t.Helper()
	copied := storage.Memory()
	first, _ := s.Log.FirstIndex() // memory never fails
	last, _ := s.Log.LastIndex()
	for i := max(first, 1); i <= last; i++ {
		var entry raft.Log
		if err := errors.Join(s.Log.GetLog(i, &entry), copied.Log.StoreLog(&entry)); err != nil {
			t.Fatal(err)
		}
	}
	for _, key := range []string{keyRaftTerm, keyVoteTerm, keyApplied} {
		if v, err := s.Stable.GetUint64([]byte(key)); err == nil {
			_ = copied.Stable.SetUint64([]byte(key), v)
		}
	}
	for _, key := range []string{keyVoteFor, "parley/history", "parley/restored", "parley/reason"} {
		if v, err := s.Stable.Get([]byte(key)); err == nil {
			_ = copied.Stable.Set([]byte(key), v)
		}
	}
	if latest, _ := s.LatestSnapshot(); latest != nil {
		_, content, err := s.Snapshots.Open(latest.ID)
		if err != nil {
			t.Fatal(err)
		}
		sink, err := copied.Snapshots.Create(latest.Version, latest.Index, latest.Term, latest.Configuration, latest.ConfigurationIndex, nil)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.Copy(sink, content); err != nil {
			t.Fatal(err)
		}
		if err := sink.Close(); err != nil {
			t.Fatal(err)
		}
	}
	return copied
}

// keyApplied is the key of the last applied log index in the stable store.
const keyApplied = "parley/applied"

func (c *cluster) copyAll(t *testing.T) map[string]storage.Stores {
	copies := map[string]storage.Stores{}
	for id, s := range c.stores {
		copies[id] = copyStores(t, s)
	}
	return copies
}

// runAndSay starts all capitals, submits statements of one capital, and stops all capitals.
func (c *cluster) runAndSay(id, text string, times int) {
	c.t.Helper()
	c.start()
	c.makeLeader(id)
	for i := range times {
		c.say(id, fmt.Sprint(text, i))
	}
	c.waitSynced()
	c.stop()
}

// forkedCluster returns three stopped capitals whose records differ:
//   - kyiv and london have statements that begin with "second". The parameter "second" says
//     how many.
//   - moscow has other statements, which begin with "first". To make them, it was started as often
//     as the parameter "starts" says. The parameter "first" is the number of statements for each
//     start. Each start also raised the Raft term of moscow.
func forkedCluster(t *testing.T, starts, first, second int) *cluster {
	c := newCluster(t, "kyiv", "london", "moscow")
	c.changeConfig = func(cfg *Config) { cfg.CompareInterval, cfg.OnApply = 2*time.Second, nil }
	c.start()
	c.makeLeader("kyiv")
	c.foundConference()
	c.waitSynced()
	c.stop()
	copies := c.copyAll(t)
	for range starts {
		c.runAndSay("moscow", "first", first)
	}
	moscow := c.stores["moscow"]
	c.stores = copies
	c.runAndSay("kyiv", "second", second)
	c.stores["moscow"] = moscow
	return c
}

// TestForkedCapital checks that a capital stops Raft if a majority has another record. When it
// starts again with empty stores, it receives the record of the others.
func TestForkedCapital(t *testing.T) {
	for _, moves := range [][2]int{{1, 1}, {1, 5}, {5, 1}, {40, 3}} {
		t.Run(fmt.Sprintf("moscow-has-%d-others-have-%d", moves[0], moves[1]), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := forkedCluster(t, 1, moves[0], moves[1])
				c.start()
				defer c.stop()
				moscow := c.nodes["moscow"]
				select {
				case <-moscow.Forked():
				case <-time.After(time.Minute):
					t.Fatalf("after a minute, moscow has not stopped Raft: %+v", moscow.Stats())
				}
				for _, consistency := range []Consistency{Local, Linearizable} {
					if _, err := moscow.Read(t.Context(), consistency, nil); !errors.Is(err, ErrForked) {
						t.Errorf("a read at moscow returned the error %v, want ErrForked", err)
					}
				}
				if s := moscow.Stats(); s.Forked == "" || s.State == "Leader" {
					t.Errorf("Stats returned %+v, want a reason in Forked, and another state than Leader", s)
				}
				if err := moscow.Close(context.Background()); err != nil {
					t.Error(err)
				}
				c.remove("moscow")
				c.stores["moscow"] = storage.Memory()
				c.start("moscow")
				c.say("moscow", "after")
				got := strings.Join(c.checkRecords(), " ")
				if strings.Contains(got, "first") || strings.Count(got, "second") != moves[1] || !strings.HasSuffix(got, "after") {
					t.Errorf("the record has the statements %q, want only %d that begin with \"second\", and then \"after\"", got, moves[1])
				}
			})
		})
	}
}

// TestForkWithoutAMajority checks that two capitals with different records refuse reads, but do not
// stop Raft. When the third capital runs, a majority has the same record. Then only the capital
// with another record stops Raft.
func TestForkWithoutAMajority(t *testing.T) {
	for _, moves := range [][2]int{{2, 2}, {1, 5}, {5, 1}} {
		synctest.Test(t, func(t *testing.T) { testForkWithoutAMajority(t, moves[0], moves[1]) })
	}
}

func testForkWithoutAMajority(t *testing.T, first, second int) {
	c := forkedCluster(t, 1, first, second)
	c.start("kyiv", "moscow")
	defer c.stop()
	c.await("kyiv and moscow to refuse reads", func() bool {
		return c.nodes["kyiv"].Stats().Forked != "" && c.nodes["moscow"].Stats().Forked != ""
	})
	if _, err := c.nodes["kyiv"].Read(t.Context(), Local, nil); !errors.Is(err, ErrForked) || !strings.Contains(err.Error(), "parley restore") {
		t.Errorf("a read at kyiv returned the error %v, want ErrForked with the command parley restore", err)
	}
	time.Sleep(time.Minute)
	select {
	case <-c.nodes["kyiv"].Forked():
		t.Error("kyiv stopped Raft, but no majority has another record")
	case <-c.nodes["moscow"].Forked():
		t.Error("moscow stopped Raft, but no majority has another record")
	default:
	}
	c.start("london")
	<-c.nodes["moscow"].Forked()
	c.await("kyiv to serve reads again", func() bool { return c.nodes["kyiv"].Stats().Forked == "" })
}

// TestForkedLeader checks that a leader stops Raft if its log lacks moves that the others have
// applied, and that the others keep these moves. moscow is elected because its Raft term is higher.
// Its stored applied index is 0, so its record is empty at first, and only its log differs.
func TestForkedLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := forkedCluster(t, 5, 1, 9)
		_ = c.stores["moscow"].Stable.SetUint64([]byte(keyApplied), 0)
		c.start()
		defer c.stop()
		select {
		case <-c.nodes["moscow"].Forked():
		case <-time.After(time.Minute):
			t.Fatalf("after a minute, moscow has not stopped Raft: %+v", c.nodes["moscow"].Stats())
		}
		c.say("london", "after")
		c.stop()
		c.start("kyiv", "london") // their stores must have the moves, too
		if got := c.checkRecords(); len(got) != 10 || got[8] != "second8" || got[9] != "after" {
			t.Errorf("the record has the statements %q, want second0 to second8, and then \"after\"", got)
		}
	})
}

// A restored node can enter the new history while it waits for the answers that tell it that the others have begun.
func TestANodeThatHasEnteredTheHistoryWasNotRestoredAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := forkedCluster(t, 1, 1, 1)
		c.start("kyiv", "london")
		defer c.stop()
		c.say("london", "after")
		london := c.nodes["london"]
		if err := london.stopIfRestoredAlone([]string{"kyiv"}); err != nil || london.Stats().Forked != "" {
			t.Errorf("got the error %v, and london has forked with the reason %q", err, london.Stats().Forked)
		}
	})
}
