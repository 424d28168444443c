package launch

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// foundStopped creates a cluster as "parley up" does, but starts no node.
func foundStopped(t *testing.T, folder string) *host.Conference {
	t.Helper()
	names := []string{"north", "south", "isle"}
	s, err := SourceOfNames(names, "unanimous", "5d", nil, nil)
	must(t, err)
	places, err := host.Loopback(names)
	must(t, err)
	conference, _, err := Found(s, folder, places, false)
	must(t, err)
	must(t, conference.AllowFaults())
	return conference
}

func TestEveryMemberIsCheckedBeforeEachCommand(t *testing.T) {
	const everywhere = "0.0.0.0:1" // refused before any node is contacted
	for _, x := range []struct {
		want   string
		change func(folder string, last *host.Config) error
	}{
		{"isle's node does not allow faults", func(_ string, c *host.Config) error {
			c.Chaos = false
			return c.Save(c.Folder())
		}},
		{"not a loopback address", func(_ string, c *host.Config) error {
			c.Raft = host.Endpoint{Listen: everywhere, Advertise: c.Raft.Address()}
			return c.Save(c.Folder())
		}},
		{"not a loopback address", func(_ string, c *host.Config) error {
			c.API = host.Endpoint{Listen: everywhere, Advertise: c.API.Address()}
			return c.Save(c.Folder())
		}},
		{"has none for isle", func(_ string, c *host.Config) error { return os.RemoveAll(c.Folder()) }},
		{"parley play", func(folder string, _ *host.Config) error {
			return os.WriteFile(filepath.Join(folder, connect.PlayedFile), []byte(`{"page":"x"}`), 0o600)
		}},
		{"replaced", func(folder string, _ *host.Config) error {
			must(t, os.RemoveAll(folder))
			foundStopped(t, folder)
			return nil
		}},
		{"replaced", func(folder string, _ *host.Config) error {
			must(t, os.Rename(folder, folder+".old"))
			return os.CopyFS(folder, os.DirFS(folder+".old"))
		}},
	} {
		folder := filepath.Join(t.TempDir(), "talks")
		conference := foundStopped(t, folder)
		k, err := openControlled(t.Context(), folder)
		must(t, err)
		must(t, x.change(folder, conference.Configs[2]))
		if err := k.check(t.Context()); err == nil || !strings.Contains(err.Error(), x.want) {
			t.Errorf("got %v, want an error with %q", err, x.want)
		}
	}
}
