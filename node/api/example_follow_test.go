//go:build !short

package api_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// Three nodes run in this process. The leader stops after a proposal, and the other two go on recording.
func ExampleClient_Follow() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	folder := must(os.MkdirTemp("", "talks"))
	defer os.RemoveAll(folder)

	ids := []string{"north", "south", "isle"}
	vote := terms.Stage{Name: "vote", Members: ids, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	charter := &terms.Charter{
		Conference: "talks",
		Edition:    terms.EditionOpenAgenda.Latest(), // a proposal can have any term
		Procedures: []terms.Procedure{{Name: "talks", Stages: []terms.Stage{vote}}},
	}
	for _, id := range ids {
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: id, Name: id, Role: terms.Belligerent})
	}
	conference := must(host.CreateConference(folder, charter, nil, must(host.Loopback(ids)), false))
	nodes := map[string]*host.Host{}
	for _, config := range conference.Configs {
		nodes[config.Capital] = must(host.Start(ctx, config, host.Options{}))
		defer nodes[config.Capital].Close(ctx)
	}
	check(conference.AwaitWritable(ctx))

	cluster := must(conference.Client())
	defer cluster.Close()
	north, south := cluster.Interfaces(cluster.Peers[0]), cluster.Interfaces(cluster.Peers[1])
	submit := func(by *api.Client, move terms.Move) { must(by.SubmitUntilKnown(ctx, move)) }
	draft := &terms.Draft{Procedure: "talks", Terms: []terms.Setting{{Term: "buffer", Value: terms.Choice("20 km")}}}
	submit(north, terms.Move{Verb: terms.VerbPropose, Plan: "truce", Draft: draft})

	for event, err := range cluster.Interfaces(cluster.Peers...).Follow(ctx, 0) { // changes to another node if one stops
		check(err)
		if event.Move == nil { // an event of Raft, such as an election
			continue
		}
		switch move := event.Move.Move; move.Verb {
		case terms.VerbPropose:
			fmt.Println("proposed:", move.Draft.Terms[0].Term, move.Draft.Terms[0].Value.Choice)
			leader := must(cluster.MakeLeader(ctx, "north")).Leader // so that the output is always the same
			check(nodes[leader].Close(ctx))
			fmt.Println("stopped the leader:", leader)
			submit(south, terms.Move{Verb: terms.VerbConsent, Plan: "truce", Version: 1})
		case terms.VerbConsent:
			fmt.Println("consent from:", move.Capital)
			return
		}
	}
	// Output:
	// proposed: buffer 20 km
	// stopped the leader: north
	// consent from: south
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
