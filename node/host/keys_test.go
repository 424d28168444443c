package host_test

import (
	"context"
	"crypto/ed25519"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

func TestACapitalThatHadLeftRecordsItsLatestKeyWhenItReturns(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), undertest.Patience)
	defer cancel()
	_, configs := newConference(t)
	own := configs[0]
	submit := func(m terms.Move) {
		t.Helper()
		say(t, client(t, own), "before "+string(m.Verb))
		if r, err := client(t, own).SubmitUntilKnown(ctx, m); err != nil || r.Outcome != node.Recorded {
			t.Fatalf("%s: %+v, %v", m.Verb, r, err)
		}
	}
	await := func(what string, done func() bool) {
		t.Helper()
		for !done() {
			if !host.Pause(ctx, 10*time.Millisecond) {
				t.Fatal("timed out waiting for " + what)
			}
		}
	}
	hosts := startAll(t, configs)
	submit(terms.Move{Verb: terms.VerbLeave})
	awaitApplied(t, configs...)
	file := backUp(t, hosts[0])
	closeAll(t, hosts)
	latest, err := identity.NextSigningKey(own.IdentityFolder())
	if err == nil {
		_, err = identity.SigningKeyFor(own.IdentityFolder(), latest.PublicKey())
	}
	if err != nil {
		t.Fatal(err)
	}
	restore(t, configs, file, host.RestoreOptions{Replace: true})
	startAll(t, configs[1:])
	core, logs := observer.New(zap.WarnLevel)
	h, err := tryStart(own, host.Options{Logger: zap.New(core)})
	if err != nil {
		t.Fatal(err)
	}
	defer closeHost(t, h)
	await("the first attempt", func() bool { return logs.FilterMessageSnippet("signing key").Len() > 0 })
	submit(terms.Move{Verb: terms.VerbReturn})
	await("the latest key", func() (isRecorded bool) {
		_, _ = h.Node().Read(ctx, node.Local, func(s *terms.State) { // after an error, it tries again
			isRecorded = latest.PublicKey().Equal(ed25519.PublicKey(s.Charter().Capital(own.Capital).Key))
		})
		return isRecorded
	})
}
