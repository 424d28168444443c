//go:build unix

package cluster

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const damTalks = `scenario: dam
capitals: [north, south, isle, lake, hill]
terms: {flow: {quantity: 1..99}}
procedure:
  stages:
    - {name: experts, members: [isle, lake, hill], rule: majority, window: 2d, silence: consent}
    - {name: leaders, members: [north, south, isle], rule: majority, veto: [south], window: 3d, silence: consent}
plans:
  deal: {terms: {flow: 50}, lasts: 30d}
`

// upOfText starts a local cluster for the text of a scenario.
func upOfText(t *testing.T, text string) harness.LocalCluster {
	file := filepath.Join(t.TempDir(), "dam.yaml")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return upOf(t, file)
}

// drawStory returns commands for damTalks. A capital that a fault has hit gives up soon.
func drawStory(seed uint64) []string {
	random := rand.New(rand.NewPCG(seed, 9))
	pick := func(words ...string) string { return words[random.IntN(len(words))] }
	ids := []string{"north", "south", "isle", "lake", "hill"}
	move := func(by string) string {
		amendment := fmt.Sprintf("amend deal --set flow=%d", 1+random.IntN(49))
		return pick("consent deal", "consent deal", "object deal", "veto deal", "abstain deal", amendment) + " --as " + by
	}
	story := []string{"propose deal --as hill"}
	for range 2 {
		random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
		partition := "partition " + strings.Join(ids[:2], ",") + " " + strings.Join(ids[2:], ",")
		fault, repair := pick(partition, "isolate "+ids[0]), "heal"
		if random.IntN(3) == 0 {
			fault, repair = "crash "+ids[0], "restart"
		}
		story = append(story, move(ids[1]), fault, move(ids[0])+" --wait 1s", move(ids[2]))
		story = append(story, pick("skip", "skip", "skip 1d"), move(ids[3]), repair)
	}
	return append(story, pick("skip", "skip 1h"), move(ids[4]))
}

// fatesIn returns the outcome, the text and the bound parties of the plans in some JSON.
func fatesIn(t *testing.T, output string) string {
	var all struct {
		Plans []struct {
			ID, Outcome string
			Terms       any
			Agreement   struct{ Bound []string }
		}
	}
	if err := json.Unmarshal([]byte(output), &all); err != nil || len(all.Plans) == 0 {
		t.Fatalf("no plans (%v) in %s", err, output)
	}
	return fmt.Sprint(all.Plans)
}

func TestTypedStoriesAreKept(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for seed := range depth.Cases(uint64(10)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			m := upOfText(t, damTalks)
			for _, command := range drawStory(seed) {
				status, _ := m.Try(strings.Fields(command)...)
				t.Log(status, command)
			}
			file := filepath.Join(t.TempDir(), "typed.yaml")
			m.Want(0, "record --keep "+file, "2 faults", "outcome matches the cluster's")
			played, _ := harness.RunParley(t, 0, "run", file, "--json")
			typed := `{"plans": ` + m.Want(0, "plans --json") + "}"
			if got, want := fatesIn(t, played), fatesIn(t, typed); got != want {
				t.Errorf("the file gives %s, and the cluster has %s", got, want)
			}
		})
	}
}
