//go:build !short

package api_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// Kyiv consents to a plan in a running cluster, such as one that `parley up --data talks` has started.
func ExampleClient() {
	talks, stop := startTalks() // a folder like that of parley up, with the plan "truce" on the table
	defer stop()

	config, err := host.LoadConfig(filepath.Join(talks, "kyiv", "config.json"))
	if err != nil {
		log.Fatal(err)
	}
	cluster, err := config.Client() // uses Kyiv's certificate
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close()
	kyiv := cluster.OwnInterface()

	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	answer, err := kyiv.SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbConsent, Plan: "truce", Version: 1})
	if err != nil { // technical; if answer.MayBeRecorded, submit the move again with answer.Number
		log.Fatal(err)
	}
	if answer.Outcome == node.Refused { // political
		fmt.Println("refused:", answer.Reason)
	}
	read, err := kyiv.Plan(ctx, "truce", node.Linearizable)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(read.Plan.Outcome)
	// Output: adopted
}

// startTalks runs a conference of Kyiv alone in this process, and proposes a plan.
func startTalks() (folder string, stop func()) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	folder, err := os.MkdirTemp("", "talks")
	check(err)
	addresses, err := host.Loopback([]string{"kyiv"})
	check(err)
	signing := terms.Stage{Name: "signing", Members: []string{"kyiv"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	conference, err := host.CreateConference(folder, &terms.Charter{
		Conference: "talks",
		Capitals:   []terms.Capital{{ID: "kyiv", Name: "Kyiv", Role: terms.Belligerent}},
		Procedures: []terms.Procedure{{Name: "talks", Stages: []terms.Stage{signing}}},
	}, nil, addresses, false)
	check(err)
	kyiv, err := host.Start(ctx, conference.Configs[0], host.Options{Memory: true})
	check(err)
	check(conference.AwaitWritable(ctx))
	client, err := conference.Client()
	check(err)
	defer client.Close()
	_, err = client.OwnInterface().SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbPropose, Plan: "truce", Draft: &terms.Draft{Procedure: "talks"}, NoConsent: true})
	check(err)
	return folder, func() {
		check(kyiv.Close(context.Background()))
		check(os.RemoveAll(folder))
	}
}
