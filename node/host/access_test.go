package host_test

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

// patiently returns a context that only guards against a hang.
func patiently(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), undertest.Patience)
	t.Cleanup(cancel)
	return ctx
}

// clientOf returns a client with the keys of a capital, for these capitals' interfaces.
func clientOf(t *testing.T, keys *host.Config, at ...*host.Config) *api.Client {
	c, err := keys.Client()
	must(t, err)
	t.Cleanup(c.Close)
	var peers []host.Peer
	for _, config := range at {
		peers = append(peers, host.Peer{Capital: config.Capital, API: config.API.Address()})
	}
	return c.Interfaces(peers...)
}

func makeMove(t *testing.T, c *api.Client, m terms.Move) api.MoveAnswer {
	t.Helper()
	a, err := c.SubmitUntilKnown(patiently(t), m)
	if err != nil || a.Outcome != node.Recorded {
		t.Fatalf("the move %+v: got %+v, %v, want it recorded", m, a, err)
	}
	return a
}

func TestExpelledCapitalIsShutOut(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	startAll(t, configs)
	kyiv, london, moscow := configs[0], configs[1], configs[2]
	say(t, client(t, london), "before")
	var problem *api.Problem
	for event, err := range clientOf(t, kyiv, london).Follow(patiently(t), 0) {
		switch {
		case err != nil && (!errors.As(err, &problem) || problem.Status != http.StatusForbidden):
			t.Fatalf("the stream of the expelled capital ends with %v, want 403", err)
		case event.Move != nil && event.Move.Move.Text == "before":
			makeMove(t, client(t, london), terms.Move{Verb: terms.VerbExpel, Against: "kyiv"})
			makeMove(t, client(t, moscow), terms.Move{Verb: terms.VerbExpel, Against: "kyiv"})
			say(t, client(t, london), "after")
		case event.Move != nil && event.Move.Move.Text == "after":
			t.Fatal("the stream of the expelled capital has a later move")
		}
	}
	for _, at := range []*host.Config{london, moscow} {
		c := clientOf(t, kyiv, at)
		_, read := c.Record(patiently(t), 1, 0, node.Linearizable)
		_, chair := c.MakeLeader(patiently(t), "moscow")
		for _, err := range []error{read, chair} {
			if !errors.As(err, &problem) || problem.Code != api.CodeClientExpelled {
				t.Errorf("%s answers the expelled capital with %v, want %s", at.Capital, err, api.CodeClientExpelled)
			}
		}
	}
	if _, err := client(t, kyiv).Record(patiently(t), 1, 0, node.Local); err != nil {
		t.Errorf("the expelled capital cannot read its own record: %v", err)
	}
	// The first capital in the conference's folder is the expelled one.
	conference, err := host.OpenConference(folder)
	must(t, err)
	all, err := conference.Client()
	must(t, err)
	defer all.Close()
	if _, err := all.Interfaces(all.Peers...).State(patiently(t), node.Linearizable); err != nil {
		t.Errorf("the client of the whole conference cannot read: %v", err)
	}
	if _, err := all.MakeLeader(patiently(t), "moscow"); err != nil {
		t.Errorf("the client of the whole conference cannot move the leadership: %v", err)
	}
	own, err := kyiv.Client()
	must(t, err)
	defer own.Close()
	if x := own.Machines(patiently(t), own.Peers[1:2])[0]; !x.Hangs && (x.State != host.Unknown || !x.Refuses) {
		t.Errorf("a capital that runs, as the expelled one sees it: %+v", x)
	}
}

func TestStreamEndsWithItsAuthority(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	kyiv, london := configs[0], configs[1]
	start(t, london)
	stolen, err := kyiv.Client()
	must(t, err)
	defer stolen.Close()
	request, err := http.NewRequestWithContext(patiently(t), http.MethodGet, "https://"+london.API.Address()+"/v1/events", nil)
	must(t, err)
	stream, err := stolen.HTTP.Do(request)
	must(t, err)
	defer func() { _ = stream.Body.Close() }()
	authority, err := identity.NewAuthority("truce")
	must(t, err)
	made := t.TempDir()
	must(t, authority.Save(made))
	must(t, os.Rename(filepath.Join(made, "ca.crt"), filepath.Join(london.IdentityFolder(), "ca.crt")))
	_, err = identity.RenewFolder(authority, london.IdentityFolder(), identity.ValidFor(time.Hour))
	must(t, err)
	for err == nil {
		_, err = stream.Body.Read(make([]byte, 1024))
	}
	if stream.StatusCode != http.StatusOK || request.Context().Err() != nil {
		t.Errorf("the stream began with the status %d, and ended with %v; want that the capital ends it", stream.StatusCode, err)
	}
}

func TestTransferLogsWhoAsked(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	core, logs := observer.New(zap.WarnLevel)
	for _, c := range configs {
		h, err := tryStart(c, host.Options{Logger: zap.New(core)})
		must(t, err)
		t.Cleanup(func() { closeHost(t, h) })
	}
	say(t, client(t, configs[0]), "ready")
	moscow, err := configs[2].Client()
	must(t, err)
	defer moscow.Close()
	for _, to := range []string{"kyiv", "london"} { // at most one of them leads already
		_, err := moscow.MakeLeader(patiently(t), to)
		must(t, err)
	}
	if logs.FilterField(zap.String("client", "moscow")).FilterFieldKey("to").Len() == 0 {
		t.Errorf("no log says that moscow asked for a transfer: %v", logs.All())
	}
}
