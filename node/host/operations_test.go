package host_test

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
)

func TestACertificateThatEndsSoonIsLogged(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	authority, err := identity.LoadAuthority(filepath.Join(folder, "ca"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := identity.RenewFolder(authority, configs[0].IdentityFolder(), identity.ValidFor(24*time.Hour)); err != nil {
		t.Fatal(err)
	}
	for i, want := range []int{1, 0} {
		core, logs := observer.New(zap.WarnLevel)
		h, err := tryStart(configs[i], host.Options{Logger: zap.New(core), Memory: true})
		if err != nil {
			t.Fatal(err)
		}
		closeHost(t, h)
		count := logs.Filter(func(e observer.LoggedEntry) bool { return strings.Contains(e.Message, "parley rotate certificate") }).Len()
		if count != want {
			t.Errorf("%s logged %d warnings about its certificate, want %d", configs[i].Capital, count, want)
		}
	}
}

func TestProbesNeedNoCertificate(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	ports, err := host.FreePorts(1)
	if err != nil {
		t.Fatal(err)
	}
	_, port, err := net.SplitHostPort(ports[0])
	if err != nil {
		t.Fatal(err)
	}
	configs[0].Probes = ":" + port
	h := start(t, configs[0])
	answer, err := http.Get("http://" + ports[0] + "/v1/health")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = answer.Body.Close() }()
	var health api.Health
	if err := json.NewDecoder(answer.Body).Decode(&health); err != nil || health.Capital != "kyiv" || health.Status != "ok" {
		t.Errorf("GET /v1/health without a certificate returned %+v (error %v), want the capital kyiv and the status ok", health, err)
	}
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		t.Fatal(err)
	}
	// Probes names no host, so the port must be open only on the loopback interface.
	for _, a := range addresses {
		ip, ok := a.(*net.IPNet)
		if !ok || ip.IP.IsLoopback() || ip.IP.To4() == nil {
			continue
		}
		l, err := net.Listen("tcp", net.JoinHostPort(ip.IP.String(), port))
		if err != nil {
			t.Errorf("the port for probes is also in use on %s, want it only on the loopback interface: %v", ip.IP, err)
			continue
		}
		_ = l.Close()
	}
	closeHost(t, h)
}

// TestANewCapitalStartsBesideOneWithProbes checks that InitCapital does not copy the port for
// probes: two capitals on one machine cannot use the same port.
func TestANewCapitalStartsBesideOneWithProbes(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	authority, err := identity.LoadAuthority(filepath.Join(folder, "ca"))
	if err != nil {
		t.Fatal(err)
	}
	places, err := host.Loopback([]string{"probes", "oslo"})
	if err != nil {
		t.Fatal(err)
	}
	configs[0].Probes = places["probes"].API.Listen
	oslo := filepath.Join(folder, "oslo")
	if err := configs[0].InitCapital(oslo, "oslo", places["oslo"], authority); err != nil {
		t.Fatal(err)
	}
	config, err := host.LoadConfig(filepath.Join(oslo, host.ConfigFile))
	if err != nil {
		t.Fatal(err)
	}
	start(t, configs[0])
	start(t, config)
}

// TestFaultWithoutCapitals checks that a fault that names no capital affects the messages to all.
func TestFaultWithoutCapitals(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	configs[0].Chaos = true
	h := start(t, configs[0])
	ctx, cancel := context.WithTimeout(t.Context(), undertest.Patience)
	defer cancel()
	if err := client(t, configs[0]).CauseFault(ctx, api.Fault{Do: api.FaultCut}); err != nil {
		t.Fatal(err)
	}
	for _, to := range ids[1:] { // the others do not run: without the fault, Call returns ErrNotDelivered at once
		callCtx, cancel := context.WithTimeout(ctx, 50*time.Millisecond)
		if _, err := h.Wire().Call(callCtx, to, nil); !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, node.ErrNotDelivered) {
			t.Errorf("a call to %s returned %v, want a timeout", to, err)
		}
		cancel()
	}
}
