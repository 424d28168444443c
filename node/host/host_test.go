package host_test

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"runtime/pprof"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

var ids = []string{"kyiv", "london", "moscow"}

// newConference writes the folder of a conference of three capitals on the loopback interface. It
// returns the folder and the capitals' settings.
func newConference(t *testing.T) (folder string, configs []*host.Config) {
	t.Helper()
	charter := &terms.Charter{Conference: "truce", Procedures: []terms.Procedure{{Name: "all", Stages: []terms.Stage{{Name: "all",
		Members: ids, Rule: terms.Rule{Kind: terms.RuleUnanimous}}}}, {Name: "brief", Stages: []terms.Stage{{Name: "brief", Members: ids,
		Rule: terms.Rule{Kind: terms.RuleUnanimous}, Window: 1}}}}}
	for _, id := range ids {
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: id, Name: id, Role: terms.Mediator})
	}
	locations, err := host.Loopback(ids)
	if err != nil {
		t.Fatal(err)
	}
	folder = filepath.Join(t.TempDir(), "truce")
	if err := host.Init(folder, charter, locations, false); err != nil {
		t.Fatal(err)
	}
	c, err := host.OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	return folder, c.Configs
}

func start(t *testing.T, c *host.Config) *host.Host {
	t.Helper()
	h, err := tryStart(c, host.Options{Version: "test"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { closeHost(t, h) })
	return h
}

// tryStart is host.Start, but waits for a busy port. While another test starts a process, the child
// holds a copy of each port that was just closed.
func tryStart(c *host.Config, o host.Options) (*host.Host, error) {
	for end := time.Now().Add(undertest.Patience); ; {
		if h, err := host.Start(context.Background(), c, o); !errors.Is(err, host.ErrPortInUse) || time.Now().After(end) {
			return h, err
		}
	}
}

func closeHost(t *testing.T, h *host.Host) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	if err := h.Close(ctx); err != nil {
		t.Error(err)
		_ = pprof.Lookup("goroutine").WriteTo(t.Output(), 1) // shows what has not ended
	}
}

// client returns a client for a capital's interface, with the capital's own certificate.
func client(t *testing.T, c *host.Config) *api.Client {
	t.Helper()
	id, err := identity.Open(c.IdentityFolder(), nil)
	if err != nil {
		t.Fatal(err)
	}
	transport := &http.Transport{TLSClientConfig: id.Client(c.Capital)}
	t.Cleanup(transport.CloseIdleConnections)
	return api.NewClient(&http.Client{Transport: transport}, "https://"+c.API.Address())
}

// say records a text as a move of a capital. It retries, because there is no leader at first.
func say(t *testing.T, c *api.Client, text string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	for {
		r, err := c.SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbSay, Text: text})
		if err == nil && r.Outcome == node.Recorded {
			return
		}
		if ctx.Err() != nil {
			t.Fatalf("the move %q was not recorded in time: %+v, %v", text, r, err)
		}
	}
}

func TestAConferenceIsFoundedAndSurvivesARestart(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	var hosts []*host.Host
	for _, c := range configs {
		hosts = append(hosts, start(t, c))
	}
	for i, c := range configs {
		say(t, client(t, c), "from "+ids[i])
	}
	for _, h := range hosts {
		closeHost(t, h)
	}
	hosts = nil
	for _, c := range configs {
		hosts = append(hosts, start(t, c))
	}
	say(t, client(t, configs[0]), "after the restart")
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	for _, h := range hosts {
		if _, err := h.Node().Read(ctx, node.Linearizable, func(s *terms.State) {
			if n := s.Sequence(); n != 5 {
				t.Errorf("%s has %d moves in its record, want 5: the founding move and 4 texts", h.Node().ID(), n)
			}
		}); err != nil {
			t.Error(err)
		}
	}
}

// TestStatusBeforeTheFounding checks that the status lists all capitals although only one runs. The
// conference is not founded until all capitals run, so no record names them yet.
func TestStatusBeforeTheFounding(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	start(t, configs[0])
	c, err := configs[0].Client()
	if err != nil {
		t.Fatal(err)
	}
	if st := c.Status(context.Background(), nil, node.Local); len(st.Capitals) != len(ids) {
		t.Errorf("the status has %d capitals, want %d: %+v", len(st.Capitals), len(ids), st.Capitals)
	}
}

// TestStartErrors runs alone, because it expects one error of each start: see tryStart.
func TestStartErrors(t *testing.T) {
	folder, configs := newConference(t)
	h := start(t, configs[0])
	wantError := func(name string, c *host.Config, want error, text string) {
		t.Helper()
		got, err := host.Start(context.Background(), c, host.Options{})
		if err == nil {
			closeHost(t, got)
			t.Errorf("%s: the capital started, want an error", name)
			return
		}
		if !strings.Contains(err.Error(), text) {
			t.Errorf("%s: the error is %q, want one with the text %q", name, err, text)
		}
		if want != nil && !errors.Is(err, want) {
			t.Errorf("%s: the error is %q, want one that wraps %q", name, err, want)
		}
	}
	wantError("a folder in use", configs[0], disk.ErrInUse, configs[0].DataFolder())
	taken := *configs[1]
	taken.API.Listen = configs[0].API.Listen
	wantError("a port that is taken", &taken, nil, configs[0].API.Listen)
	other := *configs[1]
	other.Data = configs[0].DataFolder()
	wantError("another capital's record", &other, host.ErrOtherData, "belongs to kyiv")
	keys := *configs[1]
	keys.Identity = configs[2].IdentityFolder()
	wantError("another capital's keys", &keys, nil, "moscow")
	closeHost(t, h)

	newer := filepath.Join(configs[2].DataFolder(), "owner.json")
	if err := os.MkdirAll(configs[2].DataFolder(), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(newer, []byte(`{"format": 99, "conference": "truce", "capital": "moscow"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	wantError("another version's record", configs[2], host.ErrOtherFormat, "99")
	if err := host.Init(folder, &terms.Charter{}, nil, false); !errors.Is(err, host.ErrExists) {
		t.Errorf("Init in the folder of another conference returned %v, want %v", err, host.ErrExists)
	}
}

// TestDeadlineIsRecorded checks that a plan lapses at its deadline even if no capital makes another
// move.
func TestDeadlineIsRecorded(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	for _, c := range configs {
		start(t, c)
	}
	c := client(t, configs[0])
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	say(t, c, "we begin")
	answer, err := c.SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbPropose, Plan: "brief", Draft: &terms.Draft{Procedure: "brief"}})
	if err != nil || answer.Outcome != node.Recorded {
		t.Fatalf("the proposal was not recorded: %+v, %v", answer, err)
	}
	for event, err := range c.Follow(ctx, answer.Sequence) {
		if err != nil {
			t.Fatal(err)
		}
		if event.Move != nil && event.Move.Move.Verb == terms.VerbClock {
			break
		}
	}
	plan, err := c.Plan(ctx, "brief", node.Linearizable)
	if err != nil || plan.Plan.Outcome != terms.Lapsed {
		t.Errorf("after its deadline, the plan is %+v (error %v), want the outcome %s", plan, err, terms.Lapsed)
	}
}
