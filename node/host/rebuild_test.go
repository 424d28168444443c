package host_test

import (
	"bytes"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

func TestRebuildReplacesNothing(t *testing.T) {
	t.Parallel()
	places, err := host.Loopback([]string{"ash", "birch", "cedar"})
	must(t, err)
	charter := &terms.Charter{Conference: "talks", Capitals: []terms.Capital{{ID: "ash"}, {ID: "birch"}, {ID: "cedar"}}}
	c, err := host.CreateConference(filepath.Join(t.TempDir(), "talks"), charter, nil, places, false)
	must(t, err)
	lost, members := c.Configs[0], c.Charter.Capitals
	inside := func(name string) string { return filepath.Join(lost.Folder(), name) }
	key, err := os.ReadFile(c.SigningKeyPath("ash"))
	must(t, err, os.RemoveAll(lost.Folder()), os.Mkdir(lost.Folder(), 0o700))
	kept := map[string][]byte{"signing.key": key, "scenario.yaml": []byte("own positions")}
	for name, content := range kept {
		must(t, os.WriteFile(inside(name), content, 0o600))
	}
	c.Configs = c.Configs[1:]
	model := c.Configs[0] // the rebuilt node must not inherit these paths
	model.Data, model.Identity = model.DataFolder(), model.IdentityFolder()
	model.Charter = filepath.Join(model.Folder(), model.Charter)
	wantRefusal := func(members []terms.Capital, want string) {
		t.Helper()
		if err := c.Rebuild("ash", members, nil); err == nil || !strings.Contains(err.Error(), want) || lost.WasFounded() {
			t.Fatalf("got %v, want an error with %q, and no new files", err, want)
		}
	}
	wantRefusal(members[1:], "not a member")
	wantRefusal([]terms.Capital{{ID: "ash", Key: members[1].Key}}, "no signing key")
	for _, name := range []string{"capital.key", "charter.json", "config.json", "data"} {
		must(t, os.WriteFile(inside(name), nil, 0o600))
		wantRefusal(members, "already contains "+name)
		must(t, os.Remove(inside(name)))
	}
	ca := filepath.Join(c.Folder, "ca")
	must(t, os.Rename(ca, ca+".kept"))
	wantRefusal(members, "is missing")
	other, err := identity.NewAuthority("talks")
	must(t, err, other.Save(ca))
	wantRefusal(members, "do not trust")
	must(t, os.RemoveAll(ca), os.Rename(ca+".kept", ca))

	must(t, c.Rebuild("ash", members, []byte("public")))
	if got := c.Configs[0]; !reflect.DeepEqual(got, lost) || !got.LacksData() {
		t.Errorf("got the settings %+v, want %+v, with the file %q and no data", got, lost, host.FoundedFile)
	}
	for name, want := range kept {
		if got, err := os.ReadFile(inside(name)); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s has changed (error: %v)", name, err)
		}
	}
}
