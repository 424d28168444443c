package cluster

import (
	"context"
	"errors"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// capitalClient is a client of a capital's own interface.
type capitalClient struct {
	config *host.Config
	client *api.Client
}

// openCluster opens the conference in a folder. It also returns a client for each capital.
func openCluster(t testing.TB, folder string) (c *host.Conference, all []*capitalClient) {
	t.Helper()
	c, err := host.OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, config := range c.Configs {
		client, err := config.Client()
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(client.Close)
		all = append(all, &capitalClient{config, client.OwnInterface()})
	}
	return c, all
}

// leaderOf waits until a capital knows the leader, and returns the leader.
func leaderOf(t testing.TB, d *capitalClient) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), harness.Timeout)
	defer cancel()
	for {
		if status, err := d.client.Status(ctx); err == nil && status.Leader != "" {
			return status.Leader
		}
		if !host.Pause(ctx, 10*time.Millisecond) {
			t.Fatalf("%s knows no leader", d.config.Capital)
		}
	}
}

// configOf returns a capital's settings.
func configOf(c *host.Conference, capital string) *host.Config {
	return c.Configs[slices.IndexFunc(c.Configs, func(x *host.Config) bool { return x.Capital == capital })]
}

// makeStatement submits a statement of a capital, and waits until it is recorded.
func makeStatement(t testing.TB, d *capitalClient, text string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), harness.Timeout)
	defer cancel()
	answer, err := d.client.SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbSay, Text: text})
	if err != nil || answer.Outcome != node.Recorded {
		t.Fatalf("the statement %q was not recorded: %+v (error: %v)", text, answer, err)
	}
}

// statements returns all statements in the record of a capital.
func statements(t testing.TB, d *capitalClient) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), harness.Timeout)
	defer cancel()
	page, err := d.client.Record(ctx, 1, 0, node.Linearizable)
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for i := range page.Entries {
		if m := &page.Entries[i].Move; m.Verb == terms.VerbSay {
			all = append(all, m.Text)
		}
	}
	return strings.Join(all, ", ")
}

// waitForAllExits waits until the processes of all capitals have ended.
func waitForAllExits(t testing.TB, c *host.Conference) {
	t.Helper()
	done := make(chan error, 1)
	go func() {
		var errs []error
		for _, config := range c.Configs {
			errs = append(errs, config.AwaitEnd())
		}
		done <- errors.Join(errs...)
	}()
	select {
	case err := <-done:
		if err != nil {
			t.Fatal(err)
		}
	case <-time.After(harness.Timeout):
		t.Fatal("some capitals still run")
	}
}

const ready = "ready to record moves" // parley up prints this text

// sendSignal sends a signal to the process of a capital.
func sendSignal(t testing.TB, c *host.Config, s syscall.Signal) {
	t.Helper()
	pid, err := c.PID()
	if err != nil || pid == 0 {
		t.Fatalf("%s has no process that can receive signals: id %d, error %v", c.Capital, pid, err)
	}
	if err := harness.SignalProcess(pid, s); err != nil {
		t.Fatal(err)
	}
}

// kill sends a signal to the process of a capital, and waits until the process has ended.
func kill(t testing.TB, c *host.Config, s syscall.Signal) {
	t.Helper()
	sendSignal(t, c, s)
	if err := c.AwaitEnd(); err != nil {
		t.Fatal(err)
	}
}
