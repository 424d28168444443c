package releases

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// seatingRound is the round of testLongRecord after which london becomes a voter.
const seatingRound = 15

// testLongRecord compares state hashes over 100 plans with the last release in which no plan is dormant.
func testLongRecord(t *testing.T, release, present version) {
	founder := newUser(t, release)
	file := filepath.Join(founder.folder, "talks.yaml")
	scenario, err := os.ReadFile(file)
	check(t, err)
	// If one consent adopts a plan, the other voter can join late.
	check(t, os.WriteFile(file, bytes.Replace(scenario, []byte("unanimous: true"), []byte("yes: 1"), 1), 0o600))
	c := clusterOf(founder)
	c.replace(present, "kyiv")
	for round := range 20 {
		c.negotiateFivePlans(round)
		switch round {
		case 5:
			c.support(terms.Move{Verb: terms.VerbLeave}, "moscow")
			c.support(terms.Move{Verb: terms.VerbReturn}, "moscow")
		case 10:
			c.do("backup -o long.backup --data talks --wait " + patience.String())
			for _, id := range capitals {
				c.stop(id, os.Kill)
				check(t, os.RemoveAll(c.path(id, "data")))
			}
			user{present, t, c.folder}.do("restore long.backup --data talks")
			c.replace(release, "kyiv")
			c.replace(present, "moscow", "london")
		case seatingRound:
			config, err := host.LoadConfig(c.path("kyiv", "config.json"))
			check(t, err)
			charter, err := config.LoadCharter()
			check(t, err)
			seating := &terms.Seating{Seats: charter.SeatsOf("kyiv")}
			c.support(terms.Move{Verb: terms.VerbAdmit, Admit: charter.Capital("london"), Seating: seating}, "kyiv", "moscow")
		}
		c.checkAll()
	}
	state, err := c.at("london").State(t.Context(), node.Linearizable)
	check(t, err)
	extendedAndReplaced := 0
	for _, v := range state.Plans {
		if v.Agreement != nil && v.Agreement.Extensions == 1 && v.Agreement.Status == terms.Expired {
			extendedAndReplaced++
		}
	}
	if extendedAndReplaced != 20 {
		t.Errorf("%d agreements were extended and then replaced, want one in each of the 20 rounds", extendedAndReplaced)
	}
}

// negotiateFivePlans records a late join, an extension, a condition on another plan, a replacement and a withdrawal.
func (c *cluster) negotiateFivePlans(round int) {
	id := func(name string) string { return fmt.Sprint(name, "-", round) }
	propose := func(name string, d terms.Draft) {
		d.Procedure = "plan"
		c.support(terms.Move{Verb: terms.VerbPropose, Plan: id(name), Draft: &d, NoConsent: name == "dropped"}, "kyiv")
	}
	propose("truce", terms.Draft{Lasts: 30 * terms.Day})
	propose("aid", terms.Draft{Requires: []terms.Condition{{Plan: id("border"), Is: string(terms.Adopted)}}})
	propose("dropped", terms.Draft{})
	c.support(terms.Move{Verb: terms.VerbConsent, Plan: id("truce")}, "moscow")
	voters := []string{"kyiv", "moscow"}
	if round > seatingRound {
		voters = capitals
	}
	c.support(terms.Move{Verb: terms.VerbExtend, Plan: id("truce"), For: terms.Day}, voters...)
	propose("peace", terms.Draft{Replaces: []string{id("truce")}})
	propose("border", terms.Draft{})
	c.support(terms.Move{Verb: terms.VerbWithdraw, Plan: id("dropped")}, "kyiv")
	c.support(terms.Move{Verb: terms.VerbConsent, Plan: id("peace")}, "moscow")
}
