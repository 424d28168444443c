package host_test

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

func TestReplacedCertificateOnlyReads(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	kyiv, copied := configs[0], t.TempDir()
	keys, err := identity.Load(kyiv.IdentityFolder())
	must(t, err)
	must(t, keys.Save(copied))
	withOld := *kyiv
	withOld.Identity = copied
	startAll(t, configs)
	old, own := clientOf(t, &withOld, kyiv), client(t, kyiv)
	say(t, old, "with a copy")
	say(t, own, "before")

	authority, err := identity.LoadAuthority(filepath.Join(folder, "ca"))
	must(t, err)
	_, err = identity.RenewFolder(authority, kyiv.IdentityFolder(), identity.ValidFor(time.Hour))
	must(t, err)
	say(t, client(t, kyiv), "with a new connection")
	statement := terms.Move{Verb: terms.VerbSay, Text: "after"}
	_, err = old.Submit(patiently(t), statement)
	if p, ok := errors.AsType[*api.Problem](err); !ok || p.Code != api.CodeNotYours || !strings.Contains(p.Detail, "copy the new") {
		t.Errorf("a move with the old certificate: got %v, want %s", err, api.CodeNotYours)
	}
	if _, err := old.Record(patiently(t), 1, 0, node.Local); err != nil {
		t.Errorf("the old certificate cannot read: %v", err)
	}
	if _, err := own.Submit(patiently(t), statement); err != nil {
		t.Errorf("a client that has the new files, and an old connection: %v", err)
	}
}
