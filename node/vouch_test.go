package node

import (
	"math/rand/v2"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

func troops(n int) []terms.Setting {
	return []terms.Setting{{Term: "troops", Value: terms.Quantity(terms.Number(n) * terms.One)}}
}

// clusterWithPlan starts capitals, and lets the first one lead. Their plan stays open, since the last never consents.
func clusterWithPlan(t *testing.T, ids ...string) *cluster {
	c := newCluster(t, ids...)
	c.charter.Terms = []terms.Term{{ID: "troops", Kind: terms.KindQuantity, Max: 1000 * terms.One}}
	c.charter.Procedures[0].Stages[0].Rule = terms.Rule{Kind: terms.RuleUnanimous}
	c.start()
	c.makeLeader(ids[0])
	c.foundConference()
	if r := c.submit(ids[0], terms.Move{Verb: terms.VerbPropose, Plan: "truce", Draft: &terms.Draft{Procedure: "plain", Terms: troops(0)}}); r.Outcome != Recorded {
		t.Fatalf("the proposal: %+v", r)
	}
	return c
}

// TestAnswersVouchForTheirText lets capitals answer while another amends, each at random moments.
func TestAnswersVouchForTheirText(t *testing.T) {
	for seed := range uint64(3) {
		synctest.Test(t, func(t *testing.T) {
			c := clusterWithPlan(t, "kyiv", "london", "moscow", "paris")
			defer c.stop()
			var all sync.WaitGroup
			for i, id := range c.ids[:3] {
				r := rand.New(rand.NewPCG(seed, uint64(i)))
				all.Go(func() {
					for n := 1; n <= 15; n++ {
						time.Sleep(time.Duration(r.IntN(80_000_000)))
						m := terms.Move{Verb: terms.VerbConsent, Plan: "truce", Text: strconv.Itoa(n)}
						if i == int(seed) {
							m.Verb, m.Set = terms.VerbAmend, troops(n)
						}
						if r, err := c.nodes[id].Submit(withTimeout(t, time.Minute), m); err != nil || r.Outcome != Recorded {
							t.Errorf("seed %d: %s got %+v, %v, want its move recorded", seed, id, r, err)
						}
					}
				})
			}
			all.Wait()
			entries := c.nodes["kyiv"].Record()
			if len(entries) != 2+3*15 {
				t.Errorf("seed %d: the record has %d moves, want each once", seed, len(entries))
			}
			for i := 2; i < len(entries); i++ {
				m, made := entries[i].Move, record.MovesOf(entries[:i]).TextOf("truce").Made.Result.Sequence
				if m.Vouch == nil || m.Vouch.Length < made {
					t.Errorf("seed %d: move %d counts for the text of move %d, but has the vouch %+v", seed, i+1, made, m.Vouch)
				}
			}
		})
	}
}
