package host_test

import (
	"errors"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

func TestAReplacedCertificateIsRefused(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	kyiv, london, copied := configs[0], configs[1], t.TempDir()
	keys, err := identity.Load(kyiv.IdentityFolder())
	must(t, err)
	must(t, keys.Save(copied))
	withOld := *kyiv
	withOld.Identity = copied
	hosts := startAll(t, configs)
	old, own := clientOf(t, &withOld, kyiv), client(t, kyiv)
	say(t, old, "with a copy")
	say(t, own, "before")

	authority, err := identity.LoadAuthority(filepath.Join(folder, "ca"))
	must(t, err)
	_, err = identity.RenewFolder(authority, kyiv.IdentityFolder(), identity.ValidFor(time.Hour))
	must(t, err)
	wantReplaced := func(what string, err error) {
		t.Helper()
		if p, ok := errors.AsType[*api.Problem](err); !ok || p.Code != api.CodeUnknownClient || !strings.Contains(p.Detail, "copy the new") {
			t.Errorf("%s with the old certificate: got %v, want %s", what, err, api.CodeUnknownClient)
		}
	}
	_, err = old.Record(patiently(t), 1, 0, node.Local)
	wantReplaced("a read", err)
	statement := terms.Move{Verb: terms.VerbSay, Text: "after"}
	_, err = old.Submit(patiently(t), statement)
	wantReplaced("a move", err)
	if _, err := own.Record(patiently(t), 1, 0, node.Local); err != nil {
		t.Errorf("a client that has the new files, and an old connection: %v", err)
	}
	say(t, own, "after")

	elsewhere := clientOf(t, &withOld, london) // london learns of the new certificate from kyiv's node
	for ctx := patiently(t); ; host.Pause(ctx, 20*time.Millisecond) {
		_, err = elsewhere.Record(ctx, 1, 0, node.Local)
		if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) { // a response that is under way at that moment is cut off
			break
		}
	}
	wantReplaced("a read at another node", err)
	closeAll(t, hosts)
	start(t, london)
	_, err = clientOf(t, &withOld, london).Record(patiently(t), 1, 0, node.Local)
	wantReplaced("a read at a restarted node", err)
}
